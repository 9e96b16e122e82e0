package io.ringsim.experiment;

import static io.ringsim.report.Markup.element;

import io.ringsim.data.Amounts;
import io.ringsim.history.RunResult;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricSelection;
import io.ringsim.report.DataTable;
import io.ringsim.report.FolderFiles;
import io.ringsim.report.HtmlPage;
import io.ringsim.report.HtmlTable;
import io.ringsim.report.Json;
import io.ringsim.report.Markup;
import io.ringsim.report.Markup.Element;
import io.ringsim.report.RunJson;
import io.ringsim.report.StyleSheet;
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
    private final List<Metric> shown;
    private final List<Metric> metrics;

    /** The input of the script. Metrics are referred to by their index, and the first {@code shown} are plotted initially. */
    record Plots(List<KeyAxis> keys, List<Metric> metrics, int shown, List<PlottedVariant> variants) {}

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
        var table = result.byKeys()
                .text("Runs", variant -> ExperimentResult.outcomes(variant.totals()::count))
                .html((variant, text) -> element("td")
                        .add(outcomes("a", variant)
                                .with("href", "#variant-" + result.variants().indexOf(variant))));
        for (var metric : shown) {
            table = table.number(metric.name(), variant -> mean(variant, metric));
        }
        return HtmlTable.of(Amounts.count(result.variants().size(), "variant"), table);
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
        details = details.add(table(plotted.runs()));
        return keys.isEmpty() || !plotted.passed() ? details.with("open", "open") : details;
    }

    private Element table(List<PlottedRun> runs) {
        var table = DataTable.of(runs)
                .text("Run", run -> "seed " + run.seed())
                .html((run, text) -> element("td")
                        .add(run.link()
                                .map(link -> element("a").with("href", link))
                                .orElse(element("span"))
                                .text(text)))
                .text("Outcome", run -> RunJson.word(run.outcome()))
                .html((run, text) -> run.outcome() == RunResult.Verdict.PASSED
                        ? element("td").text(text)
                        : element("td", "bad").text(text + ": " + run.reason()));
        for (var metric : shown) {
            int index = shown.indexOf(metric);
            table = table.number(
                    metric.name(),
                    run -> Optional.ofNullable(run.values().get(index))
                            .map(metric::format)
                            .orElse("-"));
        }
        return HtmlTable.of(Amounts.count(runs.size(), "run"), table);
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
                        run.summary(),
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
            List<Metric> order, Map<Metric, T> values, BiFunction<Metric, T, R> convert) {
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

    private static String mean(VariantResult variant, Metric metric) {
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
