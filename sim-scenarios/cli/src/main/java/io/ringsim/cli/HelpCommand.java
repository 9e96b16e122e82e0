package io.ringsim.cli;

import io.ringsim.cli.terminal.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code help} command. Unlike picocli's, it reaches nested commands. */
@Command(
        name = "help",
        description = "Lists the commands, or shows the options and examples of one command.",
        footer = {"", "Examples:", "  ringsim help run", "  ringsim help plan decommission"})
final class HelpCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "COMMAND",
            completionCandidates = Commands.Names.class,
            description = "A command, optionally followed by its subcommand.")
    private List<String> path = new ArrayList<>();

    @Override
    public Integer call() {
        var line = spec.root().commandLine();
        for (var word : path) {
            var subcommand = line.getSubcommands().get(word);
            if (subcommand == null) {
                throw new ParameterException(
                        line,
                        line.getSubcommands().isEmpty()
                                ? "unexpected argument " + word
                                : UsageErrors.describeUnknownCommand(line, word));
            }
            line = subcommand;
        }
        line.usage(line.getOut());
        return ExitCode.OK;
    }
}
