package io.ringsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.fixtures.Golden;
import io.ringsim.sim.SimulatedRing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A ring can start with more replicas than nodes, as in Cassandra. */
class TooFewNodesTest {
    private static final String STATUS = """
            Datacenter: dc1
            ===============
            --  Address    Load      Tokens  Owns  Host ID                               Rack
            UN  192.0.2.1  1.14 GiB  16      ?     00000000-0000-4000-8000-000000000001  rack1
            """;

    @TempDir
    private Path folder = Path.of("");

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private static void assertWarns(CommandResult result, String warning) {
        assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
        assertThat(result.err()).contains(warning);
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"ringsim", "0.6", "2.1", "3.11", "4.0", "4.1", "5.0"})
    void aRingGrowsToItsReplicationFactor(String profile) throws IOException {
        var scenario = file("s.yaml", """
                ringsim: 1
                profile: "%s"
                ring: { datacenters: { dc1: { nodes: 2, num_tokens: 1 } } }
                keyspaces:
                  shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { rows: 20, row: 10B } } }
                timeline: [{ at: 1s, do: bootstrap, node: n3 }]
                expect: [{ replicas_agree: true }, { bytes_in: n3, min: 200B }]
                """.formatted(profile));

        assertWarns(
                CommandResult.with(
                        "run", scenario, "--out", folder.resolve("out").toString()),
                "3 replicas, but the ring has 2 nodes");
    }

    @Test
    void aSmallDatacenterHoldsOneCopyOfATableOnEachNode() throws IOException {
        var scenario = file("s.yaml", """
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 2, num_tokens: 1 }, dc2: { nodes: 4, num_tokens: 1 } } }
                keyspaces:
                  shop: { replication: { class: NetworkTopologyStrategy, dc1: 3, dc2: 1 }, tables: { t: { data: 6GiB } } }
                """);

        assertWarns(CommandResult.with("validate", scenario), "3 replicas, but dc1 has 2 nodes");
        var table = ScenarioReader.read(Path.of(scenario))
                .keyspaces()
                .getFirst()
                .tables()
                .getFirst();
        assertThat(table.dataPerNode()).isEqualTo(3L << 30);
    }

    @Test
    void anEmptyDatacenterCannotHaveTheOnlyReplicas() throws IOException {
        var scenario = """
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 1, num_tokens: 1 }, dc2: { nodes: 0 } } }
                keyspaces:
                  shop: { replication: { class: NetworkTopologyStrategy, %s }, tables: { t: { data: 1GiB } } }
                """;

        var refused = CommandResult.with("validate", file("only.yaml", scenario.formatted("dc2: 1")));

        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).contains("1 replica, but dc2 has 0 nodes; add the replicas with a step");
        assertWarns(
                CommandResult.with("validate", file("both.yaml", scenario.formatted("dc1: 1, dc2: 1"))),
                "dc2 has 0 nodes");
    }

    @Test
    void everyImporterKeepsTheFactor() throws IOException {
        var status = file("status.txt", STATUS);
        var schema = file(
                "both.txt",
                STATUS
                        + "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': '2'};");
        var conf = Golden.resource("config/storage-conf.xml").toString();

        var imported = CommandResult.with("import", "status", schema);

        assertWarns(imported, "2 replicas, but the ring has 1 node");
        assertThat(imported.out()).contains("replication_factor: 2");
        assertWarns(
                CommandResult.with("import", "status", status, "--replication", "NetworkTopologyStrategy:3"),
                "3 replicas, but dc1 has 1 node");
        assertWarns(CommandResult.with("import", "storage-conf", conf, "--nodes", "1"), "but the ring has 1 node");
    }

    @Test
    void theReplicationOptionWarns() throws IOException {
        assertWarns(
                CommandResult.with("ring", file("status.txt", STATUS), "--replication", "SimpleStrategy:4"),
                "4 replicas, but the ring has 1 node");
    }

    @Test
    void aRingInJavaLogsTheWarning() {
        var warnings = new ArrayList<String>();
        var logger = Logger.getLogger("io.ringsim.testkit.RingScenario");
        logger.setFilter(record -> !warnings.add(record.getMessage()));

        try (var ring = SimulatedRing.ofNodes(1)
                .numTokens(1)
                .replicationFactor(2)
                .rows(10, 10)
                .start()) {
            ring.add("n2").bootstrap().await();
        } finally {
            logger.setFilter(null);
        }

        assertThat(warnings).singleElement().asString().contains("2 replicas, but the ring has 1 node");
    }
}
