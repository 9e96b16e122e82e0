package io.ringsim.run;

import static java.util.stream.Collectors.joining;

import io.ringsim.plugin.PluginOptions;
import io.ringsim.setup.Shortcut;
import io.ringsim.spi.SessionRecord;
import io.ringsim.streaming.StreamPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Generates a scenario whose streams meet changing rates, a policy, and faults that are tied to bytes or messages. */
public final class ChangingStreams {
    /** Returns a low rate for {@code low} calls in every {@code period} from call {@code first} on, and no limit otherwise. */
    public static final class Dips implements StreamPolicy {
        private long rate;
        private int first;
        private int low;
        private int period;
        private int calls;

        @Override
        public String name() {
            return "dips";
        }

        @Override
        public void configure(PluginOptions options) {
            rate = options.get("rate", Long::valueOf, 0L);
            first = options.get("first", Integer::valueOf, 1);
            low = options.get("low", Integer::valueOf, 1);
            period = options.get("period", Integer::valueOf, 1000);
        }

        @Override
        public long rate(List<SessionRecord> sessions, Measurements node) {
            int position = calls++ - first;
            return position >= 0 && position % period < low ? rate : Long.MAX_VALUE;
        }
    }

    /** An operation, the words of its conditions, its senders, and the receiver of one session from n1. */
    private record Operation(String step, String progress, String senders, String receiver) {}

    private static final List<Operation> OPERATIONS = List.of(
            new Operation("do: bootstrap, node: n7, dc: dc1", "n7 has received", "[n1, n2, n3, n4]", "n7"),
            new Operation("do: decommission, node: n1", "n1 has sent", "n1", "n2"),
            new Operation("do: stream-ranges, node: n1, target: n2, keyspace: shop", "n2 has received", "n1", "n2"),
            new Operation("do: rebuild, node: n5, from: dc1", "n5 has received", "[n1, n2, n3, n4]", "n5"));

    private final SplittableRandom random;
    private final List<String> model = new ArrayList<>();
    private final List<String> timeline = new ArrayList<>();

    private ChangingStreams(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** Returns a scenario in which the given shortcut can save events. */
    static String generate(Shortcut shortcut, long seed) {
        return new ChangingStreams(seed + shortcut.key().hashCode()).generate(shortcut);
    }

    private String generate(Shortcut shortcut) {
        boolean hasTraffic = shortcut == Shortcut.SKIP_STEADY_UPDATES || random.nextInt(4) == 0;
        boolean hasClients = shortcut == Shortcut.SAMPLE_REQUESTS;
        boolean hasBundles = shortcut == Shortcut.BUNDLE_FILES;
        boolean startsLate = (shortcut != Shortcut.LARGE_STEPS && !hasBundles) || random.nextInt(4) == 0;
        var profile = pick("ringsim", "ringsim", "2.1", "5.0");
        var operation = OPERATIONS.get(random.nextInt(OPERATIONS.size()));

        addBottleneck();
        if (random.nextInt(4) == 0) {
            model.add(pick(
                    "stream_window: 32MiB",
                    "stream_chunk_size: 512KiB, stream_window: 2MiB",
                    "stream_chunk_size: 4MiB"));
        }
        timeline.add("name: operation, at: " + (startsLate ? "13m, " : "1s, ") + operation.step());
        if (random.nextBoolean() && !hasBundles) {
            addPolicy();
        }
        for (int dip = random.nextInt(3); dip > 0; dip--) {
            addDip("dip" + dip, operation, profile, hasBundles);
        }
        if (random.nextBoolean() && !hasBundles) {
            addFault(operation);
        }
        return """
                ringsim: 1
                profile: "%s"
                ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 }, dc2: { nodes: 2, num_tokens: 4 } } }
                keyspaces:
                  shop:
                    replication: { class: NetworkTopologyStrategy, dc1: 3, dc2: 1 }
                    tables:
                      orders: { data_per_node: %dMiB, sstables: %d%s }
                      probe: { rows: 5, row: 100B }
                %s
                model: { %s }
                timeline:
                %s
                """.formatted(
                        profile,
                        random.nextInt(200, 3000),
                        hasBundles ? random.nextInt(210, 400) : random.nextInt(1, 5),
                        hasTraffic ? ", reads: 500/s, writes: 100/s, row: 1KiB" : "",
                        hasClients ? "workload: { table: shop.probe, rate: 7/s, for: 14m, consistency: ONE }" : "",
                        String.join(", ", model),
                        timeline.stream().map(step -> "  - { " + step + " }").collect(joining("\n")));
    }

    private void addBottleneck() {
        model.add(pick(
                "stream_throughput_outbound: 24MiB/s",
                "stream_throughput_outbound: 6MiB/s",
                "stream_throughput_outbound: unlimited",
                "disk: { write: 16MiB/s }",
                "disk: { read: 16MiB/s }",
                "network: { bandwidth: 100Mbit/s }"));
    }

    private void addPolicy() {
        model.add("stream_policy: { name: dips, rate: %s, low: %d, period: %s, first: %s }"
                .formatted(
                        pick("0", "4096", "500000", "8000000"),
                        random.nextInt(1, 4),
                        pick("5", "20", "1000"),
                        pick("1", "40")));
    }

    private void addDip(String name, Operation operation, String profile, boolean isTimed) {
        var throttles = new ArrayList<>(
                List.of("stream_throughput_outbound", "inter_dc_stream_throughput_outbound", "compaction_throughput"));
        if (profile.equals("5.0")) {
            throttles.add("entire_sstable_stream_throughput_outbound");
        }
        var throttle = pick(throttles.toArray(String[]::new));
        var start =
                isTimed ? "with: operation, wait: " + random.nextInt(1, 30) + "s" : "when: " + progressOf(operation);
        timeline.add("name: %s, %s, do: set, %s: %s".formatted(name, start, throttle, pick("4KiB/s", "1MiB/s")));
        timeline.add("after: %s, wait: %s, do: set, %s: %s"
                .formatted(name, pick("1s", "7s"), throttle, pick("12MiB/s", "24MiB/s", "100MiB/s")));
    }

    private void addFault(Operation operation) {
        var senders = operation.senders();
        var content = "from: n1, to: " + operation.receiver();
        var replies = "from: " + operation.receiver() + ", to: n1";
        var delayed = pick("FILE, " + content, "RECEIVED, " + replies, "CREDIT, " + replies);
        int offset = random.nextInt(20);
        timeline.add(pick(
                "with: operation, fault: corrupt-file, node: %s, file: 0, offset: %dMiB".formatted(senders, offset),
                "with: operation, fault: delay, message: %s, latency: 3s, next: 1".formatted(delayed),
                "with: operation, fault: loss, message: CHUNK, %s, offset: %dMiB, next: 1".formatted(content, offset),
                "when: { message: RECEIVED }, fault: stuck-disk, node: %s, for: 3s".formatted(senders),
                "when: %s, fault: pause, node: %s, for: 2s".formatted(progressOf(operation), senders),
                "when: %s, fault: reset, node: %s".formatted(progressOf(operation), senders)));
    }

    private String progressOf(Operation operation) {
        return operation.progress() + " " + random.nextInt(5, 90) + "%";
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
