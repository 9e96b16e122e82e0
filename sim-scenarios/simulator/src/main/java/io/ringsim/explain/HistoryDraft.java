package io.ringsim.explain;

import io.ringsim.check.client.StoredValues;
import io.ringsim.data.Partition;
import io.ringsim.explain.KeyHistory.Kind;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The events of the nodes while the run is in progress. */
final class HistoryDraft {
    private final Supplier<Duration> clock;
    private final List<DraftEvent> events = new ArrayList<>();

    HistoryDraft(Supplier<Duration> clock) {
        this.clock = clock;
    }

    Duration now() {
        return clock.get();
    }

    /** Adds an event without data. */
    DraftEvent add(NodeId node, Kind kind, String detail) {
        var event = new DraftEvent(now(), Optional.of(node), kind, detail);
        events.add(event);
        return event;
    }

    /** Adds an event about a partition, or about no data if it is empty. */
    DraftEvent add(NodeId node, Kind kind, Optional<Partition> data, String detail) {
        var event = add(node, kind, detail);
        data.map(StoredValues::of).ifPresent(event::setData);
        return event;
    }

    void remove(DraftEvent event) {
        events.remove(events.lastIndexOf(event));
    }

    List<DraftEvent> events() {
        return List.copyOf(events);
    }
}
