package io.ringsim.cli;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Shell;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The {@code completion} command, which prints a shell completion script. */
@Command(
        name = "completion",
        description = "Prints a completion script for bash and zsh.",
        footer = {"", "Example:", "  source <(ringsim completion)"})
final class CompletionCommand implements Callable<Integer> {
    /**
     * The script line that picocli generates for the parameter of {@code run}. It completes the names of built-in
     * scenarios, and offers no files if any such name matches.
     */
    private static final String COMPLETE_SUITES =
            "positionals=$( compReplyArray \"${FILEDIRSUITE_pos_param_args[@]}\" )";

    /** The replacement for {@link #COMPLETE_SUITES}, which offers the matching files too. */
    private static final String COMPLETE_SUITES_AND_FILES = String.join(
            "\n      ",
            COMPLETE_SUITES,
            "local IFS=$'\\n'",
            "compopt -o filenames 2>/dev/null",
            "COMPREPLY=( ${positionals} $( compgen -f -- \"${curr_word}\" ) )",
            "return 0");

    private final Shell shell;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    CompletionCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        shell.out()
                .print(AutoComplete.bash("ringsim", spec.root().commandLine())
                        .replace(COMPLETE_SUITES, COMPLETE_SUITES_AND_FILES));
        return ExitCode.OK;
    }
}
