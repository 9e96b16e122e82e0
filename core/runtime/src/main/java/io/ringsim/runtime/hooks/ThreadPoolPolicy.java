package io.ringsim.runtime.hooks;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The part of a pool's policy that the public settings of a {@code ThreadPoolExecutor} determine. */
abstract class ThreadPoolPolicy implements WorldExecutor.PoolPolicy {
    private final ThreadPoolExecutor pool;
    private final BlockingQueue<Runnable> queue;

    ThreadPoolPolicy(ThreadPoolExecutor pool, BlockingQueue<Runnable> queue) {
        this.pool = pool;
        this.queue = queue;
    }

    @Override
    public int corePoolSize() {
        return pool.getCorePoolSize();
    }

    @Override
    public BlockingQueue<Runnable> queue() {
        return queue;
    }

    @Override
    public @Nullable Thread newThread(Runnable worker) {
        return pool.getThreadFactory().newThread(worker);
    }

    @Override
    public long keepAliveNanos(int poolSize) {
        boolean mayTimeOut = poolSize > corePoolSize() || pool.allowsCoreThreadTimeOut();
        return mayTimeOut ? pool.getKeepAliveTime(TimeUnit.NANOSECONDS) : WaitHooks.NO_TIMEOUT;
    }

    @Override
    public void reject(Runnable task) {
        pool.getRejectedExecutionHandler().rejectedExecution(task, pool);
    }
}
