package io.ringsim.experiment;

import static io.ringsim.report.Markup.element;

import io.ringsim.data.Amounts;
import io.ringsim.experiment.MetricChange.Verdict;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricSelection;
import io.ringsim.metric.SampleMean;
import io.ringsim.report.DataTable;
import io.ringsim.report.Markup.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** The table that the terminal and the results page show for a sweep, an experiment, a suite or a comparison. */
public final class ResultTable {
    final List<ScenarioResult> rows;
    final Optional<Baseline> baseline;

    /** The dotted paths of the varied keys. */
    final List<String> keys;

    /** The metrics that at least one row has, and those of them that the table shows. */
    final List<Metric> metrics;

    final List<Metric> shown;

    private final MetricSelection selection;

    public ResultTable(List<ScenarioResult> rows, Optional<Baseline> baseline, MetricSelection selection) {
        this.rows = rows;
        this.baseline = baseline;
        this.selection = selection;
        keys = rows.stream()
                .flatMap(row -> row.variant().keySet().stream())
                .distinct()
                .toList();
        var means = rows.stream().map(ScenarioResult::means).toList();
        metrics =
                means.stream().flatMap(row -> row.keySet().stream()).distinct().toList();
        if (isSuite()) {
            shown = selection.orSummary(metrics);
        } else {
            shown = rows.size() == 1 && baseline.isPresent() ? selection.orOverview(metrics) : selection.orMain(means);
        }
    }

    /** Returns whether the rows come from several files. */
    boolean isSuite() {
        return rows.stream().map(ScenarioResult::file).distinct().count() > 1;
    }

    /** Returns whether there is only one scenario without varied keys. Its table has a row for each metric. */
    boolean isPlain() {
        return rows.size() == 1 && keys.isEmpty();
    }

    /** Returns the table as text, in which {@code outcomes} gives the cells that count the runs. */
    public DataTable<?> text(Function<ScenarioResult, String> outcomes) {
        return isPlain() ? rowPerMetric() : withMetrics(labels().text("Runs", outcomes));
    }

    /** Returns the columns that identify a row: its scenario in a suite, and its varied values. */
    DataTable<ScenarioResult> labels() {
        var table = DataTable.of(rows);
        if (isSuite()) {
            return table.text("Scenario", ScenarioResult::name);
        }
        for (var key : keys) {
            table = table.text(heading(key), row -> row.variant().getOrDefault(key, ""));
        }
        return table;
    }

    /** Adds a column for each metric, followed by its change against the baseline. */
    DataTable<ScenarioResult> withMetrics(DataTable<ScenarioResult> labels) {
        var table = labels;
        for (var metric : shown) {
            table = table.number(metric.name(), row -> row.format(metric));
            if (baseline.isPresent()) {
                table = table.text("Change", row -> change(row, metric).map(ResultTable::brief))
                        .html((row, text) -> cell(change(row, metric), text));
            }
        }
        return table;
    }

    DataTable<Metric> rowPerMetric() {
        var row = rows.get(0);
        var table = DataTable.of(shown).text("Metric", Metric::name);
        if (baseline.isPresent()) {
            return table.number(
                            "Baseline",
                            metric -> change(row, metric)
                                    .flatMap(MetricChange::first)
                                    .map(metric::format)
                                    .orElse("-"))
                    .number("Result", row::format)
                    .number("Change", metric -> change(row, metric).map(MetricChange::absoluteText))
                    .number("", metric -> change(row, metric).map(MetricChange::percentText))
                    .text("", metric -> change(row, metric).map(change -> change.verdict().text))
                    .html((metric, text) -> cell(change(row, metric), text));
        }
        if (row.runs() == 1) {
            return table.number("Value", row::format);
        }
        return table.number("Mean", row::format)
                .number(
                        "Min",
                        metric -> row.sample(metric)
                                .map(sample -> metric.format(sample.summary().min())))
                .number(
                        "Max",
                        metric -> row.sample(metric)
                                .map(sample -> metric.format(sample.summary().max())));
    }

    private Optional<MetricChange> change(ScenarioResult row, Metric metric) {
        return baseline.flatMap(earlier -> earlier.change(row, metric));
    }

    private static String brief(MetricChange change) {
        String amount = change.percent().isPresent() ? change.percentText() : change.absoluteText();
        return switch (change.verdict()) {
            case ACCEPTED -> amount;
            case REGRESSED -> amount + " regressed";
            case TOO_FEW_REQUESTS, WITHIN_NOISE -> amount + "?";
        };
    }

    private static Element cell(Optional<MetricChange> change, String text) {
        var verdict = change.map(MetricChange::verdict).orElse(Verdict.ACCEPTED);
        return element("td", verdict == Verdict.REGRESSED ? "bad change" : "change")
                .with("title", verdict.text)
                .text(text);
    }

    /** Returns the sentences that explain the notation of the table. */
    public List<String> legend() {
        var legend = new ArrayList<String>();
        if (showsAny((row, mean) -> mean.ci95().isPresent())) {
            legend.add("Values are means over the seeds +/- their 95% confidence intervals.");
        }
        if (showsAny((row, mean) -> mean.count() < row.runs() - row.notRun())) {
            legend.add(
                    "n is the number of runs that have the metric; an operation has a duration only if it completed.");
        }
        if (baseline.isPresent() && !isPlain()) {
            legend.add("Changes are against the baseline; ? marks an undecided one.");
        }
        if (metrics.size() > shown.size() && selection.patterns().isEmpty()) {
            legend.add("--metric or --format csv shows " + Amounts.count(metrics.size() - shown.size(), "more metric")
                    + ".");
        }
        return legend;
    }

    private boolean showsAny(BiPredicate<ScenarioResult, SampleMean> test) {
        for (var row : rows) {
            for (var sample : row.samples()) {
                if (shown.contains(sample.metric()) && test.test(row, sample.summary())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether the table would have neither metrics nor variants. */
    public boolean isEmpty() {
        return isPlain() && shown.isEmpty();
    }

    /** Returns the last part of a key, or the whole key if that part is ambiguous or too short to be understood. */
    String heading(String key) {
        String last = key.substring(key.lastIndexOf('.') + 1);
        long uses = keys.stream()
                .filter(other -> ("." + other).endsWith("." + last))
                .count();
        return last.length() > 4 && uses == 1 ? last : key;
    }
}
