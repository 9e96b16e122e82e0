package io.ringsim.storage.engine;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.Bytes;
import io.ringsim.data.Candidates;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Slice;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.commitlog.CommitLogSettings;
import io.ringsim.storage.disk.PowerLostException;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.sstable.SSTableWriter;
import io.ringsim.storage.table.CompactionSettings;
import io.ringsim.storage.table.FlushReason;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.MemtableLimits;
import io.ringsim.storage.table.RangeScan;
import io.ringsim.storage.table.SizeTiered;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Executes one random history against an engine and its model. */
final class HistoryRun {
    private static final int MOST_DOUBTS = 8;

    private final long seed;
    private final List<TableMetadata> schema;
    private final SortedMap<TableId, TableMetadata> byId = new TreeMap<>();
    private final ManualIo world;
    private final ModelStore model;

    private final List<Mutation> unanswered = new ArrayList<>();
    private SimulatedDisk disk = SimulatedDisk.empty();
    private StorageEngine engine;
    private long powerLossAt = Long.MAX_VALUE;
    private long powerLossSeed;

    HistoryRun(long seed, List<TableMetadata> schema) {
        this.seed = seed;
        this.schema = schema;
        schema.forEach(table -> byId.put(table.id(), table));
        this.world = new ManualIo(Randomness.of(seed).fork("world"));
        this.model = new ModelStore(byId);
        try {
            engine = open();
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private StorageEngine open() throws IOException {
        return StorageEngine.open(
                disk, world.io(), world, Partitioner.MURMUR3, schema, settings(seed), SSTableWriter.Options.DEFAULT);
    }

    private long now() {
        return world.instant().getEpochSecond();
    }

    void take(HistoryStep step) throws IOException {
        try {
            doStep(step);
        } catch (PowerLostException lost) {
            recover();
        }
        if (disk.operations() >= powerLossAt) {
            recover();
        }
        if (engine.log().durablePosition().equals(engine.log().appendedPosition())) {
            model.markDurable();
        }
    }

    private void doStep(HistoryStep step) throws IOException {
        if (step instanceof HistoryStep.Write write) {
            write(write.mutation());
        } else if (step instanceof HistoryStep.Read read) {
            read(read.query());
        } else if (step instanceof HistoryStep.Scan scan) {
            scan(scan.pageSize());
        } else if (step instanceof HistoryStep.Work work) {
            for (int i = 0; i < work.tasks() && world.step(); i++) {}
        } else if (step instanceof HistoryStep.Pass pass) {
            world.pass(Duration.ofMillis(pass.millis()));
        } else if (step instanceof HistoryStep.Flush flush) {
            engine.table(schema.get(flush.table()).id()).flush(FlushReason.USER_FORCED, new Ignored());
        } else if (step instanceof HistoryStep.Compact compact) {
            engine.table(schema.get(compact.table()).id()).compactAll(new Ignored());
        } else if (step instanceof HistoryStep.PowerLoss loss) {
            powerLossSeed = loss.seed();
            planPowerLoss(loss.operations());
        } else if (step instanceof HistoryStep.Kill) {
            world.forget();
            restart();
        } else if (step instanceof HistoryStep.CloseAndOpen close) {
            closeAndOpen(close.drained());
        } else if (step instanceof HistoryStep.DiskFull full) {
            disk.faults().noSpaceFrom(disk.operations() + full.operations());
        } else if (step instanceof HistoryStep.SpaceAgain) {
            disk.faults().clearNoSpace();
            world.pass(Duration.ofSeconds(2));
        }
    }

    private void planPowerLoss(int operations) {
        powerLossAt = disk.operations() + operations;
        disk.faults().failAt(powerLossAt);
    }

    private void write(Mutation mutation) {
        if (model.doubts(mutation.key()) >= MOST_DOUBTS) {
            world.pass(Duration.ofSeconds(1));
        }
        if (model.doubts(mutation.key()) >= MOST_DOUBTS) {
            return; // The disk is full, or power was lost.
        }
        unanswered.add(mutation);
        model.open(mutation);
        var before = engine;
        engine.apply(mutation, new PendingWrite() {
            @Override
            public void onAcknowledged() {
                if (engine == before && unanswered.remove(mutation)) {
                    model.acknowledged(mutation);
                }
            }

            @Override
            public void onRefused(IOException reason) {}
        });
    }

    /** Restarts after a power loss. Power may be lost again during recovery. */
    private void recover() throws IOException {
        var random = Randomness.of(powerLossSeed);
        world.forget();
        if (Math.floorMod(seed, 3) == 2) {
            model.powerLost();
        }
        disk.faults().clearNoSpace();
        while (true) {
            disk = disk.crash(random);
            powerLossAt = Long.MAX_VALUE;
            if (random.withProbability(0.3)) {
                planPowerLoss(random.nextInt(40));
            }
            try {
                reopen();
                return;
            } catch (PowerLostException again) {
                world.forget();
            }
        }
    }

    private void restart() throws IOException {
        disk.faults().clearNoSpace();
        disk = disk.restart();
        powerLossAt = Long.MAX_VALUE;
        reopen();
    }

    private void reopen() throws IOException {
        engine = open();
        settle();
    }

    private void closeAndOpen(boolean drained) throws IOException {
        if (drained) {
            disk.faults().clearNoSpace();
            engine.tables().flush(FlushReason.USER_FORCED, new Ignored());
            world.settle();
            if (disk.operations() >= powerLossAt) {
                return;
            }
        }
        engine.close();
        world.forget();
        restart();
        if (drained) {
            assertThat(engine.replayReport().replayed()).isZero();
        }
    }

    /** After a restart, determines which writes with an unknown outcome survived. */
    private void settle() throws IOException {
        unanswered.clear();
        for (var key : model.keys()) {
            var read = new LinkedHashMap<TableId, List<ModelStore.Seen>>();
            for (var table : schema) {
                var partition = engine.table(table.id()).read(PartitionQuery.all(table.id(), key), Tracing.NONE);
                read.put(table.id(), ModelStore.seen(partition, table, Slice.ALL, now()));
            }
            var possible = model.possible(schema.get(0).id(), key, Slice.ALL, now());
            if (!model.settle(key, read, now())) {
                throw new AssertionError("after a restart " + key + " holds " + read
                        + ", which no choice of unacknowledged writes explains; the first table may hold "
                        + possible);
            }
        }
    }

    private void read(PartitionQuery query) throws IOException {
        var table = requireNonNull(byId.get(query.table()));
        var partition = engine.table(table.id()).read(query, Tracing.NONE);
        var seen = seen(partition, query);
        var possible = new ArrayList<List<ModelStore.Seen>>();
        for (var each : model.possible(table.id(), query.key(), cover(query), now())) {
            possible.add(asked(each, query));
        }
        assertThat(possible).as("%s read %s", query, seen).contains(seen);
    }

    private static Slice cover(PartitionQuery query) {
        return query.slices().get(0);
    }

    private List<ModelStore.Seen> seen(Partition partition, PartitionQuery query) {
        return asked(ModelStore.seen(partition, requireNonNull(byId.get(query.table())), Slice.ALL, now()), query);
    }

    /** Applies the query's columns and limit to a possible result. */
    private static List<ModelStore.Seen> asked(List<ModelStore.Seen> rows, PartitionQuery query) {
        var cut = new ArrayList<ModelStore.Seen>();
        for (var row : rows) {
            if (query.columns().isEmpty()) {
                cut.add(row);
            } else {
                var cells = new LinkedHashMap<>(row.cells());
                cells.keySet().retainAll(query.columns());
                if (!cells.isEmpty()) {
                    cut.add(new ModelStore.Seen(
                            row.clustering(), false, cells)); // The query does not return the row's liveness.
                }
            }
        }
        if (cut.size() <= query.limit()) {
            return cut;
        }
        return query.reversed() ? cut.subList(cut.size() - query.limit(), cut.size()) : cut.subList(0, query.limit());
    }

    /** Pages through a whole table, and checks that all required keys appear in order with the expected content. */
    private void scan(int pageSize) throws IOException {
        for (var table : schema) {
            var minimum = Partitioner.MURMUR3.minimum();
            var scan = RangeScan.of(new TokenRange(minimum, minimum), pageSize);
            var found = new TreeMap<Key, List<ModelStore.Seen>>();
            while (true) {
                var page = engine.table(table.id()).scan(scan);
                for (var partition : page) {
                    assertThat(found.isEmpty() || found.lastKey().compareTo(partition.key()) < 0)
                            .isTrue();
                    found.put(partition.key(), ModelStore.seen(partition, table, Slice.ALL, now()));
                }
                if (page.size() < pageSize) {
                    break;
                }
                scan = scan.nextPageAfter(page.get(page.size() - 1).key());
            }
            for (Key key : model.keys()) {
                assertThat(model.possible(table.id(), key, Slice.ALL, now()))
                        .contains(found.getOrDefault(key, List.of()));
            }
            assertThat(pages(table, RangeQuery.all(table.id(), Partitioner.MURMUR3, 2 * pageSize)))
                    .isEqualTo(withRows(found));
            if (!table.indexed().isEmpty()) {
                lookUp(table, found);
            }
        }
    }

    private static SortedMap<Key, List<ModelStore.Seen>> withRows(SortedMap<Key, List<ModelStore.Seen>> found) {
        var withRows = new TreeMap<>(found);
        withRows.values().removeIf(List::isEmpty);
        return withRows;
    }

    /** Returns the live rows of a table, read in pages of the given size. */
    private SortedMap<Key, List<ModelStore.Seen>> pages(TableMetadata table, RangeQuery first) throws IOException {
        var found = new TreeMap<Key, List<ModelStore.Seen>>();
        var next = Optional.of(first);
        while (next.isPresent()) {
            var query = next.get();
            var page = engine.read(query, Tracing.NONE);
            for (var partition : page.partitions()) {
                var rows = ModelStore.seen(partition, table, Slice.ALL, now());
                if (!rows.isEmpty()) {
                    found.computeIfAbsent(partition.key(), any -> new ArrayList<>())
                            .addAll(rows);
                }
            }
            next = page.end().map(query::resumeAfter);
        }
        return found;
    }

    /** Checks that an indexed read returns each partition that has the value, with the same rows as a scan. */
    private void lookUp(TableMetadata table, SortedMap<Key, List<ModelStore.Seen>> found) throws IOException {
        var index = table.indexed().get(0);
        for (int i = 0; i < 4; i++) {
            var value = Bytes.utf8("v" + i);
            var lookup = new Candidates.Indexed(index, index.term(List.of(value)));
            var indexed = pages(
                    table,
                    RangeQuery.all(table.id(), Partitioner.MURMUR3, 1 + i).withCandidates(lookup));
            var scanned = new TreeMap<>(found);
            for (var partitions : List.of(indexed, scanned)) {
                partitions
                        .values()
                        .removeIf(rows -> rows.stream()
                                .noneMatch(
                                        row -> Objects.equals(value, row.cells().get(index.column()))));
            }
            assertThat(indexed).as("partitions with %s", value).isEqualTo(scanned);
        }
    }

    private static EngineSettings settings(long seed) {
        var sync = switch (Math.floorMod(seed, 3)) {
            case 0 -> SyncMode.batch();
            case 1 -> new SyncMode.Group(Duration.ofMillis(5));
            default -> new SyncMode.Periodic(Duration.ofMillis(500));
        };
        return EngineSettings.simulated()
                .withSync(sync)
                .withCommitLog(
                        CommitLogSettings.simulated().withSegmentSize(16 << 10).withTotalSpace(64 << 10))
                .withMemtables(new MemtableLimits(seed % 7 == 0 ? 3_000 : 20_000, 100, Duration.ofSeconds(5)))
                .withCompaction(new CompactionSettings(
                        new SizeTiered(2 + Math.floorMod(seed, 3), 8, 0.5, 1.5, 50 << 20), true, 10 << 20))
                .withMemory(30_000);
    }

    private static final class Ignored implements Io.Outcome<Long> {
        @Override
        public void succeeded(Long result) {}

        @Override
        public void failed(IOException reason) {}
    }
}
