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
    private long unwrappedMillis;

    PeerDetectors(Supplier<FailureDetector> factory) {
        this.factory = factory;
    }

    void report(int peer, int now) {
        detectors.computeIfAbsent(peer, any -> factory.get()).heartbeat(advanceClockTo(now));
    }

    void remove(int peer) {
        detectors.remove(peer);
    }

    /** Passes each peer of the bit set whose detector considers it unavailable to {@code convict}. */
    void convictSilentPeers(long[] peers, int now, IntConsumer convict) {
        for (int peer : BitSet.valueOf(peers).stream().toArray()) {
            var detector = detectors.get(peer);
            if (detector != null && !detector.isAvailable(advanceClockTo(now))) {
                convict.accept(peer);
            }
        }
    }

    /** Advances the detectors' clock, which never wraps around, and returns its time in nanoseconds. */
    private long advanceClockTo(int now) {
        unwrappedMillis += Integer.toUnsignedLong(now - (int) unwrappedMillis);
        return unwrappedMillis * 1_000_000;
    }
}
