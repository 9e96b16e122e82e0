package io.ringsim.gossip.simulated;

import io.ringsim.gossip.AnnouncedState;
import io.ringsim.gossip.MembershipDigest;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import java.util.List;

/** A message between two nodes in the simulated model of Akka Cluster. */
sealed interface ClusterMessage extends WireMessage {
    Channel<ClusterMessage> CHANNEL = new Channel<>("cluster", ClusterMessage.class, Channel.Guarantee.DATAGRAM);

    /** The per-message overhead in bytes: the Artery header, two actor paths, and the TCP and IP headers. */
    long ENVELOPE_BYTES = 120;

    /** The payload size of a heartbeat or its reply. */
    long HEARTBEAT_BYTES = 50;

    /** The payload size of a {@link Join}. */
    long JOIN_BYTES = 60;

    /** A failure detector's heartbeat request. */
    record Heartbeat() implements ClusterMessage {
        @Override
        public long wireBytes() {
            return ENVELOPE_BYTES + HEARTBEAT_BYTES;
        }
    }

    /** The reply to a {@link Heartbeat}. */
    record HeartbeatReply() implements ClusterMessage {
        @Override
        public long wireBytes() {
            return ENVELOPE_BYTES + HEARTBEAT_BYTES;
        }
    }

    /** A starting node's request to a contact point for all node states. */
    record Join(int generation) implements ClusterMessage {
        @Override
        public long wireBytes() {
            return ENVELOPE_BYTES + JOIN_BYTES;
        }
    }

    /**
     * The reply to a {@link Join}, with all states that the contact point knows. {@code isComplete} is set if the contact
     * point has completed its own discovery.
     */
    record Welcome(List<AnnouncedState> states, boolean isComplete) implements ClusterMessage {
        public Welcome {
            states = List.copyOf(states);
        }

        @Override
        public long wireBytes() {
            return ENVELOPE_BYTES + bytes(states);
        }
    }

    /** The sender's latest state, and any removals that it announces. */
    record Delta(List<AnnouncedState> states) implements ClusterMessage {
        public Delta {
            states = List.copyOf(states);
        }

        @Override
        public long wireBytes() {
            return ENVELOPE_BYTES + bytes(states);
        }
    }

    /** A digest of the sender's node states, for anti-entropy. */
    record Status(MembershipDigest digest) implements ClusterMessage {
        @Override
        public long wireBytes() {
            return ENVELOPE_BYTES + digest.bytes();
        }
    }

    /**
     * The sender's states in the buckets where two digests differed.
     *
     * @param buckets the indexes of those buckets
     * @param wantsReply whether the receiver should reply with its newer states
     */
    record Gossip(List<Integer> buckets, List<AnnouncedState> states, boolean wantsReply) implements ClusterMessage {
        public Gossip {
            buckets = List.copyOf(buckets);
            states = List.copyOf(states);
        }

        @Override
        public long wireBytes() {
            return ENVELOPE_BYTES + buckets.size() * MembershipDigest.BYTES_PER_BUCKET + bytes(states);
        }
    }

    /**
     * Notifies the receiver that the sender evicted it at this generation and version. The receiver must announce a
     * newer version to return.
     */
    record Forgotten(int generation, int version) implements ClusterMessage {
        @Override
        public long wireBytes() {
            return ENVELOPE_BYTES + 2 * Integer.BYTES;
        }
    }

    private static long bytes(List<AnnouncedState> states) {
        long bytes = Integer.BYTES; // the length of the list
        for (var state : states) {
            bytes += state.bytes();
        }
        return bytes;
    }
}
