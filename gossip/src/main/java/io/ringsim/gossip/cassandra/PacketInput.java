package io.ringsim.gossip.cassandra;

import io.ringsim.data.Bytes;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;

/** Reads what {@link PacketOutput} writes. Reading past the end throws an {@link IOException}. Not thread-safe. */
final class PacketInput {
    private final Bytes bytes;
    private int position;

    PacketInput(Bytes bytes) {
        this.bytes = bytes;
    }

    int available() {
        return bytes.size() - position;
    }

    int readUnsignedByte() throws IOException {
        return Byte.toUnsignedInt(bytes.at(advance(1)));
    }

    int readInt() throws IOException {
        advance(Integer.BYTES);
        int value = 0;
        for (int i = position - Integer.BYTES; i < position; i++) {
            value = (value << Byte.SIZE) | Byte.toUnsignedInt(bytes.at(i));
        }
        return value;
    }

    Bytes read(int length) throws IOException {
        return bytes.slice(advance(length), length);
    }

    String readUtf() throws IOException {
        int start = position;
        var text = read((readUnsignedByte() << Byte.SIZE) | readUnsignedByte());
        for (int i = 0; i < text.size(); i++) {
            if (text.at(i) < 0) { // modified UTF-8 differs from UTF-8, except for ASCII
                var field = bytes.slice(start, position - start).toArray();
                return new DataInputStream(new ByteArrayInputStream(field)).readUTF();
            }
        }
        return text.toUtf8();
    }

    /** Moves past a field, and returns its position. */
    private int advance(int length) throws IOException {
        if (length < 0 || length > available()) {
            throw MessagePacket.invalidMessage("a field of " + length + " bytes does not fit");
        }
        position += length;
        return position - length;
    }
}
