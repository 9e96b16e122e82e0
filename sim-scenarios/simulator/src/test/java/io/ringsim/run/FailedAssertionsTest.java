package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.TableId;
import io.ringsim.explain.HistoryRecorder;
import io.ringsim.explain.KeyHistory;
import io.ringsim.explain.KeyHistory.Kind;
import io.ringsim.explain.MetadataRecorder;
import io.ringsim.explain.Offender;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.EarlyEnd;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.probe.Assertion;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RunningRing;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Scenario;
import io.ringsim.sweep.SweepResult;
import io.ringsim.verdict.DataLocation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a run reports and explains a failed {@link Assertion}. */
class FailedAssertionsTest {
    private static final Assertion RULE = Assertion.VIEW_DERIVES_FROM_ENTRY;
    private static final String HEADLINE = "the assertion " + RULE + " failed";
    private static final NodeId N2 = new NodeId("n2");
    private static final TableId ORDERS = new TableId("shop", "orders");
    private static final String TEXT = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 2 } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 10, row: 20B } } }
        workload: { rate: 2/s, for: 8s }
        timeline:
          - { at: 1s, fault: crash, node: n3, restart_after: 6s }
          - { at: 2s, do: create, table: teas, node: n1 }
        """;
    private static final Scenario SCENARIO =
            ScenarioReader.read(Source.of("assertions.yaml", TEXT), Path.of("."), List.of(), new Problems());

    /** Changes a ring before its start, and passes the run on to a recorder. */
    private record Planting(Consumer<RunningRing> plant, RunListener recorder) implements RunListener {
        @Override
        public void beforeStart(RingInspector ring) {
            plant.accept((RunningRing) ring);
            recorder.beforeStart(ring);
        }

        @Override
        public void onRing(RingInspector ring) {
            recorder.onRing(ring);
        }

        @Override
        public void onEvent(RunEvent event) {
            recorder.onEvent(event);
        }
    }

    private static RunResult run(Consumer<RunningRing> plant, RunListener recorder) {
        return new RingRunner().run(SCENARIO, 1, new Planting(plant, recorder));
    }

    private static Consumer<RunningRing> at(Duration time, Consumer<RunningRing> action) {
        return ring -> ring.simulation().events().schedule(time.toNanos(), () -> action.accept(ring));
    }

    private static void fail(Object... facts) {
        RULE.check(false, "a planted failure", facts);
    }

    private static void failAtClose(RunningRing ring) {
        ring.spawnHelper(Behaviors.receive(Object.class)
                .onSignal(PostStop.class, stop -> {
                    fail();
                    return Behaviors.same();
                })
                .build());
    }

    private static List<KeyHistory.Entry> shown(List<KeyHistory.Entry> events) {
        return events.stream().filter(event -> event.focus().isPresent()).toList();
    }

    @Tag("full")
    @Test
    void aFailureEndsTheRunAtOnceInEveryPhase() {
        var length = run(ring -> {}, RunListener.SILENT).virtualTime();

        for (var time : List.of(Duration.ofSeconds(3), Duration.ofSeconds(9), length.minusSeconds(1))) {
            var run = run(at(time, ring -> fail(N2)), RunListener.SILENT);

            assertThat(run.summary()).startsWith(HEADLINE).contains(RULE.sentence());
            assertThat(run.wasEndedBy(EarlyEnd.Kind.CHECK_FAILED)).isTrue();
            assertThat(run.virtualTime()).isBetween(time, time.plusMillis(10));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailureWhileTheRingStartsFailsTheRun(boolean throwsException) {
        Consumer<RunningRing> plant = ring -> ring.spawnChild(
                Behaviors.setup(context -> {
                    if (throwsException) {
                        RULE.require(false, "a planted failure");
                    }
                    fail();
                    return Behaviors.empty();
                }),
                child -> {});

        assertThat(run(plant, RunListener.SILENT).summary()).startsWith(HEADLINE + ": while the ring started");
    }

    @Test
    void aFailureWhileTheRingClosesFailsTheRun() {
        assertThat(run(FailedAssertionsTest::failAtClose, RunListener.SILENT).summary())
                .startsWith(HEADLINE);
    }

    @Test
    void aJavaTestSeesFailuresFromTheStartToTheClose() {
        try (var early =
                new ScriptedRun(SCENARIO, 1, new Planting(at(Duration.ZERO, ring -> fail()), RunListener.SILENT))) {
            assertThatThrownBy(() -> early.ring().runFor(Duration.ofSeconds(1)))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageStartingWith(HEADLINE);
        }
        var late = new ScriptedRun(SCENARIO, 1, new Planting(FailedAssertionsTest::failAtClose, RunListener.SILENT));

        assertThat(late.finish(Optional.empty()).outcome()).isEqualTo(RunResult.Verdict.PASSED);
        assertThatThrownBy(late::close).isInstanceOf(AssertionError.class).hasMessageStartingWith(HEADLINE);
    }

    @Test
    void aFailureThatNamesAKeyEndsTheHistoryOfThatKey() {
        var plant =
                at(Duration.ofSeconds(5), ring -> fail(ORDERS, ring.keys(ORDERS).get(0), List.of(N2)));
        var run = run(plant, RunListener.SILENT);
        var recorder = new HistoryRecorder(run, "", "");

        var history = recorder.history(run(plant, recorder));

        var violation = run.failure().orElseThrow();
        assertThat(violation.nodes()).containsExactly(N2);
        assertThat(violation.location().map(DataLocation::subject).stream()).isEqualTo(violation.keys());
        assertThat(Offender.hasFailedWithoutOffender(run)).isFalse();
        assertThat(shown(history.events())).last().asString().contains(RULE.sentence());
    }

    @Test
    void aFailureWithoutAKeyIsExplainedByFaultsEntriesAndTheProbesOfItsNodes() {
        var recorder = new MetadataRecorder();

        var run = run(
                at(Duration.ofSeconds(5), ring -> {
                    var state = ring.peekState(ring.node(N2)).orElseThrow();
                    fail(N2, state.record().metadata().committed().orElseThrow());
                }),
                recorder);

        var shown = shown(recorder.log(run).events());
        assertThat(Offender.hasFailedWithoutOffender(run) && Offender.hasExplanation(run))
                .isTrue();
        assertThat(run.failure().orElseThrow().epochs()).hasSize(1);
        assertThat(shown).extracting(KeyHistory.Entry::event).contains(Kind.FAULT, Kind.CHOSEN, Kind.REACHED);
        assertThat(shown)
                .filteredOn(event -> event.event() == Kind.REACHED)
                .allMatch(event -> event.node().equals(Optional.of(N2)));
        assertThat(shown).last().asString().contains(RULE.sentence());
    }

    @Test
    void aSweepListsTheAssertionsThatNoSeedEvaluated() {
        var sweep = new SweepResult();
        assertThat(sweep.unevaluatedAssertions()).containsExactly(Assertion.values());

        sweep.add(run(at(Duration.ZERO, ring -> RULE.check(true, "unused")), RunListener.SILENT));

        assertThat(sweep.unevaluatedAssertions()).doesNotContain(RULE);
    }
}
