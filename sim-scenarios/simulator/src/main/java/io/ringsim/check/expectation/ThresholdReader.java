package io.ringsim.check.expectation;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricQuery;
import io.ringsim.metric.MetricTable;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.scenario.syntax.FormKey;
import io.ringsim.scenario.syntax.KeyType;
import io.ringsim.setup.Shortcut;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The syntax of a {@link MetricThreshold}. Its long form is {@code { metric: clients.p99, max: 50ms }}, which is also
 * how it is written. In a short form, the key is the metric or an alias: {@code { p99: 50ms }}.
 */
final class ThresholdReader {
    static final String METRIC = "metric";
    static final String BYTES_IN = "bytes_in";
    static final String BYTES_OUT = "bytes_out";
    private static final String SKEW = "skew";
    private static final String NODE = "node";
    private static final String RATIO_SCHEMA = "{ \"type\": \"number\", \"minimum\": 1 }";

    /** The keys whose value is a bound, with the metrics that they stand for. */
    private static final Map<String, String> ALIASES = new LinkedHashMap<>();

    static {
        List.of("p50", "p95", "p99", "p999", "error_rate", "availability")
                .forEach(key -> ALIASES.put(key, "clients." + key));
        ALIASES.put("mean_latency", "clients.mean");
        ALIASES.put("max_latency", "clients.max");
        ALIASES.put("failed_requests", "clients.failed");
        ALIASES.put("retries", "file_retries");
    }

    /** The keys whose value names the metric or its subject, and that have {@code min} and {@code max} beside them. */
    private static final List<String> NAMING_KEYS = List.of(METRIC, BYTES_IN, BYTES_OUT, SKEW);

    /** The aliases whose bounds may be fractions, like the other shares of a scenario: 0.001 stands for 0.1%. */
    private static final List<String> FRACTIONS = List.of("error_rate", "availability");

    private static final FormKey<Optional<Duration>> WINDOW = FormKey.optional(
            "window",
            KeyType.TIME.withConstraint(
                    time -> time.toSeconds() >= 1, "the window must be at least 1s", "use window: 10s"));

    /** The bounds of a threshold, as the file has them. */
    private record Limits(Optional<String> min, Optional<String> max) {}

    private ThresholdReader() {}

    /** Returns the keys that identify a threshold, apart from the names of metrics. */
    static List<String> keys() {
        return Stream.concat(NAMING_KEYS.stream(), ALIASES.keySet().stream()).toList();
    }

    /** Returns the JSON Schemas of the forms. */
    static List<String> schemas() {
        var selectors = RequestSelector.FORM.schema().and(WINDOW.schema());
        var withNode = selectors.optionalKey(NODE, "word");
        var schemas = new ArrayList<String>();
        for (var key : NAMING_KEYS) {
            var bound = switch (key) {
                case BYTES_IN, BYTES_OUT -> "size";
                case SKEW -> RATIO_SCHEMA;
                default -> "bound";
            };
            var named = MappingSchema.EMPTY
                    .requiredKey(key, "word")
                    .optionalKey("min", bound)
                    .optionalKey("max", bound);
            schemas.add(named.and(key.equals(METRIC) ? withNode : selectors)
                    .where(MappingSchema.anyOf("min", "max"))
                    .json());
        }
        schemas.add(shortFormSchema(withNode));
        return schemas;
    }

    /** Returns the schema of an entry in which the key of the bound is an alias or the name of a metric. */
    private static String shortFormSchema(MappingSchema withNode) {
        var shortForm = withNode;
        for (var alias : ALIASES.keySet()) {
            shortForm = shortForm.optionalKey(alias, "threshold");
        }
        var names = new StringJoiner("|", "^(.+[.].+|", ")$");
        MetricTable.BUILT_IN.rows().stream()
                .map(row -> row.metric().name())
                .filter(name -> !name.contains("."))
                .forEach(names::add);
        var onlySelectors = "{ \"propertyNames\": "
                + MappingSchema.enumOf(List.copyOf(withNode.keys().keySet())) + " }";
        var byName = "{ \"patternProperties\": { \"" + names + "\": { \"$ref\": \"#/$defs/threshold\" } }, ";
        return byName
                + shortForm.where("{ \"not\": " + onlySelectors + " }").json().substring(1);
    }

    static InlineYaml write(MetricThreshold threshold) {
        var yaml = new InlineYaml().text(METRIC, threshold.metric());
        threshold.min().ifPresent(min -> yaml.put("min", min));
        threshold.max().ifPresent(max -> yaml.put("max", max));
        threshold.node().ifPresent(node -> yaml.put(NODE, KeyType.NODE.format(node)));
        RequestSelector.FORM.write(threshold.selector(), yaml);
        WINDOW.write(threshold.window(), yaml);
        return yaml;
    }

