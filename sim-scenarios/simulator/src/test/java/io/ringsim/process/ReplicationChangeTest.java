package io.ringsim.process;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static io.ringsim.client.ConsistencyLevel.ONE;
import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.metadata.ReplicationChange;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Operation;
import io.ringsim.ring.NodeId;
import io.ringsim.setup.RingSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A change of replication streams, so that no read misses a row and no repair is needed. */
@Tag("full")
class ReplicationChangeTest {
    private static final int ROWS = 30;

    private final CqlRing cql = new CqlRing(RingSettings.defaults(), 1);
    private final RunningRing ring = cql.ring;

    @AfterEach
    void close() {
        cql.close();
    }

    private static String replication(int factor) {
        return "KEYSPACE grown WITH replication = {'class': 'SimpleStrategy', 'replication_factor': " + factor + "}";
    }

    private void create(int factor) {
        cql.define("CREATE " + replication(factor));
        cql.define("CREATE TABLE grown.users (id int PRIMARY KEY, v text)");
    }

    private void write(ConsistencyLevel level) {
        for (int id = 0; id < ROWS; id++) {
            cql.execute("INSERT INTO grown.users (id, v) VALUES (" + id + ", 'first')", level);
        }
    }

    private long countFound(ConsistencyLevel level) {
        return IntStream.range(0, ROWS)
                .filter(id -> !cql.select("SELECT v FROM grown.users WHERE id = " + id, level, 1)
                        .isEmpty())
                .count();
    }

    private List<ReplicationChange> pendingOn(String node) {
        return ring.peekState(ring.node(node)).orElseThrow().knowledge().replicationChanges();
    }

    private int factorOn(String node) {
        var knowledge = ring.peekState(ring.node(node)).orElseThrow().knowledge();
        return knowledge.keyspace("grown").orElseThrow().replication().replicationFactor();
    }

    private void stop(String node) {
        ring.node(node).crash();
        ring.runFor(Duration.ofSeconds(40));
    }

    @Test
    void aHigherFactorIsInEffectWhenTheStatementReturnsAndOverwritesNoRow() {
        create(1);
        write(ALL);

        cql.execute("ALTER " + replication(3), ALL);

        assertThat(factorOn("n1")).isEqualTo(3);
        assertThat(countFound(ONE)).isEqualTo(ROWS);
        for (int id = 0; id < ROWS; id++) {
            cql.execute("INSERT INTO grown.users (id, v) VALUES (" + id + ", 'second') IF NOT EXISTS", QUORUM);
        }
        assertThat(cql.select("SELECT v FROM grown.users", ALL, 100))
                .hasSize(ROWS)
                .containsOnly("first");
    }

    @Test
    void theReplicaThatRemainsGetsTheWritesThatItHadMissed() {
        create(3);
        cql.withoutN3(() -> write(QUORUM));

        cql.define("ALTER " + replication(1));

        assertThat(factorOn("n1")).isEqualTo(1);
        assertThat(countFound(QUORUM)).isEqualTo(ROWS);
    }

    @Test
    void aKeyspaceWithoutTablesChangesAtOnceAlthoughANodeIsDown() {
        cql.define("CREATE " + replication(1));
        stop("n3");

        cql.execute("ALTER " + replication(3), ALL);

        assertThat(factorOn("n1")).isEqualTo(3);
    }

    @Test
    void aChangeWaitsForAReplicaAndTheSameStatementJoinsIt() {
        create(2);
        write(ALL);
        stop("n3");
        cql.define("ALTER " + replication(3));
        var pending = pendingOn("n2");

        cql.define("ALTER " + replication(3));

        assertThat(pendingOn("n2"))
                .isEqualTo(pending)
                .singleElement()
                .asString()
                .contains("waiting, because [n3]");
        assertThat(factorOn("n2")).isEqualTo(2);
        ring.node("n3").restart();
        ring.runFor(Duration.ofMinutes(1));
        assertThat(factorOn("n2")).isEqualTo(3);
    }

    @Test
    void aChangeToNoReplicaIsRefusedUnlessTheKeyspaceHasNoTables() {
        cql.define("CREATE " + replication(1));
        cql.define("ALTER " + replication(0));
        cql.define("ALTER KEYSPACE grown WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2}");
        cql.define("CREATE TABLE grown.users (id int PRIMARY KEY, v text)");
        write(ALL);
        var alter = Alter.of("n1", 1).withKeyspace("grown");

        assertThatThrownBy(() -> cql.define("ALTER " + replication(0)))
                .hasMessageContainingAll("keyspace grown would have no replicas", "[dc1]");
        assertThat(cql.operate("n1", alter.withDatacenter("misspelled"))).isInstanceOf(Operation.Completed.class);
        var outcome = cql.operate("n1", Alter.of("n1", 0).withKeyspace("grown").withDatacenter("dc1"));

        assertThat(outcome).isInstanceOf(Operation.Refused.class);
        assertThat(outcome.reason()).contains("would have no replicas with {misspelled=1}", "[dc1]");
        assertThat(pendingOn("n2")).isEmpty();
        assertThat(countFound(ONE)).isEqualTo(ROWS);
    }

    @Test
    void anotherStatementTakesAChangeBack() {
        create(2);
        stop("n3");
        cql.define("ALTER " + replication(3));

        cql.define("ALTER " + replication(2));

        assertThat(pendingOn("n2")).isEmpty();
        assertThat(factorOn("n2")).isEqualTo(2);
    }

    @Test
    void aChangeFinishesWithoutTheNodeThatBeganIt() {
        create(2);
        stop("n3");
        cql.define("ALTER " + replication(3));
        ring.node("n3").restart();
        stop("n1");
        assertThat(pendingOn("n2"))
                .extracting(ReplicationChange::driver)
                .doesNotContain(new NodeId("n1"))
                .hasSize(1);

        ring.node("n1").restart();
        ring.runFor(Duration.ofMinutes(1));

        assertThat(factorOn("n1")).isEqualTo(3);
    }

    @Test
    void aCleanupWaitsForAChangeAndNamesItsObstacleIfThatLasts() {
        create(2);
        stop("n3");

        var alter = cql.operate("n1", Alter.of("n1", 3).withKeyspace("grown"));
        var refused = cql.operate("n2", new Cleanup(new NodeId("n2")));
        var cleanup = ring.node("n2").operate(new Cleanup(new NodeId("n2")));
        ring.node("n3").restart();
        ring.runUntil(cleanup::isDone, Duration.ofMinutes(5));

        assertThat(List.of(alter, refused))
                .extracting(Operation.Outcome::cause)
                .containsOnly(Operation.Cause.NODE_DOWN);
        assertThat(refused.reason()).contains("[n3] must send or receive data");
        assertThat(cleanup.isCompleted()).isTrue();
        assertThat(factorOn("n2")).isEqualTo(3);
    }
}
