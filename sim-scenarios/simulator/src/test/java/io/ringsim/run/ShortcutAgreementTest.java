package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.SamplePlugins;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.runtime.TestTier;
import io.ringsim.setup.Shortcut;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@linkplain ChangingStreams generated scenarios} with and without each {@link Shortcut}. */
@Tag("full")
class ShortcutAgreementTest {
    /** The promise of {@code docs/design/models.md}. */
    private static final double TOLERANCE = 0.02;

    private final ClassLoader before = Thread.currentThread().getContextClassLoader();

    @BeforeEach
    void install(@TempDir Path folder) throws IOException {
        var jar = SamplePlugins.jar(folder, Stream.of(ChangingStreams.Dips.class.getName()));
        Thread.currentThread()
                .setContextClassLoader(new URLClassLoader(new URL[] {jar.toUri().toURL()}, before));
    }

    @AfterEach
    void uninstall() throws IOException {
        ((URLClassLoader) Thread.currentThread().getContextClassLoader()).close();
        Thread.currentThread().setContextClassLoader(before);
    }

    @Tag("nightly")
    @ParameterizedTest
    @EnumSource
    void aShortcutChangesNoAnswer(Shortcut shortcut) {
        var differences = new ArrayList<String>();
        boolean wasTaken = false;
        for (long seed : TestTier.seeds(nightlySeeds(shortcut))) {
            var text = ChangingStreams.generate(shortcut, seed);
            var fast = run(text, seed, shortcut, true);
            var plain = run(text, seed, shortcut, false);

            wasTaken |= !fast.traceHash().equals(plain.traceHash());
            var found = differences(fast, plain, shortcut);
            if (!found.isEmpty()) {
                differences.add("seed " + seed + ": " + found + "\n" + text);
            }
        }

        assertThat(differences).isEmpty();
        assertThat(wasTaken).as("some run takes the shortcut").isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 30})
    void aPolicysDipCostsAsMuchInLargeSteps(int second) {
        var text = """
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 2, num_tokens: 1 } } }
                keyspaces:
                  shop:
                    replication: { class: SimpleStrategy, replication_factor: 2 }
                    tables: { orders: { data_per_node: 1GiB, sstables: 1 } }
                model: { stream_policy: { name: dips, rate: 4096, first: %d } }
                timeline: [{ at: 1s, do: stream-ranges, node: n1, target: n2, keyspace: shop }]
                """.formatted(second);
        var fast = run(text, 42, Shortcut.LARGE_STEPS, true);
        var plain = run(text, 42, Shortcut.LARGE_STEPS, false);

        assertThat(differences(fast, plain, Shortcut.LARGE_STEPS)).isEmpty();
        assertThat(seconds(plain.operations().getFirst())).isBetween(43.5, 44.0);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aMoveOntoSlowDisksThatAlsoCompactTakesAsLongInLargeSteps(int scale) {
        var text = """
                ringsim: 1
                ring:
                  datacenters:
                    dc1:
                      num_tokens: 1
                      nodes:
                        n1: { tokens: [-8159963567656183808] }
                        n2: { tokens: [-4068232967848026112] }
                        n3: { tokens: [-1647264709446766592] }
                        n4: { tokens: [1874189726021668864] }
                        n5: { tokens: [5182252767353567232] }
                        n6: { tokens: [7072005300127113216] }
                keyspaces:
                  ks:
                    replication: { class: NetworkTopologyStrategy, dc1: 3 }
                    tables:
                      t0:
                        compaction: UCS
                        data_per_node: { n1: %dMiB, n2: %dMiB, n3: %dMiB, n4: %dMiB, n5: %dMiB, n6: %dMiB }
                model:
                  stream_throughput_outbound: 400MiB/s
                  disk: { read: 2000MiB/s, write: 16MiB/s }
                  network: { bandwidth: 1200MiB/s }
                  cpu: { per_rewritten_mib: 2500us }
                  stream_entire_sstables: false
                timeline: [{ at: 10s, do: move, node: n1, token: "113462508287451136" }]
                """.formatted(Stream.of(1180, 1290, 1365, 1408, 1298, 1223)
                .map(size -> size * scale)
                .toArray());

        var fast = run(text, 42, Shortcut.LARGE_STEPS, true);
        var plain = run(text, 42, Shortcut.LARGE_STEPS, false);

        assertThat(differences(fast, plain, Shortcut.LARGE_STEPS)).isEmpty();
    }

    @Test
    void aPolicySeesEachFile() {
        var text = """
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 2 } } }
                keyspaces:
                  shop:
                    replication: { class: SimpleStrategy, replication_factor: 2 }
                    tables: { orders: { data_per_node: 1GiB } }
                model: { stream_policy: dips }
                """;
        var scenario = ScenarioReader.read(Source.of("s.yaml", text), Path.of("."), List.of(), new Problems());

        assertThat(BundlingRules.allowsBundles(scenario)).isFalse();
    }

    private static int nightlySeeds(Shortcut shortcut) {
        return switch (shortcut) {
            case LARGE_STEPS -> 60;
            case BUNDLE_FILES, SKIP_QUIET_GOSSIP, SKIP_STEADY_UPDATES -> 20;
            case SAMPLE_REQUESTS -> 10;
        };
    }

    private static RunResult run(String text, long seed, Shortcut shortcut, boolean isOn) {
        var settings = new ArrayList<>(List.of("model.shortcuts." + shortcut.key() + "=" + isOn));
        if (shortcut != Shortcut.LARGE_STEPS) {
            // Omitted messages change the random latencies of all later ones, as another seed would.
            settings.addAll(List.of("model.network.latency=300us", "model.network.inter_dc_latency=30ms"));
        }
        var scenario = ScenarioReader.read(Source.of("generated.yaml", text), Path.of("."), settings, new Problems());
        return new RingRunner().run(scenario, seed, RunListener.SILENT);
    }

    private static List<String> differences(RunResult fast, RunResult plain, Shortcut shortcut) {
        var found = new ArrayList<String>();
        if (!outcomes(fast).equals(outcomes(plain))) {
            found.add(outcomes(fast) + " instead of " + outcomes(plain));
            return found;
        }
        for (int i = 0; i < plain.operations().size(); i++) {
            var one = fast.operations().get(i);
            var other = plain.operations().get(i);
            if (shortcut
                    != Shortcut.SKIP_QUIET_GOSSIP) { // the waits for random gossip are the subject of ShortcutsTest
                compare(other.operation() + ", seconds", seconds(one), seconds(other), found);
            }
            compare(other.operation() + ", seconds of sessions", sessionSeconds(one), sessionSeconds(other), found);
            compare(other.operation() + ", bytes", bytes(one), bytes(other), found);
            if (shortcut == Shortcut.BUNDLE_FILES && files(one) != files(other)) {
                found.add(other.operation() + ", files: " + files(one) + " instead of " + files(other));
            }
        }
        return found;
    }

    private static void compare(String subject, double fast, double plain, List<String> found) {
        if (Math.abs(fast - plain) > TOLERANCE * plain) {
            found.add(subject + ": " + fast + " instead of " + plain);
        }
    }

    private static List<Object> outcomes(RunResult run) {
        return List.of(
                run.outcome(),
                run.operations().stream().map(RunResult.OperationRun::outcome).toList());
    }

    private static double seconds(RunResult.OperationRun operation) {
        return operation.ended().minus(operation.started()).toNanos() / 1e9;
    }

    private static double sessionSeconds(RunResult.OperationRun operation) {
        return operation.sessions().stream()
                .mapToDouble(session -> session.ended().minus(session.started()).toNanos() / 1e9)
                .max()
                .orElse(0);
    }

    private static long files(RunResult.OperationRun operation) {
        return operation.sessions().stream()
                .mapToLong(session -> session.filesSent() + session.filesReceived())
                .sum();
    }

    private static double bytes(RunResult.OperationRun operation) {
        return (double) operation.sessions().stream()
                .mapToLong(session -> session.bytesSent() + session.bytesReceived())
                .sum();
    }
}
