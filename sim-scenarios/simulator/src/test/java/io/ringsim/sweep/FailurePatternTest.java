package io.ringsim.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.history.RunResult;
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailurePatternTest {
    private static final Violation FAILED_JOIN = Violation.of(
                    ViolationKind.OPERATION_OUTCOME, "n2 went down", new NodeId("n1"))
            .withSubject("bootstrap failed");

    private static FailurePattern pattern(Violation failure) {
        return FailurePattern.of(RunResult.undecided("test", 1, failure.message(), Duration.ZERO, List.of())
                .withOutcome(RunResult.Verdict.FAILED)
                .withFailure(Optional.of(failure)));
    }

    @Test
    void otherNodesKeysAndWordsAreTheSameFailure() {
        var other = Violation.of(ViolationKind.OPERATION_OUTCOME, "reset by n12", new NodeId("n7"))
                .withSubject("bootstrap failed")
                .withKeys(List.of("k1"));

        assertThat(pattern(other)).isEqualTo(pattern(FAILED_JOIN));
    }

    @Test
    void anotherKindSubjectOrCauseIsAnotherFailure() {
        assertThat(pattern(FAILED_JOIN))
                .isNotEqualTo(pattern(FAILED_JOIN.withKind(ViolationKind.OPERATION_HUNG)))
                .isNotEqualTo(pattern(FAILED_JOIN.withSubject("bootstrap refused")))
                .isNotEqualTo(pattern(FAILED_JOIN.withCause("NO_SPACE")));
    }

    @Test
    void exceptionsAreTheSameFailureIfTheirClassAndPlaceAre() {
        var thrown = Stream.of("n1", "n2")
                .map(node -> Violation.ofException(new IllegalStateException(node)))
                .toList();

        assertThat(pattern(thrown.get(0)))
                .isEqualTo(pattern(thrown.get(1)))
                .isNotEqualTo(pattern(Violation.ofException(new IllegalStateException("n1"))));
    }
}
