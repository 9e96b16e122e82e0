package io.ringsim.storage.commitlog;

import io.ringsim.data.TableId;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.Inventory;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The segment files of a commit log: live segments, segments of earlier runs that are not discarded yet, and spare
 * files for reuse. Not thread-safe; callers hold the log's lock.
 */
final class LogSegments {
    private record LogFile(String name, long length) {}

    private final Disk disk;
    private final String directory;
    private final CommitLogSettings settings;
    private final Inventory inventory;
    /** The segment files of earlier runs, which remain until {@link #discardReplayed}. */
    private final List<LogFile> replayedFiles = new ArrayList<>();

    private final Deque<LogFile> spares = new ArrayDeque<>();
    private final List<Segment> liveSegments = new ArrayList<>();
    private long nextNumber = 1;

    /** The path of the segment that was created last, or null before the first one is created. */
    private @Nullable String currentPath;

    private volatile CommitLogObserver observer = CommitLogObserver.NONE;
    private volatile LongPredicate isSegmentInUse = segment -> false;

    private LogSegments(Disk disk, String directory, CommitLogSettings settings) throws IOException {
        this.disk = disk;
        this.inventory = Inventory.open(disk);
        this.directory = directory;
        this.settings = settings;
    }

    /**
     * Finds the files of earlier runs and fsyncs their segments, because the process may have died before it synced
     * them.
     */
    static LogSegments open(Disk disk, String directory, CommitLogSettings settings) throws IOException {
        var segments = new LogSegments(disk, directory, settings);
        for (var name : disk.list(directory)) {
            var number = SegmentFormat.parseSegmentNumber(name);
            var spare = SegmentFormat.parseSpareNumber(name);
            if (number.isEmpty() && spare.isEmpty()) {
                continue;
            }
            segments.nextNumber =
                    Math.max(segments.nextNumber, number.or(() -> spare).orElseThrow() + 1);
            try (var file = disk.open(path(directory, name))) {
                if (number.isPresent()) {
                    file.force(/* metadata= */ false);
                    segments.replayedFiles.add(new LogFile(name, file.size()));
                } else {
                    segments.spares.add(new LogFile(name, file.size()));
                }
            }
        }
        // The mark must not cover a new segment, even if its own segments were deleted.
        SyncMark.read(disk, directory)
                .ifPresent(mark -> segments.skipNumbersUpTo(mark.durable().segment()));
        if (!segments.replayedFiles.isEmpty()) {
            disk.syncDirectory(directory);
        }
        return segments;
    }

    void observe(CommitLogObserver newObserver) {
        observer = newObserver;
    }

    /** Returns the observer of the log. Needs no lock. */
    CommitLogObserver observer() {
        return observer;
    }

    void setSegmentInUseCheck(LongPredicate isSegmentInUse) {
        this.isSegmentInUse = isSegmentInUse;
    }

    /** Returns false if the disk knows that a write between the positions is not durable. Needs no lock. */
    boolean isSynced(CommitLogPosition from, CommitLogPosition upTo) {
        return LongStream.rangeClosed(from.segment(), upTo.segment())
                .noneMatch(number -> disk.isUnsynced(
                        path(directory, SegmentFormat.fileName(number)),
                        number == upTo.segment() ? upTo.offset() : Long.MAX_VALUE));
    }

    long nextNumber() {
        return nextNumber;
    }

    /** Ensures that all new segments get numbers greater than {@code number}. */
    void skipNumbersUpTo(long number) {
        nextNumber = Math.max(nextNumber, number + 1);
    }

    /**
     * Creates a segment, from a spare file if possible. Fsyncs the directory so that the file survives a crash, and then
     * lists the segment in the {@link Inventory}.
     *
     * @throws IOException if the file of the current segment has vanished, because a restart would then replay another
     *     directory than the one that this log has been writing to
     */
    Segment create() throws IOException {
        if (currentPath != null && !disk.exists(currentPath)) {
            throw new IOException(currentPath + ": the current segment is missing; put it back, or restart the host");
        }
        long number = nextNumber++;
        var path = path(directory, SegmentFormat.fileName(number));
        var spare = Optional.ofNullable(spares.poll());
        if (spare.isPresent()) {
            disk.rename(path(directory, spare.get().name()), path);
        }
        var file = spare.isPresent() ? disk.open(path) : disk.create(path);
        try {
            disk.syncDirectory(directory);
            var neededSegments = neededSegments();
            neededSegments.put(path, number);
            inventory.replace(directory, neededSegments);
        } catch (IOException failure) {
            file.close();
            throw failure;
        }
        var segment = new Segment(number, file, spare.map(LogFile::length).orElse(0L));
        liveSegments.add(segment);
        currentPath = path;
        observer.onSegmentCreated(number, SegmentFormat.fileName(number), spare.isPresent());
        return segment;
    }

    void markClean(TableId table, CommitLogPosition after, CommitLogPosition upTo) {
        liveSegments.forEach(segment -> segment.markClean(table, after, upTo));
    }

