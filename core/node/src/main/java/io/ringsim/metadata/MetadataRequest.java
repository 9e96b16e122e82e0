package io.ringsim.metadata;

import akka.actor.typed.ActorRef;
import io.ringsim.metadata.ClusterMetadata.Successor;
import io.ringsim.ring.NodeId;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A request to a node's metadata log. The requester receives one outcome, which is {@code Changed} on success. */
public sealed interface MetadataRequest {

    ActorRef<? super SchemaOutcome> replyTo();

    /**
     * Changes the schema. Replies once all live nodes serve the change, or after a timeout.
     *
     * @param from the schema that the change requires; if empty, the change applies to any schema
     */
    record ChangeSchema(Optional<Schema> from, UnaryOperator<Schema> change, ActorRef<? super SchemaOutcome> replyTo)
            implements MetadataRequest {}

    /** Records that a node has left the ring for good, and its successor, if any, which must be the local node. */
    record RecordDeparture(NodeId node, Optional<Successor> successor, ActorRef<? super SchemaOutcome> replyTo)
            implements MetadataRequest {}

    /**
     * Checks that a majority of the voters is reachable and knows no later entry, catching up first if necessary.
     *
     * @param includingView whether that majority must also have this node's view of the ring
     */
    record Confirm(boolean includingView, ActorRef<? super SchemaOutcome> replyTo) implements MetadataRequest {}

    /** Makes this node the only voter, without a vote. Unsafe: changes that only the lost voters knew are discarded. */
    record Recover(ActorRef<? super SchemaOutcome> replyTo) implements MetadataRequest {}
}
