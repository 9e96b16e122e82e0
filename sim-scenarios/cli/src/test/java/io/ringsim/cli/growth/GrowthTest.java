package io.ringsim.cli.growth;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ringsim.cli.CommandResult;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.SimpleStrategy;
import io.ringsim.runtime.OtherJvm;
import io.ringsim.storage.table.SizeTiered;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the work of each operation at two sizes, as {@link CountingAgent} counts it: with few and many nodes,
 * keyspaces, tables, SSTables or rows. It measures no time.
 */
@Tag("full")
class GrowthTest {
    // Both sizes are on the same side of the limits at which the code changes its method: 100 and 500 nodes.
    private static final int SMALL = 120;

    private static final int TOTAL_GROWTH_MAX = 6;

    /** Linear work grows about 4 times, and quadratic work 16 times. A single method varies more than the total. */
    private static final int METHOD_GROWTH_MAX = 10;

    // The smaller numbers of tables, of keyspaces, of SSTables on each node, and of rows.
    private static final int TABLES = 40;
    private static final int KEYSPACES = 20;
    private static final int SSTABLES = 200;
    private static final int ROWS = 300;

    /** A compaction takes up to this many SSTables, so a scan for each compaction is that much cheaper than one per file. */
    private static final int SSTABLES_PER_COMPACTION = SizeTiered.defaults().maxThreshold();

    /**
     * Some work, which is given a size and a directory for runs.
     *
     * @param size the smaller of the two sizes
     * @param elementsPerScan a method fails if it scans the elements once for this many of them
     * @param allowedScans the methods that are known to scan, with the number of scans from which they fail nevertheless
     */
    private record Case(
            String name,
            int size,
            BiConsumer<Integer, String> work,
            int elementsPerScan,
            Map<String, Integer> allowedScans) {
        Case(String name, int size, BiConsumer<Integer, String> work) {
            this(name, size, work, /* elementsPerScan= */ 1, Map.of());
        }

        Case allowing(String methods, int scans) {
            var allowed = new TreeMap<>(allowedScans);
            allowed.put(methods, scans);
            return new Case(name, size, work, elementsPerScan, allowed);
        }

        Case forbiddingOneScanPer(int elements) {
            return new Case(name, size, work, elements, allowedScans);
        }

        /** Returns the least work that fails a method. In a scan, an element visits a third of the elements. */
        long failingWork(String method) {
            long scans = allowedScans.entrySet().stream()
                    .filter(allowed -> method.matches(allowed.getKey()))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
            long largeSize = 4L * size;
            return Math.max(1, scans) * (largeSize * largeSize / 3 / elementsPerScan);
        }
    }

    /** The initial tokens are given, because Cassandra's allocator would examine the whole ring for each node. */
    private static final String SCENARIO = """
        ringsim: 1
        profile: ringsim
        ring: { datacenters: { dc1: { racks: [r1, r2, r3], nodes: %d, num_tokens: 4, tokens: even } } }
        keyspaces: { ks: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: { t: { data_per_node: 1GiB } } } }
        timeline: [%s]
        """;

