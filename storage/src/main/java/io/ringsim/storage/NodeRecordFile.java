package io.ringsim.storage;

import io.ringsim.network.wire.FormatVersion;
import io.ringsim.network.wire.SchemaCachingWriter;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.ring.Partitioner;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.Reserve;
import io.ringsim.storage.disk.WholeFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The file that persists a node's local state: generation, tokens, stage, peers and cluster metadata. The file is replaced
 * atomically.
 *
 * <p>It holds a magic number, the CRC32C of the rest, the {@link FormatVersion}, and the record in {@link
 * WireCodec} encoding. The format comes first, because an earlier release may be unable to decode the record.
 */
public final class NodeRecordFile {
    /** The name of the file in the node's directory. */
    public static final String NAME = "node-record";

    private static final int MAGIC = 0x524E5235; // "RNR5" in ASCII
    /** The size of the magic number and the checksum. */
    private static final int HEAD_BYTES = 2 * Integer.BYTES;

    private static final int MAX_BYTES = 256 << 20;
    private static final String REMEDY =
            "restore the node's directory from a backup, or move it aside and replace the node from its replicas";

    private static final WireCodec CODEC = new WireCodec(MAX_BYTES);

    /** Thrown for a record that a release of a newer format has written. */
    public static final class NewerFormat extends IOException {
        private static final long serialVersionUID = 1;

        private NewerFormat(int format) {
            super(NAME + " has format " + format + ", which is newer than format " + FormatVersion.current()
                    + " of this release; run the release that wrote it, or a later one");
        }
    }

    private final SchemaCachingWriter writer = new SchemaCachingWriter();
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
        var buffer = ByteBuffer.wrap(WholeFiles.read(disk, NAME, HEAD_BYTES + Integer.BYTES, MAX_BYTES, REMEDY));
        if (buffer.getInt() != MAGIC) {
            throw new CorruptFileException(NAME, 0, "not a node record, or an unsupported format version", REMEDY);
        }
        int expected = buffer.getInt();
        if (crc(buffer.duplicate()) != expected) {
            throw new CorruptFileException(NAME, HEAD_BYTES, "checksum mismatch", REMEDY);
        }
        int format = buffer.getInt();
        if (format > FormatVersion.current()) {
            throw new NewerFormat(format);
        }
        return decode(Arrays.copyOfRange(buffer.array(), buffer.position(), buffer.limit()));
    }

    private NodeRecord decode(byte[] bytes) throws CorruptFileException {
        NodeRecord record;
        try {
            record = CODEC.read(NodeRecord.class, bytes);
        } catch (UnreadableException unreadable) {
            throw new CorruptFileException(
                    NAME, HEAD_BYTES, "malformed content: " + unreadable.getMessage(), REMEDY, unreadable);
        }
        if (!record.tokens().stream().allMatch(partitioner::owns)) {
            throw new CorruptFileException(
                    NAME, HEAD_BYTES, "the tokens are not those of " + partitioner.name(), REMEDY);
        }
        return record;
    }

    /** Replaces the record atomically, and fsyncs the file and its directory. Uses the {@link Reserve} of a full disk. */
    public void write(NodeRecord record) throws IOException {
        var body = writer.write(record);
        var bytes = ByteBuffer.allocate(HEAD_BYTES + Integer.BYTES + body.length);
        // The 0 reserves the place of the checksum, which is computed from the bytes that follow it.
        bytes.putInt(MAGIC).putInt(0).putInt(FormatVersion.current()).put(body);
        bytes.putInt(Integer.BYTES, crc(bytes.duplicate().position(HEAD_BYTES)));
        Reserve.use(disk, () -> WholeFiles.replace(disk, NAME, bytes.array()));
    }

    private static int crc(ByteBuffer bytes) {
        var crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
