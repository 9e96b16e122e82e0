package io.ringsim.bench.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;

import io.ringsim.bench.harness.TimeLeft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.DoubleAdder;
import org.junit.jupiter.api.Test;

class GossipBenchTest {
    private static final Duration MINUTES = Duration.ofMinutes(5);

    @Test
    void everyOtherNodeLearnsOfAChangeAndConvictsACrashedNode() {
        try (var ring = new GossipRing(20, 42)) {
            ring.run(Duration.ofSeconds(30));

            assertThat(ring.change(0, MINUTES)).hasSize(19).allMatch(seconds -> seconds > 0);
            assertThat(ring.change(0, MINUTES)).hasSize(19).allMatch(seconds -> seconds < 10);
            assertThat(ring.crash(MINUTES)).hasSize(19).allMatch(seconds -> seconds > 10 && seconds < 60);
            assertThat(ring.falsePositives()).isZero();
        }
    }

    @Test
    void liveNodesAreMarkedDownOnlyUnderHeavyLoss() {
        try (var ring = new GossipRing(20, 42)) {
            ring.run(Duration.ofSeconds(30));
            ring.dropMessages(0.7);
            ring.run(MINUTES);

            assertThat(ring.falsePositives()).isPositive();
        }
    }

    @Test
    void theSameSeedGivesTheSameResults() {
        assertThat(spread()).isEqualTo(spread());
    }

    private static List<Double> spread() {
        try (var ring = new GossipRing(20, 7)) {
            ring.run(Duration.ofSeconds(30));
            return ring.change(3, MINUTES);
        }
    }

    @Test
    void progressAndRemainingTimeAreReportedEveryTenSeconds() {
        var reported = new ArrayList<String>();
        var now = new AtomicLong();
        var left = new TimeLeft(100, reported::add, now::get);

        for (int i = 0; i < 4; i++) {
            now.addAndGet(Duration.ofSeconds(6).toNanos());
            left.advance(5);
        }

        assertThat(reported).containsExactly("10 % done, about 1:48 left", "20 % done, about 1:36 left");
    }

    @Test
    void aTrialReportsTheWorkOfItsPlan() {
        var plan = new GossipTrial.Plan(5, 2, 0, Duration.ofSeconds(30), Duration.ofSeconds(10), 2);
        var done = new DoubleAdder();

        var trial = GossipTrial.run(plan, done::add);

        assertThat(done.sum()).isCloseTo(plan.work(), withPercentage(0.1));
        assertThat(trial.propagationSeconds()).hasSize(2 * 2 * 4);
        assertThat(trial.detectionSeconds()).hasSize(2 * 4);
    }
}
