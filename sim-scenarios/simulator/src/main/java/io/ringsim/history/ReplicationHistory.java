package io.ringsim.history;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The replication strategies that each keyspace has had, and when coordinators used them. The nodes learn of an
 * {@code alter} at different times, so several strategies can be in use at once. Not thread-safe.
 */
public final class ReplicationHistory {
    /** A strategy, the serving nodes that use it now, and the times of its first and last use. */
    private static final class Period {
        private final ReplicationStrategy strategy;
        private final Duration from;
        private final Set<NodeId> users = new HashSet<>();
        private Duration until;

        private Period(ReplicationStrategy strategy, Duration from) {
            this.strategy = strategy;
            this.from = from;
            this.until = from;
        }
    }

    /** The index of the period that each node has reached, by keyspace. */
    private final Map<NodeId, SortedMap<String, Integer>> reached = new HashMap<>();

    private final Map<String, List<Period>> periods = new HashMap<>();
    private final List<Keyspace> declared;

    ReplicationHistory(List<Keyspace> declared) {
        this.declared = declared;
    }

    /** A keyspace that a step creates is replicated like the first one. */
    private List<Period> periodsOf(String keyspace) {
        return periods.computeIfAbsent(keyspace, name -> {
            var first = declared.stream()
                    .filter(any -> any.name().equals(name))
                    .findFirst()
                    .orElse(declared.get(0));
            return new ArrayList<>(List.of(new Period(first.replication(), Duration.ZERO)));
        });
    }

    private SortedMap<String, Integer> reachedBy(NodeId node) {
        return reached.computeIfAbsent(node, any -> new TreeMap<>());
    }

    /**
     * Records the keyspaces with which a node coordinates requests. A strategy that no node has had since this node's
     * previous one is a new alteration.
     *
     * @param keyspaces empty if the node does not serve clients
     */
    void record(Duration at, NodeId node, List<Keyspace> keyspaces) {
        var indexes = reachedBy(node);
        indexes.forEach((keyspace, index) -> {
            var period = periodsOf(keyspace).get(index);
            if (period.users.remove(node)) {
                period.until = at;
            }
        });
        for (var keyspace : keyspaces) {
            var all = periodsOf(keyspace.name());
            int index = indexes.getOrDefault(keyspace.name(), 0);
            while (index < all.size() && !all.get(index).strategy.equals(keyspace.replication())) {
                index++;
            }
            if (index == all.size()) {
                all.get(index - 1).until = at;
                all.add(new Period(keyspace.replication(), at));
            }
            all.get(index).users.add(node);
            indexes.put(keyspace.name(), index);
        }
    }

    /** Returns the strategies of a keyspace, oldest first. */
    public List<ReplicationStrategy> all(String keyspace) {
        return periodsOf(keyspace).stream().map(period -> period.strategy).toList();
    }

    /** Returns the indexes in {@link #all} of the strategies that a coordinator may have used between two times. */
    public List<Integer> inUse(String keyspace, Duration from, Duration until) {
        var all = periodsOf(keyspace);
        var indexes = new ArrayList<Integer>();
        for (int i = 0; i < all.size(); i++) {
            var period = all.get(i);
            boolean hasBegun = i == 0 || period.from.compareTo(until) <= 0;
            boolean hasEnded = i < all.size() - 1 && period.users.isEmpty() && period.until.compareTo(from) < 0;
            if (hasBegun && !hasEnded) {
                indexes.add(i);
            }
        }
        return indexes;
    }

    /** Returns the strategies from the oldest one that was still in use at a time, to the latest. */
    public List<ReplicationStrategy> since(String keyspace, Duration time) {
        var all = all(keyspace);
        return all.subList(inUse(keyspace, time, time).get(0), all.size());
    }

    /** Returns the newest strategy that any node had at a time. */
    public ReplicationStrategy at(String keyspace, Duration time) {
        return all(keyspace).get(Collections.max(inUse(keyspace, time, time)));
    }

    /** Returns the newest strategy that any node has seen. */
    public ReplicationStrategy latest(String keyspace) {
        var all = periodsOf(keyspace);
        return all.get(all.size() - 1).strategy;
    }

    /** Returns the last strategy that a node had while it served clients, or else the first. */
    ReplicationStrategy on(NodeId node, String keyspace) {
        return periodsOf(keyspace).get(reachedBy(node).getOrDefault(keyspace, 0)).strategy;
    }
}
