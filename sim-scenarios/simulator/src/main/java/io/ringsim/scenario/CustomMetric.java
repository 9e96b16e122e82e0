package io.ringsim.scenario;

import io.ringsim.input.Units;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricTable;
import io.ringsim.plugin.ConfiguredPlugin;
import io.ringsim.plugin.PluginKind;
import io.ringsim.sim.MetricPlugin;
import io.ringsim.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * An entry of {@code metrics:}.
 *
 * @param every the interval between the samples
 */
public record CustomMetric(ConfiguredPlugin<MetricPlugin> plugin, Duration every) {
    public static final PluginKind<MetricPlugin> KIND =
            new PluginKind<>("metric", MetricPlugin.class, List.of(), List.of());

    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(10);

    /** Reads the entries, and declares their metrics. */
    public static List<CustomMetric> read(List<Yaml> items, ScenarioSymbols symbols) {
        var entries = new ArrayList<CustomMetric>();
        for (var item : items) {
            var keys = PluginSyntax.keys(item, "metrics", symbols.problems());
            var every = keys.read("every", CustomInvariant::parseInterval).orElse(DEFAULT_INTERVAL);
            var plugin = PluginSyntax.read(KIND, keys, "name", List.of("every")).orElse(null);
            if (plugin == null) {
                continue;
            }
            if (tableOf(entries).find(plugin.name()).isEmpty()) {
                entries.add(new CustomMetric(plugin, every));
            } else {
                keys.error(
                        "name",
                        "there is already a metric " + plugin.name(),
                        "list a metric once, or rename the plug-in");
            }
        }
        symbols.setMetrics(tableOf(entries));
        return entries;
    }

    /** Returns the table of the built-in metrics and those of the entries. */
    public static MetricTable tableOf(List<CustomMetric> entries) {
        return entries.isEmpty()
                ? MetricTable.BUILT_IN
                : new MetricTable(entries.stream().map(CustomMetric::metric).toList());
    }

    private Metric metric() {
        var instance = plugin.get();
        return new Metric(plugin.name(), instance.unit(), instance.direction(), instance.description());
    }

    /** Returns the entry as YAML. */
    public String text() {
        return PluginSyntax.write(plugin)
                .put("every", Units.formatDuration(every))
                .toString();
    }
}
