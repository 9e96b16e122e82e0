package io.ringsim.storage.sstable;

import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.TrickleFsyncFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Writes the streamed chunks of a {@link Component#DATA} file. A chunk is accepted once it is complete and its checksum
 * matches.
 */
final class ChunkReceiver {
    /** The sequence of chunks that the receiver expects. */
    interface Expected {
        /**
         * Returns the stored length of the next chunk, excluding its checksum, or 0 if no chunk is expected at present.
         */
        int nextStoredLength();

        /** Advances past the next chunk, which has been received and verified. */
        void advance();
    }

    /** The preferred write alignment. Aligned writes let the page cache use large pages, which is cheaper. */
    private static final int ALIGNMENT = 1 << 20;

    private final TrickleFsyncFile data;
    private final Expected expected;
    private final CRC32 digest = new CRC32();
    private final CRC32C checksum = new CRC32C();
    private long verifiedBytes;
    private long verifiedChunkCount;

    /** The received prefix of an incomplete chunk. */
    private ByteBuffer partial = ByteBuffer.allocate(1 << 10);

    ChunkReceiver(TrickleFsyncFile data, Expected expected) {
        this.data = data;
        this.expected = expected;
    }

    /** Returns the number of bytes received of the incomplete chunk. */
    int pendingBytes() {
        return partial.position();
    }

    /** Discards the received part of the incomplete chunk. */
    void discardPartial() {
        partial.clear();
    }

    /** Returns the number of verified bytes. */
    long verifiedBytes() {
        return verifiedBytes;
    }

    /** Returns the CRC-32 of the verified bytes. */
    long digest() {
        return digest.getValue();
    }

    /** Writes bytes that have already been verified. */
    void write(ByteBuffer bytes) throws IOException {
        data.write(bytes.duplicate(), verifiedBytes);
        recordVerified(bytes);
    }

    private void recordVerified(ByteBuffer verified) {
        verifiedBytes += verified.remaining();
        digest.update(verified);
    }

    /**
     * Consumes the bytes of the expected chunks, and writes them to the file in one call. This includes the prefix of
     * an incomplete chunk, which counts as verified only when the rest arrives.
     *
     * @throws CorruptFileException if a checksum does not match; the earlier chunks remain valid
     */
    void consume(ByteBuffer content) throws IOException {
        var consumed = content.duplicate();
        long fileOffset = position();
        boolean valid = verifyChunks(content);
        data.write(consumed.limit(content.position()), fileOffset);
        if (!valid) {
            throw corrupt();
        }
    }

    /**
     * Consumes and verifies chunks until no more are expected or the buffer is exhausted. Returns false at the first
     * corrupt chunk.
     */
    private boolean verifyChunks(ByteBuffer content) {
        while (expected.nextStoredLength() > 0 && content.hasRemaining()) {
            boolean valid = startsWithWholeChunk(content) ? verifyWholeChunks(content) : collectSplitChunk(content);
            if (!valid) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a chunk is expected, and the buffer contains that chunk from its first byte to its checksum. */
    private boolean startsWithWholeChunk(ByteBuffer content) {
        int storedLength = expected.nextStoredLength();
        return storedLength > 0
                && partial.position() == 0
                && content.remaining() >= storedLength + ChunkTable.CHECK_BYTES;
    }

    /**
     * Consumes the whole chunks at the start of the buffer, verifies them in place, and adds the valid ones to the digest
     * in one call. Returns false at the first corrupt chunk, which is not consumed.
     */
    private boolean verifyWholeChunks(ByteBuffer content) {
        int start = content.position();
        boolean valid = true;
        while (valid && startsWithWholeChunk(content)) {
            int storedLength = expected.nextStoredLength();
            int length = storedLength + ChunkTable.CHECK_BYTES;
            valid = checksumMatches(content.slice(content.position(), length), storedLength);
            if (valid) {
                content.position(content.position() + length);
                advanceToNextChunk();
            }
        }
        recordVerified(content.slice(start, content.position() - start));
        return valid;
    }

    /**
     * Collects the next part of a chunk that spans several buffers in {@link #partial}, and verifies the chunk once it is
     * complete. Returns false if the chunk is complete and corrupt.
     */
    private boolean collectSplitChunk(ByteBuffer content) {
        int storedLength = expected.nextStoredLength();
        int length = storedLength + ChunkTable.CHECK_BYTES;
        appendToPartial(content, length);
        if (partial.position() < length) {
            return true;
        }
        if (!checksumMatches(partial.slice(0, length), storedLength)) {
            return false;
        }
        recordVerified(partial.flip());
        partial.clear();
        advanceToNextChunk();
        return true;
    }

    private void advanceToNextChunk() {
        expected.advance();
        verifiedChunkCount++;
    }

    /** Moves bytes from the buffer to the incomplete chunk, until that chunk has the given length with its checksum. */
    private void appendToPartial(ByteBuffer content, int length) {
        int partLength = Math.min(length - partial.position(), content.remaining());
        if (partial.remaining() < partLength) {
            int capacity = Math.min(length, Math.max(partial.position() + partLength, 2 * partial.capacity()));
            partial = ByteBuffer.allocate(capacity).put(partial.flip());
        }
        partial.put(content.slice(content.position(), partLength));
        content.position(content.position() + partLength);
    }

    /** Returns the file offset of the next byte. */
    private long position() {
        return verifiedBytes + partial.position();
    }

    /**
     * Returns the number of bytes up to the next aligned file offset, which is the preferred size of the next write.
     */
    int preferredReadSize() {
        return (int) (ALIGNMENT - position() % ALIGNMENT);
    }

    private boolean checksumMatches(ByteBuffer chunk, int length) {
        checksum.reset();
        checksum.update(chunk.slice(0, length));
        return (int) checksum.getValue() == chunk.getInt(length);
    }

    private CorruptFileException corrupt() {
        return new CorruptFileException(
                data.path(),
                verifiedBytes,
                "received corrupt data: the checksum of chunk " + verifiedChunkCount + " does not match",
                ContentReceiver.REMEDY);
    }
}
