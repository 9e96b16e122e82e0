package io.ringsim.workload;

import static java.util.Objects.requireNonNull;

import io.ringsim.workload.WorkloadRequest.Write;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;

/**
 * Measures how stale the reads of one workload are. Writes are ordered by the virtual time at which their clients issued
 * them, and not by their timestamps, so a write that loses to a skewed clock makes later reads stale. Not thread-safe.
 */
final class Staleness {
    /** Timestamps cannot order writes that are less than this apart, so neither is the older one. */
    private static final Duration RESOLUTION = Duration.ofNanos(1_000);

    /** The issue time of the absent value with which each key begins. */
    private static final Duration INITIAL = RESOLUTION.negated();

    /**
     * The writes of one key.
     *
     * @param acknowledged maps the issue time of a write to the time of its acknowledgement. A write is omitted if a
     *     newer write was acknowledged before it, because a read that misses it also misses that newer write. The keys
     *     and the values therefore both ascend.
     * @param deletions the issue time of each attempt of a deletion that was not rejected, newest first
     */
    private record Writes(NavigableMap<Duration, Duration> acknowledged, Queue<Duration> deletions) {}

    /** The issue time of each write and deletion, by its request number, which is also the value that a read finds. */
    private final Map<Long, Duration> issueTimes = new HashMap<>();

    private final Map<Integer, Writes> writesByKey = new HashMap<>();

    private Writes writesOf(WorkloadRequest request) {
        return writesByKey.computeIfAbsent(
                request.key(), any -> new Writes(new TreeMap<>(), new PriorityQueue<>(Comparator.reverseOrder())));
    }

    /** Records a new request, before its first attempt. */
    void onIssued(WorkloadRequest request, Duration now) {
        if (request instanceof Write write) {
            issueTimes.put(write.number(), now);
            write.together().forEach(other -> issueTimes.put(other.number(), now));
        }
    }

    void onAttemptBegan(Attempt attempt) {
        if (attempt.request() instanceof Write write && write.version().isDeletion()) {
            writesOf(write).deletions().add(requireNonNull(issueTimes.get(write.number())));
        }
    }

    void onAttemptEnded(Attempt attempt) {
        if (!(attempt.request() instanceof Write write)) {
            return;
        }
        var issuedAt = requireNonNull(issueTimes.get(write.number()));
        var writes = writesOf(write);
        boolean isNewestAcknowledged =
                attempt.result().isSuccess() && writes.acknowledged().ceilingKey(issuedAt) == null;
        if (isNewestAcknowledged) {
            writes.acknowledged().put(issuedAt, attempt.ended());
        } else if (attempt.result() instanceof Attempt.Refused
                && write.version().isDeletion()) {
            writes.deletions().remove(issuedAt);
        }
    }

    /** Returns the {@linkplain MeasuredRequest#staleness staleness} of the response to an attempt. */
    Optional<Duration> measure(Attempt read, Attempt.Result result) {
        if (!(result instanceof Attempt.Found found)) {
            return Optional.empty();
        }
        var writes = writesOf(read.request());
        // A client cannot tell which deletion it has read, so it assumes the newest.
        var readValueIssuedAt =
                found.value() == Attempt.Found.NOTHING ? writes.deletions().peek() : issueTimes.get(found.value());
        var firstMissedWrite = writes.acknowledged()
                .ceilingEntry(
                        Objects.requireNonNullElse(readValueIssuedAt, INITIAL).plus(RESOLUTION));
        return firstMissedWrite == null || firstMissedWrite.getValue().compareTo(read.began()) > 0
                ? Optional.empty()
                : Optional.of(read.began().minus(firstMissedWrite.getValue()));
    }
}
