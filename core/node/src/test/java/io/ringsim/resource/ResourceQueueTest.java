package io.ringsim.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.ringsim.network.simulated.Latency;
import io.ringsim.network.simulated.LatencySampler;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.TestTier;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the queue with the formulas of queueing theory (Kleinrock, Queueing Systems, volume 1). */
class ResourceQueueTest {
    private static final int REQUESTS = 1_000_000;
    private static final int SAMPLES = 200_000;
    private static final long SERVICE = 100_000;
    private static final long SLICE = 300_000;
    private static final long SECOND = 1_000_000_000;
    private static final LatencySampler CONSTANT = LatencySampler.of(new Latency.Constant(Duration.ofNanos(SERVICE)));
    private static final LatencySampler EXPONENTIAL =
            LatencySampler.of(new Latency.Exponential(Duration.ofNanos(SERVICE)));

    private static ResourceQueue queue(int servers) {
        return new ResourceQueue(servers, SLICE, Randomness.of(1));
    }

    /** Returns the sorted response times of Poisson arrivals that keep the given number of servers busy on average. */
    private static long[] responses(ResourceQueue queue, LatencySampler service, double load, int count) {
        var random = Randomness.of(2);
        var times = new long[count];
        long now = 0;
        for (int i = 0; i < count; i++) {
            now += (long) (random.nextExponential() * SERVICE / load);
            times[i] = queue.request(now, service.sample(random.nextLong())) - now;
        }
        Arrays.sort(times);
        return times;
    }

    private static double meanWait(long[] responses) {
        return Arrays.stream(responses).average().orElseThrow() - SERVICE;
    }

    private static long percentile(long[] sorted, int percent) {
        return sorted[sorted.length / 100 * percent];
    }

    private static ResourceQueue loaded(int servers, LatencySampler service, double load) {
        var queue = queue(servers);
        queue.setBackground(0, List.of(new Arrivals(load * SECOND / SERVICE, service.mean(), service::sample)), 0);
        return queue;
    }

    @Tag("full")
    @Test
    void sharedArrivalsDelayTwoQueuesAlikeAndByTheWaitOfMD1() {
        var shared = new SharedArrivals(3, 0.7 * SECOND / SERVICE, Arrivals.of(0.7 * SECOND / SERVICE, SERVICE));
        var queues = List.of(queue(1), new ResourceQueue(1, SLICE, Randomness.of(5)));
        queues.forEach(queue -> queue.setBackground(0, List.of(), shared, 0));
        int samples = 20_000;
        double waited = 0;

        for (long now = SECOND; now <= samples * SECOND; now += SECOND) {
            long end = queues.get(0).request(now, 0);
            assertThat(queues.get(1).request(now, 0)).isEqualTo(end);
            waited += (double) (end - now);
        }

        assertThat(waited / samples).isCloseTo(0.7 / (2 * 0.3) * SERVICE, withinPercentage(5));
    }

    static List<Double> loads() {
        return TestTier.choose(List.of(0.7), List.of(0.3, 0.4, 0.5, 0.6, 0.7, 0.8));
    }

    @ParameterizedTest
    @MethodSource("loads")
    void constantServiceTimesGiveTheMeanWaitOfMD1(double load) {
        assertThat(meanWait(responses(queue(1), CONSTANT, load, REQUESTS)))
                .isCloseTo(SERVICE * load / (2 * (1 - load)), withinPercentage(5));
    }

    @ParameterizedTest
    @MethodSource("loads")
    void exponentialServiceTimesGiveTheMeanWaitOfMM1(double load) {
        assertThat(meanWait(responses(queue(1), EXPONENTIAL, load, REQUESTS)))
                .isCloseTo(SERVICE * load / (1 - load), withinPercentage(5));
    }

