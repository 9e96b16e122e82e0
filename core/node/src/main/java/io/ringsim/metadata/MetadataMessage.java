package io.ringsim.metadata;

import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.paxos.Ballot;
import io.ringsim.paxos.Proposal;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A message of the metadata log. Each entry is chosen by one instance of Paxos among the previous entry's voters. */
public sealed interface MetadataMessage extends WireMessage {
    Channel<MetadataMessage> CHANNEL = new Channel<>("metadata", MetadataMessage.class, Channel.Guarantee.RELIABLE);

    /** The modelled size of a message without an entry. */
    int HEADER_BYTES = 64;

    /** The modelled size of one definition, voter or departure of an entry. */
    int ITEM_BYTES = 128;

    @Override
    default long wireBytes() {
        return HEADER_BYTES + carriedEntry().map(MetadataMessage::bytes).orElse(0L);
    }

    @Override
    default String kind() {
        return "METADATA_" + getClass().getSimpleName().toUpperCase(Locale.ROOT);
    }

    /** Returns the log entry that the message contains, if any. */
    default Optional<ClusterMetadata> carriedEntry() {
        return Optional.empty();
    }

    private static long bytes(ClusterMetadata entry) {
        return (long) ITEM_BYTES
                * (entry.schema().entries().size()
                        + entry.voters().size()
                        + entry.removed().size());
    }

    /** A request that a voter answers only if both nodes have the same newest entry. */
    sealed interface ToVoter extends MetadataMessage {
        /** Returns the epoch of the sender's newest entry. */
        long epoch();
    }

    /** A voter's answer to the request with the same ballot. */
    sealed interface FromVoter extends MetadataMessage {
        Ballot ballot();
    }

    /** Asks for a promise to reject lower ballots for the entry after {@code epoch}. */
    record Prepare(long epoch, Ballot ballot) implements ToVoter {}

    /** Grants a promise, with the proposal that the voter has accepted for this entry, if any. */
    record Promise(Ballot ballot, Optional<Proposal<ClusterMetadata>> accepted) implements FromVoter {
        @Override
        public Optional<ClusterMetadata> carriedEntry() {
            return accepted.flatMap(Proposal::value);
        }
    }

    /** Proposes the entry after {@code epoch}. */
    record Propose(long epoch, Proposal<ClusterMetadata> proposal) implements ToVoter {
        @Override
        public Optional<ClusterMetadata> carriedEntry() {
            return proposal.value();
        }
    }

    /** Reports that the voter has accepted and fsynced the proposal. */
    record Accept(Ballot ballot) implements FromVoter {}

    /** Reports that the voter has promised a higher ballot. */
    record Reject(Ballot ballot, Ballot promised) implements FromVoter {}

    /**
     * Asks whether {@code epoch} is still the newest entry. Nothing is written.
     *
     * @param ballot identifies the request
     * @param view a digest of the sender's view of the ring, if the voter's view must be equal too
     */
    record Confirm(long epoch, Ballot ballot, Optional<Long> view) implements ToVoter {}

    /** Reports that the voter has the same entry, has accepted no later one, and has the same view if asked. */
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

    /** Reports that the sender serves all entries up to this epoch. */
    record Applied(long epoch) implements MetadataMessage {}

    /** Reports that the nodes have this schema version, so that drivers need not wait for gossip to see agreement. */
    record Agreed(String version, List<NodeId> nodes) implements MetadataMessage {
        public Agreed {
            nodes = List.copyOf(nodes);
        }
    }

    /** Asks for the receiver's newest entry, if it is later than this epoch. */
    record Fetch(long epoch) implements MetadataMessage {}
}
