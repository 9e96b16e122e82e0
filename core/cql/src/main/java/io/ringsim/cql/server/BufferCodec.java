package io.ringsim.cql.server;

import com.datastax.oss.protocol.internal.PrimitiveCodec;
import io.ringsim.cql.response.CqlError;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the primitive types of the native protocol, such as {@code [int]}, {@code [string]} and
 * {@code [bytes]}.
 */
@SuppressWarnings("NullAway") // the native-protocol library represents a CQL null as null
final class BufferCodec implements PrimitiveCodec<WireBuffer> {
    private static final int MAX_QUOTED_BYTES = 1024;

    @Override
    public WireBuffer allocate(int size) {
        return WireBuffer.ofSize(size);
    }

    @Override
    public void release(WireBuffer toRelease) {
        // Heap buffers are garbage collected.
    }

    @Override
    public int sizeOf(WireBuffer buffer) {
        return buffer.readableBytes();
    }

    @Override
    public WireBuffer concat(WireBuffer left, WireBuffer right) {
        var joined = WireBuffer.ofSize(left.readableBytes() + right.readableBytes());
        joined.writeReadable(left);
        joined.writeReadable(right);
        return joined;
    }

    @Override
    public void markReaderIndex(WireBuffer source) {
        source.mark();
    }

    @Override
    public void resetReaderIndex(WireBuffer source) {
        source.reset();
    }

    @Override
    public byte readByte(WireBuffer source) {
        return source.read();
    }

    @Override
    public int readInt(WireBuffer source) {
        return ByteBuffer.wrap(source.read(Integer.BYTES)).getInt();
    }

    @Override
    public int readInt(WireBuffer source, int offset) {
        return source.intAt(offset);
    }

    @Override
    public InetAddress readInetAddr(WireBuffer source) {
        try {
            return InetAddress.getByAddress(source.read(source.read()));
        } catch (UnknownHostException e) {
            throw CqlError.protocol("Invalid address", e);
        }
    }

    @Override
    public long readLong(WireBuffer source) {
        return ByteBuffer.wrap(source.read(Long.BYTES)).getLong();
    }

    @Override
    public int readUnsignedShort(WireBuffer source) {
        return (source.read() & 0xFF) << 8 | (source.read() & 0xFF);
    }

    @Override
    public @Nullable ByteBuffer readBytes(WireBuffer source) {
        int length = readInt(source);
        return length < 0 ? null : ByteBuffer.wrap(source.read(length));
    }

    @Override
    public byte[] readShortBytes(WireBuffer source) {
        return source.read(readUnsignedShort(source));
    }

    @Override
    public String readString(WireBuffer source) {
        return decodeUtf8(readShortBytes(source));
    }

    @Override
    public String readLongString(WireBuffer source) {
        return decodeUtf8(source.read(readInt(source)));
    }

    private static String decodeUtf8(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            var hexPrefix = HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, MAX_QUOTED_BYTES));
            throw CqlError.protocol("Cannot decode string as UTF8: '" + hexPrefix + "'; " + e, e);
        }
    }

    @Override
    public WireBuffer readRetainedSlice(WireBuffer source, int sliceLength) {
        return source.slice(sliceLength);
    }

    @Override
    public void updateCrc(WireBuffer source, CRC32 crc) {
        source.addTo(crc);
    }

    @Override
    public void writeByte(byte value, WireBuffer target) {
        target.write(value);
    }

    @Override
    public void writeInt(int value, WireBuffer target) {
        target.write(value >> 24);
        target.write(value >> 16);
        target.write(value >> 8);
        target.write(value);
    }

    @Override
    public void writeInetAddr(InetAddress address, WireBuffer target) {
        var bytes = address.getAddress();
        target.write(bytes.length);
        target.write(bytes, 0, bytes.length);
    }

    @Override
    public void writeLong(long value, WireBuffer target) {
        writeInt((int) (value >> 32), target);
        writeInt((int) value, target);
    }

    @Override
    public void writeUnsignedShort(int value, WireBuffer target) {
        target.write(value >> 8);
        target.write(value);
    }

    @Override
    public void writeString(String text, WireBuffer target) {
        writeShortBytes(text.getBytes(StandardCharsets.UTF_8), target);
    }

    @Override
    public void writeLongString(String text, WireBuffer target) {
        writeBytes(text.getBytes(StandardCharsets.UTF_8), target);
    }

    @Override
    public void writeBytes(@Nullable ByteBuffer bytes, WireBuffer target) {
        if (bytes == null) {
            writeInt(-1, target);
            return;
        }
        writeInt(bytes.remaining(), target);
        target.writeRemaining(bytes);
    }

    @Override
    public void writeBytes(byte @Nullable [] bytes, WireBuffer target) {
        if (bytes == null) {
            writeInt(-1, target);
            return;
        }
        writeInt(bytes.length, target);
        target.write(bytes, 0, bytes.length);
    }

    @Override
    public void writeShortBytes(byte[] bytes, WireBuffer target) {
        CqlError.check(bytes.length <= 0xFFFF, "A name or message in the response is longer than 65535 bytes");
        writeUnsignedShort(bytes.length, target);
        target.write(bytes, 0, bytes.length);
    }
}
