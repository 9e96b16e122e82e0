package io.ringsim.testkit;

import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.operation.Join;
import io.ringsim.report.ReplayCheck;
import io.ringsim.report.RunFolder;
import io.ringsim.run.RingRunner;
import io.ringsim.run.ScriptedRun;
import io.ringsim.runtime.junit.SeededTests;
import io.ringsim.sim.Invariant;
import io.ringsim.sim.SimulatedRing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class FailedRingTestsTest {
    private static final String FIXTURE = "launched by the enclosing test";
    private static final String SMALL = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
        keyspaces:
          ks: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { data_per_node: 1MiB } } }
        """;

    @Disabled(FIXTURE)
    static class Sized {
        @RegisterExtension
        static final RingScenario RING = RingScenario.ofNodes(4).numTokens(4);

        @RingTest
        void asserts(SimulatedRing ring) {
            ring.add("n5").bootstrap().awaitPercent(50);
            assertThat(ring.members()).contains("n5");
        }

        @RingTest
        void ignores(SimulatedRing ring) {
            var joining = ring.add("n5").bootstrap();
            joining.awaitPercent(30);
            ring.node("n5").crash();
            ring.runUntil(() -> joining.outcome().isPresent(), ofSeconds(1));
        }

        @RingTest
        void awaits(SimulatedRing ring) {
            ring.node("n2").remove().await();
        }

        @RingTest
        void timesOut(SimulatedRing ring) {
            var joining = ring.add("n5").bootstrap();
            joining.awaitPercent(10);
            ring.isolate("n5");
            joining.await(ofSeconds(2));
        }

        @RingTest
        void hangs(SimulatedRing ring) {
            ring.node("n1").pause();
            ring.node("n1").decommission().await();
        }

        @RingTest
        void losesData(SimulatedRing ring) {
            var node = ring.add("n5");
            node.operate(new Join(node.id(), node.location(), node.tokens()));
        }
    }

    @Disabled(FIXTURE)
    static class Rows {
        @RegisterExtension
        static final RingScenario RING =
                RingScenario.ofNodes(4).numTokens(4).profile("4.1").rows(200).set("model.ring_delay", "10s");

        @RingTest
        void grows(SimulatedRing ring) {
            var clients = ring.clients(QUORUM);
            var joining = ring.add("n5").bootstrap();
            joining.awaitPercent(30);
            ring.partition("n2", "n5").lasting(ofSeconds(3));
            joining.await();
            ring.runFor(ofSeconds(25));
            assertThat(ring.members()).hasSize(5);
            assertThat(clients.acknowledgedWritesLost()).isZero();
        }
    }

    @Disabled(FIXTURE)
    @ParameterizedClass
    @ValueSource(strings = {"n1", "n2"})
    static class PerNode {
        @RegisterExtension
        static final RingScenario RING = RingScenario.ofNodes(2).numTokens(1).dataPerNode("1MiB");

        @Parameter
        String node = "";

        @RingTest
        void removes(SimulatedRing ring) {
            ring.node(node).remove().await();
        }
    }

    @Disabled(FIXTURE)
    static class Undeclared {
        @RingTest
        void runs(SimulatedRing ring) {}
    }

    @Test
    void aPlainAssertionGetsTheSeedTheCommandAndTheReport() {
        var report = folder(Sized.class, "asserts").resolve("report.html");

        assertThat(failures(Sized.class, "asserts"))
                .contains("Seed 7 failed", "FailedRingTestsTest$Sized#asserts", "-Dringsim.seed=7", report.toString());
        assertThat(report).content().contains("test failed");
        assertReplays(Sized.class, "asserts");
    }

    @Test
    void eachArgumentOfAClassHasItsOwnReport() {
        var first = folder(PerNode.class, "removes").resolve("report.html");
        var second = folder(PerNode.class, "removes.2").resolve("report.html");

        assertThat(failures(PerNode.class, "removes"))
                .containsSubsequence("remove n1", "PerNode#removes", first.toString())
                .containsSubsequence("remove n2", "PerNode#removes", second.toString());
        assertThat(first).content().contains("remove n1");
        assertThat(second).content().contains("remove n2");
    }

    @Test
    void eachExecutionOfAFactoryHasItsOwnReports(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("a.yaml"), SMALL + "timeline: [{ at: 1s, do: remove, node: n1 }]");
        var files = RingScenario.files(folder.toString());

        for (var name : List.of("OwnReports", "OwnReports.2")) {
            assertThatThrownBy(files.tests().findFirst().orElseThrow().getExecutable()::execute)
                    .hasMessageContaining(Path.of(name, "a.yaml").toString());
        }
    }

    @Test
    void aFailedOperationThatWasNeverInspectedFailsTheTest() {
        assertThat(failures(Sized.class, "ignores")).contains("ended the process of n5");
        assertReplays(Sized.class, "ignores");
    }

    @Test
    void awaitThrowsTheReasonAndTheReportShowsTheFailedCheck() {
        assertThat(failures(Sized.class, "awaits")).startsWith("remove n2 was refused: ");
        assertThat(RunFolder.read(folder(Sized.class, "awaits")).result().invariants())
                .anyMatch(RunResult.InvariantRun::failsRun);
    }

    @Test
    void aTimeoutSaysWhichOperationWaitsForWhichPeer() {
        assertThat(failures(Sized.class, "timesOut"))
                .contains(
                        "waiting for bootstrap n5 to complete",
                        "waits for its streams with n",
                        "active fault: partition n5");
    }

    @Test
    void awaitWithoutATimeoutDetectsAHang() {
        assertThat(failures(Sized.class, "hangs")).contains("decommission n1 hangs", "n1 is paused");
    }

    @Test
    void anInvariantFailsATestThatAssertsNothing() {
        assertThat(failures(Sized.class, "losesData")).contains("Seed 7 failed");
        assertThat(RunFolder.read(folder(Sized.class, "losesData")).result().invariants())
                .filteredOn(RunResult.InvariantRun::failsRun)
                .extracting(RunResult.InvariantRun::name)
                .contains(Invariant.replicasHoldTheirRanges().name());
    }

    @Tag("full")
    @Test
    void theRecordedScenarioHasTheSameEventsTraceAndChecks() {
        assertThat(failures(Rows.class, "grows")).isEmpty();

        assertThat(assertReplays(Rows.class, "grows").invariants())
                .isEqualTo(RunFolder.read(folder(Rows.class, "grows")).result().invariants());
    }

    @Test
    void aMissingOrInvalidScenarioIsExplained() {
        assertThat(failures(Undeclared.class, "runs")).contains("needs a static field");
        assertThatThrownBy(() ->
                        RingScenario.ofNodes(3).set("model.ring_dlay", "1s").read("test"))
                .hasMessageContainingAll("ring_dlay", "ring_delay");
    }

    @Test
    void aRunThatTestedNothingHasWarnings() {
        var scenario = RingScenario.ofNodes(3)
                .numTokens(1)
                .rows(10)
                .set("model.stream_sources", "balanced")
                .set("workload", "{ rate: 2/s, consistency: ALL }")
                .read("idle");
        try (var run = new ScriptedRun(scenario, 1, RunListener.SILENT)) {
            run.ring().node("n1").crash();
            run.ring().inject("loss", "message: PAXOS_PROPOSE, for: 1s");
            var result = run.finish(Optional.empty());

            assertThat(result.warnings().toString())
                    .contains("has no effect", "matched no message", "no write was acknowledged");
        }
    }

    @Test
    void anEmptyOrMissingFolderFails(@TempDir Path folder) {
        assertThatThrownBy(RingScenario.files(folder.toString())::tests).hasMessageContaining("has no .yaml");
        assertThatThrownBy(RingScenario.files(folder + "/none")::tests).hasMessageContaining("does not exist");
    }

    @Test
    void eachFileOfAFolderPassesOrFailsSeparately(@TempDir Path folder) throws Throwable {
        Files.writeString(folder.resolve("a.yaml"), SMALL + "timelin: []");
        Files.writeString(folder.resolve("b.yaml"), SMALL);
        Files.writeString(folder.resolve("c.yml"), SMALL + "timeline: [{ at: 1s, do: remove, node: n1 }]");
        Files.writeString(folder.resolve("d.yaml"), SMALL + "timeline: [{ at: 1s, do: cleanup, node: n1 }]");

        var tests = RingScenario.files(folder.toString())
                .seeds(2)
                .tests()
                .map(DynamicTest::getExecutable)
                .toList();

        assertThatThrownBy(tests.get(0)::execute).hasMessageContaining("a.yaml:5:1");
        assertThatThrownBy(tests.get(1)::execute).hasMessageContaining("nothing to run");
        assertThatThrownBy(tests.get(2)::execute)
                .hasMessageContainingAll(
                        "remove n1 refused",
                        "#eachFileOfAFolderPassesOrFailsSeparately ",
                        "-Dringsim.seed=",
                        "-Dringsim.scenario=",
                        "report.html");
        tests.get(tests.size() - 1).execute();
    }

    @Test
    void aFailureHasTheWarningsOfItsRun(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("a.yaml"), SMALL + """
            timeline: [{ at: 1s, fault: corrupt-file, node: n1 }]
            expect: [{ retries: { min: 1 } }]
            """);

        var test = RingScenario.files(folder.toString()).tests().findFirst().orElseThrow();

        assertThatThrownBy(test.getExecutable()::execute).hasMessageContaining("Warning: corrupt-file n1 sent no file");
    }

    private static Path folder(Class<?> type, String method) {
        return SeededTests.reportDirectory().resolve(SeededTests.name(type), method, "7");
    }

    private static RunResult assertReplays(Class<?> type, String method) {
        var stored = RunFolder.read(folder(type, method));
        try (var check = ReplayCheck.of(stored)) {
            var result = new RingRunner().run(ScenarioReader.read(stored.lockFile()), 7, check);
            check.finish(result);
            assertThat(check.diff().first()).isEmpty();
            assertThat(check.hasDifferentTrace(result)).isFalse();
            return result;
        }
    }

    /** Runs a test with seed 7, and returns the messages of its failures. */
    private static String failures(Class<?> type, String method) {
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectMethod(type, method, SimulatedRing.class.getName()))
                .configurationParameter("junit.jupiter.conditions.deactivate", "*DisabledCondition")
                .configurationParameter("ringsim.seed", "7")
                .build();
        var messages = new StringBuilder();
        var config = LauncherConfig.builder()
                .enableLauncherSessionListenerAutoRegistration(false)
                .build();
        LauncherFactory.create(config).execute(request, new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                result.getThrowable().ifPresent(thrown -> messages.append(thrown.getMessage()));
            }
        });
        return messages.toString();
    }
}
