package io.ringsim.host.follow;

import akka.actor.typed.ActorRef;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.metadata.MetadataRequest.ChangeTopology;
import io.ringsim.metadata.RingTopology;
import io.ringsim.metadata.RingTopology.Ending;
import io.ringsim.operation.Request;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.ProgressBarrier;
import io.ringsim.schema.SchemaOutcome;
import java.util.List;
import java.util.Optional;

/** A decision of the {@link Reconciler}. Immutable. */
public sealed interface FollowStep {
    /** Runs an operation. */
    record Operate(Request request) implements FollowStep {}

    /** Does nothing. The reason is empty if nothing is due. */
    record Wait(String reason) implements FollowStep {}

    /** Lets the shutdown of the member continue. */
    record Exit() implements FollowStep {}

    /** Passes the node's hints and batchlog entries to a peer. */
    record TransferHints() implements FollowStep {}

    /** A step that is one request to the metadata log. */
    sealed interface Logged extends FollowStep {
        MetadataRequest request(ActorRef<SchemaOutcome> replyTo);
    }

    /** Records in the metadata log that the node is ending, which means that its member has begun to shut down. */
    record Announce(NodeId node, int generation) implements Logged {
        @Override
        public MetadataRequest request(ActorRef<SchemaOutcome> replyTo) {
            var ending = new Ending(node, generation, /* hasHandedOver= */ false);
            return new ChangeTopology(
                    (entry, self) -> entry.with(entry.topology().with(ending)), replyTo);
        }
    }

    /**
     * Records that the node has handed its data over, and restricts the voters of the metadata log to the given nodes.
     */
    record Resign(NodeId node, int generation, List<NodeId> voters) implements Logged {
        @Override
        public MetadataRequest request(ActorRef<SchemaOutcome> replyTo) {
            var ending = new Ending(node, generation, /* hasHandedOver= */ true);
            return new ChangeTopology(
                    (entry, self) ->
                            entry.withVotersAmong(voters).with(entry.topology().with(ending)),
                    replyTo);
        }
    }

    /** Checks that a majority of the voters has the newest entry. */
    record Confirm() implements Logged {
        @Override
        public MetadataRequest request(ActorRef<SchemaOutcome> replyTo) {
            return new MetadataRequest.Confirm(replyTo);
        }
    }

    /** Waits until each other replica of the node's ranges has responded, or is marked down. */
    record CheckReplicas(NodeId node, TokenRing ring, List<Keyspace> keyspaces) implements Logged {
        @Override
        public MetadataRequest request(ActorRef<SchemaOutcome> replyTo) {
            var barrier = ProgressBarrier.ofLiveReplicas(List.of(node), List.of(ring), keyspaces);
            return new MetadataRequest.PassBarrier(barrier, Optional.empty(), replyTo);
        }
    }

    /** Starts the removal of a dead member, which the first live node continues. Does nothing if the ring has changed. */
    record BeginRemoval(Endpoint dead, long topologyEpoch) implements Logged {
        @Override
        public MetadataRequest request(ActorRef<SchemaOutcome> replyTo) {
            return new ChangeTopology((entry, self) -> markRemoving(entry, self.node()), replyTo);
        }

        private ClusterMetadata markRemoving(ClusterMetadata entry, NodeId coordinator) {
            var removing = dead.removedBy(dead.generation(), Status.REMOVING, coordinator);
            var next = entry.topology()
                    .with(new RingTopology.NodePlacement(removing, /* incarnation= */ 0, /* isSwitching= */ false));
            return entry.topology().epoch() == topologyEpoch ? entry.with(next) : entry;
        }
    }

    /** Aborts the join or the decommission of a node. */
    record Abort(NodeId node) implements Logged {
        @Override
        public MetadataRequest request(ActorRef<SchemaOutcome> replyTo) {
            return new ChangeTopology(
                    (entry, self) -> entry.with(entry.topology().withAborted(node)), replyTo);
        }
    }
}
