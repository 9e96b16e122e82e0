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
    private final AtomicBoolean due = new AtomicBoolean();

    /** Whether a flush has failed since the last one started. */
    private volatile boolean hasFailed;

    Flush(TableStore store, TableContext context) {
        this.store = store;
        this.context = context;
    }

    /**
     * Starts a flush. Completes with the number of bytes written, once all earlier writes to the table are in SSTables.
     */
    void start(FlushReason reason, Io.Outcome<? super Long> then) {
        if (reason == FlushReason.MEMTABLE_LIMIT && !due.compareAndSet(false, true)) {
            then.succeeded(0L); // Another thread is already starting a flush for the same reason.
            return;
        }
        hasFailed = false;
        store.observer().flushStarted(reason);
        var sealed = seal();
        due.set(false);
        store.observer().barrierIssued(sealed.barrier());
        Probe.MEMTABLE_SWITCHED.reach();
        startLogSync(sealed);
        context.io().runAfter(sealed.barrier(), () -> write(sealed), then);
    }

    /**
     * Starts the commit log fsync in parallel with the flush. The flushed writes must be durable in the log before
     * their SSTable becomes live.
     */
    private void startLogSync(Sealed sealed) {
        context.io()
                .run(
                        Io.TaskQueue.LOG,
                        () -> syncLog(sealed.logged()),
                        Io.Outcome.IGNORED); // The flush itself reports a failed fsync.
    }

    private boolean syncLog(CommitLogPosition upTo) throws IOException {
        context.log().sync(upTo);
        return true;
    }

    boolean hasFailed() {
        return hasFailed;
    }

    void flushNow() throws IOException {
        var sealed = seal();
        sealed.barrier().await();
        write(sealed);
    }

    /**
     * The memtables that one flush writes. Memtables that a later flush seals are excluded, because they may still
     * receive writes after this flush's barrier.
     *
     * @param memtables the sealed memtables of the indexes, followed by those of the base table
     * @param logged the commit log position after all writes in these memtables
     * @param barrier the barrier that is passed when all writes to these memtables have finished
     */
    private record Sealed(List<Memtable> memtables, CommitLogPosition logged, OpOrder.Barrier barrier) {}

    private Sealed seal() {
        store.observer().switched(store.tracker().switchMemtable());
        var memtables = store.view().memtables();
        var sealed = memtables.subList(0, memtables.size() - 1);
        var logged = context.log().appended();
        return new Sealed(sealed, logged, context.writes().issue());
    }

    private long write(Sealed sealed) throws IOException {
        store.observer().barrierPassed();
        try {
            return writeAll(sealed);
        } catch (IOException failed) {
            Probe.FLUSH_FAILED.reach();
            hasFailed = true;
            context.work().failed(failed);
            throw failed;
        } catch (RuntimeException failed) {
            hasFailed = true;
            throw failed;
        }
    }

    private long writeAll(Sealed sealed) throws IOException {
        Assertion.FLUSH_AWAITS_BARRIER.require(sealed.barrier().isPassed(), "writes up to %s run", sealed.logged());
        long bytes = 0;
        for (var memtable : sealed.memtables()) {
            if (store.view().memtables().contains(memtable)) { // Otherwise an earlier flush has written it.
                bytes += write(memtable, sealed.logged());
            }
        }
        store.compactions().maybeStart();
        return bytes;
    }

    private long write(Memtable memtable, CommitLogPosition logged) throws IOException {
        if (memtable.isEmpty()) {
            store.tracker().drop(memtable);
            store.markClean(memtable);
            return 0;
        }
        try (var writer = store.newSSTable(memtable.partitionCount())) {
            long empty = 0;
            for (var partitions = memtable.iterator(); partitions.hasNext(); ) {
                empty += writer.append(withoutShadowedData(partitions.next())) ? 0 : 1;
            }
            long missing = memtable.partitionCount() - empty - writer.partitions();
            Assertion.FLUSH_WRITES_EVERY_PARTITION.require(missing == 0, "%s partitions are missing", missing);
            context.log().sync(logged);
            var written = writer.partitions() == 0
                    ? List.<SSTableReader>of()
                    : List.of(writer.finish(new SSTableOrigin(bound(memtable.from()), bound(memtable.upTo()), 0, 0)));
            store.replace(List.of(), written, memtable);
            store.observer().flushed(written);
            Probe.MEMTABLE_FLUSHED.reach();
            context.memory().released(memtable.bytes());
            store.markClean(memtable);
            context.work().flushed(bytes(written));
            return bytes(written);
        }
    }

    /** Returns the partition without the data that its own tombstones shadow. */
    private UnfilteredRows withoutShadowedData(Partition partition) {
        var table = store.table();
        return partition.deletion().isLive() && partition.rangeTombstones().isEmpty()
                ? partition.read(table)
                : UnfilteredRows.merge(
                        List.of(partition.read(table), UnfilteredRows.empty(partition.key(), false)), table);
    }

    private static SSTableOrigin.LogBound bound(CommitLogPosition position) {
        return new SSTableOrigin.LogBound(Math.max(0, position.segment()), position.offset());
    }

    static long bytes(List<SSTableReader> sstables) {
        return sstables.stream().mapToLong(SSTableReader::onDiskBytes).sum();
    }
}
