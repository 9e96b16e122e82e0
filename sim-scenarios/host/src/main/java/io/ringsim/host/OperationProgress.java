package io.ringsim.host;

import io.ringsim.spi.RangeStreamer;
import io.ringsim.streaming.StreamState;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The progress of an operation, as computed from its steps and stream events. Immutable.
 *
 * @param reported changes only with the step or the percentage
 * @param plans the state of each stream plan, by name
 * @param streamingSince the time of the first stream event
 */
record OperationProgress(
        RingOperation.Progress reported, SortedMap<String, StreamState> plans, Duration streamingSince) {
    static final OperationProgress NONE = new OperationProgress(
            new RingOperation.Progress("", 0, 0, 0, Optional.empty()), Collections.emptySortedMap(), Duration.ZERO);

    OperationProgress withEvent(RangeStreamer.Event event, Duration now) {
        var next = new TreeMap<>(plans);
        next.put(
                event.plan(),
                plans.getOrDefault(event.plan(), StreamState.of(event.plan(), ""))
                        .with(event));
        return new OperationProgress(reported, next, plans.isEmpty() ? now : streamingSince)
                .withStep(reported.step(), now);
    }

    OperationProgress withStep(String step, Duration now) {
        long bytes =
                plans.values().stream().mapToLong(StreamState::transferredBytes).sum();
        long total = Math.max(bytes, totalBytes());
        int percent = Math.max(reported.percent(), (int) Math.min(99, 100 * bytes / Math.max(1, total)));
        if (percent == reported.percent() && step.equals(reported.step())) {
            return this;
        }
        var remaining = Optional.of(now.minus(streamingSince))
                .filter(any -> bytes > 0)
                .map(elapsed -> elapsed.multipliedBy(total - bytes).dividedBy(bytes));
        return new OperationProgress(
                new RingOperation.Progress(step, percent, bytes, total, remaining), plans, streamingSince);
    }

    RingOperation.Progress completed() {
        return new RingOperation.Progress("completed", 100, totalBytes(), totalBytes(), Optional.of(Duration.ZERO));
    }

    private long totalBytes() {
        return plans.values().stream().mapToLong(StreamState::totalBytes).sum();
    }
}
