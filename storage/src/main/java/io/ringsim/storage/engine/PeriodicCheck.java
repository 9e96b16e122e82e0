package io.ringsim.storage.engine;

import io.ringsim.storage.disk.Reserve;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.TableContext;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The housekeeping that a {@link StorageEngine} runs once a second on the commit log queue. It records the synced
 * position of the log, drops fully expired SSTables, samples the disk space, starts the flushes that are due, and frees
 * commit log segments.
 *
 * @param marksSyncedPosition see {@link EngineSettings#marksSyncedPosition}
 * @param idleGate see {@link StorageEngine#schedulePeriodic}
 * @param isStopped returns whether the engine is closed, which ends the checks
 */
record PeriodicCheck(
        TableContext context,
        Tables tables,
        RecoveredLog recoveredLog,
        DiskSpaceSampler sampler,
        FlushTriggers flushTriggers,
        boolean marksSyncedPosition,
        Consumer<Runnable> idleGate,
        BooleanSupplier isStopped) {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Schedules the next check. Each check schedules its successor, even if it fails. */
    void schedule() {
        Io.Outcome<Boolean> outcome = Io.Outcome.of(this::onChecked, reason -> schedule());
        idleGate.accept(() -> context.io().runAfter(INTERVAL, Io.TaskQueue.LOG, this::run, outcome));
    }

    private void onChecked(boolean isRunning) {
        if (isRunning) {
            schedule();
        }
    }

    /** Runs one check. Returns false, and does nothing, if the engine is closed. */
    private boolean run() throws IOException {
        if (isStopped.getAsBoolean()) {
            return false;
        }
        maybeMarkSynced();
        tables.all().forEach(TableStore::dropExpiredSSTables);

        sampler.measure();
        if (sampler.isFull()) {
            freeLogSpace();
        } else {
            startDueFlushes();
        }

        context.memory().resume();
        recoveredLog.discardIfFlushed(context.disk(), tables);
        tables.updateInventory(recoveredLog.log().inventory());
        return true;
    }

    /** Uses another queue than the log's, where acknowledgements would wait for the fsync of the mark. */
    private void maybeMarkSynced() {
        var log = recoveredLog.log();
        if (marksSyncedPosition && log.needsSyncMark()) {
            Io.Task<Boolean> mark = () -> {
                log.markSynced();
                return true;
            };
            context.io().run(Io.TaskQueue.READ, mark, Io.Outcome.of(any -> {}, context.work()::recordFailure));
        }
    }

    /** Frees as much of the commit log as a full disk allows. */
    private void freeLogSpace() throws IOException {
        var disk = context.disk();
        var log = recoveredLog.log();
        // Release the writes that wait for memtable memory. On a full disk, the flush that would free memory may never
        // succeed, and these writes would block all later writes.
        context.memory().resumeAll();
        Reserve.useHalf(disk, log::shrink);
        Reserve.useHalf(
                disk,
                () -> flushTriggers.flushSmallest(
                        disk.freeBytesForSSTable(), log.usage().bytes()));
    }

    /** Flushes expired memtables, and the tables in the oldest segments if the commit log is too large. */
    private void startDueFlushes() {
        var log = recoveredLog.log();
        flushTriggers.flushExpired();
        log.overflow().ifPresent(upTo -> flushTriggers.flushDirty(log.dirtyTables(upTo)));
    }
}
