package io.ringsim.host;

import akka.NotUsed;
import akka.japi.Pair;
import akka.stream.javadsl.Source;
import io.ringsim.operation.Operation;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * A running operation of an embedded host, such as a bootstrap. It runs whether or not it is observed. Thread-safe, and no
 * method blocks.
 */
public final class RingOperation {
    /**
     * The state of an operation. Immutable.
     *
     * @param step the current step, as Cassandra logs it
     * @param percent the streamed share of {@code totalBytes}. It never decreases, and is 100 only when the operation has
     *     completed
     * @param bytes the bytes that this host has streamed for the operation
     * @param totalBytes the bytes of the stream sessions that have been prepared so far
     * @param remaining the estimated time until streaming ends; empty until bytes have been streamed
     */
    public record Progress(String step, int percent, long bytes, long totalBytes, Optional<Duration> remaining) {}

    /** A position in the list of updates. The future is empty after the last update. */
    private record Position(CompletableFuture<Optional<Pair<Position, Progress>>> next) {}

    private final Executor callbacks;
    private final CompletableFuture<Operation.Completed> result = new CompletableFuture<>();
    private final Position first = new Position(new CompletableFuture<>());
    private Position last = first;

    RingOperation(Executor callbacks) {
        this.callbacks = callbacks;
    }

    /**
     * {@return the progress, with one element for each step and each further percent} Every materialization starts with the
     * first step, and a slow consumer does not delay the operation. The source completes or fails as {@link #result} does.
     */
    public Source<Progress, NotUsed> progress() {
        return Source.unfoldAsync(first, Position::next);
    }

    /**
     * {@return the outcome} If the operation is refused or fails, or its host stops, the stage fails with a
     * {@link RingException} that has the reason. A refusal is final after three seconds, in which the node
     * learns the result of an earlier operation. There is no timeout.
     */
    public CompletionStage<Operation.Completed> result() {
        return result.copy();
    }

    synchronized void report(Progress progress) {
        var next = new Position(new CompletableFuture<>());
        if (last.next().complete(Optional.of(Pair.create(next, progress)))) {
            last = next;
        }
    }

    synchronized void complete(Operation.Completed outcome) {
        if (last.next().complete(Optional.empty())) {
            callbacks.execute(() -> result.complete(outcome));
        }
    }

    synchronized void fail(Throwable reason) {
        if (last.next().completeExceptionally(reason)) {
            callbacks.execute(() -> result.completeExceptionally(reason));
        }
    }
}