    /** Reads a threshold. Reports errors and returns empty if it is invalid, or if no run could meet it. */
    static Optional<MetricThreshold> read(String key, Keys keys, ScenarioSymbols symbols) {
        int errorsBefore = symbols.problems().errorCount();
        var name = readMetricName(key, keys, symbols);
        var nodeKey = key.equals(BYTES_IN) || key.equals(BYTES_OUT) ? key : NODE;
        Optional<NodeId> node = KeyType.NODE.reader().read(keys, nodeKey, symbols);
        var selector = RequestSelector.FORM.readOrDefault(keys, symbols);
        var window = WINDOW.readOrDefault(keys, symbols);
        var limits = readLimits(key, keys, name, symbols);
        keys.finish();
        if (name.isEmpty() || symbols.problems().errorCount() > errorsBefore) {
            return Optional.empty();
        }

        var threshold = new MetricThreshold(name.get(), limits.min(), limits.max(), selector, node, window);
        try {
            validate(threshold, symbols);
            warnIfImprecise(threshold, key, keys, symbols);
            return Optional.of(threshold);
        } catch (MalformedTextException invalid) {
            keys.error(key, invalid.description(), invalid.remedy());
            return Optional.empty();
        }
    }

    /**
     * Reads the bounds in any of their three forms: beside a naming key, nested as in {@code p99: { max: 50ms }}, or as a single
     * value. A single value is the minimum if higher values of the metric are better, and otherwise the maximum.
     */
    private static Limits readLimits(String key, Keys keys, Optional<String> name, ScenarioSymbols symbols) {
        if (NAMING_KEYS.contains(key)) {
            return readMinAndMax(key, keys, name, symbols);
        }
        if (keys.value(key).orElseThrow() instanceof Yaml.Mapping) {
            var nestedKeys = keys.map(key).orElseThrow();
            var limits = readMinAndMax(key, nestedKeys, name, symbols);
            nestedKeys.finish();
            return limits;
        }
        var bound = readBound(key, keys, name, FRACTIONS.contains(key), symbols);
        boolean isMinimum = name.isPresent() && isHigherBetter(name.get(), symbols);
        return isMinimum ? new Limits(bound, Optional.empty()) : new Limits(Optional.empty(), bound);
    }

    private static Limits readMinAndMax(String key, Keys bounds, Optional<String> name, ScenarioSymbols symbols) {
        boolean takesFraction = FRACTIONS.contains(key);
        var min = readBound("min", bounds, name, takesFraction, symbols);
        var max = readBound("max", bounds, name, takesFraction, symbols);
        requireAnyBound(bounds, name, symbols);
        return new Limits(min, max);
    }

    private static boolean isHigherBetter(String metric, ScenarioSymbols symbols) {
        return symbols.metrics().find(metric).get(0).metric().direction() == Metric.Direction.HIGHER_IS_BETTER;
    }

    private static void requireAnyBound(Keys bounds, Optional<String> name, ScenarioSymbols symbols) {
        boolean hasBound = bounds.has("min") || bounds.has("max");
        if (!hasBound && bounds.findMisspelled(List.of("min", "max")).isEmpty()) {
            var example =
                    name.map(metric -> symbols.metrics().find(metric).get(0).exampleBound());
            bounds.error("neither min nor max is given", "use max: " + example.orElse("LIMIT"));
        }
    }

    private static void warnIfImprecise(MetricThreshold threshold, String key, Keys keys, ScenarioSymbols symbols) {
        if (threshold.needsEveryUpdate() && skipsUpdates(symbols)) {
            symbols.problems()
                    .warning(
                            keys.placeOf(key),
                            "in a steady state, background traffic updates this metric only every 2% of the state's length",
                            "for the exact value in each window, use model.shortcuts.skip_steady_updates: false");
        }
    }

    private static Optional<String> readMetricName(String key, Keys keys, ScenarioSymbols symbols) {
        return switch (key) {
            case BYTES_IN -> Optional.of("streamed");
            case BYTES_OUT -> Optional.of("streamed_out");
            case SKEW -> keys.read(key, keyspace -> skewOf(keyspace, symbols));
            case METRIC -> keys.read(key, name -> resolveMetric(name, symbols));
            default ->
                Keys.read(keyAsText(key, keys), "expect", name -> resolveMetric(name, symbols), symbols.problems());
        };
    }

