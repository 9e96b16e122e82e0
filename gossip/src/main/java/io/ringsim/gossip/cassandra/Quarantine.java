package io.ringsim.gossip.cassandra;

import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The nodes that left or were forgotten, by number. What peers still say of them is not listened to for a while, and what
 * was known of them before never counts as news again.
 */
final class Quarantine {
    private final SortedMap<Integer, Long> since = new TreeMap<>();

    /** The codes of what was known of nodes when they were forgotten. */
    private final SortedMap<Integer, Integer> graves = new TreeMap<>();

    void begin(int node, long nanos) {
        since.put(node, nanos);
    }

    void forget(int node, int code, long nanos) {
        graves.put(node, code);
        begin(node, nanos);
    }

    boolean holds(int node) {
        return !since.isEmpty() && since.containsKey(node); // asked for each state that is heard, and mostly empty
    }

    /** The code of what was known of the node when it was forgotten; 0 if it never was. */
    int lastKnown(int node) {
        return graves.getOrDefault(node, 0);
    }

    /** Listens again to what is said of those that have been here for so long. */
    void release(long nanos, Duration after) {
        since.values().removeIf(begun -> nanos - begun > after.toNanos());
    }
}
