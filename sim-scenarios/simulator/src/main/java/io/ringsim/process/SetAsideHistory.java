package io.ringsim.process;

import io.ringsim.ring.Token;
import io.ringsim.spi.Maintenance;
import io.ringsim.storage.Coverage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The ranges that a node's store was asked to set aside, in all its generations. */
public final class SetAsideHistory {

    private record Entry(Duration time, String keyspace, Coverage ranges) {}

    private final List<Entry> entries = new ArrayList<>();

    void add(Duration time, Maintenance.SetAside command) {
        for (var setAside : command.ranges()) {
            entries.add(new Entry(time, setAside.keyspace(), Coverage.of(setAside.ranges())));
        }
    }

    /** Returns whether the store began to set the token aside at or after a time. */
    public boolean beganSince(Duration time, String keyspace, Token token) {
        return entries.stream()
                .anyMatch(entry -> entry.time().compareTo(time) >= 0
                        && entry.keyspace().equals(keyspace)
                        && entry.ranges().contains(token));
    }
}
