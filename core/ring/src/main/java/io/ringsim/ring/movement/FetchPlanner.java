package io.ringsim.ring.movement;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.TopologyRules;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Chooses the source from which a node fetches each range of one keyspace.
 *
 * <p>With consistent range movement, the source is the replica that loses the range, because no other source guarantees
 * that acknowledged writes keep their replica count. Cassandra finds that replica only if the range is fully
 * replicated. Otherwise the stream source policy chooses among the live replicas.
 *
 * @param before the current ring
 * @param after the ring after the change, including the fetching node
 * @param eligible the nodes that may be sources, regardless of liveness
 * @param strict whether to use consistent range movement
 */
record FetchPlanner(
        Keyspace keyspace,
        NodeId node,
        TokenRing before,
        TokenRing after,
        Predicate<NodeId> eligible,
        boolean strict,
        SourceChoice choice) {
    /** Returns the transfers that fetch the ranges, or the rejection for the first range that cannot be fetched. */
    MovementPlan plan(List<TokenRange> ranges) {
        var candidates = new LinkedHashMap<TokenRange, List<NodeId>>();
        var withoutSource = new ArrayList<TokenRange>();
        for (var range : ranges) {
            var replicas = strategy().replicas(before, range.right());
            if (replicas.isEmpty() || !before.primaryRange(range.right()).contains(range)) {
                return new Refusal(
                        Refusal.Kind.NO_SOURCE,
                        "Failed to find endpoints to fetch " + range + " of keyspace " + keyspace.name()
                                + ": no member of the ring holds it");
            }

            var losing = strictSources(range, replicas);
            if (losing.size() > 1) {
                return multipleLosingReplicas(range, losing);
            }
            if (losing.stream().anyMatch(source -> !isSource(source))) {
                return strictSourceDown(range, losing.get(0));
            }

            var sources = losing.isEmpty() ? sourcesByProximity(replicas) : losing;
            if (sources.isEmpty() && isOwnSource(replicas)) {
                continue;
            }
            if (sources.isEmpty() && requiresSource()) {
                return noSource(range);
            }
            if (sources.isEmpty()) {
                withoutSource.add(range);
            } else {
                candidates.put(range, List.copyOf(sources));
            }
        }
        return toMovement(candidates, withoutSource);
    }

    /** Cassandra only warns about a range without a source if it has one replica and the movement is not consistent. */
    private boolean requiresSource() {
        return replicationFactor() > 1 || strict;
    }

    /** Returns whether the node's own copy counts as the source of a range, so that nothing is streamed. */
    private boolean isOwnSource(List<NodeId> replicas) {
        return choice.rules().countsRebuildingNodeAsSource() && replicas.contains(node) && eligible.test(node);
    }

    /** Returns the replicas that lose the range, or an empty list if consistent range movement does not apply. */
    private List<NodeId> strictSources(TokenRange range, List<NodeId> replicas) {
        var losing = new ArrayList<NodeId>();
        if (strict && choice.rules().findsDisplacedReplica(replicas.size(), replicationFactor())) {
            losing.addAll(replicas);
            losing.removeAll(strategy().replicas(after, range.right()));
        }
        return losing;
    }

    private RangeMovement toMovement(Map<TokenRange, List<NodeId>> candidates, List<TokenRange> withoutSource) {
        var transfers = new ArrayList<Transfer>();
        choice.choose(before, node, after.location(node), candidates)
                .forEach((range, source) -> transfers.add(new Transfer(keyspace.name(), range, source, node)));
        if (withoutSource.isEmpty()) {
            return new RangeMovement(node, transfers, List.of(), List.of());
        }
        return new RangeMovement(
                node,
                transfers,
                List.of(new MissingData(node, keyspace.name(), withoutSource, "no replica was available as a source")),
                List.of(new MovementWarning.Other("Unable to find sufficient sources for streaming "
                        + withoutSource.size() + " ranges in keyspace " + keyspace.name()
                        + " with RF=1. Keyspace might be missing data.")));
    }

    private List<NodeId> sourcesByProximity(List<NodeId> replicas) {
        var alive = replicas.stream().filter(this::isSource).toList();
        return choice.proximity()
                .sort(node, alive, peer -> peer.equals(node) ? after.location(node) : before.location(peer));
    }

    private boolean isSource(NodeId peer) {
        return !peer.equals(node) && eligible.test(peer) && choice.alive().test(peer);
    }

    private ReplicationStrategy strategy() {
        return keyspace.replication();
    }

    private int replicationFactor() {
        return strategy().replicationFactor(before);
    }

    private Refusal multipleLosingReplicas(TokenRange range, List<NodeId> losing) {
        return Refusal.inconsistent(
                Refusal.Kind.NO_SOURCE,
                "more than one node loses " + range + " of keyspace " + keyspace.name() + ": " + losing
                        + ". Expected <= 1 endpoint to move the data from consistently. Choose other tokens or another rack",
                choice.rules());
    }

    private Refusal strictSourceDown(TokenRange range, NodeId source) {
        // RangeStreamer#calculateRangesToFetchWithPreferredEndpoints; before 4.0, #getAllRangesWithStrictSourcesFor
        var message = choice.rules().compareTo(TopologyRules.V4_0) >= 0
                ? "Necessary replicas for strict consistency were removed by source filters: a required node is down ("
                : "A node required to move the data consistently is down (";
        return Refusal.inconsistent(
                Refusal.Kind.NODE_DOWN,
                message + source
                        + ", which loses " + range + " of keyspace " + keyspace.name() + "). Start " + source
                        + ", or remove it if it will not return",
                choice.rules(),
                source);
    }

    private Refusal noSource(TokenRange range) {
        return new Refusal(
                Refusal.Kind.NO_SOURCE,
                "Unable to find sufficient sources for streaming range " + range + " in keyspace "
                        + keyspace.name()
                        + (replicationFactor() == 1
                                ? " with RF=1. Ensure this keyspace contains replicas in the source datacenter."
                                : ": none of its replicas " + strategy().replicas(before, range.right())
                                        + " is available as a source"),
                strategy().replicas(before, range.right()).stream()
                        .filter(choice.alive().negate())
                        .toList());
    }
}
