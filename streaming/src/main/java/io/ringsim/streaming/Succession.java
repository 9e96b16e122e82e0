package io.ringsim.streaming;

import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.RangeStreamer.SessionEnded;
import io.ringsim.spi.SessionRecord;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The history of a session and its successors, from which the initiator decides whether and when the next one starts. Immutable.
 *
 * @param attempt the attempt of the session that runs, or starts next
 * @param bestBytes the most that the receiver has had of the selection
 * @param sentRetries the retries that the peer has asked for in the sessions that have ended
 * @param receivedRetries those that this node has asked for
 * @param outage the break that no session has overcome yet; empty before the first
 */
record Succession(int attempt, long bestBytes, int sentRetries, int receivedRetries, Optional<Outage> outage) {
    static final Succession NONE = new Succession(0, 0, 0, 0, Optional.empty());

    private static final Duration FIRST_BACKOFF = Duration.ofSeconds(1);
    private static final int DOUBLINGS_MAX = 4;

    /**
     * A break, and the sessions that have failed after it without getting further.
     *
     * @param cause the end of the session that broke
     */
    record Outage(SessionEnded cause, Duration since, int laterFailures) {}

    /** Returns whether a failure is a lost connection, a silent peer or a peer's stop. Nothing else is worth a new session. */
    static boolean isBreak(SessionRecord session) {
        return session.failure()
                .filter(failure -> failure.cause() == FailureCause.CONNECTION
                        || (failure.cause() == FailureCause.SHUTDOWN
                                && failure.atFault().contains(session.id().peer())))
                .isPresent();
    }

    /** Returns the history after the running session has {@linkplain #isBreak broken}. */
    Succession after(SessionEnded broken, Duration now) {
        var session = broken.session();
        var next = outage.filter(_ -> session.progressBytes() <= bestBytes)
                .map(same -> new Outage(same.cause(), same.since(), same.laterFailures() + 1))
                .orElse(new Outage(broken, now, /* laterFailures= */ 0));
        return new Succession(
                attempt + 1,
                Math.max(bestBytes, session.progressBytes()),
                sentRetries + session.sent().retries(),
                receivedRetries + session.received().retries(),
                Optional.of(next));
    }

    /** Returns the wait before the next session, or empty if the time after the break is used up. */
    Optional<Duration> backoff(Duration now, Duration limit) {
        var current = outage.orElseThrow();
        var remaining = current.since().plus(limit).minus(now);
        var doubled = FIRST_BACKOFF.multipliedBy(1L << Math.min(current.laterFailures(), DOUBLINGS_MAX));
        return Optional.of(Collections.min(List.of(doubled, remaining))).filter(Duration::isPositive);
    }
}
