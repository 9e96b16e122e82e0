package io.ringsim.storage.sized;

import io.ringsim.probe.Assertion;
import io.ringsim.storage.FileIdentity;
import io.ringsim.storage.KeptFiles;
import io.ringsim.storage.ReceiveId;
import io.ringsim.storage.ReceiveId.Session;
import io.ringsim.storage.StreamStore;
import io.ringsim.storage.StreamableFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The incoming files of a size-only store. They occupy disk space, but are not visible to reads. */
final class SizedIncomingFiles {
    /**
     * An incoming file and its size so far.
     *
     * @param sealed the file, if it is complete and fsynced
     */
    record Temporary(long bytes, Optional<StreamableFile> sealed) {
        static Temporary unsealed(long bytes) {
            return new Temporary(bytes, Optional.empty());
        }
    }

    /** The files of each open stream, by their sequence numbers. */
    private final Map<ReceiveId, SortedMap<Integer, Temporary>> files = new LinkedHashMap<>();

    private final Map<ReceiveId, Long> announcedBytes = new LinkedHashMap<>();
    private final Map<ReceiveId, String> rejections = new LinkedHashMap<>();
    private KeptFiles<Temporary> kept = newKeptFiles();

    /** The size of all files, also of the kept ones. */
    private long bytes;

    private long announcedTotal;

    private KeptFiles<Temporary> newKeptFiles() {
        return new KeptFiles<>(file -> bytes -= file.bytes());
    }

    KeptFiles<Temporary> kept() {
        return kept;
    }

    long bytes() {
        return bytes;
    }

    /** Returns what {@link #bytes} should, by adding up the files. */
    long sumOfFiles() {
        return files.values().stream()
                        .flatMap(stream -> stream.values().stream())
                        .mapToLong(Temporary::bytes)
                        .sum()
                + keptBytes();
    }

    private long keptBytes() {
        return kept.all().stream().mapToLong(entry -> entry.handle().bytes()).sum();
    }

    int count() {
        return files.values().stream().mapToInt(Map::size).sum();
    }

    /** Opens a stream, which brings {@code size} bytes besides those of the kept files that it reuses. */
    void begin(ReceiveId id, long size, List<FileIdentity> reused) {
        files.putIfAbsent(id, new TreeMap<>());
        withdraw(id);
        long announced = size;
        for (var identity : reused) {
            var file = kept.take(id.session(), identity)
                    .map(KeptFiles.Entry::handle)
                    .orElse(Temporary.unsealed(0));
            filesOf(id).put(filesOf(id).size(), file);
            announced += file.bytes();
        }
        announcedBytes.put(id, announced);
        announcedTotal += announced;
    }

    /** Rejects an open stream, so that none of its files can be written. */
    void reject(ReceiveId id, String reason) {
        withdraw(id);
        rejections.put(id, reason);
    }

    Optional<String> rejection(ReceiveId id) {
        return Optional.ofNullable(rejections.get(id));
    }

    /** Returns the bytes that the accepted streams have announced but not yet written. */
    long outstandingBytes() {
        return Math.max(0, announcedTotal - (bytes - keptBytes()));
    }

    private void withdraw(ReceiveId id) {
        announcedTotal -= announcedBytes.getOrDefault(id, 0L);
        announcedBytes.remove(id);
    }

    boolean isReceiving(ReceiveId id) {
        return files.containsKey(id);
    }

    void append(ReceiveId id, int sequence, long length) {
        filesOf(id).put(sequence, Temporary.unsealed(receivedBytes(id, sequence) + length));
        bytes += length;
    }

    long receivedBytes(ReceiveId id, int sequence) {
        var file = isReceiving(id) ? filesOf(id).get(sequence) : null;
        return file == null ? 0 : file.bytes();
    }

    void discard(ReceiveId id, int sequence) {
        if (isReceiving(id)) {
            var file = filesOf(id).remove(sequence);
            bytes -= file == null ? 0 : file.bytes();
        }
    }

    boolean isSealed(ReceiveId id, int sequence) {
        return Optional.ofNullable(filesOf(id).get(sequence))
                .flatMap(Temporary::sealed)
                .isPresent();
    }

    void seal(ReceiveId id, int sequence, StreamableFile file) {
        discard(id, sequence);
        filesOf(id).put(sequence, new Temporary(file.stored(), Optional.of(file)));
        bytes += file.stored();
    }

    /** Removes all incoming files of one table and session, and returns the sealed ones. */
    List<StreamableFile> remove(ReceiveId id) {
        var removed = detach(id).values();
        bytes -= removed.stream().mapToLong(Temporary::bytes).sum();
        Assertion.DISK_USE_IS_SUM_OF_PARTS.check(
                !files.isEmpty() || bytes == keptBytes(), "%s incoming bytes belong to no file", bytes);
        return removed.stream().flatMap(file -> file.sealed().stream()).toList();
    }

    private SortedMap<Integer, Temporary> detach(ReceiveId id) {
        var detached = filesOf(id);
        files.remove(id);
        withdraw(id);
        rejections.remove(id);
        return detached;
    }

    /** Ends a session. If it keeps its files, the sealed and the given unfinished ones remain. */
    void abort(Session session, List<StreamStore.Unfinished> unfinished, Duration now) {
        var entries = new ArrayList<KeptFiles.Entry<Temporary>>();
        for (var id : List.copyOf(files.keySet())) {
            if (id.session().equals(session)) {
                var started = new HashMap<Integer, StreamableFile>();
                unfinished.stream()
                        .filter(file -> file.file().table().equals(id.table()))
                        .forEach(file -> started.put(file.sequence(), file.file()));
                detach(id)
                        .forEach((sequence, temporary) -> temporary
                                .sealed()
                                .or(() -> Optional.ofNullable(started.get(sequence)))
                                .flatMap(file -> kept.describe(
                                        session,
                                        file,
                                        temporary.sealed().isPresent() ? file.bytes() : temporary.bytes()))
                                .ifPresentOrElse(
                                        file -> entries.add(new KeptFiles.Entry<>(file, temporary, now)),
                                        () -> bytes -= temporary.bytes()));
            }
        }
        kept.end(session, entries);
    }

    /** Ends the sessions of a process that has ended. Only the sealed files that are kept survive it. */
    void onRestart(Duration now) {
        files.keySet().stream()
                .map(ReceiveId::session)
                .distinct()
                .toList()
                .forEach(session -> abort(session, List.of(), now));
        var survivors = kept.all().stream()
                .filter(entry -> entry.handle().sealed().isPresent())
                .toList();
        kept = newKeptFiles();
        survivors.forEach(kept::add);
        bytes = keptBytes();
    }

    private SortedMap<Integer, Temporary> filesOf(ReceiveId id) {
        var streamFiles = files.get(id);
        if (streamFiles == null) {
            throw new IllegalStateException("no incoming stream is open for " + id);
        }
        return streamFiles;
    }
}
