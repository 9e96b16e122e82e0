package io.ringsim.data;

/**
 * The deletion time of a row, range or partition, like Cassandra's {@code DeletionTime}. Immutable.
 *
 * @param markedForDeleteAt the timestamp of the deletion, by convention in microseconds; data written at or before it
 *     is deleted
 * @param localDeletionTime the time of the deletion, in seconds since the epoch; {@code gc_grace_seconds} counts from
 *     this time
 */
public record Deletion(long markedForDeleteAt, long localDeletionTime) {
    /** The value that means "not deleted". */
    public static final Deletion LIVE = new Deletion(Long.MIN_VALUE, Long.MAX_VALUE);

    /** {@return whether this value is {@link #LIVE}, which deletes nothing} */
    public boolean isLive() {
        return markedForDeleteAt == Long.MIN_VALUE && localDeletionTime == Long.MAX_VALUE;
    }

    /**
     * {@return whether this deletion shadows data with the given timestamp}
     *
     * @param timestamp the write timestamp of the data
     */
    public boolean deletes(long timestamp) {
        return timestamp <= markedForDeleteAt && !isLive();
    }

    /** {@return whether this deletion has a higher timestamp, or the same timestamp and a later local deletion time} */
    public boolean supersedes(Deletion other) {
        if (markedForDeleteAt != other.markedForDeleteAt) {
            return markedForDeleteAt > other.markedForDeleteAt;
        }
        return localDeletionTime > other.localDeletionTime && !isLive();
    }

    /** {@return the deletion that supersedes the other, or this deletion if they are equal} */
    public Deletion max(Deletion other) {
        if (isLive()) {
            return other;
        }
        return !other.isLive() && other.supersedes(this) ? other : this;
    }
}
