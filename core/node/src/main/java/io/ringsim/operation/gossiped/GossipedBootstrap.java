package io.ringsim.operation.gossiped;

import akka.actor.typed.Behavior;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.OperationSettings;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.spi.Membership.Announce;
import java.util.List;
import java.util.function.Predicate;

/**
 * The steps of Cassandra's {@code StorageService.joinTokenRing}.
 * <ol>
 *   <li>Learn the ring state, and reject the request if a member with this name already exists.
 *   <li>Wait for gossip to settle, and for schema agreement. Choose tokens, if the request has none.
 *   <li>Reject the request if a token is taken or, with consistent range movement, other nodes are changing their
 *       ranges.
 *   <li>Announce BOOT with the tokens.
 *   <li>Sleep for the ring delay, so that every coordinator knows the pending ranges before any data moves.
 *   <li>Stream each range from the replica that loses it.
 *   <li>Announce NORMAL.
 * </ol>
 *
 * <p>If a stream session fails, the node stays JOINING with its tokens announced. Another bootstrap then streams only
 * the missing ranges, if the {@link OperationSettings} allow that.
 */
record GossipedBootstrap(GossipedOperations gossip, OperationContext operation, Steps steps, Bootstrap request) {

    /** Starts at the first step, or at the streaming step if the node is already JOINING. */
    Behavior<Command> begin(RingKnowledge knowledge) {
        return operation.isJoining()
                ? gossip.resumeJoin(() -> stream(knowledge))
                : steps.discoverRing(knowledge, this::checkForCollision);
    }

    /** Checks for a member of the same name both before and after the wait for ring information, then obtains the tokens. */
    private Behavior<Command> checkForCollision(RingKnowledge knowledge) {
        Steps.Next obtainTokens = request.tokens().isEmpty() ? this::chooseTokens : this::announce;
        Steps.Next checkAgain = settled -> steps.checkForCollision(settled, obtainTokens);
        return steps.checkForCollision(knowledge, later -> steps.awaitRing(later, checkAgain));
    }

    private Behavior<Command> chooseTokens(RingKnowledge knowledge) {
        if (request.allocation().isEmpty()) {
            return new TokenByLoad(
                            operation,
                            steps,
                            (later, token) -> withTokens(List.of(token)).announce(later))
                    .awaitLoads(knowledge);
        }
        // Cassandra looks for concurrent changes only once, so it misses those that begin while it allocates.
        var sources = steps.sourceChoice(operation.settings().consistentRangeMovement(), node -> true);
        var refusal = RangeMovement.refusalOfConcurrentJoin(knowledge.view(), request.node(), sources);
        if (refusal.isPresent()) {
            return steps.refuse(refusal.get());
        }
        return gossip.allocate(
                request.allocation().get(),
                request.location(),
                knowledge,
                (later, tokens) -> withTokens(tokens).announce(later, /* isStrict= */ false));
    }

    private GossipedBootstrap withTokens(List<Token> tokens) {
        return new GossipedBootstrap(gossip, operation, steps, request.withTokens(tokens));
    }

    private Behavior<Command> announce(RingKnowledge knowledge) {
        return announce(knowledge, operation.settings().consistentRangeMovement());
    }

    private Behavior<Command> announce(RingKnowledge knowledge, boolean isStrict) {
        // Validate as if all nodes were up: only an invalid request is rejected here, not a source that is down.
        if (request.movement(knowledge.view(), knowledge.keyspaces(), steps.sourceChoice(isStrict, node -> true))
                instanceof Refusal refusal) {
            return steps.refuse(refusal);
        }
        steps.persistJoining(request.tokens());
        operation.actors().membership().tell(new Announce(Status.BOOT, request.tokens(), List.of()));
        return gossip.awaitPendingRanges(knowledge, this::stream);
    }

    private Behavior<Command> stream(RingKnowledge knowledge) {
        return steps.awaitSchema(knowledge, this::fetch);
    }

    private Behavior<Command> fetch(RingKnowledge knowledge) {
        return gossip.fetch(
                request,
                knowledge,
                movement(knowledge, peer -> knowledge.up().contains(peer)),
                request.tokens(),
                "bootstrap it",
                Bootstrap.DONE);
    }

    private MovementPlan movement(RingKnowledge knowledge, Predicate<NodeId> alive) {
        var sources = steps.sourceChoice(operation.settings().consistentRangeMovement(), alive);
        return request.movement(knowledge.view(), knowledge.keyspaces(), sources);
    }
}
