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
    private final SortedSet<NodeId> inShadow = new TreeSet<>();
    private long began;
    private boolean heldBack;

    /**
     * Starts a shadow round.
     *
     * @param isNewcomer whether the node was not a member in its previous run
     */
    ShadowRound(GossipSettings settings, NodeId node, boolean isNewcomer, long now) {
        this.timeouts = settings.timeouts();
        this.seeds = settings.seedsExcept(node);
        this.isNewcomer = isNewcomer;
        this.mayStartAlone = settings.seeds().contains(node)
                || (!isNewcomer && settings.rules().shadowRound() == GossipSettings.ShadowRound.FIRST_START);
        this.began = now;
    }

    /**
     * Records a reply, and returns whether it ends the round. A reply with states does. For a node that may start
     * alone, so does learning that all seeds are in their own shadow rounds.
     */
    boolean onReply(NodeId from, boolean withStates) {
        if (!withStates && seeds.contains(from)) {
            inShadow.add(from);
        }
        return withStates || (mayStartAlone && inShadow.containsAll(seeds));
    }

    /** Returns whether the round has timed out. The timeout is doubled if the node needs a reply to start. */
    boolean hasTimedOut(long now) {
        return now - began >= timeouts.shadowGivesUp().toNanos() * (mayStartAlone ? 1 : 2);
    }

    boolean mayStartAlone() {
        return mayStartAlone;
    }

    String failure() {
        return "Unable to gossip with any peers: none of " + seeds + " replied";
    }

    /**
     * Decides whether the node must stay out of gossip until it announces a status. Its new generation alone would
     * erase the ring's record that it was a member or, for a former member, that it was removed.
     */
    boolean holdsBack(EndpointState earlier) {
        heldBack = earlier.isMember() || (earlier.isRemoval() && !isNewcomer);
        return heldBack;
    }

    boolean isHeldBack() {
        return heldBack;
    }

    void restart(long now) {
        began = now;
        inShadow.clear();
    }
}
