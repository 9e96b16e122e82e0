package io.ringsim.ordinary;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Behaviors;
import akka.testkit.SocketUtil;
import akka.testkit.TestActorRef;
import akka.testkit.javadsl.TestKit;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.Exchanger;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.RecursiveTask;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.StampedLock;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the pools, static fields and test probes that services and their tests contain, with the Java agent. */
@Tag("agent")
@SuppressWarnings("FutureReturnValueIgnored") // deliberately written as typical application code
class PoolsTest {
    private static final List<Executor> CREATED_OUTSIDE = executors();

    private static final class FirstSeed {
        static final List<Executor> EXECUTORS = executors();
    }

    private static List<Executor> executors() {
        ThreadFactory daemons = task -> {
            var thread = new Thread(task);
            thread.setDaemon(true);
            return thread;
        };
        var scheduler = new ScheduledThreadPoolExecutor(1, daemons) {};
        var timer = new Timer(true);
        return List.of(
                Executors.newFixedThreadPool(1, daemons),
                Executors.newCachedThreadPool(daemons),
                Executors.newSingleThreadExecutor(daemons),
                Executors.newSingleThreadScheduledExecutor(daemons),
                Executors.newWorkStealingPool(),
                new ThreadPoolExecutor(0, 1, 1, SECONDS, new LinkedBlockingQueue<>(), daemons),
                new ForkJoinPool(2),
                ForkJoinPool.commonPool(),
                scala.concurrent.ExecutionContext.global(),
                CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS),
                task -> scheduler.schedule(task, 1, TimeUnit.MILLISECONDS),
                task -> timer.schedule(
                        new TimerTask() {
                            @Override
                            public void run() {
                                task.run();
                            }
                        },
                        1));
    }

    @SimulationTest(seeds = 3, failOnFindings = true)
    void poolsAreSimulatedWhereverTheyWereCreated(Simulation simulation) {
        useAll(simulation, CREATED_OUTSIDE);
        useAll(simulation, FirstSeed.EXECUTORS);
        useAll(simulation, executors());
    }

    private static void useAll(Simulation simulation, List<Executor> executors) {
        var heard = new ArrayList<String>();
        var system = simulation.start("app", Behaviors.<String>receiveMessage(message -> {
            heard.add(message);
            return Behaviors.same();
        }));
        for (int i = 0; i < 3; i++) {
            executors.forEach(executor -> executor.execute(() -> system.tell("done")));
        }
        simulation.runFor(Duration.ofMinutes(5));
        assertThat(heard).hasSize(3 * executors.size());
    }

    @Test
    void aPoolWorksOutsideBetweenTwoSimulations() {
        List<Executor> executors;
        long first;
        try (var simulation = Simulation.seeded(1)) {
            executors = executors();
            useAll(simulation, executors);
            first = simulation.trace().hash();
        }

        for (var executor : executors) {
            assertThat(CompletableFuture.supplyAsync(Thread::currentThread, executor)
                            .join())
                    .isNotSameAs(Thread.currentThread());
        }

        try (var simulation = Simulation.seeded(1)) {
            useAll(simulation, executors);
            assertThat(simulation.trace().hash()).isEqualTo(first);
        }
    }

    @Test
    void aSharedPoolOutlivesTheCrashOfAHostThatUsesIt() {
        var pool = (ExecutorService) CREATED_OUTSIDE.get(0);
        var ran = new ArrayList<String>();
        try (var simulation = Simulation.seeded(1)) {
            var host = simulation.start("host", Behaviors.setup(context -> {
                for (int i = 0; i < 2; i++) {
                    pool.submit(() -> {
                        SECONDS.sleep(10);
                        return ran.add("crashed host");
                    });
                }
                return Behaviors.empty();
            }));
            simulation.runFor(Duration.ofSeconds(1));
            pool.execute(() -> ran.add("test"));
            simulation.crash(host);
            simulation.run();
        }
        assertThat(ran).containsExactly("test");
    }

    private static final class Constants {
        static final UUID ID = UUID.randomUUID();
        static final long START = System.nanoTime();
    }

    @Test
    void aStaticInitializerDoesNotChangeTheSeedThatRunsIt() {
        var runs = new ArrayList<List<Object>>();
        for (int i = 0; i < 2; i++) {
            try (var simulation = Simulation.seeded(1)) {
                simulation.runFor(Duration.ofSeconds(1));
                runs.add(List.of(
                        Constants.ID,
                        Math.random(),
                        SocketUtil.temporaryServerAddress(SocketUtil.RANDOM_LOOPBACK_ADDRESS(), false)));
            }
        }
        assertThat(runs.get(0)).isEqualTo(runs.get(1));
        assertThat(Constants.START).isZero();
    }

    @SimulationTest(seeds = 10, failOnFindings = true)
    void scheduledTasksStartInTheOrderInWhichTheyAreDue(Simulation simulation) {
        var order = new ArrayList<Integer>();
        var scheduler = new ScheduledThreadPoolExecutor(1);
        IntStream.range(0, 10).forEach(n -> scheduler.schedule(() -> order.add(n), 1, SECONDS));
        simulation.run();
        assertThat(order).hasSize(10).isSorted();
    }

    private static final class Fibonacci extends RecursiveTask<Integer> {
        private final int n;

        Fibonacci(int n) {
            this.n = n;
        }

        @Override
        protected Integer compute() {
            if (n < 2) {
                LockSupport.parkNanos(TimeUnit.HOURS.toNanos(1));
                return n;
            }
            var left = new Fibonacci(n - 1);
            left.fork();
            return new Fibonacci(n - 2).invoke() + left.join();
        }
    }

    @SimulationTest(seeds = 3, failOnFindings = true)
    void forkJoinTasksCanWaitForEachOther(Simulation simulation) throws Exception {
        var pool = new ForkJoinPool(1);
        assertThat(pool.invoke(new Fibonacci(6))).isEqualTo(8);
        assertThat(pool.submit(() -> pool.submit(() -> 1).get()).get()).isOne();
    }

    @SimulationTest(seeds = 3, failOnFindings = true)
    void theFastestTaskCompletesFirst(Simulation simulation) throws Exception {
        var pool = (ExecutorService)
                Executors.class.getMethod("newCachedThreadPool").invoke(null);
        var tasks = Stream.of(3, 1)
                .<Callable<Integer>>map(hours -> () -> {
                    TimeUnit.HOURS.sleep(hours);
                    return hours;
                })
                .toList();
        var service = new ExecutorCompletionService<Integer>(pool);
        tasks.forEach(service::submit);

        assertThat(service.take().get()).isOne();
        assertThat(pool.invokeAny(tasks)).isOne();
        assertThat(pool.invokeAll(tasks, 2, TimeUnit.HOURS))
                .extracting(Future::isCancelled)
                .containsExactly(true, false);
    }

    @SimulationTest(seeds = 3, failOnFindings = true)
    void threadsMeetAtSynchronizers(Simulation simulation) throws Exception {
        var log = new ArrayList<String>();
        var barrier = new CyclicBarrier(2, () -> log.add("tripped"));
        var phaser = new Phaser(2);
        var exchanger = new Exchanger<String>();
        var handoff = new SynchronousQueue<String>();
        var lock = new StampedLock();
        long stamp = lock.writeLock();
        var other = ForkJoinPool.commonPool().submit(() -> {
            barrier.await();
            phaser.arriveAndAwaitAdvance();
            handoff.put(exchanger.exchange("tea"));
            return lock.readLock();
        });

        barrier.await();
        phaser.arriveAndAwaitAdvance();
        log.add(exchanger.exchange("milk"));
        log.add(handoff.take());
        assertThatThrownBy(() -> barrier.await(1, TimeUnit.HOURS)).isInstanceOf(TimeoutException.class);
        assertThat(other.isDone()).isFalse();
        lock.unlockWrite(stamp);

        assertThat(other.get()).isNotZero();
        assertThat(barrier.isBroken()).isTrue();
        assertThat(log).containsExactly("tripped", "tea", "milk");
    }

    @SimulationTest(seeds = 3, failOnFindings = true)
    void aDelayQueueAndAPublisherWaitInVirtualTime(Simulation simulation) throws Exception {
        var queue = new DelayQueue<Delayed>();
        queue.add(Executors.newScheduledThreadPool(1).schedule(() -> {}, 1, TimeUnit.HOURS));
        queue.take();
        assertThat(simulation.now()).isGreaterThanOrEqualTo(Duration.ofHours(1));

        var received = new ArrayList<Integer>();
        var publisher = new SubmissionPublisher<Integer>();
        var done = publisher.consume(received::add);
        IntStream.range(0, 300).forEach(publisher::submit);
        publisher.close();
        assertThat(done).succeedsWithin(Duration.ofHours(1));
        assertThat(received).hasSize(300).isSorted();
    }

    @SimulationTest(seeds = 3, failOnFindings = true)
    void aStartedThreadIsItsOwnCurrentThreadAndCanBeUnparked(Simulation simulation) throws Exception {
        var task = new FutureTask<>(() -> {
            LockSupport.park();
            return Thread.currentThread();
        });
        var thread = new Thread(task);
        thread.start();
        LockSupport.unpark(thread);
        assertThat(task.get()).isSameAs(thread);
    }

    @Test
    void testProbesDoNotChangeTheHashOfASeed() {
        assertThat(hashWithProbes()).isEqualTo(hashWithProbes());
    }

    private static long hashWithProbes() {
        try (var simulation = Simulation.seeded(1)) {
            var kit = ActorTestKit.create();
            kit.<String>createTestProbe().ref().tell("typed");
            var classic = akka.actor.ActorSystem.create();
            var probe = new TestKit(classic);
            TestActorRef.create(classic, akka.testkit.TestActors.echoActorProps())
                    .tell("classic", probe.getRef());
            probe.expectMsg("classic");
            return simulation.trace().hash();
        }
    }

    private static final class Ticker {
        static final Future<?> TICKS = Executors.newScheduledThreadPool(1).scheduleAtFixedRate(() -> {}, 1, 1, SECONDS);
    }

    @Test
    void aPeriodicTaskOfAStaticInitializerIsRejected() {
        var simulation = Simulation.seeded(1);
        assertThat(Ticker.TICKS).isNotDone();
        assertThatThrownBy(simulation::close)
                .hasMessageContaining("Ticker started a periodic task")
                .hasMessageContaining("@BeforeEach");
    }
}
