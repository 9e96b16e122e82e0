package io.ringsim.operation;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The ranges of a keyspace that have the same replicas and are repaired together.
 *
 * @param replicas the participating replicas, with the repair coordinator first
 */
public record RepairSession(String keyspace, List<TokenRange> ranges, List<NodeId> replicas) {
    public RepairSession {
        ranges = List.copyOf(ranges);
        replicas = List.copyOf(replicas);
    }

    /** Returns the sessions of a repair in execution order. */
    public static List<RepairSession> of(Repair repair, TokenRing ring, List<Keyspace> keyspaces) {
        var sessions = new ArrayList<RepairSession>();
        for (var keyspace : keyspaces) {
            var requested = repair.options().keyspaces();
            if (!requested.isEmpty() && !requested.contains(keyspace.name())) {
                continue;
            }
            for (var group : rangesByReplicas(repair, ring, keyspace).entrySet()) {
                var replicas = group.getKey();
                var ranges = group.getValue();
                if (!ranges.isEmpty()) {
                    sessions.add(new RepairSession(keyspace.name(), ranges, replicas));
                }
            }
        }
        return sessions;
    }

    /** Groups the requested ranges of a keyspace by the replicas that take part in their repair. */
    private static Map<List<NodeId>, List<TokenRange>> rangesByReplicas(
            Repair repair, TokenRing ring, Keyspace keyspace) {
        var byReplicas = new LinkedHashMap<List<NodeId>, List<TokenRange>>();
        for (var range : keyspace.replication().rangesOf(ring, repair.node())) {
            var naturalReplicas = keyspace.replication().replicas(ring, range.right());
            if (!repair.options().isPrimaryOnly() || naturalReplicas.get(0).equals(repair.node())) {
                byReplicas
                        .computeIfAbsent(participants(repair, ring, naturalReplicas), any -> new ArrayList<>())
                        .addAll(requestedParts(range, repair.options().ranges()));
            }
        }
        return byReplicas;
    }

    /** Returns the non-wrapping parts of the range that were requested for repair. */
    private static List<TokenRange> requestedParts(TokenRange range, List<TokenRange> requestedRanges) {
        return requestedRanges.isEmpty()
                ? range.unwrap()
                : requestedRanges.stream()
                        .flatMap(part -> range.intersection(part).stream())
                        .flatMap(part -> part.unwrap().stream())
                        .toList();
    }

    private static List<NodeId> participants(Repair repair, TokenRing ring, List<NodeId> naturalReplicas) {
        var datacenters = repair.options().datacenters();
        var others = new TreeSet<>(naturalReplicas);
        others.remove(repair.node());
        others.removeIf(node -> !datacenters.isEmpty()
                && !datacenters.contains(ring.location(node).datacenter()));
        others.removeIf(node ->
                !repair.options().hosts().isEmpty() && !repair.options().hosts().contains(node));
        var participants = new ArrayList<>(List.of(repair.node()));
        participants.addAll(others);
        return List.copyOf(participants);
    }

    /** Groups the replicas by parallelism. Replicas in a group validate concurrently, and groups run sequentially. */
    public List<List<NodeId>> validationGroups(RepairOptions.Parallelism parallelism, TokenRing ring) {
        return switch (parallelism) {
            case PARALLEL -> List.of(replicas);
            case SEQUENTIAL -> replicas.stream().map(List::of).toList();
            case DATACENTER_PARALLEL -> groupsOfOnePerDatacenter(ring);
        };
    }

    /** Puts the n-th replica of each datacenter into the n-th group. */
    private List<List<NodeId>> groupsOfOnePerDatacenter(TokenRing ring) {
        var groups = new ArrayList<List<NodeId>>();
        var countByDatacenter = new TreeMap<String, Integer>();
        for (var replica : replicas) {
            int index = countByDatacenter.merge(ring.location(replica).datacenter(), 1, Integer::sum) - 1;
            if (index == groups.size()) {
                groups.add(new ArrayList<>());
            }
            groups.get(index).add(replica);
        }
        return groups;
    }
}
