package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.check.client.CheckedClients;
import io.ringsim.data.TableId;
import io.ringsim.network.simulated.LinkSet;
import io.ringsim.operation.Operation;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.TestTier;
import io.ringsim.setup.RingSettings;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.workload.History;
import io.ringsim.workload.KeyChoice;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a QUORUM read sees every value that was earlier written or read at QUORUM, while nodes fail one at a time
 * and the ring grows. Select seeds with {@code -Dringsim.seeds=N}, {@code -Dringsim.seeds=A..B} or
 * {@code -Dringsim.seed=N}.
 */
@Tag("seeds")
@Tag("full")
class QuorumTest {
    private static final int SEEDS = 50;
    private static final int FAULTS = 2;
    static final Workload CLIENTS =
            Workload.on(new TableId("ks", "t")).withRate(8).withKeys(new KeyChoice(8, KeyChoice.Spread.UNIFORM));
    private static final Duration SETTLING = Duration.ofSeconds(10);

    /** The faults, which are injected one at a time. */
    private enum Fault {
        CRASH,
        PARTITION,
        BOOTSTRAP
    }

    /** The result of one seed. */
    private record Run(List<String> violations, History history) {}

    @Test
    void quorumReadsSeeEarlierQuorumWrites() {
        var violations = new ArrayList<String>();
        long acknowledged = 0;
        long found = 0;
        long unsuccessful = 0;
        var seeds = TestTier.seeds(SEEDS);
        for (long seed : seeds) {
            var run = run(seed);
            violations.addAll(run.violations());
            acknowledged += run.history().writes().succeeded();
            found += run.history().reads().succeeded();
            unsuccessful += run.history().attempts().stream()
                    .filter(attempt -> !attempt.result().isSuccess())
                    .count();
        }
        System.out.println(acknowledged + " writes acknowledged, " + found + " reads answered, " + unsuccessful
                + " requests without success, " + violations.size() + " violations");

        assertThat(violations).isEmpty();
        if (seeds.length >= SEEDS) {
            assertThat(Math.min(acknowledged, found)).isGreaterThan(2 * unsuccessful);
            assertThat(unsuccessful).isPositive();
        }
    }

    private static Run run(long seed) {
        var settings = RingSettings.defaults().with(SyncMode.batch());
        try (var ring = Rings.of(5).rows(20, 100).seed(seed).settings(settings).start()) {
            var random = Randomness.of(seed).fork("faults");
            var clients = CheckedClients.start(ring, CLIENTS);
            boolean grown = false;
            for (int i = 0; i < FAULTS; i++) {
                ring.runFor(Duration.ofSeconds(2));
                var fault = random.pick(List.of(Fault.values()));
                if (fault == Fault.CRASH || (fault == Fault.BOOTSTRAP && grown)) {
                    crash(ring, random);
                } else if (fault == Fault.PARTITION) {
                    partition(ring, random);
                } else {
                    bootstrap(ring);
                    grown = true;
                }
            }
            clients.finish();
            assertThat(ring.runUntil(clients::isDone, Duration.ofMinutes(1))).isTrue();
            var violations = new ArrayList<String>();
            clients.anomalies().forEach(anomaly -> violations.add("seed " + seed + ": " + anomaly));
            clients.unanswered().forEach(request -> violations.add("seed " + seed + ": " + request));
            return new Run(violations, clients.history());
        }
    }

    private static void crash(RunningRing ring, Randomness random) {
        var node = random.pick(List.copyOf(ring.nodes()));
        node.crash();
        ring.runFor(Duration.ofMillis(random.nextInt(20_000)));
        node.restart();
        ring.runFor(SETTLING);
    }

    private static void partition(RunningRing ring, Randomness random) {
        var node = random.pick(List.copyOf(ring.nodes()));
        var cut = ring.network().partition(LinkSet.around(List.of(node.id())));
        ring.runFor(Duration.ofMillis(random.nextInt(20_000)));
        cut.heal();
        ring.runFor(SETTLING);
    }

    private static void bootstrap(RunningRing ring) {
        var joining = Rings.add(ring, "n6").bootstrap();
        ring.runUntil(joining::isDone, Duration.ofHours(1));
        assertThat(joining.outcome()).get().isInstanceOf(Operation.Completed.class);
        ring.runFor(SETTLING);
    }
}
