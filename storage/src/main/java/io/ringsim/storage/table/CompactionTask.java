package io.ringsim.storage.table;

import io.ringsim.data.Key;
import io.ringsim.data.Purge;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.memtable.Memtable;
import io.ringsim.storage.sstable.PartitionScanner;
import io.ringsim.storage.sstable.SSTableOrigin;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.sstable.SSTableWriter;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A task that merges several SSTables into one. It keeps the newest version of each cell, and purges tombstones that
 * the {@link PurgeBounds} release and that cannot shadow data elsewhere. A cleanup also drops the partitions that
 * the node does not own. The task runs in steps, so that other work can use the disk in between.
 *
 * <p>The task first merges the live data of its inputs. An {@link OldCopyCompaction} then merges their old copies,
 * which are the data in token ranges that have been set aside, into a second SSTable.
 */
final class CompactionTask implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(CompactionTask.class);

    /**
     * The data that a compaction keeps.
     *
     * @param owned for a cleanup, the normalised ranges whose live partitions are kept; empty to keep all
     * @param oldCopies the ranges whose old copies are kept unless they are superseded
     * @param isAffected tests whether an SSTable still needs this compaction
     */
    record Scope(Optional<List<TokenRange>> owned, List<TokenRange> oldCopies, Predicate<SSTableReader> isAffected) {}

    /**
     * Thrown if token ranges of an input were set aside or restored while the compaction ran. The output then separates
     * live data from old copies wrongly, so the compaction must start again.
     */
    static final class Outdated extends IOException {
        private static final long serialVersionUID = 1;
    }

    private final TableStore store;
    private final List<SSTableReader> inputs;
    /** The scanners of the live data, in the order of {@link #scannedInputs}, followed by those of the old copies. */
    private final List<PartitionScanner> scanners = new ArrayList<>();

    private final List<SSTableReader> scannedInputs = new ArrayList<>();
    private final MergedPartitions partitions;
    private final SSTableWriter writer;
    private final boolean hasPurgeableInput;
    /** A lower bound of the times at which the tombstones and expiring cells of the inputs were written. */
    private final long oldestDeletionSeconds;

    private final Scope scope;
    private final List<List<TokenRange>> oldCopiesAtStart;
    private final OldCopyCompaction oldCopyCompaction;
    private boolean hasOutput;
    private long bytesRead;
    private long excessBytes;

    /**
     * Starts a compaction.
     *
     * @param inputs the SSTables to merge; their references must be held until the compaction is closed
     */
    CompactionTask(TableStore store, List<SSTableReader> inputs, Scope scope) throws IOException {
        store.availability()
                .checkNotQuarantined(); // A tombstone may shadow data of an SSTable that could not be opened.
        this.store = store;
        this.inputs = List.copyOf(inputs);
        this.scope = scope;
        this.oldCopiesAtStart = inputs.stream().map(SSTableReader::oldCopy).toList();
        var oldScanners = new ArrayList<PartitionScanner>();
        long expectedPartitions = 0;
        for (var input : inputs) {
            var liveRanges = input.liveParts(scope.owned().orElse(store.wholeRing()));
            if (!liveRanges.isEmpty()) {
                scanners.add(input.scan(liveRanges.equals(store.wholeRing()) ? List.of() : liveRanges));
                scannedInputs.add(input);
            }
            var oldRanges = TokenRange.difference(scope.oldCopies(), input.liveParts(store.wholeRing()));
            if (!oldRanges.isEmpty()) {
                oldScanners.add(input.scan(oldRanges));
            }
            expectedPartitions += input.stats().partitions();
        }
        this.hasPurgeableInput = inputs.stream().anyMatch(CompactionTask::hasPurgeableData);
        this.oldestDeletionSeconds = inputs.stream()
                .mapToLong(CompactionTask::oldestDeletionSeconds)
                .min()
                .orElse(0);
        this.partitions = new MergedPartitions(store.table(), scanners);
        this.oldCopyCompaction = new OldCopyCompaction(store, inputs, oldScanners);
        scanners.addAll(oldScanners);
        this.writer = store.newSSTable(expectedPartitions);
    }

    /** An expired cell counts from its write, of which the statistics do not have the time. */
    private static long oldestDeletionSeconds(SSTableReader sstable) {
        return sstable.stats().hasExpiringData() ? 0 : sstable.stats().minLocalDeletionTime();
    }

    private static boolean hasPurgeableData(SSTableReader sstable) {
        return sstable.stats().minLocalDeletionTime() != Long.MAX_VALUE
                || sstable.stats().hasPartitionDeletions();
    }

    Scope scope() {
        return scope;
    }

    /** Throws if an input was salvaged, or its old copy has changed. Returns true, to serve as an {@link Io.Task}. */
    boolean requireCurrent() throws IOException {
        for (var input : inputs) {
            store.availability().checkNotSalvaged(input);
        }
        if (!oldCopiesAtStart.equals(inputs.stream().map(SSTableReader::oldCopy).toList())) {
            throw new Outdated();
        }
        return true;
    }

    /** Returns the bytes that the last step read beyond its limit, to finish a partition. */
    long excessBytes() {
        return excessBytes;
    }

    List<SSTableReader> inputs() {
        return inputs;
    }

    /** Compacts whole partitions until {@code stepBytes} have been read. Returns false when the input is exhausted. */
    boolean step(long stepBytes) throws IOException {
        long limit = bytesRead + stepBytes;
        while (bytesRead < limit) {
            if (partitions.hasNext()) {
                writePartition(partitions.next());
            } else if (!oldCopyCompaction.advance()) {
                return false;
            }
            bytesRead = scannedBytes();
        }
        excessBytes = bytesRead - limit;
        return true;
    }

    private void writePartition(UnfilteredRows merged) throws IOException {
        long start = writer.position();
        if (tryCopyVerbatim(merged.key())) {
            hasOutput = true;
        } else {
            hasOutput |= writer.append(hasPurgeableInput ? applyPurge(merged) : merged);
        }
        warnIfLarge(merged.key(), writer.position() - start);
    }

    /** Follows {@code CompactionManager.doCompaction} of Cassandra 0.6, which calls a partition a row. */
    private void warnIfLarge(Key key, long bytes) {
        if (bytes > store.limits().rowWarningThreshold()) {
            LOG.warn(
                    "Large row 0x{} in {}: {} bytes",
                    key.bytes().toHex(),
                    store.table().id(),
                    bytes);
        }
    }

    /**
     * Copies a partition without decoding it, if only one input contains it and no input has tombstones or expiring
     * cells. Returns true if the partition was copied.
     */
    private boolean tryCopyVerbatim(Key key) throws IOException {
        int soleSource = partitions.soleSource();
        if (hasPurgeableInput || soleSource < 0) {
            return false;
        }
        return writer.appendVerbatim(
                key, scanners.get(soleSource), scannedInputs.get(soleSource).stats());
    }

    private long scannedBytes() {
        long sum = 0;
        for (var scanner : scanners) { // A plain loop, because this runs for every partition.
            sum += scanner.position();
        }
        return sum;
    }

    /**
     * Returns the purge rule for a key. A tombstone can be purged only if no memtable or SSTable outside this
     * compaction may hold older data for the key, and no stream may still bring any.
     */
    private Purge purgeRule(Key key) {
        // Check for streams before reading the view, so that no SSTable can become live unnoticed in between.
        long oldestTimestamp = store.awaitsStreams() ? Long.MIN_VALUE : Long.MAX_VALUE;
        for (var other : store.view().sstables()) {
            boolean isOlderOutsideInputs =
                    !inputs.contains(other) && other.stats().minTimestamp() < oldestTimestamp;
            if (isOlderOutsideInputs && other.spans(key) && other.mayContain(key)) {
                oldestTimestamp = other.stats().minTimestamp();
            }
        }
        for (Memtable memtable : store.view().memtables()) {
            if (memtable.minTimestamp() < oldestTimestamp && memtable.get(key).isPresent()) {
                oldestTimestamp = memtable.minTimestamp();
            }
        }
        Probe.PURGE_LIMITED.reachIf(oldestTimestamp != Long.MAX_VALUE);
        long now = store.nowSeconds();
        long gcBefore = store.purgeBounds().gcBefore(key.token(), now);
        if (oldestDeletionSeconds < gcBefore) {
            store.purgeBounds().beforePurge(gcBefore, now);
        }
        return new Purge(now, gcBefore, oldestTimestamp);
    }

    /**
     * Returns the partition without its purgeable tombstones, and updates {@link TableStore#purgeCount}. Also asserts
     * that the purge rule drops no tombstone too early. Each assertion is waived if the table's metadata or view, on
     * which it depends, changed while the rule was computed.
     */
    private UnfilteredRows applyPurge(UnfilteredRows merged) {
        var key = merged.key();
        var table = store.table();
        var view = store.view();
        // Read before the rule is computed. A concurrent write can only lower the rule's timestamp, so the rule still
        // passes the assertion.
        long oldestTimestamp = view.oldestTimestamp(key, inputs);
        var incomplete = store.incomplete();
        var purge = purgeRule(key);
        boolean keepsAll = purge.gcBefore() == Long.MIN_VALUE;
        boolean sparesIncomplete =
                keepsAll || !incomplete.contains(key.token()) || !incomplete.equals(store.incomplete());
        Assertion.PURGE_SPARES_INCOMPLETE_RANGES.require(sparesIncomplete, "%s of %s got %s", key, table.id(), purge);
        long graceStart = purge.nowSeconds() - table.gcGrace().toSeconds();
        boolean respectsGcGrace = purge.gcBefore() <= graceStart || !table.equals(store.table());
        Assertion.PURGE_AWAITS_GC_GRACE.require(respectsGcGrace, "%s of %s got %s", key, table.id(), purge);
        boolean isSafe = purge.maxPurgeableTimestamp() <= oldestTimestamp || !view.equals(store.view());
        Assertion.PURGE_UNCOVERS_NOTHING.require(isSafe, "%s of %s has data from %s", key, table.id(), oldestTimestamp);
        var purgedRows = merged.purge(purge);
        if (purgedRows.isEmpty() || purge.shouldPurge(merged.deletion())) {
            store.purges.incrementAndGet();
            Probe.PURGED_AFTER_REPAIR.reachIf(!store.purgeBounds().needsNoRepair());
        }
        return purgedRows;
    }

    /** Completes the output SSTables: one if live partitions remain, and one if an old copy does. */
    List<SSTableReader> finish() throws IOException {
        int level = inputs.stream()
                .mapToInt(input -> input.stats().origin().level())
                .max()
                .orElse(0);
        long oldestWriteSeconds = inputs.stream()
                .mapToLong(input -> input.stats().origin().oldestWriteSeconds())
                .min()
                .orElse(0);
        var origin = SSTableOrigin.rewritten(level, oldestWriteSeconds);
        var outputs = new ArrayList<>(oldCopyCompaction.finish().stream().toList());
        try {
            if (hasOutput) {
                outputs.add(writer.finish(origin));
            }
            return outputs;
        } catch (IOException failure) {
            outputs.forEach(SSTableReader::markObsolete);
            outputs.forEach(SSTableReader::release);
            throw failure;
        }
    }

    /** Deletes the output unless it was finished. */
    @Override
    public void close() throws IOException {
        try (writer) {
            oldCopyCompaction.close();
        }
    }
}
