package io.ringsim.network;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the messages and bytes of a simulated network by message kind. A message is counted when it leaves the sender's
 * network interface, so retransmissions and lost datagrams are included.
 */
public final class Traffic {
    /** A message count and the total size of those messages. */
    public record Amount(long messages, long bytes) {}

    private static final class Counter {
        private long messages;
        private long bytes;
    }

    private final Map<String, Counter> counters = new LinkedHashMap<>();
    private final List<Runnable> collectors = new ArrayList<>();

    /** Registers a task that adds externally counted traffic. The task runs before every query of the statistics. */
    public void addCollector(Runnable collector) {
        collectors.add(collector);
    }

    /** Adds messages of one kind; {@code bytes} is their total size. */
    public void count(String kind, long messages, long bytes) {
        var counter = counters.computeIfAbsent(kind, any -> new Counter());
        counter.messages += messages;
        counter.bytes += bytes;
    }

    /** Returns the traffic of all nodes, by message kind. */
    public SortedMap<String, Amount> total() {
        collectors.forEach(Runnable::run);
        var total = new TreeMap<String, Amount>();
        counters.forEach((kind, counter) -> total.put(kind, new Amount(counter.messages, counter.bytes)));
        return total;
    }
}
