package io.ringsim.runtime.hooks;

import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The class that the Java agent uses in place of {@code ExecutorCompletionService}, also as the superclass of
 * application subclasses. In a simulation, a waiting thread yields to the event loop.
 */
@SuppressWarnings("unchecked") // the hooks return elements of the queue
@API(status = API.Status.INTERNAL)
public class WorldCompletionService<V> extends ExecutorCompletionService<V> {
    private final BlockingQueue<Future<V>> completionQueue;

    public WorldCompletionService(Executor executor) {
        this(executor, new LinkedBlockingQueue<>());
    }

    public WorldCompletionService(Executor executor, BlockingQueue<Future<V>> completionQueue) {
        super(executor, completionQueue);
        this.completionQueue = completionQueue;
    }

    @Override
    public Future<V> take() throws InterruptedException {
        return (Future<V>) Objects.requireNonNull(WaitHooks.take(completionQueue));
    }

    @Override
    public @Nullable Future<V> poll(long timeout, TimeUnit unit) throws InterruptedException {
        return (Future<V>) WaitHooks.poll(completionQueue, timeout, unit);
    }
}
