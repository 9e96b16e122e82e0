package io.ringsim.check.client;

import io.ringsim.check.exemption.Exemption;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.Optional;

/**
 * A response that contradicts earlier responses, or its consistency level.
 *
 * @param exemption why the anomaly does not fail the run; empty if it does
 * @param isLoss whether no replica had the missed write any more. Otherwise the read was only stale.
 */
record Anomaly(Violation violation, Optional<Exemption> exemption, boolean isLoss) {
    /** Returns an anomaly that no rule allows. */
    static Anomaly of(Violation violation) {
        return new Anomaly(violation, Optional.empty(), /* isLoss= */ false);
    }

    /** Returns the anomaly of a read that has missed a write, which is a lost write if no replica has it. */
    static Anomaly ofMiss(Violation violation, Optional<Exemption> exemption, boolean isLoss) {
        boolean isLostWrite = isLoss && violation.kind() == ViolationKind.STALE_READ;
        return new Anomaly(isLostWrite ? violation.withKind(ViolationKind.LOST_WRITE) : violation, exemption, isLoss);
    }
}
