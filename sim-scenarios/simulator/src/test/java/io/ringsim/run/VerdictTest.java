package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.Verdict;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.network.Network;
import io.ringsim.node.ExposedState;
import io.ringsim.node.Subsystems;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RunningRing;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Membership;
import io.ringsim.spi.RangeStreamer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests when a run passes, fails or is undecided. The ring has five nodes and replication factor 2. */
class VerdictTest {
    private static final String RING = """
        ringsim: 1
        ring: { datacenters: { dc1: { racks: [r1], nodes: 5, num_tokens: 4 } } }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 2 }
            tables: { orders: { data_per_node: 100MiB, sstables: 2 } }
        """;

    private static RunResult run(String rest) {
        var scenario =
                ScenarioReader.read(Source.of("verdict.yaml", RING + rest), Path.of("."), List.of(), new Problems());
        return new RingRunner().run(scenario, scenario.seed(), RunListener.SILENT);
    }

    @Test
    void anOperationThatFailsFailsTheRunUnlessThatIsExpected() {
        String steps = """
            timeline:
              - { at: 0s, fault: crash, node: n2 }
              - { at: 1m, do: decommission, node: n3 }
              - { at: 1m, do: remove, node: n4 }
            """;
        var unexpected = run(steps);
        var half = run(steps + "expect: [{ operation: decommission n3, outcome: failed }]");
        var expected = run(steps + """
            expect:
              - { operation: decommission n3, outcome: failed }
              - { operation: remove n4, outcome: refused }
            """);

        assertThat(unexpected.outcome()).isEqualTo(Verdict.FAILED);
        assertThat(unexpected.reason()).contains("remove n4 refused: Node n4 is alive");
        assertThat(unexpected.invariants())
                .flatExtracting(RunResult.InvariantRun::violations)
                .anyMatch(violation -> violation.startsWith(
                        "decommission n3 failed: a node that must send or receive data is down: [n2]"));
        assertThat(half.outcome()).isEqualTo(Verdict.FAILED);
        assertThat(half.operations())
                .extracting(RunResult.OperationRun::expected)
                .containsExactly(true, false);
        assertThat(expected.outcome()).as(expected.reason()).isEqualTo(Verdict.PASSED);
    }

    @Test
    void aRetryMayCompleteWhatAnExpectedFailureLeft() {
        var run = run("""
            timeline:
              - { at: 0s, fault: crash, node: n2 }
              - { at: 1m, do: decommission, node: n3 }
              - { at: 10m, do: start, node: n2 }
              - { at: 12m, do: decommission, node: n3 }
            expect:
              - { operation: decommission n3, outcome: failed }
              - { operation: decommission n3, outcome: completed, within: 5m }
            """);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(Verdict.PASSED);
    }

    /** A replica that must confirm the removal crashes, so Cassandra's removal hangs. */
    private static final String HANGS = """
        profile: "4.1"
        timeline:
          - { at: 0s, fault: crash, node: n2 }
          - { at: 1m, do: remove, node: n2, by: n1 }
          - { at: 91s, fault: crash, node: n3 }
          - { at: 91s, fault: crash, node: n4 }
          - { at: 91s, fault: crash, node: n5 }
        limits: { virtual: 1h }
        """;

    /** A bootstrap that makes progress, but needs longer than the run may take. */
    private static final String SLOW = """
        model: { stream_throughput_outbound: 8KiB/s }
        timeline: [{ at: 0s, do: bootstrap, node: n6 }]
        limits: { virtual: 15m }
        """;

    @Test
    void anOperationThatHangsFailsTheRun() {
        var run = run(HANGS);

        assertThat(run.outcome()).isEqualTo(Verdict.FAILED);
        assertThat(run.reason())
                .startsWith("every operation ends: remove n2 hangs (started at ")
                .contains("Removing node n2. Waiting for replication confirmation");
        assertThat(run.operations())
                .extracting(RunResult.OperationRun::outcome)
                .containsExactly(Expectation.Outcome.UNFINISHED);
    }

    @Test
    void aScenarioMayExpectAnOperationToHang() {
        String expect = "expect: [{ operation: remove n2, outcome: unfinished }]";

        var hangs = run(HANGS + expect);
        var ends = run("timeline: [{ at: 0s, fault: crash, node: n2 }, { at: 1m, do: remove, node: n2 }]\n" + expect);

        assertThat(hangs.outcome()).as(hangs.reason()).isEqualTo(Verdict.PASSED);
        assertThat(ends.reason()).startsWith("remove n2 does not finish: completed after ");
    }

    @Test
    void aMissedDeadlineFailsEvenIfALimitEndsTheRun() {
        var late = run(SLOW + "expect: [{ operation: bootstrap n6, outcome: completed, within: 10m }]");

        assertThat(late.outcome()).isEqualTo(Verdict.FAILED);
        assertThat(late.reason()).startsWith("bootstrap n6 completes within 10m: the operation did not finish: ");
    }

    @Test
    void aStateThatIsReachedLateSaysFromWhenTheDeadlineCounts() {
        var late = run("""
            timeline: [{ at: 10s, do: bootstrap, node: n6 }]
            expect: [{ node: n6, state: NORMAL, within: 2s }]
            """);

        assertThat(late.reason()).matches("n6 is NORMAL within 2s: only since .*from the start of the run");
    }

