package io.ringsim.file;

import static java.util.Objects.requireNonNull;

import io.ringsim.input.Problems;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.ModelOverride;
import io.ringsim.scenario.ScenarioSymbols;
import io.ringsim.yaml.BlockYaml;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlPath;
import io.ringsim.yaml.YamlText;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes {@code model.overrides}. */
final class OverrideReader {
    private static final String KEY = "overrides";
    private static final List<String> SECTIONS = List.of("cpu", "disk", "network");
    private static final List<String> DISTRIBUTIONS = List.of("latency", "inter_dc_latency", "per_request");

    /**
     * The validated hardware sections of one override. They are kept as YAML and read again for each node, so that an
     * absent key keeps the value that the model and the earlier overrides have given the node.
     */
    private record Sections(Yaml.Mapping yaml) implements UnaryOperator<Model> {
        @Override
        public Model apply(Model model) {
            var problems = new Problems();
            return HardwareKeys.read(new Keys(yaml, KEY, problems), model, new ScenarioSymbols(problems));
        }

        @Override
        public String toString() {
            return yaml.entries().entrySet().stream()
                    .map(section -> section.getKey() + ": "
                            + formatValue(section.getValue().value()))
                    .collect(Collectors.joining(", "));
        }
    }

    private final ScenarioSymbols symbols;

    OverrideReader(ScenarioSymbols symbols) {
        this.symbols = symbols;
    }

    /** Adds {@code overrides} to the schema of {@code model}. An override reuses the schemas of the hardware sections. */
    static MappingSchema addToSchema(MappingSchema model) {
        var entry = MappingSchema.EMPTY
                .optionalKey("node", "nodes")
                .optionalKey("between", "two_groups")
                .where(MappingSchema.exactlyOne("node", "between"))
                .where(MappingSchema.anyOf(SECTIONS.toArray(String[]::new)));
        for (var section : SECTIONS) {
            entry = entry.optionalKey(section, requireNonNull(model.keys().get(section)));
        }
        return model.optionalKey(KEY, "{ \"type\": \"array\", \"items\": " + entry.json() + " }");
    }

    List<ModelOverride> read(Keys model, Model defaults) {
        var overrides = new ArrayList<ModelOverride>();
        for (Yaml item : model.list(KEY)) {
            Keys.of(item, "model." + KEY, symbols.problems())
                    .flatMap(entry -> readOverride(entry, defaults))
                    .ifPresent(overrides::add);
        }
        return overrides;
    }

    private Optional<ModelOverride> readOverride(Keys entry, Model defaults) {
        int errorsBefore = symbols.problems().errors().size();
        var selectors = entry.presentKeys(List.of("node", "between"));
        HardwareKeys.read(entry, defaults, symbols); // only validates; Sections applies the values later
        entry.finish();
        if (symbols.problems().errors().size() > errorsBefore) {
            return Optional.empty();
        }

        var sections = entry.presentKeys(SECTIONS);
        if (selectors.size() != 1 || sections.isEmpty()) {
            symbols.problems()
                    .error(
                            entry.place(),
                            "an override needs either node or between, and cpu, disk or network",
                            "use { node: n1, cpu: { cores: 16 } } or { between: [dc1, dc2], network: { latency: 80ms } }");
            return Optional.empty();
        }

        symbols.checkLater(() -> checkTargets(entry));
        var yaml = Yaml.Mapping.EMPTY;
        for (var key : sections) {
            yaml = yaml.with(YamlPath.of(key), entry.value(key).orElseThrow());
        }
        var targets = entry.has("between") ? targetNames(entry, "between") : withWholeHosts(targetNames(entry, "node"));
        return Optional.of(
                new ModelOverride(targets, entry.has("between"), new Sections((Yaml.Mapping) yaml.withLocations(KEY))));
    }

    /** Adds the other nodes of each initial host to the names, because the nodes of a host share its hardware. */
    private List<String> withWholeHosts(List<String> names) {
        var namedNodes = symbols.locations().keySet().stream()
                .filter(node -> names.contains(node.value()))
                .toList();
        var nodeNames = new LinkedHashSet<>(names);
        symbols.processes().nodesSharingProcess(namedNodes).forEach(node -> nodeNames.add(node.value()));
        return List.copyOf(nodeNames);
    }

