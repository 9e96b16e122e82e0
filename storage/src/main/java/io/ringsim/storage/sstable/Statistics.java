package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import io.ringsim.data.Key;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.network.wire.Varint;
import io.ringsim.ring.Partitioner;
import io.ringsim.storage.codec.RowCodec;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;

/**
 * The content of {@link Component#STATISTICS}.
 *
 * <pre>
 * body        text partitioner, text keyspace, text table, text comparator, text subcomparator (empty for a Standard table),
 *             bytes first key, bytes last key,
 *             varint partitions, varint rows, varint cells, varint tombstones,
 *             long min timestamp, long max timestamp, long min local deletion time, long max local deletion time,
 *             end lowest, end highest, varint flags,
 *             varint length of the uncompressed data, varint length of Data.db,
 *             varint segment and varint offset of the first commit log position, the same for the last position,
 *             varint level, varint oldest write (seconds since the epoch; 0 if unknown),
 *             varint deletion times, for each: long time, varint count,
 *             varint components, for each: byte component, varint size, varint checksum
 *   flags     1 has partition deletions, 2 the counts are estimates and the minima and maxima are only bounds
 * </pre>
 *
 * <ul>
 *   <li>{@code rows} excludes static rows. {@code tombstones} counts both bounds of a range tombstone.
 *   <li>Data that neither expires nor is deleted has the local deletion time 2^63 - 1.
 *   <li>{@code lowest} and {@code highest} bound all rows and markers. If there is none, their sides are 2 and -2.
 *   <li>The component list ties the files together, so an intact component of another SSTable is rejected.
 * </ul>
 *
 * @param partitioner the partitioner that orders the keys
 * @param table the table metadata that is needed to read the rows
 * @param components the size and checksum of every component except the statistics, the digest and the TOC
 */
