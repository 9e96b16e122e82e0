package io.ringsim.storage.commitlog;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** The segments with writes that have not been fsynced. Not thread-safe, except for {@link #pollSyncDue}. */
final class UnsyncedSegments {
    private final Set<Segment> segments = new LinkedHashSet<>();
    private final long thresholdBytes;
    private final AtomicBoolean syncDue = new AtomicBoolean();
    private long bytes;

    /**
     * Creates an empty set.
     *
     * @param thresholdBytes the number of unsynced bytes that triggers a background fsync, which keeps a later sync short
     */
    UnsyncedSegments(long thresholdBytes) {
        this.thresholdBytes = thresholdBytes;
    }

    /** Records a section that has just been written. If it is the last of its segment, marks the segment as complete. */
    void add(Section section) {
        if (section.segment().isEmpty()) {
            return;
        }
        var segment = section.segment().get();
        segments.add(segment);
        if (section.isClosing()) {
            segment.markComplete();
        }
        boolean crossesThreshold = bytes < thresholdBytes && bytes + section.length() >= thresholdBytes;
        if (crossesThreshold) {
            syncDue.set(true);
        }
        bytes += section.length();
    }

    /**
     * Returns true if a background fsync should start. Returns true at most once between two calls of {@link #take}.
     */
    boolean pollSyncDue() {
        return syncDue.get() && syncDue.getAndSet(false);
    }

    /** Removes and returns all segments, which the caller then fsyncs. */
    List<Segment> take() {
        var unsynced = List.copyOf(segments);
        segments.clear();
        bytes = 0;
        syncDue.set(false);
        return unsynced;
    }

    boolean contains(Segment segment) {
        return segments.contains(segment);
    }
}
