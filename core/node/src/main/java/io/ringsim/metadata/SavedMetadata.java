package io.ringsim.metadata;

import io.ringsim.paxos.PaxosState;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.schema.Schema;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A node's durable part of the metadata log.
 * The lists are not copied, and must not be modified.
 *
 * <p>{@code suspended}, {@code retained} and {@code unfilled} concern <em>old copies</em>: data that the node still has in a range from an earlier time
 * as a replica. An old copy may contain rows that were deleted since, so the node sets it aside when it regains the range.
 *
 * @param incarnation identifies this disk among all disks that the node has had: the node's generation when it received
 *     its first entry, or 0 for a founder
 * @param committed the newest entry that the node knows; empty until a new node has fetched one
 * @param vote the node's Paxos state for the entry after {@code committed}
 * @param suspended the ranges that the node has gained, and whose old copy it has yet to set aside
 * @param retained the ranges whose old copy is not set aside if the node regains them soon
 * @param unfilled the ranges that the node has gained, and whose data it has not received
 * @param unfetched the ranges of a removed node that this node has not fetched, and has yet to mark as incomplete
 */
public record SavedMetadata(
        int incarnation,
        Optional<ClusterMetadata> committed,
        PaxosState<ClusterMetadata> vote,
        List<KeyspaceRanges> suspended,
        List<Retained> retained,
        List<Unfilled> unfilled,
        List<KeyspaceRanges> unfetched) {

    /**
     * Gained ranges whose old copy the node may still need.
     *
     * @param sources the nodes that have the current data; if none is left, the node restores its old copy
     */
    public record Unfilled(KeyspaceRanges ranges, List<NodeId> sources) {
        /** Returns the part outside some ranges, or empty if there is none. */
        public Optional<Unfilled> without(List<TokenRange> excluded) {
            var remainder = new KeyspaceRanges(ranges.keyspace(), TokenRange.difference(ranges.ranges(), excluded));
            return remainder.ranges().isEmpty() ? Optional.empty() : Optional.of(new Unfilled(remainder, sources));
        }
    }
    /**
     * Ranges that the node has lost without streaming, so that it may still have their only copy.
     *
     * @param isOrphaned whether all later replicas were lost, so that the copy may lack their writes
     * @param sinceSeconds the time of the loss, in seconds since the epoch
     */
    public record Retained(KeyspaceRanges ranges, long sinceSeconds, boolean isOrphaned) {
        /** The codec calls this for a record that was saved without the last field. */
        public Retained(KeyspaceRanges ranges, long sinceSeconds) {
            this(ranges, sinceSeconds, /* isOrphaned= */ false);
        }
    }

    /** The codec calls this for a record that was saved without the last field. */
    public SavedMetadata(
            int incarnation,
            Optional<ClusterMetadata> committed,
            PaxosState<ClusterMetadata> vote,
            List<KeyspaceRanges> suspended,
            List<Retained> retained) {
        this(incarnation, committed, vote, suspended, retained, List.of());
    }

    /** The codec calls this for a record that was saved without the last field. */
    public SavedMetadata(
            int incarnation,
            Optional<ClusterMetadata> committed,
            PaxosState<ClusterMetadata> vote,
            List<KeyspaceRanges> suspended,
            List<Retained> retained,
            List<Unfilled> unfilled) {
        this(incarnation, committed, vote, suspended, retained, unfilled, List.of());
    }

    /** The incarnation of a founder's first disk. */
    static final int FOUNDER = 0;

    /** The state of an empty disk. */
    public static final SavedMetadata NONE = new SavedMetadata(
            /* incarnation= */ -1, Optional.empty(), PaxosState.initial(), List.of(), List.of(), List.of());

    /** Returns the state with which each founder starts. */
    public static SavedMetadata ofFounder(Founding founding, Schema configured, List<Endpoint> members) {
        return new SavedMetadata(
                FOUNDER,
                Optional.of(ClusterMetadata.first(founding, configured, members)),
                PaxosState.initial(),
                List.of(),
                List.of(),
                List.of());
    }

    /** Returns the epoch of the newest entry, or -1 if there is none. */
    public long epoch() {
        return committed.isPresent() ? committed.get().epoch() : -1;
    }

    /** Returns the schema of the newest entry, or empty if there is none. */
    public Optional<Schema> schema() {
        return committed.map(ClusterMetadata::schema);
    }

    /** Returns whether the newest entry has a topology change that has started, and has not finished. */
    public boolean hasPendingChange() {
        return committed.isPresent() && committed.get().topology().hasPendingChange();
    }

    /** Returns whether the node votes on the next entry. */
    public boolean isVoter(NodeId self) {
        return committed.stream()
                .flatMap(entry -> entry.voters().stream())
                .anyMatch(voter -> voter.node().equals(self) && voter.incarnation() == incarnation);
    }

    /** Returns the state after the node, in the given generation, has learned a newer entry. */
    public SavedMetadata withLearnedEntry(ClusterMetadata entry, int generation) {
        return new SavedMetadata(
                committed.isEmpty() ? generation : incarnation,
                Optional.of(entry),
                PaxosState.initial(),
                suspended,
                retained,
                unfilled,
                unfetched);
    }

    public SavedMetadata withVote(PaxosState<ClusterMetadata> newVote) {
        return new SavedMetadata(incarnation, committed, newVote, suspended, retained, unfilled, unfetched);
    }

    public SavedMetadata withSuspended(List<KeyspaceRanges> ranges) {
        return new SavedMetadata(incarnation, committed, vote, List.copyOf(ranges), retained, unfilled, unfetched);
    }

    public SavedMetadata withRetained(List<Retained> copies) {
        return new SavedMetadata(incarnation, committed, vote, suspended, List.copyOf(copies), unfilled, unfetched);
    }

    public SavedMetadata withUnfilled(List<Unfilled> ranges) {
        return new SavedMetadata(incarnation, committed, vote, suspended, retained, List.copyOf(ranges), unfetched);
    }

    public SavedMetadata withUnfetched(List<KeyspaceRanges> ranges) {
        return new SavedMetadata(incarnation, committed, vote, suspended, retained, unfilled, List.copyOf(ranges));
    }

    /** Returns a function from a keyspace to its normalised ranges whose old copy a cleanup must keep. */
    public Function<String, List<TokenRange>> unfilledRanges() {
        return KeyspaceRanges.index(unfilled.stream().map(Unfilled::ranges).toList());
    }

    /** Returns whether the log shows that this node has finished streaming for a join with the given tokens. */
    public boolean hasStreamed(List<Token> tokens) {
        return committed.stream()
                .flatMap(entry -> entry.topology().placements().stream())
                .anyMatch(placement -> placement.isSwitching()
                        && placement.incarnation() == incarnation
                        && placement.state().tokens().equals(tokens));
    }
}
