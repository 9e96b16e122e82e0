package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.RangeQuery;
import io.ringsim.explain.HistoryRecorder;
import io.ringsim.explain.KeyHistory;
import io.ringsim.file.ScenarioReader;
import io.ringsim.hardware.DiskObserver;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RunningRing;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.scenario.Scenario;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.ReceiveId;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.memtable.Memtable;
import io.ringsim.storage.sized.SizedStore;
import io.ringsim.storage.table.TableObserver;
import io.ringsim.storage.table.TableStore;
import io.ringsim.verdict.Check;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the checks of {@code mix.statements} with planted bugs. */
@Tag("full")
class StatementWorkloadTest {

    private static final Scenario SCENARIO =
            ScenarioReader.read(Source.of("statements.yaml", """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 1, num_tokens: 1 } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 1 }, tables: { orders: { rows: 1, row: 9B } } }
        workload: { clients: 1, rate: 8/s, mix: { writes: 100%, statements: 100% }, keys: { count: 1 }, for: 40s }
        """), Path.of("."), List.of(), new Problems());

    static final Set<Bug> BUGS = EnumSet.range(Bug.IGNORES_TTLS, Bug.LOSES_INCREMENTS);

    private static RingRunner runner(Bug bug) {
        return new RingRunner(parts -> new BuggySubsystems(bug, parts));
    }

    @Test
    void aCorrectNodePasses() {
        var run = new RingRunner().run(SCENARIO, 1, RunListener.SILENT);

        assertThat(run.reason()).isEmpty();
        assertThat(run.invariants())
                .anyMatch(check -> check.name().equals(Check.INDEXES_ARE_COMPLETE.title()) && check.examined() > 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        IGNORES_TTLS              | must be null .* TTL \\d+
        EXPIRES_EARLY             | must be \\d .* TTL \\d+
        IGNORES_RANGE_TOMBSTONES  | must be null .* AND id >= \\d
        FINDS_NOTHING_IN_AN_INDEX | row item\\d/\\w+ is missing
        LOSES_INCREMENTS          | increments had been acknowledged
        """)
    void aWrongResultFailsTheRun(Bug bug, String failure) {
        assertThat(runner(bug).run(SCENARIO, 1, RunListener.SILENT).reason())
                .startsWith(Check.READS_ARE_CONSISTENT.title())
                .containsPattern(failure);
    }

    @Test
    void aFailureNamesAKeyWhoseHistoryCanBeExplained() {
        var run = runner(Bug.IGNORES_TTLS).run(SCENARIO, 1, RunListener.SILENT);
        var recorder = new HistoryRecorder(run, "", "");

        var replay = runner(Bug.IGNORES_TTLS).run(SCENARIO, 1, recorder);

        assertThat(replay.traceHash()).isEqualTo(run.traceHash());
        assertThat(recorder.history(replay).events())
                .anyMatch(event -> event.event() == KeyHistory.Kind.REQUESTED
                        && event.value().contains(" TTL "))
                .anyMatch(event ->
                        event.event() == KeyHistory.Kind.LOGGED && event.value().contains(".color="))
                .anyMatch(event -> event.event() == KeyHistory.Kind.FAILED);
    }

    @Test
    void aRowThatIsMissingFromAnIndexFailsTheRunWithoutAQuery() {
        var stores = new ArrayList<TableStore>();
        var listener = new RunListener() {
            @Override
            public void onEvent(RunEvent event) {}

            @Override
            public void onRing(RingInspector ring) {
                ring.observeDisks(engineObserver(engine -> engine.tables().observe(stores::add)));
                Runnable plant = () -> stores.stream()
                        .filter(store -> !store.table().indexed().isEmpty())
                        .forEach(StatementWorkloadTest::copyWithoutIndexing);
                ((RunningRing) ring)
                        .simulation()
                        .events()
                        .schedule(Duration.ofMillis(29_999).toNanos(), plant);
            }
        };

        assertThat(new RingRunner().run(SCENARIO, 1, listener).reason())
                .startsWith("indexes list every row: n1 has a value of ")
                .contains("key copy of shop.indexed");
    }

    /** Copies all rows to another key, directly into the memtable. No message can make a store do that. */
    private static void copyWithoutIndexing(TableStore store) {
        try {
            var view = TableStore.class.getDeclaredMethod("view");
            view.setAccessible(true);
            var memtables = view.getReturnType().getDeclaredMethod("memtables");
            memtables.setAccessible(true);
            var memtable = (Memtable) ((List<?>) memtables.invoke(view.invoke(store))).get(0);
            var copy = Key.of(Partitioner.MURMUR3, Bytes.utf8("copy"));
            for (var found : store.read(RangeQuery.all(store.table().id(), Partitioner.MURMUR3, 100), Tracing.NONE)
                    .partitions()) {
                memtable.put(Partition.of(copy, found.rows()).withStatic(found.staticRow()), TableObserver.NONE);
            }
        } catch (ReflectiveOperationException | IOException failed) {
            throw new AssertionError(failed);
        }
    }

    private static DiskObserver engineObserver(Consumer<StorageEngine> onOpened) {
        return new DiskObserver() {
            @Override
            public void onOpened(NodeId node, StorageEngine engine, SimulatedDisk disk) {
                onOpened.accept(engine);
            }

            @Override
            public void onLoaded(NodeId node, SizedStore store) {}

            @Override
            public void onResized(NodeId node, SizedStore store, Optional<ReceiveId> received) {}

            @Override
            public void onCrashed(NodeId node) {}

            @Override
            public void onErased(NodeId node) {}
        };
    }
}
