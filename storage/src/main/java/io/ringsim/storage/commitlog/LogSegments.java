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

/**
 * The segment files of a commit log: live segments, segments of earlier runs that are not discarded yet, and spare
 * files for reuse. Not thread-safe; callers hold the log's lock.
 */
final class LogSegments {
    private record File(String name, long length) {}

    private final Disk disk;
    private final String directory;
    private final CommitLogSettings settings;
    private final Inventory inventory;
    private final List<File> replayed = new ArrayList<>();
    private final Deque<File> spares = new ArrayDeque<>();
    private final List<Segment> live = new ArrayList<>();
    private long next = 1;

    /** The path of the segment that was created last. */
    private String current = "";

    private volatile CommitLogObserver observer = CommitLogObserver.NONE;
    private volatile LongPredicate isNeeded = segment -> false;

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
            var number = SegmentFormat.segment(name);
            var spare = SegmentFormat.spare(name);
            if (number.isEmpty() && spare.isEmpty()) {
                continue;
            }
            segments.next = Math.max(segments.next, number.or(() -> spare).orElseThrow() + 1);
            try (var file = disk.open(path(directory, name))) {
                if (number.isPresent()) {
                    file.force(false);
                }
                (number.isPresent() ? segments.replayed : segments.spares).add(new File(name, file.size()));
            }
        }
        if (!segments.replayed.isEmpty()) {
            disk.syncDirectory(directory);
        }
        return segments;
    }

    void observe(CommitLogObserver other) {
        observer = other;
    }

    /** Returns the observer of the log. Needs no lock. */
    CommitLogObserver observer() {
        return observer;
    }

    void protect(LongPredicate needed) {
        isNeeded = needed;
    }

    /** Returns false if the disk knows that a write between the positions is not durable. Needs no lock. */
    boolean isSynced(CommitLogPosition from, CommitLogPosition upTo) {
        return LongStream.rangeClosed(from.segment(), upTo.segment())
                .noneMatch(number -> disk.isUnsynced(
                        path(directory, SegmentFormat.name(number)),
                        number == upTo.segment() ? upTo.offset() : Long.MAX_VALUE));
    }

    long next() {
        return next;
    }

    /** Ensures that all new segments get numbers greater than {@code number}. */
    void skip(long number) {
        next = Math.max(next, number + 1);
    }

    /**
     * Creates a segment, from a spare file if possible, and fsyncs the directory so that the file survives a crash. Fails
     * if the current segment has vanished, because the directory is then not the one that a restart replays.
     */
    Segment create() throws IOException {
        if (!current.isEmpty() && !disk.exists(current)) {
            throw new IOException(current + ": the current segment is missing; put it back, or restart the host");
        }
        long number = next++;
        var path = path(directory, SegmentFormat.name(number));
        var spare = Optional.ofNullable(spares.poll());
        if (spare.isPresent()) {
            disk.rename(path(directory, spare.get().name()), path);
        }
        var file = spare.isPresent() ? disk.open(path) : disk.create(path);
        try {
            disk.syncDirectory(directory);
            var needed = needed();
            needed.put(path, number);
            inventory.replace(directory, needed);
        } catch (IOException failed) {
            file.close();
            throw failed;
        }
        var segment = new Segment(number, file, spare.map(File::length).orElse(0L));
        live.add(segment);
        current = path;
        observer.segmentCreated(number, SegmentFormat.name(number), spare.isPresent());
        return segment;
    }

    void markClean(TableId table, CommitLogPosition after, CommitLogPosition upTo) {
        live.forEach(segment -> segment.markClean(table, after, upTo));
    }

    /**
     * Frees the segments whose mutations have all been flushed.
     *
     * @param unsynced segments to keep because they are not fsynced yet; a crash could restore such a file in part,
     *     which would contradict the durable position in later markers
     */
    void freeClean(UnsyncedSegments unsynced) throws IOException {
        for (var segment : List.copyOf(live)) {
            if (segment.isClean() && !unsynced.contains(segment)) {
                segment.close();
                free(new File(SegmentFormat.name(segment.number()), segment.length()), segment.number());
                Probe.SEGMENT_DISCARDED.reach();
                live.remove(segment);
            }
        }
    }

    /** Closes the fsynced segments that are complete, and frees the clean segments. */
    void forced(List<Segment> forced, UnsyncedSegments unsynced) throws IOException {
        boolean completed = false;
        for (var segment : forced) {
            if (segment.isComplete() && !unsynced.contains(segment)) {
                segment.close();
                completed = true;
            }
        }
        if (completed) {
            freeClean(unsynced);
        }
    }

    void discardReplayed() throws IOException {
        while (!replayed.isEmpty()) {
            var file = replayed.get(0);
            free(file, SegmentFormat.segment(file.name()).orElseThrow());
            replayed.remove(0);
        }
    }

    void deleteSpares() throws IOException {
        while (!spares.isEmpty()) {
            disk.delete(path(directory, spares.element().name()));
            spares.remove();
        }
    }

    /**
     * Renames the file to a spare, which replay ignores, or deletes it. The directory is not fsynced: if a crash undoes
     * the change, replay merely reads the segment again.
     */
    private void free(File file, long number) throws IOException {
        if (!Assertion.NEEDED_SEGMENTS_ARE_KEPT.check(!isNeeded.test(number), "segment %s is not flushed", number)) {
            return; // The file stays, so that the next start replays it.
        }
        var needed = needed();
        needed.remove(path(directory, file.name()));
        inventory.replace(directory, needed);
        if (spares.size() < settings.spareSegments()
                && bytesOnDisk() <= settings.totalSpace()
                && file.length() > settings.segmentSize() / 2
                && file.length() <= settings.segmentSize()) {
            var spare = new File(SegmentFormat.spareName(number), file.length());
            disk.rename(path(directory, file.name()), path(directory, spare.name()));
            spares.add(spare);
            observer.segmentDiscarded(number, file.name(), true);
        } else {
            disk.delete(path(directory, file.name()));
            observer.segmentDiscarded(number, file.name(), false);
        }
    }

    /** Returns the numbers of the segments that a restart must find, by path. */
    private SortedMap<String, Long> needed() {
        var needed = new TreeMap<String, Long>();
        replayed.forEach(file -> needed.put(
                path(directory, file.name()), SegmentFormat.segment(file.name()).orElseThrow()));
        live.forEach(segment -> needed.put(path(directory, SegmentFormat.name(segment.number())), segment.number()));
        return needed;
    }

    Inventory inventory() {
        return inventory;
    }

    LogUsage usage() {
        return new LogUsage(bytesOnDisk(), live.size() + replayed.size());
    }

    private long bytesOnDisk() {
        return bytesInUse() + spares.stream().mapToLong(File::length).sum();
    }

    private long bytesInUse() {
        return live.stream().mapToLong(Segment::length).sum()
                + replayed.stream().mapToLong(File::length).sum();
    }

    /**
     * Returns the end of the oldest segments that must be freed to meet the total space limit, or empty if none must
     * be.
     */
    Optional<CommitLogPosition> overflow() {
        long excess = bytesInUse() - settings.totalSpace();
        Optional<CommitLogPosition> end = Optional.empty();
        for (var segment : live) {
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
        for (var segment : live) {
            if (segment.number() <= upTo.segment()) {
                tables.addAll(segment.dirtyTables());
            }
        }
        return List.copyOf(tables);
    }

    void close() throws IOException {
        for (var segment : live) {
            segment.close();
        }
    }

    static String path(String directory, String name) {
        return directory.isEmpty() ? name : directory + "/" + name;
    }
}
