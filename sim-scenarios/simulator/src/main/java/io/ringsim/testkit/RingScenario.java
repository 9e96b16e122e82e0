package io.ringsim.testkit;

import io.ringsim.file.LoggedWarnings;
import io.ringsim.file.RingTemplate;
import io.ringsim.input.BadInputException;
import io.ringsim.runtime.commandline.SeedRange;
import io.ringsim.scenario.Scenario;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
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
    private static final int DEFAULT_SEEDS = 10;
    private static final int DEFAULT_ROW_BYTES = 100;

    private final RingTemplate template;
    private final int seedCount;

    private RingScenario(RingTemplate template, int seedCount) {
        this.template = template;
        this.seedCount = seedCount;
    }

    /**
     * Returns a ring of the nodes n1, n2, ... in rack r1 of datacenter dc1, with one table, {@code ks.t}.
     *
     * @param count the number of initial members; at least 1
     */
    public static RingScenario ofNodes(int count) {
        return new RingScenario(RingTemplate.ofNodes(count), DEFAULT_SEEDS);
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
        return new RingScenario(template.addDatacenter(name, nodes), seedCount);
    }

    /**
     * Spreads the nodes of each datacenter over the racks r1, r2, ... The default is one rack.
     *
     * @param count the number of racks per datacenter
     * @throws IllegalArgumentException if the count is less than 1
     */
    public RingScenario racks(int count) {
        return new RingScenario(template.withRacks(count), seedCount);
    }

    /** Sets the number of vnodes, {@code num_tokens}. The default is the profile's. */
    public RingScenario numTokens(int perNode) {
        return new RingScenario(template.withNumTokens(OptionalInt.of(perNode)), seedCount);
    }

    /**
     * Sets the replication factor. The default is 3, or the number of nodes if that is smaller. A ring with several racks or datacenters uses
     * NetworkTopologyStrategy, and any other ring SimpleStrategy.
     *
     * @param factor the number of replicas in each datacenter
     */
    public RingScenario replicationFactor(int factor) {
        return new RingScenario(template.withReplicationFactor(OptionalInt.of(factor)), seedCount);
    }

    /**
     * Sets the profile. The default is {@code ringsim}.
     *
     * @param name the name in scenario files, such as {@code 4.1}
     */
    public RingScenario profile(String name) {
        return new RingScenario(template.withProfile(name), seedCount);
    }

    /**
     * Models the table by its size only, in place of {@link #rows}. The default is 1 GiB per node.
     *
     * @param size the size on each node, with a unit, such as {@code 20GiB}
     */
    public RingScenario dataPerNode(String size) {
        return new RingScenario(template.withDataPerNode(size), seedCount);
    }

    /**
     * Fills the table with real rows of 100 bytes, in place of {@link #dataPerNode}. Clients need rows.
     *
     * @param count the number of rows in the whole table
     */
    public RingScenario rows(int count) {
        return rows(count, DEFAULT_ROW_BYTES);
    }

    /**
     * Fills the table with real rows, in place of {@link #dataPerNode}.
     *
     * @param count the number of rows in the whole table
     * @param bytesEach the size of each row's value, in bytes
     */
    public RingScenario rows(int count, int bytesEach) {
        return new RingScenario(template.withRows(count, bytesEach), seedCount);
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
        return new RingScenario(template.set(key, value), seedCount);
    }

    /**
     * Runs each test with the seeds from 1 to {@code count}. The default is 10.
     *
     * @throws IllegalArgumentException if the count is less than 1
     */
    public RingScenario seeds(int count) {
        return new RingScenario(template, requirePositive("seeds", count));
    }

    static int requirePositive(String name, int count) {
        if (count < 1) {
            throw new IllegalArgumentException("the number of " + name + " must be at least 1, but is " + count);
        }
        return count;
    }

    SeedRange seedRange() {
        return new SeedRange(1, seedCount);
    }

    /** Parses the equivalent scenario file. */
    Scenario read(String name) {
        try {
            var experiment = LoggedWarnings.read(problems -> template.read(name, problems));
            if (experiment.isSweep()) {
                throw BadInputException.in(
                        name,
                        "variants, vary and seeds are keys of scenario files",
                        "use a parameterized test, or RingScenario.files");
            }
            return experiment.firstScenario();
        } catch (BadInputException invalid) {
            throw new ExtensionConfigurationException("the RingScenario is invalid:\n" + invalid.getMessage(), invalid);
        }
    }
}
