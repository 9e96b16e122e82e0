package io.ringsim.cli.growth;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ringsim.cli.CommandResult;
import io.ringsim.runtime.OtherJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the work of each operation in two rings, as {@link CountingAgent} counts it. It measures no time. */
@Tag("full")
class GrowthTest {
    // Both sizes are on the same side of the limits at which the code changes its method: 100 and 500 nodes.
    private static final int SMALL = 120;
    private static final int LARGE = 4 * SMALL;

    private static final int TOTAL_GROWTH_MAX = 6;

    /** Linear work grows about 4 times, and quadratic work 16 times. A single method varies more than the total. */
    private static final int METHOD_GROWTH_MAX = 10;

    /** The least work of a method that counts as a scan: each node visits a third of the nodes, once. */
    private static final int SCAN = LARGE * LARGE / 3;

    /** The initial tokens are given, because Cassandra's allocator would examine the whole ring for each node. */
    private static final String SCENARIO = """
        ringsim: 1
        profile: ringsim
        ring: { datacenters: { dc1: { racks: [r1, r2, r3], nodes: %d, num_tokens: 4, tokens: even } } }
        keyspaces: { ks: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: { t: { data_per_node: 1GiB } } } }
        timeline: [%s]
        """;

    private static final String CRASH = "{ at: 1s, fault: crash, node: n1 }, ";
    private static final String EMPTY_NODE = "{ at: 1s, do: bootstrap, node: new, auto_bootstrap: false }, ";
    private static final Map<String, String> TIMELINES = Map.of(
            "bootstrap", "{ at: 1s, do: bootstrap, node: new }",
            "decommission", "{ at: 1s, do: decommission, node: n1 }",
            "remove", CRASH + "{ at: 1m, do: remove, node: n1 }",
            "replace", CRASH + "{ at: 1m, do: replace, dead: n1, node: new }",
            "repair", EMPTY_NODE + "{ after: previous, do: repair, node: new }");

    @Test
    void onlyThePlantedScanGrowsMuchFasterThanTheRing(@TempDir Path out) throws IOException {
        var options = List.of("-Xmx1g", CountingAgent.jvmOption(out), "-Dlogback.configurationFile=logback.xml");

        var findings = OtherJvm.run(OtherJvm.thisJavaHome(), options, GrowthTest.class, out.toString());

        assertThat(findings).allMatch(finding -> finding.startsWith("planted: "));
        assertThat(findings).anyMatch(finding -> finding.contains("in total"));
        assertThat(findings).anyMatch(finding -> finding.contains("GrowthTest.scanInJdk"));
    }

    /** Prints a line for each count that grows too fast. The argument is the directory for the run folders. */
    public static void main(String[] args) {
        for (var operation : List.of("bootstrap", "decommission", "remove", "replace", "repair", "plan", "planted")) {
            run(operation, /* nodes= */ 30, args[0]); // loads the classes
            compare(operation, run(operation, SMALL, args[0]), run(operation, LARGE, args[0]));
        }
    }

    private static void compare(String operation, Map<String, Long> small, Map<String, Long> large) {
        long smallTotal = 0;
        long largeTotal = 0;
        for (var entry : large.entrySet()) {
            long before = small.getOrDefault(entry.getKey(), 0L);
            long after = entry.getValue();
            // Fixed costs would hide the growth of the total.
            if (after >= 2 * before) {
                smallTotal += before;
                largeTotal += after;
            }
            // As in Akka Cluster, each of a node's gossip messages has a digest entry for every bucket of nodes.
            boolean handlesBuckets = entry.getKey().matches(".*gossip.Membership(Table|Digest).*");
            if (after > METHOD_GROWTH_MAX * before && after >= (handlesBuckets ? 10 * SCAN : SCAN)) {
                print(operation, entry.getKey(), before, after);
            }
        }
        if (largeTotal > TOTAL_GROWTH_MAX * smallTotal) {
            print(operation, "total", smallTotal, largeTotal);
        }
    }

    private static void print(String operation, String place, long before, long after) {
        System.out.printf("%s: the work in %s grows from %,d to %,d%n", operation, place, before, after);
    }

    /** Runs an operation, asserts that it has succeeded and streamed data, and returns its work by method. */
    private static Map<String, Long> run(String operation, int nodes, String out) {
        var scenario = SCENARIO.formatted(nodes, TIMELINES.getOrDefault(operation, ""));
        if (operation.equals("planted")) {
            scanInJdk(IntStream.range(0, nodes).boxed().toList());
        } else if (operation.equals("plan")) {
            var plan = execute(scenario, out, "plan add --count=1 --ring=- --free=1TiB");
            assertThat(plan.required("totalBytes").asLong()).isPositive();
        } else {
            var operations = execute(scenario, out, "run -").required("operations");
            var last = operations.required(operations.size() - 1);
            assertThat(last.required("outcome").asText()).isEqualTo("completed");
            assertThat(last.required("sessions"))
                    .anyMatch(session -> session.path("bytesSent").asLong()
                                    + session.path("bytesReceived").asLong()
                            > 0);
        }
        return CountingAgent.takeWork();
    }

    private static void scanInJdk(List<Integer> nodes) {
        assertThat(nodes.containsAll(nodes.subList(1, nodes.size()))).isTrue();
    }

    private static JsonNode execute(String scenario, String out, String command) {
        var arguments = new ArrayList<>(List.of(command.split(" ", -1)));
        arguments.addAll(List.of("--out", out, "--format=json", "--progress=none"));
        var result = CommandResult.piped(scenario, arguments.toArray(String[]::new));
        assertThat(result.exitCode()).as("%s", result).isZero();
        return result.json();
    }
}
