package io.ringsim.cli.run;

import io.ringsim.metric.MetricTable;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Printout;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.experiment.Baseline;
import io.ringsim.experiment.RunComparison;
import io.ringsim.experiment.ScenarioResult;
import io.ringsim.experiment.SuiteResult;
import io.ringsim.experiment.Tolerances;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInput;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricSelection;
import io.ringsim.report.DataTable;
import io.ringsim.report.RunJson;
import io.ringsim.report.StoredRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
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
            "Exits with 1 on a regression: a run no longer passes, or a metric is worse by more than its tolerance. For two single runs, metrics count only with --tolerance.",
            "",
            "A difference between two single runs may be due to the seed. For confidence intervals, use run --vary with --seeds.",
            "",
            "Example:",
            "  ringsim run bootstrap --seeds 1..2 && ringsim compare out/bootstrap/1 out/bootstrap/2"
        })
public final class CompareCommand implements Callable<Integer> {
    private static final int SETTINGS_SHOWN = 30;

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

    @Mixin
    private OutputOptions output = new OutputOptions();

    CompareCommand(Shell shell) {
        this.shell = shell;
    }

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
    }

    record Document(String schema, Side first, Side second, List<Row> settings, List<Row> metrics) {}

    @Override
    public Integer call() {
        if (Stream.of(first, second).anyMatch(name -> Files.exists(Path.of(name, SuiteResult.FILE)))) {
            return compareSuites(SuiteResult.read(Path.of(first)), SuiteResult.read(Path.of(second)));
        }
        StoredRun one = Replays.read(first);
        StoredRun other = Replays.read(second);
        var comparison = RunComparison.of(one, other, this::select);
        var regressions = regressions(one, other);
        printout(new Side(one), new Side(other), comparison).print(shell, output.format());
        regressions.forEach(regression -> shell.printErr("Regression: " + regression));
        return regressions.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private List<String> regressions(StoredRun one, StoredRun other) {
        var changes = RunComparison.of(one, other, all -> all).metrics();
        var limits = new Tolerances(
                tolerances, changes.stream().map(RunComparison.Change::metric).toList());
        if (one.result().outcome() == RunResult.Verdict.PASSED
                && other.result().outcome() != RunResult.Verdict.PASSED) {
            return List.of("the run no longer passes");
        }
        return tolerances.isEmpty()
                ? List.of()
                : changes.stream()
                        .flatMap(change -> limits.regression(change).stream())
                        .toList();
    }

    private int compareSuites(SuiteResult earlier, SuiteResult later) {
        if (!metrics.isEmpty() || output.format() == Format.CSV) {
            throw BadInput.in(
                    metrics.isEmpty() ? "--format csv" : "--metric",
                    "this option requires two single runs",
                    "omit it; --tolerance chooses the metrics of suites");
        }
        var known = later.scenarios().stream()
                .flatMap(one -> one.metrics().keySet().stream())
                .distinct()
                .map(c -> MetricTable.BUILT_IN.ofColumn(c).orElseThrow())
                .toList();
        var baseline = new Baseline(
                earlier,
                new Tolerances(tolerances, known),
                later.scenarios().stream().map(ScenarioResult::file).toList());
        var suite = SuiteResult.of(later.scenarios(), later.warnings(), later.interrupted(), Optional.of(baseline));
        if (output.format() != Format.TEXT) {
            shell.out().print(output.format().json(suite));
        }
        new SuitePrinter(shell, output.format()).printSummary(suite);
        return suite.hasRegression() ? ExitCode.FAILED : suite.interrupted() ? ExitCode.UNDECIDED : ExitCode.OK;
    }

    private List<Metric> select(List<Metric> available) {
        var selection = new MetricSelection(metrics);
        selection.requireAmong(available, "--metric");
        return output.format() == Format.TEXT ? selection.orOverview(available) : selection.orAll(available);
    }

    private String text(Side one, Side other, RunComparison comparison) {
        var settings = DataTable.of(
                        comparison.settings().stream().limit(SETTINGS_SHOWN).toList())
                .text("Setting", setting -> setting.key())
                .text("A", setting -> setting.first().orElse("-"))
                .text("B", setting -> setting.second().orElse("-"));
        int more = comparison.settings().size() - SETTINGS_SHOWN;
        var table = DataTable.of(comparison.metrics())
                .text("Metric", change -> change.metric().name())
                .number(
                        "A",
                        change -> change.first().map(change.metric()::format).orElse("-"))
                .number(
                        "B",
                        change -> change.second().map(change.metric()::format).orElse("-"))
                .number(
                        "Change",
                        change -> signed(
                                change.absolute(),
                                value -> change.metric().format(value).replace("%", " points")))
                .number("", change -> signed(change.percent(), percent -> Amounts.decimal(percent, 1) + "%"));
        return "A  " + one.text(shell.terminal()) + "\nB  " + other.text(shell.terminal()) + "\n\n"
                + (comparison.settings().isEmpty() ? "The settings are equal.\n" : TextTable.of(settings))
                + (more > 0 ? "... and " + more + " more; --format csv lists all of them\n" : "") + "\n"
                + TextTable.of(table);
    }

    private static String signed(Optional<Double> change, Function<Double, String> format) {
        return change.filter(value -> value != 0)
                .map(value -> (value < 0 ? "-" : "+") + format.apply(Math.abs(value)))
                .orElse("");
    }

    private Printout printout(Side one, Side other, RunComparison comparison) {
        var settings = comparison.settings().stream()
                .map(setting -> new Row("setting", setting.key(), setting.first(), setting.second()))
                .toList();
        var changes = comparison.metrics().stream()
                .map(change -> new Row(
                        "metric",
                        change.metric().column(),
                        change.first(),
                        change.second(),
                        change.absolute(),
                        change.percent()))
                .toList();
        var outcome = new Row(
                "run", "outcome", Optional.of(RunJson.word(one.outcome())), Optional.of(RunJson.word(other.outcome())));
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
                .withText(() -> text(one, other, comparison))
                .withDocument(() -> new Document("ringsim/compare/1", one, other, settings, changes));
    }

    private static Optional<String> cell(Optional<?> value) {
        return value.map(any -> any instanceof Double number ? Metric.plain(number) : any.toString());
    }
}
