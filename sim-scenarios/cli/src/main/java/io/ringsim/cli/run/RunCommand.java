package io.ringsim.cli.run;

import io.ringsim.check.expectation.ScenarioMetrics;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.ProgressOption;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.experiment.Baseline;
import io.ringsim.experiment.ResultTable;
import io.ringsim.experiment.ResultsPage;
import io.ringsim.experiment.ScenarioResult;
import io.ringsim.experiment.SuiteFiles;
import io.ringsim.experiment.SuiteResult;
import io.ringsim.experiment.Tolerances;
import io.ringsim.experiment.VariantFolder;
import io.ringsim.experiment.VariantResult;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInputException;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricSelection;
import io.ringsim.report.FolderFiles;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ConfigurationGenerator;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code run} command. */
@Command(
        name = "run",
        customSynopsis = "ringsim run [OPTIONS] FILE|DIR|SUITE...",
        description = "Runs scenarios in virtual time and reports whether they pass or fail.",
        footer = {
            "",
            "A run writes its result and its HTML report to OUT/NAME/[VARIANT/]SEED. For CI, OUT also has junit.xml,"
                    + " summary.md and index.html. A sweep that was interrupted resumes when it is run again.",
            "",
            "Exit codes: 0 passed; 1 failed or regressed; 2 invalid input; 3 undecided; 5 port, disk or memory error;"
                    + " 70 internal error; 130 interrupted, with the partial results saved.",
            "",
            "Examples:",
            "  ringsim run bootstrap",
            "  ringsim run examples/recipes --tag replication --seeds 1..3",
            "  ringsim run bootstrap --vary model.stream_throughput_outbound=25MiB/s,100MiB/s --seeds 1..3",
            "  ringsim run bootstrap-under-faults --seeds 1..200 --stop-at-first"
        })
public final class RunCommand implements Callable<Integer> {

    /** The description of the {@code --metric} option. */
    static final String METRIC = "The metrics to show, such as bootstrap.duration, 'clients.*.p99' or '*'.";

    private static final String LOG_PROPERTY = "ringsim.log";

    private static final List<Map.Entry<String, String>> OPTIONS_BY_TASK = List.of(
            Map.entry("Select scenarios", "--name --tag --exclude-tag"),
            Map.entry("Change a scenario", "--seed --set --until --dry-run"),
            Map.entry("Try many values or seeds", "--vary --any-pass --seeds --stop-at-first --fresh --keep"),
            Map.entry("Compare with a baseline", "--baseline --tolerance"),
            Map.entry("Use more cores or machines", "--jobs --listen --secret-file"));

    private final Shell shell;

    @Mixin
    private ScenarioOptions scenarioOptions = new ScenarioOptions();

    @Mixin
    private SweepOptions sweepOptions = new SweepOptions();

    @Mixin
    private ScenarioFilter filter = new ScenarioFilter();

    @Option(
            names = "--baseline",
            paramLabel = "DIR",
            description = "The --out directory of an earlier run. A regression exits with 1.")
    private Optional<String> baselineDirectory = Optional.empty();

    @Option(names = "--tolerance", paramLabel = "[METRIC=]N%", split = ",", description = Tolerances.DESCRIPTION)
    private List<String> tolerances = new ArrayList<>();

    @Option(names = "--metric", paramLabel = "NAME", split = ",", description = METRIC)
    private List<String> metrics = new ArrayList<>();

    @Option(names = "--any-pass", description = "Exits with 0 if one of the varied values passes, and none loses data.")
    private boolean needsOnePass;

