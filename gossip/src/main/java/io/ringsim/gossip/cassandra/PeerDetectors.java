package io.ringsim.gossip.cassandra;

import io.ringsim.gossip.FailureDetector;
import java.util.BitSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/** One node's custom failure detectors, by peer. Times are gossip's milliseconds, which may wrap around. */
final class PeerDetectors {
    private final Supplier<FailureDetector> factory;
    private final SortedMap<Integer, FailureDetector> detectors = new TreeMap<>();
    private long millis;

    PeerDetectors(Supplier<FailureDetector> factory) {
        this.factory = factory;
    }

    void report(int peer, int now) {
        detectors.computeIfAbsent(peer, any -> factory.get()).heartbeat(nanos(now));
    }

    void remove(int peer) {
        detectors.remove(peer);
    }

    /** Reports the peers of a bit set that are not available. */
    void scan(long[] peers, int now, IntConsumer convict) {
        BitSet.valueOf(peers).stream().forEach(peer -> {
            var detector = detectors.get(peer);
            if (detector != null && !detector.isAvailable(nanos(now))) {
                convict.accept(peer);
            }
        });
    }

    private long nanos(int now) {
        millis += Integer.toUnsignedLong(now - (int) millis);
        return millis * 1_000_000;
    }
}
