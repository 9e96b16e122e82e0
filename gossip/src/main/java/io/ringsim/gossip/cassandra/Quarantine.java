package io.ringsim.gossip.cassandra;

import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The nodes that recently left or were evicted, by node index. Gossip about them is ignored for a while. The state that
 * a node had at eviction is never accepted again.
 */
final class Quarantine {
    private final SortedMap<Integer, Long> startNanosByNode = new TreeMap<>();

    /** The {@linkplain Generation version code} of each evicted node at the time of its eviction. */
    private final SortedMap<Integer, Integer> evictedCodes = new TreeMap<>();

    void add(int node, long nowNanos) {
        startNanosByNode.put(node, nowNanos);
    }

    void evict(int node, int code, long nowNanos) {
        evictedCodes.put(node, code);
        add(node, nowNanos);
    }

    boolean isEmpty() {
        return startNanosByNode.isEmpty();
    }

    boolean contains(int node) {
        // This is called for every received state, and the map is usually empty.
        return !startNanosByNode.isEmpty() && startNanosByNode.containsKey(node);
    }

    /** Returns the node's {@linkplain Generation version code} at its eviction, or 0 if it was never evicted. */
    int codeAtEviction(int node) {
        return evictedCodes.getOrDefault(node, 0);
    }

    /** Releases the nodes that have been quarantined for longer than the given time. */
    void releaseExpired(long nowNanos, Duration duration) {
        startNanosByNode.values().removeIf(startNanos -> nowNanos - startNanos > duration.toNanos());
    }
}
