package io.ringsim.storage.table;

import io.ringsim.data.Bytes;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.ring.Token;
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
 * incomplete RANGES       the {@link IncompleteRanges}, in hexadecimal, if the table has ever lost data
 * repairs TIMES           the {@link RepairTimes}, in hexadecimal, if the table records repairs
 * crc CHECKSUM            the CRC32C of all preceding lines, in hexadecimal
 * </pre>
 *
 * <p>Formats 1 and 2 have the line {@code refetch ID INCOMPLETE}, with the id of the latest loss. If it says {@code true}
 * and no line {@code incomplete} follows, the table is incomplete everywhere.
 *
 * <p>A later release can add fields. The parser ignores extra words at the end of a line, and unknown lines that follow
 * the {@code next} line and start with a letter. The ignored fields are lost when the manifest is rewritten.
 *
 * @param flushed the commit log position up to which all writes to the table are in these SSTables
 * @param nextGeneration a generation higher than that of every current or former SSTable of the table
 * @param oldCopies the ranges that are set aside, by the generation of their SSTable
 */
record Manifest(
        List<SSTableId> sstables,
        CommitLogPosition flushed,
        long nextGeneration,
        SortedMap<Long, List<TokenRange>> oldCopies,
        IncompleteRanges incomplete,
        RepairTimes repairTimes) {
    static final Manifest EMPTY = new Manifest(
            List.of(),
            CommitLogPosition.NONE,
            /* nextGeneration= */ 1,
            Collections.emptySortedMap(),
            IncompleteRanges.NONE,
            RepairTimes.NONE);

    private static final String NAME = "manifest";
    private static final String TEMPORARY = "manifest.tmp";
    private static final String FIRST_LINE = "ringsim-manifest 1";
    private static final int MAX_BYTES = 16 << 20;
    private static final WireCodec CODEC = new WireCodec(MAX_BYTES);
    private static final String REMEDY = CorruptFileException.REBUILD_TABLE;

    Manifest {
        sstables = List.copyOf(sstables);
    }

    Manifest withReplaced(Collection<SSTableId> removed, Collection<SSTableReader> added) {
        var liveIds = new ArrayList<>(sstables);
        var copies = new TreeMap<>(oldCopies);
        liveIds.removeAll(removed);
        removed.forEach(id -> copies.remove(id.generation()));
        for (var sstable : added) {
            liveIds.add(sstable.id());
            copies.put(sstable.id().generation(), sstable.oldCopy());
        }
        return new Manifest(liveIds, flushed, nextGeneration, oldCopies, incomplete, repairTimes).withOldCopies(copies);
    }

    Manifest withOldCopies(SortedMap<Long, List<TokenRange>> byGeneration) {
        var copies = new TreeMap<>(byGeneration);
        copies.values().removeIf(List::isEmpty);
        return new Manifest(sstables, flushed, nextGeneration, copies, incomplete, repairTimes);
    }

    Manifest withIncomplete(IncompleteRanges next) {
        return new Manifest(sstables, flushed, nextGeneration, oldCopies, next, repairTimes);
    }

    Manifest withRepairTimes(RepairTimes times) {
        return new Manifest(sstables, flushed, nextGeneration, oldCopies, incomplete, times);
    }

    List<TokenRange> oldCopyOf(SSTableId sstable) {
        return oldCopies.getOrDefault(sstable.generation(), List.of());
    }

    /** Returns a copy whose flushed position is the later of the current and the given position. */
    Manifest withFlushedPosition(CommitLogPosition position) {
        return new Manifest(
                sstables,
                position.compareTo(flushed) > 0 ? position : flushed,
                nextGeneration,
                oldCopies,
                incomplete,
                repairTimes);
    }

    /** Returns a copy whose next generation is the higher of the current and the given generation. */
    Manifest withNextGeneration(long generation) {
        return new Manifest(
                sstables, flushed, Math.max(nextGeneration, generation), oldCopies, incomplete, repairTimes);
    }

    /** Reads the manifest of a table directory. Returns empty if the file does not exist. */
    static Optional<Manifest> read(Disk disk, String directory, Token minimum) throws IOException {
        var path = directory + "/" + NAME;
        if (!disk.exists(path)) {
            return Optional.empty();
        }
        return Optional.of(parse(
                path,
                new String(WholeFiles.read(disk, path, 0, MAX_BYTES, REMEDY), StandardCharsets.US_ASCII),
                minimum));
    }

    private static Manifest parse(String path, String text, Token minimum) throws CorruptFileException {
        int crcLineStart = text.lastIndexOf("crc ");
        if (!text.startsWith(FIRST_LINE + "\n") || crcLineStart < 0) {
            throw corrupt(path, "not a manifest, or an unsupported format version");
        }
        if (!text.substring(crcLineStart).equals(crcLine(text.substring(0, crcLineStart)))) {
            throw corrupt(path, "checksum mismatch");
        }
        try {
            return parseLines(text.substring(0, crcLineStart).lines().toList(), minimum);
        } catch (IndexOutOfBoundsException | IllegalArgumentException | UnreadableException malformed) {
            throw new CorruptFileException(path, 0, "malformed content", REMEDY, malformed);
        }
    }

    private static Manifest parseLines(List<String> lines, Token minimum) throws UnreadableException {
        var flushedWords = lines.get(1).split(" ", -1);
        var nextWords = lines.get(2).split(" ", -1);
        var ids = lines.subList(3, lines.size()).stream()
                .filter(line -> !Character.isLetter(line.charAt(0))) // an old copy, or a field of a later release
                .map(line -> new SSTableId(Long.parseLong(line.split(" ", -1)[0])))
                .toList();

        var oldCopies = new TreeMap<Long, List<TokenRange>>();
        var incomplete = IncompleteRanges.NONE;
        var repairTimes = RepairTimes.NONE;
        for (var line : lines) {
            var words = line.split(" ", -1);
            if (words[0].equals("old")) {
                var copy = CODEC.read(OldCopy.class, HexFormat.of().parseHex(words[1]));
                oldCopies.put(copy.generation(), copy.ranges());
            } else if (words[0].equals("refetch")) {
                var ranges = Boolean.parseBoolean(words[2])
                        ? List.of(new TokenRange(minimum, minimum))
                        : List.<TokenRange>of();
                incomplete = new IncompleteRanges(Long.parseLong(words[1]), ranges, List.of());
            } else if (words[0].equals("incomplete")) {
                incomplete = CODEC.read(IncompleteRanges.class, HexFormat.of().parseHex(words[1]));
            } else if (words[0].equals("repairs")) {
                repairTimes = CODEC.read(RepairTimes.class, HexFormat.of().parseHex(words[1]));
            }
        }

        var flushed = new CommitLogPosition(Long.parseLong(flushedWords[1]), Integer.parseInt(flushedWords[2]));
        return new Manifest(ids, flushed, Long.parseLong(nextWords[1]), oldCopies, incomplete, repairTimes);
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
        var text = format();
        Reserve.use(
                disk,
                () -> WholeFiles.write(disk, directory + "/" + TEMPORARY, text.getBytes(StandardCharsets.US_ASCII)));
    }

    private String format() {
        var body = new StringBuilder(FIRST_LINE + "\n");
        body.append("flushed ")
                .append(flushed.segment())
                .append(' ')
                .append(flushed.offset())
                .append('\n');
        body.append("next ").append(nextGeneration).append('\n');
        sstables.forEach(id -> body.append(id.generation()).append('\n'));
        for (var copy : oldCopies.entrySet()) {
            var serialized = HexFormat.of().formatHex(CODEC.write(new OldCopy(copy.getKey(), copy.getValue())));
            body.append("old ").append(serialized).append('\n');
        }
        if (incomplete.lossId() != 0) {
            body.append("incomplete " + HexFormat.of().formatHex(CODEC.write(incomplete)) + "\n");
        }
        if (!repairTimes.spans().isEmpty()) {
            body.append("repairs " + HexFormat.of().formatHex(CODEC.write(repairTimes)) + "\n");
        }
        return body + crcLine(body.toString());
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
