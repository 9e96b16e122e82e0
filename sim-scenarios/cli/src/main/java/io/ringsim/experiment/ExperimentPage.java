package io.ringsim.experiment;

import static io.ringsim.report.Markup.element;

import io.ringsim.data.Amounts;
import io.ringsim.report.FolderFiles;
import io.ringsim.report.HtmlPage;
import io.ringsim.report.Json;
import io.ringsim.report.Markup;
import io.ringsim.report.Markup.Element;
import io.ringsim.report.RunJson;
import io.ringsim.report.StyleSheet;
import io.ringsim.scenario.log.RunResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes {@code experiment.html}: a self-contained page with plots, the table of means, and links to single runs. */
public final class ExperimentPage {
    /** Bounds the size of the page. Runs that have a report are listed in any case, and the means include all runs. */
    private static final int MAX_LISTED_RUNS = 2_000;

    /** Above this number of values, the page has the values of single runs only for the metrics of its table. */
    private static final int MAX_RUN_VALUES = 50_000;

    private static final String RESOURCE = "/io/ringsim/experiment/experiment";

    private final Path directory;
    private final ExperimentResult result;
    private final List<String> keys;
    private final List<RunMetric> shown;
    private final List<RunMetric> metrics;

    /** The input of the script. Metrics are referred to by their index, and the first {@code shown} are plotted initially. */
    record Plots(List<KeyAxis> keys, List<RunMetric> metrics, int shown, List<PlottedVariant> variants) {}

    record PlottedVariant(
            List<String> values,
            String outcomes,
            boolean passed,
            Map<Integer, PlottedMean> means,
            List<PlottedRun> runs) {}

    record PlottedMean(float mean, Optional<Float> ci95, String text) {}

    /** The seed is a string, because JavaScript would round a large number. */
    record PlottedRun(
            String seed, RunResult.Verdict outcome, String reason, Optional<String> link, Map<Integer, Float> values) {}

    private ExperimentPage(Path directory, ExperimentResult result, MetricSelection selection) {
        this.directory = directory;
        this.result = result;
        keys = result.keys();
        shown = selection.orMain(result.metrics());
        metrics = Stream.concat(shown.stream(), result.metrics().stream())
                .distinct()
                .toList();
    }

    /** Writes the page to the scenario's directory, and returns its path. */
    public static Path write(Path out, ExperimentResult result, MetricSelection selection) {
        Path directory = out.resolve(FolderFiles.name(result.names().get(0)));
        Path file = directory.resolve("experiment.html");
        FolderFiles.write(file, new ExperimentPage(directory, result, selection).html());
        return file;
    }

    private String html() {
        var plotted = result.variants().stream().map(this::plotted).toList();
        var axes = keys.stream()
                .map(key -> KeyAxis.of(
                        result.heading(key),
                        result.variants().stream()
                                .map(variant -> variant.value(key))
                                .distinct()
                                .toList()))
                .toList();
        String data =
                Json.compact(new Plots(axes, metrics, shown.size(), plotted)).replace("<", "\\u003c");
        String title = result.names().get(0);
        var body = List.of(
                header(title),
                element("section").with("id", "plots"),
                element("h2").text("Means and 95% confidence intervals"),
                means(),
                element("h2").text("Runs"),
                element("section")
                        .add(IntStream.range(0, plotted.size())
                                .mapToObj(index -> runs(index, plotted.get(index)))
                                .toList()),
                element("script")
                        .with("id", "data")
                        .with("type", "application/json")
                        .add(new Markup.Verbatim(data)));
        String css = StyleSheet.read("ring.css") + StyleSheet.read("report.css") + StyleSheet.read(RESOURCE + ".css");
        return HtmlPage.withCharts(title, css, body, StyleSheet.read(RESOURCE + ".js"));
    }

    private Element header(String title) {
        boolean passed = result.variants().stream().allMatch(ExperimentPage::passed);
        var warnings = result.warnings();
        return element("header")
                .add(
                        element("h1").text(title),
                        element("p")
                                .text(result.variants()
                                        .get(0)
                                        .folder()
                                        .scenario()
                                        .description()),
                        element("p", style(passed, warnings)).text(result.summary() + counted(warnings)))
                .add(
                        warnings.isEmpty()
                                ? List.of()
                                : List.of(element("ul")
                                        .add(warnings.stream()
                                                .map(element("li")::text)
                                                .toList())));
    }

    private Element means() {
        var rows = new ArrayList<Element>();
        for (var variant : result.variants()) {
            rows.add(element("tr")
                    .add(keys.stream()
                            .map(key -> element("td").text(variant.value(key)))
                            .toList())
                    .add(element("td").add(outcomes("a", variant).with("href", "#variant-" + rows.size())))
                    .add(shown.stream()
                            .map(metric -> element("td", "number").text(mean(variant, metric)))
                            .toList()));
        }
        return table(Stream.concat(keys.stream().map(result::heading), Stream.of("Runs")), rows);
    }

