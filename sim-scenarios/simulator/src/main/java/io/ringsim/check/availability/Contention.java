package io.ringsim.check.availability;

import io.ringsim.check.CheckTally;
import io.ringsim.data.Amounts;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks the Paxos requests for one partition. Competing requests may time out on a healthy ring, as in Cassandra, but
 * some of the conditional writes among them must be decided.
 */
final class Contention {
    /** The number of contended conditional writes in a row whose timeouts mean that Paxos makes no progress. */
    static final int TIMEOUTS_MAX = 20;

    /** How long the messages of a request that has ended may still reach replicas and compete with later requests. */
    private static final Duration LINGERING = Duration.ofMillis(250);

    /** One Paxos request. */
    static final class Round {
        /** Whether another request for the partition was open at the same time. */
        private boolean hasOverlap;
        /** Whether the request began while messages of an earlier request could still be in flight. */
        private boolean followsClosely;

        /** Returns whether the request competed with another one. */
        boolean isContended() {
            return hasOverlap || followsClosely;
        }
    }

    private final List<Round> openRounds = new ArrayList<>();
    /** The time until which requests that have ended may still compete with a new request. */
    private Duration busyUntil = Duration.ZERO;

    private int consecutiveTimeouts;
    private Duration firstTimeoutAt = Duration.ZERO;

    Round beginRound(Duration now) {
        var round = new Round();
        round.followsClosely = now.compareTo(busyUntil) < 0;
        round.hasOverlap = !openRounds.isEmpty();
        openRounds.forEach(other -> other.hasOverlap = true);
        openRounds.add(round);
        return round;
    }

    /** Records that the client no longer waits for a request, which its coordinator runs until the given time. */
    void endRound(Round round, Duration until) {
        openRounds.remove(round);
        var quietAt = until.plus(LINGERING);
        busyUntil = quietAt.compareTo(busyUntil) > 0 ? quietAt : busyUntil;
    }

    /** Records a conditional write that was decided, and returns the result of the progress check. */
    CheckResult recordDecision(Round round) {
        if (round.hasOverlap) {
            consecutiveTimeouts = 0;
        }
        return CheckResult.of(round.hasOverlap ? 1 : 0, List.of());
    }

    /**
     * Records a contended conditional write that timed out on healthy nodes, and returns the result of the progress
     * check.
     *
     * @param failure the failure of that write
     */
    CheckResult recordTimeout(Duration began, Violation failure) {
        if (consecutiveTimeouts == 0) {
            firstTimeoutAt = began;
        }
        consecutiveTimeouts++;

        var tally = new CheckTally().addExamined(1);
        if (consecutiveTimeouts == TIMEOUTS_MAX) {
            tally.addViolation(failure.withKind(ViolationKind.CONDITIONAL_WRITES_STARVED)
                    .withPrefix(TIMEOUTS_MAX + " contended conditional writes in a row have timed out since "
                            + Amounts.timestamp(firstTimeoutAt) + ", most recently "));
        }
        return tally.result();
    }
}
