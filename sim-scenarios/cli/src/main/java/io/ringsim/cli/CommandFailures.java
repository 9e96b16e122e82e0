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

    static int report(Exception failure, CommandLine line, Shell shell) {
        shell.out().flush();
        String commandName = line.getCommandSpec().qualifiedName();
        if (FatalErrors.reportIfOutOfMemory(failure, shell.err())) {
            return ExitCode.ENVIRONMENT;
        }
        if (failure instanceof BadInputException bad) {
            return reportBadInput(bad, commandName, shell);
        }
        if (failure instanceof CancellationException) {
            shell.printErr("Interrupted, without a result.");
            return ExitCode.INTERRUPTED;
        }
        if (failure instanceof InvalidPathException invalid) {
            return reportBadInput(toBadInput(invalid), commandName, shell);
        }
        var pluginFailure = PluginException.in(failure);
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

    static int reportBadInput(BadInputException bad, String commandName, Shell shell) {
        for (Problem problem : bad.problems()) {
            boolean isArgument = problem.line() == 0
                    && (problem.file().startsWith("--") || problem.file().startsWith("KEY"));
            shell.printErr((isArgument ? commandName + ": " : "") + problem);
        }
        int omitted = bad.count() - bad.problems().size();
        shell.printErr((omitted > 0 ? "... and " + omitted + " more\n" : "") + bad.count() + " error"
                + (bad.count() == 1 ? "" : "s") + ", nothing was done");
        return ExitCode.BAD_INPUT;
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
