package io.ringsim.cli.run;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Printout;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.experiment.Baseline;
import io.ringsim.experiment.ChangedSetting;
import io.ringsim.experiment.MetricChange;
import io.ringsim.experiment.ResultTable;
import io.ringsim.experiment.ResultsPage;
import io.ringsim.experiment.ScenarioResult;
import io.ringsim.experiment.SuiteResult;
import io.ringsim.experiment.Tolerances;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInputException;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricSelection;
import io.ringsim.report.DataTable;
import io.ringsim.report.FolderFiles;
import io.ringsim.report.RunJson;
import io.ringsim.report.StoredRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code compare} command. */
@Command(
        name = "compare",
        description = "Shows the metrics of two stored runs side by side, or the regressions between two suites.",
        footer = {
            "",
            "Exits with 1 on a regression: a run no longer passes, or a metric is worse by more than both its tolerance and the noise.",
            "",
            "A difference between two single runs may be due to the seed. For confidence intervals, use run --vary with --seeds.",
            "",
            "Example:",
            "  ringsim run bootstrap --seeds 1..2 && ringsim compare out/bootstrap/1 out/bootstrap/2"
        })
public final class CompareCommand implements Callable<Integer> {

    private final Shell shell;

    @Parameters(
            index = "0",
            paramLabel = "RUN",
            description =
                    "The baseline: a run folder, such as out/bootstrap/42, or the --out directory of a suite or sweep.")
    private String first = "";

    @Parameters(
            index = "1",
            paramLabel = "RUN",
            description = "The run folder or --out directory to compare with it, such as out/latest.")
    private String second = "";

    @Option(names = "--metric", paramLabel = "NAME", split = ",", description = RunCommand.METRIC)
    private List<String> metrics = new ArrayList<>();

    @Option(names = "--tolerance", paramLabel = "[METRIC=]N%", split = ",", description = Tolerances.DESCRIPTION)
    private List<String> tolerances = new ArrayList<>();

    @Option(names = "--report", paramLabel = "FILE", description = "Also writes the comparison to this HTML page.")
    private String pageFile = "";

    @Mixin
    private OutputOptions output = new OutputOptions();

    CompareCommand(Shell shell) {
        this.shell = shell;
    }

    /** One of the two compared runs. */
    record Side(String folder, String scenario, long seed, RunResult.Verdict outcome, String reason, String summary) {
        Side(StoredRun run) {
            this(
                    run.folder().toString(),
                    run.result().scenario(),
                    run.result().seed(),
                    run.result().outcome(),
                    run.result().reason(),
                    run.result().summary());
        }

        String text(Terminal terminal) {
            return folder + ": " + terminal.verdict(outcome) + (summary.isEmpty() ? "" : ", " + summary);
        }
    }

    /** One compared value: the outcome, a setting or a metric. */
    record Row(
            String kind,
            String name,
            Optional<?> first,
            Optional<?> second,
            Optional<Double> change,
            Optional<Double> changePercent) {
        Row(String kind, String name, Optional<String> first, Optional<String> second) {
            this(kind, name, first, second, Optional.empty(), Optional.empty());
        }

        Row(MetricChange change) {
            this(
                    "metric",
                    change.metric().column(),
                    change.first(),
                    change.second(),
                    change.absolute(),
                    change.percent());
        }
    }

    record Document(String schema, Side first, Side second, List<Row> settings, List<Row> metrics) {}

    @Override
    public Integer call() {
        boolean hasSuite = Stream.of(first, second).anyMatch(name -> Files.exists(Path.of(name, SuiteResult.FILE)));
        return hasSuite ? compareSuites() : compareRuns();
    }

    private int compareSuites() {
        if (output.format() == Format.CSV) {
            throw BadInputException.in("--format csv", "this option requires two single runs", "use --format json");
        }
        var earlier = SuiteResult.read(Path.of(first));
        var later = SuiteResult.read(Path.of(second));
        var baseline = baseline(earlier, later);
        var suite = later.comparedWith(baseline);
        if (output.format() != Format.TEXT) {
            shell.out().print(output.format().json(suite));
        }
        return report(suite, baseline, Path.of(second));
    }

