package io.ringsim.coordinator;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.TraceStep;
import io.ringsim.client.TracedRequest;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Rejection;
import io.ringsim.data.TableId;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.paxos.Ballot;
import io.ringsim.paxos.PaxosState;
import io.ringsim.paxos.Proposal;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * A message between a coordinator and a replica. Its traffic is counted under the corresponding Cassandra verb.
 *
 * <p>Wire sizes follow the serialization format of Cassandra 2.1.
 */
public sealed interface StorageMessage extends WireMessage {
    Channel<StorageMessage> CHANNEL = new Channel<>("storage", StorageMessage.class, Channel.Guarantee.RELIABLE);

    /** The size of the message header: magic, id, timestamp, sender, verb, parameter count and payload length. */
    int HEADER_BYTES = 29;

    String REQUEST_RESPONSE = "REQUEST_RESPONSE";

    /** Returns the request id, which the response repeats. Ids are unique per coordinator, even across restarts. */
    long id();

    /** Returns the size of the header. A message with a payload overrides this. */
    @Override
    default long wireBytes() {
        return HEADER_BYTES;
    }

    /** Returns a message without its {@link Stamped} envelope, if it has one. */
    static WireMessage unstamped(WireMessage message) {
        return message instanceof Stamped stamped ? stamped.message() : message;
    }

    /**
     * A message with the epoch of its sender's topology. The receiver catches up before it handles the message. A replica
     * stamps its response after it has executed the request. Nothing is stamped until the topology first changes.
     */
    record Stamped(long epoch, StorageMessage message) implements StorageMessage {
        @Override
        public long id() {
            return message.id();
        }

        @Override
        public long wireBytes() {
            return message.wireBytes() + Long.BYTES;
        }

        @Override
        public String kind() {
            return message.kind();
        }
    }

    /** A message that can be wrapped in {@link Traced}. */
    sealed interface Traceable extends StorageMessage permits Request, Response {}

    /**
     * A traced request, or the response to such a request.
     *
     * @param steps the replica's trace events; empty in a request
     */
    record Traced(long id, String session, List<TraceStep> steps, Traceable message) implements StorageMessage {
        public Traced {
            steps = List.copyOf(steps);
        }

        @Override
        public long wireBytes() {
            return message.wireBytes() + WireSizes.of(session, steps);
        }

        @Override
        public String kind() {
            return message.kind();
        }
    }

    /** Replicates a finished trace, so that clients can query it on the receiving node. */
    record StoreTrace(long id, TracedRequest request) implements StorageMessage {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + WireSizes.of(request.session(), request.steps());
        }