    /** A ring of four nodes, with the given keyspaces and steps. */
    private static final String DATA_SCENARIO = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 4, num_tokens: 1, tokens: even } } }
        keyspaces: { %s }
        timeline: [%s]
        """;

    private static final String KEYSPACE =
            "%s: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { %s } }";

    private static final String FEW_ROWS = "rows: 4, row: 20B, sstables: 1";

    private static final String MOVEMENTS = """
        { at: 1s, do: snapshot, node: n1, tag: before }, { at: 2s, do: bootstrap, node: new },
          { after: previous, do: cleanup, node: n1 }, { after: previous, do: decommission, node: n2 }""";

    private static final String CRASH = "{ at: 1s, fault: crash, node: n1 }, ";
    private static final String EMPTY_NODE = "{ at: 1s, do: bootstrap, node: new, auto_bootstrap: false }, ";
    private static final Map<String, String> TIMELINES = Map.of(
            "bootstrap",
            "{ at: 1s, do: bootstrap, node: new }",
            // After ten minutes, each UP or DOWN mark ends a steady state.
            "decommission",
            "{ at: 11m, fault: crash, node: n9, restart_after: 1m }, { at: 15m, do: decommission, node: n1 }",
            "remove",
            CRASH + "{ at: 1m, do: remove, node: n1 }",
            "replace",
            CRASH + "{ at: 1m, do: replace, dead: n1, node: new }",
            "repair",
            EMPTY_NODE + "{ after: previous, do: repair, node: new }");

    @Test
    void onlyThePlantedScanGrowsMuchFasterThanTheRing(@TempDir Path out) throws IOException {
        var findings = findingsOf("nodes", out);

        assertThat(findings).allMatch(finding -> finding.startsWith("planted: "));
        assertThat(findings).anyMatch(finding -> finding.contains("in total"));
        assertThat(findings).anyMatch(finding -> finding.contains("GrowthTest.scanInJdk"));
    }

    @Tag("nightly")
    @Test
    void onlyThePlantedScansGrowMuchFasterThanTheKeyspacesTablesSSTablesAndRows(@TempDir Path out) throws IOException {
        var findings = findingsOf("data", out);

        assertThat(findings).allMatch(finding -> finding.startsWith("planted "));
        assertThat(findings).anyMatch(finding -> finding.matches("planted tables: .*GrowthTest.scanInJdk.*"));
        assertThat(findings).anyMatch(finding -> finding.matches("planted keyspaces: .*GrowthTest.scanKeyspaces.*"));
        assertThat(findings).anyMatch(finding -> finding.matches("planted SSTables: .*GrowthTest.scanInJdk.*"));
    }

    @Tag("nightly")
    @Test
    void nothingGrowsMuchFasterInTheVariationsOfTheCases(@TempDir Path out) throws IOException {
        assertThat(findingsOf("variations", out)).isEmpty();
    }

    private static List<String> findingsOf(String subject, Path out) throws IOException {
        var options = List.of("-Xmx1g", CountingAgent.jvmOption(out), "-Dlogback.configurationFile=logback.xml");
        return OtherJvm.run(OtherJvm.thisJavaHome(), options, GrowthTest.class, subject, out.toString());
    }

    /** Prints a line for each count that grows too fast. The arguments are the subject, and a directory for runs. */
    public static void main(String[] args) {
        var cases = switch (args[0]) {
            case "nodes" -> nodeCases();
            case "data" -> dataCases();
            default -> variationCases();
        };
        cases.forEach(measured -> measure(measured, args[1]));
    }

    private static List<Case> nodeCases() {
        var cases = new ArrayList<Case>();
        for (var operation : List.of("decommission", "remove", "replace", "repair", "plan")) {
            cases.add(operationCase(operation));
        }
        cases.add(new Case("barrier", SMALL, GrowthTest::involveManyNodes));
        cases.add(new Case("planted", SMALL, (nodes, out) -> scanInJdk(nodes)));
        return cases;
    }

    private static List<Case> dataCases() {
        return List.of(
                tablesCase("tables", "data_per_node: 40MiB"),
                tablesCase("LCS tables", "data_per_node: 64MiB, compaction: LCS"),
                new Case("few tables of rows", TABLES / 2, (count, out) -> moveData(tables(count, FEW_ROWS), out)),
                keyspacesCase("keyspaces", KEYSPACES, "data_per_node: 40MiB"),
                new Case("CREATE TABLE", TABLES, GrowthTest::createTables),
                // These take many samples of the backlog to compact.
                sstablesCase("SSTables", 8 << 20),
                // These are compacted within few samples, so that the work of each compaction shows.
                sstablesCase("small SSTables", 64 << 10).forbiddingOneScanPer(SSTABLES_PER_COMPACTION),
                new Case("rows", ROWS, (count, out) -> moveData(tables(1, "row: 20B, rows: " + count), out)),
                new Case("planted tables", TABLES, (count, out) -> scanInJdk(count)),
                new Case("planted keyspaces", KEYSPACES, (count, out) -> scanKeyspaces(count)),
                new Case("planted SSTables", SSTABLES, (count, out) -> scanInJdk(count)));
    }

    /** Returns the cases that mostly repeat the work of other cases. */
    private static List<Case> variationCases() {
        return List.of(
                operationCase("bootstrap"),
                tablesCase("tables of rows", FEW_ROWS),
                keyspacesCase("many keyspaces", TABLES, "data_per_node: 40MiB"),
                keyspacesCase("keyspaces of rows", TABLES, FEW_ROWS));
    }

    private static Case operationCase(String operation) {
        return new Case(operation, SMALL, (nodes, out) -> operate(operation, nodes, out))
                // As in Akka Cluster, each of a node's gossip messages has a digest entry for every bucket of nodes.
                .allowing(".*gossip.Membership(Table|Digest).*", 10);
    }

    private static Case tablesCase(String name, String keys) {
        return new Case(name, TABLES, (count, out) -> moveData(tables(count, keys), out));
    }

    private static Case keyspacesCase(String name, int size, String keys) {
        return new Case(name, size, (count, out) -> moveData(keyspaces(count, keys), out));
    }

    private static Case sstablesCase(String name, long sstableBytes) {
        return new Case(
                name,
                SSTABLES,
                (count, out) ->
                        moveData(tables(1, "data_per_node: " + count * sstableBytes + "B, sstables: " + count), out));
    }

    /** Compares the work for a size with that for four times the size. */
    private static void measure(Case measured, String out) {
        measured.work().accept(measured.size() / 4, out); // loads the classes
        CountingAgent.takeWork();
        measured.work().accept(measured.size(), out);
        var small = CountingAgent.takeWork();
        measured.work().accept(4 * measured.size(), out);
        compare(measured, small, CountingAgent.takeWork());
    }

    private static void compare(Case measured, Map<String, Long> small, Map<String, Long> large) {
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
            if (after > METHOD_GROWTH_MAX * before && after >= measured.failingWork(entry.getKey())) {
                print(measured.name(), entry.getKey(), before, after);
            }
        }
        if (largeTotal > TOTAL_GROWTH_MAX * smallTotal) {
            print(measured.name(), "total", smallTotal, largeTotal);
        }
    }

    private static void print(String operation, String place, long before, long after) {
        System.out.printf("%s: the work in %s grows from %,d to %,d%n", operation, place, before, after);
    }

    /** Runs an operation in a ring of that many nodes, and asserts that it has streamed data. */
    private static void operate(String operation, int nodes, String out) {
        var scenario = SCENARIO.formatted(nodes, TIMELINES.getOrDefault(operation, ""));
        if (operation.equals("plan")) {
            var plan = execute(scenario, out, "plan add --count=1 --ring=- --free=1TiB");
            assertThat(plan.required("totalBytes").asLong()).isPositive();
        } else {
            runStreaming(scenario, out);
        }
    }

    /** Adds a node with so many tokens that a fixed share of the ring must confirm the change. */
    private static void involveManyNodes(int nodes, String out) {
        var step = "{ at: 1s, do: bootstrap, node: new, num_tokens: " + nodes / 10 + " }";
        runStreaming(SCENARIO.formatted(nodes, step), out);
    }

    /** Returns one keyspace with that many tables. */
    private static String tables(int count, String keys) {
        return KEYSPACE.formatted("ks", join(count, table -> "t" + table + ": { " + keys + " }"));
    }

    /** Returns that many keyspaces with one table each. */
    private static String keyspaces(int count, String keys) {
        return join(count, keyspace -> KEYSPACE.formatted("k" + keyspace, "t: { " + keys + " }"));
    }

    private static String join(int count, IntFunction<String> element) {
        return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(", "));
    }

    private static void moveData(String keyspaces, String out) {
        runStreaming(DATA_SCENARIO.formatted(keyspaces, MOVEMENTS), out);
    }

    /**
     * Creates a few tables beside many. Each statement saves the whole schema, so its work may grow with the tables, but
     * no faster. It takes the path through the CQL layer, the metadata log and the storage engine that it takes on a host.
     */
    private static void createTables(int count, String out) {
        var step = "{ at: %ds, do: cql, node: n1, statement: 'CREATE TABLE ks.c%d (k int PRIMARY KEY)' }";
        var steps = join(5, table -> step.formatted(table + 1, table));
        execute(DATA_SCENARIO.formatted(tables(count, "rows: 1, row: 1B"), steps), out, "run -");
    }

    private static void runStreaming(String scenario, String out) {
        var operations = execute(scenario, out, "run -").required("operations");
        var last = operations.required(operations.size() - 1);
        assertThat(last.required("outcome").asText()).isEqualTo("completed");
        assertThat(last.required("sessions"))
                .anyMatch(session -> session.path("bytesSent").asLong()
                                + session.path("bytesReceived").asLong()
                        > 0);
    }

    private static void scanInJdk(int count) {
        var elements = IntStream.range(0, count).boxed().toList();
        assertThat(elements.containsAll(elements.subList(1, count))).isTrue();
    }

    /** Searches all keyspaces for each of them. */
    private static void scanKeyspaces(int count) {
        var keyspaces = IntStream.range(0, count)
                .mapToObj(index -> new Keyspace("k" + index, new SimpleStrategy(3)))
                .toList();
        for (var keyspace : keyspaces) {
            assertThat(keyspaces.indexOf(keyspace)).isNotNegative();
        }
    }

    private static JsonNode execute(String scenario, String out, String command) {
        var arguments = new ArrayList<>(List.of(command.split(" ", -1)));
        arguments.addAll(List.of("--out", out, "--format=json", "--progress=none"));
        var result = CommandResult.piped(scenario, arguments.toArray(String[]::new));
        assertThat(result.exitCode()).as("%s", result).isZero();
        return result.json();
    }
}
