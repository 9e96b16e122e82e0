package io.ringsim.storage.table;

import io.ringsim.data.Bytes;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.Snapshots.OldCopy;
import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.Reserve;
import io.ringsim.storage.disk.WholeFiles;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The list of a table's live SSTables, and the commit log position up to which they contain all writes. The manifest
 * file is replaced atomically, so several SSTables are added or replaced in one step.
 *
 * <pre>
 * ringsim-manifest 1
 * flushed SEGMENT OFFSET
 * next GENERATION
 * GENERATION              one line for each live SSTable
 * old COPY                one line for each SSTable with ranges that are set aside: its {@link OldCopy}, in hexadecimal
 * crc CHECKSUM            the CRC32C of all preceding lines, in hexadecimal
 * </pre>
 *
 * <p>A later release can add fields: a reader skips further words on a line and, after {@code next}, lines that start
 * with a letter. It does not preserve them.
 *
 * @param flushed the commit log position up to which all writes to the table are in these SSTables
 * @param nextGeneration a generation higher than that of every current or former SSTable of the table
 * @param oldCopies the ranges that are set aside, by the generation of their SSTable
 */
record Manifest(
        List<SSTableId> sstables,
        CommitLogPosition flushed,
        long nextGeneration,
        SortedMap<Long, List<TokenRange>> oldCopies) {

    static final Manifest EMPTY = new Manifest(List.of(), CommitLogPosition.NONE, 1, Collections.emptySortedMap());

    private static final String NAME = "manifest";
    private static final String TEMPORARY = "manifest.tmp";
    private static final String HEAD = "ringsim-manifest 1";
    private static final int MAX_BYTES = 16 << 20;
    private static final WireCodec CODEC = new WireCodec(MAX_BYTES);
    private static final String REMEDY = CorruptFileException.REBUILD_TABLE;

    Manifest {
        sstables = List.copyOf(sstables);
    }

    Manifest replacing(Collection<SSTableId> removed, Collection<SSTableReader> added) {
        var changed = new ArrayList<>(sstables);
        var copies = new TreeMap<>(oldCopies);
        changed.removeAll(removed);
        removed.forEach(id -> copies.remove(id.generation()));
        for (var sstable : added) {
            changed.add(sstable.id());
            copies.put(sstable.id().generation(), sstable.oldCopy());
        }
        return new Manifest(changed, flushed, nextGeneration, oldCopies).withOldCopies(copies);
    }

    Manifest withOldCopies(SortedMap<Long, List<TokenRange>> byGeneration) {
        var copies = new TreeMap<>(byGeneration);
        copies.values().removeIf(List::isEmpty);
        return new Manifest(sstables, flushed, nextGeneration, copies);
    }

    List<TokenRange> oldCopyOf(SSTableId sstable) {
        return oldCopies.getOrDefault(sstable.generation(), List.of());
    }

    Manifest flushedTo(CommitLogPosition position) {
        return new Manifest(sstables, position.compareTo(flushed) > 0 ? position : flushed, nextGeneration, oldCopies);
    }

    Manifest reserving(long generation) {
        return new Manifest(sstables, flushed, Math.max(nextGeneration, generation), oldCopies);
    }

    /** Reads the manifest of a table directory. Returns empty if the file does not exist. */
    static Optional<Manifest> read(Disk disk, String directory) throws IOException {
        var path = directory + "/" + NAME;
        if (!disk.exists(path)) {
            return Optional.empty();
        }
        return Optional.of(
                parse(path, new String(WholeFiles.read(disk, path, 0, MAX_BYTES, REMEDY), StandardCharsets.US_ASCII)));
    }

    private static Manifest parse(String path, String text) throws CorruptFileException {
        int end = text.lastIndexOf("crc ");
        if (!text.startsWith(HEAD + "\n") || end < 0) {
            throw corrupt(path, "not a manifest, or an unsupported format version");
        }
        if (!text.substring(end).equals(crcLine(text.substring(0, end)))) {
            throw corrupt(path, "checksum mismatch");
        }
        try {
            var lines = text.substring(0, end).lines().toList();
            var flushed = lines.get(1).split(" ", -1);
            var next = lines.get(2).split(" ", -1);
            var ids = lines.subList(3, lines.size()).stream()
                    .filter(line -> !Character.isLetter(line.charAt(0))) // a field that a later release has added
                    .map(line -> new SSTableId(Long.parseLong(line.split(" ", -1)[0])))
                    .toList();
            var oldCopies = new TreeMap<Long, List<TokenRange>>();
            for (var line : lines) {
                var words = line.split(" ", -1);
                if (words[0].equals("old")) {
                    var copy = CODEC.read(OldCopy.class, HexFormat.of().parseHex(words[1]));
                    oldCopies.put(copy.generation(), copy.ranges());
                }
            }
            return new Manifest(
                    ids,
                    new CommitLogPosition(Long.parseLong(flushed[1]), Integer.parseInt(flushed[2])),
                    Long.parseLong(next[1]),
                    oldCopies);
        } catch (IndexOutOfBoundsException | IllegalArgumentException | UnreadableException malformed) {
            throw new CorruptFileException(path, 0, "malformed content", REMEDY, malformed);
        }
    }

    private static CorruptFileException corrupt(String path, String problem) {
        return new CorruptFileException(path, 0, problem, REMEDY);
    }

    private static String crcLine(String body) {
        int crc = Bytes.wrap(body.getBytes(StandardCharsets.US_ASCII)).crc32c();
        return "crc " + HexFormat.of().toHexDigits(crc) + "\n";
    }

    /** Deletes the temporary file of an interrupted manifest write. */
    static void cleanTemporary(Disk disk, String directory) throws IOException {
        var temporary = directory + "/" + TEMPORARY;
        if (disk.exists(temporary)) {
            disk.delete(temporary);
        }
    }

    /** Writes and fsyncs a temporary file for {@link #publish}. A failure leaves the old manifest in place. */
    void prepare(Disk disk, String directory) throws IOException {
        var body = new StringBuilder(HEAD + "\n");
        body.append("flushed ")
                .append(flushed.segment())
                .append(' ')
                .append(flushed.offset())
                .append('\n');
        body.append("next ").append(nextGeneration).append('\n');
        sstables.forEach(id -> body.append(id.generation()).append('\n'));
        oldCopies.forEach((generation, ranges) -> {
            var serialized = HexFormat.of().formatHex(CODEC.write(new OldCopy(generation, ranges)));
            body.append("old ").append(serialized).append('\n');
        });
        var text = body + crcLine(body.toString());
        Reserve.use(
                disk,
                () -> WholeFiles.write(disk, directory + "/" + TEMPORARY, text.getBytes(StandardCharsets.US_ASCII)));
    }

    /**
     * Replaces the manifest with the prepared file atomically, and fsyncs the directory. After a failure, a restart may
     * find either manifest.
     */
    static void publish(Disk disk, String directory) throws IOException {
        disk.rename(directory + "/" + TEMPORARY, directory + "/" + NAME);
        disk.syncDirectory(directory);
        WholeFiles.requireDurable(disk, directory + "/" + NAME);
    }
}
