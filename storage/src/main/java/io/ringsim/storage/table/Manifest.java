package io.ringsim.storage.table;

import io.ringsim.data.Bytes;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.copy.CopyStyle;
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
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.immutables.value.Value;

/**
 * The list of a table's live SSTables, and the commit log position up to which they contain all writes. The manifest
 * file is replaced atomically, so several SSTables are added or replaced in one step.
 *
 * <pre>
 * ringsim-manifest 1
 * flushed SEGMENT OFFSET
 * next GENERATION
 * GENERATION data=DIGEST  one line for each live SSTable; the digest is absent if format 1 or 2 has listed it
 * leftovers GENERATIONS   separated by commas, if there are any
 * old COPY                one line for each SSTable with ranges that are set aside: its {@link OldCopy}, in hexadecimal
 * incomplete RANGES       the {@link IncompleteRanges}, in hexadecimal, if the table has ever lost data
 * repairs TIMES           the {@link RepairTimes}, in hexadecimal, if the table records repairs
 * crc CHECKSUM            the CRC32C of all preceding lines, in hexadecimal
 * </pre>
 *
 * <p>The file is named {@code manifest}. The substitute for a lost one is named {@code manifest-NUMBER}, so that the
 * return of the lost file does not overwrite it. The highest number counts.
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
 * @param digests the {@linkplain SSTableReader#digest digests} of the live SSTables, by generation
 * @param leftovers the SSTables that are being written or have been replaced, and whose files a start may therefore delete
 */