    @Test
    void twoServersGiveTheMeanWaitOfMM2() {
        assertThat(meanWait(responses(queue(2), EXPONENTIAL, 1.4, REQUESTS)))
                .isCloseTo(SERVICE * 0.49 / (1 - 0.49), withinPercentage(5));
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"1, 0.3, false", "1, 0.7, false", "1, 0.5, true", "1, 0.7, true", "8, 0.7, false"})
    void rareRequestsUnderBackgroundLoadSeeThePercentilesOfTheSameLoadAsRequests(
            int servers, double load, boolean varies) {
        var service = varies ? EXPONENTIAL : CONSTANT;
        var explicit = responses(queue(servers), service, load * servers, REQUESTS);
        var sampled = responses(loaded(servers, service, load * servers), service, 1e-4, SAMPLES);

        assertThat(percentile(sampled, 50)).isCloseTo(percentile(explicit, 50), withinPercentage(5));
        assertThat(percentile(sampled, 99)).isCloseTo(percentile(explicit, 99), withinPercentage(5));
    }

    @Test
    void aRequestWaitsForAFewSlicesButNotForAWholeTransfer() {
        var queue = queue(1);
        queue.submitBulk(0, 100_000 * SECOND);

        var times = responses(queue, CONSTANT, 1e-4, 1000);

        assertThat(percentile(times, 50)).isGreaterThan(SERVICE + SLICE / 2);
        assertThat(percentile(times, 99)).isLessThanOrEqualTo(SERVICE + 4 * SLICE);
    }

    @Test
    void bulkWorkOfSmallOperationsDelaysRequestsLess() {
        var queue = queue(1);
        queue.submitBulk(0, 100_000 * SECOND, SLICE / 8);

        assertThat(percentile(responses(queue, CONSTANT, 1e-4, 1000), 99)).isLessThanOrEqualTo(SERVICE + SLICE / 2);
    }

    @Test
    void bulkWorkGetsTheCapacityThatRequestsLeave() {
        assertThat(loaded(1, CONSTANT, 0.75).submitBulk(0, SECOND)).isCloseTo(4 * SECOND, withinPercentage(1));
    }

    @Test
    void shortBulkWorkSharesTheResourceWithLongBulkWork() {
        var queue = queue(1);
        queue.submitBulk(0, 1000 * SECOND);

        assertThat(queue.submitBulk(0, SECOND)).isEqualTo(2 * SECOND);
    }

    @Test
    void twoStreamsWithDifferentChunksTogetherGetNoMoreThanTheCapacity() {
        var queue = queue(1);
        long[] costs = {2 * SECOND, SECOND};
        long[] ends = {0, 0};
        long work = 0;
        while (work < 1000 * SECOND) {
            int next = ends[0] <= ends[1] ? 0 : 1;
            ends[next] = queue.submitBulk(ends[next], costs[next]);
            work += costs[next];
        }

        assertThat(Math.max(ends[0], ends[1])).isCloseTo(work, withinPercentage(1));
    }

    @Test
    void overloadBuildsABoundedBacklogThatDrainsAfterwards() {
        var queue = loaded(1, CONSTANT, 1.5);

        assertThat(queue.requestOrShed(4 * SECOND, SERVICE) - 4 * SECOND).isCloseTo(2 * SECOND, withinPercentage(5));
        assertThat(queue.requestOrShed(1000 * SECOND, SERVICE) - 1000 * SECOND)
                .isCloseTo(10 * SECOND, withinPercentage(1));
        assertThat(queue.demandNanos(1000 * SECOND)).isCloseTo(1500 * SECOND, withinPercentage(1));
        queue.setBackground(1000 * SECOND, List.of(), 0);
        assertThat(queue.request(1011 * SECOND, SERVICE)).isEqualTo(1011 * SECOND + SERVICE);
    }

    @Test
    void aSlowdownAlsoAppliesToBackgroundLoad() {
        var queue = loaded(1, CONSTANT, 0.5);
        queue.slowDown(4, Long.MAX_VALUE);

        assertThat(queue.request(3 * SECOND, SERVICE) - 3 * SECOND).isCloseTo(3 * SECOND, withinPercentage(5));
    }

    @Test
    void readingTheDemandChangesNoCompletionTime() {
        var observed = new ResourceQueue(1, 1000, Randomness.of(1));
        var unobserved = new ResourceQueue(1, 1000, Randomness.of(1));
        observed.request(0, SECOND / 10);
        unobserved.request(0, SECOND / 10);

        observed.demandNanos(SECOND / 10);

        assertThat(observed.submitBulk(SECOND / 5, SECOND)).isEqualTo(unobserved.submitBulk(SECOND / 5, SECOND));
    }
}
