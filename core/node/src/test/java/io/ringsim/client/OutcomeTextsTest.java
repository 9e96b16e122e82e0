package io.ringsim.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.Rejection;
import io.ringsim.ring.NodeId;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Reports print the outcome of a failed request. */
class OutcomeTextsTest {
    @Test
    void aRejectionIsItsReason() {
        assertThat(new NotCoordinated(new Rejection.NotAMember("n9"))).hasToString("n9 is not a member of the ring");
    }

    @Test
    void aFailureCountsTheResponsesAndNamesTheReasons() {
        var reasons = new TreeMap<NodeId, Rejection>(Map.of(new NodeId("n2"), new Rejection.Other("disk full")));

        assertThat(new ReadOutcome.ReadFailed(ConsistencyLevel.QUORUM, 1, 2, reasons))
                .hasToString("Operation failed - received 1 of 2 responses: read at QUORUM; failures: {n2=disk full}");
        assertThat(new WriteOutcome.WriteFailed(ConsistencyLevel.QUORUM, 1, 2, WriteType.SIMPLE, reasons))
                .hasToString(
                        "Operation failed - received 1 of 2 responses: SIMPLE write at QUORUM; failures: {n2=disk full}");
    }
}
