package io.ringsim.gossip.cluster;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.DeadLetter;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import com.typesafe.config.ConfigFactory;
import io.ringsim.gossip.RecordedMembershipEvents;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.runtime.Simulation;
import io.ringsim.spi.Membership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the layer in a simulated application cluster without downing, whose own replicator is unusable. */
@Tag("agent")
@Tag("full")
class GuestLayerTest {
    private static final ClusterLayerSettings STORE =
            ClusterLayerSettings.defaults().withRole("store");

    private record Do(Consumer<ActorContext<Do>> work) {}

    private final Simulation simulation = Simulation.seeded(1);
    private final List<DeadLetter> deadLetters = new ArrayList<>();
    private final List<ActorSystem<Do>> started = new ArrayList<>();
    private int generation;

    /** A layer with one node, under a parent with a generated name. */
    private final class Guest {
        private final ActorSystem<Do> host;
        private final RecordedMembershipEvents events;
        private final CompletableFuture<ActorRef<?>> parent = new CompletableFuture<>();
        private final CompletableFuture<List<String>> discovered = new CompletableFuture<>();

        Guest(ActorSystem<Do> host, String name, ClusterLayerSettings settings) {
            this.host = host;
            var node = new NodeId(name);
            events = new RecordedMembershipEvents(node);
            var behavior = Behaviors.<Membership.Event>setup(context -> {
                var layer = ClusterLayer.create(context, settings);
                var recorder = context.spawnAnonymous(events.behavior());
                var member = context.spawnAnonymous(layer.member(node, new Location("dc1", "r1"), ++generation, ""));
                member.tell(new Membership.Start(context.getSelf(), true));
                return Behaviors.receiveMessage(event -> {
                    recorder.tell(event);
                    if (event instanceof Membership.DiscoveryCompleted) {
                        discovered.complete(layer.endpoints().stream()
                                .map(known -> known.node().value())
                                .sorted()
                                .toList());
                        member.tell(new Membership.Announce(
                                Status.NORMAL, List.of(new Token.LongToken(name.hashCode())), List.of()));
                    }
                    return Behaviors.same();
                });
            });
            host.tell(new Do(context -> parent.complete(context.spawnAnonymous(behavior))));
        }

        List<String> discovers() {
            var nodes = simulation.await(discovered, Duration.ofMillis(500));
            simulation.runFor(ofSeconds(1));
            return nodes;
        }

        void stop() {
            host.tell(new Do(context -> context.stop(parent.join())));
        }
    }

    @AfterEach
    void close() {
        started.stream().filter(simulation::isRunning).forEach(simulation::crash);
        simulation.close();
        assertThat(simulation.failures()).isEmpty();
    }

    @Test
    void membersWithoutALayerDelayNothingAndReceiveNoDeadLetters() {
        var hosts = members("web", "store", "store", "store", "store", "store");
        deadLetters.clear();
        var a = new Guest(hosts.get(5), "a", STORE);
        assertThat(a.discovers()).isEmpty();

        var b = new Guest(hosts.get(4), "b", STORE);

        assertThat(b.discovers()).containsExactly("a");
        assertThat(a.events.up()).containsExactly("b");
        simulation.runFor(ofSeconds(10));
        assertThat(deadLetters).isEmpty();
        assertThatThrownBy(() -> DistributedDataReplication.requireRole(hosts.get(0), "store"))
                .hasMessageContaining("akka.cluster.roles");
    }

    @Test
    void aLayerRestartsTenTimesWithoutAccumulatingActors() {
        var hosts = members("store", "store");
        var a = new Guest(hosts.get(0), "a", STORE);
        var b = new Guest(hosts.get(1), "b", STORE);
        simulation.runFor(ofSeconds(5));
        int actors = actorsOf(hosts.get(1));

        for (int round = 0; round < 10; round++) {
            b.stop();
            if (round % 2 == 0) {
                simulation.runFor(ofSeconds(1));
                assertThat(a.events.up()).isEmpty();
            }
            b = new Guest(hosts.get(1), "b", STORE);
            assertThat(b.discovers()).containsExactly("a", "b");
            assertThat(a.events.up()).containsExactly("b");
        }

        simulation.runFor(ofSeconds(5));
        assertThat(actorsOf(hosts.get(1))).isEqualTo(actors);
        assertThat(a.events.violations()).isEmpty();
    }

    @Test
    void layersThatStopOrStartDuringAPartitionAreNoticedWhenItHeals() {
        var hosts = members("store", "store", "store");
        var a = new Guest(hosts.get(0), "a", STORE);
        var b = new Guest(hosts.get(1), "b", STORE);
        b.discovers();
        simulation.network().partition(List.of("10.0.0.1"), List.of("10.0.0.2", "10.0.0.3"));

        b.stop();
        var c = new Guest(hosts.get(2), "c", STORE);
        simulation.runFor(ofSeconds(20));
        assertThat(c.discovered).isDone();
        simulation.network().heal();
        simulation.runFor(ofSeconds(20));

        assertThat(a.events.up()).containsExactly("c");
        assertThat(c.events.up()).containsExactly("a");
    }

    @Test
    void weaklyUpMembersTakePartWhileAnotherIsUnreachable() {
        simulation.crash(members("web", "store").get(1));
        var late = members("store", "store");
        simulation.runFor(ofSeconds(10));
        assertThat(Cluster.get(late.get(0)).selfMember().status()).isEqualTo(MemberStatus.weaklyUp());

        new Guest(late.get(0), "a", STORE).discovers();

        assertThat(new Guest(late.get(1), "b", STORE).discovers()).containsExactly("a");
    }

    private int actorsOf(ActorSystem<?> host) {
        var system = (akka.actor.ExtendedActorSystem) Adapter.toClassic(host);
        return Stream.of(system.guardian(), system.systemGuardian())
                .mapToInt(guardian ->
                        simulation.descendants(Adapter.toTyped(guardian)).size())
                .sum();
    }

    private List<ActorSystem<Do>> members(String... roles) {
        var hosts = Stream.of(roles).map(this::member).toList();
        started.addAll(hosts);
        simulation.runFor(ofSeconds(12));
        return hosts;
    }

    private ActorSystem<Do> member(String role) {
        var config = ConfigFactory.parseString("""
                akka.actor.provider = cluster
                akka.loglevel = ERROR
                akka.cluster.seed-nodes = ["akka://app@10.0.0.1:25520"]
                akka.cluster.roles = [%s]
                akka.cluster.distributed-data { role = other, durable.keys = ["*"], gossip-interval = 1h }
                """.formatted(role));
        var guardian = Behaviors.<Do>setup(context -> {
            var listener = context.messageAdapter(DeadLetter.class, letter -> new Do(any -> deadLetters.add(letter)));
            context.getSystem().eventStream().tell(new EventStream.Subscribe<>(DeadLetter.class, listener));
            return Behaviors.receiveMessage(task -> {
                task.work().accept(context);
                return Behaviors.same();
            });
        });
        return simulation.start("app", guardian, config.withFallback(ConfigFactory.load()));
    }
}
