package io.ringsim.spi;

import io.ringsim.metadata.SavedMetadata;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Token;
import io.ringsim.ring.movement.Transfer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state that a node saves on disk across restarts, like Cassandra's system tables {@code local}, {@code peers} and
 * {@code available_ranges}.
 *
 * @param generation the generation of the last start; the next start uses a higher one
 * @param tokens the node's tokens; empty until it has chosen them
 * @param stage the bootstrap state
 * @param done the transfers that the unfinished topology operation has completed. In the Cassandra profiles, the list
 *     also keeps the transfers of earlier operations
 * @param peers the last known ring members, including this node if it was a member. After a restart, they count as down
 *     until they are marked up
 * @param metadata the node's replica of the metadata log, which includes the schema
 */
public record NodeRecord(
        int generation,
        List<Token> tokens,
        Stage stage,
        List<Transfer> done,
        List<Endpoint> peers,
        SavedMetadata metadata) {
    /**
     * The highest generation that is taken from the clock, which reaches this value in July 2037. Higher values are
     * reserved for restarts and removals, which increment the generation.
     */
    private static final int CLOCK_GENERATION_MAX = Integer.MAX_VALUE - (1 << 24);

    /** The state of a node that has never started. */
    public static final NodeRecord NEW =
            new NodeRecord(/* generation= */ 0, List.of(), Stage.NEEDS_BOOTSTRAP, List.of(), List.of());

    /** The bootstrap states that Cassandra saves, plus {@code REMOVED} for a node that another node removed. */
    public enum Stage {
        NEEDS_BOOTSTRAP,
        IN_PROGRESS,
        COMPLETED,
        DECOMMISSIONED,
        REMOVED
    }

    public NodeRecord {
        tokens = List.copyOf(tokens);
        done = List.copyOf(done);
        peers = List.copyOf(peers);
    }

    /** Creates a record without metadata. */
    public NodeRecord(int generation, List<Token> tokens, Stage stage, List<Transfer> done, List<Endpoint> peers) {
        this(generation, tokens, stage, done, peers, SavedMetadata.NONE);
    }

    /**
     * Returns the record for a start at the given time. The generation is the time in seconds since the epoch, so that
     * it increases even if the node lost its record. If the clock is behind, it is the last generation plus one.
     */
    public NodeRecord startedAt(Instant now) {
        int next = (int) Math.max(generation + 1L, Math.min(now.getEpochSecond(), CLOCK_GENERATION_MAX));
        return new NodeRecord(next, tokens, stage, done, peers, metadata);
    }

    /** Returns whether the node was a ring member at its last run, and so has a member's data. */
    public boolean isMember() {
        return stage == Stage.COMPLETED;
    }

    /** Returns whether the node was decommissioned or removed. */
    public boolean hasLeft() {
        return stage == Stage.DECOMMISSIONED || stage == Stage.REMOVED;
    }

    /**
     * Returns the reason to reject replica reads, or empty if the node may serve them. A node rejects reads if it has
     * started, but has neither joined the ring nor streamed its data. Such a node can receive reads if it lost its
     * disk, because peers may still treat it as the former member of the same name. Cassandra also rejects reads while
     * bootstrapping.
     */
    public Optional<String> readRejectionReason() {
        boolean hasNotJoined = stage == Stage.NEEDS_BOOTSTRAP || stage == Stage.IN_PROGRESS;
        boolean hasStarted = generation > 0;
        return hasStarted && hasNotJoined && !metadata.hasStreamed(tokens)
                ? Optional.of("the node has not joined the ring yet, and does not have its data")
                : Optional.empty();
    }

    public NodeRecord withGeneration(int newGeneration) {
        return new NodeRecord(newGeneration, tokens, stage, done, peers, metadata);
    }

    public NodeRecord with(Stage next) {
        return new NodeRecord(generation, tokens, next, done, peers, metadata);
    }

    public NodeRecord withPeers(List<Endpoint> members) {
        return new NodeRecord(generation, tokens, stage, done, members, metadata);
    }

    public NodeRecord withTokens(List<Token> newTokens) {
        return new NodeRecord(generation, newTokens, stage, done, peers, metadata);
    }

    public NodeRecord withDone(List<Transfer> completedTransfers) {
        return new NodeRecord(generation, tokens, stage, completedTransfers, peers, metadata);
    }

    public NodeRecord with(SavedMetadata next) {
        return new NodeRecord(generation, tokens, stage, done, peers, next);
    }
}
