package io.ringsim.bench.membership;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.bench.harness.Quiet;
import io.ringsim.gossip.cassandra.Gossip;
import io.ringsim.gossip.cassandra.GossipSettings;
import io.ringsim.network.simulated.LinkSet;
import io.ringsim.network.simulated.NetworkSettings;
import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.runtime.Simulation;
import io.ringsim.spi.Membership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** A simulated ring whose nodes only gossip. It records when each node learns of a change or a crash. */
final class GossipRing implements AutoCloseable {
    /** The number of members under each parent actor, which keeps the set of children of any one actor small. */
    private static final int CHILDREN_PER_PARENT = 1_000;

    private static final Location LOCATION = new Location("dc1", "r1");

    private static final NodeId NO_NODE = node(-1);

    private final Simulation simulation;
    private final SimulatedNetwork network;
    private final Gossip gossip;
    private final SortedMap<Integer, ActorRef<Membership.Command>> members = new TreeMap<>();
    private final ActorSystem<Integer> system;
    private final int nodeCount;
    private final NodeId victim;

    /** The virtual time, in nanoseconds, at which each node first learned of the event being measured. */
    private final SortedMap<Integer, Long> observedAt = new TreeMap<>();

    /** The nodes that currently mark the victim down, whether or not it has crashed. */
    private final BitSet convictedBy = new BitSet();

    /** The node whose change is being measured, or {@link #NO_NODE}. */
    private NodeId changedNode = NO_NODE;

    private boolean isVictimDead;
    private long announcedLoad = 1;
    private long falsePositives;

    /** Creates a ring of at least five nodes, three of which are seed nodes. */
    GossipRing(int nodeCount, long seed) {
        this.nodeCount = nodeCount;
        this.victim = node(victimIndex());
        simulation = Simulation.seeded(seed);
        network = new SimulatedNetwork(
                simulation.clock(), simulation.events(), simulation.randomness(), NetworkSettings.defaults());
        gossip = Gossip.of(simulation, network, GossipSettings.profile41(List.of(node(0), node(1), node(2))));
        var ring = new ArrayList<Endpoint>();
        for (int i = 0; i < nodeCount; i++) {
            List<Token> token = List.of(new Token.LongToken(i));
            ring.add(new Endpoint(
                    node(i),
                    LOCATION,
                    /* generation= */ 1,
                    /* version= */ 1,
                    Status.NORMAL,
                    token,
                    List.of(),
                    "schema",
                    /* load= */ 0));
        }
        gossip.preload(ring);
        system = simulation.start("gossip", guardian(), Quiet.CONFIG);
        simulation.runFor(Duration.ZERO);
    }

    private static NodeId node(int index) {
        return new NodeId("n" + index);
    }

    /** Returns the index of the node that crashes, which is not a seed node. */
    private int victimIndex() {
        return nodeCount - 1;
    }

    private ActorRef<Membership.Command> member(int index) {
        return Objects.requireNonNull(members.get(index));
    }

    /** Returns the guardian behavior, which stops the member whose index it receives. */
    private Behavior<Integer> guardian() {
        return Behaviors.setup(context -> {
            var parents = new ArrayList<ActorRef<Integer>>();
            for (int i = 0; i < nodeCount; i += CHILDREN_PER_PARENT) {
                parents.add(context.spawn(parent(i, Math.min(nodeCount, i + CHILDREN_PER_PARENT)), "parent-" + i));
            }
            return Behaviors.receiveMessage(index -> {
                parents.get(index / CHILDREN_PER_PARENT).tell(index);
                return Behaviors.same();
            });
        });
    }

    private Behavior<Integer> parent(int from, int to) {
        return Behaviors.setup(context -> {
            for (int i = from; i < to; i++) {
                spawnMember(context, i);
            }
            return Behaviors.receiveMessage(index -> {
                context.stop(member(index));
                return Behaviors.same();
            });
        });
    }

    private void spawnMember(ActorContext<Integer> context, int index) {
        Behavior<Membership.Event> observer = Behaviors.receiveMessage(event -> {
            onEvent(index, event);
            return Behaviors.same();
        });
        var listener = context.spawn(observer, "hears-" + index);
        var member = context.spawn(gossip.member(node(index), LOCATION, 1, "schema"), "g-" + index);
        members.put(index, member);
        member.tell(new Membership.Start(listener, /* isNewcomer= */ true));
    }

    private void onEvent(int observer, Membership.Event event) {
        if (event instanceof Membership.EndpointsChanged update) {
            if (update.endpoints().stream()
                    .anyMatch(endpoint -> endpoint.node().equals(changedNode) && endpoint.load() == announcedLoad)) {
                recordObservation(observer);
            }
        } else if (event instanceof Membership.PeersDown down) {
            down.peers().forEach(peer -> onMarkedDown(observer, peer));
        } else if (event instanceof Membership.PeersUp up && up.peers().contains(victim)) {
            convictedBy.clear(observer);
        }
    }

    private void onMarkedDown(int observer, NodeId peer) {
        if (peer.equals(victim)) {
            convictedBy.set(observer);
        }
        if (peer.equals(victim) && isVictimDead) {
            recordObservation(observer);
        } else {
            falsePositives++;
        }
    }

    private void recordObservation(int observer) {
        observedAt.putIfAbsent(observer, simulation.now().toNanos());
    }

    void run(Duration time) {
        simulation.runFor(time);
    }

    /** Drops the given fraction of all messages from now on. */
    void dropMessages(double share) {
        network.impair(LinkSet.all(), share, /* duplication= */ 0, /* reordering= */ 0);
    }

    /**
     * Changes the load of one node, and waits for gossip to propagate the change.
     *
     * @param index the index of the node
     * @return the seconds until each other node learned of the change; nodes that did not learn of it in time are
     *     omitted
     */
    List<Double> change(int index, Duration timeout) {
        observedAt.clear();
        changedNode = node(index);
        announcedLoad++;
        member(index).tell(new Membership.AnnounceLoad(announcedLoad));
        List<Double> delays = awaitDelays(nodeCount, timeout);
        // The first observer is the changed node itself.
        return delays.subList(1, delays.size());
    }

    /** Crashes the victim. Returns the seconds until each node that considered it alive convicted it. */
    List<Double> crash(Duration timeout) {
        observedAt.clear();
        changedNode = NO_NODE;
        isVictimDead = true;
        network.detach(victim);
        system.tell(victimIndex());
        return awaitDelays(nodeCount - 1 - convictedBy.cardinality(), timeout);
    }

    private List<Double> awaitDelays(int expected, Duration timeout) {
        long startNanos = simulation.now().toNanos();
        simulation.runUntil(() -> observedAt.size() >= expected, timeout);
        return observedAt.values().stream()
                .map(observedNanos -> (observedNanos - startNanos) / 1e9)
                .sorted()
                .toList();
    }

    /** Returns how many times a live node has been marked down so far. */
    long falsePositives() {
        return falsePositives;
    }

    long bytesSent() {
        return network.traffic().total().values().stream()
                .mapToLong(amount -> amount.bytes())
                .sum();
    }

    @Override
    public void close() {
        simulation.leave();
    }
}
