package io.ringsim.cli.plan;

import io.ringsim.runtime.Randomness;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** Generates a scenario with a random ring, disk sizes, dead nodes and a timeline of consecutive operations. */
final class RandomChange {
    private final Randomness random;
    private final String profile;
    private final int tokens;
    private final int racks;
    private final int mebibytes;
    private final List<String> datacenters;
    private final List<String> live = new ArrayList<>();
    private final List<String> dead = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private int nodes;
    private List<String> replaceable = List.of();

    private RandomChange(long seed) {
        random = Randomness.of(seed);
        profile = random.pick(List.of("ringsim", "2.1", "3.11", "4.0", "4.1", "5.0", "5.0"));
        tokens = random.pick(List.of(1, 4, 16));
        racks = random.pick(List.of(1, 1, 2, 3, 3, 4));
        mebibytes = random.pick(List.of(16, 16, 32, 200));
        datacenters = random.withProbability(0.3) ? List.of("dc1", "dc2") : List.of("dc1");
    }

    static String scenario(long seed) {
        return "ringsim: 1\nseed: " + seed + "\n" + new RandomChange(seed).text();
    }

    private String text() {
        var ring = new StringJoiner(", ");
        var factors = new StringJoiner(", ");
        for (var datacenter : datacenters) {
            int size = nodes == 0 ? random.nextInt(3, 7) : random.nextInt(2, 4);
            ring.add(datacenter + ": { nodes: " + size + ", num_tokens: " + tokens + ", racks: "
                    + List.of("r1", "r2", "r3", "r4").subList(0, racks) + " }");
            factors.add(datacenter + ": " + random.pick(nodes == 0 ? List.of(1, 2, 3, 3) : List.of(0, 1, 2)));
            for (int i = 0; i < size; i++) {
                newNode();
            }
        }
        replaceable = List.copyOf(live);
        var replication = random.withProbability(0.2)
                ? "SimpleStrategy, replication_factor: " + random.nextInt(1, 4)
                : "NetworkTopologyStrategy, " + factors;
        var layout = random.pick(List.of(
                "sstables: 1", "sstables: 3", "compaction: TWCS, sstables: 2", "compaction: LCS", "compaction: UCS"));
        for (int i = random.nextInt(2, 6); i > 0; i--) {
            changeLiveness();
            add(operation());
        }
        return """
    profile: "%s"
    ring: { datacenters: { %s } }
    keyspaces:
      shop:
        replication: { class: %s }
        tables: { orders: { data_per_node: %sMiB, %s } }
    model: { disk: { capacity: { n%s: %s, others: %s } } }
    timeline:
    %s
    """.formatted(
                        profile,
                        ring,
                        replication,
                        mebibytes,
                        layout,
                        1 + random.nextInt(nodes),
                        capacity(),
                        capacity(),
                        String.join("\n", steps));
    }

    private String capacity() {
        return random.withProbability(0.4) ? "unknown" : mebibytes * random.nextInt(1024, 3072) + "KiB";
    }

    private String newNode() {
        nodes++;
        live.add("n" + nodes);
        return "n" + nodes;
    }

    private String take(List<String> from) {
        return from.remove(random.nextInt(from.size()));
    }

    private void changeLiveness() {
        if (live.size() > 2 && random.withProbability(0.25)) {
            var node = take(live);
            dead.add(node);
            add("fault: crash, node: " + node);
        } else if (!dead.isEmpty() && random.withProbability(0.2)) {
            var node = take(dead);
            live.add(node);
            add("do: start, node: " + node);
        }
    }

    private String operation() {
        if (!dead.isEmpty() && random.withProbability(0.5)) {
            var lost = take(dead);
            return replaceable.contains(lost) && random.nextBoolean()
                    ? "do: replace, dead: " + lost + ", node: " + newNode()
                    : "do: remove, node: " + lost;
        }
        var node = random.pick(live);
        var datacenter = random.pick(datacenters);
        return switch (live.size() < 2 ? 0 : random.nextInt(10)) {
            case 0, 1, 2 ->
                "do: bootstrap, node: " + newNode() + ", dc: " + datacenter + ", rack: r" + (1 + random.nextInt(racks));
            case 3, 4, 5 -> "do: decommission, node: " + take(live) + ", force: " + random.withProbability(0.2);
            case 6 ->
                "do: alter, node: " + node + ", dc: " + datacenter + ", replication_factor: " + random.nextInt(1, 4);
            case 7 -> "do: rebuild, node: " + node + ", from: " + datacenter;
            default ->
                tokens == 1 && random.nextBoolean()
                        ? "do: move, node: " + node + ", token: \"" + random.nextLong() + "\""
                        : "do: cleanup, node: " + node;
        };
    }

    /** Appends a step that waits until gossip and the failure detectors have seen the previous one. */
    private void add(String step) {
        steps.add("  - { " + (steps.isEmpty() ? "at: 1s" : "after: previous, wait: 45s") + ", " + step + " }");
    }
}
