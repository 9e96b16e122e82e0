package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.Row;
import io.ringsim.data.RowData;
import io.ringsim.data.Slice;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.Unfiltered;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open, reference-counted SSTable. Thread-safe.
 *
 * <p>A reader starts with one reference, and each user holds another. Releasing the last reference closes the files,
 * and deletes them if the SSTable was {@link #markObsolete marked obsolete}.
 *
 * <p>Corruption is reported as a {@link io.ringsim.storage.disk.CorruptFileException}, which iterators wrap in an
 * {@link UncheckedIOException}.
 */
public final class SSTableReader {
    private static final Logger LOG = LoggerFactory.getLogger(SSTableReader.class);

    private final Disk disk;
    private final String directory;
    private final SSTableId id;
    private final TableMetadata table;
    private final Partitioner partitioner;
    private final OpenFiles files;
    private final AtomicInteger references = new AtomicInteger(1);
    private volatile List<TokenRange> oldCopy = List.of();
    private volatile boolean obsolete;

    private SSTableReader(
            Disk disk, String directory, SSTableId id, TableMetadata table, Partitioner partitioner, OpenFiles files) {
        this.disk = disk;
        this.directory = directory;
        this.id = id;
        this.table = table;
        this.partitioner = partitioner;
        this.files = files;
    }

    /**
     * Opens an SSTable. Loads and verifies all components except the data and the index.
     *
     * @throws io.ringsim.storage.disk.CorruptFileException if a component is corrupt, or belongs to another SSTable, table or
     *     partitioner
     */
    public static SSTableReader open(
            Disk disk, String directory, SSTableId id, TableMetadata table, Partitioner partitioner)
            throws IOException {
        var path = SSTableFiles.path(directory, id, Component.STATISTICS);
        var statistics = Statistics.read(disk, path);
        statistics.check(table, partitioner, path);
        return new SSTableReader(
                disk, directory, id, table, partitioner, OpenFiles.open(disk, directory, id, statistics));
    }

    /** Opens an SSTable without a schema. The table metadata and the partitioner come from the SSTable's statistics. */
    public static SSTableReader openWithoutSchema(Disk disk, String directory, SSTableId id) throws IOException {
        var statistics = Statistics.read(disk, SSTableFiles.path(directory, id, Component.STATISTICS));
        return new SSTableReader(
                disk,
                directory,
                id,
                statistics.table(),
                statistics.partitioner(),
                OpenFiles.open(disk, directory, id, statistics));
    }

    public SSTableId id() {
        return id;
    }

    public TableMetadata table() {
        return table;
    }

    public Partitioner partitioner() {
        return partitioner;
    }

    public SSTableStats stats() {
        return files.statistics().content();
    }

    /** Returns the CRC-32 of the data, which tells the SSTable from another one of the same generation. */
    public long digest() {
        return Integer.toUnsignedLong(
                files.statistics().part(Component.DATA).orElseThrow().checksum());
    }

    /** Returns the sizes and checksums of the components, with the statistics of the rows. Equal for equal SSTables. */
    public String describeContent() {
        var body = files.statistics().write();
        var bytes = new byte[body.remaining()];
        body.get(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    public Key first() {
        return files.statistics().first();
    }

    public Key last() {
        return files.statistics().last();
    }

    /**
     * Returns the normalised ranges in which the SSTable is an old copy: data that is kept on disk, but set aside and
     * not served. The read methods do not skip these ranges, so a caller that serves data must.
     */
    public List<TokenRange> oldCopy() {
        return oldCopy;
    }

    public void setOldCopy(List<TokenRange> normalised) {
        oldCopy = List.copyOf(normalised);
    }

    /** Returns the parts of normalised ranges that are outside the {@link #oldCopy}. */
    public List<TokenRange> liveParts(List<TokenRange> normalised) {
        return oldCopy.isEmpty() ? normalised : TokenRange.difference(normalised, oldCopy);
    }

    /** Returns whether the key is outside the {@link #oldCopy}. */
    public boolean isLive(Key key) {
        return oldCopy.isEmpty() || oldCopy.stream().noneMatch(range -> range.contains(key.token()));
    }

    /** Returns whether the key lies between the {@link #first} and the {@link #last} key, inclusive. */
    public boolean spans(Key key) {
        return key.compareTo(first()) >= 0 && key.compareTo(last()) <= 0;
    }

    /** Checks the Bloom filter, without disk access. Returns false only if the SSTable does not contain the key. */
    public boolean mayContain(Key key) {
        return files.filter().isEmpty() || files.filter().get().mayContain(key);
    }

    /** Looks up the key in the index, without checking {@link #mayContain}. Returns empty if the key is absent. */
    public Optional<IndexEntry> locate(Key key) throws IOException {
        return files.index().locate(key, ReadBuffers.ofThread());
    }

    /**
     * Reads slices of a partition.
     *
     * @param entry the key's index entry in this SSTable
     * @param slices non-overlapping slices in ascending order, even if {@code reversed} is true
     */
    public UnfilteredRows read(IndexEntry entry, Key key, List<Slice> slices, boolean reversed) throws IOException {
        return read(entry, key, slices, reversed, /* bufferSize= */ 0);
    }

    /** Reads slices of a partition, {@code bufferSize} bytes at a time, or chunk by chunk if that is 0. */
    public UnfilteredRows read(IndexEntry entry, Key key, List<Slice> slices, boolean reversed, int bufferSize)
            throws IOException {
        var order = table.comparator();
        var nonEmptySlices = new ArrayList<Slice>(slices.size());
        for (var slice : slices) {
            if (slice.from().compareTo(slice.to(), order) < 0) {
                nonEmptySlices.add(slice);
            }
        }
        if (entry.columns().isPresent()) {
            return readWide(entry, entry.columns().get(), key, nonEmptySlices, reversed, bufferSize);
        }
        var cursor = new DataCursor(files.data(), ReadBuffers.ofThread());
        var header = readHeader(cursor, entry, key);
        long end = entry.position() + entry.size();
        Iterator<Unfiltered> items = nonEmptySlices.isEmpty()
                ? Collections.emptyIterator()
                : SliceReader.forNarrowPartition(
                        files.data(), order, cursor.position(), end, nonEmptySlices, reversed, bufferSize);
        return new UnfilteredRows(key, header.deletion(), header.staticRow(), reversed, items);
    }

    private UnfilteredRows readWide(
            IndexEntry entry,
            ColumnIndex columns,
            Key key,
            List<Slice> nonEmptySlices,
            boolean reversed,
            int bufferSize)
            throws IOException {
        RowData staticRow = columns.hasStatic()
                ? readHeader(new DataCursor(files.data(), ReadBuffers.ofThread()), entry, key)
                        .staticRow()
                : Row.empty(Bytes.EMPTY);
        return new UnfilteredRows(
                key,
                columns.deletion(),
                staticRow,
                reversed,
                SliceReader.forWidePartition(
                        files.data(),
                        table.comparator(),
                        entry.position(),
                        columns,
                        nonEmptySlices,
                        reversed,
                        bufferSize));
    }

    private PartitionHeader readHeader(DataCursor cursor, IndexEntry entry, Key key) throws IOException {
        cursor.seek(entry.position());
        var header = PartitionHeader.read(cursor);
        if (!header.key().equals(key.bytes())) {
            throw files.data()
                    .corrupt(entry.position(), "found key " + header.key() + " where the index expects " + key.bytes());
        }
        return header;
    }

    /**
     * Returns a scanner over the partitions whose tokens are in the ranges.
     *
     * @param ranges normalised ranges, or an empty list for all partitions
     */
    public PartitionScanner scan(List<TokenRange> ranges) throws IOException {
        var sections = ranges.isEmpty() ? List.of(files.wholeSection(partitioner)) : sections(ranges);
        return new PartitionScanner(files.data(), table, partitioner, sections);
    }

    /** Returns one section of the data for each range that contains at least one partition. */
    public List<SSTableSection> sections(List<TokenRange> normalised) throws IOException {
        var sections = new ArrayList<SSTableSection>();
        for (var range : normalised) {
            var buffers = ReadBuffers.ofThread();
            var from = files.index().boundaryAfter(range.left(), buffers);
            var to = range.right().isMinimum()
                    ? files.index().end()
                    : files.index().boundaryAfter(range.right(), buffers);
            if (from.ordinal() < to.ordinal()) {
                sections.add(files.section(range, from, to));
            }
        }
        return sections;
    }

    /** Returns the byte stream that transfers these sections. */
    public ContentSource source(List<SSTableSection> sections) throws IOException {
        return SectionSource.of(files, sections);
    }

    /** Returns the byte stream that transfers the entire SSTable, component by component. */
    public ContentSource entireSource() throws IOException {
        return new EntireSource(disk, directory, id, files.statistics(), () -> references.get() == 0);
    }

    /** Estimates the number of partitions in a non-wrapping range from the index summary, without disk access. */
    public long estimatedKeys(TokenRange range) {
        var summary = files.index().summary();
        long last = range.right().isMinimum() ? summary.size() - 1 : summary.blockOf(range.right());
        return Math.min(stats().partitions(), (last - summary.blockOf(range.left())) * Summary.INTERVAL);
    }

    /** Returns every 128th key in a non-wrapping range from the index summary, without disk access. */
    public List<Key> keySample(TokenRange range) {
        var summary = files.index().summary();
        int last = range.right().isMinimum() ? summary.size() - 1 : summary.blockOf(range.right());
        var sample = new ArrayList<Key>();
        for (int block = summary.blockOf(range.left()) + 1; block <= last; block++) {
            sample.add(summary.key(block));
        }
        return sample;
    }

    /** Acquires a reference. Returns false if the last reference has already been released. */
    public boolean tryAcquire() {
        while (true) {
            int count = references.get();
            if (count == 0) {
                return false;
            }
            if (references.compareAndSet(count, count + 1)) {
                return true;
            }
        }
    }

    /**
     * Releases a reference. The last release closes the files, and deletes them if they are obsolete. A failed deletion
     * is only logged, and the files are deleted at the next startup.
     *
     * @throws IllegalStateException if all references have already been released
     */
    public void release() {
        int remaining = references.decrementAndGet();
        Assertion.REFERENCES_ARE_RELEASED_ONCE.require(
                remaining >= 0, "%s was released more often than acquired", this);
        if (remaining > 0) {
            return;
        }
        try {
            files.close();
            if (obsolete) {
                SSTableFiles.delete(disk, directory, id, components());
            }
        } catch (IOException failure) {
            LOG.warn(
                    "could not close or delete SSTable {} in {}; its files remain until the next startup: {}",
                    id,
                    directory,
                    failure.getMessage());
        }
    }

    /** Marks the files for deletion when the last reference is released. */
    public void markObsolete() {
        obsolete = true;
    }

    /** Returns the total size of all components, in bytes. */
    public long onDiskBytes() {
        return files.onDiskBytes();
    }

    public List<Component> components() {
        return files.statistics().allComponents();
    }

    /** Returns true if the disk knows that a component is not durable. See {@link Disk#isUnsynced}. */
    public boolean isUnsynced() {
        return components().stream().anyMatch(component -> disk.isUnsynced(path(component), Long.MAX_VALUE));
    }

    public String path(Component component) {
        return SSTableFiles.path(directory, id, component);
    }

    @Override
    public String toString() {
        return path(Component.DATA);
    }
}