@Value.Builder
@CopyStyle
record Manifest(
        List<SSTableId> sstables,
        CommitLogPosition flushed,
        long nextGeneration,
        SortedMap<Long, List<TokenRange>> oldCopies,
        IncompleteRanges incomplete,
        RepairTimes repairTimes,
        SortedMap<Long, Long> digests,
        SortedSet<SSTableId> leftovers)
        implements WithManifest {
    static final Manifest EMPTY = new Manifest(
            List.of(),
            CommitLogPosition.NONE,
            /* nextGeneration= */ 1,
            Collections.emptySortedMap(),
            IncompleteRanges.NONE,
            RepairTimes.NONE,
            Collections.emptySortedMap(),
            Collections.emptySortedSet());

    static final String NAME = "manifest";
    static final long NO_DIGEST = -1;

    /** The generations from {@link #nextGeneration} on that the table may use before it writes another manifest. */
    private static final int RESERVED_GENERATIONS = 32;

    private static final Pattern NAMES = Pattern.compile(NAME + "(-[0-9]{1,18})?");
    private static final String TEMPORARY = "manifest.tmp";
    private static final String FIRST_LINE = "ringsim-manifest 1";
    private static final String DIGEST = "data=";
    private static final int MAX_BYTES = 16 << 20;
    private static final WireCodec CODEC = new WireCodec(MAX_BYTES);
    private static final String REMEDY = CorruptFileException.REBUILD_TABLE;

    Manifest {
        sstables = List.copyOf(sstables);
        oldCopies = new TreeMap<>(oldCopies);
        oldCopies.values().removeIf(List::isEmpty);
    }

    Manifest withReplaced(Collection<SSTableId> removed, Collection<SSTableReader> added) {
        var liveIds = new ArrayList<>(sstables);
        var copies = new TreeMap<>(oldCopies);
        var liveDigests = new TreeMap<>(digests);
        var unlisted = new TreeSet<>(leftovers);
        for (var id : removed) {
            liveIds.remove(id);
            copies.remove(id.generation());
            liveDigests.remove(id.generation());
            unlisted.add(id);
        }
        for (var sstable : added) {
            liveIds.add(sstable.id());
            copies.put(sstable.id().generation(), sstable.oldCopy());
            liveDigests.put(sstable.id().generation(), sstable.digest());
            unlisted.remove(sstable.id());
        }
        return new Manifest(liveIds, flushed, nextGeneration, copies, incomplete, repairTimes, liveDigests, unlisted);
    }

    /** Returns a copy without a corrupt SSTable. It is no leftover, because an operator may put its files back. */
    Manifest withoutCorrupt(SSTableId id) {
        var next = withReplaced(List.of(id), List.of());
        var unlisted = new TreeSet<>(leftovers);
        unlisted.remove(id);
        return next.withLeftovers(unlisted);
    }

    List<TokenRange> oldCopyOf(SSTableId sstable) {
        return oldCopies.getOrDefault(sstable.generation(), List.of());
    }

    /** Returns the ranges in which the table is complete without an SSTable. What a fill has set aside can become live again. */
    List<TokenRange> unneededIn(SSTableId sstable) {
        return TokenRange.difference(oldCopyOf(sstable), incomplete.setAside());
    }

    /** Returns the cause of the loss of a listed SSTable. */
    Loss.Cause causeOf(SSTableId sstable) {
        return new Loss.Cause(
                Loss.Kind.SSTABLE, sstable.generation(), digests.getOrDefault(sstable.generation(), NO_DIGEST));
    }

    /** Returns whether this manifest lists the SSTable, and not another one of the same generation. */
    boolean lists(SSTableReader sstable) {
        return sstables.contains(sstable.id()) && causeOf(sstable.id()).matches(sstable);
    }

    boolean reserves(SSTableId id) {
        return id.generation() >= nextGeneration && id.generation() < nextGeneration + RESERVED_GENERATIONS;
    }

    /** Returns a copy whose flushed position is the later of the current and the given position. */
    Manifest withFlushedPosition(CommitLogPosition position) {
        return position.isAfter(flushed) ? withFlushed(position) : this;
    }

    /** Returns the manifests in the listing of a directory, the one that counts first. */
    static List<String> namesIn(List<String> fileNames) {
        return fileNames.stream()
                .filter(NAMES.asMatchPredicate())
                .sorted(Comparator.comparingLong(Manifest::numberOf).reversed())
                .toList();
    }

    private static long numberOf(String name) {
        return name.equals(NAME) ? 0 : Long.parseLong(name.substring(NAME.length() + 1));
    }

    /** Returns the name for the substitute of a lost manifest. The time makes it higher than that of a missing one. */
    static String substituteName(String lost, long nowSeconds) {
        return NAME + "-" + Math.max(numberOf(lost) + 1, nowSeconds);
    }

    /** Reads the manifest of a table directory. Returns empty if there is none. */
    static Optional<Manifest> read(Disk disk, String directory, Token minimum) throws IOException {
        var names = namesIn(disk.list(directory));
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(readFile(disk, directory + "/" + names.getFirst(), minimum));
    }

    static Manifest readFile(Disk disk, String path, Token minimum) throws IOException {
        var bytes = WholeFiles.read(disk, path, 0, MAX_BYTES, REMEDY);
        return parse(path, new String(bytes, StandardCharsets.US_ASCII), minimum);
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
        var digests = new TreeMap<Long, Long>();
        var leftovers = new TreeSet<SSTableId>();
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
            } else if (words[0].equals("leftovers")) {
                Arrays.stream(words[1].split(",")).forEach(word -> leftovers.add(new SSTableId(Long.parseLong(word))));
            } else if (words.length > 1 && words[1].startsWith(DIGEST)) {
                digests.put(Long.parseLong(words[0]), Long.parseLong(words[1].substring(DIGEST.length())));
            }
        }

        var flushed = new CommitLogPosition(Long.parseLong(flushedWords[1]), Integer.parseInt(flushedWords[2]));
        return new Manifest(
                ids, flushed, Long.parseLong(nextWords[1]), oldCopies, incomplete, repairTimes, digests, leftovers);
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
        for (var id : sstables) {
            var digest = digests.get(id.generation());
            body.append(id).append(digest == null ? "" : " " + DIGEST + digest).append('\n');
        }
        if (!leftovers.isEmpty()) {
            body.append(
                    leftovers.stream().map(SSTableId::toString).collect(Collectors.joining(",", "leftovers ", "\n")));
        }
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
    static void publish(Disk disk, String directory, String name) throws IOException {
        disk.rename(directory + "/" + TEMPORARY, directory + "/" + name);
        disk.syncDirectory(directory);
        WholeFiles.requireDurable(disk, directory + "/" + name);
    }
}
