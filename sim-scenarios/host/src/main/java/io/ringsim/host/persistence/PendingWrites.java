package io.ringsim.host.persistence;

import akka.Done;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The unfinished writes and deletions of one plugin. A request starts only after the earlier writes of its persistence id
 * have succeeded or failed, because a restarted entity may recover while the writes of its previous incarnation are
 * still in flight ({@code AsyncWriteJournal#asyncWriteMessages}). Thread-safe.
 */
final class PendingWrites {
    private final Executor executor;

    /** The end of the last unfinished write of each persistence id. These stages never fail. */
    private final Map<String, CompletionStage<Done>> lastWrites = new ConcurrentHashMap<>();

    PendingWrites(Executor executor) {
        this.executor = executor;
    }

    /** Runs a read after the pending writes of a persistence id. */
    <T> CompletionStage<T> read(String id, Supplier<CompletionStage<T>> read) {
        return runAfter(lastWrites.get(id), read);
    }

    /** Runs a write after the pending writes of a persistence id, and delays later requests until it has ended. */
    <T> CompletionStage<T> write(String id, Supplier<CompletionStage<T>> write) {
        var ended = new CompletableFuture<Done>();
        var result = runAfter(lastWrites.put(id, ended), write);
        result.whenComplete((value, failure) -> {
            lastWrites.remove(id, ended);
            ended.complete(Done.getInstance());
        });
        // The caller gets a copy, so that it cannot end the write by cancelling the stage.
        return result.thenApply(value -> value);
    }

    /** A delayed request starts on the executor, because a long chain of writes could otherwise overflow the stack. */
    private <T> CompletionStage<T> runAfter(
            @Nullable CompletionStage<Done> previous, Supplier<CompletionStage<T>> request) {
        return previous == null
                ? CompletableFuture.completedFuture(request).thenCompose(Supplier::get)
                : previous.thenComposeAsync(done -> request.get(), executor);
    }
}
