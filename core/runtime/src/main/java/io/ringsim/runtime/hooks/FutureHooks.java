package io.ringsim.runtime.hooks;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.World;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;
import scala.concurrent.ExecutionContext$;
import scala.concurrent.ExecutionContextExecutor;

/**
 * Hooks that the Java agent calls in place of the JDK's common pool and Scala's global execution context. On a
 * simulation thread, tasks are scheduled by the simulation; on other threads they run in the real pools. Only
 * instrumented code may call these methods.
 */
@RealWorld("uses the real common pools outside a simulation")
@API(status = API.Status.INTERNAL)
public final class FutureHooks {
    private static final Executor COMMON_POOL = new CompletableFuture<Object>().defaultExecutor();
    private static final DelegatingExecutor STAGE_EXECUTOR = new DelegatingExecutor(
            COMMON_POOL,
            (world, stage) -> world.submit(() -> world.startedThreads().runIsolated(stage)));
    private static final DelegatingExecutor TASK_EXECUTOR =
            new DelegatingExecutor(COMMON_POOL, (world, task) -> world.threads().execute(task));
    private static final DelegatingExecutor GLOBAL_CONTEXT = new DelegatingExecutor(
            ExecutionContext$.MODULE$.global(), (world, task) -> world.threads().execute(task));

    private FutureHooks() {}

    /**
     * Returns the executor for dependent stages, such as those that handle the reply to an ask. Such stages rarely
     * block, so they run on the event loop's thread.
     */
    public static Executor executor() {
        return STAGE_EXECUTOR;
    }

    /** Returns {@link #executor}, unless the stage is a future that overrides {@code defaultExecutor}. */
    public static Executor executorOf(@Nullable Object stage) {
        var executor = stage instanceof CompletableFuture<?> future ? future.defaultExecutor() : null;
        return executor == null || executor.equals(COMMON_POOL) ? STAGE_EXECUTOR : executor;
    }

    public static Executor defaultExecutor(CompletableFuture<?> future) {
        var executor = future.defaultExecutor();
        return executor.equals(COMMON_POOL) ? ForkJoinHooks.commonPool() : executor;
    }

    public static ExecutionContextExecutor global() {
        return GLOBAL_CONTEXT;
    }

    /** Replaces {@code ExecutionContext.global} when it is called on Scala's companion object. */
    public static ExecutionContextExecutor global(Object companion) {
        return GLOBAL_CONTEXT;
    }

    /** Replaces the variant of {@code global} that is declared to return a plain {@code ExecutionContext}. */
    public static ExecutionContext globalContext(Object companion) {
        return GLOBAL_CONTEXT;
    }

    public static <T extends @Nullable Object> CompletableFuture<T> supplyAsync(Supplier<T> supplier) {
        return CompletableFuture.supplyAsync(supplier, TASK_EXECUTOR);
    }

    public static CompletableFuture<@Nullable Void> runAsync(Runnable task) {
        return CompletableFuture.runAsync(task, TASK_EXECUTOR);
    }

    public static Executor delayedExecutor(long delay, TimeUnit unit) {
        return delayedExecutor(delay, unit, TASK_EXECUTOR);
    }

    public static Executor delayedExecutor(long delay, TimeUnit unit, Executor executor) {
        return new DelegatingExecutor(
                CompletableFuture.delayedExecutor(delay, unit, executor),
                (world, task) -> world.scheduleTimer(unit.toNanos(delay), () -> executor.execute(task)));
    }

    public static <T extends @Nullable Object> CompletableFuture<T> orTimeout(
            CompletableFuture<T> future, long timeout, TimeUnit unit) {
        var world = World.current();
        return world == null
                ? future.orTimeout(timeout, unit)
                : withTimeout(world, future, timeout, unit, () -> future.completeExceptionally(new TimeoutException()));
    }

    public static <T extends @Nullable Object> CompletableFuture<T> completeOnTimeout(
            CompletableFuture<T> future, T value, long timeout, TimeUnit unit) {
        var world = World.current();
        return world == null
                ? future.completeOnTimeout(value, timeout, unit)
                : withTimeout(world, future, timeout, unit, () -> future.complete(value));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the dependent stage only cancels the timer
    private static <T extends @Nullable Object> CompletableFuture<T> withTimeout(
            World world, CompletableFuture<T> future, long timeout, TimeUnit unit, Runnable onTimeout) {
        if (!future.isDone()) {
            var timer = world.scheduleTimeout(unit.toNanos(timeout), onTimeout);
            future.whenComplete((result, failure) -> timer.cancel());
        }
        return future;
    }

    /**
     * Runs a task in the calling thread's simulation, or in the real pool if there is none. The simulation is looked up
     * for each task, because applications keep executors in static fields.
     */
    private static final class DelegatingExecutor implements ExecutionContextExecutor {
        private final Executor realExecutor;
        private final BiConsumer<World, Runnable> runInSimulation;

        private DelegatingExecutor(Executor realExecutor, BiConsumer<World, Runnable> runInSimulation) {
            this.realExecutor = realExecutor;
            this.runInSimulation = runInSimulation;
        }

        @Override
        public void execute(Runnable task) {
            var world = World.current();
            if (world == null) {
                realExecutor.execute(task);
            } else {
                runInSimulation.accept(world, task);
            }
        }

        @Override
        public void reportFailure(Throwable cause) {
            ExecutionContext.defaultReporter().apply(cause);
        }
    }
}
