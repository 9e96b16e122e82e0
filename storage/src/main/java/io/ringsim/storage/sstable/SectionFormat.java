package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.network.wire.Varint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;

/**
 * The wire format for streaming sections of an SSTable.
 *
 * <pre>
 * content     frame of a preamble, runs
 * frame       int length, body of that length, int CRC32C of both
 * preamble    int 0x52535343, byte version 1, byte compression, byte log2 of the chunk length, byte 0,
 *             varint partitions, varint uncompressed size, the body of Statistics.db with an empty component list
 * run         frame of a run header, chunks: each as stored, followed by its CRC32C
 * run header  varint chunks, for each: varint uncompressed length, varint stored length;
 *             varint entries, for each: bytes key, varint size, bytes column index (empty if there is none)
 * </pre>
 *
 * <p>Chunks are sent without decompressing them. Only the first and the last chunk of a section are trimmed to the section
 * and recompressed. A run carries the index entries of the partitions that start in it.
 */
final class SectionFormat {
    /** The bytes that a frame adds to its body: the length and the checksum. */
    static final int FRAME = 2 * Integer.BYTES;

    /**
     * The maximum number of chunks per run, which bounds the chunk metadata that sender and receiver hold in memory.
     */
    static final int RUN_CHUNKS = 256;

    /** The maximum frame size, which suffices for the column index of a partition of several terabytes. */
    static final int MAX_FRAME = 512 << 20;

    private static final int MAGIC = 0x52535343;
    private static final byte VERSION = 1;
    /** The size of a preamble up to its first varint. */
    private static final int PREAMBLE_FIXED_BYTES = 8;

    /** An upper bound on the size of a preamble without its statistics. */
    private static final int MAX_PREAMBLE_PREFIX_BYTES = 32;

    private SectionFormat() {}

    /**
     * The metadata that is sent before the first chunk.
     *
     * @param dataLength the uncompressed size of all streamed partitions, in bytes
     * @param source the statistics of the source SSTable
     */
    record Preamble(DataHeader header, long partitions, long dataLength, Statistics source) {}

    /** The uncompressed and the stored length of a chunk. */
    record Chunk(int plain, int stored) {}

    /**
     * The number and the serialized size of the index entries in a run header.
     *
     * @param bytes the total size of the entries
     */
    record Entries(int count, long bytes) {}

    /** Writes the index entries of a run header. */
    interface EntryWriter {
        void write(ByteBuffer to) throws IOException;
    }

    /** The consumer of the index entries of a run header. */
    interface EntryConsumer {
        void accept(Bytes key, long size, ByteBuffer columns) throws IOException, MalformedException;
    }

    static ByteBuffer frame(ByteBuffer body) {
        var frame = ByteBuffer.allocate(FRAME + body.remaining());
        frame.putInt(body.remaining()).put(body);
        frame.putInt(SmallFile.crc(frame.array(), frame.position()));
        return frame.flip();
    }

    static ByteBuffer write(Preamble preamble) {
        var source = preamble.source();
        var statistics = new Statistics(
                        source.partitioner(),
                        source.table(),
                        source.first(),
                        source.last(),
                        source.content(),
                        new EnumMap<>(Component.class))
                .write();
        var body = ByteBuffer.allocate(MAX_PREAMBLE_PREFIX_BYTES + statistics.remaining());
        body.putInt(MAGIC).put(VERSION);
        body.put(preamble.header().compressionCode());
        body.put(preamble.header().chunkPower());
        body.put((byte) 0);
        Varint.put(body, preamble.partitions());
        Varint.put(body, preamble.dataLength());
        return frame(body.put(statistics).flip());
    }

