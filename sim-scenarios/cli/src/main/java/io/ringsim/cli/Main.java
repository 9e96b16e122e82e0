package io.ringsim.cli;

import io.ringsim.cli.terminal.FatalErrors;
import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.IoErrors;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.run.RingRunner;
import io.ringsim.storage.disk.SystemErrors;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** The entry point of the {@code ringsim} command. */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        FatalErrors.install();
        HeapGuard.start();
        Locale.setDefault(Locale.ROOT);
        var shell = new Shell(
                new PrintStream(System.out, false, StandardCharsets.UTF_8),
                new PrintStream(System.err, true, StandardCharsets.UTF_8),
                System.in,
                Terminal.of(System.getProperties(), System.getenv(), Terminal::hasConsole),
                RingRunner::new);
        int exitCode = Commands.execute(shell, args);
        if (shell.out().checkError()) {
            maybeReportFullDisk(shell);
        }
        Interrupt.commandFinished(exitCode);
        System.exit(exitCode);
    }

    /**
     * Prints an error if standard output has failed because the disk is full. {@link PrintStream} hides the cause of a
     * failure, so this method writes once more to get the exception. Other causes, such as a pipe that {@code head} has
     * closed, need no message.
     */
    private static void maybeReportFullDisk(Shell shell) {
        try {
            new FileOutputStream(FileDescriptor.out).write('\n');
        } catch (IOException failure) {
            if (SystemErrors.isDiskFull(failure)) {
                shell.printErr("ringsim: "
                        + IoErrors.describe(new UncheckedIOException("cannot write standard output", failure)));
            }
        }
    }
}
