package io.ringsim.storage;

import io.ringsim.data.TableId;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One file of a stream: an SSTable, or sections of an SSTable, as sent to a peer.
 *
 * <p>A simulation can send several small files of a size-only table as one {@linkplain #bundleOf bundle}. The header of a
 * file has no place for their number, so the bundle's name states it.
 *
 * @param sstable the name of the source SSTable, or of a bundle: {@code nb-5-big-Data.db and 63 more}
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
    private static final Pattern BUNDLE_NAME = Pattern.compile(" and (\\d{1,4}) more$");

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

    /**
     * Returns one file with the sections, bytes, components and identity of all parts together, but without their data.
     *
     * @param parts at least two files of one table, of which all or none are {@linkplain #isEntire() entire}
     */
    public static StreamableFile bundleOf(List<StreamableFile> parts) {
        var first = parts.getFirst();
        return new StreamableFile(
                first.table,
                first.sstable + " and " + (parts.size() - 1) + " more",
                Coverage.of(parts.stream()
                        .flatMap(part -> part.sections.ranges().stream())
                        .distinct()
                        .toList()),
                parts.stream().mapToLong(StreamableFile::bytes).sum(),
                parts.stream().mapToLong(StreamableFile::stored).sum(),
                parts.stream().mapToInt(StreamableFile::components).sum(),
                SizedData.NONE,
                FileIdentity.sum(parts));
    }

    public StreamableFile {
        if (bytes <= 0 || stored <= 0 || components <= 0) {
            throw new IllegalArgumentException("a streamed file must not be empty: " + table + "/" + sstable);
        }
    }

    /** Returns true if the entire SSTable is sent, component by component. */
    public boolean isEntire() {
        return components > sstableCount();
    }

    /** Returns the number of SSTables in this file, which is 1 unless it is a bundle. */
    public int sstableCount() {
        return sstableCountOf(sstable);
    }

    /** Returns the {@link #sstableCount} of a file with the given {@link #sstable} name. */
    public static int sstableCountOf(String name) {
        var bundle = BUNDLE_NAME.matcher(name);
        return bundle.find() ? 1 + Integer.parseInt(bundle.group(1)) : 1;
    }
}
