package io.ringsim.membership;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.Done;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.stream.javadsl.Sink;
import com.typesafe.config.ConfigFactory;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingEvent;
import io.ringsim.runtime.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("agent")
class RingMembershipTest {
    private static final NodeId A = new NodeId("a");
    private static final String CLUSTER = """
            akka.actor.provider = cluster
            akka.loglevel = ERROR
            akka.cluster.seed-nodes = ["akka://app@10.0.0.1:25520"]
            """;

    private final Simulation simulation = Simulation.seeded(Long.getLong("ringsim.seed", 1));
    private final List<ActorSystem<Void>> systems = new ArrayList<>();

    @AfterEach
    void close() {
        systems.stream().filter(simulation::isRunning).forEach(simulation::crash);
        simulation.close();
        assertThat(simulation.failures()).isEmpty();
    }

    @Test
    void aLocalSystemHasARingAndASubscriberStartsWithItsState() {
        var members = start("ringsim.membership.rack = r7");
        assertThat(members.ring().replicas("alice", 3)).isEmpty();
        members.join("a", 16);
        members.join("b", 4);
        await(members.join("a", 16));
        var events = eventsOf(0);

        assertThat(members.ring().replicas("alice", 3)).containsExactlyInAnyOrder("a", "b");
        assertThat(members.ring().tokenRing().tokensOf(A)).hasSize(16);
        assertThat(members.ring().tokenRing().location(A)).isEqualTo(new Location("dc1", "r7"));
        await(members.leave("a"));
        simulation.runFor(ofSeconds(1));
        assertThat(events).containsExactly("NodeJoined a", "NodeUp a", "NodeJoined b", "NodeUp b", "NodeLeft a");
    }

    @Test
    void invalidRequestsAreRejectedWithARemedy() {
        var members = start("");
        members.join("a", 16);

        assertFails(members.join("a", 8), "with 16 tokens in dc1:r1; call leave first");
        assertFails(members.leave("b"), "the local nodes are [a]");
        assertFails(members.remove("b"), "not in the ring [a UP]");
        assertFails(members.remove("a"), "it is up");
        assertThatThrownBy(() -> members.join("b", 0)).hasMessageContaining("use 1 to 1536");
        assertThatThrownBy(() -> start("ringsim.membership.rak = r2")).hasMessageContaining("ringsim.membership.rak");
    }

    @Test
    void aSlowSubscriberReceivesTheNetChange() {
        var members = start("");
        var events = new ArrayList<RingEvent>();
        members.events().initialDelay(ofSeconds(60)).runForeach(events::add, systems.get(0));

        for (int round = 0; round < 50; round++) {
            members.join("b", 1);
            await(members.leave("b"));
        }
        members.join("a", 1);
        simulation.runFor(ofSeconds(61));

        assertThat(events).containsExactly(new RingEvent.NodeJoined(A), new RingEvent.NodeUp(A));
    }

    @Test
    void ofTwoConcurrentJoinsOneGetsTheNameUntilItLeaves() {
        var members = List.of(start(CLUSTER), start(CLUSTER));
        await(members.get(1).ready());

        var joins = members.stream()
                .map(one -> one.join("a", 4).toCompletableFuture())
                .toList();
        simulation.runFor(ofSeconds(1));

        int loser = joins.get(0).isCompletedExceptionally() ? 0 : 1;
        assertThat(joins.get(1 - loser)).isCompleted();
        assertFails(joins.get(loser), "is up on " + systems.get(1 - loser).address());
        assertFails(members.get(loser).leave("a"), "call leave there");
        await(members.get(1 - loser).leave("a"));
        await(members.get(loser).join("a", 4));
    }

    @Test
    void aNodeIsDownAfterAShutdownAndReturnsElsewhereWithItsTokens() {
        var observer = start(CLUSTER);
        var first = start(CLUSTER);
        await(first.join("a", 16));
        var tokens = first.ring().tokenRing().tokensOf(A);
        var events = eventsOf(0);
        var lastEvent = first.events().runWith(Sink.last(), systems.get(1));

        simulation.stop(systems.get(1));
        assertThat(await(lastEvent)).isEqualTo(new RingEvent.NodeDown(A));
        assertFails(first.join("b", 1), "has stopped");
        await(start(CLUSTER).join("a", 16));
        simulation.runFor(ofSeconds(1));

        assertThat(events).containsExactly("NodeJoined a", "NodeUp a", "NodeDown a", "NodeUp a");
        assertThat(observer.ring().tokenRing().tokensOf(A)).isEqualTo(tokens);
        assertThat(observer.ring().hostOf("a")).contains(systems.get(2).address());
    }

    @Test
    void afterAPartitionARemovedNodeReturnsAndATakeoverStands() {
        var left = start(CLUSTER);
        var right = start(CLUSTER);
        right.join("a", 4);
        await(right.join("b", 4));
        simulation.network().partition("10.0.0.1", "10.0.0.2");
        await(right.join("c", 4));
        simulation.runFor(ofSeconds(10));

        await(left.remove("b"));
        await(left.join("a", 4));
        assertThat(left.ring()).hasToString("[a UP]");
        var events = eventsOf(1);
        simulation.network().heal();
        simulation.runFor(ofSeconds(30));

        assertThat(List.of(left.ring(), right.ring())).allSatisfy(ring -> {
            assertThat(ring).hasToString("[a UP, b UP, c UP]");
            assertThat(ring.hostOf("a")).contains(systems.get(0).address());
        });
        assertThat(events).containsSubsequence("NodeDown a", "NodeUp a");
    }

    @Test
    void aJoinWaitsForTheClusterAndFailsAtShutdown() {
        var join = start("akka.actor.provider = cluster").join("a", 4);
        simulation.runFor(ofSeconds(11));
        assertThat(join).isNotDone();

        simulation.stop(systems.get(0));

        assertFails(join, "has stopped");
    }

    private RingMembership start(String config) {
        ActorSystem<Void> system = simulation.start(
                "app", Behaviors.empty(), ConfigFactory.parseString(config).withFallback(ConfigFactory.load()));
        systems.add(system);
        return RingMembership.get(system);
    }

    private List<String> eventsOf(int index) {
        var events = new ArrayList<String>();
        var system = systems.get(index);
        RingMembership.get(system)
                .events()
                .runForeach(event -> events.add(event.getClass().getSimpleName() + " " + event.node()), system);
        simulation.runFor(ofSeconds(1));
        return events;
    }

    private <T> T await(CompletionStage<T> stage) {
        return simulation.await(stage, ofSeconds(30));
    }

    private void assertFails(CompletionStage<Done> stage, String reason) {
        assertThatThrownBy(() -> await(stage)).hasMessageContaining(reason);
    }
}
