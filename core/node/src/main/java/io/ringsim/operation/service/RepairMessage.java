package io.ringsim.operation.service;

import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.operation.Operation;
import io.ringsim.operation.RepairOptions;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Recovery;
import java.util.List;
import java.util.SortedMap;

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
    sealed interface Request extends RepairMessage permits Validate, Sync, Fetch, Recover, GetState, RecordRepair {}

    /** A replica's response. {@link Trees} may be split over several messages. */
    sealed interface Response extends RepairMessage permits Trees, Synced, State, InProgress, Failure {}

    /**
     * Asks a replica to build Merkle trees for the ranges.
     *
     * @param tables the only tables to validate; empty for all
     * @param gcBefore the bounds of {@link Maintenance.Validate}, which are the same for all replicas
     */
    record Validate(long id, KeyspaceRanges ranges, List<TableId> tables, SortedMap<String, Long> gcBefore)
            implements Request {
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

    /**
     * Asks a replica to stream mismatching ranges to and from another replica.
     *
     * @param tables the names of the only tables that the replica sends; empty for all
     */
    record Sync(long id, RepairOptions options, List<Transfer> transfers, List<TableId> tables) implements Request {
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

    /** Asks a replica to fetch ranges for a change of replication. Cassandra has no such verb, so it counts as a sync request. */
    record Fetch(long id, List<Transfer> transfers) implements Request {
        public Fetch {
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
     */
    record Trees(long id, int index, List<Part> parts, boolean isLast) implements Response {
        public Trees {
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

    /** Withdraws a {@link Sync} or a {@link Fetch}, and cancels its streams. Cassandra has no such verb, so it counts as a sync request. */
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

    /** Asks a replica to run a {@link Maintenance.Recover}. Cassandra has no such verb. The response is {@link Synced}. */
    record Recover(long id, Recovery step) implements Request {
        @Override
        public long wireBytes() {
            return HEADER_BYTES;
        }

        @Override
        public String kind() {
            return "SYNC_REQ";
        }
    }

    /** Asks a replica for its {@link Maintenance.RepairState}, before and after a session. Cassandra has no such verb. */
    record GetState(long id, KeyspaceRanges ranges) implements Request {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + (long) RANGE_BYTES * ranges.ranges().size();
        }

        @Override
        public String kind() {
            return "REPAIR_STATE_REQ";
        }
    }

    /** The response to {@link GetState}. */
    record State(long id, Maintenance.RepairState state) implements Response {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + (long) Long.BYTES * state.gcBefore().size();
        }

        @Override
        public String kind() {
            return "REPAIR_STATE_RSP";
        }
    }

    /** Asks a replica to run a {@link Maintenance.RecordRepair}. The response is {@link Synced}. */
    record RecordRepair(long id, KeyspaceRanges ranges, List<String> tables, long startSeconds) implements Request {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + (long) RANGE_BYTES * ranges.ranges().size();
        }

        @Override
        public String kind() {
            return "REPAIR_RECORD_REQ";
        }
    }

    /** Reports that a repeated request is still running. It counts as the response that it stands in for. */
    record InProgress(long id, boolean isValidation) implements Response {
        @Override
        public long wireBytes() {
            return HEADER_BYTES;
        }

        @Override
        public String kind() {
            return isValidation ? "VALIDATION_RSP" : "SYNC_RSP";
        }
    }

    /** Reports that a request has failed, with the components of an {@link Operation.Failure}. */
    record Failure(long id, String reason, Operation.Cause cause, List<NodeId> nodes) implements Response {
        static Failure of(long id, Operation.Failure failure) {
            return new Failure(id, failure.reason(), failure.cause(), failure.nodes());
        }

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
