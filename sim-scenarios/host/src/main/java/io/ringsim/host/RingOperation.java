package io.ringsim.host;

import akka.NotUsed;
import akka.japi.Pair;
import akka.stream.javadsl.Source;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apiguardian.api.API;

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
    private final CompletableFuture<Operation.Outcome> outcome = new CompletableFuture<>();
    private final List<Node.Event> steps = new ArrayList<>();
    private final List<Consumer<Node.Event>> stepListeners = new ArrayList<>();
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

    /** {@return the outcome, also of an operation that is refused or fails} The future never fails. Its callbacks must not block. */
    @API(status = API.Status.INTERNAL)
    public CompletableFuture<Operation.Outcome> outcome() {
        return outcome.copy();
    }

    /** Passes the events of all earlier and later steps to a listener, which must not block, and returns the {@link #outcome}. */
    @API(status = API.Status.INTERNAL)
    public synchronized CompletableFuture<Operation.Outcome> follow(Consumer<Node.Event> listener) {
        steps.forEach(listener);
        stepListeners.add(listener);
        return outcome();
    }

    synchronized void reportStep(Node.Event step) {
        steps.add(step);
        stepListeners.forEach(listener -> listener.accept(step));
    }

    synchronized void report(Progress progress) {
        var next = new Position(new CompletableFuture<>());
        if (last.next().complete(Optional.of(Pair.create(next, progress)))) {
            last = next;
        }
    }

    synchronized void end(Operation.Outcome ended) {
        outcome.complete(ended);
        if (!(ended instanceof Operation.Completed completed)) {
            var kind = ended instanceof Operation.Refused ? RingException.Kind.REFUSED : RingException.Kind.FAILED;
            fail(new RingException(kind, ended.reason()));
        } else if (last.next().complete(Optional.empty())) {
            callbacks.execute(() -> result.complete(completed));
        }
    }

    /** Fails the operation if its host stops first. A host that keeps running does not retain an operation that has ended. */
    void failWhen(CompletableFuture<Throwable> hostStopped) {
        var unused = CompletableFuture.anyOf(outcome, hostStopped).thenAccept(earlier -> {
            if (earlier instanceof Throwable reason) {
                fail(reason);
            }
        });
    }

    synchronized void fail(Throwable reason) {
        outcome.complete(new Operation.Failed(String.valueOf(reason.getMessage()), List.of()));
        if (last.next().completeExceptionally(reason)) {
            callbacks.execute(() -> result.completeExceptionally(reason));
        }
    }
}
