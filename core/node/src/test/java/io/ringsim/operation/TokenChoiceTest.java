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
    void nodesThatSawTheSameRingGetDistinctTokensAndAreBalancedAfterOneRevision() {
        var members = RingView.empty(Partitioner.MURMUR3);
        for (int i = 1; i <= 6; i++) {
            var node = new NodeId("n" + i);
            members = members.with(endpoint(node, Status.NORMAL, CHOICE.allocate(members, node, SmallRing.RACK)));
        }
        var announced = members;
        for (int i = 7; i <= 9; i++) {
            var node = new NodeId("n" + i);
            announced = announced.with(endpoint(node, Status.BOOT, CHOICE.allocate(members, node, SmallRing.RACK)));
        }

        var ring = members.ring();
        for (var joiner : announced.joining().entrySet()) {
            ring = ring.with(
                    joiner.getKey(),
                    SmallRing.RACK,
                    CHOICE.revise(announced, joiner.getKey(), SmallRing.RACK, joiner.getValue()));
        }

        var shares = ring.ownership(new SimpleStrategy(3)).values();
        assertThat(shares).hasSize(9);
        assertThat(Collections.max(shares) / Collections.min(shares)).isLessThan(1.08);
    }
}
