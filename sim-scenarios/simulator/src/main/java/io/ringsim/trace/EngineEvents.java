package io.ringsim.trace;

import static io.ringsim.verdict.DataLocation.name;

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
        sink.add(ENGINE, "open", "the commit log continues at " + engine.log().appended());
        engine.log().observe(new LogEvents(sink));
        engine.tables().observe(store -> store.observe(new TableEvents(store, sink)));
    }

    private static String rows(Partition partition) {
        return Amounts.count(partition.rowCount(), "row");
    }

    private record LogEvents(Sink sink) implements CommitLogObserver {
        @Override
        public void segmentCreated(long segment, String file, boolean isRecycled) {
            sink.add(LOG, "create", "segment " + segment + ", " + file + (isRecycled ? ", from a recycled file" : ""));
        }

        @Override
        public void allocated(long segment, int offset, int size) {
            sink.add(LOG, "allocate", size + " bytes in segment " + segment + " at position " + offset);
        }

        @Override
        public void serialized(Mutation mutation, int size, int checksum, CommitLogPosition end) {
            sink.add(
                    LOG,
                    "serialize",
                    "mutation of " + name(mutation.key()) + ", " + size + " bytes, checksum "
                            + HexFormat.of().toHexDigits(checksum) + ", ends at " + end);
        }

        @Override
        public void written(CommitLogPosition upTo) {
            sink.add(LOG, "write", "up to " + upTo + ", to the page cache");
        }

        @Override
        public void syncStarted(String mode, int waiting) {
            sink.add(LOG, "sync", mode + ", " + Amounts.count(waiting, "write") + " waiting");
        }

        @Override
        public void synced(CommitLogPosition durable) {
            sink.add(LOG, "fsync", "up to " + durable);
        }

        @Override
        public void released(int writes) {
            sink.add(LOG, "acknowledge", Amounts.count(writes, "write") + " after the fsync");
        }

        @Override
        public void markedClean(TableId table, CommitLogPosition after, CommitLogPosition upTo) {
            sink.add(LOG, "clean", table + " no longer needs (" + after + ", " + upTo + "]");
        }

        @Override
        public void segmentDiscarded(long segment, String file, boolean isKept) {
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
        public void inserted(Partition update) {
            add("insert", name(update.key()) + ": new memtable partition with " + rows(update));
        }

        @Override
        public void merged(Partition before, Partition update, Partition after, int attempts) {
            long existing = update.rows().stream()
                    .filter(row -> before.row(row.clustering(), store.table().comparator())
                            .isPresent())
                    .count();
            add(
                    "merge",
                    name(update.key()) + ": " + Amounts.count(existing, "row") + " merged, "
                            + (update.rowCount() - existing) + " added, now " + rows(after)
                            + "; compare-and-set, attempt " + attempts);
        }

        @Override
        public void rejected(Partition update, IOException reason) {
            add("reject", name(update.key()) + ": " + reason.getMessage());
        }

        @Override
        public void flushStarted(FlushReason reason) {
            add("flush", "reason " + reason);
        }

        @Override
        public void switched(Memtable sealed) {
            add(
                    "switch",
                    "memtable with " + Amounts.count(sealed.partitionCount(), "partition") + " ("
                            + Amounts.bytes(sealed.bytes()) + ") sealed at " + sealed.upTo()
                            + "; a new one takes writes");
        }

        @Override
        public void barrierIssued(OpOrder.Barrier barrier) {
            add("barrier", "issued; waits for " + Amounts.count(barrier.running(), "running write"));
        }

        @Override
        public void barrierPassed() {
            add("barrier", "passed; the sealed memtable is complete");
        }

        @Override
        public void flushed(List<SSTableReader> written) {
            for (var sstable : written) {
                add(
                        "sstable",
                        sstable.id().fileName(Component.DATA) + ", "
                                + Amounts.count(sstable.stats().partitions(), "partition") + ", "
                                + Amounts.bytes(sstable.onDiskBytes()) + "; replaces the memtable");
            }
        }

        @Override
        public void compacted(boolean isCleanup) {
            add(isCleanup ? "cleanup" : "compact", "done; " + sstables());
        }

        @Override
        public void received(String plan, NodeId peer) {
            add("receive", plan + " from " + peer + "; " + sstables());
        }

        private String sstables() {
            return "the table has " + Amounts.count(store.sstableCount(), "SSTable");
        }

        @Override
        public void read(Partition result) {
            add("read", name(result.key()) + ": " + rows(result));
        }

        @Override
        public void read(RangeQuery query, RangePage result) {
            add("read", "range: " + Amounts.count(result.partitions().size(), "partition"));
        }
    }
}
