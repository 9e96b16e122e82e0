package io.ringsim.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ringsim.deployment.RingObserver;
import io.ringsim.deployment.Rings;
import io.ringsim.deployment.RunningRing;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Membership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GossipLogTest {
    private final List<RunEvent> events = new ArrayList<>();

    private RunningRing ring() {
        var ring = Rings.of(3).seed(1).start();
        var log = new GossipLog(events::add, ring::nodes);
        ring.listen(new RingObserver() {
            @Override
            public void onEvent(Duration now, Node.Event event) {}

            @Override
            public void onMembershipEvent(Duration now, NodeId node, Membership.Event event) {
                log.onMembershipEvent(now, node, event);
            }
        });
        return ring;
    }

    @Test
    void reportsWhichNodeMarksWhichPeerDown() {
        try (var ring = ring()) {
            ring.node("n3").crash();
            ring.runFor(Duration.ofMinutes(1));
        }

        var down = List.of(new NodeId("n3"));
        assertThat(events)
                .map(RunEvent.LivenessChanged.class::cast)
                .extracting(RunEvent.LivenessChanged::node, RunEvent.LivenessChanged::down)
                .containsExactlyInAnyOrder(tuple(new NodeId("n1"), down), tuple(new NodeId("n2"), down));
    }

    @Test
    void countsTheNodesThatHaveNotSeenAJoin() {
        try (var ring = ring()) {
            Rings.add(ring, "n4").bootstrap();
            ring.runFor(Duration.ofSeconds(40));
        }

        var counts = events.stream()
                .filter(RunEvent.GossipSpread.class::isInstance)
                .map(event -> ((RunEvent.GossipSpread) event).unaware())
                .toList();
        assertThat(counts).startsWith(3L).endsWith(0L);
    }
}
