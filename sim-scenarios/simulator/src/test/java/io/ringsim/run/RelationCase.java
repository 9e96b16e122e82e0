package io.ringsim.run;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Scenario;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A scenario of {@link RelationsTest}, generated from a seed. It computes its replicas without the product's code. */
final class RelationCase {
    static final long MIB = 1 << 20;

    private static final String REPAIR_ALL = "do: repair, node: all";

    /** The operations that stream the ranges that nodes gain. */
    static final List<String> STREAMING = List.of("bootstrap", "decommission", "move", "remove", "replace", "rebuild");

    static final List<String> OTHERS =
            List.of("alter", "assassinate", "repair", "restart", "rolling-restart", "snapshot", "drain");

    /** Faults that stop a stream for a time. Each {@code @} is the target node. */
    static final List<String> STALLS = List.of(
            "pause, node: @, for: 6s",
            "stuck-disk, node: @, for: 15s",
            "hold, between: [@, all], for: 6s",
            "partition, between: [@, all], for: 4s");

    /** Other faults that a stream survives. */
    static final List<String> DISTURBANCES = List.of(
            "slow-disk, node: @, rate: 1MiB/s, for: 10s",
            "bandwidth, node: @, rate: 1MiB/s, for: 10s",
            "loss, rate: 1%, for: 10s",
            "delay, latency: 50ms, for: 10s",
            "reorder, rate: 5%, for: 10s",
            "duplicate, rate: 5%, for: 10s",
            "wrong-clock, node: @, ahead: 30s, for: 10s");

    /** Faults that can fail a stream. */
    static final List<String> FAILURES = List.of(
            "crash, node: @, restart_after: 20s",
            "kill, node: @, restart_after: 20s",
            "lose-disk, node: @",
            "reset, node: @",
            "stuck-disk-crash, node: @, for: 5s",
            "disk-full, node: @, for: 20s",
            "corrupt-file, node: all",
            "corrupt-message, rate: 20%, for: 5s");

    private static final int NEW_NODE = 9;

    private final long seed;
    private final SplittableRandom random;
    private final int nodes;
    private final int racks;
    private final int numTokens;
    private final String strategy;
    private final List<String> steps = new ArrayList<>();
    private final List<Long> freeTokens = new ArrayList<>();

    final int factor;
    final String operation;

    /** The owner of each token, before and after the operation. Node 4 is {@code n4}. */
    final NavigableMap<Long, Integer> before = new TreeMap<>();

    final NavigableMap<Long, Integer> after = new TreeMap<>();

    /** The bytes of the table before replication. */
    long data;

    /** The stream throttle, in bytes per second. */
    long throttle;

    String profile;

    /** Further keys of the table. */
    String traffic = "";

    /** The text and the overrides of the latest run, to reproduce a failure. */
    String latest = "";

