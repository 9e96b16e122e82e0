package io.ringsim.ordinary;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.WorldViolationException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that the less common ways to wait or to start a thread are simulated or rejected. */
@Tag("agent")
@Timeout(30) // a wait in real time would take hours
class ConcurrencyCallsTest {
    @Test
    void timedJoinsOfForkJoinTasksWaitInVirtualTime() throws Exception {
        try (var simulation = Simulation.seeded(7);
                var pool = new ForkJoinPool(2)) {
            assertThat(pool.submit(() -> 1).quietlyJoin(1, SECONDS)).isTrue();
            var slow = pool.externalSubmit(ForkJoinTask.adapt(sleeper(3)));
            assertThat(slow.quietlyJoin(1, HOURS)).isFalse();
            assertThat(slow.quietlyJoinUninterruptibly(1, HOURS)).isFalse();
            assertThat(slow.quietlyJoinUninterruptibly(2, HOURS)).isTrue();
            assertThat(pool.lazySubmit(ForkJoinTask.adapt(sleeper(1))).join()).isOne();
            assertThat(pool.invokeAllUninterruptibly(List.of(sleeper(1)))).allMatch(Future::isDone);
            assertThat(simulation.now()).isEqualTo(Duration.ofHours(5));
        }
    }

    private static Callable<Integer> sleeper(int hours) {
        return () -> {
            HOURS.sleep(hours);
            return hours;
        };
    }

    @Test
    void aCustomExecutorServiceWaitsInVirtualTime() throws Exception {
        try (var simulation = Simulation.seeded(7)) {
            var pool = new CustomPool();
            assertThat(pool.invokeAll(List.of(sleeper(1), sleeper(3)), 2, HOURS))
                    .extracting(Future::isCancelled)
                    .containsExactly(false, true);
            assertThat(pool.invokeAny(List.of(sleeper(2), sleeper(1)))).isOne();
            assertThat(simulation.now()).isEqualTo(Duration.ofHours(3));
        }
    }

    private static final class CustomPool extends AbstractExecutorService {
        @Override
        public void execute(Runnable task) {
            new CompletableFuture<>().defaultExecutor().execute(task);
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return false;
        }
    }

    @Test
    void callsThatAreNotSimulatedAreRejectedOnlyInASimulation() throws Throwable {
        var createdOutside = Gatherers.<Integer, Integer>mapConcurrent(2, n -> n + 1);
        var closedGate = new AbstractQueuedSynchronizer() {
            @Override
            protected boolean tryAcquire(int amount) {
                return false;
            }
        };
        List<ThrowingCallable> calls = List.of(
                () -> assertThat(Stream.of(1, 2).gather(createdOutside).toList())
                        .containsExactly(2, 3),
                () -> Arrays.parallelSetAll(new int[2], i -> i),
                () -> Arrays.parallelSort(new String[] {"b", "a"}),
                () -> new ConcurrentHashMap<String, String>().forEachKey(1, _ -> {}),
                () -> ForkJoinPool.commonPool()
                        .submitWithTimeout(() -> 1, 1, HOURS, null)
                        .join(),
                () -> closedGate.tryAcquireNanos(1, 1));

        for (var call : calls) {
            call.call();
            try (var _ = Simulation.seeded(7)) {
                assertThatThrownBy(call)
                        .isInstanceOf(WorldViolationException.class)
                        .hasMessageContaining("is not simulated: use");
            }
        }
    }
}
