package io.ringsim.metadata;

import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.paxos.Ballot;
import io.ringsim.paxos.Proposal;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.schema.SchemaOutcome;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A message of the metadata log. Each entry is chosen by one instance of Paxos among the previous entry's voters.
 *
 * <p>A node <em>serves</em> an entry once it has fsynced the entry and created its tables. A node's <em>old copy</em> of a
 * range is the data that it still has from an earlier time as a replica. The node hides that data when it gains the range
 * again, and restores it only if no node with the current data is left.
 */
public sealed interface MetadataMessage extends WireMessage {
    Channel<MetadataMessage> CHANNEL = new Channel<>("metadata", MetadataMessage.class, Channel.Guarantee.RELIABLE);

    /** The modelled size of a message without an entry. */
    int HEADER_BYTES = 64;

    /**
     * The modelled size of one definition, voter, placement or departure of an entry. The list of founders is not
     * counted, because it is short in a real ring, whereas a simulated ring is founded with all its members.
     */
    int ITEM_BYTES = 128;

    @Override
    default long wireBytes() {
        return HEADER_BYTES + carriedEntry().map(MetadataMessage::entryBytes).orElse(0L);
    }

    @Override
    default String kind() {
        return "METADATA_" + getClass().getSimpleName().toUpperCase(Locale.ROOT);
    }

    /** Returns the log entry that the message contains, if any. */
    default Optional<ClusterMetadata> carriedEntry() {
        return Optional.empty();
    }

    private static long entryBytes(ClusterMetadata entry) {
        return (long) ITEM_BYTES
                * (entry.schema().entries().size()
                        + entry.voters().size()
                        + entry.topology().placements().size()
                        + entry.topology().departures().size());
    }

    /** A request that a voter answers only if both nodes have the same newest entry. */
    sealed interface ToVoter extends MetadataMessage {
        /** Returns the sender's newest entry. */
        LogHistory.Link base();

        default long epoch() {
            return base().epoch();
        }
    }

    /** A voter's answer to the request with the same ballot. */
    sealed interface FromVoter extends MetadataMessage {
        Ballot ballot();
    }

    /** Asks for a promise to reject lower ballots for the entry after {@code base}. */
    record Prepare(LogHistory.Link base, Ballot ballot) implements ToVoter {}

    /** Grants a promise, with the proposal that the voter has accepted for this entry, if any. */
    record Promise(Ballot ballot, Optional<Proposal<ClusterMetadata>> accepted) implements FromVoter {
        @Override
        public Optional<ClusterMetadata> carriedEntry() {
            return accepted.flatMap(Proposal::value);
        }
    }

    /** Proposes the entry after {@code base}. */
    record Propose(LogHistory.Link base, Proposal<ClusterMetadata> proposal) implements ToVoter {
        @Override
        public Optional<ClusterMetadata> carriedEntry() {
            return proposal.value();
        }
    }

    /** Reports that the voter has accepted and fsynced the proposal. */
    record Accept(Ballot ballot) implements FromVoter {}

    /** Reports that the voter has promised a higher ballot. */
    record Reject(Ballot ballot, Ballot promised) implements FromVoter {}

    /** Reports that the voter could not fsync its vote. */
    record Abstain(Ballot ballot, String reason) implements FromVoter {}

    /**
     * Asks whether {@code base} is still the newest entry. Nothing is written.
     *
     * @param ballot identifies the request
     */
    record Confirm(LogHistory.Link base, Ballot ballot) implements ToVoter {}

    /** Reports that the voter has the same entry, and has accepted no later one. */
    record Confirmed(Ballot ballot) implements FromVoter {}

    /**
     * Delivers a chosen entry.
     *
     * @param acknowledge whether the receiver responds with {@link Applied} once it serves the entry
     */
    record Commit(ClusterMetadata entry, boolean acknowledge) implements MetadataMessage {
        @Override
        public Optional<ClusterMetadata> carriedEntry() {
            return Optional.of(entry);
        }
    }

    /**
     * Reports that the sender serves all entries up to this epoch.
     *
     * @param warnings the sender's recent warnings, because it may serve an entry before it is asked to acknowledge it
     */
    record Applied(long epoch, List<Warning> warnings) implements MetadataMessage {}

    /** A warning for the client about the entries from one epoch to another, inclusive, which a node applied at once. */
    record Warning(long firstEpoch, long lastEpoch, String text) {}

    /**
     * Asks a replica to confirm an epoch for a progress barrier, after catching up if necessary.
     *
     * @param planned a change that is about to start; the replica first sets aside its old copy of the ranges that it will gain
     */
    record Await(long epoch, Optional<Endpoint> planned) implements MetadataMessage {}

    /**
     * Reports that the sender has fsynced and serves all entries up to this epoch.
     *
     * @param isBusy whether the sender is still setting aside or restoring an old copy; if so, it reports again afterwards
     */
    record Reached(long epoch, boolean isBusy) implements MetadataMessage {}

    /** Reports that the sender's store has just failed a task without which it cannot confirm the awaited epoch. */
    record Blocked(SchemaOutcome.Obstacle obstacle, String reason) implements MetadataMessage {}

    /** Reports that a repair or rebuild has given the receiver all data that the sources had in the ranges. */
    record Filled(KeyspaceRanges ranges, List<NodeId> sources) implements MetadataMessage {}

    /** Reports that the sender serves its old copy of the ranges, because no node with their current data is left. */
    record Restored(KeyspaceRanges ranges) implements MetadataMessage {
        /** Returns the report for the operator. */
        public MissingData asMissingOn(NodeId sender) {
            var reason =
                    "no replica with the current data is left; it serves any old copy that it has, which may be stale";
            return new MissingData(sender, ranges.keyspace(), ranges.ranges(), reason);
        }
    }

    /** Reports that the nodes have this schema version, so that drivers need not wait for gossip to see agreement. */
    record Agreed(String version, List<NodeId> nodes) implements MetadataMessage {
        public Agreed {
            nodes = List.copyOf(nodes);
        }
    }

    /** Asks for the receiver's newest entry, if it is later than this epoch. */
    record Fetch(long epoch) implements MetadataMessage {}

    /** Delivers the sender's newest entry to a node that is behind. */
    record Fetched(ClusterMetadata entry) implements MetadataMessage {
        @Override
        public Optional<ClusterMetadata> carriedEntry() {
            return Optional.of(entry);
        }
    }

    /**
     * Reports that the sender has another history than the receiver.
     *
     * @param entry the sender's newest entry
     * @param isConfirmed whether a majority of that entry's voters has just confirmed the sender's history
     */
    record Diverged(ClusterMetadata entry, boolean isConfirmed) implements MetadataMessage {
        @Override
        public Optional<ClusterMetadata> carriedEntry() {
            return Optional.of(entry);
        }
    }
}
