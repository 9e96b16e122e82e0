package io.ringsim.run;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import io.ringsim.file.ScenarioDirectory;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Scenario;
import io.ringsim.setup.MembershipKind;
import io.ringsim.streaming.StreamMessage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the shipped scenarios of the default profile on whole hosts, and watches the transports of their streams. */
@Tag("agent")
class ShippedScenariosOnHostsTest {
    private static final Path ROOT = Path.of(System.getProperty("ringsim.root"));
    private static final String SUITES = "sim-scenarios/simulator/src/main/resources/suites";

    private static final String ON_HOSTS = "membership=akka-cluster";

    /** These scenarios wait for hours or days, and hosts simulate every heartbeat of Akka Cluster. */
    private static final List<String> TOO_LONG = List.of("long-absence.yaml", "bootstrap-under-faults.yaml");

    /** These scenarios drop messages of the membership model, which hosts do not send. */
    private static final List<String> REJECTED =
            List.of("stale-coordinator-ringsim.yaml", "evicted-joiner-ringsim.yaml");

    /** The messages that show how file content travels. */
    private static final class Transports implements RunListener, NetworkObserver {
        private final List<StreamMessage.Chunk> chunks = new ArrayList<>();
        private boolean hasDataChannel;

        @Override
        public void beforeStart(RingInspector ring) {
            ring.network().observe(this);
        }

        @Override
        public void onSent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
            hasDataChannel |= message instanceof StreamMessage.Listening;
            if (message instanceof StreamMessage.Chunk chunk) {
                chunks.add(chunk);
            }
        }
    }

    static Stream<Named<Path>> examples() {
        var single = Stream.of("join.yaml", "internals/actors.yaml").map(ROOT.resolve("examples")::resolve);
        var files = Stream.concat(
                single, Stream.of("recipes", "tutorial").flatMap(folder -> list("examples/" + folder).stream()));
        return ofDefaultProfile(files, ROOT.resolve("examples"));
    }

    static Stream<Named<Path>> suites() {
        return ofDefaultProfile(list(SUITES).stream(), ROOT.resolve(SUITES));
    }

    private static List<Path> list(String folder) {
        return ScenarioDirectory.list(ROOT.resolve(folder));
    }

    private static Stream<Named<Path>> ofDefaultProfile(Stream<Path> files, Path base) {
        return files.filter(file -> read(file, List.of()).membership() == MembershipKind.CLUSTER)
                .filter(file -> TOO_LONG.stream().noneMatch(file::endsWith))
                .map(file -> named(base.relativize(file).toString().replace('\\', '/'), file));
    }

    private static Scenario read(Path file, List<String> overrides) {
        return ScenarioReader.read(Source.read(file), requireNonNull(file.getParent()), overrides, new Problems());
    }

    private static RunResult runOnHosts(Path file) {
        var transports = new Transports();
        var scenario = read(file, List.of(ON_HOSTS));
        var run = new RingRunner().run(scenario, scenario.seed(), transports);
        assertThat(transports.chunks)
                .as("chunks with rows")
                .allMatch(chunk -> chunk.content().isEmpty());
        boolean hasStreamed = run.metrics().getOrDefault("streamed_bytes", 0.0) > 0;
        if (hasStreamed && file.startsWith(ROOT.resolve("examples/recipes"))) {
            assertThat(transports.hasDataChannel).as("a data channel").isTrue();
        }
        return run;
    }

    @Tag("full")
    @Test
    void rowsUseDataChannelsBesideASizeOnlyTableInLargeSteps() {
        var transports = new Transports();
        var scenario = read(
                ROOT.resolve(SUITES).resolve("slow-receiver.yaml"),
                List.of(ON_HOSTS, "keyspaces.shop.tables.users={ rows: 20, row: 100B }"));

        var run = new RingRunner().run(scenario, 1, transports);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        assertThat(transports.hasDataChannel).isTrue();
        assertThat(transports.chunks)
                .anyMatch(StreamMessage.Chunk::isPaced)
                .allMatch(chunk -> chunk.content().isEmpty());
    }

    @Tag("full")
    @Test
    void aCorruptFileOfASizeOnlyTableIsSentAgain() {
        var scenario = read(
                ROOT.resolve(SUITES).resolve("slow-receiver.yaml"),
                List.of(
                        ON_HOSTS,
                        "keyspaces.shop.tables.orders.data_per_node=10MiB",
                        "timeline=[{ at: 0s, fault: corrupt-file, node: n1 }, { at: 1s, do: bootstrap, node: n2 }]",
                        "expect=[{ retries: { min: 1 } }]"));

        var run = new RingRunner().run(scenario, 1, RunListener.SILENT);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource({"examples", "suites"})
    void aShippedScenarioHasItsOutcomeOnHosts(Path file) {
        if (REJECTED.stream().anyMatch(file::endsWith)) {
            assertThatThrownBy(() -> runOnHosts(file)).hasMessageContaining("only membership cluster sends");
            return;
        }
        if (file.endsWith("returning-node-ringsim.yaml")) {
            assertThatThrownBy(() -> runOnHosts(file)).hasMessageContaining("the start of a whole host has no outcome");
            return;
        }
        var run = runOnHosts(file);

        // The tutorial shows a failed expectation with this scenario.
        if (file.endsWith("4-fault.yaml")) {
            assertThat(run.outcome()).isEqualTo(RunResult.Verdict.FAILED);
            assertThat(run.reason()).startsWith("clients.failed at most 0");
        } else {
            assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        }
    }
}
