package io.ringsim.metadata;

import akka.actor.typed.ActorRef;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.movement.ProgressBarrier;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import java.util.Optional;
import java.util.function.BiFunction;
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

    /**
     * Changes the topology. Replies once this node serves the newest entry, also if the change had no effect on it.
     *
     * @param change computes the next entry from the newest one and from this node as a voter
     */
    record ChangeTopology(
            BiFunction<ClusterMetadata, Voter, ClusterMetadata> change, ActorRef<? super SchemaOutcome> replyTo)
            implements MetadataRequest {}

    /**
     * Waits until enough nodes have confirmed this node's topology. Replaces an earlier request of this kind.
     *
     * @param planned as in {@link MetadataMessage.Await}
     */
    record PassBarrier(ProgressBarrier barrier, Optional<Endpoint> planned, ActorRef<? super SchemaOutcome> replyTo)
            implements MetadataRequest {}

    /** Checks that a majority of the voters is reachable and knows no later entry, catching up first if necessary. */
    record Confirm(ActorRef<? super SchemaOutcome> replyTo) implements MetadataRequest {}

    /** Makes this node the only voter, without a vote. Unsafe: changes that only the lost voters knew are discarded. */
    record Recover(ActorRef<? super SchemaOutcome> replyTo) implements MetadataRequest {}
}
