package io.ringsim.history;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.Schema;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The replication strategies that each keyspace has had, and when coordinators used them. The nodes learn of an
 * {@code alter} at different times, so several strategies can be in use at once. The version of the definition identifies
 * each use, because an alter can restore an earlier strategy, and a node can skip alters. Not thread-safe.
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

    /** For each node and keyspace, the period of the last strategy that the node used while it served clients. */
    private final Map<NodeId, SortedMap<String, Period>> periodsByNode = new HashMap<>();

    /** The periods of each keyspace, by the version of its definition. */
    private final Map<String, NavigableMap<Integer, Period>> periodsByKeyspace = new HashMap<>();

    private final List<Keyspace> declaredKeyspaces;

    ReplicationHistory(List<Keyspace> declaredKeyspaces) {
        this.declaredKeyspaces = declaredKeyspaces;
    }

    /** Returns the periods of a keyspace by version. The first call creates version 0, with the initial strategy. */
    private NavigableMap<Integer, Period> periodsOf(String keyspace) {
        return periodsByKeyspace.computeIfAbsent(
                keyspace,
                name -> new TreeMap<>(Collections.singletonMap(0, new Period(initialStrategy(name), Duration.ZERO))));
    }

    /**
     * Returns the declared strategy of a keyspace. A keyspace that a step creates has that of the first declared one.
     */
    private ReplicationStrategy initialStrategy(String keyspace) {
        return declaredKeyspaces.stream()
                .filter(candidate -> candidate.name().equals(keyspace))
                .findFirst()
                .orElse(declaredKeyspaces.get(0))
                .replication();
    }

    private SortedMap<String, Period> periodsOfNode(NodeId node) {
        return periodsByNode.computeIfAbsent(node, any -> new TreeMap<>());
    }

    /**
     * Records the keyspaces with which a node coordinates requests.
     *
     * @param schema the entries of the node's schema; empty if the node does not serve clients
     */
    void record(Duration at, NodeId node, List<Schema.Entry> schema) {
        // The node first leaves all its periods, and then joins those of its current schema.
        for (var period : periodsOfNode(node).values()) {
            if (period.users.remove(node)) {
                period.until = at;
            }
        }
        for (var entry : schema) {
            if (entry.definition().orElse(null) instanceof KeyspaceDefinition definition) {
                var keyspace = definition.keyspace();
                var byVersion = periodsOf(keyspace.name());
                // The previous version counts as in use at least until a newer one appears, even if no node has
                // reported it.
                if (entry.version() > byVersion.lastKey()) {
                    byVersion.lastEntry().getValue().until = at;
                }
                var period = byVersion.computeIfAbsent(entry.version(), any -> new Period(keyspace.replication(), at));
                period.users.add(node);
                periodsOfNode(node).put(keyspace.name(), period);
            }
        }
    }

    /** Returns the strategy of each version of a keyspace, oldest first. Consecutive strategies can be equal. */
    public List<ReplicationStrategy> strategiesOf(String keyspace) {
        return periodsOf(keyspace).values().stream()
                .map(period -> period.strategy)
                .toList();
    }

    /** Returns the indexes in {@link #strategiesOf} of the strategies that a coordinator may have used between two times. */
    public List<Integer> indexesInUse(String keyspace, Duration from, Duration until) {
        var keyspacePeriods = List.copyOf(periodsOf(keyspace).values());
        var indexes = new ArrayList<Integer>();
        for (int i = 0; i < keyspacePeriods.size(); i++) {
            var period = keyspacePeriods.get(i);
            boolean hasBegun = i == 0 || period.from.compareTo(until) <= 0;
            boolean hasEnded =
                    i < keyspacePeriods.size() - 1 && period.users.isEmpty() && period.until.compareTo(from) < 0;
            if (hasBegun && !hasEnded) {
                indexes.add(i);
            }
        }
        return indexes;
    }

    /** Returns the strategies from the oldest one that was still in use at a time, to the latest. */
    public List<ReplicationStrategy> strategiesSince(String keyspace, Duration time) {
        var replications = strategiesOf(keyspace);
        return replications.subList(indexesInUse(keyspace, time, time).get(0), replications.size());
    }

    /** Returns whether a coordinator has used another strategy than the latest at or after a time. */
    public boolean isAlteredSince(String keyspace, Duration time) {
        return new HashSet<>(strategiesSince(keyspace, time)).size() > 1;
    }

    /** Returns the newest strategy that any node had at a time. */
    public ReplicationStrategy strategyAt(String keyspace, Duration time) {
        return strategiesOf(keyspace).get(Collections.max(indexesInUse(keyspace, time, time)));
    }

    /** Returns the newest strategy that any node has seen. */
    public ReplicationStrategy latestStrategy(String keyspace) {
        return periodsOf(keyspace).lastEntry().getValue().strategy;
    }

    /**
     * Returns the last strategy that a node had while it served clients, or the initial strategy if it never served.
     */
    ReplicationStrategy strategyOn(NodeId node, String keyspace) {
        return periodsOfNode(node)
                .getOrDefault(keyspace, periodsOf(keyspace).firstEntry().getValue())
                .strategy;
    }
}
