package io.ringsim.streaming.files;

import static java.util.Objects.requireNonNull;

import akka.Done;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Runs the methods of a {@link FileSet}, which may block or throw, outside the actors. */
final class FileSetCalls {
    private final Executor dispatcher;

    FileSetCalls(ActorSystem<?> system) {
        dispatcher =
                system.dispatchers().lookup(DispatcherSelector.fromConfig(FileStreamingSettings.PATH + ".dispatcher"));
    }

    <T> CompletionStage<T> run(Supplier<CompletionStage<T>> call) {
        var started = new CompletableFuture<Done>();
        var result = started.thenCompose(done -> requireNonNull(call.get(), "the FileSet returned null"));
        dispatcher.execute(() -> started.complete(Done.done()));
        return result;
    }

    static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** Includes the type, because the message of many file system exceptions is only a path. */
    static String describe(Throwable failure) {
        var cause = unwrap(failure);
        return cause.getClass().getSimpleName() + (cause.getMessage() == null ? "" : ": " + cause.getMessage());
    }
}
