package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.report.ReplayCheck;
import io.ringsim.report.RunFolder;
import io.ringsim.report.StoredRun;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.log.RunResult;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code replay} command, which checks that a stored run is reproducible. */
@Command(
        name = "replay",
        description =
                "Replays a stored run from its scenario.lock.yaml and seed, and checks that it produces the same events.",
        footer = {
            "",
            "The command writes no files. It stops at the first event that differs and prints it. A difference is expected if the run was stored"
                    + " by another version of RingSim. With the same version it is a bug; please report it.",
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

    @Option(
            names = "--progress",
            completionCandidates = ProgressStyle.Names.class,
            paramLabel = "STYLE",
            description = "The progress display: auto, bar, plain or none (default: auto).")
    private String progress = "auto";

    @Mixin
    private OutputOptions output = new OutputOptions();

    ReplayCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        ProgressStyle style = ProgressStyle.of(progress, shell.terminal());
        StoredRun stored = RunFolder.read(Arguments.read("RUN", run, Path::of));
        Scenario scenario = ScenarioFiles.read(stored);
        long seed = stored.result().seed();
        shell.printErr(scenario.name() + ": replaying seed " + seed);
        try (var interrupt = Interrupt.watch();
                var replay = ReplayCheck.of(stored);
                var line = new ProgressLine(shell, style, scenario, interrupt)) {
            RunResult result =
                    shell.runner().get().run(scenario, seed, new CompositeRunListener(List.of(replay, line)));
            line.clear();
            if (interrupt.isRequested()) {
                return ExitCode.INTERRUPTED;
            }
            replay.finish(result);
            new DiffPrinter(shell, output.format(), "stored", "now").print(replay.diff());
            boolean hasOtherMessages = replay.hasDifferentTrace(result);
            if (hasOtherMessages) {
                shell.printErr("The messages between actors differ: the trace hash was "
                        + stored.result().traceHash() + " and is now " + result.traceHash() + ".");
            }
            return replay.diff().first().isEmpty() && !hasOtherMessages ? ExitCode.OK : ExitCode.NOT_DETERMINISTIC;
        }
    }
}
