package io.ringsim.process;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.setup.RingSettings;
import io.ringsim.storage.SnapshotFiles;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.engine.EngineSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the client of n1 hears about a change of the schema, and when. */
class SchemaRepliesTest {
    private static final long SHORT_BYTES = 64 << 20;
    private static final String REPLICATION =
            " KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': %d}";

    private final CqlRing cql = new CqlRing(settings(), 1);

    private static RingSettings settings() {
        var settings = RingSettings.defaults();
        var snapshots = new EngineSettings.AutoSnapshot(Duration.ofDays(3), SHORT_BYTES);
        return settings.with(settings.tuning().with(settings.engine().withAutoSnapshot(snapshots)))
                .with(settings.streaming().withThroughput(512, 512));
    }

    @AfterEach
    void close() {
        cql.close();
    }

    private void createTable(int replicas) {
        cql.define("CREATE" + REPLICATION.formatted(replicas));
        cql.define("CREATE TABLE k.t (id int PRIMARY KEY, v blob)");
        var random = new Random(1);
        var value = new byte[20_000];
        for (int id = 0; id < 20; id++) {
            random.nextBytes(value);
            cql.execute(
                    "INSERT INTO k.t (id, v) VALUES (%d, 0x%s)"
                            .formatted(id, HexFormat.of().formatHex(value)),
                    ALL);
        }
    }

    private SimulatedDisk disk(String node) {
        return ((RowsNodeDisk) cql.ring.node(node).disk()).files();
    }

    @ParameterizedTest
    @ValueSource(strings = {"DROP TABLE k.t", "DROP KEYSPACE k", "TRUNCATE k.t"})
    void aReplicaThatIsShortOfSpaceTakesItsSnapshotAndWarnsTheClient(String statement) throws IOException {
        createTable(3);
        disk("n3").faults().noSpaceAbove(disk("n3").usedBytes() + SHORT_BYTES / 2);

        var warnings = cql.execute(statement, ALL).warnings();

        var snapshots = new SnapshotFiles(disk("n3")).find(Optional.empty()).snapshots();
        assertThat(snapshots).hasSize(1);
        assertThat(warnings)
                .singleElement()
                .asString()
                .startsWith("n3 is short of disk space")
                .contains("keeps k.t in a snapshot")
                .endsWith("ringsim admin clear-snapshot n3 --tag "
                        + snapshots.getFirst().manifest().spec().name());
        assertThat(cql.execute("CREATE" + REPLICATION.formatted(1).replace(" k ", " later "), ALL)
                        .warnings())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"DROP TABLE k.t", "TRUNCATE k.t"})
    void eachSnapshotThatFailsIsAWarning(String statement) {
        createTable(3);
        for (var node : List.of("n1", "n2")) {
            disk(node).faults().noSpaceAbove(disk(node).usedBytes() + 30_000); // too little for the flush
        }

        assertThat(cql.execute(statement, ALL).warnings())
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("n1 deletes k.t without a snapshot"),
                        second -> assertThat(second).startsWith("n2 deletes k.t without a snapshot"));
    }

    /** The Java driver times out after two seconds, and needs more than one of them itself. */
    @Test
    void aChangeOfReplicationThatStreamsIsAnsweredWithinHalfASecond() {
        createTable(1);
        var start = cql.ring.simulation().now();

        var warnings = cql.execute("ALTER" + REPLICATION.formatted(2), ALL).warnings();

        assertThat(warnings).anyMatch(warning -> warning.startsWith("Streaming to the new replicas continues"));
        assertThat(cql.ring.simulation().now().minus(start)).isLessThan(Duration.ofMillis(500));
    }
}
