package io.ringsim.gossip.simulated;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.gossip.AnnouncedState;
import io.ringsim.gossip.MembershipTable;
import io.ringsim.gossip.SimulatedMembershipLayer;
import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.runtime.EventQueue;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.VirtualClock;
import io.ringsim.spi.Membership;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Membership} implementation that models Akka Cluster with Distributed Data for large simulated rings. There
 * is one instance per simulation; {@link #member} creates the behavior for one node.
 *
 * <p>Each node has its own view. It propagates its announcements to a few peers per delta tick, and their listeners are
 * notified at the next notify tick. At every gossip interval a node compares digests with a random peer, which repairs
 * updates missed through message loss, partitions or a late start.
 *
 * <p>By default each node monitors the next nine nodes of a heartbeat ring with a phi accrual failure detector, and its
 * observations spread like any other state. A node that receives such a report probes the peer, and marks it down only if
 * it gets no reply either. The higher generation wins, then the higher version. A stale state never
 * brings back an evicted node (a failed bootstrap, or a node whose LEFT state expired).
 *
 * <p>Heartbeats, and gossip between nodes with equal views, need no actor messages. While they cannot change anything,
 * their ticks are skipped altogether; see {@link StaggeredTimer}.
 */
public final class SimulatedClusterLayer implements SimulatedMembershipLayer {
    /** The number of random indexes that {@link #randomPeer} tries before it falls back to a search of the members. */
    private static final int MAX_RANDOM_PICKS = 32;

    private final VirtualClock clock;
    private final Randomness randomness;
    private final SimulatedNetwork network;
    private final ClusterSettings settings;

    private final Map<NodeId, Integer> numbers = new TreeMap<>();
    private final List<NodeId> nodes = new ArrayList<>();
    /** The state of each node by index, or null for a node that is not running. */
    private final List<@Nullable MemberState> runningMembers = new ArrayList<>();

    private final HeartbeatRing heartbeatRing = new HeartbeatRing();

    private final Heartbeats heartbeats;
    private final StaggeredTimer<MemberState> heartbeatTicks;
    private final StaggeredTimer<MemberState> gossipTicks;

    private MembershipTable preloadedTable = MembershipTable.EMPTY;
    private List<AnnouncedState> preloadedNonNormalStates = List.of();
    private final SharedViews views = new SharedViews();

    public SimulatedClusterLayer(
            VirtualClock clock,
            EventQueue events,
            Randomness randomness,
            SimulatedNetwork network,
            ClusterSettings settings) {
        this.clock = clock;
        this.randomness = randomness.fork("cluster");
        this.network = network;
        this.settings = settings;
        this.heartbeats = new Heartbeats(this, network, settings.failureDetection());
        this.heartbeatTicks = new StaggeredTimer<>(
                clock, events, settings.failureDetection().interval(), heartbeats::tick, heartbeats::applySkippedTicks);
        this.gossipTicks =
                new StaggeredTimer<>(clock, events, settings.gossipInterval(), this::runGossipTick, this::countDigests);
        network.onRouteChange(this::resumeTicks);
        network.traffic().addCollector(heartbeatTicks::catchUp);
        network.traffic().addCollector(gossipTicks::catchUp);
    }

    public static SimulatedClusterLayer of(Simulation simulation, SimulatedNetwork network, ClusterSettings settings) {
        return new SimulatedClusterLayer(
                simulation.clock(), simulation.events(), simulation.randomness(), network, settings);
    }

    @Override
    public void preload(Collection<Endpoint> endpoints) {
        preloadedTable = preloadedTable.withStates(endpoints.stream()
                .map(endpoint -> new AnnouncedState(
                        getOrAssignNumber(endpoint.node()), endpoint, endpoint.version(), List.of(), Long.MAX_VALUE))
                .toList());
        preloadedNonNormalStates = preloadedTable.states().stream()
                .filter(state -> state.endpoint().status() != Status.NORMAL)
                .toList();
    }

    @Override
    public Behavior<Membership.Command> member(NodeId node, Location location, int generation, String schema) {
        return Behaviors.transformMessages(
                Membership.Command.class,
                Member.create(this, node, location, generation, schema),
                builder -> builder.match(Membership.Command.class, Member.LocalCommand::new));
    }

    ClusterSettings settings() {
        return settings;
    }

    SimulatedNetwork network() {
        return network;
    }

    void send(MemberState from, NodeId to, ClusterMessage message) {
        network.send(from.node, to, ClusterMessage.CHANNEL, message);
    }

    Heartbeats heartbeats() {
        return heartbeats;
    }

    HeartbeatRing heartbeatRing() {
        return heartbeatRing;
    }

    long now() {
        return clock.nanos();
    }

    Randomness forkRandom(String name) {
        return randomness.fork(name);
    }

    /** Returns the table of the preloaded ring, or an empty table if this generation of the node was not preloaded. */
    MembershipTable preloadedTable(int number, int generation) {
        var state = preloadedTable.state(number);
        return state != null && state.generation() == generation ? preloadedTable : MembershipTable.EMPTY;
    }

    /** Returns the preloaded states of the nodes whose status is not NORMAL. The list is usually empty. */
    List<AnnouncedState> preloadedNonNormalStates() {
        return preloadedNonNormalStates;
    }

    /** Returns the index of a node. A new node is assigned the next index, and a place in the heartbeat ring. */
    int getOrAssignNumber(NodeId node) {
        var existingNumber = numbers.get(node);
        if (existingNumber != null) {
            return existingNumber;
        }
        int next = nodes.size();
        numbers.put(node, next);
        nodes.add(node);
        runningMembers.add(null);
        heartbeatRing.add(node);
        return next;
    }

    NodeId node(int number) {
        return nodes.get(number);
    }

    /** Returns the generation of a node in the member's view, or 0 if the member does not know the node. */
    int knownGeneration(MemberState member, int number) {
        var state = member.table.state(number);
        return state == null ? 0 : state.generation();
    }

    /** Returns the expiry time for a state announced now, or {@link Long#MAX_VALUE} unless the node has left. */
    long expiresAtNanos(Endpoint endpoint) {
        return endpoint.status().hasLeft() ? now() + settings.leftExpiry().toNanos() : Long.MAX_VALUE;
    }

    /** Returns whether the node answers heartbeats that are addressed to the given generation. */
    boolean answersHeartbeats(int number, int generation) {
        var member = runningMembers.get(number);
        return member != null && (member.hasAnnouncedActive || member.generation == generation);
    }

    /** Returns whether a node finds the sender of a message unreachable. False if the sender has restarted since. */
    boolean isSenderUnreachable(MemberState member, NodeId from) {
        int number = getOrAssignNumber(from);
        var sender = runningMembers.get(number);
        return member.findsUnreachable(number, sender == null ? 0 : sender.generation);
    }

    void onStarted(MemberState member) {
        resumeTicks();
        runningMembers.set(member.number, member);
        views.remove(member.number);
        heartbeatTicks.add(member, member.phase);
        gossipTicks.add(member, member.phase);
    }

    void onStopped(MemberState member) {
        heartbeatTicks.remove(member);
        gossipTicks.remove(member);
        if (member.equals(runningMembers.get(member.number))) {
            runningMembers.set(member.number, null);
            views.remove(member.number);
        }
    }

    /** Ends the skipping of heartbeats and gossip, after a change that may affect them. */
    void resumeTicks() {
        heartbeatTicks.resume();
        gossipTicks.resume();
    }

    /** Sets the view of a node. Joined nodes with equal views share one instance. */
    void setTable(MemberState member, MembershipTable table) {
        gossipTicks.resume();
        member.table = member.hasJoined && member.equals(runningMembers.get(member.number))
                ? views.put(member.number, table)
                : table;
    }

    /**
     * Runs one node's gossip tick with a random peer. If that peer has the same view, no message is sent, and the digest
     * is only added to the traffic statistics.
     *
     * @return true if the node's later ticks can be skipped, because no reachable peer has a different view
     */
    private boolean runGossipTick(MemberState member) {
        int peer = member.hasJoined ? randomPeer(member) : -1;
        member.isGossiping = peer >= 0;
        if (peer < 0) {
            return true;
        }
        var peersWithSameView = views.holders(member.table);
        if (!peersWithSameView.get(peer)) {
            member.actor.tell(new Member.GossipDue(peer));
            return false;
        }
        countDigests(member, /* ticks= */ 1);
        var peersWithOtherView = member.reachablePeers();
        peersWithOtherView.andNot(peersWithSameView);
        return peersWithOtherView.isEmpty();
    }

    /** Adds digest comparisons that found no difference to the traffic statistics. */
    private void countDigests(MemberState member, long ticks) {
        if (member.isGossiping) {
            var status = new ClusterMessage.Status(member.table.digest());
            network.traffic().count(status.kind(), ticks, ticks * status.wireBytes());
        }
    }

    /** Picks a random reachable member, or returns -1 if there is none. */
    private int randomPeer(MemberState member) {
        var random = Randomness.of(member.gossipSeed + now());
        for (int tries = 0; tries < MAX_RANDOM_PICKS; tries++) {
            int peer = random.nextInt(nodes.size());
            if (member.members.get(peer) && !member.down.get(peer)) {
                return peer;
            }
        }
        var candidates = member.reachablePeers();
        int nextPeer = candidates.nextSetBit(random.nextInt(nodes.size()));
        return nextPeer >= 0 ? nextPeer : candidates.nextSetBit(0);
    }
}
