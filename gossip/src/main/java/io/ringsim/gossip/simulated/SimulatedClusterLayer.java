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
import java.util.BitSet;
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

    private final VirtualClock clock;
    private final Randomness randomness;
    private final SimulatedNetwork network;
    private final ClusterSettings settings;

    private final Map<NodeId, Integer> numbers = new TreeMap<>();
    private final List<NodeId> nodes = new ArrayList<>();
    private final List<@Nullable MemberState> rows = new ArrayList<>();
    private final HeartbeatRing order = new HeartbeatRing();

    private final Heartbeats heartbeats;
    private final StaggeredTimer<MemberState> heartbeatTicks;
    private final StaggeredTimer<MemberState> gossipTicks;

    private MembershipTable preloaded = MembershipTable.EMPTY;
    private List<AnnouncedState> preloadedNotNormal = List.of();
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
                clock, events, settings.failureDetection().interval(), heartbeats::tick, heartbeats::skip);
        this.gossipTicks =
                new StaggeredTimer<>(clock, events, settings.gossipInterval(), this::gossip, this::countDigests);
        network.onRouteChange(this::resumeTicks);
        network.traffic().beforeReading(heartbeatTicks::catchUp);
        network.traffic().beforeReading(gossipTicks::catchUp);
    }

    public static SimulatedClusterLayer of(Simulation simulation, SimulatedNetwork network, ClusterSettings settings) {
        return new SimulatedClusterLayer(
                simulation.clock(), simulation.events(), simulation.randomness(), network, settings);
    }

    @Override
    public void preload(Collection<Endpoint> endpoints) {
        preloaded = preloaded.with(endpoints.stream()
                .map(endpoint -> new AnnouncedState(
                        number(endpoint.node()), endpoint, endpoint.version(), List.of(), Long.MAX_VALUE))
                .toList());
        preloadedNotNormal = preloaded.states().stream()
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

    HeartbeatRing order() {
        return order;
    }

    long now() {
        return clock.nanos();
    }

    Randomness forkRandom(String name) {
        return randomness.fork(name);
    }

    /** Returns the gossip states given to {@link #preload}, or none if they lack this generation of the node. */
    MembershipTable preloaded(int number, int generation) {
        var state = preloaded.state(number);
        return state != null && state.generation() == generation ? preloaded : MembershipTable.EMPTY;
    }

    /** Returns the preloaded states of the nodes that are not plain members, which are usually none. */
    List<AnnouncedState> preloadedNotNormal() {
        return preloadedNotNormal;
    }

    int number(NodeId node) {
        var existingNumber = numbers.get(node);
        if (existingNumber != null) {
            return existingNumber;
        }
        int next = nodes.size();
        numbers.put(node, next);
        nodes.add(node);
        rows.add(null);
        order.add(node);
        return next;
    }

    NodeId node(int number) {
        return nodes.get(number);
    }

    int generation(MemberState row, int number) {
        var state = row.table.state(number);
        return state == null ? 0 : state.generation();
    }

    /** Returns the expiry time for a state announced now, or {@link Long#MAX_VALUE} unless the node has left. */
    long expiry(Endpoint endpoint) {
        return endpoint.status().hasLeft() ? now() + settings.leftExpiry().toNanos() : Long.MAX_VALUE;
    }

    /** Returns whether the node answers heartbeats that are addressed to the given generation. */
    boolean isRunning(int number, int generation) {
        var row = rows.get(number);
        return row != null && (row.hasAnnouncedActive || row.generation == generation);
    }

    /** Returns whether a node finds the sender of a message unreachable. False if the sender has restarted since. */
    boolean isSenderUnreachable(MemberState row, NodeId from) {
        int number = number(from);
        var sender = rows.get(number);
        return row.findsUnreachable(number, sender == null ? 0 : sender.generation);
    }

    void started(MemberState row) {
        resumeTicks();
        rows.set(row.number, row);
        views.remove(row.number);
        heartbeatTicks.add(row, row.phase);
        gossipTicks.add(row, row.phase);
    }

    void stopped(MemberState row) {
        heartbeatTicks.remove(row);
        gossipTicks.remove(row);
        if (row.equals(rows.get(row.number))) {
            rows.set(row.number, null);
            views.remove(row.number);
        }
    }

    /** Ends the skipping of heartbeats and gossip, after a change that may affect them. */
    void resumeTicks() {
        heartbeatTicks.resume();
        gossipTicks.resume();
    }

    /** Sets the view of a node. Joined nodes with equal views share one instance. */
    void setTable(MemberState row, MembershipTable table) {
        gossipTicks.resume();
        row.table = row.joined && row.equals(rows.get(row.number)) ? views.put(row.number, table) : table;
    }

    /**
     * Runs one node's gossip tick. If the chosen peer has the same view, the exchange is only counted. Returns whether
     * that would be so for every peer.
     */
    private boolean gossip(MemberState row) {
        int peer = row.joined ? randomPeer(row) : -1;
        row.isGossiping = peer >= 0;
        if (peer < 0) {
            return true;
        }
        var agreeing = views.holders(row.table);
        if (!agreeing.get(peer)) {
            row.actor.tell(new Member.GossipDue(peer));
            return false;
        }
        countDigests(row, 1);
        var differing = row.reachable();
        differing.andNot(agreeing);
        return differing.isEmpty();
    }

    /** Adds digest comparisons that found no difference to the traffic statistics. */
    private void countDigests(MemberState row, long ticks) {
        if (row.isGossiping) {
            var status = new ClusterMessage.Status(row.table.digest());
            network.traffic().count(status.kind(), ticks, ticks * status.wireBytes());
        }
    }

    /** Picks a random reachable member, or returns -1 if there is none. */
    private int randomPeer(MemberState row) {
        var random = Randomness.of(row.gossipSeed + now());
        for (int tries = 0; tries < 32; tries++) {
            int peer = random.nextInt(nodes.size());
            if (row.members.get(peer) && !row.down.get(peer)) {
                return peer;
            }
        }
        var candidates = (BitSet) row.members.clone();
        candidates.andNot(row.down);
        int from = candidates.nextSetBit(random.nextInt(nodes.size()));
        return from >= 0 ? from : candidates.nextSetBit(0);
    }
}
