package io.ringsim.hardware;

import static java.util.Objects.requireNonNull;

import io.ringsim.storage.table.Io;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;

/**
 * An {@link Io} that runs tasks synchronously and drops delayed tasks. Used for a storage engine that is opened only
 * briefly for inspection.
 */
final class ImmediateIo implements Io {
    @Override
    public <T> void run(TaskQueue queue, Task<? extends T> task, Outcome<? super T> outcome) {
        T result;
        try {
            result = task.run();
        } catch (IOException failure) {
            outcome.failed(failure);
            return;
        } catch (UncheckedIOException wrapped) {
            outcome.failed(requireNonNull(wrapped.getCause()));
            return;
        }
        outcome.succeeded(result);
    }

    @Override
    public <T> void runAfter(Duration delay, TaskQueue queue, Task<? extends T> task, Outcome<? super T> outcome) {
        if (delay.isZero()) {
            run(queue, task, outcome);
        }
    }
}
