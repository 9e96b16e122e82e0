package io.ringsim.network.simulated;

/**
 * The bandwidth that all messages from one datacenter to another share. A message does not wait for those of a larger size
 * class, so that heartbeats and requests pass a stream, as they do when TCP connections share a link fairly.
 */
final class SharedLink {
    private final Bandwidth bandwidth;

    /** For each power of two, the time until which the link transfers messages up to that size. */
    private final long[] busyUntil = new long[Integer.SIZE + 1];

    SharedLink(Bandwidth bandwidth) {
        this.bandwidth = bandwidth;
    }

    /** Queues a message, and returns the nanoseconds until it has passed the link. */
    long transfer(long now, long bytes) {
        int sizeClass = Integer.SIZE - Integer.numberOfLeadingZeros((int) bytes);
        for (int i = sizeClass; i < busyUntil.length; i++) {
            busyUntil[i] = Math.max(busyUntil[i], now) + bandwidth.nanosFor(bytes);
        }
        return busyUntil[sizeClass] - now;
    }
}
