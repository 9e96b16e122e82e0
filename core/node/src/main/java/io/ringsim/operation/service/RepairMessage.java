package io.ringsim.operation.service;

import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.wire.WireName;
import io.ringsim.operation.RepairOptions;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.Transfer;
import java.util.List;

/**
 * A message between a repair coordinator and a replica. Its traffic is counted under the corresponding Cassandra verb.
 */
public sealed interface RepairMessage extends WireMessage {
    Channel<RepairMessage> CHANNEL = new Channel<>("repair", RepairMessage.class, Channel.Guarantee.RELIABLE);

    /** The size of the message header: magic, id, timestamp, sender, verb, parameter count and payload length. */
    int HEADER_BYTES = 29;

    /** The size of a token range: two tokens of 8 bytes. */
    int RANGE_BYTES = 16;

    /** Returns the request id, which is unique per repair coordinator and repeated by the responses. */
    long id();

    /** A request from the repair coordinator to a replica. */
    sealed interface Request extends RepairMessage permits Validate, Sync {}

    /** A replica's response. {@link Trees} may be split over several messages. */
    sealed interface Response extends RepairMessage permits Trees, Synced, Failure {}

    /** Asks a replica to build Merkle trees for the ranges. */
    record Validate(long id, KeyspaceRanges ranges) implements Request {
        @Override
        public long wireBytes() {
            return HEADER_BYTES
                    + ranges.keyspace().length()
                    + (long) RANGE_BYTES * ranges.ranges().size();
        }

        @Override
        public String kind() {
            return "VALIDATION_REQ";
        }
    }

    /** Asks a replica to stream mismatching ranges to and from another replica. */
    record Sync(long id, RepairOptions options, List<Transfer> transfers) implements Request {
        public Sync {
            transfers = List.copyOf(transfers);
        }

        @Override
        public long wireBytes() {
            return HEADER_BYTES + (long) RANGE_BYTES * transfers.size();
        }

        @Override
        public String kind() {
            return "SYNC_REQ";
        }
    }

    /**
     * One batch of the requested Merkle tree leaves.
     *
     * @param index the position of the batch in the response, from 0
     * @param withheld the tables that the replica excludes from repairs
     */
    record Trees(long id, int index, List<Part> parts, boolean isLast, List<TableId> withheld) implements Response {
        public Trees {
            withheld = List.copyOf(withheld);
            parts = List.copyOf(parts);
        }

        @Override
        public long wireBytes() {
            // An estimate: a part's table, depth and first leaf together count as much as its range.
            return HEADER_BYTES
                    + parts.stream()
                            .mapToLong(part -> 2L * RANGE_BYTES + part.hashes().size())
                            .sum();
        }

        @Override
        public String kind() {
            return "VALIDATION_RSP";
        }
    }

    /**
     * Consecutive leaves of the Merkle tree for one range of a table.
     *
     * @param first the index of the first leaf
     */
    record Part(TableId table, TokenRange range, int depth, int first, Bytes hashes) {}

    /** Withdraws a {@link Sync}, and cancels its streams. Cassandra has no such verb, so it counts as a sync request. */
    record Abort(long id) implements RepairMessage {
        @Override
        public long wireBytes() {
            return HEADER_BYTES;
        }

        @Override
        public String kind() {
            return "SYNC_REQ";
        }
    }

    /** Reports that a sync request has completed. */
    record Synced(long id) implements Response {
        @Override
        public long wireBytes() {
            return HEADER_BYTES;
        }

        @Override
        public String kind() {
            return "SYNC_RSP";
        }
    }

    /** Reports that a validation or sync request has failed. */
    @WireName("CouldNot") // the former name of this record, which is part of the wire format
    record Failure(long id, String reason) implements Response {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + (long) reason.length();
        }

        @Override
        public String kind() {
            return "FAILURE_RSP";
        }
    }
}
