package io.ringsim.host;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.host.Orchestrator.Pod;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.TestTier;
import io.ringsim.runtime.junit.Seeds;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@code follow-cluster} under an orchestrator that does not wait for the ring. Each seed draws overlapping starts, graceful
 * stops, crashes and partitions of members with skewed clocks. Odd seeds have no volumes. At most one disk is lost other than by
 * a graceful stop. No acknowledged write may be lost, and the ring must converge to the live members.
 *
 * <p>The members have the recommended settings. A seed also draws their names, addresses, racks and keyspaces. The resolver may
 * down all members when faults overlap; each then restarts with its directory, as a container does.
 *
 * <p>{@code -Dringsim.seed=17} runs one seed, {@code -Dringsim.seeds=1..100} a range, and the nightly tier 100 seeds.
 */
@Tag("agent")
@Tag("full")
class OrchestratorSweepTest {
    private static final String ZONES = """
            ringsim.host.keyspaces.shop.replication = null
            ringsim.host.keyspaces.shop.replication { class = NetworkTopologyStrategy, dc1 = 3 }
            """;
    private static final String ARCHIVE =
            "ringsim.host.keyspaces.archive { replication { class = SimpleStrategy, replication_factor = 3 }, tables = [invoices] }\n";

    static LongStream seeds() {
        return LongStream.of(Seeds.upTo(TestTier.choose(2, 100)));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void gracefulStopsLoseNothingAndTheRingConverges(long seed) {
        run(seed, "");
    }

    @Tag("nightly")
    @Test
    void aPlantedEarlyExitFailsTheSweep() {
        var earlyExit = "akka.coordinated-shutdown.phases.before-cluster-shutdown.timeout = 600ms";

        assertThatThrownBy(() -> run(1, earlyExit))
                .rootCause()
                .hasMessageMatching("(?s).*(the ring converges|acknowledged writes that are lost).*");
    }

    private static void run(long seed, String settings) {
        var timeline = new ArrayList<String>();
        try (var simulation = Simulation.seeded(seed)) {
            new Scenario(simulation, seed % 2 == 0, settings, timeline).run();
            Orchestrator.assertNoActorFailed(simulation);
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError("seed " + seed + ", " + timeline + ": " + failure.getMessage(), failure);
        }
    }

    private static final class Scenario {
        /** An action that runs once, as soon as its condition holds. */
        private record Pending(BooleanSupplier isDue, Runnable action) {}

        private final Simulation simulation;
        private final Randomness random;
        private final boolean hasVolumes;
        private final Orchestrator ring;
        private final List<String> timeline;
        private final List<Pending> pending = new ArrayList<>();

        /** The members that have a fault or are stopping. A stop during a fault would be a lost disk. */
        private final List<Pod> busy = new ArrayList<>();

        private final List<String> racks;
        private final boolean hasPodNames;
        private final Map<Pod, String> names = new HashMap<>();

        /** The names and addresses of the members that have ended for good. */
        private final Deque<String> freeNames = new ArrayDeque<>();

        private final Deque<String> freeAddresses = new ArrayDeque<>();
        private int podNumber;
        private int size;
        private boolean isPartitioned;

        Scenario(Simulation simulation, boolean hasVolumes, String settings, List<String> timeline) {
            this.simulation = simulation;
            this.random = simulation.randomness().fork("orchestrator");
            this.hasVolumes = hasVolumes;
            this.timeline = timeline;
            this.size = random.pick(List.of(3, 3, 4, 5));
            this.racks = List.of("a", "b", "c").subList(0, random.pick(List.of(1, 2, 3, 3)));
            // The guide asks for names with volumes. The default name is the first address.
            this.hasPodNames = hasVolumes || random.withProbability(0.7);
            var keyspaces = (random.withProbability(0.7) ? ZONES : "") + (random.nextBoolean() ? ARCHIVE : "");
            var founders = Stream.generate(this::newName).limit(size).toList();
            var members = IntStream.range(0, size)
                    .mapToObj(i -> founders.get(i) + "rack = " + racks.get(i % racks.size()))
                    .toList();
            this.ring = new Orchestrator(
                    simulation, members, hasVolumes ? "persistent" : "ephemeral", keyspaces + settings);
            for (int i = 0; i < size; i++) {
                names.put(ring.pods.get(i), founders.get(i));
            }
            note(members + (hasVolumes ? " with volumes" : " without volumes"));
            ring.pods.forEach(pod -> simulation.setClock(pod.system(), skew()));
        }

        void run() {
            if (random.withProbability(hasVolumes ? 0.25 : 0.7)) {
                destroy(random.pick(ring.pods));
                if (random.nextBoolean()) {
                    awaitEnd(); // a later action could free a successor that is stuck
                }
            }
            for (int i = 0; i < 4; i++) {
                act();
                for (int pause = random.pick(List.of(0, 1, 3, 10, 25)); pause > 0; pause--) {
                    runDueActions();
                    ring.run(1);
                }
            }
            awaitEnd();
        }

        private void awaitEnd() {
            ring.await("the ring converges and all actions end", 1300, () -> {
                runDueActions();
                return pending.isEmpty() && ring.hasConverged();
            });
            ring.assertNoWriteIsLost();
        }

        private void act() {
            var free = ring.pods.stream()
                    .filter(pod -> !busy.contains(pod) && !pod.wasDowned)
                    .toList();
            int choice = free.isEmpty() ? 0 : random.nextInt(10);
            if (choice == 0) {
                size++;
                add();
            } else if (choice <= 6) {
                stop(random.pick(free));
            } else if (choice <= 8 || isPartitioned) {
                crash(random.pick(free));
            } else {
                partition(random.pick(free));
            }
        }

        private String newName() {
            return hasPodNames ? "name = pod" + podNumber++ + ", " : "";
        }

        private String address() {
            return freeAddresses.isEmpty() || random.nextBoolean() ? ring.newAddress() : freeAddresses.pop();
        }

        private void add() {
            var name = freeNames.isEmpty() || random.withProbability(0.4) ? newName() : freeNames.pop();
            var identity = name + "rack = " + random.pick(racks);
            var pod = new Pod(address(), skew(), identity);
            pod.failsToStart = random.withProbability(0.25);
            note("start " + pod.host + " (" + identity + ")" + (pod.failsToStart ? " on a full disk" : ""));
            names.put(ring.add(pod), name);
            // Without volumes, a dead node is given up as soon as a successor waits, and not only after remove-after.
            var deadline = simulation.now().plusMinutes(4);
            when(
                    () -> hasVolumes || ring.isReady(pod) || !ring.pods.contains(pod),
                    () -> assertThat(simulation.now())
                            .as("the end of the join of " + pod.host)
                            .isLessThan(deadline));
        }

        private void release(Pod pod) {
            freeNames.push(requireNonNull(names.get(pod)));
            freeAddresses.push(pod.host);
        }

        private void destroy(Pod pod) {
            note("destroy " + pod.host);
            ring.destroy(pod);
            release(pod);
            after(random.nextInt(40), this::add);
        }

        private void stop(Pod pod) {
            boolean scalesDown = size > 3 && random.nextBoolean();
            if (hasVolumes && !scalesDown) {
                note("restart " + pod.host);
                busy.add(pod);
                pod.system().terminate();
                when(() -> !ring.isRunning(pod), () -> restartSoon(pod));
                return;
            }
            if (scalesDown) {
                size--;
                retire(pod, () -> {});
            } else if (random.nextBoolean()) {
                retire(pod, this::add);
            } else {
                after(random.nextInt(20), this::add);
                retire(pod, () -> {});
            }
        }

        /** A member that is downed could not hand over, so it restarts, and is retired again. */
        private void retire(Pod pod, Runnable afterwards) {
            note("retire " + pod.host);
            ring.retire(pod);
            when(() -> !ring.isRunning(pod), () -> {
                if (pod.wasDowned) {
                    busy.add(pod);
                    restartSoon(pod);
                    when(() -> !busy.contains(pod), () -> retire(pod, afterwards));
                } else {
                    release(pod);
                    afterwards.run();
                }
            });
        }

        private void crash(Pod pod) {
            note("crash " + pod.host);
            busy.add(pod);
            simulation.crash(pod.system());
            restartSoon(pod);
        }

        /** The member may be downed; it then stops, and is started again. */
        private void partition(Pod pod) {
            note("isolate " + pod.host);
            busy.add(pod);
            isPartitioned = true;
            var others = new ArrayList<String>();
            for (int i = 1; i < 60; i++) {
                others.add("10.0.0." + i);
            }
            others.remove(pod.host);
            simulation.network().partition(List.of(pod.host), others);
            int seconds = 1 + random.nextInt(40);
            after(seconds, () -> {
                note("heal");
                assertThat(seconds > 15 && ring.isReady(pod))
                        .as("an isolated member is ready")
                        .isFalse();
                simulation.network().heal();
                isPartitioned = false;
                after(25, () -> restartSoon(pod));
            });
        }

        private void restartSoon(Pod pod) {
            after(random.nextInt(20), () -> {
                if (!ring.isRunning(pod)) {
                    var previous = pod.host;
                    if (hasVolumes && random.nextBoolean()) {
                        pod.host = address();
                        freeAddresses.push(previous);
                    }
                    note("start " + previous + (pod.wasDowned ? ", which was downed," : "") + " again at " + pod.host);
                    ring.start(pod);
                }
                when(() -> ring.isReady(pod) || !ring.isRunning(pod), () -> onRestarted(pod));
            });
        }

        private void onRestarted(Pod pod) {
            if (ring.isRunning(pod)) {
                busy.remove(pod);
            } else {
                restartSoon(pod);
            }
        }

        private Duration skew() {
            return Duration.ofMillis(random.nextInt(10_001) - 5_000);
        }

        private void after(int seconds, Runnable action) {
            var time = simulation.now().plusSeconds(seconds);
            when(() -> simulation.now().compareTo(time) >= 0, action);
        }

        private void when(BooleanSupplier isDue, Runnable action) {
            pending.add(new Pending(isDue, action));
        }

        private void runDueActions() {
            for (var pod : ring.pods) {
                if (pod.wasDowned && !ring.isRunning(pod) && !busy.contains(pod)) {
                    busy.add(pod);
                    restartSoon(pod);
                }
            }

            for (var each : List.copyOf(pending)) {
                if (each.isDue().getAsBoolean()) {
                    pending.remove(each);
                    each.action().run();
                }
            }
        }

        private void note(String event) {
            timeline.add(simulation.now().toSeconds() + "s " + event);
        }
    }
}
