package io.ringsim.storage;

import io.ringsim.data.TableId;

/**
 * One file of a stream: an SSTable, or sections of an SSTable, as sent to a peer.
 *
 * @param sstable the name of the source SSTable
 * @param sections the token ranges that the peer receives
 * @param bytes the number of bytes sent
 * @param stored the number of bytes on the receiver's disk; the receiver builds the other components itself, and drops
 *     the parts of boundary chunks that it did not request
 * @param components the number of component files if the entire SSTable is sent, and 1 if only sections are sent
 * @param data the content of a file of a size-only table; empty for other tables
 */
public record StreamableFile(
        TableId table, String sstable, Coverage sections, long bytes, long stored, int components, SizedData data) {
    /** Creates a file with real content. */
    public StreamableFile(TableId table, String sstable, Coverage sections, long bytes, long stored, int components) {
        this(table, sstable, sections, bytes, stored, components, SizedData.NONE);
    }

    public StreamableFile {
        if (bytes <= 0 || stored <= 0 || components <= 0) {
            throw new IllegalArgumentException("a streamed file must not be empty: " + table + "/" + sstable);
        }
    }

    /** Returns true if the entire SSTable is sent, component by component. */
    public boolean isEntire() {
        return components > 1;
    }
}
