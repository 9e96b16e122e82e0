package io.ringsim.cli;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.FatalErrors;
import io.ringsim.cli.terminal.IoErrors;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.host.disk.DataFormat;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problem;
import io.ringsim.plugin.PluginException;
import io.ringsim.report.RunFolderException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.util.concurrent.CancellationException;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Prints the failure of a command, and maps it to an exit code. */
final class CommandFailures {
    private static final int ASCII_MAX = 127;

    private CommandFailures() {}

    static int reportInvalidArguments(ParameterException error, Shell shell) {
        String commandName = error.getCommandLine().getCommandSpec().qualifiedName();
        shell.printErr(commandName + ": " + UsageErrors.describe(error));
        shell.printErr("Try " + commandName + " --help.");
        return ExitCode.BAD_INPUT;
    }

    /**
     * Prints an exception that a command has thrown, and returns the exit code. An exception of an unexpected type is
     * reported as a bug.
     */
    static int report(Exception failure, CommandLine line, Shell shell) {
        shell.out().flush();
        String commandName = line.getCommandSpec().qualifiedName();
        if (FatalErrors.reportIfOutOfMemory(failure, shell.err())) {
            return ExitCode.ENVIRONMENT;
        }
        if (failure instanceof BadInputException badInput) {
            return reportBadInput(badInput, commandName, shell);
        }
        if (failure instanceof CancellationException) {
            shell.printErr("Interrupted, without a result.");
            return ExitCode.INTERRUPTED;
        }
        if (failure instanceof InvalidPathException invalid) {
            return reportBadInput(toBadInput(invalid), commandName, shell);
        }
        var pluginFailure = PluginException.findInCauses(failure);
        if (pluginFailure.isPresent()) {
            shell.printErr(commandName + ": " + pluginFailure.get().getMessage());
            return ExitCode.BAD_INPUT;
        }
        if (failure instanceof RunFolderException rejected) {
            shell.printErr(commandName + ": " + rejected.getMessage());
            return rejected.exitCode();
        }
        if (failure instanceof ParameterException error) {
            return reportInvalidArguments(error, shell);
        }
        if (failure.getCause() instanceof DataFormat.Unsupported format) {
            shell.printErr(commandName + ": " + format.getMessage());
            return ExitCode.ENVIRONMENT;
        }
        if (failure instanceof UncheckedIOException io) {
            shell.printErr(commandName + ": " + IoErrors.describe(io));
            return ExitCode.ENVIRONMENT;
        }
        return reportBug(failure, commandName, shell);
    }

    private static BadInputException toBadInput(InvalidPathException invalid) {
        boolean isAscii = invalid.getInput().chars().allMatch(c -> c <= ASCII_MAX);
        return BadInputException.in(
                invalid.getInput(),
                "is not a valid path (" + invalid.getReason() + ")",
                isAscii ? "use another name" : "use ASCII characters, or a UTF-8 locale");
    }

    static int reportBadInput(BadInputException badInput, String commandName, Shell shell) {
        for (Problem problem : badInput.problems()) {
            shell.printErr((isInArgument(problem) ? commandName + ": " : "") + problem);
        }
        int omitted = badInput.errorCount() - badInput.problems().size();
        String omittedNote = omitted > 0 ? "... and " + omitted + " more\n" : "";
        String pluralSuffix = badInput.errorCount() == 1 ? "" : "s";
        shell.printErr(omittedNote + badInput.errorCount() + " error" + pluralSuffix + ", nothing was done");
        return ExitCode.BAD_INPUT;
    }

    /**
     * Returns whether a problem is in a command-line argument rather than in a file. Such a problem has no line number,
     * and {@link Problem#file} holds the name of the argument.
     */
    private static boolean isInArgument(Problem problem) {
        return problem.line() == 0
                && (problem.file().startsWith("--") || problem.file().startsWith("KEY"));
    }

    private static int reportBug(Exception failure, String commandName, Shell shell) {
        shell.printErr(
                commandName + ": internal error. Please report this bug with the lines below, the command line and"
                        + " the input files.");
        shell.printErr("ringsim " + VersionCommand.version() + ", Java " + System.getProperty("java.version"));
        failure.printStackTrace(shell.err());
        return ExitCode.BUG;
    }
}
