package io.ringsim.storage.sstable;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.TableOptions.Compression;
import io.ringsim.network.wire.Varint;
import io.ringsim.ring.Partitioner;
import io.ringsim.storage.disk.RealDisk;
import io.ringsim.storage.disk.WholeFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files whose lengths are consistent and whose checksums are valid, but which a small heap cannot hold. */
class ForgedLengthsTest {
    private static final int HUGE = 256 << 20;
    private static final int CHUNK = 1 << 20;

    @TempDir
    private Path folder;

    @Test
    void noLengthInAFileExhaustsTheHeap() throws IOException, InterruptedException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var output = folder.resolve("output");
        var process = new ProcessBuilder(
                        java,
                        "-Xmx64m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        getClass().getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(2, MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(output).content().contains("9 refused");
        assertThat(process.exitValue()).as(Files.readString(output)).isZero();
    }

    /** Runs with a heap of 64 MiB. Each read must throw an {@code IOException} that starts with the name of its file. */
    public static void main(String[] arguments) throws Exception {
        var folder = Path.of(arguments[0]);
        var disk = RealDisk.at(folder);
        var reads = new LinkedHashMap<String, Callable<?>>();
        reads.put("record", () -> WholeFiles.read(disk, sparse(folder, "record"), 0, HUGE, ""));
        reads.put(
                "filter",
                () -> SmallFile.read(disk, sparse(folder, "filter"), Component.FILTER, new Statistics.Part(HUGE, 0)));
        reads.put(
                "index",
                () -> FileView.of(disk.openRead(sparse(folder, "index"))).readRegion(0, HUGE, new ReadBuffers()));
        int count = 8 << 20;
        reads.put(
                "summary",
                () -> Summary.read(
                        body(count, Summary.INTERVAL, count),
                        Partitioner.MURMUR3,
                        HUGE,
                        (long) count * Summary.INTERVAL,
                        "summary"));
        reads.put("regular", () -> ChunkTable.read(body(count, (long) count * CHUNK, count), CHUNK, "regular"));
        reads.put("irregular", () -> ChunkTable.read(body(count, 0, 1, count), CHUNK, "irregular"));
        reads.put("key", () -> zeros(folder, "key", 0).readBytes(HUGE));
        reads.put("row", () -> LargeRowReader.read(zeros(folder, "row", HUGE / 2), HUGE));
        reads.put("chunk", () -> compressedChunk(folder, "chunk").readChunk(0, new ReadBuffers()));

        for (var read : reads.entrySet()) {
            try {
                read.getValue().call();
                throw new AssertionError(read.getKey() + " was read");
            } catch (IOException refused) {
                assertThat(refused).hasMessageStartingWith(read.getKey()).hasMessageContaining("-Xmx");
            }
        }
        System.out.println(reads.size() + " refused");
    }

    private static String sparse(Path folder, String name) throws IOException {
        try (var file = new RandomAccessFile(folder.resolve(name).toFile(), "rw")) {
            file.setLength(HUGE);
        }
        return name;
    }

    /** Returns the numbers, followed by so many zero bytes. */
    private static ByteBuffer body(int zeros, long... numbers) {
        var body = ByteBuffer.allocate(zeros + 32);
        for (long number : numbers) {
            Varint.put(body, number);
        }
        return body.rewind();
    }

    /** Returns a cursor over a sparse file with valid checksums, which starts with the flags of a row and a length. */
    private static DataCursor zeros(Path folder, String name, int clusteringLength) throws IOException {
        var table = ChunkTable.uncompressed(HUGE, CHUNK, name);
        var first = body(CHUNK, 0, clusteringLength).array();
        int zerosChecksum = SmallFile.crc(new byte[CHUNK], CHUNK);
        try (var file = new RandomAccessFile(folder.resolve(name).toFile(), "rw")) {
            file.seek(table.offset(0));
            file.write(first, 0, CHUNK);
            for (int i = 0; i < table.chunks(); i++) {
                file.seek(table.offset(i) + CHUNK);
                file.writeInt(i == 0 ? SmallFile.crc(first, CHUNK) : zerosChecksum);
            }
        }
        return new DataCursor(DataFile.open(RealDisk.at(folder), name, Compression.NONE, table), new ReadBuffers());
    }

    /** Returns a file whose only chunk has one byte, and claims to expand to the maximum chunk length. */
    private static DataFile compressedChunk(Path folder, String name) throws IOException {
        var stored = ChunkTable.write(DataHeader.MAX_CHUNK, new int[] {1}, 1);
        var table = ChunkTable.read(stored, DataHeader.MAX_CHUNK, name);
        var content = ByteBuffer.allocate((int) table.fileSize());
        content.putInt(DataHeader.BYTES + 1, SmallFile.crc(new byte[1], 1));
        Files.write(folder.resolve(name), content.array());
        return DataFile.open(RealDisk.at(folder), name, Compression.LZ4, table);
    }
}
