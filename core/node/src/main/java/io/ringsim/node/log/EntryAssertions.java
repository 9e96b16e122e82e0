package io.ringsim.node.log;

import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.RingTopology.Departure;
import io.ringsim.metadata.RingTopology.NodePlacement;
import io.ringsim.metadata.Voter;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;

/** The rules by which one entry of the metadata log may follow another. No node proposes an entry that breaks one. */
final class EntryAssertions {
    private static final String TRANSITION_FORMAT = "%s would follow %s";

    private EntryAssertions() {}

    /**
     * Returns whether {@code next} may follow {@code base}, and reports a failed assertion for each violated rule.
     *
     * @param emptyView the view without nodes
     */
    static boolean checkTransition(ClusterMetadata base, ClusterMetadata next, RingView emptyView) {
        var nextTopology = next.topology();
        boolean isValid = Assertion.NEW_REPLICAS_RAISE_VERSION.check(
                raisesVersion(base, next) || haveSameReplicas(base, next, emptyView), TRANSITION_FORMAT, next, base);
        // No two voters may share a host, unless all voters are on the same host.
        long hostCount = next.voters().stream().map(Voter::host).distinct().count();
        boolean isSpread = next.voters().size() <= Voter.MAX
                && (hostCount == 1 || hostCount == next.voters().size());
        isValid &= Assertion.ONE_VOTER_PER_HOST.check(isSpread, TRANSITION_FORMAT, next, base);
        for (var placement : nextTopology.placements()) {
            isValid &= checkPlacement(base, next, placement);
        }
        for (var change : base.topology().replicationChanges()) {
            boolean isFinishing = next.keyspaces().contains(change.target())
                    && !next.schema().tables(change.keyspace()).isEmpty();
            isValid &= !isFinishing
                    || Assertion.FINISH_FOLLOWS_SWITCH.check(change.isSwitching(), TRANSITION_FORMAT, next, base);
        }
        for (var departure : nextTopology.departures()) {
            if (departure.epoch() == next.epoch()) {
                isValid &= checkDeparture(base, next, departure);
            }
        }
        return isValid;
    }

    private static boolean raisesVersion(ClusterMetadata base, ClusterMetadata next) {
        return next.topology().version() > base.topology().version()
                && next.topology().epoch() == next.epoch();
    }

    /** Asserts that a topology change passes its stages in order: start, switch, finish. */
    private static boolean checkPlacement(ClusterMetadata base, ClusterMetadata next, NodePlacement placement) {
        // Only a node that joins without streaming has no earlier placement of the same process.
        var previous = base.topology()
                .placementOf(placement.node())
                .filter(earlier ->
                        earlier.state().generation() == placement.state().generation());
        boolean wasPending = previous.isPresent() && previous.get().status() != Status.NORMAL;
        if (placement.isSwitching()) {
            boolean wasStarted = wasPending && previous.get().state().equals(placement.state());
            return Assertion.SWITCH_FOLLOWS_START.check(wasStarted, TRANSITION_FORMAT, next, base);
        }
        boolean isFinishing = wasPending && placement.status() == Status.NORMAL && raisesVersion(base, next);
        return !isFinishing
                || Assertion.FINISH_FOLLOWS_SWITCH.check(previous.get().isSwitching(), TRANSITION_FORMAT, next, base);
    }

    private static boolean checkDeparture(ClusterMetadata base, ClusterMetadata next, Departure departure) {
        var node = departure.node();
        boolean hasGivenUpVote =
                !next.voterNames().contains(node) || base.voters().size() == 1;
        boolean hasSwitched = base.topology()
                .placementOf(node)
                .filter(NodePlacement::isSwitching)
                .isPresent();
        return Assertion.LEAVING_VOTER_IS_DROPPED.check(hasGivenUpVote, "%s has left, but votes in %s", node, next)
                && Assertion.FINISH_FOLLOWS_SWITCH.check(
                        hasSwitched || departure.reason() != Departure.Reason.DECOMMISSIONED,
                        TRANSITION_FORMAT,
                        next,
                        base);
    }

    private static boolean haveSameReplicas(ClusterMetadata base, ClusterMetadata next, RingView emptyView) {
        var nextKeyspaces = next.keyspaces();
        for (var keyspace : base.keyspaces()) {
            if (next.schema().keyspace(keyspace.name()).isPresent() && !nextKeyspaces.contains(keyspace)) {
                return false;
            }
        }
        return base.topology()
                .view(emptyView)
                .ring()
                .equals(next.topology().view(emptyView).ring());
    }
}
