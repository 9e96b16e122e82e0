package io.ringsim.host;

import io.ringsim.spi.RangeStreamer;
import io.ringsim.streaming.StreamState;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The progress of an operation, as computed from its steps and stream events.
 * The map is not copied, and must not be modified.
 *
 * @param reported the progress that the caller sees, which is updated only when the step or the percentage changes
 * @param plans the state of each stream plan, by name
 * @param streamingSince the time of the first stream event
 */
record OperationProgress(
        RingOperation.Progress reported, SortedMap<String, StreamState> plans, Duration streamingSince) {
    /**
     * The highest percentage before the operation completes. Even if all known bytes have been streamed, further steps
     * and stream sessions may follow.
     */
    private static final int RUNNING_PERCENT_MAX = 99;

    static final OperationProgress NONE = new OperationProgress(
            new RingOperation.Progress(
                    /* step= */ "", /* percent= */ 0, /* bytes= */ 0, /* totalBytes= */ 0, Optional.empty()),
            Collections.emptySortedMap(),
            Duration.ZERO);

    OperationProgress withEvent(RangeStreamer.Event event, Duration now) {
        var plan = plans.getOrDefault(event.plan(), StreamState.of(event.plan(), ""));
        var next = new TreeMap<>(plans);
        next.put(event.plan(), plan.withEvent(event));
        return new OperationProgress(reported, next, plans.isEmpty() ? now : streamingSince)
                .withStep(reported.step(), now);
    }

    OperationProgress withStep(String step, Duration now) {
        long bytes =
                plans.values().stream().mapToLong(StreamState::transferredBytes).sum();
        long total = Math.max(bytes, totalBytes());
        int streamedPercent = (int) Math.min(RUNNING_PERCENT_MAX, 100 * bytes / Math.max(1, total));
        int percent = Math.max(reported.percent(), streamedPercent);
        if (percent == reported.percent() && step.equals(reported.step())) {
            return this;
        }
        var elapsed = now.minus(streamingSince);
        Optional<Duration> remaining =
                bytes > 0 ? Optional.of(elapsed.multipliedBy(total - bytes).dividedBy(bytes)) : Optional.empty();
        return new OperationProgress(
                new RingOperation.Progress(step, percent, bytes, total, remaining), plans, streamingSince);
    }

    RingOperation.Progress finalProgress() {
        return new RingOperation.Progress("completed", 100, totalBytes(), totalBytes(), Optional.of(Duration.ZERO));
    }

    private long totalBytes() {
        return plans.values().stream().mapToLong(StreamState::totalBytes).sum();
    }
}