record Statistics(
        Partitioner partitioner,
        TableMetadata table,
        Key first,
        Key last,
        SSTableStats content,
        EnumMap<Component, Part> components) {

    private static final int DELETIONS = 1;
    private static final int ESTIMATED = 2;

    /** An upper bound on the serialized size of all fields that {@link #maxSize} does not measure. */
    private static final int MAX_FIXED_BYTES = 1024;

    /** An upper bound on the size of the file, in which only two keys and two clusterings can be long. */
    private static final int MAX_FILE_BYTES = 64 << 20;

    private static final int MAX_UTF8_BYTES_PER_CHAR = 4;

    /** The components that every SSTable has, and whose size and checksum the statistics do not record. */
    private static final List<Component> UNLISTED = List.of(Component.STATISTICS, Component.DIGEST, Component.TOC);

    /**
     * The expected size and checksum of a component.
     *
     * @param checksum the CRC-32 digest for the data, the CRC32C of the whole file for the index, and the trailing CRC32C
     *     for other components
     */
    record Part(long size, int checksum) {}

    static Statistics read(Disk disk, String path) throws IOException {
        var body =
                SmallFile.read(disk, path, Component.STATISTICS, MAX_FILE_BYTES).body();
        try {
            return read(body);
        } catch (MalformedException cause) {
            throw SmallFile.malformed(path, body, cause);
        }
    }

    static Statistics read(ByteBuffer body) throws MalformedException {
        try {
            var statistics = parse(body);
            if (body.hasRemaining()) {
                throw new MalformedException("found " + body.remaining() + " unexpected trailing bytes");
            }
            return statistics;
        } catch (IllegalArgumentException cause) {
            throw new MalformedException(String.valueOf(cause.getMessage()), cause);
        }
    }

    private static Statistics parse(ByteBuffer from) throws MalformedException {
        var partitioner = Partitioner.forName(readText(from));
        var table = readTable(from);
        var first = Key.of(partitioner, Varint.getBytes(from));
        var last = Key.of(partitioner, Varint.getBytes(from));
        var content = readContent(from);
        return new Statistics(partitioner, table, first, last, content, readParts(from));
    }

    private static TableMetadata readTable(ByteBuffer from) throws MalformedException {
        var id = new TableId(readText(from), readText(from));
        var comparator = ComparatorType.forClassName(readText(from));
        var subcomparator = readText(from);
        return new TableMetadata(
                id,
                comparator,
                Optional.of(subcomparator).filter(name -> !name.isEmpty()).map(ComparatorType::forClassName),
                List.of(),
                TableOptions.defaults());
    }

    private static SSTableStats readContent(ByteBuffer from) throws MalformedException {
        long partitions = Varint.get(from);
        long rows = Varint.get(from);
        long cells = Varint.get(from);
        long tombstones = Varint.get(from);
        long minTimestamp = Varint.getLong(from);
        long maxTimestamp = Varint.getLong(from);
        long minDeletionTime = Varint.getLong(from);
        long maxDeletionTime = Varint.getLong(from);
        var lowest = RowCodec.readSliceBound(from);
        var highest = RowCodec.readSliceBound(from);
        int flags = Varint.getInt(from, DELETIONS | ESTIMATED);
        long dataLength = Varint.get(from);
        long dataFileSize = Varint.get(from);
        var origin = readOrigin(from);
        var deletionTimes = DeletionTimes.read(from);
        return new SSTableStats(
                partitions,
                rows,
                cells,
                tombstones,
                minTimestamp,
                maxTimestamp,
                minDeletionTime,
                maxDeletionTime,
                lowest,
                highest,
                (flags & DELETIONS) != 0,
                (flags & ESTIMATED) != 0,
                dataLength,
                dataFileSize,
                deletionTimes,
                origin);
    }

    private static SSTableOrigin readOrigin(ByteBuffer from) throws MalformedException {
        var logStart = new SSTableOrigin.LogBound(Varint.get(from), Varint.get(from));
        var logEnd = new SSTableOrigin.LogBound(Varint.get(from), Varint.get(from));
        int level = Varint.getInt(from, Integer.MAX_VALUE);
        long oldestWriteSeconds = Varint.get(from);
        return new SSTableOrigin(logStart, logEnd, level, oldestWriteSeconds);
    }

    private static EnumMap<Component, Part> readParts(ByteBuffer from) throws MalformedException {
        var parts = new EnumMap<Component, Part>(Component.class);
        int count = Varint.getInt(from, Component.values().length);
        for (int i = 0; i < count; i++) {
            int letter = Varint.getByte(from);
            var component = Component.fromLetter(letter)
                    .orElseThrow(() -> new MalformedException("unknown component '" + (char) letter + "'"));
            parts.put(component, new Part(Varint.get(from), (int) Varint.get(from)));
        }
        return parts;
    }

    private static String readText(ByteBuffer from) throws MalformedException {
        return Varint.getBytes(from).toUtf8();
    }

    ByteBuffer write() {
        var to = ByteBuffer.allocate(maxSize());
        putText(partitioner.name(), to);
        putText(table.id().keyspace(), to);
        putText(table.id().table(), to);
        putText(table.comparator().className(), to);
        putText(table.subcomparator().map(ComparatorType::className).orElse(""), to);
        Varint.put(to, first.bytes());
        Varint.put(to, last.bytes());
        putContent(to);

        Varint.put(to, components.size());
        for (var entry : components.entrySet()) {
            to.put(entry.getKey().letter());
            Varint.put(to, entry.getValue().size());
            Varint.put(to, Integer.toUnsignedLong(entry.getValue().checksum()));
        }
        return to.flip();
    }

    private void putContent(ByteBuffer to) {
        Varint.put(to, content.partitions());
        Varint.put(to, content.rows());
        Varint.put(to, content.cells());
        Varint.put(to, content.tombstones());
        to.putLong(content.minTimestamp());
        to.putLong(content.maxTimestamp());
        to.putLong(content.minLocalDeletionTime());
        to.putLong(content.maxLocalDeletionTime());
        RowCodec.write(content.lowest(), to);
        RowCodec.write(content.highest(), to);
        Varint.put(to, (content.hasPartitionDeletions() ? DELETIONS : 0) | (content.estimated() ? ESTIMATED : 0));
        Varint.put(to, content.dataLength());
        Varint.put(to, content.dataFileSize());
        var origin = content.origin();
        Varint.put(to, origin.from().segment());
        Varint.put(to, origin.from().offset());
        Varint.put(to, origin.to().segment());
        Varint.put(to, origin.to().offset());
        Varint.put(to, origin.level());
        Varint.put(to, origin.oldestWriteSeconds());
        content.deletionTimes().write(to);
    }

    private int maxSize() {
        int nameBytes = MAX_UTF8_BYTES_PER_CHAR
                        * (table.id().keyspace().length() + table.id().table().length())
                + table.comparator().className().length();
        int keyBytes = first.bytes().size()
                + last.bytes().size()
                + content.lowest().clustering().size()
                + content.highest().clustering().size();
        return MAX_FIXED_BYTES + nameBytes + keyBytes + content.deletionTimes().maxSize();
    }

    private static void putText(String text, ByteBuffer to) {
        Varint.put(to, Bytes.utf8(text));
    }

    /** Throws if the SSTable was written for another table, comparator or partitioner. */
    void check(TableMetadata expected, Partitioner expectedPartitioner, String path) throws CorruptFileException {
        if (!expectedPartitioner.name().equals(partitioner.name())) {
            throw mismatch(
                    path, "the SSTable uses partitioner " + partitioner.name() + ", not " + expectedPartitioner.name());
        }
        if (!table.id().withoutIncarnation().equals(expected.id().withoutIncarnation())) {
            throw mismatch(path, "the SSTable belongs to table " + table.id() + ", not " + expected.id());
        }
        if (!table.comparator().equals(expected.comparator())) {
            throw mismatch(
                    path,
                    "the SSTable uses comparator " + table.comparator().className() + ", not "
                            + expected.comparator().className());
        }
    }

    private static CorruptFileException mismatch(String path, String problem) {
        return new CorruptFileException(
                path, Header.BYTES, problem, "move the SSTable's files to the directory of their own table");
    }

    /** Returns all components of the SSTable, in TOC order. */
    List<Component> allComponents() {
        return Arrays.stream(Component.values())
                .filter(component -> components.containsKey(component) || UNLISTED.contains(component))
                .toList();
    }

    Optional<Part> part(Component component) {
        return Optional.ofNullable(components.get(component));
    }
}
