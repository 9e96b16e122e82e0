package io.ringsim.host;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static io.ringsim.client.ConsistencyLevel.ONE;
import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.TableId;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
import io.ringsim.operation.StreamRanges;
import io.ringsim.ring.NodeId;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The third host of an embedded ring returns after it has missed writes and deletions, and is repaired. */
@Tag("agent")
@Tag("full")
class ReturningMemberTest {
    private final Members members = new Members();
    private List<ActorSystem<Void>> systems = List.of();

    @AfterEach
    void close() {
        members.close();
    }

    private void startRing(String keys) {
        systems = members.hosts(3, Members.CLUSTER + "ringsim.host { max-hint-window = 0s\n" + keys + "}");
    }

    private RingHost host(int index) {
        return Ring.get(systems.get(index)).init();
    }

    private RingHost.State state(int index) {
        return members.await(host(index).state());
    }

    private NodeId id(int index) {
        return state(index).nodes().get(0).node();
    }

    private RingNode node(int index) {
        return host(index).node(id(index).value());
    }

    private List<CqlRow> cql(int index, String text, ConsistencyLevel level) {
        return members.await(Ring.get(systems.get(index)).execute(text, level));
    }

    private void start(int index) {
        host(index);
        members.runFor(10);
    }

    private void stop(int index) {
        members.await(host(index).stop());
        members.runFor(3);
    }

    /** Leaves a row on the stopped third host whose tombstone the others have purged. */
    private void missDeletion() {
        startRing("repair-interval = 20s");
        cql(0, "CREATE TABLE shop.brief (id text PRIMARY KEY)", ALL);
        cql(0, "CREATE KEYSPACE sole WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}", ALL);
        cql(0, "CREATE TABLE sole.brief (id text PRIMARY KEY) WITH gc_grace_seconds = 30", ALL);
        cql(0, "INSERT INTO shop.brief (id) VALUES ('missed')", ALL);
        stop(2);
        cql(0, "ALTER TABLE shop.brief WITH gc_grace_seconds = 30", ALL);
        cql(0, "CREATE TABLE shop.later (id text PRIMARY KEY) WITH gc_grace_seconds = 30", ALL);
        cql(0, "DELETE FROM shop.brief WHERE id = 'missed'", QUORUM);
        members.await(Members.orders(systems.get(0)).put("missed", "tea"));
        members.runFor(90);
        for (var task : RingHost.MaintenanceTask.values()) {
            List.of(0, 1).forEach(index -> members.await(HostQueries.maintain(host(index), id(index), task)));
        }
    }

    @Test
    void aNodeSpreadsNoDeletedRowAfterALongAbsenceAndItsOtherTablesAreRepaired() {
        missDeletion();
        start(2);
        stop(2);
        start(2);

        assertThat(state(2).metrics().pastGcGrace()).containsExactly(new TableId("shop", "brief"));
        for (int index : List.of(0, 2)) {
            assertThat(members.await(node(index).repair().result()).missing()).isNotEmpty();
            assertThat(cql(index, "SELECT * FROM shop.brief WHERE id = 'missed'", ONE))
                    .isEmpty();
        }
        var stream = host(2).operate(new StreamRanges(id(2), id(0), "shop", List.of(), List.of()));
        assertThat(members.await(stream.outcome()).reason()).contains("withholds [shop.brief]");
        assertThat(members.await(node(2).decommission().outcome()).reason()).contains("cannot hand over");
        assertThat(cql(2, "SELECT * FROM shop.brief", QUORUM)).isEmpty();
        assertThat(cql(2, "SELECT * FROM shop.orders", ONE)).hasSize(1);
        cql(2, "INSERT INTO shop.brief (id) VALUES ('2') IF NOT EXISTS", QUORUM);
        assertThatThrownBy(() -> cql(2, "INSERT INTO shop.brief (id) VALUES ('3') IF NOT EXISTS", ALL))
                .hasCauseInstanceOf(RingException.class);
        cql(2, "INSERT INTO shop.later (id) VALUES ('3') IF NOT EXISTS", ALL);

        cql(0, "TRUNCATE shop.brief", ALL);
        assertThat(state(2).metrics().pastGcGrace()).isEmpty();
    }

    @Test
    void anAcceptedNodeStaysAcceptedWhenAnotherWitnessReturns() {
        missDeletion();
        stop(1);
        start(2);

        members.await(node(2).accept().result());
        stop(2);
        start(1);
        start(2);

        assertThat(state(2).metrics().pastGcGrace()).isEmpty();
        assertThat(cql(0, "SELECT * FROM shop.brief", ALL)).hasSize(1);
    }

    /** Makes a repair take many minutes. */
    private void missWrites(String keys) {
        startRing("stream-throughput-outbound = 1KiB\n" + keys);
        stop(2);
        for (int i = 0; i < 150; i++) {
            members.await(Members.orders(systems.get(0)).put("key " + i, Members.noise(i)));
        }
        start(2);
    }

    @Test
    void aManualRepairOutlivesACleanupAndItsCancellationEndsAllStreams() {
        missWrites("");
        var repair = node(0).repair();
        members.runFor(5);
        members.await(node(0).cleanup().result());
        members.runFor(5);
        assertThat(members.await(node(0).repair().outcome()).reason()).contains("already running repair");
        assertThat(state(1).metrics().streams().active()).isPositive();

        members.await(node(0).cancelRepair().result());

        assertThat(members.await(repair.outcome())).isEqualTo(Node.CancelRepair.OUTCOME);
        members.runFor(5);
        assertThat(List.of(0, 1, 2))
                .allMatch(index -> state(index).metrics().streams().active() == 0);
    }

    @Test
    void aScheduledRepairYieldsAndStartsAgain() {
        missWrites("repair-interval = 20s");
        members.runFor(60);

        members.await(host(0).operate(Repair.of(id(0).value()).withPreview()).result());

        members.await(node(0).cancelRepair().result());
        assertThat(members.await(node(0).cancelRepair().outcome())).isInstanceOf(Operation.Refused.class);
    }
}
