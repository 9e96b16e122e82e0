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
    private static final long SEALED = 1L << 63;
    private static final long ONE_WRITER = 1L << Integer.SIZE;

    /** The number of spins after which an unfinished writer is assumed to be descheduled. */
    private static final int SPINS = 1000;

    private static final long WRITERS = ~SEALED & -ONE_WRITER;

    private final Optional<Segment> segment;
    private final long segmentNumber;
    private final int base;
    private final ByteBuffer buffer;
    private final int start;
    private final int limit;

    /**
     * The packed state: the sealed flag (bit 63), the number of active writers (bits 32 to 62), and the offset of the
     * next entry (bits 0 to 31).
     */
    private final AtomicLong state;

    private boolean closes;

    private Section(Optional<Segment> segment, long segmentNumber, int base, ByteBuffer buffer, int limit) {
        this.segment = segment;
        this.segmentNumber = segmentNumber;
        this.base = base;
        this.buffer = buffer;
        this.start = overhead(base);
        this.limit = limit;
        this.state = new AtomicLong(start);
    }

    /**
     * Creates an empty section.
     *
     * @param base the offset of the section in the segment
     * @param limit the maximum size of the section in bytes, including its marker; the buffer has room for one more
     *     marker
     */
    static Section in(Segment segment, int base, ByteBuffer buffer, int limit) {
        return new Section(Optional.of(segment), segment.number(), base, buffer, limit);
    }

    /** Returns a placeholder without capacity, for a log to which nothing has been appended yet. */
    static Section none(long segmentNumber) {
        return new Section(Optional.empty(), segmentNumber, 0, ByteBuffer.allocate(0), 0);
    }

    /** Returns the number of bytes before the first entry of a section that starts at {@code base}. */
    static int overhead(int base) {
        return base == 0 ? SegmentFormat.HEADER + SegmentFormat.MARKER : SegmentFormat.MARKER;
    }

    Optional<Segment> segment() {
        return segment;
    }

    ByteBuffer buffer() {
        return buffer;
    }

    /**
     * Reserves space for an entry. Returns its offset in the section, or -1 if the entry does not fit or the section is
     * sealed.
     */
    int reserve(int size) {
        while (true) {
            long seen = state.get();
            int end = (int) seen;
            if (seen < 0 || size > limit - end) {
                return -1;
            }
            if (state.compareAndSet(seen, seen + ONE_WRITER + size)) {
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
        state.getAndUpdate(seen -> seen | SEALED);
    }

    void unseal() {
        state.getAndUpdate(seen -> seen & ~SEALED);
    }

    /** Spins until all active writers have finished. Each needs only the time to copy its entry. */
    @SuppressWarnings("ThreadPriorityCheck") // yielding lets a descheduled writer run
    void awaitWriters() {
        for (int spins = 0; (state.get() & WRITERS) != 0; spins++) {
            if (spins < SPINS) {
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
        return position.segment() == segmentNumber && position.offset() == base;
    }

    /** Returns the offset in the segment at which the next section starts. */
    int end() {
        int end = (int) state.get();
        return end == start ? base : base + end;
    }

    int length() {
        return end() - base;
    }

    CommitLogPosition endPosition() {
        return new CommitLogPosition(segmentNumber, end());
    }

    /** Serializes a mutation into its reserved space, and marks its tables as dirty in the segment. */
    CommitLogPosition put(int at, Mutation mutation, int size, CommitLogObserver observer) {
        observer.allocated(segmentNumber, base + at, size + SegmentFormat.ENTRY_OVERHEAD);
        var written = segment.orElseThrow();
        int payload = at + 2 * Integer.BYTES;
        boolean complete = false;
        try {
            MutationCodec.write(mutation, buffer.duplicate().position(payload).limit(payload + size));
            complete = true;
        } finally {
            // A negative size marks an abandoned entry, so that replay can skip it and read the later entries.
            int stated = complete ? size : -size;
            buffer.putInt(at, stated);
            buffer.putInt(at + Integer.BYTES, SegmentFormat.sizeCrc(stated) ^ written.salt());
        }
        int checksum = SegmentFormat.crc(buffer, payload, size) ^ written.salt();
        buffer.putInt(payload + size, checksum);
        int end = base + at + size + SegmentFormat.ENTRY_OVERHEAD;
        for (int i = 0; i < mutation.updates().size(); i++) {
            written.markDirty(mutation.updates().get(i).table(), end);
        }
        var position = new CommitLogPosition(segmentNumber, end);
        observer.serialized(mutation, size, checksum, position);
        return position;
    }

    /** Marks this section as the last one of its segment. */
    void closesSegment() {
        closes = true;
    }

    boolean isClosing() {
        return closes;
    }

    /** Writes the section to the segment file. Its marker records that the log is fsynced up to {@code durable}. */
    void write(long generation, CommitLogPosition durable) throws IOException {
        if (segment.isEmpty()) {
            return;
        }
        var to = segment.get();
        int length = length();
        if (length > 0) {
            if (base == 0) {
                SegmentFormat.putHeader(buffer, segmentNumber, generation);
            }
            int marker = start - SegmentFormat.MARKER;
            SegmentFormat.putMarker(buffer, marker, base + marker, new Marker(base + length, durable), to.salt());
        }
        if (closes) {
            SegmentFormat.putMarker(buffer, length, base + length, new Marker(base + length, durable), to.salt());
            length += SegmentFormat.MARKER;
        }
        to.write(buffer.duplicate().position(0).limit(length), base);
    }
}
