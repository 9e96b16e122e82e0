package io.ringsim.host.persistence;

import static io.ringsim.host.PersistenceTable.numberOrZero;

import akka.NotUsed;
import akka.actor.ExtendedActorSystem;
import akka.persistence.SelectedSnapshot;
import akka.persistence.SnapshotMetadata;
import akka.persistence.SnapshotSelectionCriteria;
import akka.persistence.serialization.Snapshot;
import akka.persistence.snapshot.japi.SnapshotStore;
import akka.stream.Materializer;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.host.CqlRow;
import io.ringsim.host.PersistenceTable;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import scala.concurrent.Future;
import scala.jdk.javaapi.OptionConverters;

/**
 * The snapshot store plugin {@code ringsim.persistence.snapshot-store}. The time of a snapshot is part of its key, so no row is
 * ever overwritten. A deletion uses the write timestamp of the row that it deletes, so clock skew cannot defeat it.
 */
final class RingSnapshotStore extends SnapshotStore {
    private final ExtendedActorSystem system = (ExtendedActorSystem) context().system();
    private final Materializer materializer = Materializer.apply(context());
    private final PersistenceTable table = new PersistenceTable(system, PersistenceTable.Plugin.SNAPSHOT_STORE);
    private final PendingWrites pending = new PendingWrites(context().dispatcher());

    @Override
    public Future<Optional<SelectedSnapshot>> doLoadAsync(String id, SnapshotSelectionCriteria criteria) {
        var latest = pending.read(
                id, () -> selectMatching("snapshot, metadata", id, criteria).runWith(Sink.headOption(), materializer));
        return PersistenceTable.toScala(latest.thenApply(latestRow -> latestRow.map(row -> toSnapshot(id, row))));
    }

    private SelectedSnapshot toSnapshot(String id, CqlRow row) {
        var key = new SnapshotMetadata(
                id,
                numberOrZero(row, "sequence_nr"),
                numberOrZero(row, "saved_at"),
                OptionConverters.toScala(Payload.readOne(table, row, "metadata")));
        var snapshot = (Snapshot) Payload.readOne(table, row, "snapshot").orElseThrow();
        return new SelectedSnapshot(key, snapshot.data());
    }

    /** Returns the matching snapshots, latest first. They are fetched one per page, because a snapshot may be large. */
    private Source<CqlRow, NotUsed> selectMatching(String columns, String id, SnapshotSelectionCriteria criteria) {
        return table.select(
                        "SELECT sequence_nr, saved_at, " + columns
                                + " FROM $table WHERE persistence_id = ? AND sequence_nr >= ? AND sequence_nr <= ?",
                        /* pageSize= */ 1,
                        id,
                        criteria.minSequenceNr(),
                        criteria.maxSequenceNr())
                .filter(row -> criteria.minTimestamp() <= numberOrZero(row, "saved_at")
                        && numberOrZero(row, "saved_at") <= criteria.maxTimestamp());
    }

    @Override
    public Future<Void> doSaveAsync(SnapshotMetadata key, Object state) {
        // Serializing inside a stage turns an exception into a failed future.
        return PersistenceTable.toScalaVoid(
                CompletableFuture.completedFuture(new Snapshot(state)).thenCompose(snapshot -> insert(key, snapshot)));
    }

    /** Serializes the snapshot before it waits for earlier writes, because the state may be mutable. */
    private CompletionStage<List<CqlRow>> insert(SnapshotMetadata key, Snapshot snapshot) {
        var blob = table.serialize(snapshot);
        var metadata =
                OptionConverters.toJava(key.metadata()).map(table::serialize).orElse(null);
        return pending.write(
                key.persistenceId(),
                () -> table.execute(
                        "INSERT INTO $table (persistence_id, sequence_nr, saved_at, snapshot, metadata) VALUES (?, ?, ?, ?, ?)",
                        ConsistencyLevel.QUORUM,
                        key.persistenceId(),
                        key.sequenceNr(),
                        key.timestamp(),
                        blob,
                        metadata));
    }

    @Override
    public Future<Void> doDeleteAsync(SnapshotMetadata key) {
        return doDeleteAsync(
                key.persistenceId(),
                new SnapshotSelectionCriteria(
                        key.sequenceNr(), Long.MAX_VALUE, key.sequenceNr(), /* minTimestamp= */ 0));
    }

    @Override
    public Future<Void> doDeleteAsync(String id, SnapshotSelectionCriteria criteria) {
        var deletions =
                selectMatching("writetime(snapshot) AS written", id, criteria).mapAsync(1, row -> deleteRow(id, row));
        return PersistenceTable.toScalaVoid(pending.write(id, () -> deletions.run(materializer)));
    }

    private CompletionStage<List<CqlRow>> deleteRow(String id, CqlRow row) {
        return table.execute(
                "DELETE FROM $table USING TIMESTAMP ? WHERE persistence_id = ? AND sequence_nr = ? AND saved_at = ?",
                ConsistencyLevel.QUORUM,
                numberOrZero(row, "written"),
                id,
                numberOrZero(row, "sequence_nr"),
                numberOrZero(row, "saved_at"));
    }
}
