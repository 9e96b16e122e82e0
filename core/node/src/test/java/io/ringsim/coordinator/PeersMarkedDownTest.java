package io.ringsim.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestTrace;
import io.ringsim.data.RangeQuery;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.SmallRing;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a page of a range read leaves the replicas that are marked down while it runs. The second subrange of n1's
 * page has the replicas n2, n3 and n4, and the third has n3, n4 and n5.
 */
class PeersMarkedDownTest {
    private static final RangeQuery ALL_ROWS = RangeQuery.all(SmallRing.TABLE.id(), Partitioner.MURMUR3, 10);
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final NodeId N5 = new NodeId("n5");
    private static final NodeId N6 = new NodeId("n6");

    private final SmallRing ring = new SmallRing(1, 3).withTopologyByGossip();

    @BeforeEach
    void start() {
        ring.members(6);
    }

    @AfterEach
    void stop() {
        ring.close();
    }

    private List<ReadOutcome> startBlockedPage(boolean isTraced) {
        var page = ring.ask("n1", ReadOutcome.class, replyTo -> {
            var read = new ClientCommand.ReadRange(ALL_ROWS, ConsistencyLevel.ONE, replyTo);
            return isTraced ? new ClientCommand.Traced(read, new RequestTrace("s", N1, Clock.of(ring.system()))) : read;
        });
        assertThat(page).as("waits for a silent replica").isEmpty();
        return page;
    }

    private void assertEndsAtOnce(List<ReadOutcome> page) {
        ring.runFor(Duration.ofMillis(1));
        assertThat(page).singleElement().isInstanceOf(ReadOutcome.Page.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLaterSubrangeAvoidsAReplicaThatWentDownWhetherOrNotItIsTraced(boolean isTraced) {
        ring.network.partition(List.of(N2, N3));
        var page = startBlockedPage(isTraced);

        ring.membership.down(N2);
        ring.membership.down(N3);

        assertEndsAtOnce(page);
    }

    @Test
    void aLaterSubrangeAvoidsAReplicaThatWentDownAlthoughAsManyPeersCameUp() {
        ring.membership.down(N5);
        ring.membership.down(N6);
        ring.runFor(Duration.ofMillis(1));
        ring.network.partition(List.of(N2, N3));
        var page = startBlockedPage(/* isTraced= */ false);

        ring.membership.up(N5);
        ring.membership.up(N6);
        ring.membership.down(N2);
        ring.membership.down(N3);

        assertEndsAtOnce(page);
    }

    @Test
    void aRunningReadLeavesItsReplicaAlthoughTheSameUpdateMarksAnotherPeerUp() {
        ring.membership.down(N6);
        ring.runFor(Duration.ofMillis(1));
        ring.network.partition(List.of(N2));
        var page = startBlockedPage(/* isTraced= */ false);

        var known = ring.state("n1").knowledge().withUp(List.of(N6)).withDown(List.of(N2));
        var update = new RingSnapshot(
                known.view(),
                known.up(),
                known.keyspaces(),
                Optional.empty(),
                Optional.empty(),
                /* isRemoved= */ false);
        Adapter.toClassic(ring.system())
                .actorSelection(ring.node("n1").path().child(Coordinator.NAME))
                .tell(new Coordinator.RingChanged(update), ActorRef.noSender());

        assertEndsAtOnce(page);
    }
}
