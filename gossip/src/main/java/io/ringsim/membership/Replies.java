package io.ringsim.membership;

import akka.Done;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The outstanding replies of an actor. They have no timeout, so they fail when the actor stops. They complete on an
 * executor, so that a caller's callback cannot block the actor. Thread-safe.
 */
@SuppressWarnings("CollectionUndefinedEquality") // CompletableFuture compares by identity
final class Replies {
    /** The limit on outstanding replies. Requests wait until the actor system joins a cluster, so they can pile up. */
    private static final int MAX_PENDING = 10_000;

    private static final String STOPPED = "RingMembership has stopped with its actor system";

    private final Set<CompletableFuture<Done>> pending = new LinkedHashSet<>();
    private final Executor executor;
    private boolean isClosed;

    Replies(Executor executor) {
        this.executor = executor;
    }

    /** Returns a new reply, which has already failed if no request can be accepted. */
    synchronized CompletableFuture<Done> open() {
        if (isClosed || pending.size() == MAX_PENDING) {
            return CompletableFuture.failedFuture(new IllegalStateException(
                    isClosed ? STOPPED : MAX_PENDING + " RingMembership requests are pending: wait for their results"));
        }
        var reply = new CompletableFuture<Done>();
        pending.add(reply);
        return reply;
    }

    synchronized void succeed(CompletableFuture<Done> reply) {
        if (pending.remove(reply)) {
            executor.execute(() -> reply.complete(Done.done()));
        }
    }

    synchronized void fail(CompletableFuture<Done> reply, String reason) {
        if (pending.remove(reply)) {
            executor.execute(() -> reply.completeExceptionally(new IllegalStateException(reason)));
        }
    }

    synchronized void close() {
        isClosed = true;
        List.copyOf(pending).forEach(reply -> fail(reply, STOPPED));
    }
}