    @Test
    void aSlowOperationThatReachesALimitIsUndecided() {
        var open = run(SLOW + """
            expect:
              - { operation: bootstrap n6, outcome: completed, within: 2h }
              - { views_agree: true }
            """);

        assertThat(open.outcome()).isEqualTo(Verdict.UNDECIDED);
        assertThat(open.reason())
                .isEqualTo("the limit of 15m of virtual time was reached before it was decided whether bootstrap n6"
                        + " completes within 2h; views agree");
        assertThat(open.expectations()).isNotEmpty().noneMatch(one -> one.passed() || one.failsRun());
        assertThat(open.operations())
                .extracting(RunResult.OperationRun::outcome)
                .containsExactly(Expectation.Outcome.UNFINISHED);
    }

    @Test
    void aRemovalThatLeavesAReplicaWithoutDataIsIncomplete() {
        var run = run("""
            profile: "4.1"
            timeline:
              - { at: 0s, fault: crash, node: n2 }
              - { at: 20s, fault: disk-full, node: n3 }
              - { at: 1m, do: remove, node: n2, by: n1 }
            expect:
              - { operation: remove n2, outcome: completed }
            """);

        assertThat(run.outcome()).isEqualTo(Verdict.FAILED);
        assertThat(run.expectations()).noneMatch(RunResult.ExpectationRun::passed);
        assertThat(run.operations()).singleElement().satisfies(removal -> {
            assertThat(removal.outcome()).isEqualTo(Expectation.Outcome.INCOMPLETE);
            assertThat(removal.reason()).startsWith("n3 is missing (").contains("] of keyspace shop: cannot write");
        });
    }

    @Test
    void expectationsFailIfNoMemberIsRunning() {
        var nobody = run("""
            timeline:
              - { at: 1s, fault: crash, node: n1 }
              - { at: 1s, fault: crash, node: n2 }
              - { at: 1s, fault: crash, node: n3 }
              - { at: 1s, fault: crash, node: n4 }
              - { at: 1s, fault: crash, node: n5 }
            expect:
              - { views_agree: true }
              - { replicas_agree: true }
              - { retries: { max: 3 } }
            """);

        assertThat(nobody.outcome()).isEqualTo(Verdict.FAILED);
        assertThat(nobody.expectations())
                .extracting(RunResult.ExpectationRun::detail)
                .containsExactly(
                        "no member is running", "no member is running", "no value, because nothing was streamed");
        assertThat(nobody.expectations()).noneMatch(RunResult.ExpectationRun::passed);
    }

    @Test
    void viewsThatAgreeTooLateDoNotAgreeWithinTheirTime() {
        String steps = """
            timeline:
              - { at: 5s, fault: partition, between: [n1, [n2, n3, n4, n5, n6]], for: 1m }
              - { at: 10s, do: bootstrap, node: n6, tokens: [1, 2, 3, 4] }
            expect:
            """;
        var late = run(steps + "  - { views_agree: true, within: 30s }");

        assertThat(late.expectations()).singleElement().satisfies(views -> {
            assertThat(views.passed()).isFalse();
            assertThat(views.detail()).startsWith("ring views still differed at the deadline: ");
        });
        assertThat(run(steps + "  - { views_agree: true, within: 1h }").expectations())
                .allMatch(RunResult.ExpectationRun::passed);
    }

    /** Node subsystems whose streamer throws as soon as it is asked to stream. */
    private record Loose(Subsystems well) implements Subsystems {
        @Override
        public Network network() {
            return well.network();
        }

        @Override
        public void expose(NodeId self, ExposedState state) {
            well.expose(self, state);
        }

        @Override
        public ActorRef<LocalStore.Command> spawnStore(ActorContext<?> node, NodeId self) {
            return well.spawnStore(node, self);
        }

        @Override
        public ActorRef<Membership.Command> spawnMembership(ActorContext<?> node, Self self) {
            return well.spawnMembership(node, self);
        }

        @Override
        public ActorRef<RangeStreamer.Command> spawnStreamer(
                ActorContext<?> node,
                Self self,
                ActorRef<LocalStore.Command> store,
                ActorRef<? super RangeStreamer.Event> watcher) {
            var loose = Behaviors.receive(RangeStreamer.Command.class)
                    .onAnyMessage(message -> {
                        throw new IllegalStateException("a screw is loose");
                    })
                    .build();
            well.spawnStreamer(node, self, store, watcher);
            return node.spawn(loose, "loose");
        }
    }

    @Test
    void anExceptionInAnActorFailsTheRun() {
        var scenario = ScenarioReader.read(
                Source.of("verdict.yaml", RING + "timeline: [{ at: 1s, do: decommission, node: n2 }]"),
                Path.of("."),
                List.of(),
                new Problems());

        var run = new RingRunner(Loose::new).run(scenario, 1, RunListener.SILENT);

        assertThat(run.outcome()).isEqualTo(Verdict.FAILED);
        assertThat(run.reason())
                .startsWith(
                        "no actor throws an exception: java.lang.IllegalStateException: a screw is loose at VerdictTest.java:");
    }

    @Test
    void aNodeThatCannotOpenItsFilesFailsTheRun() {
        var rows = RING.replace("data_per_node: 100MiB, sstables: 2", "rows: 10, row: 20B");
        var scenario = ScenarioReader.read(
                Source.of("verdict.yaml", rows + "timeline: [{ at: 1s, fault: crash, node: n2 }]"),
                Path.of("."),
                List.of(),
                new Problems());
        var breaking = new RunListener() {
            @Override
            public void onRing(RingInspector ring) {
                ((RunningRing) ring).node("n2").disk().setReadOnly(true);
            }
        };

        var run = new RingRunner().run(scenario, 1, breaking);

        assertThat(run.outcome()).isEqualTo(Verdict.FAILED);
        assertThat(run.reason()).startsWith("nodes can read their files: n2 cannot read its files: ");
    }
}
