package io.ringsim.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.metadata.ReplicationChange.Obstacle;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.ring.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailuresTest {
    private static final NodeId N1 = new NodeId("n1");

    @Test
    void everyCauseSurvivesTheMetadataLog() {
        for (var cause : Cause.values()) {
            var failure = Failure.of(cause, "a reason", N1);

            assertThat(Failures.ofObstacle(Failures.toObstacle(failure))).isEqualTo(failure);
        }
    }

    @Test
    void aCauseOfALaterReleaseKeepsItsReasonAndItsNodes() {
        var obstacle = new Obstacle("NOT_YET_KNOWN", "a reason", List.of(N1));

        assertThat(Failures.ofObstacle(obstacle)).isEqualTo(Failure.of(Cause.OTHER, "a reason", N1));
    }
}
