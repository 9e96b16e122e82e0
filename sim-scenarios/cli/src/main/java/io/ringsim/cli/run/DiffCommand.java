package io.ringsim.cli.run;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.report.RunDiff;
import io.ringsim.report.StoredRun;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code diff} command. */
@Command(
        name = "diff",
        description = "Shows the first event at which two stored runs diverge, and the events before it.",
        footer = {
            "",
            "Runs with different seeds differ in timings and sizes from the start, so the command also shows the first event"
                    + " that differs in anything else. Use this to compare a failing seed with a passing one. To compare metrics, use ringsim compare.",
            "",
            "Exit codes: 0 the runs are equal; 1 they differ; 4 they differ although scenario and seed are the same.",
            "",
            "Example:",
            "  ringsim run bootstrap --seeds 1..2 && ringsim diff out/bootstrap/1 out/bootstrap/2"
        })
public final class DiffCommand implements Callable<Integer> {
    private final Shell shell;

    @Parameters(index = "0", paramLabel = "RUN", description = "A run folder, such as out/bootstrap/42.")
    private String first = "";

    @Parameters(index = "1", paramLabel = "RUN", description = "The run folder to compare it with.")
    private String second = "";

    @Mixin
    private OutputOptions output = new OutputOptions();

    DiffCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        StoredRun firstRun = Replays.read(first);
        StoredRun secondRun = Replays.read(second);
        RunDiff diff = RunDiff.of(firstRun, secondRun);
        new DiffPrinter(shell, output.format(), first, second).print(diff);
        if (diff.first().isEmpty()) {
            return ExitCode.OK;
        }
        return diff.isReplay() ? Replays.reportDifference(shell, firstRun) : ExitCode.FAILED;
    }
}