    /** Returns a key as a scalar that is not null, a number or a boolean, so that errors point at the key itself. */
    private static Yaml.Scalar keyAsText(String key, Keys keys) {
        return new Yaml.Scalar(
                keys.placeOf(key), key, /* isNull= */ false, /* isNumber= */ false, /* isBoolean= */ false);
    }

    private static String resolveMetric(String nameOrAlias, ScenarioSymbols symbols) {
        return ScenarioMetrics.require(ALIASES.getOrDefault(nameOrAlias, nameOrAlias), symbols);
    }

    private static String skewOf(String keyspace, ScenarioSymbols symbols) {
        KeyType.require(
                symbols.isKeyspace(keyspace),
                "unknown keyspace " + keyspace,
                Suggestion.remedy(keyspace, symbols.keyspaceNames()));
        return "skew." + keyspace;
    }

    /**
     * Reads the text of one bound, and reports an error if its unit does not fit the metric.
     *
     * @param takesFraction whether the bound may be written as a fraction, which is converted to a percentage
     */
    private static Optional<String> readBound(
            String key, Keys keys, Optional<String> name, boolean takesFraction, ScenarioSymbols symbols) {
        return keys.read(key, written -> {
            var text = takesFraction ? Metric.formatPlain(100 * Units.fraction(written)) + "%" : written;
            // The lookup throws if the metric does not exist in the unit of the bound.
            name.ifPresent(metric -> symbols.metrics().find(metric, List.of(text)));
            return text;
        });
    }

    private static void validate(MetricThreshold threshold, ScenarioSymbols symbols) {
        var query = ScenarioMetrics.requireMeasurable(threshold.query(symbols.metrics()), symbols);
        validateSelectors(threshold, query, symbols);
        validateBounds(threshold, query, symbols);
    }

    /** Rejects the selectors that the metric would ignore. */
    private static void validateSelectors(MetricThreshold threshold, MetricQuery query, ScenarioSymbols symbols) {
        var name = threshold.metric();
        var groupsInName = symbols.metrics().find(name).get(0).groups();
        var source = query.row().source();
        for (var dimension : threshold.selector().groups().keySet()) {
            var selector = RequestSelector.key(dimension);
            KeyType.require(
                    !groupsInName.containsKey(dimension),
                    name + " already selects by " + selector,
                    "remove " + selector);
            KeyType.require(
                    dimension.isPhase() || source == MetricTable.Source.REQUESTS,
                    selector + " selects client requests, which " + name + " does not measure",
                    "remove " + selector);
        }

        boolean isPerNode =
                source == MetricTable.Source.SESSIONS || (query.isOfDiskSpace() && source == MetricTable.Source.GAUGES);
        KeyType.require(
                threshold.node().isEmpty() || isPerNode,
                name + " cannot be limited to one node",
                "remove node; it applies to disk_used, streamed, streamed_out and file_retries");
    }

    /** Rejects the bounds that exclude every value, or none. */
    private static void validateBounds(MetricThreshold threshold, MetricQuery query, ScenarioSymbols symbols) {
        var name = threshold.metric();
        var source = query.row().source();
        double max = threshold.max().map(query::parse).orElse(Double.POSITIVE_INFINITY);
        double min = threshold.min().map(query::parse).orElse(0.0);
        KeyType.require(min <= max, "max is less than min", "make min less than or equal to max");

        boolean isShare = query.metric().unit() == Metric.Unit.PERCENT
                && (query.isOfDiskSpace() || source == MetricTable.Source.REQUESTS);
        KeyType.require(
                !isShare || threshold.min().isPresent() || max < 100,
                name + " is always between 0% and 100%, so this bound cannot fail",
                "use a bound between them, such as 90%");

        boolean isPartOfWindow =
                query.metric().unit() == Metric.Unit.SECONDS && query.row().growth() == MetricTable.Growth.TOTAL;
        if (isPartOfWindow && threshold.window().isPresent() && threshold.max().isPresent()) {
            KeyType.require(
                    max < threshold.window().get().toNanos() / 1e9,
                    name + " cannot exceed the length of its window",
                    "use a longer window, or none");
        }

        boolean isImbalance = query.metric().unit() == Metric.Unit.RATIO
                && !symbols.metrics().plugins().contains(query.metric());
        KeyType.require(
                !isImbalance || max >= 1, name + " is never less than 1", "use a max of at least 1, such as 1.15");
    }

    private static boolean skipsUpdates(ScenarioSymbols symbols) {
        return symbols.model().shortcuts().contains(Shortcut.SKIP_STEADY_UPDATES) && symbols.hasBackgroundTraffic();
    }
}
