package io.ringsim.host.persistence;

import akka.Done;
import akka.actor.ExtendedActorSystem;
import akka.persistence.AtomicWrite;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.japi.AsyncWriteJournal;
import akka.stream.Materializer;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.host.PersistenceTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/** The journal plugin {@code ringsim.persistence.journal}. */
final class RingJournal extends AsyncWriteJournal {
    /**
     * The size up to which consecutive atomic writes are combined into one transaction. They can be combined because
     * all writes of one call come from one persistent actor. A larger atomic write is never split.
     */
    private static final int BATCH_BYTES_MAX = 1 << 20;

    private final ExtendedActorSystem system = (ExtendedActorSystem) context().system();
    private final Materializer materializer = Materializer.apply(context());
    private final EventTable events = new EventTable(system);
    private final PendingWrites pending = new PendingWrites(context().dispatcher());

    /**
     * Serializes the writes, and appends them in order. The result has one element for each write: empty if the write
     * was stored, or the exception if it was rejected because it cannot be serialized. A storage error fails the future.
     */
    @Override
    public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
        var batches = new ArrayList<List<EventTable.Serialized>>();
        long batchBytes = 0;
        var rejections = new ArrayList<Optional<Exception>>();
        for (var write : writes) {
            try {
                var serialized = CollectionConverters.asJava(write.payload()).stream()
                        .map(events::serialize)
                        .toList();
                long bytes = serialized.stream()
                        .mapToLong(event -> event.payload().size())
                        .sum();
                if (batches.isEmpty() || batchBytes + bytes > BATCH_BYTES_MAX) {
                    batches.add(new ArrayList<>());
                    batchBytes = 0;
                }
                batches.get(batches.size() - 1).addAll(serialized);
                batchBytes += bytes;
                rejections.add(Optional.empty());
            } catch (RuntimeException notSerializable) {
                rejections.add(Optional.of(notSerializable));
            }
        }
        var id = writes.iterator().next().persistenceId();
        return PersistenceTable.toScala(
                pending.write(id, () -> appendInOrder(batches)).thenApply(any -> rejections));
    }

    private CompletionStage<Done> appendInOrder(List<List<EventTable.Serialized>> batches) {
        CompletionStage<Done> appends = CompletableFuture.completedFuture(Done.getInstance());
        for (var batch : batches) {
            appends = appends.thenCompose(previous -> events.append(batch));
        }
        return appends;
    }

    @Override
    public Future<Void> doAsyncDeleteMessagesTo(String id, long to) {
        return PersistenceTable.toScalaVoid(pending.write(id, () -> events.delete(id, to)));
    }

    @Override
    public Future<Long> doAsyncReadHighestSequenceNr(String id, long from) {
        return PersistenceTable.toScala(
                pending.read(id, () -> events.readHighestSequenceNr(id, ConsistencyLevel.SERIAL)));
    }

    @Override
    public Future<Void> doAsyncReplayMessages(
            String id, long from, long to, long max, Consumer<PersistentRepr> replay) {
        return PersistenceTable.toScalaVoid(
                events.read(id, from, to).take(max).runForeach(replay::accept, materializer));
    }
}
