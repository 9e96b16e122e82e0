package io.ringsim.experiment;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.metric.Metric;
import io.ringsim.report.FolderFiles;
import io.ringsim.report.StoredRun;
import io.ringsim.yaml.Yaml;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The settings in which two stored runs differ, and the metrics of both.
 *
 * @param settings the differences between the lock files, in the order of the files
 */
public record RunComparison(List<Setting> settings, List<Change> metrics) {
    /** A dotted key, and its value in each run that has the key. */
    public record Setting(String key, Optional<String> first, Optional<String> second) {}

    /** A metric, and its value in each run that has the metric. */
    public record Change(Metric metric, Optional<Double> first, Optional<Double> second) {
        /** Returns the second value minus the first, or empty if one is missing. */
        public Optional<Double> absolute() {
            return first.flatMap(from -> second.map(to ->
                    BigDecimal.valueOf(to).subtract(BigDecimal.valueOf(from)).doubleValue()));
        }

        /** Returns the change as a percentage of the first value, or empty if a value is missing or the first is zero. */
        public Optional<Double> percent() {
            return first.filter(from -> from != 0).flatMap(from -> absolute().map(change -> 100 * change / from));
        }
    }

    /**
     * Compares two runs.
     *
     * @param select chooses among the metrics that at least one of the runs has
     */
    public static RunComparison of(StoredRun first, StoredRun second, UnaryOperator<List<Metric>> select) {
        var before = settings(first);
        var after = settings(second);
        var from = first.result().values();
        var to = second.result().values();
        return new RunComparison(
                keys(before, after).stream()
                        .map(key -> new Setting(key, find(before, key), find(after, key)))
                        .filter(setting -> !setting.first().equals(setting.second()))
                        .toList(),
                select.apply(keys(from, to)).stream()
                        .map(metric -> new Change(metric, find(from, metric), find(to, metric)))
                        .toList());
    }

    private static <K> List<K> keys(Map<K, ?> first, Map<K, ?> second) {
        return Stream.concat(first.keySet().stream(), second.keySet().stream())
                .distinct()
                .toList();
    }

    private static <K, V> Optional<V> find(Map<K, V> values, K key) {
        return Optional.ofNullable(values.get(key));
    }

    /** Reads the lock file as plain YAML, so that the run's plug-ins are not needed. */
    private static Map<String, String> settings(StoredRun run) {
        var problems = new Problems();
        var lock = Yaml.read(Source.read(run.lock()), problems);
        problems.throwIfAny();
        var settings = new LinkedHashMap<String, String>();
        flatten("", lock.orElseThrow(), settings);
        return settings;
    }

    private static void flatten(String path, Yaml value, Map<String, String> settings) {
        if (value instanceof Yaml.Mapping nodes && path.matches("ring\\..*\\.nodes")) {
            settings.put(path, summary(nodes.entries().size(), nodes));
        } else if (value instanceof Yaml.Mapping mapping) {
            mapping.entries()
                    .forEach((key, entry) -> flatten(path.isEmpty() ? key : path + "." + key, entry.value(), settings));
        } else if (value instanceof Yaml.Sequence list && path.endsWith(".tokens")) {
            settings.put(path, summary(list.items().size(), list));
        } else if (value instanceof Yaml.Sequence list
                && list.items().stream().anyMatch(Yaml.Mapping.class::isInstance)) {
            for (int i = 0; i < list.items().size(); i++) {
                flatten(path + "." + i, list.items().get(i), settings);
            }
        } else {
            settings.put(path, value.inline());
        }
    }

    /** Abbreviates nodes or tokens. Thousands of generated tokens would hide the other differences. */
    private static String summary(int count, Yaml items) {
        return count + " (hash " + FolderFiles.digest(items.inline()).substring(0, 6) + ")";
    }
}
