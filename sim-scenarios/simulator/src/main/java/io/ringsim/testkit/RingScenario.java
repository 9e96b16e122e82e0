package io.ringsim.testkit;

import io.ringsim.input.BadInput;
import io.ringsim.input.Source;
import io.ringsim.runtime.SeedRange;
import io.ringsim.scenario.Scenario;
import io.ringsim.yaml.YamlText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * The ring on which the {@link RingTest} methods of a class run. Declare it in a static field with
 * {@code @RegisterExtension}; a {@code @Nested} class inherits it or declares another. Immutable and thread-safe: each
 * method that changes a setting returns a modified copy.
 *
 * <pre>{@code
 * static final RingScenario RING =
 *         RingScenario.ofNodes(5).replicationFactor(3).profile("4.1").rows(2_000).seeds(50);
 * }</pre>
 *
 * <p>The settings, their defaults and their validation are those of a scenario file. An invalid setting fails each test
 * before a ring starts. The ring ignores {@code application.conf}, and system properties that override Akka's defaults.
 */
public final class RingScenario implements Extension {
    private static final String TABLE = "keyspaces.ks.tables.t";

    /** The number of nodes of each datacenter, in order of declaration. */
    private final Map<String, Integer> datacenters;

    private final List<String> racks;
    private final OptionalInt tokens;
    private final int replicas;
    private final List<String> settings;
    private final int seeds;

    private RingScenario(
            Map<String, Integer> datacenters,
            List<String> racks,
            OptionalInt tokens,
            int replicas,
            List<String> settings,
            int seeds) {
        this.datacenters = datacenters;
        this.racks = racks;
        this.tokens = tokens;
        this.replicas = replicas;
        this.settings = settings;
        this.seeds = seeds;
    }

    /**
     * Returns a ring of the nodes n1, n2, ... in rack r1 of datacenter dc1, with one table, {@code ks.t}.
     *
     * @param count the number of initial members; at least 1
     */
    public static RingScenario ofNodes(int count) {
        return new RingScenario(
                        Collections.singletonMap("dc1", count), List.of("r1"), OptionalInt.empty(), 3, List.of(), 10)
                .dataPerNode("1GiB");
    }

    /**
     * Returns the scenario files of a folder and its subfolders, for a {@code @TestFactory} method.
     *
     * @param path a folder with {@code .yaml} or {@code .yml} files, or one file; relative to the working directory
     * @return the files, which have not been read yet
     */
    public static ScenarioFolder files(String path) {
        return new ScenarioFolder(Path.of(path), Optional.empty());
    }

    /**
     * Adds a datacenter, whose node names continue the numbering.
     *
     * @param nodes the number of its initial members
     * @throws IllegalArgumentException if the datacenter already exists
     */
    public RingScenario datacenter(String name, int nodes) {
        var more = new LinkedHashMap<>(datacenters);
        if (more.put(name, nodes) != null) {
            throw new IllegalArgumentException("datacenter " + name + " already exists; choose another name");
        }
        return new RingScenario(more, racks, tokens, replicas, settings, seeds);
    }

    /**
     * Spreads the nodes of each datacenter over the racks r1, r2, ... The default is one rack.
     *
     * @param count the number of racks per datacenter
     * @throws IllegalArgumentException if the count is less than 1
     */
    public RingScenario racks(int count) {
        var names = IntStream.rangeClosed(1, positive("racks", count))
                .mapToObj(number -> "r" + number)
                .toList();
        return new RingScenario(datacenters, names, tokens, replicas, settings, seeds);
    }

    /** Sets the number of vnodes, {@code num_tokens}. The default is the profile's. */
    public RingScenario numTokens(int perNode) {
        return new RingScenario(datacenters, racks, OptionalInt.of(perNode), replicas, settings, seeds);
    }

    /**
     * Sets the replication factor. The default is 3. A ring with several racks or datacenters uses
     * NetworkTopologyStrategy, and any other ring SimpleStrategy.
     *
     * @param factor the number of replicas in each datacenter
     */
    public RingScenario replicationFactor(int factor) {
        return new RingScenario(datacenters, racks, tokens, factor, settings, seeds);
    }

