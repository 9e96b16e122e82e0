package io.ringsim.storage.commitlog;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Creates the successive sections of the commit log, and pools two buffers for them. Not thread-safe. */
final class Sections {
    /** The buffer size from which a direct buffer is worth its allocation cost. */
    private static final int DIRECT_BUFFER_THRESHOLD = 1 << 20;

    private static final int MAX_POOLED_BUFFERS = 2;

    /** Passed to {@link #createSuccessor} in place of an entry size, to start a new segment unconditionally. */
    static final int NEW_SEGMENT = -1;

    private final CommitLogSettings settings;
    private final LogSegments segments;
    private final List<ByteBuffer> pooledBuffers = new ArrayList<>();

    Sections(CommitLogSettings settings, LogSegments segments) {
        this.settings = settings;
        this.segments = segments;
    }

    /**
     * Returns the empty section that follows a sealed section: in the same segment, or in a new segment if the entry
     * does not fit. In the second case, the sealed section is marked as the last one of its segment.
     *
     * @param entrySize the size of the entry that must fit, in bytes; 0 if no entry is waiting, or {@link #NEW_SEGMENT}
     */
    Section createSuccessor(Section full, int entrySize) throws IOException {
        int segmentOffset = full.end();
        if (full.segment().isPresent() && fitsInSegment(segmentOffset, entrySize)) {
            return createSection(full.segment().get(), segmentOffset, entrySize);
        }
        var next = createSection(segments.create(), /* segmentOffset= */ 0, Math.max(0, entrySize));
        full.markClosing();
        return next;
    }

    private boolean fitsInSegment(int segmentOffset, int entrySize) {
        if (entrySize == NEW_SEGMENT) {
            return false;
        }
        return entrySize == 0 || Section.overhead(segmentOffset) + entrySize <= remainingBytes(segmentOffset);
    }

    /** Returns the bytes of a segment from the offset on, without the space of its end marker. */
    private int remainingBytes(int segmentOffset) {
        return settings.segmentSize() - SegmentFormat.MARKER_BYTES - segmentOffset;
    }

    private Section createSection(Segment segment, int segmentOffset, int entrySize) {
        var buffer = acquireBuffer(Section.overhead(segmentOffset) + entrySize);
        return Section.create(
                segment,
                segmentOffset,
                buffer,
                Math.min(buffer.capacity() - SegmentFormat.MARKER_BYTES, remainingBytes(segmentOffset)));
    }

    /** Returns a buffer with room for at least {@code neededBytes} bytes plus one marker. */
    private ByteBuffer acquireBuffer(int neededBytes) {
        if (neededBytes > settings.bufferSize()) {
            return ByteBuffer.allocate(neededBytes + SegmentFormat.MARKER_BYTES);
        }
        if (!pooledBuffers.isEmpty()) {
            return pooledBuffers.remove(0);
        }
        return settings.bufferSize() >= DIRECT_BUFFER_THRESHOLD
                ? ByteBuffer.allocateDirect(pooledBufferSize())
                : ByteBuffer.allocate(pooledBufferSize());
    }

    private int pooledBufferSize() {
        return settings.bufferSize() + SegmentFormat.MARKER_BYTES;
    }

    /** Returns the buffer of a written section to the pool. */
    void recycle(Section written) {
        if (written.buffer().capacity() == pooledBufferSize() && pooledBuffers.size() < MAX_POOLED_BUFFERS) {
            pooledBuffers.add(written.buffer());
        }
    }
}
