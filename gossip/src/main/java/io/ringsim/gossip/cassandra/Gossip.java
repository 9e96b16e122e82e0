package io.ringsim.gossip.cassandra;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.gossip.GossipState;
import io.ringsim.gossip.SimulatedMembershipLayer;
import io.ringsim.network.Network;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.Route;
import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.EventQueue;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.Simulation;
import io.ringsim.spi.Membership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Cassandra's gossip protocol for one simulated ring. {@link #member} creates the {@link Gossiper} of a node. This object
 * stores each endpoint state once for all gossipers, and provides their clock, network and random number generators. It
 * is not thread-safe; real actor systems use {@code ClusterLayer}.
 */
public final class Gossip implements SimulatedMembershipLayer {
    /** An already converged ring: its members, and the state versions that all of them start with. */
    record PreloadedRing(
            SortedMap<NodeId, Integer> generations, BitSet numbers, List<Endpoint> endpoints, Digests digests) {
        static final PreloadedRing EMPTY = new PreloadedRing(new TreeMap<>(), new BitSet(), List.of(), Digests.NONE);
    }

    private final Clock clock;
    private final EventQueue events;
    private final SimulatedNetwork network;
    private final Randomness randomness;
    private final GossipSettings settings;
    private final Directory directory = new Directory();
    private final Exchange exchange;
    private final SortedMap<NodeId, Generation> runningGenerations = new TreeMap<>();
    private final SortedMap<NodeId, PeerVersions> views = new TreeMap<>();
    private final QuietRounds quietRounds;
    private PreloadedRing preloadedRing = PreloadedRing.EMPTY;

    private Gossip(Simulation simulation, SimulatedNetwork network, GossipSettings settings) {
        this.clock = simulation.clock();
        this.events = simulation.events();
        this.network = network;
        this.randomness = simulation.randomness().fork("gossip");
        this.settings = settings;
        this.exchange = new Exchange(directory, settings.rules().wire());
        this.quietRounds = new QuietRounds(this, network, events, settings);
    }

    public static Gossip of(Simulation simulation, SimulatedNetwork network, GossipSettings settings) {
        return new Gossip(simulation, network, settings);
    }

    @Override
    public void preload(Collection<Endpoint> endpoints) {
        var generations = new TreeMap<>(preloadedRing.generations());
        var numbers = (BitSet) preloadedRing.numbers().clone();
        var ringEndpoints = new ArrayList<>(preloadedRing.endpoints());
        for (var endpoint : endpoints) {
            var incarnation = directory.beginGeneration(endpoint.node(), endpoint.generation(), epochSeconds());
            var self = new LocalState(incarnation, endpoint, settings.rules(), settings.timeouts());
            self.addInitialStates();
            self.announce(endpoint, epochMillis());
            incarnation.advanceHeartbeat(1);
            directory.onStateChanged(incarnation);
            generations.put(endpoint.node(), endpoint.generation());
            numbers.set(incarnation.number);
            ringEndpoints.add(self.endpoint());
        }
        var codes = new int[directory.capacity()];
        numbers.stream().forEach(number -> codes[number] = directory.heartbeatOnlyFrom()[number]);
        preloadedRing = new PreloadedRing(generations, numbers, List.copyOf(ringEndpoints), new Digests(codes));
    }

    @Override
    public Behavior<Membership.Command> member(NodeId node, Location location, int generation, String schema) {
        return member(node, location, generation, schema, settings);
    }

    /** Returns the membership behavior of a node that has its own gossip settings. */
    public Behavior<Membership.Command> member(
            NodeId node, Location location, int generation, String schema, GossipSettings nodeSettings) {
        return Behaviors.transformMessages(
                Membership.Command.class,
                Gossiper.create(this, nodeSettings, node, location, generation, schema),
                builder -> builder.match(Membership.Command.class, Gossiper.LocalCommand::new));
    }

    /**
     * Allows the ring to skip gossip rounds that would only advance heartbeats, once the given delay has passed.
     * Skipping does not affect how long a change takes to spread or a fault to be detected; see {@link QuietRounds}.
     * Call this at most once. By default, every round runs.
     */
    public void skipQuietRoundsAfter(Duration delay) {
        quietRounds.allowAfter(delay);
    }

    QuietRounds quietRounds() {
        return quietRounds;
    }

    /** Returns whether a generation takes part in gossip: it has finished its shadow round, and has not stopped. */
    boolean isRunning(Generation incarnation) {
        return incarnation.equals(runningGenerations.get(incarnation.node));
    }

    void addView(NodeId node, PeerVersions view) {
        views.put(node, view);
    }

    void removeView(NodeId node, PeerVersions view) {
        views.remove(node, view);
    }

    @Override
    public List<GossipState> statesKnownBy(NodeId node) {
        var view = views.get(node);
        return view == null
                ? List.of()
                : EndpointStateMap.of(view, directory, settings.rules().wire());
    }

    void onStarted(Generation incarnation) {
        runningGenerations.put(incarnation.node, incarnation);
    }

    void onStopped(Generation incarnation) {
        runningGenerations.remove(incarnation.node, incarnation);
    }

    @Override
    public Object decode(WireMessage message) {
        var decoded = DecodedGossip.of(message, directory, settings.rules().wire());
        return decoded.isPresent() ? decoded.get() : message;
    }

    /** Returns a new codec for the packets of Cassandra 0.6, which can serialize this ring's gossip. */
    public PacketCodec packetCodec() {
        return new PacketCodec(directory);
    }

    Directory directory() {
        return directory;
    }

    Exchange exchange() {
        return exchange;
    }

    Network network() {
        return network;
    }

    Randomness forkRandom(String name) {
        return randomness.fork(name);
    }

    /** Returns the preloaded ring, if this generation of the node belongs to it. */
    Optional<PreloadedRing> preloadedRing(NodeId node, int generation) {
        var preloadedGeneration = preloadedRing.generations().get(node);
        return preloadedGeneration != null && preloadedGeneration == generation
                ? Optional.of(preloadedRing)
                : Optional.empty();
    }

    long nanos() {
        return clock.nanos();
    }

    /**
     * Returns the monotonic time in milliseconds. It wraps around after 24 days, so only differences are meaningful.
     */
    int millis() {
        return (int) (clock.nanos() / 1_000_000);
    }

    long epochSeconds() {
        return clock.instant().getEpochSecond();
    }

    long epochMillis() {
        return clock.instant().toEpochMilli();
    }

    /**
     * Simulates an Echo round trip by computing its latency, without scheduling events or sending actor messages.
     *
     * @return the nanoseconds until the reply arrives, or {@link Route#LOST}
     */
    long simulateEcho(NodeId from, NodeId to) {
        int bytes = settings.rules().wire().envelopeBytes();
        long outboundNanos = network.probe(from, to, GossipMessage.CHANNEL, new GossipMessage.Echo(bytes));
        if (outboundNanos == Route.LOST || !runningGenerations.containsKey(to)) {
            return Route.LOST;
        }
        long inboundNanos = network.probe(to, from, GossipMessage.CHANNEL, new GossipMessage.EchoReply(bytes));
        return inboundNanos == Route.LOST ? Route.LOST : outboundNanos + inboundNanos;
    }

    void schedule(long delayNanos, Runnable task) {
        events.schedule(delayNanos, task);
    }
}