    /**
     * Sets the profile. The default is {@code ringsim}.
     *
     * @param name the name in scenario files, such as {@code 4.1}
     */
    public RingScenario profile(String name) {
        return set("profile", YamlText.quoted(name));
    }

    /**
     * Models the table by its size only, in place of {@link #rows}. The default is 1 GiB per node.
     *
     * @param size the size on each node, with a unit, such as {@code 20GiB}
     */
    public RingScenario dataPerNode(String size) {
        return set(TABLE, "{ data_per_node: " + YamlText.quoted(size) + " }");
    }

    /**
     * Fills the table with real rows of 100 bytes, in place of {@link #dataPerNode}. Clients need rows.
     *
     * @param count the number of rows in the whole table
     */
    public RingScenario rows(int count) {
        return rows(count, 100);
    }

    /**
     * Fills the table with real rows, in place of {@link #dataPerNode}.
     *
     * @param count the number of rows in the whole table
     * @param bytesEach the size of each row's value, in bytes
     */
    public RingScenario rows(int count, int bytesEach) {
        return set(TABLE, "{ rows: " + count + ", row: " + bytesEach + "B }");
    }

    /**
     * Sets any key of a scenario file, as {@code ringsim run --set} does. A later value replaces an earlier one.
     * A path through a keyspace, table, workload or datacenter that does not exist fails the test; set the whole entry
     * instead.
     *
     * @param key the path of the key, such as {@code model.ring_delay}, {@code keyspaces.shop} or {@code faults}
     * @param value the value in YAML flow style, such as {@code 10s}
     * @throws IllegalArgumentException if the key is {@code seed}
     */
    public RingScenario set(String key, String value) {
        if (key.equals("seed")) {
            throw new IllegalArgumentException(
                    "a test runs with many seeds; use seeds(count) or -Dringsim.seed=" + value);
        }
        var more =
                Stream.concat(settings.stream(), Stream.of(key + "=" + value)).toList();
        return new RingScenario(datacenters, racks, tokens, replicas, more, seeds);
    }

    /**
     * Runs each test with the seeds from 1 to {@code count}. The default is 10.
     *
     * @throws IllegalArgumentException if the count is less than 1
     */
    public RingScenario seeds(int count) {
        return new RingScenario(datacenters, racks, tokens, replicas, settings, positive("seeds", count));
    }

    static int positive(String name, int count) {
        if (count < 1) {
            throw new IllegalArgumentException("the number of " + name + " must be at least 1, but is " + count);
        }
        return count;
    }

    SeedRange seedRange() {
        return new SeedRange(1, seeds);
    }

    /** Parses the equivalent scenario file. */
    Scenario read(String name) {
        var all = new ArrayList<String>();
        var factors = new StringBuilder();
        datacenters.forEach((datacenter, nodes) -> {
            all.add("ring.datacenters." + datacenter + "={ nodes: " + nodes + ", racks: " + racks + " }");
            tokens.ifPresent(count -> all.add("ring.datacenters." + datacenter + ".num_tokens=" + count));
            factors.append(", ")
                    .append(YamlText.quoted(datacenter))
                    .append(": ")
                    .append(replicas);
        });
        var strategy = datacenters.size() > 1 || racks.size() > 1
                ? "NetworkTopologyStrategy" + factors
                : "SimpleStrategy, replication_factor: " + replicas;
        all.add("keyspaces.ks={ replication: { class: " + strategy + " } }");
        all.addAll(settings);
        try {
            var experiment = ScenarioFolder.read(Source.of(name, "ringsim: 1"), Path.of(""), all);
            if (experiment.isSweep()) {
                throw BadInput.in(
                        name,
                        "variants, vary and seeds are keys of scenario files",
                        "use a parameterized test, or RingScenario.files");
            }
            return experiment.first();
        } catch (BadInput invalid) {
            throw new ExtensionConfigurationException("the RingScenario is invalid:\n"
                    + String.valueOf(invalid.getMessage()).replace("--set ", ""));
        }
    }
}
