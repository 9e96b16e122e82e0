package io.ringsim.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.stream.javadsl.Sink;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingEvent;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SnapshotFeedTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");

    private final ActorTestKit kit = ActorTestKit.create();
    private final SnapshotFeed<List<NodeId>> feed = new SnapshotFeed<>(List.of(), SnapshotFeedTest::joinedSince);

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void aSlowSubscriberReceivesTheNetChangeAndCompletesWhenTheFeedCloses() {
        feed.publish(List.of(A));

        var events = feed.events()
                .map(event -> {
                    // These changes happen while the subscriber is busy with its first event.
                    if (event.node().equals(A)) {
                        feed.publish(List.of(A, B));
                        feed.publish(List.of(A, C));
                        feed.close();
                    }
                    return event;
                })
                .runWith(Sink.seq(), kit.system());

        assertThat(events.toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join())
                .containsExactly(new RingEvent.NodeJoined(A), new RingEvent.NodeJoined(C));
    }

    private static List<RingEvent> joinedSince(List<NodeId> newer, List<NodeId> older) {
        return newer.stream()
                .filter(node -> !older.contains(node))
                .<RingEvent>map(RingEvent.NodeJoined::new)
                .toList();
    }
}
