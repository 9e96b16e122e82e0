package io.ringsim.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.disk.NoSpaceLeftException;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.sstable.SSTableWriter;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.MemtableLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests when a write is acknowledged or rejected in each sync mode. */
class AcknowledgementTest {
    private static final Duration WINDOW = Duration.ofMillis(5);

    private final ManualIo world = new ManualIo(Randomness.of(1));
    private final SimulatedDisk underneath = SimulatedDisk.empty();
    private final WatchedDisk disk = new WatchedDisk(underneath);
    private final HeldFlushes held = new HeldFlushes(world.io());

    /** An {@code Io} that can hold back flushes, and runs all other tasks normally. */
    private static final class HeldFlushes implements Io {
        private final Io io;
        private final List<Runnable> flushes = new ArrayList<>();
        private boolean holds;

        private HeldFlushes(Io io) {
            this.io = io;
        }

        @Override
        public <T> void run(TaskQueue lane, Task<? extends T> task, Outcome<? super T> then) {
            if (holds && lane == TaskQueue.FLUSH) {
                flushes.add(() -> io.run(lane, task, then));
            } else {
                io.run(lane, task, then);
            }
        }

        @Override
        public <T> void runAfter(Duration delay, TaskQueue lane, Task<? extends T> task, Outcome<? super T> then) {
            io.runAfter(delay, lane, task, then);
        }

        private void release() {
            holds = false;
            flushes.forEach(Runnable::run);
            flushes.clear();
        }
    }

    /** Records the result of one write. */
    private static final class WriteResult implements PendingWrite {
        private int acknowledged;
        private final List<IOException> refused = new ArrayList<>();

        @Override
        public void onAcknowledged() {
            acknowledged++;
        }

        @Override
        public void onRefused(IOException reason) {
            refused.add(reason);
        }

        private boolean isOpen() {
            return acknowledged == 0 && refused.isEmpty();
        }
    }

    static List<SyncMode> synced() {
        return List.of(SyncMode.batch(), new SyncMode.Group(WINDOW));
    }

    private StorageEngine open(EngineSettings settings) throws IOException {
        return StorageEngine.open(
                disk,
                held,
                world,
                Partitioner.MURMUR3,
                List.of(KilledWriter.TABLE),
                settings,
                SSTableWriter.Options.DEFAULT);
    }

    private StorageEngine open(SyncMode mode) throws IOException {
        return open(EngineSettings.simulated().withSync(mode));
    }

    private StorageEngine reopen(SimulatedDisk afterCrash, SyncMode mode) throws IOException {
        world.forget();
        return StorageEngine.open(
                afterCrash,
                world.io(),
                world,
                Partitioner.MURMUR3,
                List.of(KilledWriter.TABLE),
                EngineSettings.simulated().withSync(mode),
                SSTableWriter.Options.DEFAULT);
    }

    private static WriteResult write(StorageEngine engine, long id) {
        var reported = new WriteResult();
        engine.apply(KilledWriter.mutation(id), reported);
        return reported;
    }

    private static boolean isThere(StorageEngine engine, long id) throws IOException {
        var query = PartitionQuery.all(KilledWriter.TABLE.id(), KilledWriter.key(id));
        return engine.table(KilledWriter.TABLE.id())
                .read(query, Tracing.NONE)
                .rows()
                .contains(KilledWriter.row("a", id));
    }

    @ParameterizedTest
    @MethodSource("synced")
    void batchAndGroupModesAcknowledgeAfterTheFsync(SyncMode mode) throws Exception {
        var engine = open(mode);
        int before = disk.logForces();

        var reported = new ArrayList<WriteResult>();
        for (int i = 0; i < 10; i++) {
            reported.add(write(engine, i));
        }

        assertThat(reported).allMatch(WriteResult::isOpen);
        assertThat(disk.logForces()).isEqualTo(before);
        for (int step = 0; reported.stream().anyMatch(WriteResult::isOpen) && step < 100; step++) {
            int forces = disk.logForces();
            world.pass(Duration.ofMillis(1));
            assertThat(forces > before
                            || disk.logForces() > before
                            || reported.stream().allMatch(WriteResult::isOpen))
                    .as("nothing is acknowledged before an fsync")
                    .isTrue();
        }
        assertThat(reported).allMatch(each -> each.acknowledged == 1 && each.refused.isEmpty());
        assertThat(disk.logForces()).as("the writes share an fsync").isEqualTo(before + 1);
    }