    private static List<String> targetNames(Keys entry, String key) {
        return entry.peek(key).stream()
                .flatMap(value -> value instanceof Yaml.Sequence list ? list.items().stream() : Stream.of(value))
                .map(OverrideReader::name)
                .toList();
    }

    private static String name(Yaml value) {
        return value instanceof Yaml.Scalar name ? name.text() : "";
    }

    private static String formatValue(Yaml value) {
        if (value instanceof Yaml.Mapping mapping) {
            var yaml = new InlineYaml();
            mapping.entries()
                    .forEach((key, entry) -> yaml.put(YamlText.quoteIfNeeded(key), formatValue(entry.value())));
            return yaml.toString();
        }
        return value instanceof Yaml.Scalar scalar && scalar.isNumber()
                ? scalar.text()
                : YamlText.quoteIfNeeded(name(value));
    }

    /** Reports unknown targets. Call this after the timeline has declared its nodes and datacenters. */
    private void checkTargets(Keys entry) {
        if (entry.has("between")) {
            checkLink(entry);
        } else {
            symbols.resolveTargets(entry.value("node").orElseThrow(), "node");
        }
    }

    private void checkLink(Keys entry) {
        var linkEnds = targetNames(entry, "between");
        boolean hasTwoEnds = linkEnds.size() == 2 && !linkEnds.get(0).equals(linkEnds.get(1));
        if (!hasTwoEnds || !symbols.datacenterNames().containsAll(linkEnds)) {
            entry.error(
                    "between",
                    "between needs two different datacenters, and the ring has "
                            + String.join(", ", symbols.datacenterNames()),
                    "name two of them, or use node: for the links of a node or a rack");
        }
        entry.presentKeys(List.of("cpu", "disk"))
                .forEach(key -> entry.error(key, "a link has no " + key, "use node: in place of between:"));
        entry.map("network")
                .filter(network -> network.has("inter_dc_latency"))
                .ifPresent(network -> network.error("inter_dc_latency", "a link has only one latency", "use latency"));
    }

    /**
     * Returns the keys of a hardware section. A key whose value is a mapping from nodes to values is left out, and is
     * reported with the equivalent {@code model.overrides} as the remedy.
     */
    static Optional<Keys> readSection(Keys parent, String name) {
        return parent.map(name).map(keys -> rejectPerNodeValues(keys, name));
    }

    private static Keys rejectPerNodeValues(Keys keys, String section) {
        var rejectedKeys = new ArrayList<String>();
        for (var key : keys.unreadKeys()) {
            if (keys.peek(key).orElseThrow() instanceof Yaml.Mapping byNode && needsOverrides(key, byNode)) {
                keys.error(
                        key,
                        key + " must be a single value",
                        "give the value of most nodes, and use model.overrides: "
                                + formatAsOverrides(section, key, byNode));
                rejectedKeys.add(key);
            }
        }
        return keys.without(rejectedKeys);
    }

    /**
     * Returns whether a mapping gives per-node values to a key that does not accept them. Only {@code capacity} accepts
     * them. For a latency, a mapping without {@code others} is more likely a malformed distribution, which
     * {@link Latencies} reports.
     */
    private static boolean needsOverrides(String key, Yaml.Mapping value) {
        return DISTRIBUTIONS.contains(key) ? value.entries().containsKey("others") : !key.equals("capacity");
    }

    private static String formatAsOverrides(String section, String key, Yaml.Mapping byNode) {
        return byNode.entries().entrySet().stream()
                .filter(entry -> !entry.getKey().equals("others"))
                .map(entry -> "{ node: %s, %s: { %s: %s } }"
                        .formatted(
                                entry.getKey(),
                                section,
                                key,
                                formatValue(entry.getValue().value())))
                .collect(Collectors.joining(", ", "[", "]"));
    }

    static void write(List<ModelOverride> overrides, BlockYaml yaml) {
        if (!overrides.isEmpty()) {
            yaml.list(KEY, overrides, OverrideReader::formatEntry);
        }
    }

    private static String formatEntry(ModelOverride override) {
        var targets = override.targets().stream().map(YamlText::quoteIfNeeded).toList();
        return "{ " + (override.isLink() ? "between: " : "node: ") + targets + ", " + override.change() + " }";
    }
}
