package io.ringsim.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.CasRequest;
import io.ringsim.client.ConditionalOutcome;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.PartitionQuery;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.SmallRing;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.Partitioner;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class AssertionGuardTest {
    private static List<ConditionalOutcome> writeIf(SmallRing ring, CasRequest request) {
        var query = PartitionQuery.all(SmallRing.TABLE.id(), Key.of(Partitioner.MURMUR3, Bytes.utf8("key")));
        return ring.ask(
                "n1",
                ConditionalOutcome.class,
                replyTo -> new ClientCommand.WriteIf(
                        query, request, ConsistencyLevel.SERIAL, ConsistencyLevel.QUORUM, replyTo));
    }

    @Test
    void aFailedAssertionEndsOnlyItsRequest() {
        try (var ring = new SmallRing(1, 3)) {
            ring.members(3);
            // The condition runs in the request's actor, so it stands in for a bug there.
            CasRequest broken = (current, timestamp) -> {
                Assertion.PROMISES_COME_FIRST.require(false, "a bug of this test");
                return Optional.empty();
            };

            assertThat(writeIf(ring, broken)).singleElement().isInstanceOf(WriteOutcome.WriteTimedOut.class);
            assertThat(writeIf(ring, (current, timestamp) -> Optional.empty()))
                    .singleElement()
                    .isInstanceOf(ConditionalOutcome.Decided.class);
        }
    }
}
