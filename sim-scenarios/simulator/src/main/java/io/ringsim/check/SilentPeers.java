package io.ringsim.check;

import io.ringsim.data.Amounts;
import io.ringsim.history.FaultHistory;
import io.ringsim.history.SessionLog.Silence;
import io.ringsim.scenario.Impact;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.List;

/** Finds stream sessions that waited for a silent peer much longer than the socket timeout. */
final class SilentPeers {
    /** A node checks for a silent peer twice per timeout, so detection takes up to 1.5 timeouts. */
    private static final double DETECTION_FACTOR = 1.5;

    private static final Duration DETECTION_SLACK = Duration.ofSeconds(1);

    private SilentPeers() {}

    /**
     * Returns one violation per excessive wait, except where the waiting node itself was paused.
     *
     * @param timeout the socket timeout, or zero if it is disabled
     */
    static List<Violation> findExcessiveWaits(List<Silence> silences, FaultHistory faults, Duration timeout) {
        var limit = Duration.ofMillis((long) (DETECTION_FACTOR * timeout.toMillis()))
                .plus(DETECTION_SLACK);
        return silences.stream()
                .filter(silence -> !timeout.isZero() && silence.duration().compareTo(limit) > 0)
                .filter(silence -> !faults.anyMatch(fault -> explains(fault, silence)))
                .map(silence -> Violation.of(
                        ViolationKind.STREAM_HUNG,
                        silence.node() + " received nothing from " + silence.peer() + " for "
                                + Amounts.duration(silence.duration()) + " starting at "
                                + Amounts.timestamp(silence.from())
                                + " and kept waiting; the socket timeout is " + Amounts.duration(timeout),
                        silence.node(),
                        silence.peer()))
                .toList();
    }

    private static boolean explains(FaultHistory.Period fault, Silence silence) {
        return fault.hadImpactOn(Impact.PAUSED, silence.node()) && fault.overlaps(silence.from(), silence.until());
    }
}