        @Override
        public String kind() {
            return "TRACE";
        }
    }

    /** A request from a coordinator to a replica. */
    sealed interface Request extends Traceable permits Mutate, Read, ReadRange {}

    /** A replica's response. Each request gets at most one response. */
    sealed interface Response extends Traceable
            permits Mutated, Rows, Page, Promised, Accepted, Committed, BatchStored, CounterResponse, Refused {
        @Override
        default String kind() {
            return REQUEST_RESPONSE;
        }
    }

    /** Acknowledges a {@link Hint} that the store of the peer has applied, or that has expired. */
    record HintStored(long id, NodeId replica) implements StorageMessage {
        @Override
        public String kind() {
            return "HINT_RSP";
        }
    }

    /**
     * Transfers a hint from a node that is leaving the ring to a peer. It is repeated until a peer acknowledges it.
     *
     * @param version the version of the ring for whose replicas the sender has made copies
     */
    record Hint(long id, NodeId replica, Mutation write, int version) implements StorageMessage {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + WireSizes.of(write);
        }

        @Override
        public String kind() {
            return "HINT";
        }
    }

    /** A Paxos request from a coordinator to a replica. */
    sealed interface PaxosRequest extends StorageMessage permits Prepare, Propose, Commit {
        TableId table();

        Key key();

        @Override
        default long wireBytes() {
            return HEADER_BYTES + WireSizes.ofPaxos(key());
        }
    }

    /** Asks a replica to promise that it will reject ballots lower than this one. */
    record Prepare(long id, TableId table, Key key, Ballot ballot) implements PaxosRequest {
        @Override
        public String kind() {
            return "PAXOS_PREPARE";
        }
    }

    /** Asks a replica to accept a Paxos proposal. */
    record Propose(long id, TableId table, Key key, Proposal<Mutation> proposal) implements PaxosRequest {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + WireSizes.of(key(), proposal);
        }

        @Override
        public String kind() {
            return "PAXOS_PROPOSE";
        }
    }

    /** Asks a replica to apply a proposal that a quorum has accepted. */
    record Commit(long id, TableId table, Key key, Proposal<Mutation> proposal) implements PaxosRequest {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + WireSizes.of(key(), proposal);
        }

        @Override
        public String kind() {
            return "PAXOS_COMMIT";
        }
    }

    /** The response to Prepare: whether the promise was granted, and the replica's Paxos state before the request. */
    record Promised(long id, Ballot ballot, boolean granted, PaxosState<Mutation> state) implements Response {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + WireSizes.of(state);
        }
    }

    /**
     * The response to Propose. If the proposal was not accepted, {@code promised} is the higher ballot that the replica
     * has promised.
     */
    record Accepted(long id, Ballot ballot, boolean granted, Optional<Ballot> promised) implements Response {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + 1;
        }
    }

    /**
     * The response to Commit: the replica has recorded the proposal with this ballot as committed.
     *
     * @param isApplied false if the replica has skipped the update, because it is too old
     */
    record Committed(long id, Ballot ballot, boolean isApplied) implements Response {}

    /** Asks a peer to store a batch in its batchlog, and to replay the batch unless it is removed in time. */
    record StoreBatch(long id, List<Mutation> writes) implements StorageMessage {
        public StoreBatch {
            writes = List.copyOf(writes);
        }

        @Override
        public long wireBytes() {
            return HEADER_BYTES + writes.stream().mapToLong(WireSizes::of).sum();
        }

        @Override
        public String kind() {
            return "BATCH_STORE";
        }
    }

    /** Acknowledges that the batch is stored in the sender's batchlog. */
    record BatchStored(long id) implements Response {}

    /** Removes a completed batch from the receiver's batchlog. */
    record RemoveBatch(long id) implements StorageMessage {
        @Override
        public String kind() {
            return "BATCH_REMOVE";
        }
    }

    /**
     * Asks a replica to act as the leader of a counter update.
     *
     * @param failedLeaders the replicas that have passed the update on
     */
    record CounterMutation(long id, Mutation steps, ConsistencyLevel level, List<NodeId> failedLeaders)
            implements StorageMessage {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + WireSizes.of(steps);
        }

        @Override
        public String kind() {
            return "COUNTER_MUTATION";
        }
    }

    /** The leader's response to a forwarded counter update. */
    record CounterResponse(long id, WriteOutcome outcome) implements Response {}

    /** Asks a replica to apply a mutation. */
    record Mutate(long id, Mutation mutation) implements Request {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + WireSizes.of(mutation);
        }

        @Override
        public String kind() {
            return "MUTATION";
        }
    }

    /** Asks a replica for rows of one partition. */
    record Read(long id, PartitionQuery query) implements Request {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + WireSizes.of(query);
        }

        @Override
        public String kind() {
            return "READ";
        }
    }

    /** Asks a replica for rows of a token range. */
    record ReadRange(long id, RangeQuery query) implements Request {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + WireSizes.of(query);
        }

        @Override
        public String kind() {
            return "RANGE_SLICE";
        }
    }

    /** Acknowledges a mutation, which is as durable as the replica's settings guarantee. */
    record Mutated(long id) implements Response {}

    /** The response to a partition read: the replica's data, including tombstones. */
    record Rows(long id, Partition partition) implements Response {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + WireSizes.of(partition);
        }
    }

    /** The response to a range read: the replica's data, including tombstones. */
    record Page(long id, RangePage page) implements Response {
        @Override
        public long wireBytes() {
            return HEADER_BYTES
                    + page.partitions().stream().mapToLong(WireSizes::of).sum();
        }
    }

    /** The response of a replica that rejected the request, with the reason. */
    record Refused(long id, Rejection reason) implements Response {
        @Override
        public long wireBytes() {
            return HEADER_BYTES + (long) reason.toString().length();
        }
    }
}
