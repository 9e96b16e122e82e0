package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.check.exemption.Rule;
import io.ringsim.data.Bytes;
import io.ringsim.data.Deletion;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.network.Network;
import io.ringsim.node.ExposedState;
import io.ringsim.node.Subsystems;
import io.ringsim.probe.Probe;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Membership;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.Snapshots;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.ViolationKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plants losses of data just inside and just outside the rules that excuse them. */
class PlantedLossesTest {
    private static final String RING = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: %d, num_tokens: 1, tokens: even } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: %d }, tables: { t: { rows: 10, row: 20B } } }
        model: { commitlog_sync: periodic(10s) }
        """;

    /** n4 coordinates all writes, and n3 gets neither them nor their hints until n4 has left. */
    private static final String HINTS = RING.formatted(4, 3) + """
        workload: { clients: 2, rate: 5/s, mix: { writes: 100% }, keys: { count: 20 }, coordinators: [n4], requests: 50, equal_timestamps: 1%, clock_skew: 2s }
        timeline:
          - { at: 0s, fault: loss, message: MUTATION, to: n3, for: 2m }
        """;

    private static final String DECOMMISSION = "  - { at: 30s, do: decommission, node: n4 }\n";

    private static final String STEPS = """
        timeline:
          - { at: 1s, do: create, table: items, node: n1 }
          - { at: 21s, do: write, table: items, node: n1, rows: 20 }
        """;

    private static final String COUNTER = RING.formatted(1, 1) + """
        workload: { clients: 1, rate: 1/s, mix: { adds: 100% }, keys: { count: 1 }, for: 1m, equal_timestamps: 1%, clock_skew: 2s }
        timeline:
          - { at: 37s, fault: crash, node: n1, restart_after: 2s }
        """;

    /** At 12 s, each node regains a range. A rewrite of its old copy would take about 10 s. */
    private static final String REGAINED = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1, tokens: even } } }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 3 }
            tables: { t: { rows: 2, row: 20B }, archive: { data_per_node: 100MiB } }
        model: { compaction_throughput: 10MiB/s, storage: { gc_grace: 10s } }
        workload: { clients: 1, rate: 2/s, mix: { writes: 100%% }, keys: { count: 10 }, consistency: %s, for: %s }
        timeline:
          - { at: 1s, do: alter, node: n1, replication_factor: 2 }
          - { at: 12s, do: alter, node: n1, replication_factor: 3 }
          - { at: 45s, do: repair, node: all, primary_range: true }
        """;

    /** Node subsystems whose store is wrapped. */
    private record WithStore(Subsystems well, StoreBug bug) implements Subsystems {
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
            return bug.wrap(node, well.spawnStore(node, self));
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
            return well.spawnStreamer(node, self, store, watcher);
        }
    }

    private interface StoreBug {
        ActorRef<LocalStore.Command> wrap(ActorContext<?> node, ActorRef<LocalStore.Command> store);
    }

    private static RunResult run(String text, UnaryOperator<Subsystems> bug) {
        var expecting = List.of("expect=[{ documented_data_loss: true }]");
        var scenario = ScenarioReader.read(Source.of("test.yaml", text), Path.of("."), expecting, new Problems());
        return new RingRunner(bug).run(scenario, scenario.seed(), RunListener.SILENT);
    }

    private static RunResult run(String text) {
        return run(text, UnaryOperator.identity());
    }

    private static List<CheckResult.Tolerated> tolerated(RunResult run, Check check) {
        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        return run.invariants().stream()
                .filter(each -> each.name().equals(check.title()))
                .flatMap(each -> each.tolerated().stream())
                .toList();
    }

    private static void assertExcused(RunResult run, Check check, Rule rule) {
        assertThat(tolerated(run, check))
                .isNotEmpty()
                .allMatch(anomaly -> anomaly.reason().endsWith("[" + rule + "]"));
    }

    private static void assertFails(RunResult run, ViolationKind... kinds) {
        assertThat(run.outcome()).isEqualTo(RunResult.Verdict.FAILED);
        assertThat(run.failure().orElseThrow().kind()).as(run.reason()).isIn((Object[]) kinds);
    }

    @Test
    void aDecommissionDuringAFaultMustNotLoseHints() {
        assertThat(tolerated(run(HINTS + DECOMMISSION), Check.WRITES_REACH_REPLICAS))
                .isEmpty();
        assertFails(
                run(HINTS + DECOMMISSION, well -> new BuggySubsystems(Bug.DROPS_TRANSFERRED_HINTS, well)),
                ViolationKind.WRITE_NOT_DELIVERED);
    }

    @Test
    void hintsThatTheNetworkLosesDuringADecommissionAreTransferredAgain() {
        var run = run(HINTS + DECOMMISSION
                + "  - { at: 30s, fault: loss, message: HINT, to: n1, for: 2m }\n"
                + "  - { at: 100s, fault: crash, node: n4 }\n");

        assertThat(tolerated(run, Check.WRITES_REACH_REPLICAS)).isEmpty();
        assertThat(run.probes()).containsKey(Probe.HINT_TRANSFER_REPEATED.toString());
    }

    @Test
    void hintsOnACoordinatorThatStaysDownAreExcused() {
        var run = run(HINTS + "  - { at: 40s, fault: crash, node: n4 }\n");

        assertExcused(run, Check.WRITES_REACH_REPLICAS, Rule.STRANDED_HINT);
    }

    @Test
    void aPowerLossExcusesTheRowsOfAStepThatItDestroyed() {
        var run = run(RING.formatted(1, 1) + STEPS + "  - { at: 22s, fault: crash, node: n1, restart_after: 2s }\n");

        assertExcused(run, Check.READS_ARE_CONSISTENT, Rule.UNSYNCED_WRITE);
    }

    @Test
    void aPowerLossDoesNotExcuseARowOfAStepThatWasNeverStored() {
        var scenario = RING.formatted(2, 1) + STEPS + "  - { at: 22s, fault: crash, node: n2, restart_after: 2s }\n";
        var skipped = new AtomicBoolean();
        StoreBug skipsOneWrite = (node, store) -> node.spawnAnonymous(Behaviors.receiveMessage(command -> {
            if (command instanceof LocalStore.Apply apply
                    && apply.mutation().keyspace().equals("shop")
                    && !skipped.getAndSet(true)) {
                apply.replyTo().tell(new LocalStore.Applied());
            } else {
                store.tell(command);
            }
            return Behaviors.same();
        }));

        assertExcused(run(scenario), Check.READS_ARE_CONSISTENT, Rule.UNSYNCED_WRITE);
        var run = run(scenario, well -> new WithStore(well, skipsOneWrite));
        assertFails(run, ViolationKind.WRITE_NOT_DELIVERED);
        assertThat(run.invariants())
                .anyMatch(check -> check.name().equals(Check.READS_ARE_CONSISTENT.title()) && check.failsRun());
    }

    @Tag("full")
    @Test
    void aPowerLossExcusesOnlyTheIncrementsThatWereNotFsynced() {
        var starts = new AtomicInteger();
        StoreBug forgetsTheCounter = (node, store) -> {
            if (starts.incrementAndGet() > 1) {
                var row = Row.deleted(Bytes.utf8("counter"), new Deletion(Long.MAX_VALUE - 1, Integer.MAX_VALUE));
                var partition = Partition.of(Key.of(Partitioner.MURMUR3, Bytes.utf8("number")), row);
                store.tell(new LocalStore.Apply(
                        Mutation.of(new TableId("shop", "t"), partition),
                        node.getSystem().ignoreRef()));
            }
            return store;
        };

        // A read fsyncs the writes to its key, so only some seeds have an increment that is not fsynced.
        var scenario = IntStream.rangeClosed(1, 50)
                .mapToObj(seed -> COUNTER + "seed: " + seed)
                .filter(text -> run(text).dataLoss().isPresent())
                .findFirst()
                .orElseThrow();

        assertThat(tolerated(run(scenario), Check.WRITES_ARE_DURABLE))
                .filteredOn(anomaly -> anomaly.kind().equals(Optional.of(ViolationKind.LOST_WRITE)))
                .isNotEmpty()
                .allMatch(loss -> loss.anomaly().contains("[" + Rule.UNSYNCED_WRITE + "]"));
        assertFails(run(scenario, well -> new WithStore(well, forgetsTheCounter)), ViolationKind.INCREMENT_MISSED);
    }

    @Test
    void anAlterExcusesNoFailedRequest() {
        var atAll = REGAINED.formatted("ALL", "40s");
        assertThat(tolerated(run(atAll), Check.REQUESTS_SUCCEED)).isEmpty();

        var afterwards = runWithSuspension(atAll, Duration.ofSeconds(35));
        var duringTheAlter = runWithSuspension(REGAINED.formatted("ALL", "17s"), Duration.ofSeconds(13));

        for (var run : List.of(afterwards, duringTheAlter)) {
            assertThat(run.invariants())
                    .anyMatch(check -> check.name().equals(Check.REQUESTS_SUCCEED.title()) && check.failsRun());
        }
    }

    /** Makes the first node suspend all ranges without a reason. */
    private static RunResult runWithSuspension(String scenario, Duration at) {
        var token = Key.of(Partitioner.MURMUR3, Bytes.utf8("any")).token();
        var all = List.of(new KeyspaceRanges("shop", List.of(new TokenRange(token, token))));
        var isPlanted = new AtomicBoolean();
        StoreBug suspends = (node, store) -> {
            if (!isPlanted.getAndSet(true)) {
                node.scheduleOnce(
                        at,
                        store,
                        new Maintenance.SetAside(all, node.getSystem().ignoreRef()));
            }
            return store;
        };
        return run(scenario, well -> new WithStore(well, suspends));
    }

    private static RunResult runWith(String scenario, StoreBug bug) {
        return run(scenario, well -> new WithStore(well, bug));
    }

    /** Returns a bug that changes the commands of every store. */
    private static StoreBug changing(UnaryOperator<LocalStore.Command> change) {
        return (node, store) -> node.spawnAnonymous(Behaviors.receiveMessage(command -> {
            store.tell(change.apply(command));
            return Behaviors.same();
        }));
    }

    @Test
    void aCleanupThatDeletesNothingFailsEvenRightAfterAJoin() {
        var scenario = RING.formatted(3, 2) + """
                timeline:
                  - { at: 1s, do: bootstrap, node: n4 }
                  - { after: previous, do: cleanup, node: all }
                """;
        var bug = changing(command -> command instanceof Maintenance.Cleanup cleanup
                ? new Maintenance.Cleanup(List.of(), cleanup.replyTo())
                : command);

        assertThat(tolerated(run(scenario), Check.ONLY_REPLICAS_HOLD_DATA)).isEmpty();
        assertFails(runWith(scenario, bug), ViolationKind.FOREIGN_DATA);
    }

    @Test
    void aLoadedSnapshotMustBringItsRowsBack() {
        var scenario = RING.formatted(1, 1) + STEPS + """
                  - { at: 25s, do: snapshot, node: n1, tag: backup }
                  - { at: 30s, do: truncate, table: items, node: n1 }
                  - { at: 35s, do: load-snapshot, node: n1, tag: backup }
                  - { at: 40s, do: read, table: items, node: n1 }
                """;
        var bug = changing(command -> command instanceof Snapshots.Import load
                ? new Snapshots.Import(load.plan(), load.self(), load.snapshot(), List.of(), load.replyTo())
                : command);

        assertExcused(run(scenario), Check.READS_ARE_CONSISTENT, Rule.RESTORED_SNAPSHOT);
        assertFails(runWith(scenario, bug), ViolationKind.STALE_READ, ViolationKind.LOST_WRITE);
    }
}
