package io.ringsim.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.history.RunResult.FaultRun;
import io.ringsim.history.RunResult.SessionRun;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.fault.ClockSkew;
import io.ringsim.scenario.fault.Pause;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.verdict.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test has one fault, and a session of n1 with n2 that started at 100 s and failed at 160 s. */
class FailedStreamsTest {
    private static final NodeId N9 = new NodeId("n9");

    private static SessionRun session(String node, String peer, String state, String failure, long received) {
        return new SessionRun(
                new NodeId(node),
                new NodeId(peer),
                state,
                failure,
                Duration.ofSeconds(100),
                Duration.ofSeconds(160),
                0,
                0,
                0,
                received,
                0,
                "plan");
    }

    private static FaultRun fault(Impact impact, FaultTarget target, int from, int until) {
        return new FaultRun(
                "any",
                "",
                Duration.ofSeconds(from),
                Duration.ofSeconds(until),
                target,
                impact,
                Fault.Injection.LASTING);
    }

    private static List<String> withoutCause(FailureCause cause, FaultRun fault, SessionRun... earlier) {
        var failed = session("n1", "n2", "FAILED", "n2 violated the stream protocol", 0);
        return FailedStreams.withoutCause(
                        List.of(new FailedStreams.Failure(failed, Set.of(cause), false, true)),
                        List.of(earlier),
                        List.of(fault))
                .stream()
                .map(Violation::message)
                .toList();
    }

    @Test
    void aPauseOrAWrongClockOfAnotherNodeExplainsNothing() {
        for (Fault unrelated :
                List.of(new Pause(N9, Optional.empty()), new ClockSkew(N9, Duration.ofSeconds(1), Optional.empty()))) {
            assertThat(withoutCause(FailureCause.OTHER, fault(unrelated.impact(), unrelated.target(), 0, 600)))
                    .containsExactly("the stream session of n1 with n2 failed at 2m40s, but no fault affected it:"
                            + " n2 violated the stream protocol");
        }
    }

    @Test
    void corruptionCanBreakADataChannelButNotMakeANodeRejectRanges() {
        var failed = session("n1", "n2", "FAILED", "the receiver closed the connection", 0);
        var corruption = List.of(fault(Impact.CORRUPTION, FaultTarget.parse("*"), 90, 130));
        var broken = new FailedStreams.Failure(failed, Set.of(FailureCause.OTHER), true, true);
        var rejected =
                new FailedStreams.Failure(failed, Set.of(FailureCause.OTHER, FailureCause.NOT_A_REPLICA), true, true);

        assertThat(FailedStreams.withoutCause(List.of(broken), List.of(), corruption))
                .isEmpty();
        assertThat(FailedStreams.withoutCause(List.of(rejected), List.of(), corruption))
                .hasSize(1);
    }

    @Test
    void lostGossipExplainsNoRejectionIfTheRingComesFromTheMetadataLog() {
        var failed = session("n1", "n2", "FAILED", "n2 is not a replica", 0);
        var rejected = new FailedStreams.Failure(failed, Set.of(FailureCause.NOT_A_REPLICA), false, false);
        var lost = fault(Impact.MEMBERSHIP_MESSAGES, FaultTarget.ALL, 90, 130);

        assertThat(FailedStreams.withoutCause(List.of(rejected), List.of(), List.of(lost)))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, *, OTHER, false",
        "REORDER, *, OTHER, false",
        "STOPPED, n1, OTHER, true",
        "STOPPED, n2, OTHER, true",
        "STOPPED, n22, OTHER, false",
        "DISK, n2, OTHER, true",
        "DISK, n9, OTHER, false",
        "PARTITION, n1 n3 | n2, OTHER, true",
        "PARTITION, n2 -> n1, OTHER, true",
        "PARTITION, n3 | n4, OTHER, false",
        "PARTITION, n1 n2 | n3, OTHER, false",
        "PARTITION, n1 n2 | n3, NOT_A_REPLICA, true",
        "PARTITION, n1 | n3, CANCELLED, true",
        "PARTITION, n3 | n4, CANCELLED, false",
        "LOSS, *, OTHER, true",
        "STREAM_MESSAGES, n2, OTHER, true",
        "STREAM_MESSAGES, n9, OTHER, false",
        "MEMBERSHIP_MESSAGES, *, OTHER, false",
        "MEMBERSHIP_MESSAGES, *, NOT_A_REPLICA, true",
        "CORRUPTION, *, CORRUPT_TRANSFER, true",
        "CORRUPTION, n3 | n4, CORRUPT_TRANSFER, false",
        "CORRUPTION, *, CORRUPT_FILE, false",
        "CORRUPTION, *, OTHER, false",
        "FILES, n2, CORRUPT_FILE, true",
        "FILES, n2, CORRUPT_TRANSFER, true",
        "FILES, n2, OTHER, false",
        "FILES, n9, CORRUPT_FILE, false",
    })
    void aFaultExplainsOnlyWhatItCanAffect(Impact impact, String target, FailureCause cause, boolean explains) {
        assertThat(withoutCause(cause, fault(impact, FaultTarget.parse(target), 90, 130)))
                .hasSize(explains ? 0 : 1);
    }

    @ParameterizedTest
    @CsvSource({
        "PARTITION, 1, 2, false",
        "PARTITION, 0, 60, true",
        "LOSS, 0, 60, false",
        "LOSS, 0, 70, true",
        "LOSS, 161, 200, false"
    })
    void aFaultExplainsOnlyASessionOfItsTime(Impact impact, int from, int until, boolean explains) {
        assertThat(withoutCause(FailureCause.OTHER, fault(impact, FaultTarget.ALL, from, until)))
                .hasSize(explains ? 0 : 1);
    }

    @Test
    void damagedFilesExplainALaterFailureOfANodeThatReceivedThem() {
        var damage = fault(Impact.FILES, FaultTarget.of(N9), 1, 1);

        assertThat(withoutCause(FailureCause.CORRUPT_FILE, damage, session("n2", "n9", "COMPLETE", "", 10)))
                .isEmpty();
    }

    @Test
    void aDiskThatIsTooSmallNeedsNoFault() {
        assertThat(withoutCause(FailureCause.NO_SPACE, fault(Impact.NONE, FaultTarget.ALL, 0, 0)))
                .isEmpty();
    }
}
