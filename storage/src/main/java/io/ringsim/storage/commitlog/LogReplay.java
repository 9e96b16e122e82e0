package io.ringsim.storage.commitlog;

import io.ringsim.network.wire.MalformedException;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Partitioner;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Replays a commit log, segment by segment and section by section.
 *
 * <p>Unreadable data is either corruption or a torn write, depending on whether it was ever fsynced. Each marker
 * records the durable position at the time it was written. If a later marker of the same log generation, in this
 * segment or a later one, or the {@link SyncMark} covers the unreadable data, the data is corrupt. Otherwise the crash
 * came before the fsync, and the segment ends there.
 */
public final class LogReplay {
    private static final String REMEDY = "restore the file from a backup, or start once with"
            + " ringsim.host.commitlog-damage = skip, which skips unreadable entries; then repair this node";

    /** The resume offset that means that the segment has no more entries. */
    private static final int END_OF_SEGMENT = Integer.MAX_VALUE;

    private final Disk disk;
    private final String directory;
    private final ReplayPolicy policy;
    private final ReplayedWrites replayedWrites;
    private final Optional<SyncMark> syncMark;
    private final List<ReplayReport.SkippedRegion> torn = new ArrayList<>();
    private final List<ReplayReport.SkippedRegion> corrupt = new ArrayList<>();
    private final List<Long> segmentNumbers = new ArrayList<>();

    private LogReplay(Disk disk, String directory, ReplayPolicy policy, ReplayedWrites replayedWrites)
            throws IOException {
        this.syncMark = SyncMark.read(disk, directory);
        this.disk = disk;
        this.directory = directory;
        this.policy = policy;
        this.replayedWrites = replayedWrites;
    }

    /**
     * Replays a log that is not open, oldest segment first. Does not modify the files, and can be repeated.
     *
     * @throws CorruptFileException if fsynced data is unreadable and the policy is {@code STOP}, or if a segment has an
     *     unsupported format version
     */
    public static ReplayReport replay(
            Disk disk,
            String directory,
            CommitLogSettings settings,
            Partitioner partitioner,
            ReplayFilter filter,
            MutationHandler handler)
            throws IOException {
        return new LogReplay(disk, directory, settings.onCorruption(), new ReplayedWrites(partitioner, filter, handler))
                .run();
    }

    private ReplayReport run() throws IOException {
        for (var name : disk.list(directory)) {
            SegmentFormat.parseSegmentNumber(name).ifPresent(segmentNumbers::add);
        }
        segmentNumbers.sort(null);
        for (long number : segmentNumbers) {
            replaySegment(SegmentBytes.load(disk, directory, number));
        }
        return replayedWrites.report(segmentNumbers.size(), torn, corrupt);
    }

    private void replaySegment(SegmentBytes segment) throws IOException {
        int offset = readHeader(segment);
        while (offset < segment.length()) {
            var marker = segment.marker(offset);
            if (marker.isEmpty()) {
                boolean isUnusedTail = segment.isZeroFrom(offset) && !wasSynced(segment, offset);
                offset = isUnusedTail
                        ? END_OF_SEGMENT
                        : skipUnreadable(segment, offset, segment.nextMarker(offset + 1), "invalid section marker");
            } else if (marker.get().next() == offset) {
                return; // the end marker
            } else {
                offset = replaySection(
                        segment,
                        offset + SegmentFormat.MARKER_BYTES,
                        marker.get().next());
            }
        }
        if (offset == segment.length() && wasSynced(segment, offset)) {
            skipCorrupt(segment, offset, offset, "the file is truncated, although later data had been fsynced");
        }
    }

    /**
     * Validates the segment header, and returns the offset of the first section to replay. Returns
     * {@link #END_OF_SEGMENT} if the file was never used, or is torn at its header.
     */
    private int readHeader(SegmentBytes segment) throws IOException {
        var header = segment.header();
        if (header.isPresent() && header.get().version() != SegmentFormat.VERSION) {
            throw new CorruptFileException(
                    segment.path(),
                    0,
                    "unsupported format version " + header.get().version() + " (this release reads version "
                            + SegmentFormat.VERSION,
                    "replay the segment with the release that wrote it");
        }
        if (header.isPresent() && header.get().segment() == segment.number()) {
            return SegmentFormat.HEADER_BYTES;
        }
        if (segment.length() == 0) {
            return 0;
        }
        // A valid header with another number is left over in a recycled file.
        boolean isUnused = header.isPresent() || segment.isZeroFrom(0);
        return isUnused && !wasSynced(segment, 0)
                ? END_OF_SEGMENT
                : skipUnreadable(segment, 0, segment.nextMarker(SegmentFormat.HEADER_BYTES), "invalid segment header");
    }

