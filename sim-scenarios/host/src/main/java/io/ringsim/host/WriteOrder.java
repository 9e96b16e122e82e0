package io.ringsim.host;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Chooses the timestamps of the writes that one member makes through its {@link Table}s. Each is higher than the timestamp
 * that the replicas store for its key, and than those of the member's earlier writes to the key, which may still be in flight.
 * Thread-safe.
 */
final class WriteOrder {
    /**
     * The size limit of {@link #unconfirmed}. The entries of failed writes, and of writes with a timestamp ahead of the
     * clock, are otherwise removed only by a later write to the same key.
     */
    private static final int KEYS_MAX = 100_000;

    private final Executor executor;

    /**
     * The timestamp of the last write to each key. An entry is removed once its write has succeeded with the caller's
     * clock time as its timestamp. These stages never fail.
     */
    private final Map<Object, CompletableFuture<Long>> unconfirmed = new LinkedHashMap<>();

    WriteOrder(Executor executor) {
        this.executor = executor;
    }

    /**
     * Runs a write once its timestamp is known. All timestamps are in microseconds.
     *
     * @param now the timestamp by the caller's clock
     * @param stored the highest timestamp on the replicas. If it fails, the write fails without being sent
     */
    <T> CompletionStage<T> write(
            Object key, long now, CompletionStage<Long> stored, Function<Long, CompletionStage<T>> write) {
        var chosen = new CompletableFuture<Long>();
        return registerWrite(key, chosen)
                .thenCompose(previous -> chooseTimestamp(previous, stored, now, chosen))
                .thenCompose(write)
                .thenApply(result -> {
                    // A timestamp ahead of the clock is kept, because the next read may go to replicas that lack this
                    // write.
                    if (chosen.getNow(Long.MAX_VALUE) == now) {
                        confirm(key, chosen);
                    }
                    return result;
                });
    }

    /**
     * Returns the timestamp of a write, and completes {@code chosen} with it, which unblocks the next write to the key.
     * If no timestamp can be chosen, completes {@code chosen} with the timestamp of the previous write.
     */
    private static CompletionStage<Long> chooseTimestamp(
            long previous, CompletionStage<Long> stored, long now, CompletableFuture<Long> chosen) {
        return stored.thenApply(latest -> nextTimestamp(Math.max(previous, latest), now))
                .whenComplete((timestamp, failure) -> chosen.complete(failure == null ? timestamp : previous));
    }

    private static long nextTimestamp(long latest, long now) {
        if (latest == Long.MAX_VALUE) {
            throw new RingException(
                    RingException.Kind.INVALID,
                    "the key was written with the highest possible timestamp, so no write can replace it");
        }
        return Math.max(now, latest + 1);
    }

    /**
     * Makes a write the last one of its key, and returns the timestamp of the previous write, or {@code Long.MIN_VALUE}
     * if there is none. The stage completes on the executor, because a long chain of writes would otherwise overflow
     * the stack.
     */
    private synchronized CompletionStage<Long> registerWrite(Object key, CompletableFuture<Long> next) {
        CompletionStage<Long> previous = unconfirmed.remove(key);
        unconfirmed.put(key, next);
        if (unconfirmed.size() > KEYS_MAX) {
            unconfirmed.keySet().remove(unconfirmed.keySet().iterator().next());
        }
        return previous == null
                ? CompletableFuture.completedFuture(Long.MIN_VALUE)
                : previous.thenApplyAsync(timestamp -> timestamp, executor);
    }

    private synchronized void confirm(Object key, CompletableFuture<Long> timestamp) {
        unconfirmed.remove(key, timestamp);
    }
}
