package io.ringsim.sim;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.data.Amounts;
import io.ringsim.gossip.GossipState;
import io.ringsim.gossip.SimulatedMembershipLayer;
import io.ringsim.gossip.cassandra.Gossip;
import io.ringsim.gossip.cassandra.PacketCodec;
import io.ringsim.gossip.cassandra.WireFormat;
import io.ringsim.gossip.simulated.SimulatedClusterLayer;
import io.ringsim.network.Network;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.node.Launch;
import io.ringsim.node.Node;
import io.ringsim.node.Subsystems;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Simulation;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Membership;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.streaming.SessionStep;
import io.ringsim.streaming.Streamer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Creates and connects the subsystems of a simulated node. This is the only class that knows all their implementations.
 */
final class Wiring implements Subsystems {
    /** The two subsystems of a running node that are checked for resource leaks. */
    record Holders(ActorRef<LocalStore.Command> store, ActorRef<RangeStreamer.Command> streamer) {}

    private final RingSettings settings;
    private final SimulatedMembershipLayer memberships;
    private final SimulatedNetwork network;
    private final Function<NodeId, SimulatedNode> nodes;
    private final SortedMap<NodeId, Holders> running = new TreeMap<>();
    private final SortedMap<NodeId, Supplier<Node.State>> states = new TreeMap<>();
    private final List<NodeId> seeds;

    /** The observers of the stream sessions of all nodes. */
    final List<Consumer<SessionStep>> sessionObservers = new ArrayList<>();

    /**
     * Creates the wiring for one simulation.
     *
     * @param seeds the seed nodes, used unless the settings specify others
     * @param ended is notified of each node whose membership layer terminated and that must be restarted
     */
    Wiring(
            RingSettings settings,
            List<NodeId> seeds,
            Simulation simulation,
            SimulatedNetwork network,
            Function<NodeId, SimulatedNode> nodes,
            Consumer<NodeId> ended) {
        this.settings = settings;
        this.memberships = memberships(settings, seeds, simulation, network, ended);
        this.network = network;
        this.nodes = nodes;
        var configured = switch (settings.membership()) {
            case CLUSTER -> settings.cluster().contactPoints();
            case AKKA_CLUSTER -> seeds;
            case GOSSIP -> settings.gossip().seeds();
        };
        this.seeds = configured.isEmpty() ? seeds : configured;
        if (settings.gossip().rules().wire() == WireFormat.V0_6) {
            network.serializeWith(
                    memberships instanceof Gossip gossip ? gossip.packetCodec() : PacketCodec.withoutGossip());
        }
    }

    private static SimulatedMembershipLayer memberships(
            RingSettings settings,
            List<NodeId> seeds,
            Simulation simulation,
            SimulatedNetwork network,
            Consumer<NodeId> ended) {
        return switch (settings.membership()) {
            case CLUSTER -> {
                var cluster = settings.cluster();
                boolean isOpen = cluster.contactPoints().isEmpty();
                yield SimulatedClusterLayer.of(
                        simulation, network, isOpen ? cluster.withContactPoints(seeds) : cluster);
            }
            case AKKA_CLUSTER -> new AkkaClusterLayer(simulation, network, seeds, ended);
            case GOSSIP -> {
                var gossip = settings.gossip();
                yield Gossip.of(simulation, network, gossip.seeds().isEmpty() ? gossip.withSeeds(seeds) : gossip);
            }
        };
    }

    /** Initializes the membership layer with members that already know each other. */
    void know(Collection<Endpoint> members) {
        memberships.preload(members);
    }

    /** Returns whether the initial members must form a cluster before the ring is usable. */
    boolean hasToForm() {
        return memberships.needsClusterFormation();
    }

    /** Pauses the parts of a node's membership that run outside its actor, and returns the action that resumes them. */
    Runnable pause(NodeId node) {
        return memberships.pause(node);
    }

    Object decode(WireMessage message) {
        return memberships.decode(message);
    }

    @Override
    public Network network() {
        return network;
    }

    @Override
    public Launch launch(ActorContext<?> node, NodeId self) {
        var machine = nodes.apply(self);
        boolean isGossip = settings.membership() == MembershipKind.GOSSIP;
        var protocol = isGossip
                ? "a round every " + Amounts.duration(settings.gossip().interval())
                : "the cluster layer replaces gossip";
        return new Launch(
                machine.startupLog(),
                isGossip ? Optional.of(settings.gossip().clusterName()) : Optional.empty(),
                machine.tokens(),
                machine.tokenOrigin(),
                seeds.contains(self),
                true, // a scenario turns it off for a single step, whose request is then a Join
                "attached to the simulated network",
                protocol + "; seeds " + seeds.stream().map(NodeId::value).collect(Collectors.joining(" ")),
                () -> "skipped: a simulated node has no garbage collector");
    }

    @Override
    public void expose(NodeId self, Supplier<Node.State> state) {
        states.put(self, state);
    }

    /** Returns the state of a node, or empty unless its process has loaded it. */
    Optional<Node.State> stateOf(NodeId node) {
        return Optional.ofNullable(states.get(node)).map(Supplier::get);
    }

    List<GossipState> gossipStates(NodeId node) {
        return memberships.statesKnownBy(node);
    }

    @Override
    public ActorRef<LocalStore.Command> store(ActorContext<?> node, NodeId self) {
        var machine = nodes.apply(self);
        return node.spawn(machine.cpu().running(machine.disk().store(machine.startupLog())), "store");
    }

    @Override
    public ActorRef<Membership.Command> membership(ActorContext<?> node, Self self) {
        return node.spawn(
                memberships.member(self.node(), self.location(), self.record().generation(), self.schema()),
                "membership");
    }

    @Override
    public ActorRef<RangeStreamer.Command> streamer(
            ActorContext<?> node,
            Self self,
            ActorRef<LocalStore.Command> store,
            ActorRef<? super RangeStreamer.Event> watcher) {
        var here = self.location().datacenter();
        var setup = new Streamer.Setup(
                self.node(),
                settings.streaming(),
                network,
                store,
                peer -> !nodes.apply(peer).location().datacenter().equals(here),
                watcher);
        var streamer = node.spawn(
                Streamer.create(setup, step -> sessionObservers.forEach(observer -> observer.accept(step))),
                "streamer");
        running.put(self.node(), new Holders(store, streamer));
        return streamer;
    }

    void crashed(NodeId node) {
        running.remove(node);
        states.remove(node);
    }

    SortedMap<NodeId, Holders> running() {
        return Collections.unmodifiableSortedMap(running);
    }
}
