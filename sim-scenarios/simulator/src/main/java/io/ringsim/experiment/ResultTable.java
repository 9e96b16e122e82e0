package io.ringsim.experiment;

import static io.ringsim.report.Markup.element;

import io.ringsim.data.Amounts;
import io.ringsim.experiment.MetricChange.Verdict;
import io.ringsim.file.Variant;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricSelection;
import io.ringsim.metric.MetricTable;
import io.ringsim.metric.SampleMean;
import io.ringsim.report.DataTable;
import io.ringsim.report.Markup.Element;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The table that the terminal and the results page show for a sweep, an experiment, a suite or a comparison. */
public final class ResultTable {
    /** The default table has at most this many columns for operations, for steps and for levels. */
    private static final int MAX_COLUMNS_PER_GROUP = 2;

    /** The factor by which two means must differ to be worth a column. */
    private static final double NOTABLE_RATIO = 1.02;

    /**
     * If any disk is at least this many percent full, the table shows disk usage in percent rather than in bytes, and a
     * suite lists the scenario with the fullest disk first.
     */
    private static final double NOTABLE_FULLNESS = 10;

    private static final int MIN_HEADING_LENGTH = 5;

    private final String diskColumn;
    final SuiteResult suite;
    final List<ScenarioResult> rows;
    final Optional<Baseline> baseline;

    /** The dotted paths of the varied keys. */
    final List<String> keys;

    /** The metrics that at least one row has. */
    final List<Metric> metrics;

    /** The metrics that the table shows. */
    final List<Metric> shownMetrics;

    private final MetricSelection selection;

    public ResultTable(SuiteResult suite, Optional<Baseline> baseline, MetricSelection selection) {
        this.suite = suite;
        this.baseline = baseline;
        this.selection = selection;
        boolean hasFullDisk = suite.scenarios().stream().anyMatch(row -> fullness(row) >= NOTABLE_FULLNESS);
        var results = suite.scenarios().stream()
                .filter(row -> !Variant.isMessageTrial(row.variant()))
                .toList();
        rows = suite.isSuite() && hasFullDisk
                ? results.stream()
                        .sorted(Comparator.comparingDouble(row -> -fullness(row)))
                        .toList()
                : results;
        diskColumn = MetricTable.PEAK_DISK + (hasFullDisk ? "_percent" : "_bytes");
        keys = rows.stream()
                .flatMap(row -> row.variant().keySet().stream())
                .distinct()
                .toList();
        metrics = suite.metrics();
        shownMetrics = selection.patterns().isEmpty() ? mainMetrics() : selection.select(metrics);
    }

    private static double fullness(ScenarioResult row) {
        return row.metrics().getOrDefault(MetricTable.PEAK_DISK + "_percent", 0.0);
    }

    /** Returns the tables of {@code every_message}, whose trials are not among the rows of this table. */
    public List<MessageTable> messageTables() {
        return MessageTable.of(suite.scenarios());
    }

    /** Returns the {@link Boundary} of each search. */
    public List<String> boundaries() {
        return Boundary.of(this);
    }

    /** Returns the heading of a metric, which is its name if the user has selected the metrics by name. */
    String title(Metric metric) {
        var rowTitle = MetricTable.BUILT_IN.titleOf(metric.name());
        if (!selection.patterns().isEmpty() || rowTitle.isEmpty()) {
            return metric.name();
        }
        var title = metric.name().equals(MetricTable.PEAK_DISK) ? "fullest disk" : rowTitle.get();
        return title.matches("p\\d.*") ? title : Character.toUpperCase(title.charAt(0)) + title.substring(1);
    }

