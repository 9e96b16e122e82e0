package io.ringsim.deployment;

import io.ringsim.ring.Token;
import io.ringsim.spi.Maintenance;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.sized.SizedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The ranges that a node's store was asked to discard, in all its generations. The checks treat them like a cleanup. */
public final class DiscardHistory {
    /** @param hadBytes whether a size-only table had data in the ranges */
    private record Entry(Duration time, String keyspace, Coverage ranges, boolean hadBytes) {}

    private final List<Entry> entries = new ArrayList<>();

    /** The times at which the store resumed serving its discarded ranges. */
    private final NavigableSet<Duration> served = new TreeSet<>();

    void served(Duration time) {
        served.add(time);
    }

    /**
     * Returns the start of each discard for which the store has rejected requests at or after a time, oldest first.
     *
     * @param isRequested tests whether the discarded ranges matter to the caller
     */
    public List<Duration> rejectingSince(Duration time, String keyspace, Predicate<Coverage> isRequested) {
        var lastServed = served.lower(time);
        return entries.stream()
                .filter(entry -> entry.keyspace().equals(keyspace) && isRequested.test(entry.ranges()))
                .map(Entry::time)
                .filter(start -> lastServed == null || start.compareTo(lastServed) >= 0)
                .toList();
    }

    void add(Duration time, Maintenance.Discard discard, SizedStore store) {
        for (var each : discard.ranges()) {
            var ranges = Coverage.of(each.ranges());
            boolean hadBytes = store.tablesOf(each.keyspace()).stream().anyMatch(table -> table.bytesIn(ranges) > 0);
            entries.add(new Entry(time, each.keyspace(), ranges, hadBytes));
        }
    }

    /** Returns whether a discard of the token began at or after a time. */
    public boolean discardedSince(Duration time, String keyspace, Token token) {
        return of(keyspace, token).anyMatch(entry -> entry.time().compareTo(time) >= 0);
    }

    /** Returns whether a discard of the token had to rewrite a size-only table. */
    public boolean rewrote(String keyspace, Token token) {
        return of(keyspace, token).anyMatch(Entry::hadBytes);
    }

    private Stream<Entry> of(String keyspace, Token token) {
        return entries.stream()
                .filter(entry ->
                        entry.keyspace().equals(keyspace) && entry.ranges().contains(token));
    }
}
