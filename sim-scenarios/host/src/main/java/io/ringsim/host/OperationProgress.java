package io.ringsim.host;

import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.SessionRecord;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The progress of an operation, as computed from its steps and stream events.
 * The map is not copied, and must not be modified.
 *
 * @param reported the progress that the caller sees, which is updated only when the step or the percentage changes
 * @param sessions the latest record of each stream session
 * @param streamingSince the time of the first stream event
 */
record OperationProgress(
        RingOperation.Progress reported, Map<SessionRecord.Id, SessionRecord> sessions, Duration streamingSince) {
    /**
     * The highest percentage before the operation completes. Even if all known bytes have been streamed, further steps
     * and stream sessions may follow.
     */
    private static final int RUNNING_PERCENT_MAX = 99;

    static final OperationProgress NONE = new OperationProgress(
            new RingOperation.Progress(
                    /* step= */ "", /* percent= */ 0, /* bytes= */ 0, /* totalBytes= */ 0, Optional.empty()),
            Collections.emptyMap(),
            Duration.ZERO);

    OperationProgress withEvent(RangeStreamer.Event event, Duration now) {
        var next = new LinkedHashMap<>(sessions);
        if (event instanceof RangeStreamer.SessionEvent ofSession) {
            next.put(ofSession.session().id(), ofSession.session());
        }
        return new OperationProgress(reported, next, sessions.isEmpty() ? now : streamingSince)
                .withStep(reported.step(), now);
    }

    OperationProgress withStep(String step, Duration now) {
        long bytes = SessionRecord.withoutReplaced(sessions.values()).stream()
                .mapToLong(SessionRecord::progressBytes)
                .sum();
        long total = Math.max(bytes, totalBytes());
        int streamedPercent = (int) Math.min(RUNNING_PERCENT_MAX, 100 * bytes / Math.max(1, total));
        int percent = Math.max(reported.percent(), streamedPercent);
        if (percent == reported.percent() && step.equals(reported.step())) {
            return this;
        }
        var elapsed = now.minus(streamingSince);
        // What an earlier operation has left took none of this one's time.
        long streamed = bytes
                - sessions.values().stream()
                        .filter(session -> session.id().attempt() == 0)
                        .mapToLong(SessionRecord::reusedBytes)
                        .sum();
        Optional<Duration> remaining =
                streamed > 0 ? Optional.of(elapsed.multipliedBy(total - bytes).dividedBy(streamed)) : Optional.empty();
        return new OperationProgress(
                new RingOperation.Progress(step, percent, bytes, total, remaining), sessions, streamingSince);
    }

    RingOperation.Progress finalProgress() {
        return new RingOperation.Progress("completed", 100, totalBytes(), totalBytes(), Optional.of(Duration.ZERO));
    }

    private long totalBytes() {
        return SessionRecord.withoutReplaced(sessions.values()).stream()
                .mapToLong(SessionRecord::totalBytes)
                .sum();
    }
}
