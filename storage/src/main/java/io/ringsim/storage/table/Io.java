package io.ringsim.storage.table;

import io.ringsim.storage.memtable.OpOrder;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Runs blocking disk tasks asynchronously. The callback of a task is invoked after the task has finished and its disk
 * time has passed. In a simulation, disk time is virtual.
 */
public interface Io {
    /**
     * The independent task queues. Each queue except {@link #READ} runs its tasks one at a time, in submission order.
     */
    enum TaskQueue {
        LOG,
        FLUSH,
        COMPACTION,
        READ
    }

    /**
     * A disk task. Any exception other than {@link IOException} or {@link java.io.UncheckedIOException} indicates a
     * bug.
     */
    interface Task<T> {
        T run() throws IOException;
    }

    /** The callback for the result of a task, which is invoked exactly once. */
    interface Outcome<T> {
        /** A callback that ignores both success and failure. */
        Outcome<Object> IGNORED = of(result -> {}, reason -> {});

        void succeeded(T result);

        void failed(IOException reason);

        /** Returns a callback that delegates to one of two consumers. */
        static <T> Outcome<T> of(Consumer<T> onSuccess, Consumer<IOException> onFailure) {
            return new Outcome<>() {
                @Override
                public void succeeded(T result) {
                    onSuccess.accept(result);
                }

                @Override
                public void failed(IOException reason) {
                    onFailure.accept(reason);
                }
            };
        }
    }

    /** Submits a task to a queue, and reports its result or failure to the callback. */
    <T> void run(TaskQueue queue, Task<? extends T> task, Outcome<? super T> outcome);

    /** Runs a task of the flush queue once the barrier is passed. The later tasks of that queue wait too. */
    default <T> void runAfter(OpOrder.Barrier barrier, Task<? extends T> task, Outcome<? super T> outcome) {
        this.<T>run(
                TaskQueue.FLUSH,
                () -> {
                    barrier.await();
                    return task.run();
                },
                outcome);
    }

    /** Runs a task like {@link #run}, after the delay. */
    <T> void runAfter(Duration delay, TaskQueue queue, Task<? extends T> task, Outcome<? super T> outcome);
}