    @Test
    void groupModeWaitsForItsWindowSoThatWritesShareAnFsync() throws Exception {
        var engine = open(new SyncMode.Group(WINDOW));
        int before = disk.logForces();

        var first = write(engine, 1);
        world.pass(WINDOW.minusMillis(1));
        var second = write(engine, 2);
        assertThat(first.isOpen() && second.isOpen()).isTrue();
        world.pass(Duration.ofMillis(1));

        assertThat(first.acknowledged + second.acknowledged).isEqualTo(2);
        assertThat(disk.logForces()).isEqualTo(before + 1);
    }

    @ParameterizedTest
    @MethodSource("synced")
    void acknowledgedWritesSurviveAPowerLoss(SyncMode mode) throws Exception {
        var engine = open(mode);
        var reported = write(engine, 1);
        world.pass(WINDOW);
        assertThat(reported.acknowledged).isOne();

        var reopened = reopen(underneath.crash(Randomness.of(7)), mode);

        assertThat(isThere(reopened, 1)).isTrue();
    }

    /** Returns each sync mode, with and without an overdue fsync, a full disk and a range read. */
    static List<Arguments> readsOfUnacknowledgedWrites() {
        var cases = new ArrayList<Arguments>();
        for (var mode : List.of(SyncMode.batch(), new SyncMode.Group(WINDOW), new SyncMode.Periodic(WINDOW))) {
            for (int bits = 0; bits < 8; bits++) {
                cases.add(Arguments.of(mode, (bits & 1) != 0, (bits & 2) != 0, (bits & 4) != 0));
            }
        }
        return cases;
    }

    @ParameterizedTest
    @MethodSource("readsOfUnacknowledgedWrites")
    void aReadFindsAWriteOnlyIfItSurvivesTheEndOfTheProcess(
            SyncMode mode, boolean isSyncOverdue, boolean isDiskFull, boolean isRangeRead) throws Exception {
        var engine = open(mode);
        if (isSyncOverdue) {
            world.forget();
            world.pass(WINDOW.multipliedBy(2));
        }
        if (isDiskFull) {
            underneath.faults().noSpaceFrom(underneath.operations());
        }
        write(engine, 1);

        boolean wasFound = findsAnyRow(engine, isRangeRead);
        underneath.faults().clearNoSpace();
        var reopened = reopen(underneath.restart(), mode);

        assertThat(wasFound).isEqualTo(!isDiskFull).isEqualTo(isThere(reopened, 1));
    }

    private static boolean findsAnyRow(StorageEngine engine, boolean isRangeRead) throws IOException {
        var table = KilledWriter.TABLE.id();
        try {
            var partitions = isRangeRead
                    ? engine.read(RangeQuery.all(table, Partitioner.MURMUR3, 10), Tracing.NONE)
                            .partitions()
                    : List.of(engine.read(PartitionQuery.all(table, KilledWriter.key(1)), Tracing.NONE));
            return partitions.stream().anyMatch(partition -> !partition.rows().isEmpty());
        } catch (NoSpaceLeftException cannotSync) {
            return false;
        }
    }

    @Test
    void periodicModeAcknowledgesAfterTheWriteToTheOperatingSystem() throws Exception {
        var period = Duration.ofSeconds(1);
        var engine = open(new SyncMode.Periodic(period));
        int forces = disk.logForces();
        long written = disk.logBytes();

        var reported = write(engine, 1);

        assertThat(reported.acknowledged).isOne();
        assertThat(disk.logForces()).isEqualTo(forces);
        assertThat(disk.logBytes()).isGreaterThan(written);
        world.pass(period);
        assertThat(disk.logForces()).isEqualTo(forces + 1);
    }

