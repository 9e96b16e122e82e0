package io.ringsim.storage.sized;

import io.ringsim.ring.NodeId;
import io.ringsim.storage.ReceiveId;
import io.ringsim.storage.SizedData;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The incoming files of a size-only store. They occupy disk space, but are not visible to reads. */
final class SizedIncomingFiles {
    /** An incoming file and its size so far. A sealed file is complete and fsynced. */
    record Temporary(long bytes, boolean sealed, SizedData data) {
        Temporary more(long length) {
            return new Temporary(bytes + length, false, data);
        }
    }

    private static final Temporary EMPTY = new Temporary(0, false, SizedData.NONE);

    private final Map<ReceiveId, SortedMap<Integer, Temporary>> files = new LinkedHashMap<>();
    private final Map<ReceiveId, Long> announced = new LinkedHashMap<>();
    private final Map<ReceiveId, String> rejections = new LinkedHashMap<>();
    private long bytes;

    long bytes() {
        return bytes;
    }

    int count() {
        return files.values().stream()
                .mapToInt(sessionFiles -> sessionFiles.size())
                .sum();
    }

    void begin(ReceiveId id, long size) {
        files.putIfAbsent(id, new TreeMap<>());
        announced.put(id, size);
    }

    /** Rejects an open stream, so that none of its files can be written. */
    void reject(ReceiveId id, String reason) {
        announced.remove(id);
        rejections.put(id, reason);
    }

    Optional<String> rejection(ReceiveId id) {
        return Optional.ofNullable(rejections.get(id));
    }

    /** Returns the bytes that the accepted streams have announced but not yet written. */
    long outstanding() {
        return Math.max(
                0, announced.values().stream().mapToLong(Long::longValue).sum() - bytes);
    }

    /** Returns {@link #bytes}, computed from the files. */
    long sumOfFiles() {
        return files.values().stream()
                .flatMap(session -> session.values().stream())
                .mapToLong(Temporary::bytes)
                .sum();
    }

    boolean isReceiving(ReceiveId id) {
        return files.containsKey(id);
    }

    void append(ReceiveId id, int sequence, long length) {
        of(id).merge(sequence, EMPTY.more(length), (file, added) -> file.more(added.bytes()));
        bytes += length;
    }

    long received(ReceiveId id, int sequence) {
        var file = isReceiving(id) ? of(id).get(sequence) : null;
        return file == null ? 0 : file.bytes();
    }

    void discard(ReceiveId id, int sequence) {
        if (isReceiving(id)) {
            var file = of(id).remove(sequence);
            bytes -= file == null ? 0 : file.bytes();
        }
    }

    void seal(ReceiveId id, int sequence, SizedData data) {
        discard(id, sequence);
        of(id).put(sequence, new Temporary(data.bytes(), true, data));
        bytes += data.bytes();
    }

    /** Removes all incoming files of one table and session, and returns the sealed ones. */
    List<SizedData> remove(ReceiveId id) {
        var removed = of(id).values();
        files.remove(id);
        announced.remove(id);
        free(removed);
        return removed.stream().filter(Temporary::sealed).map(Temporary::data).toList();
    }

    void abort(String plan, NodeId peer, int session) {
        files.entrySet().removeIf(entry -> {
            var id = entry.getKey();
            boolean aborted = id.isOf(plan, peer, session);
            if (aborted) {
                announced.remove(id);
                rejections.remove(id);
                free(entry.getValue().values());
            }
            return aborted;
        });
    }

    void clear() {
        files.clear();
        announced.clear();
        rejections.clear();
        bytes = 0;
    }

    private void free(Collection<Temporary> freed) {
        bytes -= freed.stream().mapToLong(Temporary::bytes).sum();
    }

    private SortedMap<Integer, Temporary> of(ReceiveId id) {
        var receiving = files.get(id);
        if (receiving == null) {
            throw new IllegalStateException("no incoming stream is open for " + id);
        }
        return receiving;
    }
}
