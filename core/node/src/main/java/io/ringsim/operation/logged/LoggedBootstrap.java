package io.ringsim.operation.logged;

import akka.actor.typed.Behavior;
import io.ringsim.operation.Bootstrap;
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

/**
 * A bootstrap in the metadata log. It learns the ring, has a majority confirm that its name is free, chooses its tokens, and
 * runs a {@link LoggedChange}.
 */
record LoggedBootstrap(LoggedOperations log, OperationContext operation, Steps steps, Bootstrap request) {
    /** Starts at the first step, or resumes the change if this process has started it. */
    Behavior<Command> begin(RingKnowledge knowledge) {
        if (log.change(request).isStarted(knowledge)) {
            var tokens =
                    knowledge.placementOf(request.node()).orElseThrow().state().tokens();
            return log.change(request.with(tokens)).resume(knowledge, streams(tokens));
        }
        Next confirm = later -> log.confirmNoCollision(later, current -> start(current, later.view()));
        return steps.discoverRing(
                knowledge, discovered -> steps.checkForCollision(discovered, free -> steps.awaitRing(free, confirm)));
    }

    /**
     * Chooses the tokens, validates them, and starts the change.
     *
     * @param initialView the ring when the operation began; changes that have started since do not reject the bootstrap
     */
    private Behavior<Command> start(RingKnowledge knowledge, RingView initialView) {
        var tokens = chooseTokens(knowledge.view());
        if (tokens.isEmpty()) {
            return steps.invalid(Bootstrap.TOKENS_REQUIRED);
        }
        var chosen = request.with(tokens);
        boolean mustWait = operation.settings().consistentRangeMovement()
                && isChanging(initialView)
                && isChanging(knowledge.view());
        var sources = steps.sources(mustWait, node -> true);
        var change = log.change(chosen);
        for (var plan : List.of(
                chosen.movement(knowledge.view().without(request.node()), knowledge.keyspaces(), sources),
                change.planner().plan(knowledge, node -> true))) {
            if (plan instanceof Refusal refusal) {
                return mustWait
                        ? steps.refused(Operation.Cause.RANGES_MOVING, refusal.reason())
                        : steps.refused(refusal);
            }
        }
        steps.persistJoining(tokens);
        var boot = new Announce(Status.BOOT, tokens, List.of());
        Next revalidate = later -> steps.checkForCollision(later, free -> start(free, initialView));
        return change.run(knowledge, request.location(), boot, streams(tokens), revalidate);
    }

    private boolean isChanging(RingView view) {
        return view.futureRings().keySet().stream().anyMatch(other -> !other.equals(request.node()));
    }

    /** Keeps the tokens of an earlier attempt, unless another node has them now. */
    private List<Token> chooseTokens(RingView view) {
        var saved = operation.record().tokens();
        boolean areTaken = saved.stream()
                .anyMatch(token -> view.futureRings().entrySet().stream()
                                .anyMatch(other -> !other.getKey().equals(request.node())
                                        && other.getValue().holder(token) != null)
                        || view.ring().holder(token) != null);
        if (!saved.isEmpty() && !areTaken) {
            return saved;
        }
        return request.allocation()
                .filter(any -> request.tokens().isEmpty())
                .map(choice -> choice.allocate(view, request.node(), request.location()))
                .orElse(request.tokens());
    }

    private LoggedChange.Streams streams(List<Token> tokens) {
        return LoggedChange.Streams.joining(steps, tokens, "bootstrap it", Bootstrap.DONE);
    }
}
