package io.ringsim.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.node.SmallRing;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** In Cassandra 0.6, a node that joins without a token takes half of the keys of the most loaded member. */
class TokenByLoadTest {
    private static final Duration LOADS_HEARD = Duration.ofSeconds(90);
    private static final Duration RING_DELAY = Duration.ofSeconds(30);

    @Test
    void aNodeWithoutATokenSplitsTheRangeOfTheMostLoadedMember() {
        try (var ring = SmallRing.withTokensByLoad(1, LOADS_HEARD)) {
            ring.members(3);
            ring.start("n4");

            var outcomes = ring.bootstrap("n4");
            ring.runFor(LOADS_HEARD.plus(RING_DELAY).plusSeconds(1));

            assertThat(outcomes).singleElement().isInstanceOf(Operation.Completed.class);
            assertThat(ring.received).contains("n4 JOINING: getting bootstrap token from n1, which holds 1000 bytes");
            // n1 owns the wrapping range (200, 0], which is nearly the whole ring
            assertThat(ring.state("n1").knowledge().view().ring().tokensOf(new NodeId("n4")))
                    .isEqualTo(SmallRing.tokens(Long.MIN_VALUE + 100));
        }
    }

    @Test
    void aSecondNodePicksARangeWithoutAJoiningNode() {
        try (var ring = SmallRing.withTokensByLoad(1, LOADS_HEARD)) {
            ring.members(3);
            ring.start("n4");
            ring.start("n5");

            ring.bootstrap("n4");
            ring.runFor(Duration.ofSeconds(5));
            ring.bootstrap("n5");
            ring.runFor(LOADS_HEARD.plusSeconds(1));

            assertThat(ring.received).contains("n5 JOINING: getting bootstrap token from n2, which holds 1000 bytes");
        }
    }
}
