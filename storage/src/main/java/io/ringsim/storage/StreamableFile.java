package io.ringsim.storage;

import io.ringsim.data.TableId;
import java.util.List;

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
        TableId table,
        String sstable,
        Coverage sections,
        long bytes,
        long stored,
        int components,
        SizedData data,
        FileIdentity identity) {
    /**
     * Describes a file that this node has selected, and derives its identity.
     *
     * @param content tells an SSTable with rows from another of the same name, which a wiped node uses again
     */
    public static StreamableFile of(
            TableId table,
            String sstable,
            String content,
            Coverage sections,
            long bytes,
            long stored,
            int components,
            SizedData data) {
        var parts = List.of(
                table.keyspace(),
                table.uniqueName(),
                sstable,
                content,
                sections.ranges(),
                bytes,
                components,
                data.encode());
        return new StreamableFile(
                table, sstable, sections, bytes, stored, components, data, FileIdentity.of(parts.toString()));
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
