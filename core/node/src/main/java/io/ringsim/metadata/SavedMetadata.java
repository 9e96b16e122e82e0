package io.ringsim.metadata;

import io.ringsim.paxos.PaxosState;
import io.ringsim.ring.NodeId;
import io.ringsim.schema.Schema;
import java.util.Optional;

/**
 * A node's durable part of the metadata log.
 *
 * @param incarnation identifies this disk among all disks that the node has had: the node's generation when it received
 *     its first entry, or 0 for a founder
 * @param committed the newest entry that the node knows; empty until a new node has fetched one
 * @param vote the node's Paxos state for the entry after {@code committed}
 */
public record SavedMetadata(int incarnation, Optional<ClusterMetadata> committed, PaxosState<ClusterMetadata> vote) {
    static final int FOUNDER = 0;

    /** The state of an empty disk. */
    public static final SavedMetadata NONE = new SavedMetadata(-1, Optional.empty(), PaxosState.initial());

    /** Returns the state with which each founder starts. */
    public static SavedMetadata founding(Founding founding, Schema configured) {
        return new SavedMetadata(
                FOUNDER, Optional.of(ClusterMetadata.first(founding, configured)), PaxosState.initial());
    }

    /** Returns the epoch of the newest entry, or -1 if there is none. */
    public long epoch() {
        return committed.isPresent() ? committed.get().epoch() : -1;
    }

    /** Returns the schema of the newest entry, or empty if there is none. */
    public Optional<Schema> schema() {
        return committed.map(ClusterMetadata::schema);
    }

    /** Returns whether the node votes on the next entry. */
    public boolean isVoter(NodeId self) {
        return committed.stream()
                .flatMap(entry -> entry.voters().stream())
                .anyMatch(voter -> voter.node().equals(self) && voter.incarnation() == incarnation);
    }

    /** Returns the state after the node, in the given generation, has learned a newer entry. */
    public SavedMetadata learned(ClusterMetadata entry, int generation) {
        return new SavedMetadata(
                committed.isEmpty() ? generation : incarnation, Optional.of(entry), PaxosState.initial());
    }

    public SavedMetadata with(PaxosState<ClusterMetadata> next) {
        return new SavedMetadata(incarnation, committed, next);
    }
}
