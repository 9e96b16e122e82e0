package io.ringsim.storage;

import io.ringsim.metadata.SavedMetadata;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.disk.CorruptFile;
import io.ringsim.storage.disk.Disk;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The file that persists a node's local state: generation, tokens, stage, peers and cluster metadata. The file is replaced
 * atomically.
 */
public final class NodeRecordFile {
    /** The name of the file in the node's directory. */
    public static final String NAME = "node-record";

    private static final String TEMPORARY = "node-record.tmp";
    private static final int MAGIC = 0x524E5234; // "RNR4" in ASCII; the last character is the format version.
    private static final int HEAD_BYTES = 2 * Integer.BYTES;
    private static final int MAX_BYTES = 256 << 20;
    private static final String REMEDY =
            "restore the node's directory from a backup, or move it aside and replace the node from its replicas";

    private static final WireCodec CODEC = new WireCodec(MAX_BYTES);

    private final Disk disk;
    private final Partitioner partitioner;

    public NodeRecordFile(Disk disk, Partitioner partitioner) {
        this.disk = disk;
        this.partitioner = partitioner;
    }

    /** Returns the record written last, or {@link NodeRecord#NEW} if the file does not exist. */
    public NodeRecord read() throws IOException {
        if (!disk.exists(NAME)) {
            return NodeRecord.NEW;
        }
        ByteBuffer buffer;
        try (var file = disk.openRead(NAME)) {
            if (file.size() < HEAD_BYTES || file.size() > MAX_BYTES) {
                throw new CorruptFile(NAME, 0, "invalid file size of " + file.size() + " bytes", REMEDY);
            }
            buffer = ByteBuffer.allocate((int) file.size());
            file.readFully(buffer, 0);
        }
        buffer.flip();
        int magic = buffer.getInt();
        if (magic != MAGIC) {
            throw new CorruptFile(NAME, 0, "not a node record, or an unsupported format version", REMEDY);
        }
        int expected = buffer.getInt();
        if (crc(buffer.duplicate()) != expected) {
            throw new CorruptFile(NAME, HEAD_BYTES, "checksum mismatch", REMEDY);
        }
        try {
            return read(new DataInputStream(new ByteArrayInputStream(buffer.array(), HEAD_BYTES, buffer.remaining())));
        } catch (EOFException | IllegalArgumentException garbled) {
            throw new CorruptFile(NAME, HEAD_BYTES, "malformed content: " + garbled.getMessage(), REMEDY);
        }
    }

    /** Replaces the record atomically, and fsyncs the file and its directory. */
    public void write(NodeRecord record) throws IOException {
        var body = new ByteArrayOutputStream();
        write(record, new DataOutputStream(body));
        var bytes = ByteBuffer.allocate(HEAD_BYTES + body.size());
        bytes.putInt(MAGIC).putInt(crc(ByteBuffer.wrap(body.toByteArray()))).put(body.toByteArray());
        disk.delete(TEMPORARY);
        try (var file = disk.create(TEMPORARY)) {
            file.write(bytes.flip(), 0);
            file.force(true);
        }
        disk.rename(TEMPORARY, NAME);
        disk.syncDirectory("");
    }

    private static int crc(ByteBuffer bytes) {
        var crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    private static void write(NodeRecord record, DataOutputStream to) throws IOException {
        to.writeInt(record.generation());
        writeAll(record.tokens(), to, (token, out) -> out.writeUTF(token.toString()));
        to.writeUTF(record.stage().name());
        writeAll(record.done(), to, NodeRecordFile::write);
        writeAll(record.peers(), to, NodeRecordFile::write);
        var metadata = CODEC.write(record.metadata());
        to.writeInt(metadata.length);
        to.write(metadata);
    }

    private static void write(Transfer transfer, DataOutputStream to) throws IOException {
        to.writeUTF(transfer.keyspace());
        to.writeUTF(transfer.range().left().toString());
        to.writeUTF(transfer.range().right().toString());
        to.writeUTF(transfer.from().value());
        to.writeUTF(transfer.to().value());
    }

    private static void write(Endpoint peer, DataOutputStream to) throws IOException {
        to.writeUTF(peer.node().value());
        to.writeUTF(peer.location().datacenter());
        to.writeUTF(peer.location().rack());
        to.writeInt(peer.generation());
        to.writeInt(peer.version());
        to.writeUTF(peer.status().name());
        writeAll(peer.tokens(), to, (token, out) -> out.writeUTF(token.toString()));
        writeAll(peer.movingTo(), to, (token, out) -> out.writeUTF(token.toString()));
        writeAll(peer.replaces(), to, (node, out) -> out.writeUTF(node.value()));
        writeAll(peer.remover(), to, (node, out) -> out.writeUTF(node.value()));
        to.writeUTF(peer.schema());
        to.writeLong(peer.load());
    }

    private NodeRecord read(DataInputStream from) throws IOException {
        return new NodeRecord(
                from.readInt(),
                readAll(from, this::readToken),
                NodeRecord.Stage.valueOf(from.readUTF()),
                readAll(from, this::readTransfer),
                readAll(from, this::readPeer),
                readMetadata(from));
    }

    private static SavedMetadata readMetadata(DataInputStream from) throws IOException {
        int length = from.readInt();
        if (length < 0 || length > from.available()) {
            throw new EOFException(
                    "metadata length " + length + " does not fit the remaining " + from.available() + " bytes");
        }
        try {
            return CODEC.read(SavedMetadata.class, from.readNBytes(length));
        } catch (UnreadableException unreadable) {
            throw new IllegalArgumentException(unreadable);
        }
    }

    private Token readToken(DataInputStream from) throws IOException {
        return parse(from.readUTF());
    }

    /** Parses a token. The minimum token is a special case, because not every partitioner can parse its string form. */
    private Token parse(String text) {
        var minimum = partitioner.minimum();
        return text.equals(minimum.toString()) ? minimum : partitioner.parse(text);
    }

    private Transfer readTransfer(DataInputStream from) throws IOException {
        return new Transfer(
                from.readUTF(),
                new TokenRange(parse(from.readUTF()), parse(from.readUTF())),
                new NodeId(from.readUTF()),
                new NodeId(from.readUTF()));
    }

    private Endpoint readPeer(DataInputStream from) throws IOException {
        return new Endpoint(
                new NodeId(from.readUTF()),
                new Location(from.readUTF(), from.readUTF()),
                from.readInt(),
                from.readInt(),
                Status.valueOf(from.readUTF()),
                readAll(from, this::readToken),
                readAll(from, this::readToken),
                readAll(from, in -> new NodeId(in.readUTF())),
                readAll(from, in -> new NodeId(in.readUTF())),
                from.readUTF(),
                from.readLong());
    }

    private interface ElementWriter<T> {
        void write(T value, DataOutputStream to) throws IOException;
    }

    private interface ElementReader<T> {
        T read(DataInputStream from) throws IOException;
    }

    private static <T> void writeAll(List<T> values, DataOutputStream to, ElementWriter<T> each) throws IOException {
        to.writeInt(values.size());
        for (var value : values) {
            each.write(value, to);
        }
    }

    private static <T> List<T> readAll(DataInputStream from, ElementReader<T> each) throws IOException {
        int count = from.readInt();
        if (count < 0 || count > from.available()) {
            throw new EOFException(count + " entries do not fit the remaining " + from.available() + " bytes");
        }
        var values = new ArrayList<T>(count);
        for (int i = 0; i < count; i++) {
            values.add(each.read(from));
        }
        return values;
    }
}
