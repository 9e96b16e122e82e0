package io.ringsim.storage.sstable;

import io.ringsim.data.TableOptions.Compression;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.disk.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The components of an open SSTable. The data and index files stay open, and the other components are held in memory.
 *
 * @param filter the Bloom filter, or empty if the SSTable has none
 */
record OpenFiles(Statistics statistics, Optional<BloomFilter> filter, DataFile data, IndexFile index, long onDiskBytes)
        implements Closeable {

    static OpenFiles open(Disk disk, String directory, SSTableId id, Statistics statistics) throws IOException {
        return new Opener(disk, directory, id, statistics).open();
    }

    /** Opens the components in turn, and checks each against its size and checksum in the statistics. */
    private record Opener(Disk disk, String directory, SSTableId id, Statistics statistics) {
        OpenFiles open() throws IOException {
            long onDiskBytes = totalSize();
            SSTableFiles.checkToc(disk, path(Component.TOC), statistics.allComponents());
            var partitioner = statistics.partitioner();
            var content = statistics.content();
            var index = part(Component.INDEX);
            var summary = Summary.read(
                    read(Component.SUMMARY), partitioner, index.size(), content.partitions(), path(Component.SUMMARY));
            Optional<BloomFilter> filter = statistics.part(Component.FILTER).isPresent()
                    ? Optional.of(BloomFilter.read(read(Component.FILTER), path(Component.FILTER)))
                    : Optional.empty();
            var chunks = readChunks();
            var data = DataFile.open(disk, path(Component.DATA), chunks.compression, chunks.table);
            try {
                var indexFile = openIndex(index);
                return new OpenFiles(
                        statistics,
                        filter,
                        data,
                        new IndexFile(indexFile, summary, partitioner, content.partitions(), content.dataLength()),
                        onDiskBytes);
            } catch (IOException failure) {
                data.close();
                throw failure;
            }
        }

        /** Returns the size of all components. Only those that the statistics do not list are measured on disk. */
        private long totalSize() throws IOException {
            long bytes = 0;
            for (var component : statistics.allComponents()) {
                var part = statistics.part(component);
                bytes += part.isPresent() ? part.get().size() : size(component);
            }
            return bytes;
        }

        private record Chunks(Compression compression, ChunkTable table) {}

        private Chunks readChunks() throws IOException {
            var path = path(Component.DATA);
            var header = DataFile.readHeader(disk, path);
            var content = statistics.content();
            boolean hasComputedOffsets = header.compression() == Compression.NONE
                    && statistics.part(Component.COMPRESSION_INFO).isEmpty();
            var table = hasComputedOffsets
                    ? ChunkTable.uncompressed(content.dataLength(), header.chunkLength(), path)
                    : ChunkTable.read(
                            read(Component.COMPRESSION_INFO), header.chunkLength(), path(Component.COMPRESSION_INFO));
            if (table.dataLength() != content.dataLength()
                    || table.fileSize() != part(Component.DATA).size()) {
                throw Header.corrupt(
                        path,
                        0,
                        "the chunks hold " + table.dataLength() + " uncompressed bytes in a file of size "
                                + table.fileSize()
                                + ", but the statistics record " + content.dataLength() + " in a file of size "
                                + part(Component.DATA).size());
            }
            return new Chunks(header.compression(), table);
        }

        private FileView openIndex(Statistics.Part part) throws IOException {
            var file = disk.openRead(path(Component.INDEX));
            try {
                var view = FileView.of(file);
                checkIndex(view, part);
                return view;
            } catch (IOException failure) {
                file.close();
                throw failure;
            }
        }

        private static void checkIndex(FileView file, Statistics.Part part) throws IOException {
            if (file.size() != part.size()) {
                throw Header.corrupt(
                        file.path(),
                        Math.min(file.size(), part.size()),
                        "the file has " + file.size() + " bytes, but the statistics record " + part.size());
            }
            Header.check(Component.INDEX, file.readRegion(0, Header.BYTES, ReadBuffers.ofThread()), file.path());
        }

        /** Returns the body of a {@link SmallFile} component, after checking it against the statistics. */
        private ByteBuffer read(Component component) throws IOException {
            return SmallFile.read(disk, path(component), component, part(component))
                    .body();
        }

        private Statistics.Part part(Component component) throws IOException {
            return statistics
                    .part(component)
                    .orElseThrow(() -> Header.corrupt(
                            path(Component.STATISTICS),
                            Header.BYTES,
                            "the statistics do not list " + component.suffix()));
        }

        private long size(Component component) throws IOException {
            try (var file = disk.openRead(path(component))) {
                return file.size();
            }
        }

        private String path(Component component) {
            return SSTableFiles.path(directory, id, component);
        }
    }

    SSTableSection section(TokenRange range, IndexFile.Boundary from, IndexFile.Boundary to) {
        return new SSTableSection(range, from.position(), to.position(), to.ordinal() - from.ordinal());
    }

    SSTableSection wholeSection(Partitioner partitioner) {
        var everything = new TokenRange(partitioner.minimum(), partitioner.minimum());
        return section(everything, index.start(), index.end());
    }

    @Override
    public void close() throws IOException {
        data.close();
        index.close();
    }
}
