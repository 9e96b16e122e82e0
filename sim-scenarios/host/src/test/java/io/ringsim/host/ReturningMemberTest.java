package io.ringsim.host;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    private void start(int index) {
        host(index);
        members.runFor(10);
    }

    private void stop(int index) {
        members.await(host(index).stop());
        members.runFor(3);
    }

    private List<CqlRow> cql(int index, String text, ConsistencyLevel level) {
        return members.await(Ring.get(systems.get(index)).execute(text, level));
    }

    private void flushAndCompact(int index) {
        for (var task : List.of(RingHost.MaintenanceTask.FLUSH, RingHost.MaintenanceTask.COMPACT)) {
            members.await(HostQueries.maintain(host(index), id(index), task));
        }
    }

    private int sstables(int index) {
        return requireNonNull(state(index).metrics().stores().get(id(index))).sstables();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "follow-cluster = persistent-volumes"})
    void tombstonesWaitForTheAbsentReplicaAndTheScheduledRepairThenReleasesThem(String keys) {
        startRing("repair-interval = 20s\n" + keys);
        cql(0, "CREATE TABLE shop.brief (id int PRIMARY KEY) WITH gc_grace_seconds = 10", ALL);
        IntStream.range(0, 50).forEach(id -> cql(0, "INSERT INTO shop.brief (id) VALUES (" + id + ")", ALL));
        stop(2);
        IntStream.range(0, 50).forEach(id -> cql(0, "DELETE FROM shop.brief WHERE id = " + id, QUORUM));
        members.runFor(60);
        List.of(0, 1).forEach(this::flushAndCompact);
        assertThat(List.of(0, 1)).allMatch(index -> sstables(index) == 1);

        start(2);
        assertThat(cql(2, "SELECT * FROM shop.brief WHERE id = 1", ALL)).isEmpty();
        members.runFor(60);
        List.of(0, 1, 2).forEach(this::flushAndCompact);

        assertThat(cql(2, "SELECT * FROM shop.brief", ALL)).isEmpty();
        assertThat(List.of(0, 1, 2)).allMatch(index -> sstables(index) == 0);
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
