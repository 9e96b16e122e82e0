package io.ringsim.storage.sstable;

import io.ringsim.storage.disk.TrickleFsyncFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** Writes a {@link Component#DATA} file as compressed chunks, each followed by its checksum. */
final class ChunkFile {

    private final TrickleFsyncFile file;
    private final int chunkLength;
    private final int bufferSize;
    private final Compressor compressor;
    private final CRC32C chunkChecksum = new CRC32C();
    private final CRC32 digest = new CRC32();

    private ByteBuffer output;

    /** The number of bytes written from {@code output} to the file so far. */
    private long writtenBytes;

    private int writes;

    private int[] storedLengths = new int[16];
    private int chunkCount;

    ChunkFile(TrickleFsyncFile file, DataHeader header, boolean portable, int bufferSize) throws IOException {
        this.bufferSize = bufferSize;
        this.output = ByteBuffer.allocate(DataHeader.BYTES);
        this.file = file;
        this.chunkLength = header.chunkLength();
        this.compressor = Compressor.of(header.compression(), portable);
        header.write(output);
    }

    /**
     * Splits the buffer into chunks and writes them. Only the last chunk of the file may be shorter than the chunk
     * length.
     */
    void write(ByteBuffer plain) throws IOException {
        int end = plain.limit();
        for (int offset = 0; offset < end; offset += chunkLength) {
            writeChunk(plain.array(), plain.arrayOffset() + offset, Math.min(chunkLength, end - offset));
        }
    }

    private void writeChunk(byte[] plain, int offset, int length) throws IOException {
        makeRoom(compressor.maxCompressedLength(length) + ChunkTable.CHECK_BYTES);
        int start = output.position();
        int storedLength = compressor.compress(plain, offset, length, output.array(), start);
        if (storedLength >= length) {
            System.arraycopy(plain, offset, output.array(), start, length);
            storedLength = length;
        }
        chunkChecksum.reset();
        chunkChecksum.update(output.array(), start, storedLength);
        output.position(start + storedLength).putInt((int) chunkChecksum.getValue());
        if (chunkCount == storedLengths.length) {
            storedLengths = Arrays.copyOf(storedLengths, 2 * chunkCount);
        }
        storedLengths[chunkCount++] = storedLength;
    }

    private void makeRoom(int bytes) throws IOException {
        if (output.remaining() >= bytes) {
            return;
        }
        if (output.position() + bytes > bufferSize) {
            flush();
        }
        if (output.remaining() < bytes) {
            int capacity = Math.max((int) Math.min(bufferSize, 4L * output.capacity()), output.position() + bytes);
            output = ByteBuffer.allocate(capacity).put(output.flip());
        }
    }

    private void flush() throws IOException {
        digest.update(output.array(), 0, output.position());
        output.flip();
        int length = output.remaining();
        file.write(output, writtenBytes);
        writtenBytes += length;
        writes++;
        output.clear();
    }

    /** Writes the buffered output, and returns the length of the file. */
    long finish() throws IOException {
        flush();
        return writtenBytes;
    }

    /** Returns the number of writes to the file so far, which depends on the buffer size. */
    int writes() {
        return writes;
    }

    /** Returns the CRC-32 of the whole file. Valid only after {@link #finish}. */
    long digest() {
        return digest.getValue();
    }

    /** Returns the body of the compression info component, for an uncompressed data length of {@code length} bytes. */
    ByteBuffer serializeChunkTable(long length) {
        return ChunkTable.write(length, storedLengths, chunkCount);
    }
}
