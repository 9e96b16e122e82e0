package io.ringsim.storage.sstable;

import io.ringsim.data.Deletion;
import io.ringsim.data.Position;
import io.ringsim.data.RangeTombstoneMarker;
import io.ringsim.data.RowData;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.Unfiltered;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.network.wire.Varint;
import io.ringsim.storage.codec.RowCodec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes one partition row by row, and builds its column index. Writes nothing for an empty partition. */
final class PartitionWriter {
    private final ChunkWriter data;
    private final TableMetadata table;
    private final ContentStatistics statistics;
    private final UnfilteredRows partition;
    private final long start;
    /** Whether the header is written. It is deferred until the partition is known not to be empty. */
    private boolean isHeaderWritten;

    private int headerLength;

    private final List<ColumnIndex.Block> blocks = new ArrayList<>(0);
    private long blockStart;
    /** The first position in the current block; null between blocks. */
    private @Nullable Position blockFirst;

    private Deletion deletionAtBlockStart = Deletion.LIVE;

    /** The position of the partition's first row or marker; null until one is added. */
    private @Nullable Position first;

    private @Nullable Position last;
    private Deletion openDeletion = Deletion.LIVE;

    PartitionWriter(ChunkWriter data, TableMetadata table, ContentStatistics statistics, UnfilteredRows partition)
            throws IOException {
        this.data = data;
        this.table = table;
        this.statistics = statistics;
        this.partition = partition;
        this.start = data.position();
        if (!partition.deletion().isLive() || !partition.staticRowData().isEmpty()) {
            writeHeader();
        }
    }

    private void writeHeader() throws IOException {
        isHeaderWritten = true;
        PartitionHeader.write(partition.key().bytes(), partition.deletion(), partition.staticRowData(), data);
        headerLength = (int) (data.position() - start);
        blockStart = data.position();
        statistics.addPartition(partition.deletion());
        statistics.addStatic(partition.staticRowData());
    }

    void add(Unfiltered item) throws IOException {
        if (item instanceof RowData row && row.isEmpty()) {
            return;
        }
        var position = item.position();
        if (last != null && last.compareTo(position, table.comparator()) >= 0) {
            throw new IllegalStateException(
                    "in partition " + partition.key() + ", " + position + " is out of order after " + last);
        }
        if (!isHeaderWritten) {
            writeHeader();
        }
        if (blockFirst == null) {
            blockFirst = position;
            deletionAtBlockStart = openDeletion;
            blockStart = data.position();
        }
        if (first == null) {
            first = position;
        }
        last = position;
        RowCodec.writeItem(item, data);
        statistics.add(item);
        if (item instanceof RangeTombstoneMarker marker) {
            openDeletion = marker.after();
        }
        if (data.position() - blockStart >= table.options().columnIndexSize()) {
            endBlock(blockFirst, position);
        }
    }

    private void endBlock(Position from, Position to) {
        blocks.add(new ColumnIndex.Block(
                from, to, blockStart - start, data.position() - blockStart, deletionAtBlockStart));
        blockFirst = null;
    }

    /** Ends the partition. Returns false if the partition was empty and nothing was written. */
    boolean finish() throws IOException {
        if (!isHeaderWritten) {
            return false;
        }
        if (!openDeletion.isLive()) {
            throw new IllegalStateException("partition " + partition.key() + " ends in an open range tombstone");
        }
        if (first != null && last != null) {
            if (blockFirst != null && !blocks.isEmpty()) {
                endBlock(blockFirst, last);
            }
            statistics.addExtent(first, last);
        }
        Varint.put(data.ensureRemaining(1), 0);
        return true;
    }

    /** Returns the column index, or empty if the partition fits in one block. */
    Optional<ColumnIndex> columns() {
        if (blocks.size() <= 1) {
            return Optional.empty();
        }
        boolean hasStatic = !partition.staticRowData().isEmpty();
        return Optional.of(new ColumnIndex(headerLength, partition.deletion(), hasStatic, blocks));
    }
}
