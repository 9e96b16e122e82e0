package io.ringsim.storage.sstable;

/**
 * The commit log interval, compaction level and age of an SSTable.
 *
 * @param from the commit log position at which the SSTable's writes start
 * @param to the commit log position at which the SSTable's writes end
 * @param level the compaction level; 0 for flushed and streamed SSTables
 * @param oldestWriteSeconds the time before which none of its writes was created, whatever their timestamps, in seconds
 *     since the epoch; 0 if unknown, as for a streamed SSTable
 */
public record SSTableOrigin(LogBound from, LogBound to, int level, long oldestWriteSeconds) {
    /** No commit log interval, level 0, and an unknown age. */
    public static final SSTableOrigin NONE = new SSTableOrigin(LogBound.NONE, LogBound.NONE, 0, 0);

    /** A position in a commit log. */
    public record LogBound(long segment, long offset) {
        public static final LogBound NONE = new LogBound(0, 0);

        public LogBound {
            if (segment < 0 || offset < 0) {
                throw new IllegalArgumentException("invalid commit log position: " + segment + ":" + offset);
            }
        }
    }

    public SSTableOrigin {
        if (level < 0 || oldestWriteSeconds < 0) {
            throw new IllegalArgumentException(
                    "the level and the time must not be negative: " + level + ", " + oldestWriteSeconds);
        }
    }

    /** Returns the origin of an SSTable that is written from others. */
    public static SSTableOrigin rewritten(int level, long oldestWriteSeconds) {
        return new SSTableOrigin(LogBound.NONE, LogBound.NONE, level, oldestWriteSeconds);
    }
}
