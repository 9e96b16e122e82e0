package io.ringsim.runtime;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apiguardian.api.API;

/**
 * Converts completion stages so that their callbacks do not run on threads outside the simulation.
 */
@API(status = API.Status.INTERNAL)
public final class Stages {
    private Stages() {}

    /**
     * Returns a stage with the same result whose callbacks run on the completing thread. The stages that Akka's Java
     * API returns from an ask or a stream run even their non-async callbacks in the JDK's common pool. Its threads
     * are outside a simulation, and an application may have blocked them all, for example in a parallel stream.
     */
    public static <T> CompletionStage<T> direct(CompletionStage<T> stage) {
        var direct = new CompletableFuture<T>();
        stage.handleAsync(
                (value, failure) -> failure == null ? direct.complete(value) : direct.completeExceptionally(failure),
                Runnable::run);
        return direct;
    }
}
