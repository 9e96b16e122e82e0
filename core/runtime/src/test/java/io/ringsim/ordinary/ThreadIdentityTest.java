package io.ringsim.ordinary;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

/** Tests that simulated threads have their own thread-local values and come from their pool's factory. */
@Tag("agent")
// Deliberately written as typical application code. Each test needs its own thread-local variables.
@SuppressWarnings({"FutureReturnValueIgnored", "ThreadLocalUsage"})
class ThreadIdentityTest {
    private static final ScopedValue<String> TENANT = ScopedValue.newInstance();
    private static final List<Function<ThreadFactory, ExecutorService>> POOLS = List.of(
            factory -> Executors.newFixedThreadPool(1, factory),
            Executors::newCachedThreadPool,
            Executors::newSingleThreadExecutor,
            Executors::newSingleThreadScheduledExecutor,
            factory -> Executors.newScheduledThreadPool(1, factory));

    private final ThreadLocal<String> user = ThreadLocal.withInitial(() -> "none");
    private final InheritableThreadLocal<String> request = new InheritableThreadLocal<>();

    private static <T> T callOn(Executor executor, Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, executor).join();
    }

    private String replaceUser() {
        var previous = user.get();
        user.set("alice");
        return previous;
    }

    private static Executor executorOf(Timer timer) {
        return task -> timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        task.run();
                    }
                },
                1);
    }

    @SimulationTest(seeds = 3, failOnFindings = true)
    void unrelatedThreadsShareNoValues(Simulation simulation) {
        user.set("test");
        List<Executor> executors = List.of(
                Executors.newVirtualThreadPerTaskExecutor(),
                Executors.newThreadPerTaskExecutor(Thread::new),
                Executors.newFixedThreadPool(2),
                task -> new Thread(task).start(),
                Thread::startVirtualThread,
                ForkJoinPool.commonPool(),
                CompletableFuture::runAsync,
                task -> CompletableFuture.completedFuture(1).thenRunAsync(task));

        for (var executor : executors) {
            assertThat(callOn(executor, this::replaceUser)).isEqualTo("none");
            assertThat(callOn(executor, this::replaceUser)).isEqualTo("none");
        }
        assertThat(user.get()).isEqualTo("test");
    }

    @SimulationTest(seeds = 3, failOnFindings = true)
    void aWorkerKeepsItsValuesAndWhatItInheritedWhenItWasCreated(Simulation simulation) {
        request.set("first");
        var executors = new ArrayList<Executor>(List.of(new ForkJoinPool(1), executorOf(new Timer())));
        POOLS.forEach(pool -> executors.add(pool.apply(Thread::new)));

        executors.forEach(
                executor -> assertThat(callOn(executor, this::replaceUser)).isEqualTo("none"));
        simulation.run();
        request.set("second");

        for (var executor : executors) {
            assertThat(callOn(executor, () -> user.get() + " " + request.get())).isEqualTo("alice first");
        }
    }

    @Test
    void aThreadInheritsFromTheThreadThatCreatesIt() throws Exception {
        try (var _ = Simulation.seeded(1)) {
            var pool = Executors.newVirtualThreadPerTaskExecutor();
            var scheduler = Executors.newScheduledThreadPool(2);
            Supplier<String> read = () -> String.valueOf(request.get());
            request.set("test");

            assertThat(callOn(pool, read)).isEqualTo("test");
            assertThat(callOn(Thread.ofVirtual().inheritInheritableThreadLocals(false)::start, read))
                    .isEqualTo("null");
            assertThat(callOn(Thread.ofPlatform().inheritInheritableThreadLocals(false)::start, read))
                    .isEqualTo("null");
            var fromParent = pool.submit(() -> {
                request.set("parent");
                return callOn(pool, read) + " "
                        + scheduler.schedule(read::get, 1, HOURS).get();
            });
            assertThat(fromParent.get()).isEqualTo("parent parent");
            assertThat(request.get()).isEqualTo("test");
        }
    }

    @Test
    void valuesOfUninstrumentedCodeAreSeparateToo() throws Exception {
        try (var _ = Simulation.seeded(1)) {
            var pool = Executors.newVirtualThreadPerTaskExecutor();
            pool.submit(() -> MDC.put("user", "alice")).get();
            assertThat(pool.submit(() -> MDC.get("user")).get()).isNull();
            assertThat(pool.submit(() -> Thread.currentThread().isVirtual()).get())
                    .isTrue();
        }
        assertThat(Thread.class.getDeclaredField("threadLocals").trySetAccessible())
                .isFalse();
    }

    @Test
    void anIdleWorkerIsRetiredAfterItsKeepAliveTime() {
        try (var simulation = Simulation.seeded(1)) {
            var pool = Executors.newCachedThreadPool();
            callOn(pool, this::replaceUser);
            simulation.runFor(Duration.ofSeconds(59));
            assertThat(callOn(pool, user::get)).isEqualTo("alice");
            simulation.runFor(Duration.ofSeconds(61));
            assertThat(callOn(pool, user::get)).isEqualTo("none");
            assertThat(callOn(pool, () -> Thread.currentThread().getName())).isEqualTo("pool-1-thread-2");
        }
    }

    @Test
    void anIdleThreadEndsAfterItsKeepAliveTimeWithoutKeepingTheSimulationBusy() {
        try (var simulation = Simulation.seeded(1)) {
            var cached = callOn(Executors.newCachedThreadPool(), Thread::currentThread);
            var forkJoin = callOn(new ForkJoinPool(1), Thread::currentThread);
            var core = callOn(Executors.newFixedThreadPool(1), Thread::currentThread);
            long start = System.nanoTime();
            simulation.run();
            assertThat(System.nanoTime() - start).isLessThan(SECONDS.toNanos(1));

            simulation.runFor(Duration.ofSeconds(59));
            assertThat(List.of(cached, forkJoin, core)).allMatch(Thread::isAlive);
            simulation.runFor(Duration.ofSeconds(2));
            assertThat(List.of(cached, forkJoin, core))
                    .filteredOn(Thread::isAlive)
                    .containsExactly(core);
        }
    }

    @SimulationTest(seeds = 10, failOnFindings = true)
    void aJoinReturnsWhenTheWorkerHasBeenIdleForItsKeepAliveTime(Simulation simulation) throws Exception {
        ThreadFactory wrapping =
                task -> new Thread(() -> ScopedValue.where(TENANT, "shop").run(task));
        for (var factory : List.<ThreadFactory>of(Thread::new, wrapping)) {
            var worker = new CompletableFuture<Thread>();
            long start = System.nanoTime();
            Executors.newCachedThreadPool(factory).submit(() -> {
                worker.complete(Thread.currentThread());
                HOURS.sleep(1);
                return null;
            });
            assertThat(worker.get().join(Duration.ofSeconds(1))).isFalse();

            worker.get().join();

            assertThat(Duration.ofNanos(System.nanoTime() - start).toMinutes()).isBetween(61L, 62L);
        }
    }

    @Test
    void aShutdownEndsTheIdleWorkersWhileAnotherTaskRuns() throws Exception {
        try (var simulation = Simulation.seeded(1)) {
            var pool = Executors.newFixedThreadPool(2);
            pool.execute(new CompletableFuture<>()::join);
            var idle = callOn(pool, Thread::currentThread);
            var joined = Executors.newSingleThreadExecutor().submit(() -> {
                idle.join();
                return true;
            });
            simulation.run();
            assertThat(joined).isNotDone();

            pool.shutdown();

            assertThat(joined.get()).isTrue();
            assertThat(pool.isTerminated()).isFalse();
        }
    }

    @Test
    void theLastWorkerStaysForADelayedTask() throws Exception {
        try (var simulation = Simulation.seeded(1)) {
            var pool = Executors.newScheduledThreadPool(0);
            var worker = callOn(pool, Thread::currentThread);
            var later = pool.schedule(Thread::currentThread, 1, HOURS);
            pool.shutdown();
            simulation.runFor(Duration.ofMinutes(10));

            assertThat(worker.isAlive()).isTrue();
            assertThat(later.get()).isSameAs(worker);
        }
    }

    @Test
    void aTaskStaysQueuedWhileTheFactoryReturnsNull() {
        var refuses = new AtomicBoolean(true);
        ThreadFactory factory = task -> refuses.get() ? null : new Thread(task);
        var log = new ArrayList<String>();
        try (var simulation = Simulation.seeded(1)) {
            var pool = (ThreadPoolExecutor) Executors.newFixedThreadPool(2, factory);
            pool.execute(() -> log.add("queued"));
            simulation.run();
            assertThat(pool.getQueue()).hasSize(1);
            assertThat(pool.prestartCoreThread()).isFalse();

            refuses.set(false);
            pool.execute(() -> log.add("second"));
            refuses.set(true);
            simulation.run();
            pool.execute(() -> log.add("on the idle worker"));
            simulation.run();
        }
        assertThat(log).containsExactly("second", "queued", "on the idle worker");
    }

    @Test
    void aPoolWithoutAQueueRejectsATaskIfTheFactoryReturnsNull() {
        try (var _ = Simulation.seeded(1)) {
            for (var pool :
                    List.of(Executors.newCachedThreadPool(_ -> null), Executors.newThreadPerTaskExecutor(_ -> null))) {
                assertThatThrownBy(() -> pool.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
            }
        }
    }

    @SimulationTest(seeds = 3, failOnFindings = true)
    void onlyTheTasksOfTheCommonPoolAreInIt(Simulation simulation) {
        List<Executor> common = List.of(
                ForkJoinPool.commonPool(),
                CompletableFuture::runAsync,
                task -> ForkJoinTask.adapt(task).fork(),
                task -> CompletableFuture.completedFuture(1).thenRunAsync(task));
        List<Executor> others = List.of(Runnable::run, Thread::startVirtualThread, Executors.newCachedThreadPool());

        for (var executor : common) {
            var pool = callOn(executor, ForkJoinTask::getPool);
            assertThat(pool).isSameAs(ForkJoinPool.commonPool());
        }
        for (var executor : others) {
            boolean isInPool = callOn(executor, ForkJoinTask::inForkJoinPool);
            assertThat(isInPool).isFalse();
        }
    }

    @SimulationTest(seeds = 10, failOnFindings = true)
    void theCodeOfAFactoryRunsOnceAroundAllTasksOfAThread(Simulation simulation) {
        var log = new ArrayList<String>();
        ThreadFactory binding = task -> new Thread(
                () -> {
                    log.add("start");
                    ScopedValue.where(TENANT, "shop").run(task);
                    log.add("end");
                },
                "bound");
        Supplier<String> read =
                () -> TENANT.orElse("unbound") + " " + Thread.currentThread().getName();

        for (var kind : POOLS) {
            log.clear();
            try (var pool = kind.apply(binding)) {
                for (int i = 0; i < 3; i++) {
                    assertThat(callOn(pool, read)).isEqualTo("shop bound");
                }
            }
            simulation.run();
            assertThat(log).containsExactly("start", "end");
        }
        assertThat(callOn(Executors.newThreadPerTaskExecutor(binding), read)).isEqualTo("shop bound");
        assertThat(callOn(Executors.newFixedThreadPool(1, binding), read)).isEqualTo("shop bound"); // never shut down
    }

    @Test
    void aWorkerThatFailsIsReportedToItsHandlerAndReplaced() {
        var failures = new ArrayList<Throwable>();
        try (var _ = Simulation.seeded(1)) {
            var factory = Thread.ofPlatform()
                    .uncaughtExceptionHandler((_, thrown) -> failures.add(thrown))
                    .factory();
            var pool = Executors.newFixedThreadPool(1, factory);
            pool.execute(() -> {
                throw new IllegalStateException(replaceUser());
            });
            assertThat(callOn(pool, user::get)).isEqualTo("none");
        }
        assertThat(failures).hasSize(1);
    }

    @Test
    void theThreadsOfAForkJoinPoolComeFromItsFactory() throws Exception {
        var log = new ArrayList<String>();
        ForkJoinPool.ForkJoinWorkerThreadFactory factory = owner -> new ForkJoinWorkerThread(owner) {
            @Override
            protected void onStart() {
                user.set("started");
            }

            @Override
            protected void onTermination(Throwable thrown) {
                log.add("terminated");
            }
        };
        try (var simulation = Simulation.seeded(1)) {
            try (var pool = new ForkJoinPool(1, factory, null, false)) {
                var forked =
                        pool.submit(() -> ForkJoinTask.adapt(user::get).fork()).get();
                assertThat(forked.get(1, SECONDS)).isEqualTo("started");
                assertThat(pool.submit(() -> pool.equals(ForkJoinTask.getPool()))
                                .get())
                        .isTrue();
            }
            simulation.run();
        }
        assertThat(log).containsExactly("terminated");
    }
}
