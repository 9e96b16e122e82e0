package io.ringsim.storage.commitlog;

import io.ringsim.data.Mutation;
import io.ringsim.storage.codec.MutationCodec;
import io.ringsim.storage.commitlog.SegmentFormat.Marker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The in-memory buffer for one section of a segment, which many threads fill concurrently. Each writer {@link #reserve
 * reserves} space, writes its entry, and {@link #release releases} the space. A {@link #seal sealed} section grants no
 * more reservations, and can be written to the file once all writers have finished.
 */
final class Section {
    /** The result of {@link #reserve} if the entry does not fit or the section is sealed. */
    static final int NO_ROOM = -1;

    private static final long SEALED = 1L << 63;
    private static final long ONE_WRITER = 1L << Integer.SIZE;

    /** The number of spins after which an unfinished writer is assumed to be descheduled. */
    private static final int MAX_SPINS = 1000;

    private static final long WRITERS_MASK = ~SEALED & -ONE_WRITER;

    /** The segment that contains this section. Empty only for the {@link #placeholder}. */
    private final Optional<Segment> segment;

    private final long segmentNumber;
    private final ByteBuffer buffer;

    /** The offset of this section in its segment. */
    private final int segmentOffset;

    /** The offset of the first entry in the buffer. */
    private final int firstEntryOffset;

    /** The offset in the buffer beyond which no entry may extend. */
    private final int limit;

    /**
     * The packed state: the sealed flag (bit 63), the number of active writers (bits 32 to 62), and the offset of the
     * next entry (bits 0 to 31).
     */
    private final AtomicLong state;

    private boolean isClosing;

    private Section(Optional<Segment> segment, long segmentNumber, int segmentOffset, ByteBuffer buffer, int limit) {
        this.segment = segment;
        this.segmentNumber = segmentNumber;
        this.segmentOffset = segmentOffset;
        this.buffer = buffer;
        this.firstEntryOffset = overhead(segmentOffset);
        this.limit = limit;
        this.state = new AtomicLong(firstEntryOffset);
    }

    /**
     * Creates an empty section.
     *
     * @param segmentOffset the offset of the section in the segment
     * @param limit the maximum size of the section in bytes, including its marker; the buffer has room for one more
     *     marker
     */
    static Section create(Segment segment, int segmentOffset, ByteBuffer buffer, int limit) {
        return new Section(Optional.of(segment), segment.number(), segmentOffset, buffer, limit);
    }

    /** Returns a placeholder without capacity, for a log to which nothing has been appended yet. */
    static Section placeholder(long segmentNumber) {
        return new Section(
                Optional.empty(), segmentNumber, /* segmentOffset= */ 0, ByteBuffer.allocate(0), /* limit= */ 0);
    }

    /** Returns the number of bytes before the first entry of a section that starts at {@code segmentOffset}. */
    static int overhead(int segmentOffset) {
        return segmentOffset == 0
                ? SegmentFormat.HEADER_BYTES + SegmentFormat.MARKER_BYTES
                : SegmentFormat.MARKER_BYTES;
    }

    Optional<Segment> segment() {
        return segment;
    }

    ByteBuffer buffer() {
        return buffer;
    }

    /**
     * Reserves space for an entry, and returns its offset in the section or {@link #NO_ROOM}. After a successful call,
     * the caller must {@link #release} the space.
     */
    int reserve(int size) {
        while (true) {
            long currentState = state.get();
            int end = (int) currentState;
            boolean isSealed = (currentState & SEALED) != 0;
            if (isSealed || size > limit - end) {
                return NO_ROOM;
            }
            if (state.compareAndSet(currentState, currentState + ONE_WRITER + size)) {
                return end;
            }
        }
    }

    /** Signals that a writer has finished with its reserved space. */
    void release() {
        state.addAndGet(-ONE_WRITER);
    }

    /** Rejects all further reservations. */
    void seal() {
        state.getAndUpdate(currentState -> currentState | SEALED);
    }

    void unseal() {
        state.getAndUpdate(currentState -> currentState & ~SEALED);
    }

    /** Spins until all active writers have finished. Each needs only the time to copy its entry. */
    @SuppressWarnings("ThreadPriorityCheck") // yielding lets a descheduled writer run
    void awaitWriters() {
        for (int spins = 0; (state.get() & WRITERS_MASK) != 0; spins++) {
            if (spins < MAX_SPINS) {
                Thread.onSpinWait();
            } else {
                Thread.yield();
            }
        }
    }

    /**
     * Returns true if the section starts at the position. For its own {@link #endPosition}, this means that the section
     * is empty.
     */
    boolean beginsAt(CommitLogPosition position) {
        return position.segment() == segmentNumber && position.offset() == segmentOffset;
    }

    /** Returns the offset in the segment at which the next section starts. An empty section takes no space. */
    int end() {
        int nextEntryOffset = (int) state.get();
        return nextEntryOffset == firstEntryOffset ? segmentOffset : segmentOffset + nextEntryOffset;
    }

    int length() {
        return end() - segmentOffset;
    }

    CommitLogPosition endPosition() {
        return new CommitLogPosition(segmentNumber, end());
    }

    /**
     * Serializes a mutation into its reserved space, and marks its tables as dirty in the segment.
     *
     * @param offset the result of {@link #reserve}
     * @param size the serialized size of the mutation in bytes, without the overhead of an entry
     * @return the position just after the entry
     */
    CommitLogPosition put(int offset, Mutation mutation, int size, CommitLogObserver observer) {
        observer.onAllocated(segmentNumber, segmentOffset + offset, size + SegmentFormat.ENTRY_OVERHEAD);
        var target = segment.orElseThrow();
        int payloadOffset = offset + 2 * Integer.BYTES;
        boolean isSerialized = false;
        try {
            MutationCodec.write(
                    mutation, buffer.duplicate().position(payloadOffset).limit(payloadOffset + size));
            isSerialized = true;
        } finally {
            // A negative size marks an abandoned entry, so that replay can skip it and read the later entries.
            int sizeField = isSerialized ? size : -size;
            buffer.putInt(offset, sizeField);
            buffer.putInt(offset + Integer.BYTES, SegmentFormat.sizeCrc(sizeField) ^ target.salt());
        }
        int checksum = SegmentFormat.crc(buffer, payloadOffset, size) ^ target.salt();
        buffer.putInt(payloadOffset + size, checksum);
        int end = segmentOffset + offset + size + SegmentFormat.ENTRY_OVERHEAD;
        for (int i = 0; i < mutation.updates().size(); i++) {
            target.markDirty(mutation.updates().get(i).table(), end);
        }
        var position = new CommitLogPosition(segmentNumber, end);
        observer.onSerialized(mutation, size, checksum, position);
        return position;
    }

    /** Marks this section as the last one of its segment. */
    void markClosing() {
        isClosing = true;
    }

    boolean isClosing() {
        return isClosing;
    }

    /** Writes the section to the segment file. Its marker records that the log is fsynced up to {@code durable}. */
    void write(long generation, CommitLogPosition durable) throws IOException {
        if (segment.isEmpty()) {
            return;
        }
        var target = segment.get();
        int length = length();
        if (length > 0) {
            if (segmentOffset == 0) {
                SegmentFormat.putHeader(buffer, segmentNumber, generation);
            }
            int markerIndex = firstEntryOffset - SegmentFormat.MARKER_BYTES;
            SegmentFormat.putMarker(
                    buffer,
                    markerIndex,
                    segmentOffset + markerIndex,
                    new Marker(segmentOffset + length, durable),
                    target.salt());
        }
        if (isClosing) {
            // The end marker of a segment is a marker that points to itself.
            SegmentFormat.putMarker(
                    buffer, length, segmentOffset + length, new Marker(segmentOffset + length, durable), target.salt());
            length += SegmentFormat.MARKER_BYTES;
        }
        target.write(buffer.duplicate().position(0).limit(length), segmentOffset);
    }
}
