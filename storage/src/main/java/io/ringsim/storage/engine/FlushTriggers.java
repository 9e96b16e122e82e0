package io.ringsim.storage.engine;

import io.ringsim.data.Mutation;
import io.ringsim.data.TableId;
import io.ringsim.storage.disk.NoSpaceLeftException;
import io.ringsim.storage.table.FlushReason;
import io.ringsim.storage.table.Io;
import io.ringsim.storage.table.MemtablePool;
import io.ringsim.storage.table.TableStore;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/**
 * Triggers memtable flushes: for memtables that exceed their size or age limit, and for the largest memtable when total
 * memtable memory is high. After a failed flush, the memtable remains and the next flush retries it.
 */
record FlushTriggers(EngineSettings settings, MemtablePool memory, Tables tables) {

    /** The disk space, in bytes, that the components of even the smallest SSTable may need. */
    private static final long SSTABLE_BYTES_MIN = 64 << 10;

    /** Flushes the memtables that a write has pushed over a size limit. */
    void afterWrite(Mutation mutation) {
        for (var update : mutation.updates()) {
            var table = tables.find(update.table());
            if (table.isPresent() && table.get().isFlushDue(settings.memtables())) {
                table.get().flush(FlushReason.MEMTABLE_LIMIT, Io.Outcome.IGNORED);
            } else if (isCleanupDue()) {
                largestTable().ifPresent(store -> store.flush(FlushReason.MEMTABLE_LIMIT, Io.Outcome.IGNORED));
            }
        }
    }

    /**
     * Returns true if the active memtables have reached the cleanup threshold. Memtables that are being flushed do not
     * count.
     */
    private boolean isCleanupDue() {
        double share = memory.limit() * settings.cleanupThreshold();
        return memory.usedBytes() >= share
                && tables.all().stream().mapToLong(TableStore::unflushedBytes).sum() >= share;
    }

    private Optional<TableStore> largestTable() {
        return tables.all().stream().max(Comparator.comparingLong(TableStore::unflushedBytes));
    }

    /** Flushes the memtables that exceed a limit, such as their age, and retries failed flushes. */
    void flushExpired() {
        for (var table : tables.all()) {
            if (table.isFlushDue(settings.memtables())) {
                table.flush(FlushReason.MEMTABLE_PERIOD_EXPIRED, Io.Outcome.IGNORED);
            } else if (table.needsFlushRetry()) {
                table.flush(FlushReason.MEMTABLE_LIMIT, Io.Outcome.IGNORED);
            }
        }
    }

    /**
     * Flushes the smallest memtable, if its SSTable fits in the free space. Called when the disk is full, because even
     * a small memtable can keep many commit log segments from being freed.
     *
     * @throws NoSpaceLeftException if the SSTable does not fit, and the commit log is larger than all memtables
     *     together, which is the case after a table was dropped
     */
    void flushSmallest(long freeBytes, long logBytes) throws NoSpaceLeftException {
        var smallest = tables.all().stream()
                .filter(table -> table.memtableBytes() > 0)
                .min(Comparator.comparingLong(TableStore::memtableBytes));
        if (smallest.isEmpty()) {
            return;
        }
        boolean fitsOnDisk = smallest.get().memtableBytes() + SSTABLE_BYTES_MIN < freeBytes;
        if (fitsOnDisk) {
            smallest.get().flush(FlushReason.COMMITLOG_DIRTY, Io.Outcome.IGNORED);
        } else if (logBytes > memory.usedBytes()) {
            throw new NoSpaceLeftException(StorageEngine.LOG_DIRECTORY);
        }
    }

    /** Flushes the tables whose unflushed mutations prevent commit log segments from being freed. */
    void flushDirty(Collection<TableId> dirtyTables) {
        for (var id : dirtyTables) {
            tables.find(id).ifPresent(table -> table.flush(FlushReason.COMMITLOG_DIRTY, Io.Outcome.IGNORED));
        }
    }
}
