package io.ringsim.data;

/**
 * The primary key liveness of a row, like Cassandra's {@code LivenessInfo}. Makes an inserted row exist even if it has
 * no live cells. Immutable.
 *
 * @param timestamp the write timestamp of the insert, by convention in microseconds
 * @param ttl the time to live in seconds, or 0 for no expiry
 * @param localExpirationTime the expiry time, in seconds since the epoch; {@link Long#MAX_VALUE} for no expiry
 */
public record Liveness(long timestamp, int ttl, long localExpirationTime) {
    /** The liveness of a row that was only updated or deleted, never inserted. */
    public static final Liveness NONE = new Liveness(Long.MIN_VALUE, 0, Long.MAX_VALUE);

    /**
     * Validates the TTL.
     *
     * @throws IllegalArgumentException if the TTL is negative
     */
    public Liveness {
        if (ttl < 0) {
            throw new IllegalArgumentException("TTL must not be negative: " + ttl);
        }
    }

    /**
     * {@return the liveness of an insert without a TTL}
     *
     * @param timestamp the write timestamp, by convention in microseconds
     */
    public static Liveness of(long timestamp) {
        return new Liveness(timestamp, 0, Long.MAX_VALUE);
    }

    /**
     * {@return the liveness of an insert that expires {@code ttl} seconds from now}
     *
     * @param timestamp the write timestamp, by convention in microseconds
     * @param ttl the time to live in seconds, or 0 for no expiry
     * @param nowSeconds the current time, in seconds since the epoch
     */
    public static Liveness expiring(long timestamp, int ttl, long nowSeconds) {
        return ttl == 0 ? of(timestamp) : new Liveness(timestamp, ttl, nowSeconds + ttl);
    }

    /** {@return whether there is no insert timestamp, as in {@link #NONE}} */
    public boolean isEmpty() {
        return timestamp == Long.MIN_VALUE;
    }

    /** {@return whether the insert has a TTL} */
    public boolean isExpiring() {
        return ttl > 0;
    }

    /**
     * {@return whether the row was inserted and has not expired}
     *
     * @param nowSeconds the current time, in seconds since the epoch
     */
    public boolean isLive(long nowSeconds) {
        return !isEmpty() && nowSeconds < localExpirationTime;
    }

    /**
     * {@return whether this liveness wins over another} The higher timestamp wins. Ties go to an expiring liveness,
     * then to the later expiry time.
     */
    public boolean supersedes(Liveness other) {
        if (timestamp != other.timestamp) {
            return timestamp > other.timestamp;
        }
        return isExpiring() == other.isExpiring() ? localExpirationTime > other.localExpirationTime : isExpiring();
    }
}
