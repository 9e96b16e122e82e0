package io.ringsim.host;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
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

    private void start(int index) {
        host(index);
        members.runFor(10);
    }

    private void stop(int index) {
        members.await(host(index).stop());
        members.runFor(3);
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
