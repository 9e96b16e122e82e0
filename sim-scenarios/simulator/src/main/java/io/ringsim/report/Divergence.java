package io.ringsim.report;

import java.util.List;
import java.util.Optional;

/**
 * The first event at which two runs differ, with the events that lead up to it.
 *
 * @param identicalEvents the number of identical events before the divergence
 * @param before the last few of the identical events
 * @param first the event of the first run; empty if that run had already ended
 * @param second the event of the second run; empty if that run had already ended
 * @param fields the fields in which the two events differ
 */
public record Divergence(
        long identicalEvents, List<Line> before, Optional<Line> first, Optional<Line> second, List<Field> fields) {
    public Divergence {
        before = List.copyOf(before);
        fields = List.copyOf(fields);
    }

    /** An event, both as its line in {@code events.ndjson} and as readable text. */
    public record Line(String json, String words) {}

    /** A field and its value in each of the two events. The value is empty if the event lacks the field. */
    public record Field(String name, String first, String second) {}
}
