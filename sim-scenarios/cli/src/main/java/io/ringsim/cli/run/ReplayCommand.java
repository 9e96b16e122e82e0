package io.ringsim.cli.run;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.ProgressOption;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.history.RunResult;
import io.ringsim.report.ReplayCheck;
import io.ringsim.report.StoredRun;
import io.ringsim.scenario.Scenario;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code replay} command, which checks that a stored run is reproducible. */
@Command(
        name = "replay",
        description =
                "Replays a stored run from its scenario.lock.yaml and seed, and checks that it produces the same events.",
        footer = {
            "",
            "The command writes no files. It stops at the first event that differs and prints it. A difference is expected if the run was stored"
                    + " by another build of RingSim, even of the same version. With the same build it is a bug; please report it.",
            "",
            "Exit codes: 0 all events are byte-for-byte identical; 4 the runs differ.",
            "",
            "Example:",
            "  ringsim replay out/latest"
        })
public final class ReplayCommand implements Callable<Integer> {
    private final Shell shell;

    @Parameters(paramLabel = "RUN", description = "A run folder, such as out/latest.")
    private String run = "";

    @Mixin
    private ProgressOption progress = new ProgressOption();

    @Mixin
    private OutputOptions output = new OutputOptions();

    ReplayCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        ProgressStyle style = progress.style(shell.terminal());
        StoredRun stored = Replays.read(run);
        Scenario scenario = ScenarioFiles.read(stored);
        shell.printErr(scenario.name() + ": replaying seed " + stored.result().seed());
        try (var replay = ReplayCheck.of(stored)) {
            var replayed = Replays.run(shell, style, stored, scenario, replay);
            if (replayed.isEmpty()) {
                return ExitCode.INTERRUPTED;
            }
            RunResult result = replayed.get();
            replay.finish(result);
            new DiffPrinter(shell, output.format(), "stored", "now").print(replay.diff());
            boolean hasDifferentMessages = replay.hasDifferentTrace(result);
            if (hasDifferentMessages) {
                shell.printErr("The messages between actors differ: the trace hash was "
                        + stored.result().traceHash() + " and is now " + result.traceHash() + ".");
            }
            return replay.diff().first().isEmpty() && !hasDifferentMessages
                    ? ExitCode.OK
                    : Replays.reportDifference(shell, stored);
        }
    }
}
