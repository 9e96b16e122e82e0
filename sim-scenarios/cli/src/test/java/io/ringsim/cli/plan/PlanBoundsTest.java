package io.ringsim.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ringsim.cli.CommandResult;
import io.ringsim.ring.Location;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.Randomness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that no guess decides the verdict of a plan. */
@Tag("full")
class PlanBoundsTest {
    private static final String STATUS =
            " --ring " + Path.of(System.getProperty("ringsim.root"), "examples/cluster/status.txt");
    private static final long MIB = 1 << 20;

    @TempDir
    private Path folder;

    private static CommandResult run(String line) {
        return CommandResult.with(("plan " + line + " -F json").split(" ", -1));
    }

    private static String verdict(CommandResult ran) {
        assertThat(ran.exitCode()).as(ran.err()).isIn(0, 1, 3);
        return ran.json().get("verdict").asText();
    }

    private String write(String name, CharSequence text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 8})
    void aCleanupThatFitsOnlyWithSmallSSTablesDependsOnThemAndHasARunbook(int tables) throws IOException {
        var schema = new StringBuilder(
                "CREATE KEYSPACE ks WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': '3'};\n");
        for (int i = 0; i < tables; i++) {
            schema.append("CREATE TABLE ks.t" + i + " (id int PRIMARY KEY, v text);\n");
        }

        var ran = run("add --count 3 --free 350GiB,new=2TiB" + STATUS
                + (tables > 0 ? " --with " + write("schema.cql", schema) : ""));

        assertThat(verdict(ran)).isEqualTo("depends");
        assertThat(ran.exitCode()).isEqualTo(3);
        assertThat(ran.json().at("/doubts/0/inputs").toString()).contains("nodetool tablestats", "ls -l");
        assertThat(ran.json().get("runbook").toString()).contains("nodetool cleanup");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                // A cleanup keeps two thirds of 623 GiB.
                "add --count 3 --free 420GiB,new=2TiB | 0",
                "add --count 3 --free 410GiB,new=2TiB | 3",
                "add --count 3 --free 20GiB,new=2TiB | 3",
                "add --load 6GiB --free 2GiB,new=2TiB --compaction LCS | 3",
                "add --count 3 --free 2TiB,new=350GiB | 1",
                "bootstrap --node n7 --rack rack1 --free 20GiB,new=2TiB | 0",
                "cleanup --node 10.0.2.11 --free 20GiB | 3",
                "shrink --free 500GiB | 1",
                "shrink --free 800GiB | 3",
                "shrink --free 2TiB | 0",
                // The simulation fills a disk with writes that may be smaller when they are compressed.
                "add --count 2 --load 6GiB --writes 5k/s --free 100MiB,new=1TiB | 3",
                "add-datacenter --dc dc2 --count 3 --load 6GiB --free 10GiB | 1",
                "add-datacenter --dc dc2 --count 3 --load 6GiB --free 15GiB | 3",
                "add-datacenter --dc dc2 --count 3 --load 6GiB --free 30GiB | 0",
                "alter --node 10.0.1.11 --replication-factor 4 --free 20GiB | 3",
                "add --reads 600k/s --writes 200k/s --load 1GiB --free 9TiB | 0",
                "shrink --free 9TiB --reads 100/s | 3",
                "shrink --free 9TiB --reads 60k/s --cpu-utilization 20% | 3",
                "shrink --free 9TiB --reads 60k/s --cpu-utilization 20% --disk-utilization 30% | 0",
                "shrink --reads 60k/s --cpu-utilization 90% | 1",
                "shrink --reads 60k/s --set model.cpu.per_request=1ms --set model.cpu.cores=8 | 1",
                // A cost needs the capacity of its resource, and a capacity alone adds no cost.
                "shrink --reads 60k/s --set model.cpu.per_request=1ms | 2",
                "add --reads 60k/s --set model.disk.read_size=64KiB --disk-read 1GiB/s | 2",
                "add --reads 60k/s --set model.disk.read_size=64KiB --set model.disk.iops=90k | 2",
                "add --reads 600k/s --load 1GiB --set model.disk.iops=90k --free 9TiB | 0",
                "shrink --cpu-utilization 20% | 2",
                "shrink --reads 60k/s --cpu-utilization 120% | 2"
            })
    void aVerdictIsCertainOnlyIfBothBoundsAgree(String line, int exitCode) {
        var ran = run(line + STATUS);

        assertThat(ran.exitCode())
                .as("%s%s", ran.err(), ran.out().lines().limit(5).toList())
                .isEqualTo(exitCode);
        if (exitCode == 3) {
            assertThat(ran.json().get("runbook")).isNotEmpty();
            assertThat(ran.json().at("/doubts/0/inputs")).isNotEmpty();
        }
    }

    @Test
    void trafficOnDefaultHardwareChangesNeitherTheVerdictNorTheDuration() {
        var idle = run("add --count 3 --free 9TiB" + STATUS).json();
        var busy = run("add --count 3 --free 9TiB --reads 60k/s" + STATUS).json();

        assertThat(busy.get("verdict").asText()).isEqualTo("will work");
        assertThat(busy.at("/load/datacenters/dc1/end").asDouble()).isCloseTo(2.0 / 3, within(0.02));
        assertThat(busy.get("notes").toString()).contains("model.cpu.per_request", "model.disk.read_size");
        assertThat(Duration.parse(busy.at("/duration/likely").asText()))
                .isCloseTo(Duration.parse(idle.at("/duration/likely").asText()), Duration.ofMinutes(1));
    }

    @Test
    void theLargestCountCertainlyWorks() throws IOException {
        var cluster = new Cluster(new SplittableRandom(1), /* nodes= */ 8, /* racks= */ 1, /* fullness= */ 0.3);
        String inputs = " --ring " + write("ring.txt", cluster.ring()) + cluster.freeSpace();

        int count = run("shrink --count max" + inputs).json().get("steps").size();

        assertThat(run("shrink --count " + count + inputs).exitCode()).isZero();
        assertThat(verdict(run("shrink --count " + (count + 1) + inputs))).isEqualTo("depends");
    }

    @Test
    void anUndecidedCountDoesNotFail() {
        assertThat(run("shrink --count max --load 1GiB --free 1TiB --reads 10k/s" + STATUS)
                        .err())
                .contains("1 is undecided")
                .doesNotContain("fails");
    }

    @Test
    void writesOfUnknownCompressionDependOnTablestatsEvenWithAListing() throws IOException {
        var cluster = new Cluster(new SplittableRandom(1), /* nodes= */ 6, /* racks= */ 1, /* fullness= */ 0.8);

        var ran = run("add --writes 80k/s --free 12GiB,new=1TiB --ring " + write("ring.txt", cluster.ring())
                + " --with " + write("schema.cql", cluster.schema) + " --with " + write("files.txt", cluster.files));

        assertThat(verdict(ran)).isEqualTo("depends");
        assertThat(ran.json().at("/doubts/0/inputs").toString()).contains("nodetool tablestats");
    }

    @Tag("nightly")
    @Test
    void aCertainVerdictFromStatusAndFreeSpaceAgreesWithThatFromAllInputs() throws IOException {
        var certainExitCodes = new ArrayList<Integer>();
        for (int i = 0; i < 30; i++) {
            var random = new SplittableRandom(i);
            var cluster = new Cluster(random, random.nextInt(6, 10), random.nextBoolean() ? 3 : 1, 0.2 + 0.7 * i / 29);
            String change = (i % 2 == 0 ? "add" : "shrink") + " --count " + random.nextInt(1, 4) + cluster.freeSpace();

            var few = run(change + " --ring " + write("status.txt", cluster.status()));
            var all = run(change + " --ring " + write("ring.txt", cluster.ring())
                    + " --with " + write("schema.cql", cluster.schema)
                    + " --with " + write("files.txt", cluster.files));

            assertThat(verdict(all)).as("cluster %d", i).isNotEqualTo("depends");
            if (!verdict(few).equals("depends")) {
                assertThat(few.exitCode()).as("cluster %d: %s", i, change).isEqualTo(all.exitCode());
                certainExitCodes.add(few.exitCode());
            }
        }
        assertThat(certainExitCodes).hasSizeGreaterThanOrEqualTo(10).contains(0, 1);
    }

    /** A cluster with random tokens, and with tables of random sizes, strategies and SSTables. */
    private static final class Cluster {
        private static final int TOKENS = 16;

        final StringBuilder files = new StringBuilder();
        final StringBuilder schema = new StringBuilder(
                "CREATE KEYSPACE ks WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': '3'};\n");
        private final TokenRing ring;
        private final SortedMap<NodeId, Double> shares;
        private final double fullness;

        Cluster(SplittableRandom random, int nodes, int racks, double fullness) {
            this.fullness = fullness;
            var members = new ArrayList<TokenRing.Member>();
            var randomness = Randomness.of(random.nextLong());
            for (int i = 0; i < nodes; i++) {
                var tokens = Stream.generate(() -> Partitioner.MURMUR3.randomToken(randomness))
                        .limit(TOKENS)
                        .toList();
                members.add(new TokenRing.Member(
                        new NodeId("10.0.0." + (i + 1)), new Location("dc1", "rack" + i % racks), tokens));
            }
            ring = TokenRing.of(Partitioner.MURMUR3, members);
            shares = ring.ownership(new NetworkTopologyStrategy(new TreeMap<>(Collections.singletonMap("dc1", 3))));

            double[] tables = split(random, random.nextInt(1, 5));
            for (int table = 0; table < tables.length; table++) {
                schema.append("CREATE TABLE ks.t%d (id int PRIMARY KEY) WITH compaction = {'class': '%s'};\n"
                        .formatted(
                                table,
                                random.nextInt(4) == 0 ? "LeveledCompactionStrategy" : "SizeTieredCompactionStrategy"));
            }
            for (NodeId node : ring.nodes()) {
                files.append("$ ssh " + node + " 'ls -l data/*/*/*-Data.db'\n");
                for (int table = 0; table < tables.length; table++) {
                    double[] sstables = split(random, random.nextInt(1, 8));
                    for (int i = 0; i < sstables.length; i++) {
                        files.append(
                                "-rw-r--r-- 1 cassandra cassandra %d Jan  2 09:42 data/ks/t%d-%032x/nb-%d-big-Data.db\n"
                                        .formatted(
                                                1 + (long) (loadOf(node) * tables[table] * sstables[i]),
                                                table,
                                                table,
                                                i + 1));
                    }
                }
            }
        }

        /** Returns uneven shares that add up to 1. */
        private static double[] split(SplittableRandom random, int count) {
            double[] weights = random.doubles(count).map(x -> x * x * x + 0.01).toArray();
            double total = Arrays.stream(weights).sum();
            return Arrays.stream(weights).map(weight -> weight / total).toArray();
        }

        private long loadOf(NodeId node) {
            return Math.round(shares.getOrDefault(node, 0.0) * 20_000) * MIB;
        }

        /** Returns the option for disks of one size, of which the fullest has the given fullness. */
        String freeSpace() {
            long capacity =
                    (long) (ring.nodes().stream().mapToLong(this::loadOf).max().orElseThrow() / fullness);
            var option = new StringBuilder(" --free " + capacity);
            ring.nodes().forEach(node -> option.append("," + node + "=" + (capacity - loadOf(node))));
            return option.toString();
        }

        String status() {
            var text =
                    new StringBuilder("Datacenter: dc1\n--  Address  Load  Tokens  Owns (effective)  Host ID  Rack\n");
            for (NodeId node : ring.nodes()) {
                var hostId = UUID.nameUUIDFromBytes(node.value().getBytes(StandardCharsets.UTF_8));
                text.append("UN  %s  %d MiB  %d  %s  %s  %s\n"
                        .formatted(
                                node,
                                loadOf(node) / MIB,
                                TOKENS,
                                owns(node),
                                hostId,
                                ring.location(node).rack()));
            }
            return text.toString();
        }

        String ring() {
            var text =
                    new StringBuilder("Datacenter: dc1\n==========\nAddress  Rack  Status State  Load  Owns  Token\n");
            for (NodeId node : ring.nodes()) {
                for (var token : ring.tokensOf(node)) {
                    text.append("%s  %s  Up  Normal  %d MiB  %s  %s\n"
                            .formatted(node, ring.location(node).rack(), loadOf(node) / MIB, owns(node), token));
                }
            }
            return text.toString();
        }

        private String owns(NodeId node) {
            return String.format(Locale.ROOT, "%.1f%%", 100 * shares.getOrDefault(node, 0.0));
        }
    }
}
