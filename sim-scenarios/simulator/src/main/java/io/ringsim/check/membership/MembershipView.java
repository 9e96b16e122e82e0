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
 * What the membership layer has reported to one process of a node. Stores only the differences from the converged ring
 * that the process started with, so that a large ring needs no entry for each pair of nodes.
 */
final class MembershipView {
    private final SortedSet<NodeId> initialMembers;
    private final SortedMap<NodeId, Endpoint> endpoints = new TreeMap<>();
    private final SortedMap<NodeId, Duration> knownSince = new TreeMap<>();
    private final SortedSet<NodeId> evictedNodes = new TreeSet<>();
    private final SortedMap<NodeId, Duration> down = new TreeMap<>();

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

    /** Returns when the process learned of the node's generation, or that the node began or ceased to take part. */
    Duration knownSince(NodeId node) {
        return knownSince.getOrDefault(node, Connectivity.LONG_AGO);
    }

    /**
     * Marks a node up. The mark can be the first report of a newer state, such as a restart, which follows shortly.
     *
     * @param latest the newest state of the node that any process has seen
     */
    void markUp(NodeId node, Optional<Endpoint> latest, Duration now) {
        down.remove(node);
        if (latest.filter(state -> endpoint(node).map(state::isNewerThan).orElse(true))
                .isPresent()) {
            knownSince.put(node, now);
        }
    }

    /** Returns the known nodes that are not marked up, and since when. */
    SortedMap<NodeId, Duration> down() {
        return down;
    }

    void update(Endpoint endpoint, Duration now) {
        var node = endpoint.node();
        boolean isSame = knows(node)
                && endpoint(node)
                        .filter(last -> last.generation() == endpoint.generation())
                        .filter(last -> last.status().isTakingPart()
                                == endpoint.status().isTakingPart())
                        .isPresent();
        if (!knows(node)) {
            down.put(node, now);
        }
        if (!isSame) {
            knownSince.put(node, now);
        }
        endpoints.put(node, endpoint);
        evictedNodes.remove(node);
    }

    void evict(NodeId node) {
        evictedNodes.add(node);
        down.remove(node);
    }
}
