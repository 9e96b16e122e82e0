package io.ringsim.coordinator;

import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestListener;
import io.ringsim.data.Mutation;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.Map;

/**
 * The assertions of one {@link ReadCoordinator}. They keep their own state, so that they do not rely on the logic that
 * they check. Not thread-safe.
 */
final class ReadCoordinatorAssertions {
    private final ReadCoordinator.Setup setup;

    /** The node's epoch at the last response that counted. */
    private long knownEpoch;

    /** The number of repairs of the last result that its contributors have not applied. */
    private int unappliedRepairs;

    ReadCoordinatorAssertions(ReadCoordinator.Setup setup) {
        this.setup = setup;
    }

    void onReadResponse() {
        knownEpoch = setup.replicas().epoch();
    }

    /** Records the repairs that the contributors of a new result need. */
    void onMerged(Map<NodeId, List<Mutation>> repairs) {
        unappliedRepairs = 0;
        repairs.values().forEach(mutations -> unappliedRepairs += mutations.size());
    }

    void onContributorRepaired() {
        unappliedRepairs--;
    }

    /** Asserts that the client receives a result only after the contributors have applied all their repairs. */
    void requireRepairsApplied(ReadOutcome outcome) {
        boolean isFailure = outcome.result() != RequestListener.Result.OK;
        Assertion.READ_WAITS_FOR_REPAIRS.require(
                isFailure || unappliedRepairs == 0, "%s repairs are due", unappliedRepairs);
    }

    /**
     * Asserts that the responders meet the consistency level for the first key of the result. A range read is planned
     * for the right bound of its subrange, so the first key is the most likely to reveal a wrong plan.
     */
    void requireLevel(ReadRound round, ReadOutcome outcome) {
        var result = outcome instanceof ReadOutcome.Found found
                ? List.of(found.partition())
                : ((ReadOutcome.Page) outcome).partitions();
        if (!result.isEmpty()) {
            new ExpectedReplicas(setup.ring(), round.table().id(), result.get(0).key())
                    .require(
                            Assertion.READ_MEETS_ITS_LEVEL,
                            setup.level(),
                            ExpectedReplicas.Access.READ,
                            knownEpoch,
                            round.responders());
        }
    }
}
