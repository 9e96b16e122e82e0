package io.ringsim.experiment;

import static io.ringsim.report.Markup.element;

import io.ringsim.data.Amounts;
import io.ringsim.experiment.ScenarioResult.Status;
import io.ringsim.metric.Metric;
import io.ringsim.report.DataTable;
import io.ringsim.report.HtmlPage;
import io.ringsim.report.HtmlParts;
import io.ringsim.report.HtmlTable;
import io.ringsim.report.Json;
import io.ringsim.report.Markup;
import io.ringsim.report.Markup.Element;
import io.ringsim.report.RunJson;
import io.ringsim.report.StyleSheet;
import io.ringsim.verdict.Warning;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The self-contained page of a sweep, an experiment, a suite or a comparison: the failures and regressions, the
 * {@link ResultTable}, the plots, and links to single runs.
 */
public final class ResultsPage {
    /** Above this number of values, the page has the values of single runs only for the metrics of its table. */
    private static final int MAX_RUN_VALUES = 50_000;

    private static final String RESOURCE = "/io/ringsim/experiment/experiment";

    private final SuiteResult suite;
    private final ResultTable table;
    private final String outputUri;
    private final List<Metric> metrics;

    /** The JSON input of the script that draws the plots. Metrics are referred to by their index, and the first {@code shown} are plotted initially. */
    record Plots(List<KeyAxis> keys, List<Metric> metrics, int shown, List<PlottedVariant> variants) {}

    record PlottedVariant(
            List<String> values,
            String outcomes,
            boolean passed,
            String link,
            Map<Integer, PlottedMean> means,
            List<PlottedRun> runs) {}

    record PlottedMean(
            double mean,
            Optional<Double> ci95,
            String text,
            Map<Long, Float> values,
            Optional<Double> baseline,
            List<Double> bounds) {}

    /** The seed is a string, because JavaScript would round a large number. */
    record PlottedRun(String seed, Status outcome, Optional<String> link) {}

