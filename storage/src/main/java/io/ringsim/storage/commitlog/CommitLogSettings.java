package io.ringsim.storage.commitlog;

import io.ringsim.data.Amounts;
import io.ringsim.runtime.copy.CopyStyle;
import java.time.Duration;
import org.immutables.value.Value;

/**
 * The disk and memory settings of a commit log. Immutable.
 *
 * @param segmentSize the size of a segment file, in bytes
 * @param totalSpace the total size of all segments, in bytes, above which tables are flushed to free segments
 * @param maxMutationSize the size of the largest accepted mutation, in bytes; positive, and at most the segment size
 *     less 80 bytes of overhead
 * @param bufferSize the size of each of the two write buffers, in bytes, at least 80; a larger mutation gets a
 *     dedicated buffer
 * @param onCorruption how replay handles corrupt entries that had been fsynced
 * @param growAhead the number of zero bytes to preallocate when little was written between two fsyncs, so that most
 *     fsyncs need not update the file size; 0 disables preallocation
 * @param spareSegments the maximum number of obsolete segment files kept for reuse; 0 disables recycling
 * @param appendDelay the time that a write waits between its append and the memtable, so that a simulated write can
 *     overlap a flush; not negative, and zero for a real node
 */
@Value.Builder
@CopyStyle
public record CommitLogSettings(
        int segmentSize,
        long totalSpace,
        int maxMutationSize,
        int bufferSize,
        ReplayPolicy onCorruption,
        int growAhead,
        int spareSegments,
        Duration appendDelay)
        implements WithCommitLogSettings {
    private static final int KIB = 1 << 10;
    private static final int MIB = 1 << 20;

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException if {@code maxMutationSize} or {@code bufferSize} is out of range, or
     *     {@code growAhead}, {@code spareSegments} or {@code appendDelay} is negative
     */
    public CommitLogSettings {
        int largest = segmentSize - SegmentFormat.SEGMENT_OVERHEAD;
        if (maxMutationSize <= 0 || maxMutationSize > largest) {
            throw new IllegalArgumentException("maxMutationSize must be 1 to " + largest
                    + " bytes for a segment size of " + segmentSize + ", but is " + maxMutationSize);
        }
        if (bufferSize < SegmentFormat.SEGMENT_OVERHEAD || growAhead < 0 || spareSegments < 0) {
            throw new IllegalArgumentException("bufferSize must be at least " + SegmentFormat.SEGMENT_OVERHEAD
                    + " bytes, and growAhead and spareSegments must not be negative");
        }
        if (appendDelay.isNegative()) {
            throw new IllegalArgumentException(
                    "appendDelay must not be negative, but is " + Amounts.duration(appendDelay));
        }
    }

    /**
     * {@return the settings for a node with a real disk} Segments have 32 MiB, the log 8 GiB, mutations at most 16 MiB,
     * and buffers 4 MiB. Files are preallocated by 1 MiB, up to 4 segments are recycled, and replay stops at
     * corruption.
     */
    public static CommitLogSettings defaults() {
        return new CommitLogSettings(32 * MIB, 8L << 30, 16 * MIB, 4 * MIB, ReplayPolicy.STOP, MIB, 4, Duration.ZERO);
    }

    /**
     * {@return settings with a small memory footprint, for hundreds of simulated nodes in one process} Segments have 1
     * MiB, the log 64 MiB, mutations at most 512 KiB, and buffers 16 KiB. Files are neither preallocated nor recycled,
     * and replay stops at corruption.
     */
    public static CommitLogSettings simulated() {
        return new CommitLogSettings(MIB, 64 * MIB, MIB / 2, 16 * KIB, ReplayPolicy.STOP, 0, 0, Duration.ZERO);
    }

    /**
     * {@return a copy with the given segment size, and half of that size as the maximum mutation size}
     *
     * @param bytes the size of a segment file, in bytes
     * @throws IllegalArgumentException if the segment is too small for a mutation of half its size
     */
    @Override
    public CommitLogSettings withSegmentSize(int bytes) {
        return new CommitLogSettings(
                bytes, totalSpace, bytes / 2, bufferSize, onCorruption, growAhead, spareSegments, appendDelay);
    }
}