    private int compareRuns() {
        StoredRun firstRun = Replays.read(first);
        StoredRun secondRun = Replays.read(second);
        if (firstRun.isPartial()) {
            throw BadInputException.in(first, "the run was interrupted, so it has no metrics", "run it again");
        }
        // Both runs get the same name, because a baseline matches scenarios by name.
        var earlier = asSuite(firstRun, secondRun.result().scenario());
        var later = asSuite(secondRun, secondRun.result().scenario());
        var baseline = baseline(earlier, later);
        var result = later.scenarios().get(0);
        var changes = new MetricSelection(metrics)
                .select(metricsOfEither(earlier, later)).stream()
                        .map(metric -> new Row(baseline.change(result, metric)))
                        .toList();
        var settings = ChangedSetting.between(earlier.scenarios().get(0), result).stream()
                .map(setting -> new Row("setting", setting.key(), setting.first(), setting.second()))
                .toList();
        printout(new Side(firstRun), new Side(secondRun), settings, changes).print(shell, output.format());
        return report(later.comparedWith(baseline), baseline, secondRun.folder());
    }

    /** Wraps a run in a suite of one scenario, so that runs and suites share the code that compares them. */
    private static SuiteResult asSuite(StoredRun run, String name) {
        if (!run.isPartial() && run.result().metrics().isEmpty()) {
            throw BadInputException.in(
                    run.folder().toString(), "an earlier version of RingSim wrote this run", "run it again");
        }
        return SuiteResult.of(List.of(ScenarioResult.of(run, name)), List.of(), run.isPartial(), Optional.empty());
    }

    private static List<Metric> metricsOfEither(SuiteResult earlier, SuiteResult later) {
        return Stream.concat(earlier.metrics().stream(), later.metrics().stream())
                .distinct()
                .toList();
    }

    private Baseline baseline(SuiteResult earlier, SuiteResult later) {
        var metricNames = metricsOfEither(earlier, later);
        new MetricSelection(metrics).requireMatches(metricNames, "--metric");
        return new Baseline(
                earlier,
                new Tolerances(tolerances, metricNames),
                later.scenarios().stream().map(ScenarioResult::file).toList());
    }

    /** Prints the comparison, writes the HTML page if {@code --report} is given, and returns the exit code. */
    private int report(SuiteResult suite, Baseline baseline, Path folder) {
        var table = new ResultTable(suite, Optional.of(baseline), new MetricSelection(metrics));
        var printer = new ResultsPrinter(shell, output.format());
        printer.print(suite, table);
        printer.printTotals(suite);
        if (!pageFile.isEmpty()) {
            FolderFiles.write(
                    Path.of(pageFile).toAbsolutePath(),
                    ResultsPage.html(table, folder.toUri().toString()));
            printer.printReport(Path.of(pageFile));
        }
        if (suite.hasRegression()) {
            return ExitCode.FAILED;
        }
        return suite.interrupted() ? ExitCode.UNDECIDED : ExitCode.OK;
    }

    private Printout printout(Side firstSide, Side secondSide, List<Row> settings, List<Row> changes) {
        var outcome = new Row(
                "run",
                "outcome",
                Optional.of(RunJson.lowerCaseName(firstSide.outcome())),
                Optional.of(RunJson.lowerCaseName(secondSide.outcome())));
        var rows = Stream.of(List.of(outcome), settings, changes)
                .flatMap(List::stream)
                .toList();
        var table = DataTable.of(rows)
                .csv("kind", Row::kind)
                .csv("name", Row::name)
                .csv("first", row -> cell(row.first()))
                .csv("second", row -> cell(row.second()))
                .csv("change", row -> cell(row.change()))
                .csv("change_percent", row -> cell(row.changePercent()));
        return Printout.of(table)
                .withText(() -> "Baseline " + firstSide.text(shell.terminal()) + "\nResult   "
                        + secondSide.text(shell.terminal()) + "\n")
                .withDocument(() -> new Document("ringsim/compare/1", firstSide, secondSide, settings, changes));
    }

    private static Optional<String> cell(Optional<?> value) {
        return value.map(item -> item instanceof Double number ? Metric.formatPlain(number) : item.toString());
    }
}