    private ResultsPage(ResultTable table, String outputUri) {
        suite = table.suite;
        this.table = table;
        this.outputUri = outputUri;
        metrics = Stream.concat(table.shownMetrics.stream(), table.metrics.stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the page.
     *
     * @param outputUri the URI of the output directory as seen from the page: empty, or ending with a slash
     */
    public static String html(ResultTable table, String outputUri) {
        return new ResultsPage(table, outputUri).html();
    }

    private String html() {
        String title = suite.isSuite() ? suite.totals() : table.rows.get(0).scenario();
        var body = new ArrayList<Element>();
        body.add(header(title));
        suite.findings().forEach(finding -> body.add(article(finding)));
        table.messageTables().forEach(messages -> body.addAll(section(messages)));
        body.add(element("h2").text("Results"));
        body.add(resultsTable());
        body.add(element("p", "note").text(String.join(" ", table.legend())));
        String css = StyleSheet.read("ring.css") + StyleSheet.read("report.css") + StyleSheet.read(RESOURCE + ".css");
        if (table.isPlain() && table.rows.get(0).runs() == 1) {
            body.add(runDetails(table.rows.get(0)));
            return HtmlPage.of(title, css, body);
        }
        body.add(element("h2").text("Plots"));
        body.add(element("section", suite.isSuite() ? "suite" : "experiment").with("id", "plots"));
        body.add(element("h2").text("Runs"));
        table.rows.forEach(row -> body.add(runDetails(row)));
        body.add(element("script")
                .with("id", "data")
                .with("type", "application/json")
                .add(new Markup.Verbatim(Json.compact(plots()).replace("<", "\\u003c"))));
        return HtmlPage.withCharts(title, css, body, StyleSheet.read(RESOURCE + ".js"));
    }

    private List<Element> section(MessageTable messages) {
        var cells = messages.toTable(
                messages.faults(),
                (trial, text) -> text,
                trial -> trial.reports().keySet().stream().findFirst().flatMap(seed -> reportUri(trial, seed)));
        return List.of(
                element("h2").text("Messages of " + messages.title()),
                element("p").text(String.join(" ", messages.describeMaxima())),
                element("p", "note").text(MessageTable.LEGEND + " Click a cell for its reason and its command."),
                HtmlTable.of(Amounts.count(messages.trials().size(), "trial"), cells));
    }

    private Element header(String title) {
        String style = style(suite.hasPassed(), suite.warnings());
        var header = element("header", style).add(element("h1").text(title));
        if (!suite.isSuite()) {
            var first = table.rows.get(0);
            boolean isShared =
                    table.rows.stream().allMatch(row -> row.description().equals(first.description()));
            header = header.add(
                    element("p").text(isShared ? first.description() : ""),
                    element("p", style)
                            .text(
                                    table.isPlain() && suite.scenarios().size() == 1
                                            ? describeOutcomes(first)
                                            : suite.sweepTotals()));
        }
        var notes = Stream.of(table.boundaries(), suite.notes(), table.unmatchedPatternWarnings())
                .flatMap(List::stream)
                .map(element("li")::text);
        return header.add(
                element("ul").add(notes.toList()),
                element("p").text(suite.caveat().orElse("")));
    }

    private Element article(SuiteResult.Finding finding) {
        var failure = finding.failure();
        var reportUri = failure.flatMap(
                first -> reportUri(finding.scenario(), first.seeds().get(0)));
        var paragraphs = new ArrayList<Element>();
        paragraphs.add(element("p").text(finding.text()));
        finding.advice().ifPresent(advice -> paragraphs.add(element("p").text(advice)));
        for (String command : failure.map(ScenarioResult.Failure::commands).orElse(List.of())) {
            paragraphs.add(element("p").add(HtmlParts.command(command)));
        }
        failure.flatMap(ScenarioResult.Failure::otherSeeds)
                .ifPresent(seeds -> paragraphs.add(element("p").text(seeds)));
        return element("article")
                .add(element("h3").add(link(reportUri, finding.heading())))
                .add(paragraphs);
    }

    private Element resultsTable() {
        if (table.isPlain()) {
            return HtmlTable.of(Amounts.count(table.shownMetrics.size(), "metric"), table.rowPerMetric());
        }
        var labels = table.labels().text("Runs", this::describeOutcomes).html(this::outcomesCell);
        return HtmlTable.of(
                Amounts.count(table.rows.size(), suite.isSuite() ? "scenario" : "variant"), table.withMetrics(labels));
    }

    private Element outcomesCell(ScenarioResult row, String text) {
        var link = element("a", style(hasPassed(row), row.warnings())).with("href", runsUri(row));
        return element("td").add(link.text(text));
    }

    private Element runDetails(ScenarioResult row) {
        var details = element("details")
                .with("id", anchor(row))
                .add(element("summary")
                        .text(row.name() + ": ")
                        .add(element("span", style(hasPassed(row), row.warnings()))
                                .text(describeOutcomes(row))))
                .add(element("p").text(table.isPlain() ? "" : row.description()));
        details = details.add(row.warnings().stream()
                .map(warning -> element("p", "warned").text("Warning: " + warning))
                .toList());
        long finished = row.finishedRuns();
        if (row.storedSeeds().size() < finished) {
            details = details.add(element("p")
                    .text("This page has the values of " + row.storedSeeds().size() + " of " + finished
                            + " runs. The means and --format csv include all of them."));
        }
        if (row.reports().size() < finished) {
            details = details.add(element("p")
                    .text("To write the report of a seed without a link, run ")
                    .add(HtmlParts.command(row.command() + " --seed N")));
        }
        details = details.add(runTable(row));
        return table.isPlain() || !hasPassed(row) ? details.with("open", "open") : details;
    }

    private Element runTable(ScenarioResult row) {
        var seeds = new TreeSet<>(row.storedSeeds());
        seeds.addAll(row.reports().keySet());
        var runs = DataTable.of(List.copyOf(seeds))
                .text("Run", seed -> "seed " + seed)
                .html((seed, text) -> element("td").add(link(reportUri(row, seed), text)))
                .text("Outcome", seed -> RunJson.lowerCaseName(row.outcomeOf(seed)))
                .html((seed, text) -> element("td", row.outcomeOf(seed) == Status.PASSED ? "" : "bad")
                        .text(text));
        for (var metric : table.shownMetrics) {
            var values = row.values(metric);
            runs = runs.number(
                    table.title(metric), seed -> values.containsKey(seed) ? metric.format(values.get(seed)) : "-");
        }
        return HtmlTable.of(Amounts.count(seeds.size(), "run"), runs);
    }

    /** Returns the data of the plots. The axes are the scenarios of a suite, or the varied keys of an experiment. */
    private Plots plots() {
        var variants = table.rows.stream().map(this::plottedVariant).toList();
        var names = suite.isSuite() ? List.of("scenario") : table.keys;
        var axes = new ArrayList<KeyAxis>();
        for (String name : names) {
            int index = axes.size();
            var values = variants.stream().map(variant -> variant.values().get(index));
            axes.add(KeyAxis.of(table.heading(name), values.distinct().toList()));
        }
        return new Plots(axes, metrics, table.shownMetrics.size(), variants);
    }

    private PlottedVariant plottedVariant(ScenarioResult row) {
        var means = new TreeMap<Integer, PlottedMean>();
        row.samples().forEach(sample -> means.put(metrics.indexOf(sample.metric()), plottedMean(row, sample)));
        var runs = row.storedSeeds().stream()
                .map(seed -> new PlottedRun(Long.toString(seed), row.outcomeOf(seed), reportUri(row, seed)))
                .toList();
        var labels = suite.isSuite()
                ? List.of(row.name())
                : List.copyOf(row.variant().values());
        return new PlottedVariant(
                labels, row.formatOutcomes(), row.outcome() == Status.PASSED, runsUri(row), means, runs);
    }

    private PlottedMean plottedMean(ScenarioResult row, MetricSample sample) {
        Metric metric = sample.metric();
        boolean isLarge = (long) row.storedSeeds().size() * table.rows.size() * metrics.size() > MAX_RUN_VALUES;
        var values = new TreeMap<Long, Float>();
        if (!isLarge || table.shownMetrics.contains(metric)) {
            sample.values().forEach((seed, value) -> values.put(seed, value.floatValue()));
        }

        var mean = sample.summary();
        String text = mean.format(metric, row.finishedRuns()).replace("+/-", "±");
        var baseline =
                table.baseline.flatMap(earlier -> earlier.change(row, metric).first());
        var bounds = row.bounds().stream()
                .filter(bound -> bound.column().equals(metric.column()))
                .flatMap(bound -> bound.values().stream())
                .toList();
        return new PlottedMean(mean.mean(), mean.ci95(), text, values, baseline, bounds);
    }

    /** Returns the link to the report of a single run, or else to the list of runs. */
    private String runsUri(ScenarioResult row) {
        boolean isSingle = row.runs() == 1 && row.reports().size() == 1;
        return isSingle ? outputUri + row.reports().values().iterator().next() : "#" + anchor(row);
    }

    private String anchor(ScenarioResult row) {
        return "variant-" + table.rows.indexOf(row);
    }

    private Optional<String> reportUri(ScenarioResult row, long seed) {
        return Optional.ofNullable(row.reports().get(seed)).map(relativeUri -> outputUri + relativeUri);
    }

    private static Element link(Optional<String> uri, String text) {
        return uri.map(href -> element("a").with("href", href))
                .orElse(element("span"))
                .text(text);
    }

    private String describeOutcomes(ScenarioResult row) {
        String warnings = row.warnings().isEmpty()
                ? ""
                : ", " + Amounts.count(row.warnings().size(), "warning");
        return row.formatOutcomes() + warnings;
    }

    private static boolean hasPassed(ScenarioResult row) {
        return row.outcome() == Status.PASSED;
    }

    private static String style(boolean passed, List<Warning> warnings) {
        if (!passed) {
            return "bad";
        }
        return warnings.isEmpty() ? "good" : "warned";
    }
}
