package io.ringsim.storage;

import io.ringsim.data.TableId;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.WholeFiles;
import io.ringsim.storage.sstable.Component;
import io.ringsim.storage.sstable.SSTableFiles;
import io.ringsim.storage.sstable.SSTableId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory in which a store receives the files that it may keep. No table opens it, so no read sees its SSTables, and no
 * recovery adopts them. A commit links them into their table's directory. Thread-safe; the methods block on the disk.
 *
 * <p>Each complete SSTable has a <em>label</em>, {@code GENERATION.label}: the CRC32C of the rest, and the description of the
 * file in {@link WireCodec} encoding. A start deletes whatever has no readable label, because its source can send it again.
 */
public final class KeptDirectory {
    /** The path from the root of the disk. */
    public static final String PATH = "incoming";

    private static final Logger LOG = LoggerFactory.getLogger(KeptDirectory.class);
    private static final int LABEL_BYTES_MAX = 16 << 20;
    private static final WireCodec CODEC = new WireCodec(LABEL_BYTES_MAX);

    record Label(
            NodeId source,
            KeptFile.Origin origin,
            TableId table,
            String sstable,
            List<TokenRange> sections,
            long bytes,
            long stored,
            int components,
            FileIdentity identity,
            long sealedAtSeconds) {
        KeptFile file() {
            var file = new StreamableFile(
                    table, sstable, Coverage.of(sections), bytes, stored, components, SizedData.NONE, identity);
            return new KeptFile(source, origin, file, bytes);
        }
    }

    private final Disk disk;
    private final AtomicLong nextGeneration = new AtomicLong();
    private final List<KeptFiles.Entry<SSTableId>> found = new ArrayList<>();

    private KeptDirectory(Disk disk) {
        this.disk = disk;
    }

    /** Returns a directory that has not been read, for a store that keeps no files. */
    static KeptDirectory unused(Disk disk) {
        return new KeptDirectory(disk);
    }

    /** Reads the labels that an earlier process has left, and deletes all other files. A failure only ends the search. */
    static KeptDirectory open(Disk disk) {
        var directory = new KeptDirectory(disk);
        try {
            directory.scan();
        } catch (IOException failure) {
            LOG.warn("could not read or clean {}/, so its files may be streamed again: {}", PATH, failure.getMessage());
        }
        return directory;
    }

    private void scan() throws IOException {
        var names = disk.list(PATH);
        names.stream()
                .flatMap(name -> SSTableId.ofAnyFile(name).stream())
                .forEach(id -> nextGeneration.accumulateAndGet(id.generation() + 1, Math::max));
        var labelled = new HashSet<String>();
        for (var id : SSTableFiles.completeIds(names)) {
            read(id).ifPresent(label -> {
                found.add(new KeptFiles.Entry<>(label.file(), id, Duration.ofSeconds(label.sealedAtSeconds())));
                labelled.addAll(namesOf(id));
            });
        }
        for (var name : names) {
            if (!labelled.contains(name)) {
                disk.delete(PATH + "/" + name);
            }
        }
    }

    private Optional<Label> read(SSTableId id) throws IOException {
        var path = PATH + "/" + labelOf(id);
        try {
            if (!disk.exists(path)) {
                return Optional.empty();
            }
            var content = WholeFiles.read(disk, path, Integer.BYTES, LABEL_BYTES_MAX, /* remedy= */ "");
            var body = Arrays.copyOfRange(content, Integer.BYTES, content.length);
            boolean isIntact = ByteBuffer.wrap(content).getInt() == crc(body);
            return isIntact ? Optional.of(CODEC.read(Label.class, body)) : Optional.empty();
        } catch (CorruptFileException | UnreadableException _) {
            return Optional.empty();
        }
    }

    /** Returns the files that {@link #open} has found, each with the time since the epoch at which it was sealed. */
    List<KeptFiles.Entry<SSTableId>> found() {
        return found;
    }

    Disk disk() {
        return disk;
    }

    SSTableId newId() {
        return new SSTableId(nextGeneration.getAndIncrement());
    }

    /** Writes and fsyncs the label of an SSTable. Its name becomes durable with those of the SSTable's components. */
    void label(SSTableId id, KeptFile kept, long nowSeconds) throws IOException {
        var file = kept.file();
        var body = CODEC.write(new Label(
                kept.source(),
                kept.origin(),
                file.table(),
                file.sstable(),
                file.sections().ranges(),
                file.bytes(),
                file.stored(),
                file.components(),
                file.identity(),
                nowSeconds));
        var content = ByteBuffer.allocate(Integer.BYTES + body.length)
                .putInt(crc(body))
                .put(body);
        WholeFiles.write(disk, PATH + "/" + labelOf(id), content.array());
    }

    /** Deletes SSTables durably. */
    void delete(List<SSTableId> ids) throws IOException {
        for (var id : ids) {
            for (var name : namesOf(id)) {
                disk.delete(PATH + "/" + name);
            }
        }
        if (!ids.isEmpty() && disk.exists(PATH)) {
            disk.syncDirectory(PATH);
        }
    }

    private static List<String> namesOf(SSTableId id) {
        var names = new ArrayList<>(List.of(labelOf(id)));
        Arrays.stream(Component.values()).map(id::fileName).forEach(names::add);
        return names;
    }

    private static String labelOf(SSTableId id) {
        return id + ".label";
    }

    private static int crc(byte[] bytes) {
        var crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
