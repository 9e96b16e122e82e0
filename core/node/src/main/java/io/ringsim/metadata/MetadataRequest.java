package io.ringsim.metadata;

import akka.actor.typed.ActorRef;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.movement.ProgressBarrier;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * A request to a node's metadata log. The reply to every kind of request is a {@link SchemaOutcome}. Success is
 * reported as {@link SchemaOutcome.Changed}, even for the requests that do not change the schema.
 */
public sealed interface MetadataRequest {

    ActorRef<? super SchemaOutcome> replyTo();

    /**
     * Changes the schema. Replies once all live nodes serve the change, or after a timeout.
     *
     * @param from the schema on which the change is based. If the current schema differs, the change is not applied, and
     *     the outcome is {@link SchemaOutcome.Outdated}. If empty, the change applies to any schema
     * @param change computes the new schema from the current one; may be called several times
     */
    record ChangeSchema(Optional<Schema> from, UnaryOperator<Schema> change, ActorRef<? super SchemaOutcome> replyTo)
            implements MetadataRequest {}

    /**
     * Changes the topology. Replies once this node serves the resulting entry. If the change leaves the newest entry as it
     * is, nothing is proposed, and the reply is sent once this node serves that entry.
     *
     * @param change computes the content of the next entry. Its arguments are the newest entry, and a {@link Voter} that
     *     describes this node in case the change gives it a vote. May be called several times
     */
    record ChangeTopology(
            BiFunction<ClusterMetadata, Voter, ClusterMetadata> change, ActorRef<? super SchemaOutcome> replyTo)
            implements MetadataRequest {}

    /**
     * Waits until enough nodes have confirmed that they serve the topology that this node uses. An earlier request of this
     * kind with the same {@code replyTo} is dropped without a reply.
     *
     * @param planned the state that a node is about to take in a topology change, if any. Before a replica confirms, it
     *     sets aside any old data that it has in the ranges that it will gain from that change
     */
    record PassBarrier(ProgressBarrier barrier, Optional<Endpoint> planned, ActorRef<? super SchemaOutcome> replyTo)
            implements MetadataRequest {}

    /** Checks that a majority of the voters is reachable and knows no later entry, catching up first if necessary. */
    record Confirm(ActorRef<? super SchemaOutcome> replyTo) implements MetadataRequest {}

    /** Makes this node the only voter, without a vote. Unsafe: changes that only the lost voters knew are discarded. */
    record Recover(ActorRef<? super SchemaOutcome> replyTo) implements MetadataRequest {}
}
