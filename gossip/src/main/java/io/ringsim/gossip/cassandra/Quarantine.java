package io.ringsim.gossip.cassandra;

import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The nodes that recently left or were evicted, by node index. Gossip about them is ignored for a while. The state that
 * a node had at eviction is never accepted again.
 */
final class Quarantine {
    private final SortedMap<Integer, Long> since = new TreeMap<>();

    /** The {@linkplain Generation version code} of each evicted node at the time of its eviction. */
    private final SortedMap<Integer, Integer> evictedCodes = new TreeMap<>();

    void begin(int node, long nanos) {
        since.put(node, nanos);
    }

    void evict(int node, int code, long nanos) {
        evictedCodes.put(node, code);
        begin(node, nanos);
    }

    boolean isEmpty() {
        return since.isEmpty();
    }

    boolean contains(int node) {
        return !since.isEmpty()
                && since.containsKey(node); // called for every received state, and the map is usually empty
    }

    /** Returns the node's {@linkplain Generation version code} at its eviction, or 0 if it was never evicted. */
    int lastKnown(int node) {
        return evictedCodes.getOrDefault(node, 0);
    }

    /** Releases the nodes that have been quarantined for longer than the given time. */
    void release(long nanos, Duration after) {
        since.values().removeIf(begun -> nanos - begun > after.toNanos());
    }
}