    @ParameterizedTest
    @MethodSource("synced")
    void aFailedFsyncRejectsTheWriteAndAllLaterWrites(SyncMode mode) throws Exception {
        var engine = open(mode);
        var safe = write(engine, 1);
        world.pass(WINDOW);
        assertThat(safe.acknowledged).isOne();

        disk.failForces();
        var unsafe = List.of(write(engine, 2), write(engine, 3));
        world.pass(WINDOW);
        var later = write(engine, 4);
        world.pass(WINDOW);

        assertThat(unsafe).allSatisfy(reported -> {
            assertThat(reported.acknowledged).isZero();
            assertThat(reported.refused)
                    .singleElement()
                    .satisfies(reason -> assertThat(reason).hasMessageContaining("input/output error"));
        });
        assertThat(later.acknowledged).isZero();
        assertThat(later.refused)
                .singleElement()
                .satisfies(reason -> assertThat(reason).hasMessageContaining("rejects writes because an fsync failed"));
        assertThat(isThere(engine, 1)).as("reads still succeed").isTrue();
        assertThatThrownBy(() -> engine.applyAndWait(KilledWriter.mutation(5)))
                .hasMessageContaining("rejects writes because an fsync failed");
    }

    @Test
    void aWriteAfterPostponedFsyncsIsAcknowledgedAndSyncedAtTheUsualTimes() throws Exception {
        var engine = open(new SyncMode.Periodic(Duration.ofSeconds(10)));
        engine.setIdleGate(postponedForEver -> {});
        world.pass(Duration.ofSeconds(97));
        int forces = disk.logForces();

        var reported = write(engine, 1);

        assertThat(reported.acknowledged).isOne();
        world.pass(Duration.ofMillis(2_900));
        assertThat(disk.logForces()).isEqualTo(forces);
        world.pass(Duration.ofMillis(200));
        assertThat(disk.logForces()).isEqualTo(forces + 1);
    }

    @Test
    void periodicModeRejectsWritesAfterAFailedFsync() throws Exception {
        var engine = open(new SyncMode.Periodic(Duration.ofSeconds(1)));
        disk.failForces();
        assertThat(write(engine, 1).acknowledged).isOne();

        world.pass(Duration.ofSeconds(1));
        var later = write(engine, 2);

        assertThat(later.acknowledged).isZero();
        assertThat(later.refused).hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("synced")
    void writesWaitForMemtableMemoryAndThenResume(SyncMode mode) throws Exception {
        var engine = open(EngineSettings.simulated()
                .withSync(mode)
                .withMemtables(new MemtableLimits(4_000, 1_000, Duration.ofHours(1)))
                .withMemory(10_000));
        held.holds = true;

        var reported = new ArrayList<WriteResult>();
        for (int i = 0; i < 100; i++) {
            reported.add(write(engine, i));
            world.pass(Duration.ofMillis(10));
        }

        assertThat(held.flushes).isNotEmpty();
        assertThat(reported.stream().filter(WriteResult::isOpen)).hasSizeGreaterThan(50);
        assertThat(reported).allMatch(each -> each.refused.isEmpty());
        held.release();
        world.pass(Duration.ofSeconds(10));
        assertThat(reported).allMatch(each -> each.acknowledged == 1 && each.refused.isEmpty());
        for (int i = 0; i < 100; i++) {
            assertThat(isThere(engine, i)).as("write %d", i).isTrue();
        }
    }

    @Test
    void waitingWritesAreRejectedWhenTheStoreStops() throws Exception {
        var engine = open(EngineSettings.simulated()
                .withSync(SyncMode.batch())
                .withMemtables(new MemtableLimits(4_000, 1_000, Duration.ofHours(1)))
                .withMemory(10_000));
        held.holds = true;
        var reported = new ArrayList<WriteResult>();
        for (int i = 0; i < 30; i++) {
            reported.add(write(engine, i));
            world.pass(Duration.ofMillis(1));
        }

        engine.close();

        assertThat(reported).noneMatch(WriteResult::isOpen);
        assertThat(reported.get(29).refused)
                .singleElement()
                .satisfies(reason -> assertThat(reason).hasMessageContaining("stopped"));
    }
}