    @Option(names = "--dry-run", description = "Validates the scenario, and only shows its ring and timeline.")
    private boolean dryRun;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "The parent directory of the run folders (default: out).")
    private String out = "out";

    @Mixin
    private ProgressOption progress = new ProgressOption();

    @Option(
            names = {"-v", "--verbose"},
            description = "Also prints the operations, requests, checks, probes and trace hash.")
    private boolean isVerbose;

    @Mixin
    private OutputOptions output = new OutputOptions();

    RunCommand(Shell shell) {
        this.shell = shell;
    }

    /** Groups the options in the help by task. */
    @Spec
    void setSpec(CommandSpec command) {
        command.usageMessage()
                .sectionMap()
                .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, help -> formatOptions(command, help));
    }

    private static String formatOptions(CommandSpec command, Help help) {
        var text = new StringBuilder();
        var outputOptions = new ArrayList<>(command.options());
        for (var task : OPTIONS_BY_TASK) {
            var options = Stream.of(task.getValue().split(" ", -1))
                    .map(command::findOption)
                    .toList();
            outputOptions.removeAll(options);
            text.append("\n" + task.getKey() + ":\n" + help.optionListExcludingGroups(options));
        }
        outputOptions.removeIf(option -> option.hidden() || option.usageHelp() || option.versionHelp());
        return text + "\nControl the output:\n" + help.optionListExcludingGroups(outputOptions);
    }

    @Override
    public Integer call() {
        silenceNodes();
        var loadedFiles = scenarioOptions.load(shell, Path.of(out), dryRun);
        var files = filter.select(loadedFiles, shell);
        boolean isSuite = scenarioOptions.isSuite();
        boolean isSweep = isSuite || files.get(0).experiment().isSweep();
        ProgressStyle style = progress.style(shell.terminal());
        checkOptions(files);
        var baseline = baseline(loadedFiles);

        if (dryRun) {
            new DryRun(shell, output.format())
                    .print(files.stream()
                            .map(ScenarioOptions.Loaded::experiment)
                            .toList());
            return ExitCode.OK;
        }
        if (writesSuiteFiles(baseline)) {
            SuiteFiles.remove(Path.of(out));
        }
        try (var interrupt = Interrupt.watch()) {
            var recorder = new RecordingRunner(shell, Path.of(out), interrupt::isRequested);
            List<VariantResult> results;
            int errorCode = ExitCode.OK;
            if (isSweep || sweepOptions.needsPool()) {
                var scenarioSweep = new ScenarioSweep(recorder, sweepOptions, files, isSuite);
                results = runAll(scenarioSweep, style, baseline);
                errorCode = scenarioSweep.errorCode();
            } else {
                results = List.of(runSingle(files.get(0).variants().get(0), recorder, style, interrupt));
            }

            SuiteResult suite = summarize(results, interrupt, baseline);
            var table = new ResultTable(suite, baseline, new MetricSelection(metrics));
            List<Path> pages = writeReports(files, results, suite, table, baseline);
            new RunOutput(shell, output.format(), metrics, isVerbose, isSuite, isSweep)
                    .print(results, suite, table, pages);
            if (errorCode == ExitCode.BUG) {
                shell.printErr("Please report the internal error. Its stack trace is in "
                        + Path.of(out, SuiteFiles.JUNIT) + ".");
            }
            return exitCode(suite, results, errorCode);
        }
    }

    /**
     * Returns whether to replace the {@link SuiteFiles} in the output directory. The replay of one failure keeps the
     * files of the suite that found the failure, unless the replay is compared with a baseline.
     */
    private boolean writesSuiteFiles(Optional<Baseline> baseline) {
        return !scenarioOptions.isReplay() || baseline.isPresent();
    }

    private SuiteResult summarize(List<VariantResult> results, Interrupt interrupt, Optional<Baseline> baseline) {
        var summaries = results.stream()
                .map(variant -> ScenarioResult.of(variant, Path.of(out), results.size()))
                .toList();
        return SuiteResult.of(summaries, VariantResult.warningsOf(results), interrupt.isRequested(), baseline);
    }

    private void checkOptions(List<ScenarioOptions.Loaded> files) {
        sweepOptions.check();
        boolean comparesValues = !sweepOptions.stopsAtFirst
                && files.stream().anyMatch(file -> file.variants().size() != 1);
        if (needsOnePass && !comparesValues) {
            throw BadInputException.in(
                    "--any-pass",
                    "this option needs a run of each of several values",
                    "add --vary KEY=FROM..TO, and omit --stop-at-first");
        }
        if (!metrics.isEmpty()) {
            new MetricSelection(metrics).requireMatches(possibleMetrics(files), "--metric");
        }
    }

    /** Turns off the nodes' logging, unless the user has configured it. The events of a run already record the faults. */
    static void silenceNodes() {
        if (System.getProperty(LOG_PROPERTY) == null) {
            System.setProperty(LOG_PROPERTY, "OFF");
        }
    }

    private static List<Metric> possibleMetrics(List<ScenarioOptions.Loaded> files) {
        return files.stream()
                .flatMap(file -> file.variants().stream())
                .flatMap(variant -> ScenarioMetrics.of(variant.scenario()).stream())
                .distinct()
                .toList();
    }

    private Optional<Baseline> baseline(List<ScenarioOptions.Loaded> files) {
        if (baselineDirectory.isEmpty() && !tolerances.isEmpty()) {
            throw BadInputException.in(
                    "--tolerance", "this option requires --baseline", "add --baseline DIR, or omit it");
        }
        return baselineDirectory.map(directory -> new Baseline(
                SuiteResult.read(Path.of(directory)),
                new Tolerances(tolerances, possibleMetrics(files)),
                files.stream().map(ScenarioOptions.Loaded::path).toList()));
    }

    /**
     * Writes the {@link SuiteFiles}, and an HTML page for each scenario file that is a sweep. Returns the pages whose
     * paths are printed for the user.
     */
    private List<Path> writeReports(
            List<ScenarioOptions.Loaded> files,
            List<VariantResult> results,
            SuiteResult suite,
            ResultTable table,
            Optional<Baseline> baseline) {
        if (writesSuiteFiles(baseline)) {
            SuiteFiles.write(Path.of(out), table, results);
        }

        var pages = new ArrayList<Path>();
        for (var file : files) {
            if (!file.experiment().isSweep()) {
                continue;
            }
            var rows = suite.scenarios().stream()
                    .filter(row -> row.file().equals(file.path()))
                    .toList();
            var runs = results.stream()
                    .filter(variant -> variant.folder().file().equals(file.path()))
                    .toList();
            var fileResult = SuiteResult.of(rows, VariantResult.warningsOf(runs), suite.interrupted(), baseline);
            Path page = Path.of(out, FolderFiles.toDirectoryName(rows.get(0).scenario()), "experiment.html");
            FolderFiles.write(
                    page, ResultsPage.html(new ResultTable(fileResult, baseline, new MetricSelection(metrics)), "../"));
            if (!scenarioOptions.isSuite() || rows.size() > 1) {
                pages.add(page);
            }
        }
        if (scenarioOptions.isSuite() || baseline.isPresent()) {
            pages.add(Path.of(out, SuiteFiles.PAGE));
        }
        return pages;
    }

    private VariantResult runSingle(
            VariantFolder variant, RecordingRunner recorder, ProgressStyle style, Interrupt interrupt) {
        long seed = variant.scenario().seed();
        Scenario scenario = ConfigurationGenerator.generate(variant.scenario(), seed);
        shell.printErr(scenario.name() + ": seed " + seed + ", profile " + scenario.profile() + ", membership "
                + scenario.membership());
        try (var line = new ProgressLine(shell, style, scenario, interrupt)) {
            RunResult result = variant.withInputWarnings(recorder.run(variant, seed, line));
            return new VariantResult(variant, List.of(seed), any -> result);
        }
    }

    private List<VariantResult> runAll(ScenarioSweep scenarioSweep, ProgressStyle style, Optional<Baseline> baseline) {
        var printer = new ResultsPrinter(shell, output.format());
        Consumer<VariantResult> onVariantEnded = variant ->
                printer.printLine(ScenarioResult.of(variant, Path.of(out), scenarioSweep.variantCount()), baseline);
        if (sweepOptions.listen.isEmpty()) {
            return scenarioSweep.run(style, queue -> {}, onVariantEnded);
        }
        try (var host = SweepWorkers.listen(shell, sweepOptions.listen, sweepOptions.secretFile)) {
            var results = scenarioSweep.run(style, host::share, onVariantEnded);
            shell.printErr("workers ran " + Amounts.count(host.workerResultCount(), "seed"));
            return results;
        }
    }

    /**
     * Returns the exit code of the command. An interrupt has the highest precedence, then an exception, and then the
     * outcomes of the runs.
     *
     * @param errorCode the exit code for the exceptions that runs have thrown, or {@link ExitCode#OK}
     */
    private int exitCode(SuiteResult suite, List<VariantResult> results, int errorCode) {
        if (suite.interrupted()) {
            return ExitCode.INTERRUPTED;
        }
        if (errorCode != ExitCode.OK) {
            return errorCode;
        }
        boolean losesData = results.stream()
                .flatMap(variant -> variant.totals().failures().stream())
                .anyMatch(group -> group.first().dataLoss().isPresent());
        boolean hasSearchSucceeded = needsOnePass && !losesData && suite.hasPassInEachFile();
        if (hasSearchSucceeded && !suite.hasRegression()) {
            return ExitCode.OK;
        }
        if (suite.hasFailure() || suite.hasRegression()) {
            return ExitCode.FAILED;
        }
        return suite.hasPassed() ? ExitCode.OK : ExitCode.UNDECIDED;
    }
}
