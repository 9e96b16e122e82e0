package io.ringsim.plan;

import io.ringsim.history.OperationFacts;
import io.ringsim.history.RunResult;
import io.ringsim.operation.Operation;
import io.ringsim.verdict.Warning;
import java.util.List;

/** The predicted outcome of a change. */
public enum PlanVerdict {
    WILL_WORK("will work"),
    WITH_RISKS("will work, with risks"),
    /** The change works for some values of an unknown input, and fails for others. */
    DEPENDS("depends"),
    /** The operation starts, but does not complete. */
    WILL_FAIL("will fail"),
    /** The operation is rejected before it changes the ring. */
    REFUSED("refused");

    private final String text;

    PlanVerdict(String text) {
        this.text = text;
    }

    /**
     * Returns the verdict on one operation. Two cases count as failures although Cassandra reports success: a removal
     * whose streams have failed, and a rebuild from empty nodes.
     */
    static PlanVerdict of(OperationFacts facts) {
        var operation = facts.operation();
        if (!operation.hasBegun()) {
            return REFUSED;
        }
        boolean lacksData = operation.outcome().orElse(null) instanceof Operation.Completed completed
                && !completed.missing().isEmpty();
        boolean hasLostStreams = lacksData && operation.progress().hasFailedSession();
        if (!operation.isCompleted() || hasLostStreams || facts.leavesEmptyReplicas()) {
            return WILL_FAIL;
        }
        return ofRisks(facts.risks());
    }

    static PlanVerdict ofRisks(List<Warning> risks) {
        return risks.isEmpty() ? WILL_WORK : WITH_RISKS;
    }

    public boolean works() {
        return this == WILL_WORK || this == WITH_RISKS;
    }

    /** Returns whether the change works, at least for some values of the unknown inputs. */
    public boolean mayWork() {
        return works() || this == DEPENDS;
    }

    /** Returns the outcome that stands for this verdict in a run folder, and decides the exit code. */
    public RunResult.Verdict outcome() {
        return switch (this) {
            case WILL_WORK, WITH_RISKS -> RunResult.Verdict.PASSED;
            case DEPENDS -> RunResult.Verdict.UNDECIDED;
            case WILL_FAIL, REFUSED -> RunResult.Verdict.FAILED;
        };
    }

    @Override
    public String toString() {
        return text;
    }
}
