package io.ringsim.trace;

import static io.ringsim.verdict.DataLocation.nameOf;

import io.ringsim.data.Amounts;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.commitlog.CommitLogObserver;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.memtable.Memtable;
import io.ringsim.storage.memtable.OpOrder;
import io.ringsim.storage.sstable.Component;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.table.FlushReason;
import io.ringsim.storage.table.TableObserver;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;

/** Describes the work of one storage engine for a {@link StorageTrace}. Positions in the commit log are SEGMENT:OFFSET. */
final class EngineEvents {
    static final String ENGINE = "engine";
    private static final String LOG = "commitlog";

    /** The receiver of the descriptions. */
    interface Sink {
        void add(String component, String event, String detail);
    }

    private EngineEvents() {}

    /** Replaces the observers of the engine's commit log and tables. */
    static void observe(StorageEngine engine, Sink sink) {
        sink.add(ENGINE, "open", "the commit log continues at " + engine.log().appendedPosition());
        engine.log().observe(new LogEvents(sink));
        engine.tables().observe(store -> store.setObserver(new TableEvents(store, sink)));
    }

    private static String formatRowCount(Partition partition) {
        return Amounts.count(partition.rowCount(), "row");
    }

    private record LogEvents(Sink sink) implements CommitLogObserver {
        @Override
        public void onSegmentCreated(long segment, String file, boolean isRecycled) {
            sink.add(LOG, "create", "segment " + segment + ", " + file + (isRecycled ? ", from a recycled file" : ""));
        }

        @Override
        public void onAllocated(long segment, int offset, int size) {
            sink.add(LOG, "allocate", size + " bytes in segment " + segment + " at position " + offset);
        }

        @Override
        public void onSerialized(Mutation mutation, int size, int checksum, CommitLogPosition end) {
            sink.add(
                    LOG,
                    "serialize",
                    "mutation of " + nameOf(mutation.key()) + ", " + size + " bytes, checksum "
                            + HexFormat.of().toHexDigits(checksum) + ", ends at " + end);
        }

        @Override
        public void onWritten(CommitLogPosition upTo) {
            sink.add(LOG, "write", "up to " + upTo + ", to the page cache");
        }

        @Override
        public void onSyncStarted(String mode, int waiting) {
            sink.add(LOG, "sync", mode + ", " + Amounts.count(waiting, "write") + " waiting");
        }

        @Override
        public void onSynced(CommitLogPosition durable) {
            sink.add(LOG, "fsync", "up to " + durable);
        }

        @Override
        public void onReleased(int writes) {
            sink.add(LOG, "acknowledge", Amounts.count(writes, "write") + " after the fsync");
        }

        @Override
        public void onMarkedClean(TableId table, CommitLogPosition after, CommitLogPosition upTo) {
            sink.add(LOG, "clean", table + " no longer needs (" + after + ", " + upTo + "]");
        }

        @Override
        public void onSegmentDiscarded(long segment, String file, boolean isKept) {
            sink.add(
                    LOG,
                    "discard",
                    "segment " + segment + ", " + file + (isKept ? ", kept for recycling" : ", deleted"));
        }
    }

    private record TableEvents(TableStore store, Sink sink) implements TableObserver {
        private void add(String event, String detail) {
            sink.add(store.table().id().toString(), event, detail);
        }

        @Override
        public void onInserted(Partition update) {
            add("insert", nameOf(update.key()) + ": new memtable partition with " + formatRowCount(update));
        }

        @Override
        public void onMerged(Partition before, Partition update, Partition after, int attempts) {
            long existing = update.rows().stream()
                    .filter(row -> before.row(row.clustering(), store.table().comparator())
                            .isPresent())
                    .count();
            add(
                    "merge",
                    nameOf(update.key()) + ": " + Amounts.count(existing, "row") + " merged, "
                            + (update.rowCount() - existing) + " added, now " + formatRowCount(after)
                            + "; compare-and-set, attempt " + attempts);
        }

        @Override
        public void onRejected(Partition update, IOException reason) {
            add("reject", nameOf(update.key()) + ": " + reason.getMessage());
        }

        @Override
        public void onFlushStarted(FlushReason reason) {
            add("flush", "reason " + reason);
        }

        @Override
        public void onMemtableSwitched(Memtable sealed) {
            add(
                    "switch",
                    "memtable with " + Amounts.count(sealed.partitionCount(), "partition") + " ("
                            + Amounts.bytes(sealed.bytes()) + ") sealed at " + sealed.upTo()
                            + "; a new one takes writes");
        }

        @Override
        public void onBarrierIssued(OpOrder.Barrier barrier) {
            add("barrier", "issued; waits for " + Amounts.count(barrier.runningOperations(), "running write"));
        }

        @Override
        public void onBarrierPassed() {
            add("barrier", "passed; the sealed memtable is complete");
        }

        @Override
        public void onFlushed(List<SSTableReader> written) {
            for (var sstable : written) {
                add(
                        "sstable",
                        sstable.id().fileName(Component.DATA) + ", "
                                + Amounts.count(sstable.stats().partitions(), "partition") + ", "
                                + Amounts.bytes(sstable.onDiskBytes()) + "; replaces the memtable");
            }
        }

        @Override
        public void onCompacted(boolean isCleanup) {
            add(isCleanup ? "cleanup" : "compact", "done; " + describeSSTableCount());
        }

        @Override
        public void onStreamReceived(String plan, NodeId peer) {
            add("receive", plan + " from " + peer + "; " + describeSSTableCount());
        }

        private String describeSSTableCount() {
            return "the table has " + Amounts.count(store.sstableCount(), "SSTable");
        }

        @Override
        public void onRead(Partition result) {
            add("read", nameOf(result.key()) + ": " + formatRowCount(result));
        }

        @Override
        public void onRead(RangeQuery query, RangePage result) {
            add("read", "range: " + Amounts.count(result.partitions().size(), "partition"));
        }
    }
}
