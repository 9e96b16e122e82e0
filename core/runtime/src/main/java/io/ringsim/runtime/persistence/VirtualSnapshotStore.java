package io.ringsim.runtime.persistence;

import akka.persistence.SelectedSnapshot;
import akka.persistence.SnapshotMetadata;
import akka.persistence.SnapshotSelectionCriteria;
import akka.persistence.snapshot.japi.SnapshotStore;
import com.typesafe.config.Config;
import io.ringsim.runtime.JournalDatabase.Snapshot;
import io.ringsim.runtime.SimulatedJournal.Failure;
import java.util.Optional;
import scala.concurrent.Future;

/** The snapshot store plugin for the {@link io.ringsim.runtime.JournalDatabase}. */
final class VirtualSnapshotStore extends SnapshotStore {
    private final JournalClient client;

    VirtualSnapshotStore(Config plugin) {
        this.client = JournalClient.of(context().system(), plugin);
    }

    @Override
    public Future<Optional<SelectedSnapshot>> doLoadAsync(String id, SnapshotSelectionCriteria criteria) {
        return client.request(
                id,
                Failure.SNAPSHOT_READ,
                () -> client.database()
                        .latestSnapshot(id, snapshot -> matches(criteria, snapshot))
                        .map(snapshot -> deserialize(id, snapshot)));
    }

    @Override
    public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object state) {
        var snapshot = new Snapshot(
                metadata.sequenceNr(),
                metadata.timestamp(),
                client.serializeSnapshot(state),
                client.serializeMetadata(metadata.metadata()));
        return client.update(
                metadata.persistenceId(),
                Failure.SNAPSHOT_WRITE,
                () -> client.database().saveSnapshot(metadata.persistenceId(), snapshot));
    }

    @Override
    public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
        return client.update(
                metadata.persistenceId(),
                Failure.DELETION,
                () -> client.database()
                        .deleteSnapshots(
                                metadata.persistenceId(), snapshot -> snapshot.sequenceNr() == metadata.sequenceNr()));
    }

    @Override
    public Future<Void> doDeleteAsync(String id, SnapshotSelectionCriteria criteria) {
        return client.update(
                id,
                Failure.DELETION,
                () -> client.database().deleteSnapshots(id, snapshot -> matches(criteria, snapshot)));
    }

    private SelectedSnapshot deserialize(String id, Snapshot snapshot) {
        var metadata = new SnapshotMetadata(
                id, snapshot.sequenceNr(), snapshot.timestamp(), client.deserializeMetadata(snapshot.metadata()));
        return new SelectedSnapshot(metadata, client.deserialize(snapshot.state()));
    }

    private static boolean matches(SnapshotSelectionCriteria criteria, Snapshot snapshot) {
        return criteria.minSequenceNr() <= snapshot.sequenceNr()
                && snapshot.sequenceNr() <= criteria.maxSequenceNr()
                && criteria.minTimestamp() <= snapshot.timestamp()
                && snapshot.timestamp() <= criteria.maxTimestamp();
    }
}
