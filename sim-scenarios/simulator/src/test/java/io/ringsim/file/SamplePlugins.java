package io.ringsim.file;

import io.ringsim.gossip.FailureDetector;
import io.ringsim.intercept.MessageAction;
import io.ringsim.metric.Metric;
import io.ringsim.plugin.InstalledPlugin;
import io.ringsim.plugin.Plugin;
import io.ringsim.plugin.PluginOptions;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicaPlacement;
import io.ringsim.ring.SimpleStrategy;
import io.ringsim.ring.StreamSourcePolicy;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenAllocator;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.sim.FaultContext;
import io.ringsim.sim.FaultPlugin;
import io.ringsim.sim.Invariant;
import io.ringsim.sim.MetricPlugin;
import io.ringsim.sim.SimulatedRing;
import io.ringsim.workload.RequestGenerator;
import io.ringsim.workload.WorkloadRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One plug-in of each kind. The option {@code bug} makes a plug-in throw, or return an invalid result. */
public final class SamplePlugins {
    static final List<Class<?>> ALL = List.of(
            SkipNode.class,
            Steps.class,
            Timeout.class,
            Avoid.class,
            Flap.class,
            AllUp.class,
            WriteThenRead.class,
            Members.class);

    private SamplePlugins() {}

    /** Writes a jar that lists classes of the test class path as plug-ins. */
    public static Path jar(Path folder, Stream<String> classes) throws IOException {
        var jar = Files.createTempFile(folder, "plugins", ".jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry(InstalledPlugin.SERVICE_FILE));
            out.write(classes.collect(Collectors.joining("\n")).getBytes(StandardCharsets.UTF_8));
        }
        return jar;
    }

    /** A plug-in of no kind, named after its class. */
    public static class Sample implements Plugin {
        private String bug = "";

        @Override
        public String name() {
            return getClass().getSimpleName();
        }

        @Override
        public void configure(PluginOptions options) {
            bug = options.text("bug", "");
        }

        boolean has(String defect) {
            return bug.equals(defect);
        }

        <T> T result(T valid, T invalid) {
            if (bug.equals("throws")) {
                throw new IllegalStateException("boom");
            }
            return bug.equals("invalid") ? invalid : valid;
        }
    }

    /** Places replicas like SimpleStrategy, but never on n1. */
    public static final class SkipNode extends Sample implements ReplicaPlacement {
        private int factor;

        @Override
        public void configure(PluginOptions options) {
            super.configure(options);
            options.require("replication_factor");
            factor = options.integer("replication_factor", 0);
        }

        @Override
        public int replicationFactor() {
            return factor;
        }

        @Override
        public List<NodeId> replicas(TokenRing ring, Token token) {
            if (has("empty")) {
                return List.of();
            }
            return result(new SimpleStrategy(factor).replicas(ring.without(new NodeId("n1")), token), ring.nodes());
        }
    }

    public static final class Members extends Sample implements MetricPlugin {
        @Override
        public Metric.Unit unit() {
            return Metric.Unit.COUNT;
        }

        @Override
        public String description() {
            return "Members of the ring";
        }

        @Override
        public double measure(SimulatedRing ring) {
            return result((double) ring.members().size(), Double.NaN);
        }
    }

    public static final class Steps extends Sample implements TokenAllocator {
        @Override
        public List<Token> allocate(NewNode node) {
            return IntStream.range(0, node.numTokens())
                    .mapToObj(i -> node.partitioner()
                            .parse("" + result(1000 * i + node.ring().nodes().size(), i)))
                    .toList();
        }
    }

    public static final class Timeout extends Sample implements FailureDetector {
        private Duration timeout = Duration.ofSeconds(10);
        private boolean understates;
        private long last;

        @Override
        public void configure(PluginOptions options) {
            super.configure(options);
            timeout = options.duration("timeout", timeout);
            understates = options.flag("understates", false);
        }

        @Override
        public void heartbeat(long nowNanos) {
            last = nowNanos;
        }

        @Override
        public boolean isAvailable(long nowNanos) {
            if (nowNanos < last) {
                throw new AssertionError("time went backwards");
            }
            return result(nowNanos - last <= timeout.toNanos(), true);
        }

        @Override
        public Duration maxSilence() {
            return understates ? Duration.ofSeconds(5) : timeout;
        }
    }

    /** Streams from n2 only if no other source exists. */
    public static final class Avoid extends Sample implements StreamSourcePolicy {
        @Override
        public Map<TokenRange, NodeId> choose(
                TokenRing ring, NodeId receiver, Location location, Map<TokenRange, List<NodeId>> candidates) {
            var chosen = new LinkedHashMap<TokenRange, NodeId>();
            candidates.forEach((range, sources) -> chosen.put(
                    range,
                    result(sources.get(sources.get(0).value().equals("n2") ? sources.size() - 1 : 0), receiver)));
            return chosen;
        }
    }

    public static final class Flap extends Sample implements FaultPlugin {
        private String node = "n3";
        private boolean isolates;

        @Override
        public void configure(PluginOptions options) {
            super.configure(options);
            node = options.text("node", node);
            isolates = options.flag("isolates", false);
        }

        @Override
        public void inject(FaultContext context) {
            if (has("intercepts") || has("misspells")) {
                var type = has("intercepts") ? "COMPLETE" : "COMPLETED";
                context.ring()
                        .intercept(message ->
                                message.is(type) ? MessageAction.delay(Duration.ofSeconds(1)) : MessageAction.PASS);
                return;
            }
            if (has("operates")) {
                context.ring().node(node).decommission();
            }
            if (has("waits")) {
                context.ring().runFor(Duration.ofSeconds(1));
            }
            if (isolates) {
                context.ring().isolate(node).lasting(Duration.ofSeconds(30));
                return;
            }
            for (int i = 0; i < 2; i++) {
                context.inject(
                        Duration.ofSeconds(30L * i), "{ fault: pause, for: 15s, node: " + result(node, "n99") + " }");
            }
        }
    }

    public static final class AllUp extends Sample implements Invariant {
        @Override
        public List<String> violations(SimulatedRing ring) {
            if (has("waits")) {
                ring.settle();
            }
            if (has("crashes")) {
                ring.node("n1").crash();
            }
            var known = ring.nodeStates().get(0).knowledge();
            boolean isUp = known.view().ring().nodes().stream()
                    .skip(1)
                    .allMatch(node -> known.up().contains(node));
            return result(isUp ? List.of() : List.of("" + ring.now().toSeconds()), Arrays.asList(new String[1]));
        }
    }

    public static final class WriteThenRead extends Sample implements RequestGenerator {
        private int sent;

        @Override
        public WorkloadRequest next(Client client) {
            int key = result(client.number(), client.keys());
            var write = client.write(key);
            var read = client.read(key);
            return sent++ == 0 ? write : read;
        }
    }

    public static final class SecondCrash implements FaultPlugin {
        @Override
        public String name() {
            return "crash";
        }

        @Override
        public void inject(FaultContext context) {}
    }
}
