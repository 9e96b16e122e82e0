package io.ringsim.host.persistence;

import akka.Done;
import akka.NotUsed;
import akka.actor.ExtendedActorSystem;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.Tagged;
import akka.stream.javadsl.Source;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.host.CqlRow;
import io.ringsim.host.PersistenceTable;
import io.ringsim.runtime.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The table of the journal, with one partition for each persistence id. A static column holds the highest sequence
 * number of the partition. Every append is a lightweight transaction on that column, so no sequence number is written
 * twice, not even after its event was deleted, and the order of writes does not depend on clocks. Thread-safe.
 *
 * <p>A row holds one event, or in a large write several consecutive ones. Its key is the sequence number of its last event. A
 * deletion may end inside a row, so reads skip the events up to {@code deleted_to}.
 */
final class EventTable {
    /** The maximum number of rows in one append. Each row is a statement of a batch, and a batch has a limited size. */
    private static final int ROWS_MAX = 200;

    private static final String INSERT =
            "INSERT INTO $table (persistence_id, sequence_nr, writer, event) VALUES (?, ?, ?, ?); ";
    private static final String SET_HIGHEST = "UPDATE $table SET highest = ? WHERE persistence_id = ? IF highest = ?; ";

    /** The condition keeps {@code deleted_to} from decreasing, and gives the tombstone a later timestamp than the events have. */
    private static final String DELETE =
            "BEGIN BATCH UPDATE $table SET deleted_to = ? WHERE persistence_id = ? IF deleted_to = ?;"
                    + " DELETE FROM $table WHERE persistence_id = ? AND sequence_nr <= ?; APPLY BATCH";

    /** An event with its serialized form. */
    record Serialized(PersistentRepr event, Payload payload) {}

    private final PersistenceTable table;
    private final Clock clock;

    EventTable(ExtendedActorSystem system) {
        this.table = new PersistenceTable(system, PersistenceTable.Plugin.JOURNAL);
        this.clock = Clock.of(system);
    }

    /** Serializes an event and its tags. */
    Serialized serialize(PersistentRepr event) {
        var stored = event.withTimestamp(clock.instant().toEpochMilli());
        Collection<String> tags = List.of();
        if (event.payload() instanceof Tagged tagged) {
            stored = stored.withPayload(tagged.payload());
            tags = CollectionConverters.asJava(tagged.tags());
        }
        return new Serialized(event, new Payload(table.serialize(stored), tags));
    }

    /** Appends events of one writer, all or none. The stage fails if another writer has used one of their numbers. */
    CompletionStage<Done> append(List<Serialized> events) {
        return append(events, events.get(0).event().sequenceNr() - 1);
    }

    /** Appends the events if the stored highest sequence number is the expected one, which is 0 for a new partition. */
    private CompletionStage<Done> append(List<Serialized> events, long expectedHighest) {
        var first = events.get(0).event();
        var id = first.persistenceId();
        long last = events.get(events.size() - 1).event().sequenceNr();
        var cql = new StringBuilder("BEGIN BATCH " + SET_HIGHEST);
        var values = new ArrayList<@Nullable Object>();
        Collections.addAll(values, last, id, expectedHighest == 0 ? null : expectedHighest);
        int eventsPerRow = (events.size() + ROWS_MAX - 1) / ROWS_MAX;
        for (int start = 0; start < events.size(); start += eventsPerRow) {
            var row = events.subList(start, Math.min(start + eventsPerRow, events.size()));
            var blob = Payload.pack(row.stream().map(Serialized::payload).toList());
            cql.append(INSERT);
            Collections.addAll(values, id, row.get(row.size() - 1).event().sequenceNr(), first.writerUuid(), blob);
        }
        return table.writeIf(cql + "APPLY BATCH", values.toArray())
                .thenCompose(result -> onAppendResult(events, result));
    }

