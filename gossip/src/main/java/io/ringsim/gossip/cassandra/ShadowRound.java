package io.ringsim.gossip.cassandra;

import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The state of a shadow round, in which a starting node fetches the ring's state before it joins gossip. It
 * asks the seeds and, from its second attempt on, the peers that it has saved ({@code Gossiper#doShadowRound},
 * CASSANDRA-13851).
 *
 * <p>If the round shows a member with the node's own name, the node stays out of gossip until it announces a status,
 * because its new generation alone would erase that record. Profile 0.6 has no shadow round, and no such protection.
 */
final class ShadowRound {
    private final GossipSettings.Timeouts timeouts;
    private final List<NodeId> seeds;
    private final List<NodeId> savedPeers;
    private final boolean isNewcomer;
    private final boolean mayStartAlone;
    private final SortedSet<NodeId> seedsInShadowRound = new TreeSet<>();
    private long startNanos;
    private boolean hasAskedSeeds;
    private boolean isHeldBack;

    /**
     * Starts a shadow round.
     *
     * @param isNewcomer whether the node was not a member in its previous run
     * @param savedMembers the members that the node knew in its previous run
     */
    ShadowRound(GossipSettings settings, NodeId node, boolean isNewcomer, List<NodeId> savedMembers, long nowNanos) {
        this.timeouts = settings.timeouts();
        this.seeds = settings.seedsExcept(node);
        boolean asksPeers = settings.rules().shadowRound() == GossipSettings.ShadowRound.EVERY_START;
        this.savedPeers = savedMembers.stream()
                .filter(peer -> asksPeers && !peer.equals(node) && !seeds.contains(peer))
                .toList();
        this.isNewcomer = isNewcomer;
        this.mayStartAlone = settings.seeds().contains(node);
        this.startNanos = nowNanos;
    }

    /** Returns whether there is any node to ask. */
    boolean hasTargets() {
        return !seeds.isEmpty() || !savedPeers.isEmpty();
    }

    /** Returns the nodes to ask in the next attempt. */
    List<NodeId> nextTargets() {
        var targets = hasAskedSeeds
                ? Stream.concat(seeds.stream(), savedPeers.stream()).toList()
                : seeds;
        hasAskedSeeds = true;
        return targets;
    }

    /**
     * Records a reply, and returns whether the round is complete. A reply with states always completes the round. A
     * reply without states shows that its sender is in a shadow round too. Once all seeds have sent such a reply, the
     * round is complete for a seed and for a member ({@code Gossiper#maybeFinishShadowRound}).
     */
    boolean onReply(NodeId from, boolean hasStates) {
        if (!hasStates && seeds.contains(from)) {
            seedsInShadowRound.add(from);
        }
        return hasStates || ((mayStartAlone || !isNewcomer) && seedsInShadowRound.containsAll(seeds));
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
        return "Unable to gossip with any peers: none of the seeds " + seeds + " and no saved peer replied";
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
