package io.ringsim.storage.sized;

import io.ringsim.data.TableId;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.StreamableFile;
import io.ringsim.storage.TokenPosition;
import java.util.Optional;

/**
 * An SSTable of a size-only table. Its size, with all components, is that of its data. Immutable.
 *
 * @param name the file name of the Data component, unique within the table, such as {@code nb-5-big-Data.db}
 * @param position orders the live SSTables of a table by their creation
 */
public record SizedSSTable(TableId table, String name, SizedData data, Origin origin, int position) {
    /** The writer of an SSTable. A cleanup keeps the origin. */
    public enum Origin {
        /** The aggregate: one growing SSTable that stands for the newest flushes and their small compactions. */
        GROWING,
        /** An aggregate that has stopped growing, and can be compacted and streamed. */
        FLUSHED,
        /** A file that was received from another node, and has not kept a level. */
        STREAMED,
        /** The output of a compaction, initial data, or a received file that has kept its level under LCS. */
        COMPACTED
    }

    /** The identity of an SSTable on its disk. */
    record Id(TableId table, String name) {}

    Id id() {
        return new Id(table, name);
    }

    public long bytes() {
        return data.bytes();
    }

    /** Orders the SSTables of a table by size, and those of equal size by their creation. */
    int compareBySize(SizedSSTable other) {
        int bySize = Long.compare(bytes(), other.bytes());
        return bySize == 0 ? Integer.compare(position, other.position) : bySize;
    }

    /** Returns the file that streams the requested ranges, or empty if the SSTable has no bytes in them. */
    Optional<StreamableFile> fileFor(Coverage requested, TableShape shape, SizeModel model) {
        var part = data.within(requested);
        double chunkBytes = shape.compressedBytes(model.chunkBytes()) / shape.dataShare(model);
        return fileOf(part, surplusOfChunks(part.coverage(), chunkBytes), shape, model);
    }

    /**
     * Returns the file that streams a part of the data, or empty if the part has no bytes.
     *
     * @param surplus the bytes that share compression chunks with the part. They are sent, but not stored.
     */
    Optional<StreamableFile> fileOf(SizedData part, double surplus, TableShape shape, SizeModel model) {
        if (part.bytes() == 0) {
            return Optional.empty();
        }
        boolean isEntire = model.entireSSTables() && part.equals(data);
        long sectionBytes =
                Math.max(1, Math.round(Math.min((double) bytes(), part.bytes() + surplus) * shape.dataShare(model)));
        return Optional.of(StreamableFile.of(
                table,
                name,
                /* content= */ "",
                part.coverage(),
                isEntire ? bytes() : sectionBytes,
                part.bytes(),
                isEntire ? model.components() : 1,
                part));
    }

    /**
     * Returns the extra bytes that are sent because chunks are sent whole. Each boundary of a section adds half a chunk, as
     * far as the gap beside it has that many bytes.
     */
    private double surplusOfChunks(Coverage sections, double chunkBytes) {
        var coverage = data.coverage();
        double width = coverage.width().doubleValue();
        double bytesPerToken = bytes() / Math.max(1, width);
        double surplus = 0;
        double previousEnd = 0;
        for (var section : sections.ranges()) {
            double start = coverage.widthBefore(section).doubleValue();
            double gapBytes = Math.max(0, start - previousEnd) * bytesPerToken;
            // The gap before the first section has one boundary, and a gap between sections has two.
            surplus += Math.min(gapBytes, previousEnd == 0 ? chunkBytes / 2 : chunkBytes);
            previousEnd = start + TokenPosition.width(section).doubleValue();
        }
        return surplus + Math.min(Math.max(0, width - previousEnd) * bytesPerToken, chunkBytes / 2);
    }

    @Override
    public String toString() {
        return table + "/" + name;
    }
}
