package io.ringsim.explain;

import io.ringsim.data.Partition;
import io.ringsim.explain.KeyHistory.Kind;
import io.ringsim.ring.NodeId;
import io.ringsim.check.client.StoredValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The events of a history while the run is in progress. An event can be amended when its outcome becomes known. */
final class HistoryDraft {
    /** An event that can still change. */
    static final class Line {
        private Duration at;
        private final NodeId node;
        private Kind kind;
        private String detail;
        private String value = "";
        private Optional<Long> timestamp = Optional.empty();
        private Optional<String> holds = Optional.empty();
        private Optional<KeyHistory.Mark> mark = Optional.empty();

        private Line(Duration at, NodeId node, Kind kind, String detail) {
            this.at = at;
            this.node = node;
            this.kind = kind;
            this.detail = detail;
        }

        void at(Duration time) {
            at = time;
        }

        void mark(KeyHistory.Mark special) {
            mark = Optional.of(special);
        }

        void amend(Kind other, String otherDetail) {
            kind = other;
            detail = otherDetail;
        }
    }

    private final Supplier<Duration> clock;
    private final List<Line> lines = new ArrayList<>();

    HistoryDraft(Supplier<Duration> clock) {
        this.clock = clock;
    }

    Duration now() {
        return clock.get();
    }

    /** Adds an event without data. */
    void add(NodeId node, Kind kind, String detail) {
        lines.add(new Line(now(), node, kind, detail));
    }

    /** Adds an event about some data. */
    Line add(NodeId node, Kind kind, String value, Optional<Long> timestamp, String detail) {
        var line = new Line(now(), node, kind, detail);
        line.value = value;
        line.timestamp = timestamp;
        lines.add(line);
        return line;
    }

    /** Adds an event about a partition, or about no data if it is empty. */
    Line add(NodeId node, Kind kind, Optional<Partition> data, String detail) {
        var values = data.map(StoredValues::of);
        return add(
                node,
                kind,
                values.map(StoredValues::toString).orElse(""),
                values.flatMap(StoredValues::timestamp),
                detail);
    }

    /** Adds an event of a node's storage, after which the node holds the given data. */
    Line stored(NodeId node, Kind kind, String value, Optional<Long> timestamp, String holds, String detail) {
        var line = add(node, kind, value, timestamp, detail);
        line.holds = Optional.of(holds);
        return line;
    }

    void remove(Line line) {
        lines.remove(lines.lastIndexOf(line));
    }

    List<KeyHistory.Entry> entries() {
        return lines.stream()
                .map(line -> new KeyHistory.Entry(
                        line.at,
                        Optional.of(line.node),
                        line.kind,
                        line.value,
                        line.timestamp,
                        line.holds,
                        line.detail,
                        Optional.empty(),
                        line.mark,
                        Optional.empty()))
                .toList();
    }
}
