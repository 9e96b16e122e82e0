package io.ringsim.storage.sstable;

import io.ringsim.data.Key;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions.Compression;
import io.ringsim.ring.Partitioner;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.TrickleFsyncFile;
import io.ringsim.storage.disk.WriteBehind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;

/**
 * The component files of an SSTable that is being written. They have temporary names until all are complete and
 * fsynced.
 */
final class NewComponents {
    private final Disk disk;
    private final String directory;
    private final SSTableId id;
    private final TableMetadata table;
    private final WriteBehind writeBehind;
    private final List<Component> createdComponents = new ArrayList<>();
    private final List<TrickleFsyncFile> files = new ArrayList<>();

    NewComponents(Disk disk, String directory, SSTableId id, TableMetadata table, WriteBehind writeBehind) {
        this.disk = disk;
        this.directory = directory;
        this.id = id;
        this.table = table;
        this.writeBehind = writeBehind;
    }

    /**
     * The input for the components that are written after the data and the index.
     *
     * @param digest the CRC-32 of the data file
     * @param chunks the body of {@link Component#COMPRESSION_INFO}, or empty to omit that component
     */
    record Content(
            Key first,
            Key last,
            SSTableStats statistics,
            long digest,
            IndexWriter index,
            Optional<BloomFilter> filter,
            Optional<ByteBuffer> chunks) {}

    /** Creates the temporary file of a component. The file is fsynced and closed when the SSTable is completed. */
    TrickleFsyncFile create(Component component) throws IOException {
        createdComponents.add(component);
        var file = new TrickleFsyncFile(disk.create(temporaryPath(component)), writeBehind);
        files.add(file);
        return file;
    }

    SSTableId id() {
        return id;
    }

    WriteBehind writeBehind() {
        return writeBehind;
    }

    String temporaryPath(Component component) {
        return SSTableFiles.join(directory, id.temporaryName(component));
    }

    /**
     * Writes the remaining components, fsyncs all files and renames them to their final names. The SSTable is durable
     * when this method returns.
     */
    SSTableReader complete(Content content) throws IOException {
        var index = content.index();
        var parts = new EnumMap<Component, Statistics.Part>(Component.class);
        parts.put(Component.DATA, new Statistics.Part(content.statistics().dataFileSize(), (int) content.digest()));
        parts.put(Component.INDEX, index.part());
        write(Component.SUMMARY, index.summary().write(), parts);
        if (content.filter().isPresent()) {
            write(Component.FILTER, content.filter().get().write(), parts);
        }
        if (content.chunks().isPresent()) {
            write(Component.COMPRESSION_INFO, content.chunks().get(), parts);
        }
        var partitioner = index.summary().partitioner();
        return complete(
                new Statistics(partitioner, table, content.first(), content.last(), content.statistics(), parts));
    }

    /**
     * Completes the SSTable when all components listed in the statistics are written. Adds the statistics, digest and
     * TOC, then fsyncs and renames all files.
     */
    SSTableReader complete(Statistics statistics) throws IOException {
        write(Component.STATISTICS, statistics.write(), new EnumMap<>(Component.class));
        long digest = Integer.toUnsignedLong(
                statistics.part(Component.DATA).orElseThrow().checksum());
        create(Component.DIGEST).write(ByteBuffer.wrap(Long.toString(digest).getBytes(StandardCharsets.US_ASCII)), 0);
        create(Component.TOC).write(SSTableFiles.formatToc(statistics.allComponents()), 0);
        ParallelFsync.syncAll(files, writeBehind);
        closeFiles();
        return publish(statistics.partitioner());
    }

    /** Builds the chunk table from the statistics and the compression info, which must be complete. */
    ChunkTable readChunkTable(DataHeader header, Statistics statistics) throws IOException {
        var part = statistics.part(Component.COMPRESSION_INFO);
        if (part.isEmpty()) {
            if (header.compression() != Compression.NONE) {
                throw Header.corrupt(
                        temporaryPath(Component.DATA),
                        0,
                        "the data is compressed, but the compression info is missing");
            }
            return ChunkTable.uncompressed(
                    statistics.content().dataLength(), header.chunkLength(), temporaryPath(Component.DATA));
        }
        var path = temporaryPath(Component.COMPRESSION_INFO);
        return ChunkTable.read(
                SmallFile.read(disk, path, Component.COMPRESSION_INFO, SmallFile.LIMIT)
                        .body(),
                header.chunkLength(),
                path);
    }

    /** Renames the files. The TOC comes last, after a directory fsync, because it marks the SSTable as complete. */
    private SSTableReader publish(Partitioner partitioner) throws IOException {
        for (var component : createdComponents) {
            if (component != Component.TOC) {
                disk.rename(temporaryPath(component), SSTableFiles.path(directory, id, component));
            }
        }
        disk.syncDirectory(directory);
        disk.rename(temporaryPath(Component.TOC), SSTableFiles.path(directory, id, Component.TOC));
        disk.syncDirectory(directory);
        return SSTableReader.open(disk, directory, id, table, partitioner);
    }

    private void write(Component component, ByteBuffer body, EnumMap<Component, Statistics.Part> parts)
            throws IOException {
        var content = SmallFile.content(temporaryPath(component), component, body);
        int size = content.remaining();
        parts.put(component, new Statistics.Part(size, content.getInt(size - Integer.BYTES)));
        create(component).write(content, 0);
    }

    private void closeFiles() throws IOException {
        for (var file : files) {
            file.close();
        }
        files.clear();
    }

    /** Deletes all components written so far. */
    void delete() throws IOException {
        closeFiles();
        // Delete in reverse order, so that the TOC is deleted first.
        for (int i = createdComponents.size() - 1; i >= 0; i--) {
            disk.delete(SSTableFiles.path(directory, id, createdComponents.get(i)));
            disk.delete(temporaryPath(createdComponents.get(i)));
        }
    }
}
