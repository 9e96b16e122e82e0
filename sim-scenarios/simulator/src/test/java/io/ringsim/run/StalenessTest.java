package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.workload.MeasuredRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients write and read one key, which each of three nodes replicates. */
class StalenessTest {
    private static final String AT_ALL =
            "rate: 20/s, consistency: ALL, mix: { writes: 20%, deletes: 10% }, keys: { count: 1 }, for: 8s";

    private static List<MeasuredRequest> reads(String workload, String model) {
        var text = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
            keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { rows: 1, row: 100B } } } }
            workload: { %s }
            model: { %s }
            """.formatted(workload, model);
        var scenario = ScenarioReader.read(Source.of("stale.yaml", text), Path.of("."), List.of(), new Problems());
        try (var run = new ScriptedRun(scenario, 1, RunListener.SILENT)) {
            var clients = run.ring().clients();
            assertThat(run.finish(Optional.empty()).reason()).isEmpty();
            return clients.history().requests().stream()
                    .filter(request -> request.type().isRead())
                    .toList();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void noReadAtAllIsStaleWithoutAFault(int clients) {
        assertThat(reads(AT_ALL + ", clients: " + clients, ""))
                .hasSizeGreaterThan(80)
                .allMatch(read -> read.staleness().isEmpty());
    }

    @Test
    void clientsWithoutPausesAreNotStaleAtAllEither() {
        var workload = "rate: unlimited, requests: 200, consistency: ALL, keys: { count: 1 }, for: 1s";

        assertThat(reads(workload, ""))
                .isNotEmpty()
                .allMatch(read -> read.staleness().isEmpty());
    }

    @Test
    void aSkewedClockMakesReadsAtAllStale() {
        var ages = reads(AT_ALL + ", clock_skew: 2s", "").stream().flatMap(read -> read.staleness().stream());

        assertThat(ages).isNotEmpty().allMatch(age -> age.compareTo(Duration.ofSeconds(4)) < 0);
    }

    /**
     * The reference is the WARS model of Bailis et al., "Probabilistically Bounded Staleness" (VLDB 2012). The coordinator
     * is a replica, so it acknowledges and reads at once, and only W, the delay to each other replica, is not zero.
     */
    @Tag("full")
    @Test
    void stalenessAtOneAgreesWithTheWarsModel() {
        var random = new Random(1);
        var expected = new ArrayList<Double>();
        int trials = 100_000;
        for (int trial = 0; trial < trials; trial++) {
            // Goes back through 20 writes per second, until one that the read's replica has.
            double ago = 0;
            double oldestMissed = 0;
            while (true) {
                ago -= Math.log(random.nextDouble()) / 20;
                boolean isLocal = random.nextInt(3) == 0;
                if (isLocal || random.nextDouble(0.030, 0.050) <= ago) {
                    break;
                }
                oldestMissed = ago;
            }
            if (oldestMissed > 0) {
                expected.add(oldestMissed);
            }
        }

        var reads = reads(
                "rate: 80/s, arrivals: poisson, consistency: ONE, mix: { writes: 25% }, keys: { count: 1 }, for: 60s",
                "network: { latency: \"uniform(min=30ms, max=50ms)\" }");
        var ages = reads.stream()
                .flatMap(read -> read.staleness().stream())
                .map(age -> age.toNanos() / 1e9)
                .toList();

        assertThat((double) expected.size() / trials).isBetween(0.15, 0.5);
        assertThat((double) ages.size() / reads.size()).isCloseTo((double) expected.size() / trials, within(0.03));
        assertThat(mean(ages)).isCloseTo(mean(expected), within(0.002));
    }

    private static double mean(List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
    }
}
