package io.ringsim.streaming;

import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.network.wire.Varint;
import io.ringsim.ring.Token;
import io.ringsim.ring.Token.BigIntegerToken;
import io.ringsim.ring.Token.BytesToken;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.ring.Token.StringToken;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.FileIdentity;
import io.ringsim.streaming.StreamMessage.File;
import io.ringsim.streaming.StreamMessage.FileHeader;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The header frame that precedes each file's content on a data channel.
 *
 * <pre>
 * frame    byte XOR of the length's bytes, 3 bytes length of the body, body, int CRC32C of both
 * body     byte 1, text keyspace, text table, varint created, varint truncations, varint tag, varint sequence,
 *          varint offset of the content that follows, varint bytes of
 *          the file, varint stored size in bytes, varint components, text SSTable,
 *          varint ranges, for each: token left, token right
 * token    byte 'L', long; or byte 'I', big-endian integer bytes; or byte 'S', text; or byte 'H', text of
 *          hexadecimal digits
 * text     varint length, UTF-8
 * </pre>
 */
final class FileFrame {
    /** The maximum body size, which is enough for well over ten thousand ranges. */
    static final int MAX_BODY = 4 << 20;

    static final int MAX_COMPONENTS = 64;
    private static final int MAX_INTEGER_TOKEN_BYTES = 17;
    private static final int MAX_VARINT_LONG_BYTES = 10;
    private static final int MAX_VARINT_INT_BYTES = 5;
    private static final byte FILE = 1;

    private FileFrame() {}

    static ByteBuffer write(File file) {
        var header = file.header();
        var body = new GrowableBuffer();
        body.ensureCapacity(1).put(FILE);
        writeText(body, file.table().keyspace());
        writeText(body, file.table().table());
        writeNumber(body, file.table().incarnation().created());
        writeNumber(body, file.table().incarnation().truncations());
        writeNumber(body, file.table().incarnation().tag());
        writeNumber(body, file.sequence());
        writeNumber(body, file.offset());
        writeNumber(body, header.bytes());
        writeNumber(body, header.stored());
        writeNumber(body, header.components());
        body.ensureCapacity(FileIdentity.BYTES)
                .putLong(header.identity().high())
                .putLong(header.identity().low());
        writeText(body, header.sstable());
        writeNumber(body, header.sections().size());
        for (var range : header.sections()) {
            writeToken(body, range.left());
            writeToken(body, range.right());
        }
        return body.toFrame();
    }

    /** A growable buffer that reserves its first bytes for the frame length. */
    private static final class GrowableBuffer {
        private ByteBuffer bytes = ByteBuffer.allocate(1 << 10).position(Integer.BYTES);

        ByteBuffer ensureCapacity(int extraBytes) {
            if (bytes.remaining() < extraBytes) {
                bytes = ByteBuffer.allocate(2 * bytes.capacity() + extraBytes).put(bytes.flip());
            }
            return bytes;
        }

        /** Fills in the length, appends the checksum, and returns the frame ready for reading. */
        ByteBuffer toFrame() {
            var frame = ensureCapacity(Integer.BYTES);
            int end = frame.position();
            if (end - Integer.BYTES > MAX_BODY) {
                throw new IllegalArgumentException(
                        "cannot send a file with this many ranges: its header of " + end + " bytes exceeds the limit");
            }
            frame.putInt(0, withParity(end - Integer.BYTES));
            return frame.putInt(crc(frame.slice(0, end))).flip();
        }
    }

    private static void writeNumber(GrowableBuffer body, long value) {
        Varint.put(body.ensureCapacity(MAX_VARINT_LONG_BYTES), value);
    }

    private static void writeText(GrowableBuffer body, String text) {
        writeBytes(body, Bytes.utf8(text));
    }

    private static void writeBytes(GrowableBuffer body, Bytes bytes) {
        Varint.put(body.ensureCapacity(MAX_VARINT_INT_BYTES + bytes.size()), bytes);
    }

    private static void writeToken(GrowableBuffer body, Token token) {
        switch (token) {
            case LongToken hashed ->
                body.ensureCapacity(1 + Long.BYTES).put((byte) 'L').putLong(hashed.value());
            case BigIntegerToken hashed -> {
                body.ensureCapacity(1).put((byte) 'I');
                writeBytes(body, Bytes.wrap(hashed.value().toByteArray()));
            }
            case StringToken text -> {
                body.ensureCapacity(1).put((byte) 'S');
                writeText(body, text.value());
            }
            case BytesToken bytes -> {
                body.ensureCapacity(1).put((byte) 'H');
                writeText(body, bytes.hex());
            }
        }
    }

