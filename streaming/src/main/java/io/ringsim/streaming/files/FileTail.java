package io.ringsim.streaming.files;

import akka.util.ByteString;
import io.ringsim.data.Bytes;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The part of a file that one session streams: from an offset to the end. On the wire, each chunk of content is
 * followed by a CRC32C that also covers the file's name and the offset, so a misplaced chunk is corrupt too.
 */
record FileTail(FileSet.Entry file, long from) {
    /** The content of a full chunk, which fits Artery's default frame of 256 KiB. Part of the wire format. */
    static final int CONTENT_BYTES = 128 << 10;

    static final int CHUNK_BYTES = CONTENT_BYTES + Integer.BYTES;

    /** Returns the number of bytes on the wire for so much content. */
    static long wireBytes(long contentBytes) {
        return contentBytes + (contentBytes + CONTENT_BYTES - 1) / CONTENT_BYTES * Integer.BYTES;
    }

    /** Returns the file offset of the chunk that starts at an offset on the wire. */
    long fileOffset(long wireOffset) {
        return from + wireOffset / CHUNK_BYTES * CONTENT_BYTES;
    }

    static Bytes encode(String name, long offset, ByteString content) {
        var chunk = new byte[content.size() + Integer.BYTES];
        ByteBuffer.wrap(chunk).put(content.asByteBuffer()).putInt(checksum(name, offset, chunk));
        return Bytes.wrap(chunk);
    }

    /** Returns the content of a chunk, or empty if the chunk is corrupt. */
    static Optional<ByteString> decode(String name, long offset, Bytes chunk) {
        var bytes = chunk.toArray();
        int length = bytes.length - Integer.BYTES;
        return length > 0 && ByteBuffer.wrap(bytes).getInt(length) == checksum(name, offset, bytes)
                ? Optional.of(ByteString.fromArrayUnsafe(bytes, 0, length))
                : Optional.empty();
    }

    private static int checksum(String name, long offset, byte[] chunk) {
        var crc = new CRC32C();
        crc.update(Bytes.utf8(offset + ":" + name).toArray());
        crc.update(chunk, 0, chunk.length - Integer.BYTES);
        return (int) crc.getValue();
    }
}
