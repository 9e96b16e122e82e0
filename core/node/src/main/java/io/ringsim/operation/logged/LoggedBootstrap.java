package io.ringsim.operation.logged;

import akka.actor.typed.Behavior;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.DistinctTokens;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.step.Steps.Next;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.spi.Membership.Announce;
import java.util.List;
import java.util.Optional;

/**
 * The steps of a bootstrap in the metadata log. Steps 5 to 8 are those of every {@link LoggedChange}.
 * <ol>
 *   <li>Learn the ring state, and wait for a live peer and for schema agreement.
 *   <li>Have a majority of the voters confirm that no member has this node's name.
 *   <li>Choose tokens, if the request has none.
 *   <li>Reject the request if a token is taken or, with consistent range movement, other nodes are changing their
 *       ranges.
 *   <li>Record BOOT in the log, and wait until enough replicas know it. Writes now also need the new replicas.
 *   <li>Stream each range from the replica that loses it.
 *   <li>Switch the reads, so that they also need the new replicas, and wait until enough replicas know that.
 *   <li>Record the node as NORMAL.
 * </ol>
 *
 * <p>If a stream session fails, the node stays JOINING, and another bootstrap resumes the change. A restart aborts the
 * change.
 */
record LoggedBootstrap(LoggedOperations log, OperationContext operation, Steps steps, Bootstrap request) {
    /** Starts at the first step, or resumes the change if this process has started it. */
    Behavior<Command> begin(RingKnowledge knowledge) {
        if (log.newChange(request).isStarted(knowledge)) {
            var tokens =
                    knowledge.placementOf(request.node()).orElseThrow().state().tokens();
            return log.newChange(request.withTokens(tokens)).resume(knowledge, streams(tokens));
        }
        Next confirm = later -> log.confirmNoCollision(later, current -> start(current, later.view()));
        return steps.discoverRing(
                knowledge,
                discovered -> steps.checkForCollision(discovered, checked -> steps.awaitRing(checked, confirm)));
    }

    /**
     * Chooses the tokens, validates them, and starts the change.
     *
     * @param initialView the ring when the operation began; changes that have started since do not reject the bootstrap
     */
    private Behavior<Command> start(RingKnowledge knowledge, RingView initialView) {
        var tokens = chooseTokens(knowledge);
        if (tokens.isEmpty()) {
            return steps.refuseAsInvalid(Bootstrap.TOKENS_REQUIRED);
        }
        var requestWithTokens = request.withTokens(tokens);
        boolean isBlockedByOtherChange = operation.settings().consistentRangeMovement()
                && hasChangeOfOtherNode(initialView)
                && hasChangeOfOtherNode(knowledge.view());
        var sources = steps.sourceChoice(isBlockedByOtherChange, node -> true);
        var change = log.newChange(requestWithTokens);
        // The first plan validates the request against the pending changes of other nodes. The second plan validates
        // the transfers, which ignore those changes. Both assume that all nodes are up.
        var plan = requestWithTokens.movement(knowledge.view().without(request.node()), knowledge.keyspaces(), sources);
        var refusal = plan instanceof Refusal invalid
                ? Optional.of(invalid)
                : change.planner().refusal(knowledge);
        if (refusal.isPresent()) {
            return isBlockedByOtherChange
                    ? steps.refuse(Operation.Cause.RANGES_MOVING, refusal.get().reason())
                    : steps.refuse(refusal.get());
        }
        steps.persistJoining(tokens);
        var boot = new Announce(Status.BOOT, tokens, List.of());
        Next revalidate = later -> steps.checkForCollision(later, checked -> start(checked, initialView));
        return change.run(knowledge, request.location(), boot, streams(tokens), revalidate);
    }

    private boolean hasChangeOfOtherNode(RingView view) {
        return view.futureRings().keySet().stream().anyMatch(other -> !other.equals(request.node()));
    }

    /** Returns the tokens of an earlier attempt if they are still free, and otherwise the requested or newly allocated tokens. */
    private List<Token> chooseTokens(RingKnowledge knowledge) {
        var savedTokens = operation.record().tokens();
        if (!savedTokens.isEmpty() && savedTokens.stream().noneMatch(token -> isTaken(token, knowledge.view()))) {
            return savedTokens;
        }
        if (request.tokens().isEmpty() && request.allocation().isPresent()) {
            return DistinctTokens.allocate(request.allocation().get(), request, knowledge, operation.settings());
        }
        return request.tokens();
    }

    /** Returns whether the token is in the ring, or will be after the pending change of another node. */
    private boolean isTaken(Token token, RingView view) {
        for (var futureRing : view.futureRings().entrySet()) {
            if (!futureRing.getKey().equals(request.node())
                    && futureRing.getValue().holder(token) != null) {
                return true;
            }
        }
        return view.ring().holder(token) != null;
    }

    private LoggedChange.Streams streams(List<Token> tokens) {
        return LoggedChange.Streams.forJoin(steps, tokens, "bootstrap it", Bootstrap.DONE);
    }
}
