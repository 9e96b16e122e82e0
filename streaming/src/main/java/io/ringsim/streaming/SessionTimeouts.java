package io.ringsim.streaming;

import io.ringsim.data.Amounts;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.RangeStreamer.FailureCause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** Tracks when a session last received a message and last made progress, and detects timeouts. */
final class SessionTimeouts {
    /** Keeps a short socket timeout from failing a session whose next chunk waits for the throttle. */
    private static final Duration IDLE_TIME_MIN = Duration.ofMinutes(10);

    /** The lowest speed, in bytes per second, that is expected of the verification of a kept file. It reports no progress. */
    private static final long VERIFICATION_RATE_MIN = 10 << 20;

    private final Clock clock;
    private final StreamingSettings settings;
    private LongSupplier largestUnverified = () -> 0;
    private long lastMessageNanos;
    private long lastProgressNanos;
    private OptionalLong pausedAtNanos = OptionalLong.empty();

    SessionTimeouts(Clock clock, StreamingSettings settings) {
        this.clock = clock;
        this.settings = settings;
        recordProgress();
    }

    /** Extends the time without content by the verification of a kept file, whose size the supplier returns. */
    void allowVerification(LongSupplier largestFileBytes) {
        largestUnverified = largestFileBytes;
    }

    void recordMessage() {
        lastMessageNanos = clock.nanos();
    }

    /**
     * Restarts the transfer task timeout while the sender waits for a permit to send. In Cassandra such a wait cannot
     * time out, because the timeout starts only after a file has been sent.
     */
    void recordWaitForPermit() {
        lastProgressNanos = clock.nanos();
    }

    /** Starts or ends a pause by the policy, which may last for the socket timeout in every profile. */
    void setPaused(boolean isPaused) {
        pausedAtNanos = isPaused ? OptionalLong.of(clock.nanos()) : OptionalLong.empty();
    }

    /** Returns whether the peer has missed a keep-alive, so that its silence explains a lack of content. */
    boolean isPeerSilent() {
        var period = settings.timeouts().effectivePeriod();
        return remaining(lastMessageNanos, period.plus(period.dividedBy(2))).isZero();
    }

    void recordProgress() {
        lastMessageNanos = clock.nanos();
        lastProgressNanos = lastMessageNanos;
    }

    /**
     * Returns the timeout that expires first.
     *
     * @param usesDataChannel whether content uses a data channel, in which case the socket timeout also applies to content
     *     progress
     */
    SessionTimeout next(boolean usesDataChannel) {
        return first(usesDataChannel, /* awaitsMessages= */ true);
    }

    /** Like {@link #next}, but assumes that keep-alives continue if they alone have outlasted the socket timeout. */
    SessionTimeout predict(boolean usesDataChannel) {
        var limit = settings.timeouts().streamingSocketTimeout();
        return first(usesDataChannel, !remaining(lastProgressNanos, limit).isZero());
    }

    private SessionTimeout first(boolean usesDataChannel, boolean awaitsMessages) {
        var limit = settings.timeouts().streamingSocketTimeout();
        var running = new ArrayList<SessionTimeout>();
        if (awaitsMessages) {
            var reason = "no message received for " + describe(limit);
            running.add(new SessionTimeout(remaining(lastMessageNanos, limit), FailureCause.CONNECTION, reason));
        }
        if (usesDataChannel || settings.failsIdleSessions()) {
            var idleLimit = usesDataChannel ? limit : Collections.max(List.of(limit, IDLE_TIME_MIN));
            var verification = Duration.ofSeconds(largestUnverified.getAsLong() / VERIFICATION_RATE_MIN);
            var reason = "no content transferred for " + describe(idleLimit)
                    + (verification.isZero()
                            ? ""
                            : ", and " + Amounts.duration(verification) + " more to verify a kept file");
            running.add(new SessionTimeout(
                    remaining(lastProgressNanos, idleLimit.plus(verification)), FailureCause.STALLED, reason));
        }
        pausedAtNanos.ifPresent(since -> running.add(new SessionTimeout(
                remaining(since, limit), FailureCause.STALLED, "no content sent for " + describe(limit))));
        running.add(ofTransferTask(FailureCause.STALLED));
        return Collections.min(running, Comparator.comparing(SessionTimeout::remaining));
    }

    /** Returns a limit that derives from the socket timeout, with the name of that setting. */
    private String describe(Duration limit) {
        var socketTimeout = settings.timeouts().streamingSocketTimeout();
        var raised =
                " is " + Amounts.duration(socketTimeout) + ", but a live peer gets at least " + Amounts.duration(limit);
        return Amounts.duration(limit) + " (streaming_socket_timeout" + (limit.equals(socketTimeout) ? "" : raised)
                + ")";
    }

    /** Returns the timeout for the progress of any file, with the cause that its expiry would have. */
    SessionTimeout ofTransferTask(FailureCause cause) {
        var limit = settings.failsStalledTransfers()
                ? settings.timeouts().streamTransferTaskTimeout()
                : StreamingSettings.Timeouts.NO_TIMEOUT;
        var reason = "no progress for " + Amounts.duration(limit) + " (a fixed limit)";
        return new SessionTimeout(remaining(lastProgressNanos, limit), cause, reason);
    }

    private Duration remaining(long sinceNanos, Duration limit) {
        var remaining = limit.minusNanos(clock.nanos() - sinceNanos);
        return remaining.isNegative() ? Duration.ZERO : remaining;
    }
}
