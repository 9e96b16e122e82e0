package io.ringsim.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.node.SmallRing;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.RingView;
import io.ringsim.ring.SimpleStrategy;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class TokenChoiceTest {
    private static final TokenChoice CHOICE = new TokenChoice(16, 3);

    private static Endpoint endpoint(NodeId node, Status status, List<Token> tokens) {
        return new Endpoint(node, SmallRing.RACK, 1, 1, status, tokens, List.of(), "", 0);
    }

    @Test
    void nodesThatSawTheSameRingGetDistinctTokensAndALaterOneCountsTheJoiner() {
        var view = RingView.empty(Partitioner.MURMUR3);
        for (int i = 1; i <= 9; i++) {
            var node = new NodeId("n" + i);
            var tokens = DistinctTokens.allocate(CHOICE, view, node, SmallRing.RACK);
            assertThat(tokens)
                    .doesNotContainAnyElementsOf(
                            DistinctTokens.allocate(CHOICE, view, new NodeId("other"), SmallRing.RACK));
            view = view.withEndpoint(endpoint(node, i <= 6 ? Status.NORMAL : Status.BOOT, tokens));
        }

        var ring = view.ring();
        for (var joiner : view.joining().entrySet()) {
            ring = ring.with(joiner.getKey(), SmallRing.RACK, joiner.getValue());
        }

        var shares = ring.ownership(new SimpleStrategy(3)).values();
        assertThat(shares).hasSize(9);
        assertThat(Collections.max(shares) / Collections.min(shares)).isLessThan(1.08);
    }
}