    /** Returns the few metrics that fit a table and are informative. */
    private List<Metric> mainMetrics() {
        if (suite.isSuite()) {
            return metricsMatching("operations.duration", diskColumn, "streamed", "clients.p99", "clients.error_rate");
        }
        var mainMetrics = new ArrayList<>(durationMetrics());
        rows.forEach(row -> row.bounds().forEach(bound -> mainMetrics.addAll(metricsMatching(bound.column()))));
        mainMetrics.addAll(metricsMatching(diskColumn));
        mainMetrics.addAll(clientMetrics());
        metricsMatching("streamed", "under_replicated", "clients.stale_reads", "*.drain_time").stream()
                .filter(this::hasPositiveMean)
                .forEach(mainMetrics::add);
        metricsMatching("balance", "clients.throughput").stream()
                .filter(this::differsNotably)
                .forEach(mainMetrics::add);
        if (isPlain()) {
            baseline.ifPresent(earlier -> mainMetrics.addAll(earlier.notablyChangedMetrics(rows.get(0))));
        }

        var byName = new LinkedHashMap<String, Metric>();
        mainMetrics.forEach(metric -> byName.putIfAbsent(metric.name(), metric));
        return mainMetrics.isEmpty() ? metricsMatching("run_time") : List.copyOf(byName.values());
    }

    /**
     * Returns the duration of each kind of operation, followed by the total duration unless it equals that of the first
     * kind. Returns only the total if there are too many kinds.
     */
    private List<Metric> durationMetrics() {
        var kinds =
                metrics.stream().filter(MetricSelection::isOperationDuration).toList();
        var total = metricsMatching("operations.duration");
        if (kinds.isEmpty() || kinds.size() > MAX_COLUMNS_PER_GROUP) {
            return total;
        }
        var newTotal = total.stream().filter(metric -> !means(metric).equals(means(kinds.get(0))));
        return Stream.concat(kinds.stream(), newTotal).toList();
    }

    /** Returns latencies and error rates: of each step if the rows have the same few steps, or else of the whole run. */
    private List<Metric> clientMetrics() {
        var steps = metricsMatching("clients.during.*.p99");
        boolean areShared = steps.stream().allMatch(step -> means(step).size() == rows.size());
        boolean hasFewSteps = !steps.isEmpty() && steps.size() <= MAX_COLUMNS_PER_GROUP;
        if (areShared && hasFewSteps) {
            var errorRates = metricsMatching("clients.during.*.error_rate").stream()
                    .filter(this::hasPositiveMean)
                    .toList();
            var columns = new ArrayList<>(steps);
            columns.addAll(errorRates.isEmpty() ? metricsMatching("clients.error_rate") : errorRates);
            return columns;
        }
        String levels = "clients.level.*.error_rate";
        return metricsMatching(
                "clients.p99", metricsMatching(levels).size() == MAX_COLUMNS_PER_GROUP ? levels : "clients.error_rate");
    }

    private List<Metric> metricsMatching(String... patterns) {
        return new MetricSelection(List.of(patterns)).select(metrics);
    }

    /** Returns the mean of a metric in each row that has the metric. */
    private List<Double> means(Metric metric) {
        return rows.stream()
                .map(row -> row.metrics().get(metric.column()))
                .filter(Objects::nonNull)
                .toList();
    }

    private boolean hasPositiveMean(Metric metric) {
        return Collections.max(means(metric)) > 0;
    }

    private boolean differsNotably(Metric metric) {
        return rows.size() == 1 || Collections.max(means(metric)) > NOTABLE_RATIO * Collections.min(means(metric));
    }

    /** Returns a warning for each pattern of {@code --metric} and {@code --tolerance} for which no run has a value. */
    public List<String> unmatchedPatternWarnings() {
        var patterns = new ArrayList<>(selection.patterns());
        baseline.ifPresent(earlier -> patterns.addAll(earlier.tolerances.patterns()));
        return new MetricSelection(patterns)
                .unmatchedPatterns(metrics).stream()
                        .map(pattern -> "warning: no run has a value for " + pattern)
                        .toList();
    }

    /** Returns whether there is only one scenario without varied keys. Its table has a row for each metric. */
    boolean isPlain() {
        return rows.size() == 1 && keys.isEmpty();
    }

    /** Returns the table as text, in which {@code outcomes} gives the cells that count the runs. */
    public DataTable<?> toTextTable(Function<ScenarioResult, String> outcomes) {
        return isPlain() ? rowPerMetric() : withMetrics(labels().text("Runs", outcomes));
    }

