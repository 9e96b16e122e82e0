package io.ringsim.storage.table;

import io.ringsim.data.Partition;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.memtable.Memtable;
import io.ringsim.storage.memtable.OpOrder;
import io.ringsim.storage.sstable.SSTableOrigin;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.sstable.SSTableWriter;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Flushes the memtables of a table to SSTables, oldest first. A new memtable takes over writes immediately. The old
 * memtable is written after an {@link OpOrder} barrier shows that its writes have finished, and serves reads until its
 * SSTable is live.
 */
final class Flush {
    private final TableStore store;
    private final TableContext context;
    /** Set while a flush for {@link FlushReason#MEMTABLE_LIMIT} is switching the memtable. */
    private final AtomicBoolean isLimitFlushStarting = new AtomicBoolean();

    /** Whether a flush has failed since the last one started. */
    private volatile boolean hasFailed;

    Flush(TableStore store, TableContext context) {
        this.store = store;
        this.context = context;
    }

    /**
     * Starts a flush. Completes with the number of bytes written, once all earlier writes to the table are in SSTables.
     */
    void start(FlushReason reason, Io.Outcome<? super Long> outcome) {
        if (reason == FlushReason.MEMTABLE_LIMIT && !isLimitFlushStarting.compareAndSet(false, true)) {
            outcome.succeeded(0L); // Another thread is already starting a flush for the same reason.
            return;
        }
        hasFailed = false;
        store.observer().onFlushStarted(reason);
        var sealed = seal();
        isLimitFlushStarting.set(false);
        store.observer().onBarrierIssued(sealed.barrier());
        Probe.MEMTABLE_SWITCHED.reach();
        startLogSync(sealed);
        context.io().runAfter(sealed.barrier(), () -> write(sealed), outcome);
    }

    /**
     * Starts the commit log fsync in parallel with the flush. The flushed writes must be durable in the log before
     * their SSTable becomes live.
     */
    private void startLogSync(Sealed sealed) {
        context.io()
                .run(
                        Io.TaskQueue.LOG,
                        () -> syncLog(sealed.logPosition()),
                        Io.Outcome.IGNORED); // The flush itself reports a failed fsync.
    }

    private boolean syncLog(CommitLogPosition upTo) throws IOException {
        context.log().sync(upTo);
        return true;
    }

    boolean hasFailed() {
        return hasFailed;
    }

    /** Flushes on the calling thread, and blocks until the SSTables are live. */
    void flushNow() throws IOException {
        var sealed = seal();
        sealed.barrier().await();
        write(sealed);
    }

    /**
     * The memtables that one flush writes. Memtables that a later flush seals are excluded, because they may still
     * receive writes after this flush's barrier.
     *
     * @param memtables the sealed memtables, oldest first
     * @param logPosition the commit log position after all writes in these memtables
     * @param barrier the barrier that is passed when all writes to these memtables have finished
     */
    private record Sealed(List<Memtable> memtables, CommitLogPosition logPosition, OpOrder.Barrier barrier) {}

    /**
     * Switches to a new memtable, and issues the barrier for the writes to the earlier ones. The result includes the
     * memtables that earlier flushes have sealed but not yet written.
     */
    private Sealed seal() {
        var previousMemtable = store.tracker().switchMemtable();
        store.observer().onMemtableSwitched(previousMemtable);
        var memtables = store.view().memtables();
        var sealed = memtables.subList(0, memtables.size() - 1);
        var logPosition = context.log().appendedPosition();
        return new Sealed(sealed, logPosition, context.writes().issue());
    }

    private long write(Sealed sealed) throws IOException {
        store.observer().onBarrierPassed();
        try {
            return writeAll(sealed);
        } catch (IOException failure) {
            Probe.FLUSH_FAILED.reach();
            hasFailed = true;
            context.work().recordFailure(failure);
            throw failure;
        } catch (RuntimeException failure) {
            hasFailed = true;
            throw failure;
        }
    }

    private long writeAll(Sealed sealed) throws IOException {
        Assertion.FLUSH_AWAITS_BARRIER.require(
                sealed.barrier().isPassed(), "writes up to %s run", sealed.logPosition());
        long bytes = 0;
        for (var memtable : sealed.memtables()) {
            if (store.view().memtables().contains(memtable)) { // Otherwise an earlier flush has written it.
                bytes += write(memtable, sealed.logPosition());
            }
        }
        store.compactions().maybeStart();
        return bytes;
    }

    /**
     * Replaces a memtable with an SSTable, and releases its memory and its commit log entries. Returns the size of the
     * SSTable in bytes, or 0 if there was nothing to write.
     */
    private long write(Memtable memtable, CommitLogPosition logPosition) throws IOException {
        if (memtable.isEmpty()) {
            store.tracker().drop(memtable);
            store.markClean(memtable);
            return 0;
        }
        try (var writer = store.newSSTable(memtable.partitionCount())) {
            appendPartitions(memtable, writer);
            context.log().sync(logPosition);
            var written =
                    writer.partitions() == 0 ? List.<SSTableReader>of() : List.of(writer.finish(originOf(memtable)));

            store.replace(List.of(), written, memtable);
            store.observer().onFlushed(written);
            Probe.MEMTABLE_FLUSHED.reach();
            context.memory().release(memtable.bytes());
            store.markClean(memtable);
            context.work().recordFlush(totalBytes(written));
            return totalBytes(written);
        }
    }

    private void appendPartitions(Memtable memtable, SSTableWriter writer) throws IOException {
        long emptyPartitions = 0;
        for (var partitions = memtable.iterator(); partitions.hasNext(); ) {
            boolean isWritten = writer.append(withoutShadowedData(partitions.next()));
            if (!isWritten) {
                emptyPartitions++;
            }
        }
        long missing = memtable.partitionCount() - emptyPartitions - writer.partitions();
        Assertion.FLUSH_WRITES_EVERY_PARTITION.require(missing == 0, "%s partitions are missing", missing);
    }

    private static SSTableOrigin originOf(Memtable memtable) {
        return new SSTableOrigin(
                toLogBound(memtable.from()),
                toLogBound(memtable.upTo()),
                /* level= */ 0,
                memtable.oldestWriteSeconds());
    }

    /** Returns the partition without the data that its own tombstones shadow. */
    private UnfilteredRows withoutShadowedData(Partition partition) {
        var table = store.table();
        return partition.deletion().isLive() && partition.rangeTombstones().isEmpty()
                ? partition.read(table)
                : UnfilteredRows.merge(
                        List.of(partition.read(table), UnfilteredRows.empty(partition.key(), /* reversed= */ false)),
                        table);
    }

    private static SSTableOrigin.LogBound toLogBound(CommitLogPosition position) {
        return new SSTableOrigin.LogBound(Math.max(0, position.segment()), position.offset());
    }

    static long totalBytes(List<SSTableReader> sstables) {
        return sstables.stream().mapToLong(SSTableReader::onDiskBytes).sum();
    }
}
