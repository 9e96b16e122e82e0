package io.ringsim.storage.table;

import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.data.RowData;
import io.ringsim.data.TableIndex;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableOrigin;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.sstable.SSTableWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The task that writes the index SSTable of one base SSTable. Entries are sorted in memory. If there are too many, sorted runs are
 * written to temporary SSTables and merged.
 */
final class IndexBuild {
    /** The estimated heap size at which the sorted entries are written to a run. */
    private static final long RUN_BYTES = 16 << 20;

    private static final int ENTRY_OVERHEAD_BYTES = 250;

    private final TableContext context;
    private final String directory;
    private final TableMetadata table;
    private final Supplier<SSTableId> temporaryIds;
    private final List<SSTableReader> runs = new ArrayList<>();
    private final SortedMap<Key, List<Row>> entries = new TreeMap<>();
    private long heapBytes;

    /** Prepares a build. The temporary ids must differ from the id of every base SSTable. */
    IndexBuild(TableContext context, String directory, TableMetadata table, Supplier<SSTableId> temporaryIds) {
        this.context = context;
        this.directory = directory;
        this.table = table;
        this.temporaryIds = temporaryIds;
    }

    /** Returns the durable index SSTable, which has the id of the base SSTable. */
    @SuppressWarnings("PMD.PreserveStackTrace") // rethrows the unwrapped IOException
    SSTableReader run(TableIndex index, SSTableReader base) throws IOException {
        try {
            for (var partitions = base.scan(List.of()); partitions.hasNext(); ) {
                addPartition(index, partitions.next());
            }
            entries.put(IndexFormat.PLACEHOLDER, List.of(IndexFormat.row(IndexFormat.PLACEHOLDER)));
            var sources = new ArrayList<Iterator<UnfilteredRows>>(List.of(sortedEntries()));
            long expectedTerms = entries.size();
            for (var run : runs) {
                sources.add(run.scan(List.of()));
                expectedTerms += run.stats().partitions();
            }
            return write(base.id(), expectedTerms, new MergedPartitions(table, sources));
        } catch (UncheckedIOException wrapped) {
            throw wrapped.getCause();
        } finally {
            runs.forEach(SecondaryIndex::delete);
        }
    }

    private void addPartition(TableIndex index, UnfilteredRows partition) throws IOException {
        var entry = IndexFormat.row(partition.key());
        LongConsumer termConsumer = term -> addEntry(term, entry);
        addTerms(index, partition.key(), partition.staticRowData(), termConsumer);
        while (partition.hasNext()) {
            if (partition.nextData() instanceof RowData row) {
                addTerms(index, partition.key(), row, termConsumer);
            }
        }
    }

    private void addEntry(long term, Row entry) {
        var rows = entries.computeIfAbsent(IndexFormat.key(term), any -> new ArrayList<>(1));
        if (rows.isEmpty() || !rows.get(rows.size() - 1).equals(entry)) {
            rows.add(entry); // Base partitions arrive in token order, so the rows stay sorted.
            heapBytes += ENTRY_OVERHEAD_BYTES + entry.clustering().size();
        }
    }

    /** Passes the terms of a row to the consumer. A row that is not loaded whole is indexed cell by cell. */
    private void addTerms(TableIndex index, Key key, RowData data, LongConsumer termConsumer) throws IOException {
        if (data instanceof Row row) {
            index.forEachTerm(key, row, termConsumer);
            spillIfFull();
            return;
        }
        addTerms(index, key, Row.of(data.clustering(), data.liveness(), data.deletion(), List.of()), termConsumer);
        for (var cell : data.cells()) {
            addTerms(index, key, Row.of(data.clustering(), cell), termConsumer);
        }
    }

    private void spillIfFull() throws IOException {
        if (heapBytes >= RUN_BYTES) {
            runs.add(write(temporaryIds.get(), entries.size(), sortedEntries()));
            entries.clear();
            heapBytes = 0;
        }
    }

    private Iterator<UnfilteredRows> sortedEntries() {
        return entries.entrySet().stream()
                .map(term -> Partition.of(term.getKey(), term.getValue()).read(table))
                .iterator();
    }

    private SSTableReader write(SSTableId id, long expectedTerms, Iterator<UnfilteredRows> partitions)
            throws IOException {
        try (var writer =
                SSTableWriter.create(context.disk(), directory, id, table, expectedTerms, context.writing())) {
            while (partitions.hasNext()) {
                writer.append(partitions.next());
            }
            return writer.finish(SSTableOrigin.NONE);
        }
    }
}
