package io.ringsim.file;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.runtime.copy.CopyStyle;
import io.ringsim.yaml.BlockYaml;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.Overrides;
import io.ringsim.yaml.Yaml;
import io.ringsim.yaml.YamlText;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * The settings and defaults of the two Java builders: a ring with the keyspace {@code ks} and its table {@code t}. Immutable.
 *
 * @param datacenters the number of nodes of each datacenter, in order of declaration
 * @param replicationFactor by default 3, or the number of nodes of a smaller datacenter
 * @param tableYaml the keys of the table, in flow style
 * @param settings the keys that are set afterwards, each as {@code KEY=VALUE}; a later one replaces an earlier one
 */
@Value.Builder
@CopyStyle
public record RingTemplate(
        Map<String, Integer> datacenters,
        int racks,
        OptionalInt numTokens,
        OptionalInt replicationFactor,
        String tableYaml,
        List<Source> settings)
        implements WithRingTemplate {
    public static final String FIRST_DATACENTER = "dc1";

    private static final int DEFAULT_REPLICATION_FACTOR = 3;

    public RingTemplate {
        if (racks < 1) {
            throw new IllegalArgumentException("the number of racks must be at least 1, but is " + racks);
        }
        datacenters = Collections.unmodifiableMap(new LinkedHashMap<>(datacenters));
        settings = List.copyOf(settings);
    }

    public static RingTemplate ofNodes(int count) {
        var datacenters = Collections.singletonMap(FIRST_DATACENTER, count);
        return new RingTemplate(datacenters, 1, OptionalInt.empty(), OptionalInt.empty(), "", List.of())
                .withDataPerNode("1GiB");
    }

    public RingTemplate withDatacenter(String name, int nodes) {
        var sizes = new LinkedHashMap<>(datacenters);
        sizes.put(name, nodes);
        return withDatacenters(sizes);
    }

    /** Adds a datacenter, and throws an {@link IllegalArgumentException} if it already exists. */
    public RingTemplate addDatacenter(String name, int nodes) {
        if (datacenters.containsKey(name)) {
            throw new IllegalArgumentException("datacenter " + name + " already exists; choose another name");
        }
        return withDatacenter(name, nodes);
    }

    public RingTemplate withProfile(String name) {
        return set("profile", YamlText.quoteIfNeeded(name));
    }

    public RingTemplate withDataPerNode(String size) {
        return withTableYaml(new InlineYaml().text("data_per_node", size).toString());
    }

    public RingTemplate withRows(int count, int bytesEach) {
        return withTableYaml("{ rows: " + count + ", row: " + bytesEach + "B }");
    }

    /** Sets a dotted key to a value in flow style. */
    public RingTemplate set(String key, String value) {
        var setting = Source.of(key + "=" + value, key + "=" + value);
        return withSettings(Stream.concat(settings.stream(), Stream.of(setting)).toList());
    }

    /**
     * Returns what the equivalent scenario file describes.
     *
     * @throws io.ringsim.input.BadInputException if a setting is invalid
     */
    public Experiment read(String name, Problems problems) {
        Yaml document = toDocument().withLocations(name);
        for (var setting : settings) {
            document = Overrides.apply(document, setting, problems);
        }
        problems.throwIfAny();
        return ExperimentReader.read(document, Path.of(""), List.of(), List.of(), problems);
    }

    private Yaml toDocument() {
        var root = new BlockYaml();
        root.put("ringsim", "1");
        var ring = root.section("ring").section("datacenters");
        var keyspace = root.section("keyspaces").section("ks");
        keyspace.section("tables").put("t", tableYaml);
        var replication = keyspace.section("replication");
        boolean isSimple = datacenters.size() == 1 && racks == 1;
        replication.put("class", isSimple ? "SimpleStrategy" : "NetworkTopologyStrategy");
        datacenters.forEach((name, nodes) -> {
            var datacenter = ring.section(name);
            datacenter.put("nodes", nodes.toString());
            datacenter.list("racks", IntStream.rangeClosed(1, racks).boxed().toList(), number -> "r" + number);
            numTokens.ifPresent(count -> datacenter.put("num_tokens", Integer.toString(count)));
            replication.put(
                    isSimple ? "replication_factor" : name,
                    Integer.toString(replicationFactor.orElse(Math.min(DEFAULT_REPLICATION_FACTOR, nodes))));
        });
        return root.toTree();
    }
}
