package io.ringsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.gossip.FailureDetector;
import io.ringsim.plugin.InstalledPlugin;
import io.ringsim.plugin.PluginOptions;
import io.ringsim.plugin.PluginWatchdog;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.StreamSourcePolicy;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.sim.Invariant;
import io.ringsim.sim.SimulatedRing;
import io.ringsim.spi.SessionRecord;
import io.ringsim.streaming.StreamPolicy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A plug-in that hangs or breaks a rule ends the command with exit code 1, its name and its own reason. */
@Tag("full")
public class FaultyPluginsTest {
    private static final String RING = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 2, num_tokens: 1 } } }
            keyspaces:
              ks:
                replication: { class: SimpleStrategy, replication_factor: 2 }
                tables: { t: { data_per_node: 1MiB, sstables: 1 } }
            timeline:
              - { at: 1s, do: stream-ranges, node: n1, target: n2, keyspace: ks }
            """;

    private static volatile CompletableFuture<Boolean> testEnded = new CompletableFuture<>();

    /** A plug-in of several kinds, whose option {@code mode} selects its fault. */
    public static final class Faulty implements StreamPolicy, StreamSourcePolicy, FailureDetector, Invariant {
        private String mode = "";

        @Override
        public String name() {
            return "faulty";
        }

        @Override
        public void configure(PluginOptions options) {
            mode = options.text("mode", mode);
        }

        private void misbehave() {
            if (mode.equals("throws")) {
                throw new IllegalStateException("boom");
            } else if (mode.equals("blocks")) {
                testEnded.join();
            }
            while (mode.equals("loops") && !testEnded.isDone()) {
                Thread.onSpinWait();
            }
        }

        @Override
        public List<SessionRecord.File> order(
                List<SessionRecord.File> files, SessionRecord session, Measurements node) {
            misbehave();
            return mode.equals("omits") ? List.of() : files;
        }

        @Override
        public Map<TokenRange, NodeId> choose(
                TokenRing ring, NodeId receiver, Location location, Map<TokenRange, List<NodeId>> candidates) {
            var halves = new LinkedHashMap<TokenRange, NodeId>();
            candidates.forEach((range, nodes) -> {
                var middle = ring.partitioner().midpoint(range.left(), range.right());
                halves.put(new TokenRange(range.left(), middle), nodes.getFirst());
                halves.put(new TokenRange(middle, range.right()), nodes.getLast());
            });
            return halves;
        }

        @Override
        public void heartbeat(long nowNanos) {
            misbehave();
        }

        @Override
        public boolean isAvailable(long nowNanos) {
            return true;
        }

        @Override
        public Duration maxSilence() {
            return Duration.ofSeconds(10);
        }

        @Override
        public List<String> violations(SimulatedRing ring) {
            misbehave();
            return List.of();
        }
    }

    @TempDir
    private Path folder;

    @BeforeEach
    void install() throws IOException {
        testEnded = new CompletableFuture<>();
        Files.writeString(folder.resolve("s.yaml"), RING);
        try (var jar = new JarOutputStream(Files.newOutputStream(folder.resolve("p.jar")))) {
            jar.putNextEntry(new JarEntry(InstalledPlugin.SERVICE_FILE));
            jar.write(Faulty.class.getName().getBytes(StandardCharsets.UTF_8));
        }
    }

    @AfterEach
    void releaseThreads() {
        testEnded.complete(true);
        System.clearProperty(PluginWatchdog.TIMEOUT_PROPERTY);
    }

    /** Returns the output of a run that fails, on one line. */
    private String failureOf(String... options) {
        var arguments = new ArrayList<>(List.of(
                "run",
                folder.resolve("s.yaml").toString(),
                "--plugin=" + folder.resolve("p.jar"),
                "--out=" + folder.resolve("out")));
        arguments.addAll(List.of(options));
        var result = CommandResult.with(arguments.toArray(String[]::new));
        assertThat(result.exitCode()).as(result.toString()).isEqualTo(1);
        assertThat(result.err()).doesNotContain("internal error");
        return result.out().replaceAll("\\s+", " ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            model.stream_policy={ name: faulty, mode: loops }     | stream policy plug-in 'faulty' is still running
            model.failure_detector={ name: faulty, mode: blocks } | failure detector plug-in 'faulty' is blocked
            invariants=[{ name: faulty, mode: blocks }]           | invariant plug-in 'faulty' is blocked
            """)
    void aPluginThatHangsFailsTheRunWithItsLine(String setting, String problem) {
        System.setProperty(PluginWatchdog.TIMEOUT_PROPERTY, "1");

        assertThat(failureOf("--set=" + setting))
                .containsPattern("failed, a plug-in did not return: " + problem + " at FaultyPluginsTest.java:\\d+");
    }

    @Test
    void anExperimentStopsAtThePluginThatHangs() {
        System.setProperty(PluginWatchdog.TIMEOUT_PROPERTY, "1");

        var out = failureOf(
                "--set=model.stream_policy={ name: faulty, mode: none }",
                "--vary=model.stream_policy.mode=none,blocks",
                "--seeds=1..50");

        assertThat(out)
                .contains("98 not run", "none 1 passed", "blocks 1 failed", "'faulty' is blocked at FaultyPluginsTest");
    }

    @Test
    void variantsThatFailForDifferentReasonsAreNotGrouped() {
        var out = failureOf(
                "--set=model.stream_policy={ name: faulty, mode: none }",
                "--vary=model.stream_policy.mode=throws,omits");

        assertThat(out)
                .contains("threw java.lang.IllegalStateException: boom", "did not return each of 1 file")
                .doesNotContain("likewise", "changed nothing", "worst of");
    }

    @Test
    void aSourcePolicyCannotSplitARange() {
        var out = failureOf(
                "--set=model={ consistent_range_movement: false, stream_sources: faulty }",
                "--set=timeline=[{ at: 1s, do: bootstrap, node: n3 }]");

        assertThat(out).contains("a plug-in broke a rule", "plug-in 'faulty'", "a source policy cannot split");
    }
}
