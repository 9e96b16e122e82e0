package io.ringsim.check.membership;

import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The states and UP or DOWN marks of the peers, as reported to one process. Stores only the differences from the converged ring
 * that the process started with, so that a large ring needs no entry for each pair of nodes.
 */
final class MembershipView {
    private final SortedSet<NodeId> initialMembers;
    private final SortedMap<NodeId, Endpoint> endpoints = new TreeMap<>();
    private final SortedMap<NodeId, Duration> knownSince = new TreeMap<>();
    private final SortedSet<NodeId> evictedNodes = new TreeSet<>();
    private final SortedMap<NodeId, Duration> downSinceByNode = new TreeMap<>();

    /**
     * Creates the view of a process.
     *
     * @param initialMembers the nodes that are NORMAL and up from the start; not modified
     */
    MembershipView(SortedSet<NodeId> initialMembers) {
        this.initialMembers = initialMembers;
    }

    boolean knows(NodeId node) {
        return (endpoints.containsKey(node) || initialMembers.contains(node)) && !evictedNodes.contains(node);
    }

    boolean wasEvicted(NodeId node) {
        return evictedNodes.contains(node);
    }

    /** Returns the last state that an event has reported, even if the node was evicted afterwards. */
    Optional<Endpoint> endpoint(NodeId node) {
        return Optional.ofNullable(endpoints.get(node));
    }

    Status status(NodeId node) {
        return endpoint(node).map(Endpoint::status).orElse(Status.NORMAL);
    }

    /**
     * Returns when the process last learned that the node has a new generation, or that its status has changed between
     * one in which it can be marked up and one in which it cannot.
     */
    Duration knownSince(NodeId node) {
        return knownSince.getOrDefault(node, Connectivity.LONG_AGO);
    }

    /**
     * Marks a node up. After a restart of the node, the UP event can precede the event with the node's new state. The
     * mark then counts as the time at which the process learned of that state.
     *
     * @param latest the newest state of the node that any process has seen
     */
    void markUp(NodeId node, Optional<Endpoint> latest, Duration now) {
        downSinceByNode.remove(node);
        boolean hasNewerState = latest.isPresent()
                && endpoint(node).map(latest.get()::isNewerThan).orElse(true);
        if (hasNewerState) {
            knownSince.put(node, now);
        }
    }

    void markDown(NodeId node, Duration now) {
        downSinceByNode.putIfAbsent(node, now);
    }

    /** Returns the known nodes that are not marked up, each with the time since which it has been down. */
    SortedMap<NodeId, Duration> downSinceByNode() {
        return downSinceByNode;
    }

    void update(Endpoint endpoint, Duration now) {
        var node = endpoint.node();
        var last = endpoints.get(node);
        boolean isSame = knows(node) && last != null && hasSameGenerationAndRole(last, endpoint);
        if (!knows(node)) {
            downSinceByNode.put(node, now);
        }
        if (!isSame) {
            knownSince.put(node, now);
        }
        endpoints.put(node, endpoint);
        evictedNodes.remove(node);
    }

    private static boolean hasSameGenerationAndRole(Endpoint last, Endpoint next) {
        return last.generation() == next.generation()
                && last.status().canBeMarkedUp() == next.status().canBeMarkedUp();
    }

    void evict(NodeId node) {
        evictedNodes.add(node);
        downSinceByNode.remove(node);
    }
}