    RelationCase(long seed, List<String> operations) {
        this.seed = seed;
        random = new SplittableRandom(seed);
        operation = pick(operations);
        profile = pick(List.of("ringsim", "5.0"));
        strategy = pick(List.of("STCS", "LCS", "TWCS", "UCS"));
        nodes = random.nextInt(5, 8);
        racks = pick(List.of(1, 3));
        factor = random.nextInt(2, 4);
        numTokens = operation.equals("move") ? 1 : random.nextInt(1, 5);
        throttle = random.nextInt(4, 9) * MIB;
        data = random.nextInt(1024, 2048) * MIB;
        // The ranges are uneven, but none is so small that its streams would need a huge table.
        int slots = (nodes + 1) * numTokens;
        for (int slot = 0; slot < slots; slot++) {
            freeTokens.add((long) (((slot + random.nextDouble(0.5)) / slots - 0.5) * 0x1p64));
        }
        IntStream.rangeClosed(1, nodes).forEach(node -> addTokens(before, node));
        after.putAll(before);
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Appends steps to the timeline, which begins with a step that only waits. */
    void then(String... next) {
        Stream.of(next).forEach(step -> steps.add("{ after: previous, " + step + " }"));
    }

    /** Appends the operation. It targets n4 or a new node in the same rack, so that no rack becomes empty. */
    void addOperation() {
        if (Set.of("decommission", "move", "remove", "assassinate").contains(operation)) {
            after.values().removeIf(node -> node == 4);
        }
        switch (operation) {
            case "bootstrap" ->
                then("do: bootstrap, node: n9, rack: r%d, tokens: %s"
                        .formatted(rack(NEW_NODE), addTokens(after, NEW_NODE)));
            case "move" ->
                then("do: move, node: n4, token: \"%d\""
                        .formatted(addTokens(after, 4).get(0)));
            case "remove", "assassinate" -> then("fault: kill, node: n4", "wait: 40s, node: n4, do: " + operation);
            case "replace" -> {
                after.replaceAll((token, node) -> node == 4 ? NEW_NODE : node);
                then("fault: lose-disk, node: n4", "wait: 40s, do: replace, node: n9, dead: n4");
            }
            case "alter" ->
                then("do: alter, node: n4, keyspace: ks, dc: dc1, replication_factor: " + (factor + 1), REPAIR_ALL);
            case "snapshot" ->
                then("do: flush, node: n4", "do: snapshot, node: n4, tag: a", "do: clear-snapshot, node: n4, tag: a");
            case "rolling-restart" -> then("do: rolling-restart, node: [n3, n4]");
            default -> then("node: n4, do: " + operation);
        }
        if (STREAMING.contains(operation)) {
            // The streams must outlast the faults, however little of the ring moves.
            data = (long) Math.max((double) data, data * 60.0 * throttle / gained(receiver()));
        }
    }

    /** Injects one of the faults at the busiest receiver in mid-stream, or else soon after the last step starts. */
    void addFault(List<String> faults) {
        // A repair fails if the fault gets a replica marked down.
        steps.replaceAll(step -> step.replace(REPAIR_ALL, REPAIR_ALL + ", retry: 10s"));
        var target = "n" + receiver();
        var trigger =
                STREAMING.contains(operation) ? "when: " + target + " has received 30%" : "with: previous, wait: 2s";
        steps.add("{ %s, fault: %s }".formatted(trigger, pick(faults).replace("@", target)));
    }

    /** In half of the cases, injects a fault that streams survive. */
    void maybeAddFault() {
        if (random.nextBoolean()) {
            addFault(pick(List.of(STALLS, DISTURBANCES)));
        }
    }

    /** Returns the relative tolerance, which is wider under faults. */
    double tolerance() {
        return steps.stream().anyMatch(step -> step.contains("fault:")) ? 0.05 : 0.03;
    }

    Scenario scenario(String... overrides) {
        var members = IntStream.rangeClosed(1, nodes)
                .mapToObj(node -> "n%d: { rack: r%d, tokens: %s }".formatted(node, rack(node), tokens(before, node)))
                .collect(joining(", "));
        var text = """
    ringsim: 1
    seed: %d
    profile: "%s"
    ring: { datacenters: { dc1: { racks: [r0, r1, r2], num_tokens: %d, nodes: { %s } } } }
    keyspaces:
      ks: { replication: { class: NetworkTopologyStrategy, dc1: %d }, tables: { t: { data: %dB, compaction: %s%s } } }
    model: { stream_throughput_outbound: %dB/s, entire_sstable_stream_throughput_outbound: %s }
    limits: { after: 30s }
    timeline: [{ at: 10s, do: wait }, %s]
    """.formatted(
                        seed,
                        profile,
                        numTokens,
                        members,
                        factor,
                        data,
                        strategy,
                        traffic,
                        throttle,
                        profile.equals("5.0") ? throttle + "B/s" : "shared",
                        String.join(", ", steps));
        latest = text + "# overrides: " + List.of(overrides);
        return ScenarioReader.read(Source.of("relation", text), Path.of("."), List.of(overrides), new Problems());
    }

    RunResult runToAnyVerdict(String... overrides) {
        return new RingRunner().run(scenario(overrides), seed, RunListener.SILENT);
    }

    RunResult run(String... overrides) {
        return run(RunListener.SILENT, overrides);
    }

    RunResult run(RunListener listener, String... overrides) {
        var run = new RingRunner().run(scenario(overrides), seed, listener);
        if (operation.equals("assassinate")) {
            assertThat(run.reason()).contains("was not re-replicated");
        } else {
            assertThat(run.reason()).isEmpty();
        }
        return run;
    }

    /** Runs with one throttle for all streams. Cassandra 5.0 has a second one for entire SSTables. */
    RunResult runWithOneThrottle() {
        return run("model.stream_entire_sstables=" + profile.equals("ringsim"));
    }

    /** Returns the node that gains the most. */
    int receiver() {
        return Collections.max(after.values(), Comparator.comparingDouble(this::gained));
    }

    /** Returns the bytes of the ranges that the operation streams to a node. */
    double gained(int node) {
        boolean rebuilds = operation.equals("rebuild") && node == 4;
        // Profile ringsim restores a dead replica from enough sources to intersect every quorum.
        int sources =
                profile.equals("ringsim") && Set.of("remove", "replace").contains(operation) ? factor - factor / 2 : 1;
        return sources
                * data
                * share(token -> replicas(after, token).contains(node)
                        && (rebuilds || !replicas(before, token).contains(node)));
    }

    double ownership(int node) {
        return share(token -> replicas(after, token).contains(node));
    }

    /** Returns the share of the ring, from 0 to 1, in the ranges whose end tokens match. */
    double share(LongPredicate matches) {
        var ends = new TreeSet<>(before.keySet());
        ends.addAll(after.keySet());
        double share = 0;
        double start = ends.last() - 0x1p64;
        for (long end : ends) {
            share += matches.test(end) ? (end - start) / 0x1p64 : 0;
            start = (double) end;
        }
        return share;
    }

    /** Walks the ring clockwise as NetworkTopologyStrategy does, given one rack or a rack for each replica. */
    List<Integer> replicas(NavigableMap<Long, Integer> ring, long token) {
        var replicas = new ArrayList<Integer>();
        Stream.concat(ring.tailMap(token).values().stream(), ring.values().stream())
                .distinct()
                .forEach(node -> {
                    if (racks == 1 || replicas.stream().noneMatch(other -> rack(other) == rack(node))) {
                        replicas.add(node);
                    }
                });
        return replicas.subList(0, factor);
    }

    private int rack(int node) {
        return (node == NEW_NODE ? 4 : node) % racks;
    }

    private List<Long> addTokens(NavigableMap<Long, Integer> ring, int node) {
        for (int i = 0; i < numTokens; i++) {
            ring.put(freeTokens.remove(random.nextInt(freeTokens.size())), node);
        }
        return tokens(ring, node);
    }

    private static List<Long> tokens(NavigableMap<Long, Integer> ring, int node) {
        return ring.keySet().stream()
                .filter(token -> ring.getOrDefault(token, 0) == node)
                .toList();
    }
}
