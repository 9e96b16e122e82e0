package io.ringsim.server;

import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** An admin operation that reports its steps while it runs. */
@FunctionalInterface
interface StreamedOperation {
    /** Starts the operation, passes each of its steps to the listener, and returns its outcome. */
    CompletableFuture<Operation.Outcome> start(Consumer<Node.Event> steps);

    /**
     * Runs an operation for one item after the other, and returns the first outcome that is not {@code Completed}, or the last one.
     *
     * @param items must not be empty
     */
    static <T> CompletableFuture<Operation.Outcome> runSequentially(
            List<T> items, Function<T, CompletableFuture<Operation.Outcome>> operation) {
        return operation
                .apply(items.get(0))
                .thenCompose(outcome -> outcome instanceof Operation.Completed && items.size() > 1
                        ? runSequentially(items.subList(1, items.size()), operation)
                        : CompletableFuture.completedFuture(outcome));
    }
}
