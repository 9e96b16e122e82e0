package io.ringsim.operation;

import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.ReplicationChange;
import io.ringsim.metadata.RingTopology;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Keyspaces;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.NodeSet;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.spi.Membership;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/**
 * A snapshot of what one node knows about the cluster: the ring, peer liveness and schema versions. Immutable, provided
 * that the collections passed to the constructor are not modified.
 *
 * @param view the node's view of the ring
 * @param up the peers that are marked up, excluding the node itself
 * @param otherSchema the schema version of each peer whose schema differs from the node's
 * @param ringDiscovered whether the node has finished discovering the ring at startup, like Cassandra's shadow round
 * @param keyspaces the keyspaces of the node's schema, whose data operations move
 * @param loads the load that each node reported, in bytes; tracked only by a node that chooses its token by load
 * @param topology the part of the metadata log from which the view is derived; empty if the view comes from gossip
 */
public record RingKnowledge(
        RingView view,
        SortedSet<NodeId> up,
        SortedMap<NodeId, String> otherSchema,
        boolean ringDiscovered,
        List<Keyspace> keyspaces,
        SortedMap<NodeId, Long> loads,
        @API(status = API.Status.INTERNAL) Optional<RingTopology> topology) {
    /** Creates the snapshot with an immutable copy of the keyspaces. */
    public RingKnowledge {
        keyspaces = Keyspaces.copyOf(keyspaces);
    }

    /** {@return the initial state of a node, with no live peers and no keyspaces, before ring discovery} */
    public static RingKnowledge initial(RingView view) {
        return new RingKnowledge(
                view,
                NodeSet.EMPTY,
                Collections.emptySortedMap(),
                /* ringDiscovered= */ false,
                List.of(),
                Collections.emptySortedMap(),
                Optional.empty());
    }

    /** {@return the epoch at which the metadata log last changed the topology, or -1 if the view is not derived from it} */
    @API(status = API.Status.INTERNAL)
    public long topologyEpoch() {
        return topology.isPresent() ? topology.get().epoch() : -1;
    }

    /** Returns how often the metadata log has changed the natural replicas. Requires that the view is derived from the log. */
    @API(status = API.Status.INTERNAL)
    public int ringVersion() {
        return topology.orElseThrow().version();
    }

    /** {@return the {@link #ringVersion}, or empty if the view comes from gossip} */
    @API(status = API.Status.INTERNAL)
    public OptionalInt loggedRingVersion() {
        return topology.isPresent() ? OptionalInt.of(ringVersion()) : OptionalInt.empty();
    }

    /** {@return the status and tokens that the metadata log has recorded for a node, if any} */
    @API(status = API.Status.INTERNAL)
    public Optional<RingTopology.NodePlacement> placementOf(NodeId node) {
        return topology.flatMap(current -> current.placementOf(node));
    }

    /** {@return the announcement of a node's shutdown that the metadata log has recorded, if any} */
    @API(status = API.Status.INTERNAL)
    public Optional<RingTopology.Ending> endingOf(NodeId node) {
        return topology.flatMap(current -> current.endingOf(node));
    }

    /** {@return the status and tokens of every node in the metadata log; empty if the view comes from gossip} */
    @API(status = API.Status.INTERNAL)
    public List<RingTopology.NodePlacement> placements() {
        return topology.map(RingTopology::placements).orElse(List.of());
    }

    /** {@return the pending changes of replication; none if the view comes from gossip} */
    @API(status = API.Status.INTERNAL)
    public List<ReplicationChange> replicationChanges() {
        return topology.map(RingTopology::replicationChanges).orElse(List.of());
    }

    /** {@return the keyspace of that name, if it exists} */
    @API(status = API.Status.INTERNAL)
    public Optional<Keyspace> keyspace(String name) {
        return Keyspaces.copyOf(keyspaces).find(name);
    }

    /** {@return whether the log shows that a member's data will not return: it is being removed, or refills an empty disk} */
    @API(status = API.Status.INTERNAL)
    public boolean hasLostData(NodeId node) {
        return placementOf(node)
                .filter(placement -> placement.status() == Status.REMOVING || placement.status() == Status.HIBERNATE)
                .isPresent();
    }

    /** {@return a predicate that is true for the live members that have their data} */
    @API(status = API.Status.INTERNAL)
    public Predicate<NodeId> liveWithData(NodeId self) {
        return alive(self).and(node -> view.ring().isMember(node) && !hasLostData(node));
    }

    /** {@return whether the metadata log has recorded that a node has left since the given epoch} */
    @API(status = API.Status.INTERNAL)
    public boolean hasDeparted(NodeId node, long epochOfNode) {
        return topology.flatMap(current -> current.departureOf(node, epochOfNode))
                .isPresent();
    }

    /** Returns the view on which transfers are planned. A logged change is planned as if no other were in progress. */
    @API(status = API.Status.INTERNAL)
    public RingView viewToPlanOn() {
        return topology.isPresent() ? RingView.of(view.ring()) : view;
    }

    /** {@return whether the view is derived from the metadata log and does not contain the node, regardless of its gossip state} */
    @API(status = API.Status.INTERNAL)
    public boolean excludes(NodeId node) {
        return topology.isPresent() && !view.knows(node);
    }

    /** Returns whether the view lacks a removal that gossip has announced, because this node has not learned its log entry yet. */
    @API(status = API.Status.INTERNAL)
    public boolean lagsBehindRemovalOf(NodeId node) {
        return topology.isPresent() && !view.leaving().contains(node);
    }

    /** {@return a predicate that is true for the local node and for peers that are marked up} */
    public Predicate<NodeId> alive(NodeId self) {
        return node -> node.equals(self) || up.contains(node);
    }

    /**
     * {@return a copy updated with a membership event}
     *
     * @param schema the digest of the local schema
     */
    public RingKnowledge after(Membership.Event event, String schema) {
        return event.accept(new After(schema));
    }

    /** Applies each kind of membership event. */
    private final class After implements Membership.Listener<RingKnowledge> {
        private final String schema;

        private After(String schema) {
            this.schema = schema;
        }

        @Override
        public RingKnowledge onEndpointsChanged(Membership.EndpointsChanged updates) {
            // If the metadata log defines the ring, gossip contributes only generations and schema versions.
            var next = withView(
                    topology.isPresent()
                            ? view.withGenerations(updates.endpoints())
                            : view.withAll(updates.endpoints()));
            for (var endpoint : updates.endpoints()) {
                next = next.withSchema(endpoint.node(), endpoint.schemaVersion(), schema);
            }
            return next;
        }

        @Override
        public RingKnowledge onEndpointRemoved(Membership.EndpointRemoved removed) {
            return withView(topology.isPresent() ? view : view.without(removed.node()))
                    .withSchemaAgreement(List.of(removed.node())); // a removed node no longer counts as disagreeing
        }

        @Override
        public RingKnowledge onPeersUp(Membership.PeersUp updates) {
            return withUp(updates.peers());
        }

        @Override
        public RingKnowledge onPeersDown(Membership.PeersDown updates) {
            return withDown(updates.peers());
        }

        @Override
        public RingKnowledge onGenerationRaised(Membership.GenerationRaised raised) {
            return RingKnowledge.this;
        }

        @Override
        public RingKnowledge onDiscoveryCompleted() {
            return new RingKnowledge(view, up, otherSchema, /* ringDiscovered= */ true, keyspaces, loads, topology);
        }
    }

    /** {@return a copy with the given view of the ring} */
    public RingKnowledge withView(RingView next) {
        return new RingKnowledge(next, up, otherSchema, ringDiscovered, keyspaces, loads, topology);
    }

    /**
     * {@return a copy whose view and keyspaces are those of an entry of the metadata log}
     *
     * @param empty the view without nodes from which the new view is built, so that the nodes of a process share derived values
     */
    public RingKnowledge withEntry(ClusterMetadata entry, RingView empty) {
        var next = entry.topology().view(empty).withGenerationsOf(view);
        return new RingKnowledge(
                next, up, otherSchema, ringDiscovered, entry.keyspaces(), loads, Optional.of(entry.topology()));
    }

    /** {@return a copy with the given keyspaces} */
    public RingKnowledge withKeyspaces(List<Keyspace> newKeyspaces) {
        return new RingKnowledge(view, up, otherSchema, ringDiscovered, List.copyOf(newKeyspaces), loads, topology);
    }

    /**
     * {@return a copy updated with the loads that the given nodes report}
     *
     * @param updates the gossip states to take the loads from
     */
    public RingKnowledge withLoads(List<Endpoint> updates) {
        var next = new TreeMap<>(loads);
        updates.forEach(endpoint -> next.put(endpoint.node(), endpoint.load()));
        return new RingKnowledge(
                view, up, otherSchema, ringDiscovered, keyspaces, Collections.unmodifiableSortedMap(next), topology);
    }

    /** {@return a copy in which the given peers are marked up} */
    public RingKnowledge withUp(Collection<NodeId> peers) {
        return new RingKnowledge(
                view, NodeSet.of(up).plus(peers), otherSchema, ringDiscovered, keyspaces, loads, topology);
    }

    /** {@return a copy in which the given peers are marked down} */
    public RingKnowledge withDown(Collection<NodeId> peers) {
        return new RingKnowledge(
                view, NodeSet.of(up).minus(peers), otherSchema, ringDiscovered, keyspaces, loads, topology);
    }

    private RingKnowledge withSchema(NodeId peer, String peerSchema, String localSchema) {
        boolean isSameSchema = peerSchema.equals(localSchema);
        boolean isUnchanged = isSameSchema ? !otherSchema.containsKey(peer) : peerSchema.equals(otherSchema.get(peer));
        if (isUnchanged) {
            return this;
        }
        var differingSchemas = new TreeMap<>(otherSchema);
        if (isSameSchema) {
            differingSchemas.remove(peer);
        } else {
            differingSchemas.put(peer, peerSchema);
        }
        return withOtherSchema(differingSchemas);
    }

    private RingKnowledge withOtherSchema(SortedMap<NodeId, String> differingSchemas) {
        return new RingKnowledge(
                view,
                up,
                Collections.unmodifiableSortedMap(differingSchemas),
                ringDiscovered,
                keyspaces,
                loads,
                topology);
    }

    /** {@return a copy in which the given nodes have the same schema as the local node} */
    public RingKnowledge withSchemaAgreement(Collection<NodeId> nodes) {
        if (nodes.stream().noneMatch(node -> otherSchema.containsKey(node))) {
            return this;
        }
        var differingSchemas = new TreeMap<>(otherSchema);
        nodes.forEach(differingSchemas::remove);
        return withOtherSchema(differingSchemas);
    }

    /**
     * {@return a copy with the schema disagreements recomputed after a local schema change}
     *
     * @param oldSchema the digest of the previous local schema
     * @param newSchema the digest of the new local schema
     */
    public RingKnowledge afterLocalSchemaChange(NodeId self, String oldSchema, String newSchema) {
        var differingSchemas = new TreeMap<NodeId, String>();
        var knownNodes = new TreeSet<>(view.ring().nodes());
        knownNodes.addAll(view.joinerLocations().keySet());
        knownNodes.addAll(otherSchema.keySet());
        knownNodes.remove(self);
        for (var peer : knownNodes) {
            var peerSchema = otherSchema.getOrDefault(peer, oldSchema);
            if (!peerSchema.equals(newSchema)) {
                differingSchemas.put(peer, peerSchema);
            }
        }
        return withOtherSchema(differingSchemas);
    }
}
