package io.ringsim.gossip.cassandra;

import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The state of a shadow round, in which a starting node fetches the ring's state from the seeds before it joins gossip.
 *
 * <p>If the round shows a member with the node's own name, the node stays out of gossip until it announces a status,
 * because its new generation alone would erase that record. Profile 0.6 has no shadow round, and no such protection.
 */
final class ShadowRound {
    private final GossipSettings.Timeouts timeouts;
    private final List<NodeId> seeds;
    private final boolean isNewcomer;
    private final boolean mayStartAlone;
    private final SortedSet<NodeId> seedsInShadowRound = new TreeSet<>();
    private long startNanos;
    private boolean isHeldBack;

    /**
     * Starts a shadow round.
     *
     * @param isNewcomer whether the node was not a member in its previous run
     */
    ShadowRound(GossipSettings settings, NodeId node, boolean isNewcomer, long nowNanos) {
        this.timeouts = settings.timeouts();
        this.seeds = settings.seedsExcept(node);
        this.isNewcomer = isNewcomer;
        this.mayStartAlone = settings.seeds().contains(node)
                || (!isNewcomer && settings.rules().shadowRound() == GossipSettings.ShadowRound.FIRST_START);
        this.startNanos = nowNanos;
    }

    /**
     * Records a reply, and returns whether the round is complete. A reply with states always completes the round. A
     * reply without states shows that its sender is in a shadow round too. Once all seeds have sent such a reply, the
     * round is complete for a node that may start alone.
     */
    boolean onReply(NodeId from, boolean hasStates) {
        if (!hasStates && seeds.contains(from)) {
            seedsInShadowRound.add(from);
        }
        return hasStates || (mayStartAlone && seedsInShadowRound.containsAll(seeds));
    }

    /** Returns whether the round has timed out. The timeout is doubled if the node needs a reply to start. */
    boolean hasTimedOut(long nowNanos) {
        return nowNanos - startNanos >= timeouts.shadowGivesUp().toNanos() * (mayStartAlone ? 1 : 2);
    }

    /** Returns whether the node may join gossip even if no seed replies with the ring's state. */
    boolean mayStartAlone() {
        return mayStartAlone;
    }

    String failureMessage() {
        return "Unable to gossip with any peers: none of " + seeds + " replied";
    }

    /**
     * Holds the node back if the ring knows it as a member, or if it was a member and the ring has removed it. A node
     * that is held back stays out of gossip until it announces a status, because gossiping a new generation without a
     * status would erase the ring's record of its membership or removal.
     *
     * @param earlierState the ring's state of an earlier generation of this node; {@link EndpointState#EMPTY} if none
     */
    void holdBackIfNeeded(EndpointState earlierState) {
        isHeldBack = earlierState.isMember() || (earlierState.isRemoval() && !isNewcomer);
    }

    boolean isHeldBack() {
        return isHeldBack;
    }

    void restart(long nowNanos) {
        startNanos = nowNanos;
        seedsInShadowRound.clear();
    }
}
