package io.ringsim.run;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * A scenario of {@link RelationsTest} with two or three datacenters of different sizes, generated from a seed. Each has
 * three replicas. The first nodes are those of dc1, whose replicas the case computes without the product's code.
 */
final class DatacentersCase {
    static final int FACTOR = 3;

    private final long seed;
    private final SplittableRandom random;
    private final List<String> datacenterKeys = new ArrayList<>();
    private final List<String> factors = new ArrayList<>();

    /** The owner of each token in dc1. Node 4 is {@code n4}. */
    private final NavigableMap<Long, Integer> firstRing = new TreeMap<>();

    final int datacenters;
    final int firstSize;
    int nodes;

    /** The text of the latest run, to reproduce a failure. */
    String latest = "";

    DatacentersCase(long seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
        datacenters = random.nextInt(2, 4);
        firstSize = random.nextInt(4, 7);
        for (int dc = 1; dc <= datacenters; dc++) {
            var members = new ArrayList<String>();
            for (int left = dc == 1 ? firstSize : random.nextInt(3, 5); left > 0; left--) {
                nodes++;
                members.add("n%d: { tokens: %s }".formatted(nodes, addTokens(nodes, dc == 1)));
            }
            datacenterKeys.add("dc%d: { num_tokens: 2, nodes: { %s } }".formatted(dc, String.join(", ", members)));
            factors.add("dc%d: %d".formatted(dc, FACTOR));
        }
    }

    /** Returns two new tokens for a node. */
    List<Long> addTokens(int node, boolean isInFirst) {
        var tokens = List.of(random.nextLong(), random.nextLong());
        if (isInFirst) {
            tokens.forEach(token -> firstRing.put(token, node));
        }
        return tokens;
    }

    String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Returns the mean over all keys of a function of their replicas in dc1, which are in ring order. */
    double meanOverKeys(ToDoubleFunction<List<Integer>> ofReplicas) {
        double mean = 0;
        double start = firstRing.lastKey() - 0x1p64;
        for (long end : firstRing.keySet()) {
            var replicas = Stream.concat(firstRing.tailMap(end).values().stream(), firstRing.values().stream())
                    .distinct()
                    .limit(FACTOR)
                    .toList();
            mean += ofReplicas.applyAsDouble(replicas) * (end - start) / 0x1p64;
            start = (double) end;
        }
        return mean;
    }

    /** Runs the steps one after another, and then a step named {@code end}, after which only the traffic runs. */
    RunResult run(RunListener listener, String table, List<String> steps, String... expectations) {
        latest = """
                ringsim: 1
                profile: "%s"
                ring: { datacenters: { %s } }
                keyspaces: { ks: { replication: { class: NetworkTopologyStrategy, %s }, tables: { t: { %s } } } }
                limits: { after: 30s }
                timeline: [{ at: 10s, do: wait }, %s, { name: end, after: previous, wait: 1m, do: wait }, { after: previous, wait: 30s, do: wait }]
                expect: [%s]
                """.formatted(
                pick("ringsim", "5.0"),
                String.join(", ", datacenterKeys),
                String.join(", ", factors),
                table,
                steps.stream().map(step -> "{ after: previous, " + step + " }").collect(joining(", ")),
                String.join(", ", expectations));
        var scenario = ScenarioReader.read(Source.of("relation", latest), Path.of("."), List.of(), new Problems());
        var run = new RingRunner().run(scenario, seed, listener);
        assertThat(run.expectations()).as(latest).allMatch(RunResult.ExpectationRun::passed);
        return run;
    }

    /** Returns the expectation that a percentage has a value at the end, within 2 % of that value. */
    static String atTheEnd(String metric, double share, String selector) {
        return "{ metric: %s, after: end, min: %s%%, max: %s%%%s }"
                .formatted(metric, Math.floor(98e3 * share) / 1e3, Math.ceil(102e3 * share) / 1e3, selector);
    }
}
