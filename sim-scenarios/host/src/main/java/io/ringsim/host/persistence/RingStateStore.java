package io.ringsim.host.persistence;

import akka.Done;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.persistence.state.DurableStateStoreProvider;
import akka.persistence.state.javadsl.DurableStateStore;
import akka.persistence.state.javadsl.DurableStateUpdateStore;
import akka.persistence.state.javadsl.GetObjectResult;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.cql.server.TimestampGenerator;
import io.ringsim.host.CqlRow;
import io.ringsim.host.PersistenceTable;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import scala.concurrent.Future;

/**
 * The durable state plugin {@code ringsim.persistence.state}. Every change is a lightweight transaction on the revision, so two
 * incarnations of an entity cannot both write one revision.
 */
final class RingStateStore implements DurableStateStoreProvider {
    private static final String REMEDY =
            "use a durable state store with queries, such as akka-persistence-r2dbc, or event sourcing with akka-persistence-cassandra";

    private final PersistenceTable table;
    private final TimestampGenerator writeIdGenerator;
    private final PendingWrites pending;

    RingStateStore(ExtendedActorSystem system) {
        this.table = new PersistenceTable(system, PersistenceTable.Plugin.STATE);
        this.pending = new PendingWrites(system.dispatcher());
        this.writeIdGenerator = new TimestampGenerator(
                Adapter.toTyped(system), "durable state " + system.provider().getDefaultAddress());
    }

    @Override
    @SuppressWarnings("unchecked") // a class literal has no type arguments
    public DurableStateStore<Object> javadslDurableStateStore() {
        return UnsupportedQueries.addRejectingQueries(new JavaStore(), DurableStateStore.class, REMEDY);
    }

    @Override
    @SuppressWarnings("unchecked") // a class literal has no type arguments
    public akka.persistence.state.scaladsl.DurableStateStore<Object> scaladslDurableStateStore() {
        return UnsupportedQueries.addRejectingQueries(
                new ScalaStore(), akka.persistence.state.scaladsl.DurableStateStore.class, REMEDY);
    }

    private CompletionStage<Optional<CqlRow>> read(String id) {
        return table.execute(
                        "SELECT revision, write_id, state FROM $table WHERE persistence_id = ?",
                        ConsistencyLevel.SERIAL,
                        id)
                .thenApply(rows -> rows.stream().findFirst());
    }

    /**
     * Stores a revision after the pending writes. The state is serialized at once, because it may be mutable.
     *
     * @param state the new state, or empty to record a deletion
     * @param tag the tag of the state, or an empty string for none
     */
    private CompletionStage<Done> write(String id, long revision, Optional<Object> state, String tag) {
        List<String> tags = tag.isEmpty() ? List.of() : List.of(tag);
        // Serializing inside a stage turns an exception into a failed stage.
        return CompletableFuture.completedFuture(state)
                .thenApply(value -> value.map(object -> toBlob(object, tags)))
                .thenCompose(blob -> pending.write(id, () -> update(id, revision, blob)));
    }

    /**
     * Stores a revision if the previous revision is the current one. Each call also stores a unique write id. If the
     * condition fails, the id shows whether an earlier attempt of this same call has already stored the revision.
     */
    private CompletionStage<Done> update(String id, long revision, Optional<byte[]> state) {
        var writeId = writeIdGenerator.randomUuid();
        return table.writeIf(
                        "UPDATE $table SET revision = ?, write_id = ?, state = ? WHERE persistence_id = ? IF revision = ?",
                        revision,
                        writeId,
                        state.orElse(null),
                        id,
                        revision == 1 ? null : revision - 1)
                .thenCompose(result -> PersistenceTable.isApplied(result)
                        ? CompletableFuture.completedFuture(Done.getInstance())
                        : requireStored(id, revision, writeId));
    }

    private byte[] toBlob(Object state, List<String> tags) {
        return Payload.pack(List.of(new Payload(table.serialize(state), tags)));
    }

    private static Done requireWriteId(Optional<CqlRow> stored, String id, long revision, UUID writeId) {
        if (stored.isEmpty() || !writeId.equals(stored.get().get("write_id", UUID.class))) {
            throw PersistenceTable.invalidWrite("cannot write the revision " + revision + " of " + id
                    + ", which has the revision " + revisionOf(stored) + "; this incarnation must restart and recover");
        }
        return Done.getInstance();
    }

    private CompletionStage<Done> requireStored(String id, long revision, UUID writeId) {
        return read(id).thenApply(stored -> requireWriteId(stored, id, revision, writeId));
    }

    private static long revisionOf(Optional<CqlRow> stored) {
        return stored.map(row -> PersistenceTable.numberOrZero(row, "revision")).orElse(0L);
    }

    private final class JavaStore implements DurableStateUpdateStore<Object> {
        @Override
        public CompletionStage<GetObjectResult<Object>> getObject(String id) {
            return pending.read(id, () -> read(id))
                    .thenApply(stored -> new GetObjectResult<>(
                            stored.flatMap(row -> Payload.readOne(table, row, "state")), revisionOf(stored)));
        }

        @Override
        public CompletionStage<Done> upsertObject(String id, long revision, Object state, String tag) {
            return write(id, revision, Optional.of(state), tag);
        }

        @Override
        public CompletionStage<Done> deleteObject(String id, long revision) {
            return write(id, revision, Optional.empty(), /* tag= */ "");
        }

        @Override
        @SuppressWarnings("deprecation") // Akka still requires it
        public CompletionStage<Done> deleteObject(String id) {
            // The condition keeps a repeated attempt from deleting a later state.
            return pending.write(
                            id,
                            () -> read(id).thenCompose(stored -> table.writeIf(
                                    "DELETE FROM $table WHERE persistence_id = ? IF write_id = ?",
                                    id,
                                    stored.map(row -> row.get("write_id", UUID.class))
                                            .orElse(null))))
                    .thenApply(result -> Done.getInstance());
        }
    }

    private final class ScalaStore implements akka.persistence.state.scaladsl.DurableStateUpdateStore<Object> {
        private final JavaStore store = new JavaStore();

        @Override
        public Future<akka.persistence.state.scaladsl.GetObjectResult<Object>> getObject(String id) {
            return PersistenceTable.toScala(store.getObject(id).thenApply(GetObjectResult::toScala));
        }

        @Override
        public Future<Done> upsertObject(String id, long revision, Object state, String tag) {
            return PersistenceTable.toScala(store.upsertObject(id, revision, state, tag));
        }

        @Override
        public Future<Done> deleteObject(String id, long revision) {
            return PersistenceTable.toScala(store.deleteObject(id, revision));
        }

        @Override
        @SuppressWarnings("deprecation") // Akka still requires it
        public Future<Done> deleteObject(String id) {
            return PersistenceTable.toScala(store.deleteObject(id));
        }
    }
}
