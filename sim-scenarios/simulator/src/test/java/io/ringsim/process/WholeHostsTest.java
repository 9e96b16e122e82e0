package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;

import akka.cluster.protobuf.msg.ClusterMessages;
import io.ringsim.check.RingInvariants;
import io.ringsim.network.simulated.LinkSet;
import io.ringsim.node.Mode;
import io.ringsim.operation.Decommission;
import io.ringsim.ring.NodeId;
import io.ringsim.setup.MembershipKind;
import io.ringsim.setup.RingSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests rings of whole hosts, whose table has only sizes. */
@Tag("agent")
@Tag("full")
class WholeHostsTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private static RunningRing ring(int nodes) {
        return Rings.of(nodes)
                .data(1 << 20, 2)
                .seed(7)
                .settings(RingSettings.defaults().with(MembershipKind.AKKA_CLUSTER))
                .start();
    }

    @Test
    void aNodeJoinsAndAnotherLeaves() {
        try (var ring = ring(3)) {
            assertThat(ring.now()).isZero();
            var joining = Rings.add(ring, "n4").bootstrap();
            assertThat(ring.runUntil(joining::isDone, HOUR)).isTrue();
            ring.runFor(Duration.ofMinutes(1));
            var leaving = ring.node("n1").operate(new Decommission(new NodeId("n1"), false));
            assertThat(ring.runUntil(leaving::isDone, HOUR)).isTrue();
            ring.runFor(Duration.ofMinutes(1));

            assertThat(ring.node("n4").mode()).isEqualTo(Mode.NORMAL);
            Rings.expect(
                    RingInvariants.viewsAgree(ring),
                    RingInvariants.replicasHoldTheirRanges(ring),
                    RingInvariants.sessionsAgree(ring));
        }
    }

    @Test
    void aNodeThatCrashedIsDownUntilItIsBack() {
        try (var ring = ring(3)) {
            ring.node("n1").crash();
            ring.runFor(Duration.ofSeconds(20));
            assertThat(up(ring, "n2")).containsExactly("n3");

            ring.node("n1").restart();
            ring.runFor(Duration.ofMinutes(2));
            assertThat(up(ring, "n2")).containsExactly("n1", "n3");
            Rings.expect(RingInvariants.viewsAgree(ring));
        }
    }

    @Test
    void aPartitionedHostKeepsRunning() {
        try (var ring = ring(3)) {
            var partition = ring.network()
                    .partition(LinkSet.around(List.of(ring.node("n3").id())));
            ring.runFor(Duration.ofMinutes(2));
            assertThat(up(ring, "n2")).containsExactly("n1");
            partition.heal();
            ring.runFor(Duration.ofSeconds(30));

            assertThat(ring.node("n3").startCount()).isEqualTo(1);
            assertThat(up(ring, "n2")).containsExactly("n1", "n3");
            Rings.expect(RingInvariants.viewsAgree(ring));
        }
    }

    /** Otherwise the compressed size of gossip, and so its time on a link, depends on identity hash codes. */
    @Test
    void membersAreSerializedInTheSameOrderInEveryJvm() {
        assertThat(ClusterMessages.Member.getDescriptor().hashCode())
                .isEqualTo(ClusterMessages.Gossip.getDescriptor().hashCode());
    }

    private static List<String> up(RunningRing ring, String node) {
        return ring.nodeStates().stream()
                .filter(state -> state.node().equals(ring.node(node).id()))
                .flatMap(state -> state.knowledge().up().stream())
                .map(NodeId::value)
                .toList();
    }
}
