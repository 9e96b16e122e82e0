package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.InvariantRun;
import io.ringsim.history.RunResult.Verdict;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.network.Network;
import io.ringsim.node.ExposedState;
import io.ringsim.node.Subsystems;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.scenario.Scenario;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Membership;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.StreamStore;
import io.ringsim.storage.StreamableFile;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.CheckResult.Status;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that checks report what they examined, and that an exemption hides no more than it must. */
class CheckResultsTest {
    private static final String SIZES = """
        ringsim: 1
        name: sizes
        ring: { datacenters: { dc1: { nodes: 4, num_tokens: 2 } } }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 3 }
            tables: { orders: { data_per_node: 8MiB, sstables: 4 } }
        model: { ring_delay: 8s }
        """;

    private static final String JOIN = "timeline: [{ at: 1s, do: bootstrap, node: n5 }]\n";

    /** Makes conditional writes overlap. */
    private static final String SLOW_NETWORK = ", network: { latency: 30ms }";

    private static String rows(String model, String workload) {
        return SIZES.replace("data_per_node: 8MiB, sstables: 4", "rows: 5, row: 10B")
                        .replace("ring_delay: 8s", "ring_delay: 8s, commitlog_sync: batch" + model)
                + "workload: { clients: 2, rate: 8/s, keys: { count: 6 }, value: 10B, " + workload + " }\n";
    }

    private static Scenario read(String text) {
        return ScenarioReader.read(Source.of("checks.yaml", text), Path.of("."), List.of(), new Problems());
    }

    private static RunResult run(String text) {
        return run(text, UnaryOperator.identity());
    }

    private static RunResult run(String text, UnaryOperator<Subsystems> bug) {
        return new RingRunner(bug).run(read(text), 1, RunListener.SILENT);
    }

