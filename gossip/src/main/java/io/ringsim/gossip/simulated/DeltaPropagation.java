package io.ringsim.gossip.simulated;

import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.gossip.AnnouncedState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Propagates a node's latest state, and the removals that it announces, to its peers. Like Distributed Data's delta
 * propagation, it sends to a few peers per tick in round-robin order. A change that occurs during
 * propagation is sent to all peers too, starting after the last recipient.
 */
final class DeltaPropagation {
    private static final int MIN_PEERS_PER_TICK = 2;
    /** The number of ticks in which all peers are reached, unless the fanout limits the peers per tick. */
    private static final int TICKS_PER_ROUND = 5;

    private final TimerScheduler<Member.Message> timers;
    private final SimulatedClusterLayer layer;
    private final MemberState member;
    private final SortedSet<Integer> removedNodes = new TreeSet<>();
    private int remainingPeerCount;
    private int lastRecipient;

    DeltaPropagation(TimerScheduler<Member.Message> timers, SimulatedClusterLayer layer, MemberState member) {
        this.timers = timers;
        this.layer = layer;
        this.member = member;
    }

    /** Starts propagating a change to all reachable peers. */
    void propagateChange() {
        remainingPeerCount = member.reachablePeers().cardinality();
        scheduleTick();
    }

    /** Starts propagating the removal of a dead node. */
    void propagateRemoval(int deadNode) {
        removedNodes.add(deadNode);
        propagateChange();
    }

    private void scheduleTick() {
        if (remainingPeerCount > 0 && !timers.isTimerActive(Member.Signal.DELTA_TICK)) {
            timers.startSingleTimer(
                    Member.Signal.DELTA_TICK,
                    member.untilNextTick(layer.settings().deltaInterval(), layer.now()));
        }
    }

    /** Sends the delta to the next group of peers. */
    void onTick(AnnouncedState self) {
        var delta = new ClusterMessage.Delta(states(self));
        for (int peer : takeRecipients(member.reachablePeers(), layer.settings().deltaFanout())) {
            layer.send(member, layer.node(peer), delta);
        }
        scheduleTick();
    }

    private List<AnnouncedState> states(AnnouncedState self) {
        var states = new ArrayList<AnnouncedState>();
        states.add(self);
        for (int number : removedNodes) {
            var state = member.table.state(number);
            if (state != null) {
                states.add(state);
            }
        }
        return states;
    }

    /**
     * Takes the next peers in round-robin order: a fifth of the reachable ones, at least 2 and at most {@code fanout}.
     * Once all peers have been taken, the pending removals are dropped.
     */
    private List<Integer> takeRecipients(BitSet reachable, int fanout) {
        int peerCount = reachable.cardinality();
        int peersPerTick = Math.min(Math.max(peerCount / TICKS_PER_ROUND + 1, MIN_PEERS_PER_TICK), fanout);
        var recipients = new ArrayList<Integer>();
        for (int i = Math.min(peersPerTick, Math.min(peerCount, remainingPeerCount)); i > 0; i--) {
            int following = reachable.nextSetBit(lastRecipient + 1);
            lastRecipient = following >= 0 ? following : reachable.nextSetBit(0);
            recipients.add(lastRecipient);
            remainingPeerCount--;
        }
        if (peerCount == 0) {
            remainingPeerCount = 0;
        }
        if (remainingPeerCount <= 0) {
            removedNodes.clear();
        }
        return recipients;
    }
}
