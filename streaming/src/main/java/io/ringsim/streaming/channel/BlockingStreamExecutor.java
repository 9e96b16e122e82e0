package io.ringsim.streaming.channel;

import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.MonitorableThreadFactory;
import com.typesafe.config.Config;
import io.ringsim.runtime.RealWorld;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * An Akka executor for streams that block. It starts a thread only when all existing threads are busy, up to a limit
 * beyond which tasks are queued. Akka's fixed-size pool would start a new thread for every task until it reached the
 * limit.
 *
 * <p>Configure this class as a dispatcher's {@code executor}. {@code max-threads} is the limit, and idle threads end
 * after {@code keep-alive}. With {@code daemonic = on}, the threads do not keep the JVM alive.
 */
@RealWorld("starts threads for streams that block")
public final class BlockingStreamExecutor extends ExecutorServiceConfigurator {
    private final int maxThreads;
    private final Duration keepAlive;
    private final boolean isDaemonic;

    /** Called by Akka with the dispatcher's configuration. */
    public BlockingStreamExecutor(Config config, DispatcherPrerequisites prerequisites) {
        super(config, prerequisites);
        this.maxThreads = config.getInt("max-threads");
        this.keepAlive = config.getDuration("keep-alive");
        this.isDaemonic = config.hasPath("daemonic") && config.getBoolean("daemonic");
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
        var namedThreads = threads instanceof MonitorableThreadFactory monitorable
                ? monitorable.withName(monitorable.name() + "-" + id)
                : threads;
        return () -> create(maxThreads, keepAlive, task -> {
            var thread = namedThreads.newThread(task);
            thread.setDaemon(isDaemonic || thread.isDaemon());
            return thread;
        });
    }

    static ExecutorService create(int maxThreads, Duration keepAlive, ThreadFactory threads) {
        return new ThreadPoolExecutor(
                0,
                maxThreads,
                keepAlive.toNanos(),
                TimeUnit.NANOSECONDS,
                new HandoffQueue(),
                threads,
                BlockingStreamExecutor::queue);
    }

    private static void queue(Runnable task, ThreadPoolExecutor pool) {
        if (pool.isShutdown()) {
            throw new RejectedExecutionException("the dispatcher is shut down");
        }
        ((HandoffQueue) pool.getQueue()).queue(task);
    }

    /**
     * A queue that accepts a task only if an idle thread takes it immediately, so that the pool starts a new thread
     * instead of queueing.
     */
    static final class HandoffQueue extends LinkedTransferQueue<Runnable> {
        private static final long serialVersionUID = 1L;

        @Override
        public boolean offer(Runnable task) {
            return tryTransfer(task);
        }

        /** Queues a task unconditionally, once the pool has reached its limit. */
        void queue(Runnable task) {
            super.offer(task);
        }
    }
}