    private Element runs(int index, PlottedVariant plotted) {
        var variant = result.variants().get(index);
        String label = keys.isEmpty()
                ? variant.folder().name()
                : keys.stream()
                        .map(key -> result.heading(key) + " " + variant.value(key))
                        .collect(Collectors.joining(", "));
        var details = element("details")
                .with("id", "variant-" + index)
                .add(element("summary").text(label + ": ").add(outcomes("span", variant)));
        if (plotted.runs().size() < variant.totals().seeds()) {
            details = details.add(element("p")
                    .text("This page lists " + plotted.runs().size() + " of "
                            + variant.totals().seeds() + " runs. The means and --format csv include all of them."));
        }
        if (plotted.runs().stream().anyMatch(run -> run.link().isEmpty())) {
            details = details.add(element("p")
                    .text("To write the report of a seed without a link, run ")
                    .add(element("code").text(variant.folder().command() + " --seed N")));
        }
        details = details.add(table(
                Stream.of("Run", "Outcome"),
                plotted.runs().stream().map(this::row).toList()));
        return keys.isEmpty() || !plotted.passed() ? details.with("open", "open") : details;
    }

    private Element row(PlottedRun run) {
        var seed = run.link()
                .map(link -> element("a").with("href", link))
                .orElse(element("span"))
                .text("seed " + run.seed());
        var outcome = run.outcome() == RunResult.Verdict.PASSED
                ? element("td").text("passed")
                : element("td", "bad").text(RunJson.word(run.outcome()) + ": " + run.reason());
        var row = element("tr").add(element("td").add(seed), outcome);
        for (int i = 0; i < shown.size(); i++) {
            Float value = run.values().get(i);
            row = row.add(element("td", "number")
                    .text(value == null ? "-" : shown.get(i).format(value)));
        }
        return row;
    }

    private Element table(Stream<String> headings, List<Element> rows) {
        var head = element("tr")
                .add(headings.map(element("th")::text).toList())
                .add(shown.stream()
                        .map(metric -> element("th", "number").text(metric.name()))
                        .toList());
        return element("div", "wide")
                .add(element("table")
                        .add(element("thead").add(head), element("tbody").add(rows)));
    }

    private PlottedVariant plotted(VariantResult variant) {
        int count = result.variants().size();
        int listed = Math.min(variant.totals().seeds(), Math.max(1, MAX_LISTED_RUNS / count));
        var perRun = (long) listed * count * metrics.size() > MAX_RUN_VALUES ? shown : metrics;
        var runs = new ArrayList<PlottedRun>();
        variant.runs().forEach(run -> {
            var link = link(variant.folder(), run);
            if (runs.size() < listed || link.isPresent()) {
                runs.add(new PlottedRun(
                        Long.toString(run.seed()),
                        run.outcome(),
                        run.reason(),
                        link,
                        byIndex(perRun, variant.metricsOf(run), (metric, value) -> value.floatValue())));
            }
        });
        var means = byIndex(
                metrics,
                variant.means(),
                (metric, mean) -> new PlottedMean(
                        (float) mean.mean(), mean.ci95().map(Double::floatValue), mean(variant, metric)));
        return new PlottedVariant(
                keys.stream().map(variant::value).toList(),
                ExperimentResult.outcomes(variant.totals()::count),
                passed(variant),
                means,
                runs);
    }

    private static <T, R> Map<Integer, R> byIndex(
            List<RunMetric> order, Map<RunMetric, T> values, BiFunction<RunMetric, T, R> convert) {
        var indexed = new TreeMap<Integer, R>();
        for (int i = 0; i < order.size(); i++) {
            T value = values.get(order.get(i));
            if (value != null) {
                indexed.put(i, convert.apply(order.get(i), value));
            }
        }
        return indexed;
    }

    private Optional<String> link(VariantFolder folder, RunResult run) {
        return folder.holds(run)
                ? Optional.of(directory
                        .toUri()
                        .relativize(
                                folder.run(run.seed()).resolve("report.html").toUri())
                        .toString())
                : Optional.empty();
    }

    private static String mean(VariantResult variant, RunMetric metric) {
        return variant.format(metric).replace("+/-", "±");
    }

    private static Element outcomes(String tag, VariantResult variant) {
        return element(tag, style(passed(variant), variant.warnings()))
                .text(ExperimentResult.outcomes(variant.totals()::count) + counted(variant.warnings()));
    }

    private static String style(boolean passed, List<String> warnings) {
        return !passed ? "bad" : warnings.isEmpty() ? "good" : "warned";
    }

    private static String counted(List<String> warnings) {
        return warnings.isEmpty() ? "" : ", " + Amounts.count(warnings.size(), "warning");
    }

    private static boolean passed(VariantResult variant) {
        return variant.totals().seeds() > 0
                && variant.totals().count(RunResult.Verdict.PASSED)
                        == variant.totals().seeds();
    }
}
