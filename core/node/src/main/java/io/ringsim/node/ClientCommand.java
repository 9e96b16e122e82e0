package io.ringsim.node;

import akka.actor.typed.ActorRef;
import io.ringsim.client.CasRequest;
import io.ringsim.client.ConditionalOutcome;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestTrace;
import io.ringsim.client.TracedRequest;
import io.ringsim.client.WriteOutcome;
import io.ringsim.coordinator.Coordinator;
import io.ringsim.coordinator.RingSnapshot;
import io.ringsim.data.Mutation;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.TableId;
import java.util.List;
import org.apiguardian.api.API;

/** A client request to a node, which the node passes to its coordinator. */
@API(status = API.Status.INTERNAL)
public sealed interface ClientCommand extends Node.Command {
    /** {@return the equivalent coordinator command} */
    Coordinator.Command toCoordinatorCommand(RingSnapshot ring);

    /** Writes to one partition. The reply arrives within the write request timeout. */
    record Write(Mutation mutation, ConsistencyLevel level, ActorRef<? super WriteOutcome> replyTo)
            implements ClientCommand {
        @Override
        public Coordinator.Command toCoordinatorCommand(RingSnapshot ring) {
            return new Coordinator.Write(mutation, level, ring, replyTo);
        }
    }

    /** Reads from one partition. The reply arrives within the read request timeout. */
    record Read(PartitionQuery query, ConsistencyLevel level, ActorRef<? super ReadOutcome> replyTo)
            implements ClientCommand {
        @Override
        public Coordinator.Command toCoordinatorCommand(RingSnapshot ring) {
            return new Coordinator.Read(query, level, ring, replyTo);
        }
    }

    /** Reads one page of a token range. The reply arrives within the range request timeout. */
    record ReadRange(RangeQuery query, ConsistencyLevel level, ActorRef<? super ReadOutcome> replyTo)
            implements ClientCommand {
        @Override
        public Coordinator.Command toCoordinatorCommand(RingSnapshot ring) {
            return new Coordinator.ReadRange(query, level, ring, replyTo);
        }
    }

    /**
     * Writes a batch to several partitions.
     *
     * @param logged whether to use the batchlog, which ensures that eventually all or none of the mutations apply
     */
    record WriteBatch(
            List<Mutation> writes, boolean logged, ConsistencyLevel level, ActorRef<? super WriteOutcome> replyTo)
            implements ClientCommand {
        @Override
        public Coordinator.Command toCoordinatorCommand(RingSnapshot ring) {
            return new Coordinator.WriteBatch(writes, logged, level, ring, replyTo);
        }
    }

    /**
     * Runs a lightweight transaction: a conditional write that is linearizable with all others on the partition.
     *
     * @param read the rows that the conditions refer to
     * @param casRequest the conditions, and the mutation to apply if they are met
     * @param serial the consistency level of the Paxos round: SERIAL or LOCAL_SERIAL
     * @param commit the consistency level of the commit
     */
    record WriteIf(
            PartitionQuery read,
            CasRequest casRequest,
            ConsistencyLevel serial,
            ConsistencyLevel commit,
            ActorRef<? super ConditionalOutcome> replyTo)
            implements ClientCommand {
        @Override
        public Coordinator.Command toCoordinatorCommand(RingSnapshot ring) {
            return new Coordinator.WriteIf(read, casRequest, serial, commit, ring, replyTo);
        }
    }

    /**
     * Increments counters in one table.
     *
     * @param increments the increments; each cell value is an eight-byte delta for its column
     */
    record Count(Mutation increments, ConsistencyLevel level, ActorRef<? super WriteOutcome> replyTo)
            implements ClientCommand {
        @Override
        public Coordinator.Command toCoordinatorCommand(RingSnapshot ring) {
            return new Coordinator.UpdateCounter(increments, level, ring, List.of(), replyTo);
        }
    }

    /**
     * Runs a command with tracing enabled.
     *
     * @param trace the trace to which the coordinator adds its events
     */
    record Traced(ClientCommand command, RequestTrace trace) implements ClientCommand {
        @Override
        public Coordinator.Command toCoordinatorCommand(RingSnapshot ring) {
            return new Coordinator.Traced(command.toCoordinatorCommand(ring), trace);
        }
    }

    /** Stores a completed trace in the cluster, so that clients can query it. */
    record StoreTrace(TracedRequest request) implements ClientCommand {
        @Override
        public Coordinator.Command toCoordinatorCommand(RingSnapshot ring) {
            return new Coordinator.StoreTrace(request, ring);
        }
    }

    /** Requests the most recent traces. */
    record GetTraces(ActorRef<? super TracedRequest.Known> replyTo) implements ClientCommand {
        @Override
        public Coordinator.Command toCoordinatorCommand(RingSnapshot ring) {
            return new Coordinator.GetTraces(replyTo);
        }
    }

    /**
     * Deletes all rows of a table, by a schema change that gives it a new incarnation. Requires all ring members to be up.
     */
    record Truncate(TableId table, ActorRef<? super WriteOutcome> replyTo) implements ClientCommand {
        @Override
        public Coordinator.Command toCoordinatorCommand(RingSnapshot ring) {
            return new Coordinator.Truncate(table, ring, replyTo);
        }
    }
}
