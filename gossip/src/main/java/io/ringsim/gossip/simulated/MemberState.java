package io.ringsim.gossip.simulated;

import akka.actor.typed.ActorRef;
import io.ringsim.gossip.AnnouncedState;
import io.ringsim.gossip.AnnouncedState.UnreachablePeer;
import io.ringsim.gossip.MembershipTable;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.runtime.Randomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The view and the monitored peers of one running node. Its {@link Member} actor writes this state. The heartbeat and
 * gossip models read it directly, to avoid sending messages to thousands of actors on every tick. No node reads another
 * node's state.
 */
final class MemberState {
    final int number;
    final NodeId node;

    /** The generation of this run of the node. States with a lower generation belong to an earlier process. */
    int generation;

    final ActorRef<Member.Message> actor;

    /**
     * The seed that, together with the current time, selects the peer of a gossip tick. The choice does not depend on
     * earlier ticks, so skipping ticks does not change it.
     */
    final long gossipSeed;

    /** The offset of this node's ticks within each interval, from 0 to 1. */
    final double phase;

    /** The view. Only {@link SimulatedClusterLayer#setTable} writes it. */
    MembershipTable table = MembershipTable.EMPTY;

    /**
     * Whether the node's announced status allows it to be marked up. Such a node also answers heartbeats that are
     * addressed to its earlier generations.
     */
    boolean hasAnnouncedActive;

    /** Whether the node has been welcomed by a contact point, or can start alone. */
    boolean hasJoined;

    /** The indexes of the active peers. */
    final BitSet members = new BitSet();

    /** The peers that are considered unreachable. */
    BitSet down = new BitSet();

    /** The peers that other nodes report as unreachable. */
    BitSet reportedPeers = new BitSet();

    /** The reported peers that do not reply to this node's probes either. */
    final BitSet unansweredPeers = new BitSet();

    /** The reported peers that have replied since the report, each with the number of ticks since its last reply. */
    final SortedMap<Integer, Integer> silentTicks = new TreeMap<>();

    /** The hibernating peers, which are members but are reported as down. */
    final BitSet hibernating = new BitSet();

    /** Whether the last gossip tick had a peer to compare digests with. */
    boolean isGossiping;

    /** The peers that this node monitors. */
    List<HeartbeatWatch> watches = new ArrayList<>();

    MemberState(int number, NodeId node, int generation, ActorRef<Member.Message> actor, Randomness random) {
        this.number = number;
        this.node = node;
        this.generation = generation;
        this.actor = actor;
        this.phase = random.nextDouble();
        this.gossipSeed = random.nextLong();
    }

    /** Updates the member sets from a peer's new state. */
    void update(AnnouncedState peer) {
        members.set(peer.number(), peer.isActiveMember());
        hibernating.set(peer.number(), peer.endpoint().status() == Status.HIBERNATE);
    }

    void evict(int peer) {
        members.clear(peer);
        hibernating.clear(peer);
    }

    /** Returns the peers that other nodes report as unreachable in their current generation. */
    BitSet peersReportedByOthers() {
        var peers = new BitSet();
        if (!table.hasReporters()) {
            return peers;
        }
        for (var observer : table.reporters()) {
            for (var report : observer.unreachable()) {
                boolean involvesSelf = observer.number() == number || report.number() == number;
                if (!involvesSelf && table.isCurrent(report)) {
                    peers.set(report.number());
                }
            }
        }
        peers.and(members);
        return peers;
    }

    /** Returns the peers that this node cannot reach itself, according to its failure detector and its probes. */
    BitSet locallyUnreachablePeers() {
        var peers = (BitSet) unansweredPeers.clone();
        for (var watch : watches) {
            if (watch.isUnreachable) {
                peers.set(watch.peer);
            }
        }
        return peers;
    }

    /** Returns the peers to report as down: the unreachable and the hibernating ones. */
    BitSet peersMarkedDown() {
        var downOrHibernating = (BitSet) down.clone();
        downOrHibernating.or(hibernating);
        return downOrHibernating;
    }

    /** Returns the active peers that are not considered unreachable. */
    BitSet reachablePeers() {
        var reachable = (BitSet) members.clone();
        reachable.andNot(down);
        return reachable;
    }

    /** Returns the monitored peers that this node's failure detector finds unreachable. */
    List<UnreachablePeer> unreachabilityReports() {
        var unreachablePeers = new ArrayList<UnreachablePeer>();
        for (var watch : watches) {
            if (watch.isUnreachable) {
                unreachablePeers.add(new UnreachablePeer(watch.peer, watch.peerNode, watch.generation));
            }
        }
        return unreachablePeers;
    }

    /**
     * Returns whether this node's own failure detector finds the peer unreachable in the given generation or a later
     * one.
     */
    boolean findsUnreachable(int peer, int inGeneration) {
        for (var watch : watches) {
            if (watch.isUnreachable && watch.peer == peer && watch.generation >= inGeneration) {
                return true;
            }
        }
        return false;
    }

    /** Returns the time until this node's next tick of the given interval. */
    Duration untilNextTick(Duration tickInterval, long nowNanos) {
        long intervalNanos = tickInterval.toNanos();
        return Duration.ofNanos(
                intervalNanos - Math.floorMod(nowNanos - (long) (phase * intervalNanos), intervalNanos));
    }
}
