package io.ringsim.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.runtime.Simulation;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code synchronized}, {@code wait} and {@code notify} with the Java agent. */
@Tag("agent")
@SuppressWarnings({"FutureReturnValueIgnored", "WaitNotInLoop", "NotifyingOnlyOne"
}) // deliberately written as typical application code
class MonitorsTest {
    /** A one-element buffer that uses every form of monitor synchronization. */
    private static final class Buffer {
        private static int made;
        private final ArrayDeque<String> things = new ArrayDeque<>();

        static synchronized int next(Simulation simulation, long millis) throws InterruptedException {
            Thread.sleep(millis);
            assertThat(simulation.now()).isPositive();
            return ++made;
        }

        @Deprecated
        synchronized void put(String thing, long slowness) throws InterruptedException {
            while (!things.isEmpty()) {
                wait();
            }
            TimeUnit.MILLISECONDS.sleep(slowness);
            things.add(thing);
            notifyAll();
        }

        String take() throws InterruptedException {
            synchronized (this) {
                while (things.isEmpty()) {
                    this.wait(100_000);
                }
                notifyAll();
                return things.remove();
            }
        }
    }

    @Test
    void waitRejectsTheTimeoutsThatTheJdkRejects() {
        var monitor = new Object();
        try (var _ = Simulation.seeded(1)) {
            synchronized (monitor) {
                assertThatThrownBy(() -> monitor.wait(-1)).isInstanceOf(IllegalArgumentException.class);
                assertThatThrownBy(() -> monitor.wait(-1, 1)).isInstanceOf(IllegalArgumentException.class);
                assertThatThrownBy(() -> monitor.wait(1, -1)).isInstanceOf(IllegalArgumentException.class);
                assertThatThrownBy(() -> monitor.wait(1, 1_000_000)).isInstanceOf(IllegalArgumentException.class);
            }
        }
    }

    @Test
    void theSeedDeterminesTheOrderOfMonitorHandoffs() {
        var orders = new LinkedHashSet<List<String>>();
        for (long seed = 0; seed < 10; seed++) {
            var order = taken(seed);
            assertThat(order).hasSize(9).isEqualTo(taken(seed));
            orders.add(order);
        }
        assertThat(orders).hasSizeGreaterThan(5);
    }

    private static List<String> taken(long seed) {
        try (var simulation = Simulation.seeded(seed)) {
            var buffer = new Buffer();
            var taken = new ArrayList<String>();
            var pool = Executors.newCachedThreadPool();
            for (int i = 0; i < 9; i++) {
                int number = i;
                pool.submit(() -> {
                    buffer.put("thing " + number, 1_000);
                    return null;
                });
                pool.submit(() -> taken.add(buffer.take()));
            }
            simulation.run();
            assertThat(simulation.now()).isEqualTo(Duration.ofSeconds(9));
            return taken;
        }
    }

    @Test
    void aMonitorIsHeldAcrossASleepByActorsToo() {
        try (var simulation = Simulation.seeded(1)) {
            var entered = new ArrayList<Long>();
            for (var name : List.of("a", "b", "c")) {
                simulation
                        .start(name, Behaviors.<String>receiveMessage(message -> {
                            Buffer.next(simulation, 1_000);
                            entered.add(simulation.now().toSeconds());
                            return Behaviors.same();
                        }))
                        .tell("work");
            }
            simulation.run();

            assertThat(entered).containsExactly(1L, 2L, 3L);
        }
    }

    @Test
    void theDriverWaitsToBeNotified() throws Exception {
        try (var simulation = Simulation.seeded(1)) {
            var buffer = new Buffer();
            Executors.newCachedThreadPool().submit(() -> {
                buffer.put("thing", 5_000);
                return null;
            });

            assertThat(buffer.take()).isEqualTo("thing");
            assertThat(simulation.now()).isEqualTo(Duration.ofSeconds(5));
            synchronized (buffer) {
                buffer.wait(2_000);
            }
            assertThat(simulation.now()).isEqualTo(Duration.ofSeconds(7));
            assertThatThrownBy(buffer::wait).isInstanceOf(IllegalMonitorStateException.class);
        }
    }

    @Test
    void synchronizedMethodsKeepTheirAnnotations() throws Exception {
        var method = Buffer.class.getDeclaredMethod("put", String.class, long.class);

        assertThat(method.isAnnotationPresent(Deprecated.class)).isTrue();
    }
}