    private CompletionStage<Done> onAppendResult(List<Serialized> events, CqlRow result) {
        if (PersistenceTable.isApplied(result)) {
            return CompletableFuture.completedFuture(Done.getInstance());
        }
        var first = events.get(0).event();
        long actualHighest = PersistenceTable.numberOrZero(result, "highest");
        if (actualHighest < first.sequenceNr()) {
            // The writer has skipped the numbers of events that were rejected.
            return append(events, actualHighest);
        }
        return requireStored(first, events.get(events.size() - 1).event().sequenceNr());
    }

    /** Succeeds if an earlier attempt of the same writer has stored the events, and fails otherwise. */
    private CompletionStage<Done> requireStored(PersistentRepr event, long lastSequenceNr) {
        return table.execute(
                        "SELECT writer FROM $table WHERE persistence_id = ? AND sequence_nr = ?",
                        ConsistencyLevel.SERIAL,
                        event.persistenceId(),
                        lastSequenceNr)
                .thenApply(rows -> requireSameWriter(event, rows));
    }

    private static Done requireSameWriter(PersistentRepr event, List<CqlRow> rows) {
        if (rows.isEmpty() || !event.writerUuid().equals(rows.get(0).get("writer", String.class))) {
            throw PersistenceTable.invalidWrite("another incarnation of " + event.persistenceId()
                    + " has used the sequence number " + event.sequenceNr() + "; this one must restart and recover");
        }
        return Done.getInstance();
    }

    /**
     * Returns the highest sequence number that was ever written, or 0.
     *
     * @param level the consistency level; a read at SERIAL also completes a transaction whose writer has crashed
     */
    CompletionStage<Long> readHighestSequenceNr(String id, ConsistencyLevel level) {
        return table.execute("SELECT DISTINCT highest FROM $table WHERE persistence_id = ?", level, id)
                .thenApply(rows -> rows.isEmpty() ? 0 : PersistenceTable.numberOrZero(rows.get(0), "highest"));
    }

    /** Returns the events between two sequence numbers, inclusive. */
    Source<PersistentRepr, NotUsed> read(String id, long from, long to) {
        if (from > to) {
            return Source.empty();
        }
        return table.select(
                        "SELECT sequence_nr, deleted_to, event FROM $table WHERE persistence_id = ? AND sequence_nr >= ?",
                        PersistenceTable.PAGE_SIZE,
                        id,
                        from)
                .takeWhile(row -> PersistenceTable.numberOrZero(row, "sequence_nr") < to, /* inclusive= */ true)
                .mapConcat(row ->
                        events(row, Math.max(from, PersistenceTable.numberOrZero(row, "deleted_to") + 1), to));
    }

    private List<PersistentRepr> events(CqlRow row, long from, long to) {
        return Payload.read(table, row, "event").stream()
                .map(PersistentRepr.class::cast)
                .filter(event -> from <= event.sequenceNr() && event.sequenceNr() <= to)
                .toList();
    }

    /**
     * Deletes the events up to a sequence number, inclusive. The number is capped at the highest stored one, so the
     * deletion never hides events that are appended later.
     */
    CompletionStage<Done> delete(String id, long to) {
        return table.execute(
                        "SELECT DISTINCT highest, deleted_to FROM $table WHERE persistence_id = ?",
                        ConsistencyLevel.SERIAL,
                        id)
                .thenCompose(rows -> rows.isEmpty()
                        ? CompletableFuture.completedFuture(Done.getInstance())
                        : delete(id, Math.min(to, PersistenceTable.numberOrZero(rows.get(0), "highest")), rows.get(0)));
    }

    /** Deletes events, given a row with the current {@code deleted_to}. Tries again after a concurrent deletion. */
    private CompletionStage<Done> delete(String id, long to, CqlRow current) {
        if (to <= PersistenceTable.numberOrZero(current, "deleted_to")) {
            return CompletableFuture.completedFuture(Done.getInstance());
        }
        return table.writeIf(DELETE, to, id, current.get("deleted_to", Long.class), id, to)
                .thenCompose(result -> PersistenceTable.isApplied(result)
                        ? CompletableFuture.completedFuture(Done.getInstance())
                        : delete(id, to));
    }
}
