package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Outputs;
import io.ringsim.cli.terminal.ProgressOption;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.file.BriefScenario;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInputException;
import io.ringsim.report.StoredRun;
import io.ringsim.runtime.commandline.ShellWord;
import io.ringsim.scenario.Scenario;
import io.ringsim.sweep.Shrinker;
import io.ringsim.sweep.TrialExecutor;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code shrink} command, which minimizes the scenario of a failed run. */
@Command(
        name = "shrink",
        description = "Shrinks a failed run to the smallest scenario that still fails in the same way.",
        footer = {
            "",
            "The command removes steps, faults, nodes, expectations and data as long as the same check fails and the remaining operations"
                    + " end as before, and writes the result as a scenario file. It keeps the replication, the consistency"
                    + " levels, enough nodes for all replicas, and the step that ends each remaining fault. Ctrl-C writes the smallest scenario found so far.",
            "",
            "Example:",
            "  ringsim run bootstrap --set expect.0.within=1s",
            "  ringsim shrink out/latest -o small.yaml && ringsim run small.yaml"
        })
public final class ShrinkCommand implements Callable<Integer> {
    private final Shell shell;

    @Parameters(paramLabel = "RUN", description = "The folder of a failed run, such as out/latest.")
    private String run = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "The scenario file to write (default: shrunk.yaml in the run folder).")
    private String file = "";

    @Option(names = "--jobs", paramLabel = "N", description = "The number of parallel runs (default: one per core).")
    private int jobs = Runtime.getRuntime().availableProcessors();

    @Mixin
    private ProgressOption progress = new ProgressOption();

    @Mixin
    private OutputOptions output = new OutputOptions();

    ShrinkCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        SweepOptions.checkJobs(jobs);
        Outputs.requireYaml("--output", file);
        ProgressStyle style = progress.style(shell.terminal());
        StoredRun stored = Replays.read(run);
        if (stored.plan().isPresent() && stored.result().failure().isEmpty()) {
            throw BadInputException.in(
                    run, "no check failed in the simulation of this plan", "ringsim report shows the plan's verdict");
        }
        if (stored.plan().isEmpty() && stored.result().outcome() != RunResult.Verdict.FAILED) {
            throw BadInputException.in(run, "this run did not fail", "specify the folder of a failed run");
        }
        Path target =
                file.isEmpty() ? stored.folder().resolve("shrunk.yaml") : Arguments.read("--output", file, Path::of);
        Scenario original = ScenarioFiles.read(stored).withSeed(stored.result().seed());
        shell.printErr(original.name() + ": seed " + original.seed() + ", " + describeSize(original));
        try (var interrupt = Interrupt.watch()) {
            var executor = new TrialExecutor(shell.runner(), jobs, interrupt::isRequested);
            var progressLine = new ShrinkProgress(shell, style, original.name());
            Optional<Shrinker.Progress> shrunk = Shrinker.shrink(original, executor, progressLine);
            progressLine.clear();
            if (shrunk.isEmpty()) {
                shell.printErr("The scenario no longer fails. To see what changed, run: ringsim replay "
                        + ShellWord.quote(run) + StoredRun.pluginOptions());
                return interrupt.isRequested() ? ExitCode.INTERRUPTED : Replays.reportDifference(shell, stored);
            }
            saveAndPrint(original, shrunk.get(), target);
            return interrupt.isRequested() ? ExitCode.INTERRUPTED : ExitCode.OK;
        }
    }

    private void saveAndPrint(Scenario original, Shrinker.Progress smallest, Path target) {
        String fileName = ScenarioReader.nameOf(target);
        Scenario shrunkScenario =
                smallest.scenario().withName(fileName.equals("shrunk") ? original.name() + "-shrunk" : fileName);
        String summary = smallest.failure().summary();
        String header = "# Fails: " + summary.lines().findFirst().orElse("") + "\n";
        Outputs.write(target, header + BriefScenario.write(shrunkScenario), /* force= */ true);

        if (output.format() == Format.TEXT) {
            shell.out()
                    .print("Shrunk from " + describeSize(original) + " to " + describeSize(shrunkScenario) + ", in "
                            + Amounts.count(smallest.runs(), "run")
                            + ".\n" + describeExcluded(smallest) + "seed " + shrunkScenario.seed() + ": failed, "
                            + summary
                            + "\nreproduce with " + StoredRun.launcher() + " run "
                            + StoredRun.quoteForShell(target) + StoredRun.pluginOptions()
                            + "\n");
        } else {
            printJson(original, shrunkScenario, smallest, target);
        }
    }

    private void printJson(Scenario original, Scenario shrunkScenario, Shrinker.Progress smallest, Path target) {
        record Shrunk(
                String schema,
                String file,
                long seed,
                String reason,
                long runs,
                int stepsBefore,
                int stepsAfter,
                int nodesBefore,
                int nodesAfter,
                List<String> excluded) {}
        var shrunk = new Shrunk(
                "ringsim/shrink/1",
                target.toString(),
                shrunkScenario.seed(),
                smallest.failure().reason(),
                smallest.runs(),
                original.timeline().size(),
                shrunkScenario.timeline().size(),
                original.ring().nodes().size(),
                shrunkScenario.ring().nodes().size(),
                smallest.exclusionReasons());
        shell.out().print(output.format().json(shrunk));
    }

    private static String describeExcluded(Shrinker.Progress shrunk) {
        return shrunk.exclusionReasons().isEmpty()
                ? ""
                : "Not tried, because they could fail without a bug: smaller scenarios in which "
                        + String.join(", or ", shrunk.exclusionReasons()) + ".\n";
    }

    static String describeSize(Scenario scenario) {
        return Amounts.count(scenario.timeline().size(), "step") + " and "
                + Amounts.count(scenario.ring().nodes().size(), "node");
    }
}
