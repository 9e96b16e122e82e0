package io.ringsim.host;

import akka.Done;
import akka.NotUsed;
import akka.actor.ExtendedActorSystem;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.Tagged;
import akka.stream.javadsl.Source;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Bytes;
import io.ringsim.runtime.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The events of all persistence ids, with one partition for each id. Its static column holds the highest sequence number. Every
 * change is a lightweight transaction on that column, so no number is written twice, not even after its event was deleted, and
 * no clock decides the order. Thread-safe.
 */
final class EventTable {
    private static final String DEFINITION =
            "(persistence_id text, sequence_nr bigint, highest bigint STATIC, deleted_to bigint STATIC,"
                    + " writer text, event blob, PRIMARY KEY (persistence_id, sequence_nr))";
    private static final String INSERT =
            "INSERT INTO $table (persistence_id, sequence_nr, writer, event) VALUES (?, ?, ?, ?); ";
    private static final String SET_HIGHEST = "UPDATE $table SET highest = ? WHERE persistence_id = ? IF highest = ?; ";

    /** The update only carries the condition, which always holds. It gives the tombstone a later timestamp than the events have. */
    private static final String DELETE =
            "BEGIN BATCH UPDATE $table SET deleted_to = ? WHERE persistence_id = ? IF highest >= ?;"
                    + " DELETE FROM $table WHERE persistence_id = ? AND sequence_nr <= ?; APPLY BATCH";

    /** An event with its serialized form. */
    record Serialized(PersistentRepr event, Bytes bytes) {}

    private final PersistenceTable table;
    private final Clock clock;

    EventTable(ExtendedActorSystem system) {
        this.table = new PersistenceTable(system, "events", DEFINITION);
        this.clock = Clock.of(system);
    }

    /** Serializes an event. Its tags are not stored, because there is no query by tag. */
    Serialized serialize(PersistentRepr event) {
        var stored = event.withPayload(event.payload() instanceof Tagged tagged ? tagged.payload() : event.payload())
                .withTimestamp(clock.instant().toEpochMilli());
        return new Serialized(event, Bytes.wrap(table.serialize(stored)));
    }

    /** Appends events of one writer, all or none. The stage fails if another writer has used one of their numbers. */
    CompletionStage<Done> append(List<Serialized> events) {
        return append(events, events.get(0).event().sequenceNr() - 1);
    }

    private CompletionStage<Done> append(List<Serialized> events, long highest) {
        var first = events.get(0).event();
        var id = first.persistenceId();
        var values = new ArrayList<@Nullable Object>();
        Collections.addAll(
                values, events.get(events.size() - 1).event().sequenceNr(), id, highest == 0 ? null : highest);
        events.forEach(each -> Collections.addAll(
                values,
                id,
                each.event().sequenceNr(),
                each.event().writerUuid(),
                each.bytes().toBuffer()));
        return table.writeIf(
                        "BEGIN BATCH " + SET_HIGHEST + INSERT.repeat(events.size()) + "APPLY BATCH", values.toArray())
                .thenCompose(result -> {
                    if (PersistenceTable.isApplied(result)) {
                        return CompletableFuture.completedFuture(Done.getInstance());
                    }
                    long actual = PersistenceTable.number(result, "highest");
                    // The writer has skipped the numbers of events that were rejected.
                    return actual < first.sequenceNr() ? append(events, actual) : requireStored(first);
                });
    }

    /** A repeated attempt finds its own events. */
    private CompletionStage<Done> requireStored(PersistentRepr event) {
        return table.execute(
                        "SELECT writer FROM $table WHERE persistence_id = ? AND sequence_nr = ?",
                        ConsistencyLevel.SERIAL,
                        event.persistenceId(),
                        event.sequenceNr())
                .thenApply(rows -> {
                    if (rows.isEmpty() || !event.writerUuid().equals(rows.get(0).get("writer", String.class))) {
                        throw new RingException(
                                RingException.Kind.INVALID,
                                "another incarnation of " + event.persistenceId() + " has used the sequence number "
                                        + event.sequenceNr() + "; this one must restart and recover");
                    }
                    return Done.getInstance();
                });
    }

    /**
     * Returns the highest sequence number that was ever written, or 0.
     *
     * @param level SERIAL also completes a write whose writer has crashed
     */
    CompletionStage<Long> highest(String id, ConsistencyLevel level) {
        return table.execute("SELECT DISTINCT highest FROM $table WHERE persistence_id = ?", level, id)
                .thenApply(rows -> rows.isEmpty() ? 0 : PersistenceTable.number(rows.get(0), "highest"));
    }

    /** Returns the events between two sequence numbers, inclusive. */
    Source<PersistentRepr, NotUsed> read(String id, long from, long to) {
        return from > to
                ? Source.empty()
                : table.select(
                                "SELECT event FROM $table WHERE persistence_id = ? AND sequence_nr >= ? AND sequence_nr <= ?",
                                Ring.PAGE_SIZE,
                                id,
                                from,
                                to)
                        .map(row ->
                                (PersistentRepr) table.deserialize(row, "event").orElseThrow());
    }

    /** Deletes the events up to a sequence number. Later events are not affected, whatever the number is. */
    CompletionStage<Done> delete(String id, long to) {
        return highest(id, ConsistencyLevel.SERIAL)
                .thenCompose(highest -> highest == 0
                        ? CompletableFuture.completedFuture(Done.getInstance())
                        : table.writeIf(DELETE, Math.min(to, highest), id, highest, id, Math.min(to, highest))
                                .thenApply(result -> Done.getInstance()));
    }
}
