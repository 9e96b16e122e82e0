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
    /** The writes of one call come from one actor. Small ones share a transaction. */
    private static final int BATCH_BYTES_MAX = 1 << 20;

    private final ExtendedActorSystem system = (ExtendedActorSystem) context().system();
    private final Materializer materializer = Materializer.apply(context());
    private final EventTable events = new EventTable(system);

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
        CompletionStage<Done> written = CompletableFuture.completedFuture(Done.getInstance());
        for (var batch : batches) {
            written = written.thenCompose(previous -> events.append(batch));
        }
        return PersistenceTable.toScala(written.thenApply(done -> rejections));
    }

    @Override
    public Future<Void> doAsyncDeleteMessagesTo(String id, long to) {
        return PersistenceTable.ignoringResult(events.delete(id, to));
    }

    @Override
    public Future<Long> doAsyncReadHighestSequenceNr(String id, long from) {
        return PersistenceTable.toScala(events.highest(id, ConsistencyLevel.SERIAL));
    }

    @Override
    public Future<Void> doAsyncReplayMessages(
            String id, long from, long to, long max, Consumer<PersistentRepr> replay) {
        return PersistenceTable.ignoringResult(
                events.read(id, from, to).take(max).runForeach(replay::accept, materializer));
    }
}
