package io.ringsim.scenario.hosts;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The loss of one host's copy of the data, and of its hints, by a lost disk or a removal.
 *
 * @param streamed the time at which all nodes of the host were replaced or removed; empty if an operation reported
 *     missing data, or its outcome is unknown
 * @param repaired the end of the first repair of the whole ring that started after the host was replaced or removed
 */
record DataLoss(int host, Duration at, Optional<Duration> streamed, Optional<Duration> repaired) {
    DataLoss(int host, Duration at) {
        this(host, at, Optional.empty(), Optional.empty());
    }

    DataLoss streamedBy(Duration time) {
        return new DataLoss(host, at, Optional.of(time), repaired);
    }

    DataLoss repairedBy(Duration time) {
        return repaired.isPresent() ? this : new DataLoss(host, at, streamed, Optional.of(time));
    }

    /** Returns whether an acknowledged write can be on less than a quorum at the given time. */
    boolean isOpenAt(Duration time) {
        return at.compareTo(time) <= 0
                && Stream.concat(streamed.stream(), repaired.stream()).noneMatch(end -> end.compareTo(time) <= 0);
    }
}
