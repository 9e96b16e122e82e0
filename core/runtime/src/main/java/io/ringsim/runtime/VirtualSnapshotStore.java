package io.ringsim.runtime;

import akka.persistence.SelectedSnapshot;
import akka.persistence.SnapshotMetadata;
import akka.persistence.SnapshotSelectionCriteria;
import akka.persistence.snapshot.japi.SnapshotStore;
import com.typesafe.config.Config;
import io.ringsim.runtime.JournalDatabase.Snapshot;
import io.ringsim.runtime.SimulatedJournal.Failure;
import java.util.Optional;
import scala.concurrent.Future;

/** The snapshot store plugin for the {@link JournalDatabase}. */
final class VirtualSnapshotStore extends SnapshotStore {
    private final JournalClient client;

    VirtualSnapshotStore(Config plugin) {
        this.client = JournalClient.of(context().system(), plugin);
    }

    @Override
    public Future<Optional<SelectedSnapshot>> doLoadAsync(String id, SnapshotSelectionCriteria criteria) {
        var snapshots = client.database().snapshots(id).descendingMap().values();
        return client.request(
                id,
                Failure.SNAPSHOT_READ,
                () -> snapshots.stream()
                        .filter(snapshot -> matches(criteria, snapshot))
                        .findFirst()
                        .map(snapshot -> deserialize(id, snapshot)));
    }

    @Override
    public Future<Void> doSaveAsync(SnapshotMetadata key, Object state) {
        var snapshots = client.database().snapshots(key.persistenceId());
        var snapshot = new Snapshot(
                key.sequenceNr(),
                key.timestamp(),
                client.serializeSnapshot(state),
                client.serializeMetadata(key.metadata()));
        return client.update(
                key.persistenceId(), Failure.SNAPSHOT_WRITE, () -> snapshots.put(key.sequenceNr(), snapshot));
    }

    @Override
    public Future<Void> doDeleteAsync(SnapshotMetadata key) {
        var snapshots = client.database().snapshots(key.persistenceId());
        return client.update(key.persistenceId(), Failure.DELETION, () -> snapshots.remove(key.sequenceNr()));
    }

    @Override
    public Future<Void> doDeleteAsync(String id, SnapshotSelectionCriteria criteria) {
        var snapshots = client.database().snapshots(id).values();
        return client.update(id, Failure.DELETION, () -> snapshots.removeIf(snapshot -> matches(criteria, snapshot)));
    }

    private SelectedSnapshot deserialize(String id, Snapshot snapshot) {
        var key = new SnapshotMetadata(
                id, snapshot.sequenceNr(), snapshot.timestamp(), client.deserializeMetadata(snapshot.metadata()));
        return new SelectedSnapshot(key, client.deserialize(snapshot.state()));
    }

    private static boolean matches(SnapshotSelectionCriteria criteria, Snapshot snapshot) {
        return criteria.minSequenceNr() <= snapshot.sequenceNr()
                && snapshot.sequenceNr() <= criteria.maxSequenceNr()
                && criteria.minTimestamp() <= snapshot.timestamp()
                && snapshot.timestamp() <= criteria.maxTimestamp();
    }
}
