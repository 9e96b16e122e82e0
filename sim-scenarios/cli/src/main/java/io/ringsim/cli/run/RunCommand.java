package io.ringsim.cli.run;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.experiment.ExperimentPage;
import io.ringsim.experiment.ExperimentResult;
import io.ringsim.experiment.MetricSelection;
import io.ringsim.experiment.ResultStore;
import io.ringsim.experiment.RunMetrics;
import io.ringsim.experiment.VariantFolder;
import io.ringsim.experiment.VariantResult;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.log.RunResult;
import io.ringsim.sweep.TrialQueue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code run} command. */
@Command(
        name = "run",
        description = "Runs scenarios in virtual time and reports whether they pass or fail.",
        footer = {
            "",
            "Each run writes its events, metrics, result and HTML report to the folder OUT/NAME/SEED. Ctrl-C stops"
                    + " a run early and saves the partial results.",
            "",
            "With --set or --vary, the folder is OUT/NAME/VARIANT/SEED. A sweep prints means with confidence intervals, plots them in OUT/NAME/experiment.html, and resumes when it is run again.",
            "",
            "With --seeds, seeds that fail in the same way are grouped, and a run folder is written for the first seed of a group."
                    + " --stop-at-first finds the smallest failing seed, regardless of --jobs.",
            "",
            "An operation that fails, is refused or leaves data missing fails the run, unless the scenario expects that outcome:",
            "  expect: [{ operation: decommission n1, outcome: failed }]",
            "",
            "Exit codes:",
            "  0    passed: the scenario completed and all checks passed",
            "  1    failed: an operation, an invariant or an expectation failed, or an expectation timed out",
            "  2    a scenario or an argument is invalid; nothing was run",
            "  3    undecided: the limit on virtual time or events was reached before anything failed",
            "  5    a port is in use, or the disk or the heap is full",
            "  130  interrupted",
            "",
            "Examples:",
            "  ringsim run bootstrap",
            "  ringsim run cassandra-pitfalls",
            "  ringsim run examples/internals/join.yaml --seed 7 --set model.ring_delay=10s",
            "  ringsim run bootstrap --vary model.stream_throughput_outbound=25MiB/s,100MiB/s --seeds 1..3",
            "  ringsim run bootstrap-under-faults --seeds 1..200 --stop-at-first",
            "  (umask 077; head -c 24 /dev/urandom | base64 > secret)",
            "  ringsim run chaos --seeds 1..10000 --listen 127.0.0.1:25600 --secret-file secret",
            "  ringsim run examples/internals/join.yaml --dry-run"
        })
public final class RunCommand implements Callable<Integer> {

    /** The description of the {@code --metric} option. */
    static final String METRIC =
            "The metrics to show, for example bootstrap.duration or 'clients.*.p99'. '*' selects all.";

    private static final String LOG = "ringsim.log";

    private final Shell shell;

    @Mixin
    private ScenarioOptions scenarios = new ScenarioOptions();

    @Mixin
    private SweepOptions sweep = new SweepOptions();

    @Option(names = "--metric", paramLabel = "NAME", split = ",", description = METRIC)
    private List<String> metrics = new ArrayList<>();

    @Option(
            names = "--dry-run",
            description =
                    "Shows the ring, the timeline and the data that would be streamed, without running or writing anything.")
    private boolean dryRun;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "The parent directory of the run folders (default: out).")
    private String out = "out";

    @Option(
            names = "--progress",
            completionCandidates = ProgressStyle.Names.class,
            paramLabel = "STYLE",
            description = "The progress display: auto, bar, plain or none (default: auto).")
    private String progress = "auto";

    @Option(
            names = {"-v", "--verbose"},
            description =
                    "Prints every check and tolerated anomaly of a run, or why a sweep skipped checks. JSON always includes them.")
    private boolean isVerbose;

    @Mixin
    private OutputOptions output = new OutputOptions();

    RunCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        if (System.getProperty(LOG) == null) {
            System.setProperty(LOG, "OFF"); // the run's events already record the faults that nodes log
        }
        var files = scenarios.load(shell, Path.of(out), dryRun);
        var variants = files.stream().flatMap(file -> file.variants().stream()).toList();
        boolean isSweep = files.stream().anyMatch(file -> file.experiment().isSweep());
        ProgressStyle style = ProgressStyle.of(progress, shell.terminal());
        sweep.check(isSweep);
        var selection = new MetricSelection(metrics);
        if (!metrics.isEmpty()) {
            selection.requireAmong(variants.stream()
                    .flatMap(variant -> RunMetrics.possibleIn(variant.scenario()).stream())
                    .distinct()
                    .toList());
        }

        if (dryRun) {
            new DryRun(shell, output.format())
                    .print(files.stream()
                            .map(ScenarioOptions.Loaded::experiment)
                            .toList());
            return ExitCode.OK;
        }
        try (var interrupt = Interrupt.watch()) {
            var recorder = new RecordingRunner(shell, Path.of(out), interrupt::isRequested);
            var result = new ExperimentResult(
                    isSweep
                            ? sweeps(files, recorder, style)
                            : variants.stream()
                                    .takeWhile(any -> !interrupt.isRequested())
                                    .map(variant -> runSingle(variant, recorder, style, interrupt))
                                    .toList());
            var printer = new ExperimentPrinter(shell, output.format(), isVerbose, result, selection);
            printer.print(isSweep);
            if (!result.variants().isEmpty() && (isSweep || variants.size() > 1)) {
                Path page = ExperimentPage.write(Path.of(out), result, selection);
                (output.format() == Format.TEXT ? shell.out() : shell.err()).print("Report " + page + "\n");
            }

            return interrupt.isRequested() ? ExitCode.INTERRUPTED : exitCode(result);
        }
    }

    private VariantResult runSingle(
            VariantFolder variant, RecordingRunner recorder, ProgressStyle style, Interrupt interrupt) {
        long seed = variant.scenario().seed();
        Scenario scenario = variant.scenario().withProfileFor(seed);
        shell.printErr(scenario.name() + ": seed " + seed + ", profile " + scenario.profile() + ", membership "
                + scenario.membership());
        try (var line = new ProgressLine(shell, style, scenario, interrupt)) {
            RunResult result = recorder.run(variant, seed, line);
            return new VariantResult(variant, List.of(seed), any -> result);
        }
    }

    private List<VariantResult> sweeps(
            List<ScenarioOptions.Loaded> files, RecordingRunner recorder, ProgressStyle style) {
        if (sweep.listen.isEmpty()) {
            return sweeps(files, recorder, style, queue -> {});
        }
        try (var host = SweepWorkers.listen(shell, sweep.listen, sweep.secretFile)) {
            var results = sweeps(files, recorder, style, host::share);
            shell.printErr("workers ran " + Amounts.count(host.resultsOfWorkers(), "seed"));
            return results;
        }
    }

    private List<VariantResult> sweeps(
            List<ScenarioOptions.Loaded> files,
            RecordingRunner recorder,
            ProgressStyle style,
            Consumer<TrialQueue> workers) {
        String build = ResultStore.build();
        var results = new ArrayList<VariantResult>();
        for (var file : files) {
            if (!recorder.isInterrupted().getAsBoolean()) {
                results.addAll(new ScenarioSweep(recorder, sweep, file, build).run(style, workers));
            }
        }
        return results;
    }

    private static int exitCode(ExperimentResult result) {
        if (result.count(RunResult.Verdict.FAILED) > 0) {
            return ExitCode.FAILED;
        }
        return result.count(RunResult.Verdict.UNDECIDED) > 0 ? ExitCode.UNDECIDED : ExitCode.OK;
    }
}
