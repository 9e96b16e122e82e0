package io.ringsim.host;

import akka.actor.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The readiness check of an embedded ring, for Akka Management. Name this class in
 * {@code akka.management.health-checks.readiness-checks}. Do not use it as a liveness check: a restart does not help a member
 * that waits for the others. As on a deployed host, an outage of some ranges does not fail the check.
 * Thread-safe.
 */
public final class RingHealthCheck implements Supplier<CompletionStage<Boolean>> {
    private final Ring ring;

    /**
     * Creates the check. Starts no host.
     *
     * @param system the member's actor system
     */
    public RingHealthCheck(ActorSystem system) {
        this.ring = Ring.get(Adapter.toTyped(system));
    }

    /** {@return a completed stage, with true if {@link Ring#notReadyReason} is empty} */
    @Override
    public CompletionStage<Boolean> get() {
        return CompletableFuture.completedFuture(ring.notReadyReason().isEmpty());
    }
}