    /** Returns the columns that identify a row: its scenario in a suite, and its varied values. */
    DataTable<ScenarioResult> labels() {
        var table = DataTable.of(rows);
        if (suite.isSuite()) {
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
        for (var metric : shownMetrics) {
            table = table.number(title(metric), row -> row.format(metric));
            if (baseline.isPresent()) {
                table = table.text("Change", row -> changeText(change(row, metric)))
                        .html((row, text) -> cell(change(row, metric), text));
            }
        }
        boolean hasLimits = selection.patterns().isEmpty()
                && rows.stream().anyMatch(row -> row.limitedBy().isPresent() && !hasBroken(row));
        return hasLimits ? table.text("Limited by", row -> row.limitedBy().orElse("-")) : table;
    }

    /** Returns whether all runs of a row have failed for a reason other than a bound, so that their speed is beside the point. */
    private static boolean hasBroken(ScenarioResult row) {
        return row.failedSeeds().size() == row.finishedRuns()
                && row.failures().stream()
                        .allMatch(failure -> failure.missedBound().isEmpty());
    }

    DataTable<Metric> rowPerMetric() {
        var row = rows.get(0);
        var table = DataTable.of(shownMetrics).text("Metric", this::title);
        if (baseline.isPresent()) {
            return table.number("Baseline", metric -> change(row, metric).firstText())
                    .number("Result", row::format)
                    .number("Change", metric -> change(row, metric).absoluteText())
                    .number("", metric -> change(row, metric).percentText())
                    .text("", metric -> change(row, metric).verdict().text)
                    .html((metric, text) -> cell(change(row, metric), text));
        }
        if (row.runs() == 1) {
            return table.number("Value", row::format);
        }
        return table.number("Mean", row::format)
                .number(
                        "Min",
                        metric -> row.summary(metric).map(SampleMean::min).map(metric::format))
                .number(
                        "Max",
                        metric -> row.summary(metric).map(SampleMean::max).map(metric::format));
    }

    private MetricChange change(ScenarioResult row, Metric metric) {
        return baseline.orElseThrow().change(row, metric);
    }

    private static String changeText(MetricChange change) {
        String amount = change.percent().isPresent() ? change.percentText() : change.absoluteText();
        return switch (change.verdict()) {
            case ACCEPTED -> amount;
            case REGRESSED -> amount + " regressed";
            case TOO_FEW_REQUESTS, WITHIN_NOISE -> amount + "?";
        };
    }

    private static Element cell(MetricChange change, String text) {
        String style = change.verdict() == Verdict.REGRESSED ? "bad change" : "change";
        return element("td", style).with("title", change.verdict().text).text(text);
    }

    /** Returns the sentences that explain the notation of the table, and what it leaves out. */
    public List<String> legend() {
        var legend = new ArrayList<String>();
        if (isPlain() && selection.patterns().isEmpty()) {
            rows.get(0).limitedBy().ifPresent(limit -> legend.add("Limited by: " + limit + "."));
        }
        if (rows.stream().anyMatch(row -> row.finishedRuns() > 1)) {
            legend.add(
                    "Values are means +/- their 95% confidence intervals; n counts the runs with a value, if some have none.");
        }
        if (baseline.isPresent() && !isPlain()) {
            legend.add("Changes are against the baseline; ? marks an undecided one.");
        }
        if (metrics.size() > shownMetrics.size() && selection.patterns().isEmpty()) {
            legend.add("Left out: " + Amounts.count(metrics.size() - shownMetrics.size(), "metric")
                    + "; --metric '*' shows all.");
        }
        return legend;
    }

    /** Returns whether the table would have neither metrics nor variants. */
    public boolean isEmpty() {
        return isPlain() && shownMetrics.isEmpty();
    }

    /** Returns the last part of a key, or the whole key if that part is ambiguous or too short to be understood. */
    String heading(String key) {
        String last = key.substring(key.lastIndexOf('.') + 1);
        long keysWithSameEnding = keys.stream()
                .filter(other -> ("." + other).endsWith("." + last))
                .count();
        return last.length() >= MIN_HEADING_LENGTH && keysWithSameEnding <= 1 ? last : key;
    }
}