    /**
     * Frees the segments whose mutations have all been flushed.
     *
     * @param unsynced segments to keep because they are not fsynced yet; a crash could restore such a file in part,
     *     which would contradict the durable position in later markers
     */
    void freeClean(UnsyncedSegments unsynced) throws IOException {
        for (var segment : List.copyOf(liveSegments)) {
            if (segment.isClean() && !unsynced.contains(segment)) {
                segment.close();
                free(new LogFile(SegmentFormat.fileName(segment.number()), segment.length()), segment.number());
                Probe.SEGMENT_DISCARDED.reach();
                liveSegments.remove(segment);
            }
        }
    }

    /** Closes the fsynced segments that are complete, and frees the clean segments. */
    void closeAndFreeSynced(List<Segment> forced, UnsyncedSegments unsynced) throws IOException {
        boolean hasClosedSegment = false;
        for (var segment : forced) {
            if (segment.isComplete() && !unsynced.contains(segment)) {
                segment.close();
                hasClosedSegment = true;
            }
        }
        if (hasClosedSegment) {
            freeClean(unsynced);
        }
    }

    void discardReplayed() throws IOException {
        while (!replayedFiles.isEmpty()) {
            var file = replayedFiles.get(0);
            free(file, SegmentFormat.parseSegmentNumber(file.name()).orElseThrow());
            replayedFiles.remove(0);
        }
    }

    void deleteSpares() throws IOException {
        while (!spares.isEmpty()) {
            disk.delete(path(directory, spares.element().name()));
            spares.remove();
        }
    }

    /**
     * Removes a segment from the {@link Inventory}, and then deletes its file or renames it to a spare, which replay
     * ignores. The directory is not fsynced: if a crash undoes the change, replay merely reads the segment again.
     */
    private void free(LogFile file, long number) throws IOException {
        if (!Assertion.NEEDED_SEGMENTS_ARE_KEPT.check(
                !isSegmentInUse.test(number), "segment %s is not flushed", number)) {
            return; // The file stays, so that the next start replays it.
        }
        var neededSegments = neededSegments();
        neededSegments.remove(path(directory, file.name()));
        inventory.replace(directory, neededSegments);
        if (shouldKeepAsSpare(file)) {
            var spare = new LogFile(SegmentFormat.spareName(number), file.length());
            disk.rename(path(directory, file.name()), path(directory, spare.name()));
            spares.add(spare);
            observer.onSegmentDiscarded(number, file.name(), /* isKept= */ true);
        } else {
            disk.delete(path(directory, file.name()));
            observer.onSegmentDiscarded(number, file.name(), /* isKept= */ false);
        }
    }

    private boolean shouldKeepAsSpare(LogFile file) {
        boolean hasRoom = spares.size() < settings.spareSegments() && bytesOnDisk() <= settings.totalSpace();
        boolean hasUsefulSize = file.length() > settings.segmentSize() / 2 && file.length() <= settings.segmentSize();
        return hasRoom && hasUsefulSize;
    }

    /** Returns the numbers of the segments that a restart must find, by path. */
    private SortedMap<String, Long> neededSegments() {
        var neededSegments = new TreeMap<String, Long>();
        for (var file : replayedFiles) {
            neededSegments.put(
                    path(directory, file.name()),
                    SegmentFormat.parseSegmentNumber(file.name()).orElseThrow());
        }
        for (var segment : liveSegments) {
            neededSegments.put(path(directory, SegmentFormat.fileName(segment.number())), segment.number());
        }
        return neededSegments;
    }

    /** Writes and fsyncs the mark, and the directory too for the log's first mark. Needs no lock. */
    void write(SyncMark mark, boolean isFirst) throws IOException {
        mark.write(disk, directory);
        if (isFirst) {
            disk.syncDirectory(directory);
        }
    }

    Inventory inventory() {
        return inventory;
    }

    LogUsage usage() {
        return new LogUsage(bytesOnDisk(), liveSegments.size() + replayedFiles.size());
    }

    private long bytesOnDisk() {
        return bytesInUse() + spares.stream().mapToLong(LogFile::length).sum();
    }

    private long bytesInUse() {
        return liveSegments.stream().mapToLong(Segment::length).sum()
                + replayedFiles.stream().mapToLong(LogFile::length).sum();
    }

    /**
     * Returns the position up to which the oldest segments must be freed to meet the total space limit. Returns empty if
     * the log is within the limit, or has no complete segment to free.
     */
    Optional<CommitLogPosition> overflow() {
        long excess = bytesInUse() - settings.totalSpace();
        Optional<CommitLogPosition> end = Optional.empty();
        for (var segment : liveSegments) {
            if (excess <= 0 || !segment.isComplete()) {
                break;
            }
            excess -= segment.length();
            end = Optional.of(new CommitLogPosition(segment.number(), settings.segmentSize()));
        }
        return end;
    }

    List<TableId> dirtyTables(CommitLogPosition upTo) {
        var tables = new TreeSet<TableId>();
        for (var segment : liveSegments) {
            if (segment.number() <= upTo.segment()) {
                tables.addAll(segment.dirtyTables());
            }
        }
        return List.copyOf(tables);
    }

    void close() throws IOException {
        for (var segment : liveSegments) {
            segment.close();
        }
    }

    static String path(String directory, String name) {
        return directory.isEmpty() ? name : directory + "/" + name;
    }
}
