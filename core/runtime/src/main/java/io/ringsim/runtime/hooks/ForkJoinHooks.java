package io.ringsim.runtime.hooks;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.StartedThreads;
import io.ringsim.runtime.World;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountedCompleter;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.TimeUnit;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that the Java agent calls in place of the static and final methods of the fork-join framework. In a simulation,
 * a forked task is scheduled on the event loop. If a thread joins the task before it has started, that thread runs the
 * task instead. Outside a simulation the hooks call the JDK. Only instrumented code may call these methods.
 */
@RealWorld("calls the JDK outside a simulation")
@API(status = API.Status.INTERNAL)
public final class ForkJoinHooks {
    private ForkJoinHooks() {}

    public static ForkJoinPool commonPool() {
        return WorldForkJoinPool.COMMON;
    }

    public static int getCommonPoolParallelism() {
        return World.current() == null
                ? ForkJoinPool.getCommonPoolParallelism()
                : RandomHooks.availableProcessors(Runtime.getRuntime()) - 1;
    }

    public static void managedBlock(ForkJoinPool.ManagedBlocker blocker) throws InterruptedException {
        WorldExecutor.beginJoin();
        try {
            ForkJoinPool.managedBlock(blocker);
        } finally {
            WorldExecutor.endJoin();
        }
    }

    public static <T> ForkJoinTask<T> fork(ForkJoinTask<T> task) {
        var world = World.current();
        if (world == null) {
            return task.fork();
        }
        unstartedTasks(world).add(task);
        WorldExecutor.fork(world, () -> runIfUnstarted(world, task));
        return task;
    }

    private static Set<ForkJoinTask<?>> unstartedTasks(World world) {
        return world.stateOf(ForkJoinHooks.class, () -> Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private static void runIfUnstarted(World world, ForkJoinTask<?> task) {
        if (unstartedTasks(world).remove(task)) {
            run(task);
        }
    }

    /** Runs a task without waiting for its completion, which for a {@code CountedCompleter} can come later. */
    static void run(ForkJoinTask<?> task) {
        if (!(task instanceof CountedCompleter<?> completer)) {
            task.quietlyInvoke();
        } else if (!task.isDone()) {
            try {
                completer.compute();
            } catch (Throwable thrown) {
                task.completeExceptionally(thrown);
            }
        }
    }

    public static <T> T join(ForkJoinTask<T> task) {
        if (World.current() != null) {
            quietlyJoin(task);
        }
        return task.join();
    }

    public static void quietlyJoin(ForkJoinTask<?> task) {
        var world = World.current();
        if (world == null) {
            task.quietlyJoin();
        } else {
            runIfUnstarted(world, task);
            WaitHooks.join(world, task, "ForkJoinTask.join");
        }
    }

    public static boolean quietlyJoin(ForkJoinTask<?> task, long timeout, TimeUnit unit) throws InterruptedException {
        var world = World.current();
        return world == null
                ? task.quietlyJoin(timeout, unit)
                : WaitHooks.awaitTasks(world, task::isDone, unit.toNanos(timeout), "ForkJoinTask.quietlyJoin");
    }

    public static boolean quietlyJoinUninterruptibly(ForkJoinTask<?> task, long timeout, TimeUnit unit) {
        var world = World.current();
        if (world == null) {
            return task.quietlyJoinUninterruptibly(timeout, unit);
        }
        WorldExecutor.beginJoin();
        try {
            return world.await(task::isDone, unit.toNanos(timeout), "ForkJoinTask.quietlyJoinUninterruptibly");
        } finally {
            WorldExecutor.endJoin();
        }
    }

    public static void quietlyInvoke(ForkJoinTask<?> task) {
        if (World.current() == null) {
            task.quietlyInvoke();
        } else {
            run(task);
            quietlyJoin(task);
        }
    }

    public static void helpQuiesce() {
        ThreadHooks.unsupported("ForkJoinTask.helpQuiesce is not simulated: join the tasks");
        ForkJoinTask.helpQuiesce();
    }

    public static @Nullable ForkJoinPool getPool() {
        if (isInSimulatedCommonPool()) {
            return commonPool();
        }
        var pool = ThreadHooks.currentThread() instanceof ForkJoinWorkerThread worker ? worker.getPool() : null;
        return ForkJoinPool.commonPool().equals(pool) ? commonPool() : pool;
    }

    private static boolean isInSimulatedCommonPool() {
        var executor = WorldForkJoinPool.commonExecutor();
        return executor != null && (executor.isCurrent() || StartedThreads.isInIsolatedTask());
    }

    public static boolean inForkJoinPool() {
        return getPool() != null;
    }

    public static <T> T invoke(ForkJoinTask<T> task) {
        var world = World.current();
        if (world == null) {
            return task.invoke();
        }
        run(task);
        return join(task);
    }

    public static void invokeAll(ForkJoinTask<?> first, ForkJoinTask<?> second) {
        var world = World.current();
        if (world == null) {
            ForkJoinTask.invokeAll(first, second);
        } else {
            invokeAll(List.of(first, second));
        }
    }

    public static void invokeAll(ForkJoinTask<?>[] tasks) {
        if (World.current() == null) {
            ForkJoinTask.invokeAll(tasks);
        } else {
            invokeAll(List.of(tasks));
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // fork returns its argument
    public static <T extends ForkJoinTask<?>> Collection<T> invokeAll(Collection<T> tasks) {
        var world = World.current();
        if (world == null) {
            return ForkJoinTask.invokeAll(tasks);
        }
        for (ForkJoinTask<?> task : tasks) {
            fork(task);
        }
        for (ForkJoinTask<?> task : tasks) {
            join(task);
        }
        return tasks;
    }
}
