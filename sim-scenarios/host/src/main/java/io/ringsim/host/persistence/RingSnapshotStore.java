package io.ringsim.host.persistence;

import static io.ringsim.host.PersistenceTable.number;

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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import scala.concurrent.Future;
import scala.jdk.javaapi.OptionConverters;

/**
 * The snapshot store plugin {@code ringsim.persistence.snapshot-store}. The time of a snapshot is part of its key, so no row is
 * ever overwritten. A deletion has the timestamp of its row, so it works whatever the clocks say.
 */
final class RingSnapshotStore extends SnapshotStore {
    private final ExtendedActorSystem system = (ExtendedActorSystem) context().system();
    private final Materializer materializer = Materializer.apply(context());
    private final PersistenceTable table = new PersistenceTable(system, PersistenceTable.Plugin.SNAPSHOT_STORE);

    @Override
    public Future<Optional<SelectedSnapshot>> doLoadAsync(String id, SnapshotSelectionCriteria criteria) {
        var latest = matching("snapshot, metadata", id, criteria).runWith(Sink.headOption(), materializer);
        return PersistenceTable.toScala(latest.thenApply(latestRow -> latestRow.map(row -> new SelectedSnapshot(
                new SnapshotMetadata(
                        id,
                        number(row, "sequence_nr"),
                        number(row, "saved_at"),
                        OptionConverters.toScala(Payload.readOne(table, row, "metadata"))),
                ((Snapshot) Payload.readOne(table, row, "snapshot").orElseThrow()).data()))));
    }

    /** Returns the matching snapshots, latest first. Each is a page, because it may be large. */
    private Source<CqlRow, NotUsed> matching(String columns, String id, SnapshotSelectionCriteria criteria) {
        return table.select(
                        "SELECT sequence_nr, saved_at, " + columns
                                + " FROM $table WHERE persistence_id = ? AND sequence_nr >= ? AND sequence_nr <= ?",
                        1,
                        id,
                        criteria.minSequenceNr(),
                        criteria.maxSequenceNr())
                .filter(row -> criteria.minTimestamp() <= number(row, "saved_at")
                        && number(row, "saved_at") <= criteria.maxTimestamp());
    }

    @Override
    public Future<Void> doSaveAsync(SnapshotMetadata key, Object state) {
        return PersistenceTable.ignoringResult(CompletableFuture.completedFuture(new Snapshot(state))
                .thenCompose(snapshot -> table.execute(
                        "INSERT INTO $table (persistence_id, sequence_nr, saved_at, snapshot, metadata) VALUES (?, ?, ?, ?, ?)",
                        ConsistencyLevel.QUORUM,
                        key.persistenceId(),
                        key.sequenceNr(),
                        key.timestamp(),
                        table.serialize(snapshot),
                        OptionConverters.toJava(key.metadata())
                                .map(table::serialize)
                                .orElse(null))));
    }

    @Override
    public Future<Void> doDeleteAsync(SnapshotMetadata key) {
        return doDeleteAsync(
                key.persistenceId(),
                new SnapshotSelectionCriteria(key.sequenceNr(), Long.MAX_VALUE, key.sequenceNr(), 0));
    }

    @Override
    public Future<Void> doDeleteAsync(String id, SnapshotSelectionCriteria criteria) {
        return PersistenceTable.ignoringResult(matching("writetime(snapshot) AS written", id, criteria)
                .mapAsync(
                        1,
                        row -> table.execute(
                                "DELETE FROM $table USING TIMESTAMP ? WHERE persistence_id = ? AND sequence_nr = ? AND saved_at = ?",
                                ConsistencyLevel.QUORUM,
                                number(row, "written"),
                                id,
                                number(row, "sequence_nr"),
                                number(row, "saved_at")))
                .run(materializer));
    }
}