    private static int crc(ByteBuffer bytes) {
        var crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    /**
     * Returns the first four bytes of a frame: a parity byte and the length. Without the parity, a corrupt length would
     * make the receiver wait for bytes that never come.
     */
    static int withParity(int length) {
        return (length ^ (length >> 8) ^ (length >> 16)) << 24 | length;
    }

    /** Validates the first four bytes of a frame before any buffer is allocated for it, and returns its length. */
    static int checkLength(int prefix) throws MalformedException {
        int length = prefix & 0xFF_FFFF;
        boolean isInRange = length >= 1 && length <= MAX_BODY;
        if (!isInRange || prefix != withParity(length)) {
            throw new MalformedException("invalid file header length: " + length + " bytes");
        }
        return length;
    }

    /** Parses a complete frame and verifies its checksum. */
    static File read(SessionId session, byte[] frame) throws MalformedException {
        int end = frame.length - Integer.BYTES;
        if (ByteBuffer.wrap(frame).getInt(end) != crc(ByteBuffer.wrap(frame, 0, end))) {
            throw new MalformedException("file header checksum mismatch");
        }
        var body = ByteBuffer.wrap(frame, Integer.BYTES, end - Integer.BYTES);
        try {
            return parse(session, body);
        } catch (IllegalArgumentException e) {
            throw new MalformedException(String.valueOf(e.getMessage()), e);
        }
    }

    private static File parse(SessionId session, ByteBuffer body) throws MalformedException {
        int kind = Varint.getByte(body);
        if (kind != FILE) {
            throw new MalformedException("unknown file header type " + kind + ", expected " + FILE);
        }
        var table = new TableId(
                readText(body),
                readText(body),
                new TableId.Incarnation(
                        Varint.getInt(body, Integer.MAX_VALUE),
                        Varint.getInt(body, Integer.MAX_VALUE),
                        Varint.getInt(body, Integer.MAX_VALUE)));
        int sequence = Varint.getInt(body, Integer.MAX_VALUE);
        long offset = Varint.get(body);
        long bytes = Varint.get(body);
        long stored = Varint.get(body);
        int components = Varint.getInt(body, MAX_COMPONENTS);
        var identity = new FileIdentity(Varint.getLong(body), Varint.getLong(body));
        var sstable = readText(body);
        int rangeCount = Varint.getInt(body, body.remaining());
        boolean isOffsetInFile = offset >= 0 && offset < bytes;
        boolean isEmpty = stored < 1 || components < 1;
        if (!isOffsetInFile || isEmpty) {
            throw new MalformedException("invalid file header: size " + bytes + " bytes, offset " + offset
                    + ", stored size " + stored + ", " + components + " components");
        }

        var ranges = new ArrayList<TokenRange>();
        for (int i = 0; i < rangeCount; i++) {
            ranges.add(new TokenRange(readToken(body), readToken(body)));
        }
        if (body.hasRemaining()) {
            throw new MalformedException("file header has " + body.remaining() + " trailing bytes");
        }
        return new File(
                session,
                table,
                sequence,
                offset,
                new FileHeader(sstable, ranges, bytes, stored, components, List.of(), identity));
    }

    private static String readText(ByteBuffer body) throws MalformedException {
        return Varint.getBytes(body).toUtf8();
    }

    private static Token readToken(ByteBuffer body) throws MalformedException {
        int kind = Varint.getByte(body);
        return switch (kind) {
            case 'L' -> new LongToken(Varint.getLong(body));
            case 'I' -> toIntegerToken(Varint.getBytes(body));
            case 'S' -> new StringToken(readText(body));
            case 'H' -> new BytesToken(readText(body));
            default -> throw new MalformedException("unknown token type " + kind);
        };
    }

    private static Token toIntegerToken(Bytes bytes) throws MalformedException {
        if (bytes.isEmpty() || bytes.size() > MAX_INTEGER_TOKEN_BYTES) {
            throw new MalformedException("invalid token length: " + bytes.size() + " bytes");
        }
        return new BigIntegerToken(new BigInteger(bytes.toArray()));
    }
}
