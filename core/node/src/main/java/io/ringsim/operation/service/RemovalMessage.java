package io.ringsim.operation.service;

import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.operation.Operation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.MissingData;
import java.util.List;
import java.util.Optional;

/**
 * A message between the coordinator of a node removal and the replicas that take over the dead node's ranges. Its
 * traffic is counted under the corresponding Cassandra verb.
 */
sealed interface RemovalMessage extends WireMessage {
    Channel<RemovalMessage> CHANNEL = new Channel<>("removal", RemovalMessage.class, Channel.Guarantee.RELIABLE);

    /** The size of the message header: magic, id, timestamp, sender, verb, parameter count and payload length. */
    int HEADER_BYTES = 29;

    NodeId dead();

    /**
     * Returns the generation in which the dead node is REMOVING, which distinguishes attempts to remove the same node.
     */
    int generation();

    /**
     * Confirms that the sender has finished fetching the ranges that it gains from the removal, successfully or not.
     *
     * @param missing the data that the sender could not fetch; not counted in the wire size, because Cassandra does not
     *     send it
     * @param failure why the sender's streams failed, if they did; not counted either
     * @param incomplete as in {@link Operation.Confirmed}; not counted either
     */
    record ReplicationDone(
            NodeId dead,
            int generation,
            List<MissingData> missing,
            Optional<Operation.Failure> failure,
            List<MissingData> incomplete)
            implements RemovalMessage {
        public ReplicationDone {
            missing = List.copyOf(missing);
        }

        @Override
        public long wireBytes() {
            return HEADER_BYTES + removalIdBytes(dead);
        }

        @Override
        public String kind() {
            return "REPLICATION_DONE";
        }
    }

    /** Reports that an exception has ended the sender's share of the removal. */
    record ReplicationFailed(NodeId dead, int generation, String reason) implements RemovalMessage {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + removalIdBytes(dead) + reason.length();
        }

        @Override
        public String kind() {
            return "REPLICATION_DONE";
        }
    }

    /** Acknowledges {@link ReplicationDone}, so that it is not sent again. */
    record ReplicationAck(NodeId dead, int generation) implements RemovalMessage {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + removalIdBytes(dead);
        }

        @Override
        public String kind() {
            return "REQUEST_RESPONSE";
        }
    }

    /** Asks the coordinator of a removal, for which the sender waits, whether it is still at work. */
    record RemovalInquiry(NodeId dead, int generation) implements RemovalMessage {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + removalIdBytes(dead);
        }

        @Override
        public String kind() {
            return "REPLICATION_DONE";
        }
    }

    /** Responds to a {@link RemovalInquiry} about a removal that has ended without removing the node. */
    record RemovalAbandoned(NodeId dead, int generation) implements RemovalMessage {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + removalIdBytes(dead);
        }

        @Override
        public String kind() {
            return "REQUEST_RESPONSE";
        }
    }

    /** Returns the size of the length-prefixed node name and the generation. */
    private static long removalIdBytes(NodeId dead) {
        return (long) Short.BYTES + dead.value().length() + Integer.BYTES;
    }
}
