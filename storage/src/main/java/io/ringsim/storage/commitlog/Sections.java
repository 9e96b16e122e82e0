package io.ringsim.storage.commitlog;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Creates the successive sections of the commit log, and pools two buffers for them. Not thread-safe. */
final class Sections {
    /** The buffer size from which a direct buffer is worth its allocation cost. */
    private static final int DIRECT_BUFFER_THRESHOLD = 1 << 20;

    private static final int MAX_POOLED = 2;

    /** The size of an entry that fits in no used segment, and needs no room in a new one. */
    static final int NEW_SEGMENT = -1;

    private final CommitLogSettings settings;
    private final LogSegments segments;
    private final List<ByteBuffer> idle = new ArrayList<>();

    Sections(CommitLogSettings settings, LogSegments segments) {
        this.settings = settings;
        this.segments = segments;
    }

    /**
     * Returns the empty section that follows a sealed section: in the same segment, or in a new segment if the entry
     * does not fit.
     *
     * @param entry the size of the entry that must fit, in bytes; 0 for no requirement
     */
    Section after(Section full, int entry) throws IOException {
        int base = full.end();
        if (full.segment().isPresent()
                && entry != NEW_SEGMENT
                && (entry == 0 || Section.overhead(base) + entry <= room(base))) {
            return section(full.segment().get(), base, entry);
        }
        var next = section(segments.create(), 0, Math.max(0, entry));
        full.closesSegment();
        return next;
    }

    private int room(int base) {
        return settings.segmentSize() - SegmentFormat.MARKER - base;
    }

    private Section section(Segment segment, int base, int entry) {
        var buffer = buffer(Section.overhead(base) + entry);
        return Section.in(segment, base, buffer, Math.min(buffer.capacity() - SegmentFormat.MARKER, room(base)));
    }

    /** Returns a buffer with room for at least {@code needed} bytes plus one marker. */
    private ByteBuffer buffer(int needed) {
        if (needed > settings.bufferSize()) {
            return ByteBuffer.allocate(needed + SegmentFormat.MARKER);
        }
        if (!idle.isEmpty()) {
            return idle.remove(0);
        }
        return settings.bufferSize() >= DIRECT_BUFFER_THRESHOLD
                ? ByteBuffer.allocateDirect(usualSize())
                : ByteBuffer.allocate(usualSize());
    }

    private int usualSize() {
        return settings.bufferSize() + SegmentFormat.MARKER;
    }

    /** Returns the buffer of a written section to the pool. */
    void recycle(Section written) {
        if (written.buffer().capacity() == usualSize() && idle.size() < MAX_POOLED) {
            idle.add(written.buffer());
        }
    }
}