    private static InvariantRun result(RunResult run, Check check) {
        return run.invariants().stream()
                .filter(one -> one.name().equals(check.title()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aRunWithoutClientsClaimsNoClientCheck() {
        var run = run(SIZES + JOIN);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(Verdict.PASSED);
        assertThat(run.invariants()).extracting(InvariantRun::name).isEqualTo(Check.titles());
        assertThat(run.invariants())
                .allMatch(check -> (check.status() == Status.PASSED) == (check.examined() > 0))
                .filteredOn(check -> Stream.of(Check.values())
                        .anyMatch(each -> each.title().equals(check.name()) && each.scope() == Check.Scope.CLIENTS))
                .isNotEmpty()
                .allMatch(check -> check.status() == Status.NOT_APPLICABLE
                        && check.reason().equals("the scenario has no workload"));
    }

    @Test
    void aRunThatEndsEarlyListsTheChecksThatItNeverReached() {
        var run = run(SIZES + JOIN + "expect: [{ replicas_agree: true }]\nlimits: { virtual: 1100ms }");

        assertThat(run.outcome()).isEqualTo(Verdict.UNDECIDED);
        assertThat(run.invariants()).extracting(InvariantRun::name).isEqualTo(Check.titles());
        assertThat(result(run, Check.RANGES_ARE_HELD).status()).isEqualTo(Status.SKIPPED);
        assertThat(result(run, Check.RANGES_ARE_HELD).reason()).startsWith("the run ended early: the limit of 1");
        assertThat(run.expectations()).singleElement().matches(one -> one.status() == Status.SKIPPED);
    }

    @Test
    void anUnknownCheckCannotBeExpectedToFail() {
        assertThatThrownBy(() -> read(SIZES + JOIN + "expect: [{ violated: bytes are conservd }]"))
                .isInstanceOf(BadInputException.class)
                .hasMessageContaining("did you mean bytes are conserved?");
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPaxosBugIsFoundWithAndWithoutARejectedRemoval(boolean hasRemoval) {
        var removal = """
            timeline: [{ at: 0s, do: remove, node: n4 }]
            expect: [{ operation: remove n4, outcome: refused }]
            """;
        var scenario = rows(SLOW_NETWORK, "mix: { adds: 100% }, for: 20s") + (hasRemoval ? removal : "");

        var run = run(scenario, parts -> forgettingPaxosState(parts, () -> true));

        assertThat(run.outcome()).isEqualTo(Verdict.FAILED);
        assertThat(run.reason()).contains("SERIAL");
        assertThat(run.invariants()).flatExtracting(InvariantRun::tolerated).isEmpty();
    }

    @Tag("full")
    @Test
    void aPaxosBugIsStillFoundAfterACompletedRemoval() {
        var scenario = rows(SLOW_NETWORK, "mix: { adds: 100% }, for: 85s") + """
            timeline:
              - { at: 0s, fault: crash, node: n4 }
              - { at: 25s, do: remove, node: n4 }
            """;
        var isRemoved = new AtomicBoolean();
        var listener = new RunListener() {
            @Override
            public void onEvent(RunEvent event) {
                isRemoved.compareAndSet(false, event instanceof RunEvent.OperationEnded);
            }
        };

        var run = new RingRunner(parts -> forgettingPaxosState(parts, isRemoved::get)).run(read(scenario), 1, listener);

        assertThat(run.operations()).singleElement().matches(RunResult.OperationRun::expected);
        assertThat(run.outcome()).isEqualTo(Verdict.FAILED);
        assertThat(run.reason()).contains("SERIAL");
    }

    /** Plants the bug that replicas acknowledge promises and proposals without storing them. */
    private static Subsystems forgettingPaxosState(Subsystems well, BooleanSupplier isActive) {
        UnaryOperator<LocalStore.Command> forget = command -> command instanceof LocalStore.Apply apply
                        && apply.mutation().updates().get(0).table().equals(LocalStore.PAXOS.id())
                        && isActive.getAsBoolean()
                ? new LocalStore.Apply(
                        Mutation.of(
                                LocalStore.PAXOS.id(),
                                Partition.empty(apply.mutation().key())),
                        apply.replyTo(),
                        apply.tracing())
                : command;
        return new Doctored(well, forget, UnaryOperator.identity());
    }

    @Tag("full")
    @Test
    void aFullDiskExemptsOnlyTheWritesThatItRejected() {
        var full = "timeline:\n  - { at: 2s, fault: disk-full, node: n1, for: 8s }\n";
        var crash = "  - { at: 15s, fault: crash, node: n2, restart_after: 40s }\n";

        var run = run(rows(
                        ", max_hint_window: 1s, storage: { memtable: 1KiB, commitlog_segment: 4KiB }",
                        "mix: { writes: 90% }, for: 50s")
                + "profile: '4.1'\n" + full
                + crash);

        var hints = result(run, Check.WRITES_REACH_REPLICAS);
        assertThat(hints.violations()).isNotEmpty().allMatch(violation -> violation.startsWith("n2 "));
        assertThat(hints.tolerated())
                .extracting(CheckResult.Tolerated::reason)
                .containsOnly("the disk of n1 was full, and a rejected write gets no hint [rejected-write]");
    }

    @Tag("full")
    @Test
    void replicasAgreeOnlyOnceARepairHasBroughtTheMissedWrites() {
        var scenario = rows(", max_hint_window: 0s", "mix: { writes: 90% }, for: 10s") + """
            expect: [{ replicas_agree: true }]
            timeline:
              - { at: 1s, fault: crash, node: n2, restart_after: 10s }
              - { at: 2s, fault: disk-full, node: n1, for: 1s }
            """;

        var stale = run(scenario);
        var repaired = run(scenario + "  - { at: 40s, do: repair, node: n2 }\n  - { at: 45s, do: repair, node: n1 }");

        assertThat(stale.reason()).startsWith("replicas agree: ").contains("n2 differs from the other replicas");
        assertThat(result(stale, Check.WRITES_REACH_REPLICAS).reason()).isEqualTo("hinted handoff is disabled");
        assertThat(result(stale, Check.BATCHES_ARE_ATOMIC).status()).isEqualTo(Status.NOT_APPLICABLE);
        assertThat(repaired.outcome()).as(repaired.reason()).isEqualTo(Verdict.PASSED);
        assertThat(result(repaired, Check.REPAIR_UPDATES_REPLICAS).status()).isEqualTo(Status.PASSED);
    }

    @Tag("full")
    @Test
    void aMissedWriteNamesTheExpiryOfHintsThatAreOlderThanGcGrace() {
        var scenario = rows(", storage: { gc_grace: 3s }", "mix: { writes: 90%, deletes: 0% }, for: 4s")
                + "timeline: [{ at: 1s, fault: crash, node: n2, restart_after: 15s }]";

        var expired = result(run(scenario), Check.WRITES_REACH_REPLICAS);
        var delivered = result(run(scenario.replace("gc_grace: 3s", "gc_grace: 1m")), Check.WRITES_REACH_REPLICAS);

        assertThat(expired.violations())
                .isNotEmpty()
                .allMatch(violation -> violation.contains("hints expired in this run (max_hint_window ")
                        && violation.contains("gc_grace 3s)"));
        assertThat(delivered.status()).isEqualTo(Status.PASSED);
    }

    @Test
    void onlyTheStaleReplicaIsBlamedForADisagreement() {
        var run = run(rows("", "mix: { writes: 70%, deletes: 20% }, for: 6s") + """
            expect: [{ replicas_agree: true }]
            timeline: [{ at: 3s, fault: crash, node: n3 }]
            """);

        assertThat(run.reason())
                .matches("replicas agree: n3, which is down, differs from the other replicas: [^;]* of row '[^;]*;"
                        + " n[124]( or n[124])? should have sent it to n3]");
    }

    @Test
    void aRingWithoutARunningMemberFailsOneCheckAndClaimsNoOther() {
        var run = run(rows("", "for: 2s") + "timeline: [{ at: 1s, fault: crash, node: [n1, n2, n3, n4] }]");

        assertThat(run.outcome()).isEqualTo(Verdict.FAILED);
        assertThat(run.invariants())
                .filteredOn(check -> check.status() == Status.FAILED)
                .extracting(InvariantRun::name)
                .containsExactly(Check.RANGES_ARE_HELD.title());
        assertThat(result(run, Check.WRITES_REACH_REPLICAS).status()).isEqualTo(Status.SKIPPED);
        assertThat(result(run, Check.BATCHES_ARE_ATOMIC).status()).isEqualTo(Status.NOT_APPLICABLE);
        assertThat(result(run, Check.REPAIR_UPDATES_REPLICAS).status()).isEqualTo(Status.NOT_APPLICABLE);
    }

    @Test
    void aHigherConvictionThresholdChangesWhenACrashIsDetected() {
        var scenario = SIZES + "timeline: [{ at: 5s, fault: crash, node: n3, restart_after: 20s }]";

        var runs = Stream.of(5, 8, 16)
                .map(phi -> run(scenario.replace("ring_delay: 8s", "ring_delay: 8s, phi_convict_threshold: " + phi)))
                .toList();

        assertThat(runs).extracting(RunResult::outcome).containsOnly(Verdict.PASSED);
        assertThat(runs).extracting(RunResult::traceHash).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.9, 2})
    void aStreamedFileThatChangesItsSizeIsDetected(double factor) {
        UnaryOperator<LocalStore.Command> resize =
                command -> command instanceof StreamStore.Seal seal && seal.sequence() == 1
                        ? new StreamStore.Seal(seal.id(), 1, resized(seal.file(), factor), seal.replyTo())
                        : command;

        var run = run(SIZES + JOIN, parts -> new Doctored(parts, resize, UnaryOperator.identity()));

        assertThat(run.reason()).startsWith("bytes are conserved: n5 has ");
    }

    private static StreamableFile resized(StreamableFile file, double factor) {
        var data = SizedData.of(file.sections(), file.data().pieces().get(0).times(), (long)
                (factor * file.data().bytes()));
        return new StreamableFile(
                file.table(),
                file.sstable(),
                file.sections(),
                file.bytes(),
                file.stored(),
                file.components(),
                data,
                file.identity());
    }

    @Test
    void theSourcesOfAJoinerAreCheckedAmongOtherOperations() {
        var scenario = SIZES.replace("nodes: 4", "nodes: 2").replace("factor: 3", "factor: 2") + """
            timeline:
              - { at: 0s, do: cleanup, node: n1 }
              - { at: 1s, do: bootstrap, node: n3 }
            """;
        UnaryOperator<RangeStreamer.Command> fromTheOther = command -> command instanceof RangeStreamer.Stream stream
                ? new RangeStreamer.Stream(
                        stream.plan(),
                        stream.operation(),
                        stream.transfers().stream()
                                .map(one -> new Transfer(
                                        one.keyspace(),
                                        one.range(),
                                        new NodeId(one.from().value().equals("n1") ? "n2" : "n1"),
                                        one.to()))
                                .toList(),
                        stream.replyTo())
                : command;

        var run = run(scenario, parts -> new Doctored(parts, UnaryOperator.identity(), fromTheOther));

        assertThat(run.reason()).startsWith("bootstrap streams from the displaced replica: n3 streamed ");
    }

    /** Subsystems whose store and streamer receive altered commands. */
    private record Doctored(
            Subsystems well, UnaryOperator<LocalStore.Command> toStore, UnaryOperator<RangeStreamer.Command> toStreamer)
            implements Subsystems {
        private static <M> ActorRef<M> altering(ActorContext<?> node, ActorRef<M> next, UnaryOperator<M> alter) {
            return node.spawnAnonymous(Behaviors.<M>receiveMessage(message -> {
                next.tell(alter.apply(message));
                return Behaviors.same();
            }));
        }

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
            return altering(node, well.spawnStore(node, self), toStore);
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
            return altering(node, well.spawnStreamer(node, self, store, watcher), toStreamer);
        }
    }
}