    /** Replays the entries of a section, and returns the offset at which to continue. */
    private int replaySection(SegmentBytes segment, int from, int end) throws IOException {
        int readableEnd = Math.min(end, segment.length());
        int offset = from;
        while (offset < readableEnd) {
            int size = segment.entrySize(offset, readableEnd);
            if (size == SegmentBytes.INVALID_SIZE) {
                return skipUnreadable(segment, offset, end, "invalid entry size");
            }
            int next = offset + SegmentFormat.ENTRY_OVERHEAD + Math.abs(size);
            boolean isAbandoned = size < 0;
            if (!isAbandoned && replayEntry(segment, offset, size, next) == END_OF_SEGMENT) {
                return END_OF_SEGMENT;
            }
            offset = next;
        }
        if (end > segment.length()) {
            return skipUnreadable(
                    segment,
                    segment.length(),
                    END_OF_SEGMENT,
                    "the file is truncated inside a section that ends at offset " + end);
        }
        return offset;
    }

    /** Replays one entry, and returns the offset at which to continue. */
    private int replayEntry(SegmentBytes segment, int offset, int size, int next) throws IOException {
        var entry = segment.entry(offset, size);
        if (entry.isEmpty()) {
            return skipUnreadable(segment, offset, next, "checksum mismatch in an entry of " + size + " bytes");
        }
        try {
            replayedWrites.accept(entry.get(), new CommitLogPosition(segment.number(), next));
            return next;
        } catch (MalformedException malformed) {
            return skipCorrupt(
                    segment, offset, next, "an entry of " + size + " bytes is malformed: " + malformed.getMessage());
        }
    }

    /** Classifies unreadable data as corruption or as a torn write, and returns the offset at which to continue. */
    private int skipUnreadable(SegmentBytes segment, int offset, int resumeOffset, String reason) throws IOException {
        if (wasSynced(segment, offset)) {
            return skipCorrupt(segment, offset, resumeOffset, reason + ", in data that had been fsynced");
        }
        Probe.LOG_TAIL_TORN.reach();
        torn.add(new ReplayReport.SkippedRegion(
                segment.path(), offset, segment.length() - offset, reason + ", in data that was never fsynced"));
        return END_OF_SEGMENT;
    }

    /** Records a corrupt region and returns the offset at which to continue, or throws if the policy is {@code STOP}. */
    private int skipCorrupt(SegmentBytes segment, int offset, int resumeOffset, String reason) throws IOException {
        if (policy == ReplayPolicy.STOP) {
            throw new CorruptFileException(segment.path(), offset, reason, REMEDY);
        }
        corrupt.add(new ReplayReport.SkippedRegion(
                segment.path(), offset, Math.min(resumeOffset, segment.length()) - offset, reason));
        return resumeOffset < segment.length() ? resumeOffset : END_OF_SEGMENT;
    }

    /**
     * Returns true if the sync mark or a marker records that the log was fsynced beyond this offset of the segment.
     * Searches the rest of this segment, and then loads and searches the later segments of the same generation.
     */
    private boolean wasSynced(SegmentBytes segment, int offset) throws IOException {
        var position = new CommitLogPosition(segment.number(), offset);
        if (syncMark.filter(mark -> mark.covers(position)).isPresent() || segment.recordsSyncAfter(position, offset)) {
            return true;
        }
        for (long number : segmentNumbers) {
            if (number > segment.number()) {
                var later = SegmentBytes.load(disk, directory, number);
                // After a power loss, a recycled file can have new sections behind the header of its former segment.
                Optional<Long> generation = later.header()
                        .filter(header -> header.segment() == number)
                        .map(SegmentFormat.Header::generation);
                if (generation.isPresent() && generation.get() > segment.number()) {
                    // The log was reopened after this segment, so the remaining markers belong to later generations.
                    return false;
                }
                if (generation.isPresent() && later.recordsSyncAfter(position, SegmentFormat.HEADER_BYTES)) {
                    return true;
                }
            }
        }
        return false;
    }
}