    static Preamble readPreamble(ByteBuffer body) throws MalformedException {
        if (body.remaining() < PREAMBLE_FIXED_BYTES || body.getInt() != MAGIC) {
            throw new MalformedException("not an SSTable stream");
        }
        int version = body.get();
        int compression = body.get();
        int power = body.get();
        if (version != VERSION || body.get() != 0) {
            throw new MalformedException("unsupported stream format version " + version + ", expected " + VERSION);
        }
        if (!DataHeader.isSupported(compression, power)) {
            throw new MalformedException(
                    "unsupported compression " + compression + " with chunks of 2^" + power + " bytes");
        }
        long partitions = Varint.get(body);
        long dataLength = Varint.get(body);
        if (partitions < 1 || dataLength < 1) {
            throw new MalformedException("the stream declares no partitions");
        }
        return new Preamble(
                DataHeader.decode(compression, power), partitions, dataLength, Statistics.read(body.slice()));
    }

    /** Returns the size of the frame of a run header, in bytes. */
    static int runHeaderSize(List<Chunk> chunks, Entries entries) {
        long size = FRAME + Varint.size(chunks.size()) + Varint.size(entries.count()) + entries.bytes();
        for (var chunk : chunks) {
            size += Varint.size(chunk.plain()) + Varint.size(chunk.stored());
        }
        return Math.toIntExact(size);
    }

    /**
     * Serializes a run header as a frame.
     *
     * @param writer writes exactly the entries that {@code entries} describes
     */
    static ByteBuffer writeRunHeader(List<Chunk> chunks, Entries entries, EntryWriter writer) throws IOException {
        var frame = ByteBuffer.allocate(runHeaderSize(chunks, entries));
        frame.putInt(frame.capacity() - FRAME);
        Varint.put(frame, chunks.size());
        for (var chunk : chunks) {
            Varint.put(frame, chunk.plain());
            Varint.put(frame, chunk.stored());
        }
        Varint.put(frame, entries.count());
        writer.write(frame);
        if (frame.remaining() != Integer.BYTES) {
            throw new IllegalStateException(
                    "the entries of a run header do not have the precomputed size of " + entries.bytes() + " bytes");
        }
        frame.putInt(SmallFile.crc(frame.array(), frame.position()));
        return frame.flip();
    }

    /** Returns the serialized size of an index entry, in bytes. */
    static long entrySize(Bytes key, long size, ByteBuffer columns) {
        int length = columns.remaining();
        return Varint.size(key) + Varint.size(size) + Varint.size(length) + (long) length;
    }

    static void putEntry(ByteBuffer to, Bytes key, long size, ByteBuffer columns) {
        Varint.put(to, key);
        Varint.put(to, size);
        Varint.put(to, columns.remaining());
        to.put(columns.duplicate());
    }

    /** Reads the chunk lengths of a run header, and leaves the buffer at the index entries. */
    static List<Chunk> readChunks(ByteBuffer body, int chunkLength) throws MalformedException {
        int count = Varint.getInt(body, RUN_CHUNKS);
        var chunks = new ArrayList<Chunk>(count);
        for (int i = 0; i < count; i++) {
            int plain = Varint.getInt(body, chunkLength);
            var chunk = new Chunk(plain, Varint.getInt(body, plain));
            if (plain == 0 || chunk.stored() == 0) {
                throw new MalformedException("a chunk is empty");
            }
            chunks.add(chunk);
        }
        if (chunks.isEmpty()) {
            throw new MalformedException("a run has no chunks");
        }
        return chunks;
    }

    /** Reads the index entries of a run header, and passes each to the consumer. */
    static void readEntries(ByteBuffer entries, EntryConsumer consumer) throws IOException, MalformedException {
        int count = Varint.getInt(entries, entries.remaining());
        for (int i = 0; i < count; i++) {
            var key = Varint.getBytes(entries);
            long size = Varint.get(entries);
            int length = Varint.getLength(entries);
            var columns = entries.slice(entries.position(), length);
            entries.position(entries.position() + length);
            consumer.accept(key, size, columns);
        }
        if (entries.hasRemaining()) {
            throw new MalformedException("unexpected bytes at the end of a run header");
        }
    }
}
