package io.ringsim.operation.logged;

import akka.actor.typed.Behavior;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Join;
import io.ringsim.operation.Move;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.operation.logged.LoggedChange.Streams;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.step.Steps.Next;
import io.ringsim.operation.topology.RemoveNodeSteps;
import io.ringsim.operation.topology.ReplaceSteps;
import io.ringsim.operation.topology.TopologyOperations;
import io.ringsim.ring.Status;
import io.ringsim.ring.movement.ProgressBarrier;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.spi.Membership.Announce;
import io.ringsim.spi.NodeRecord.Stage;
import java.util.List;
import java.util.Optional;

/** The operations of {@link TopologyProtocol#LOG}. Each validates its request, and runs a {@link LoggedChange}. */
public record LoggedOperations(OperationContext operation, Steps steps) implements TopologyOperations {
    LoggedChange newChange(Request request) {
        return new LoggedChange(operation, steps, request);
    }

    @Override
    public Behavior<Command> bootstrap(Bootstrap request, RingKnowledge knowledge) {
        return new LoggedBootstrap(this, operation, steps, request).begin(knowledge);
    }

    @Override
    public Behavior<Command> join(Join request, RingKnowledge knowledge) {
        // Only founders begin a ring. A seed with an empty disk can complete the discovery, and knows of no ring
        // either.
        return steps.discoverRing(
                knowledge,
                discovered -> discovered.topology().isEmpty()
                        ? steps.refuse(
                                Operation.Cause.UNREACHABLE,
                                "no member of the ring has responded; start a seed, and try again")
                        : confirmNoCollision(discovered, checked -> recordJoin(request, checked)));
    }

    private Behavior<Command> recordJoin(Join request, RingKnowledge knowledge) {
        var tokens = request.tokensIn(knowledge.view());

        // A join is validated like a bootstrap that has no keyspaces to stream.
        var bootstrap = new Bootstrap(request.node(), request.location(), tokens);
        var sources = steps.anyLiveSource(any -> true);
        var plan = bootstrap.movement(knowledge.view().without(request.node()), List.of(), sources);
        if (plan instanceof Refusal refusal) {
            return steps.refuse(refusal);
        }
        var change = newChange(new Join(request.node(), request.location(), tokens));
        Next revalidate = later -> steps.checkForCollision(later, checked -> recordJoin(request, checked));
        Next complete = later -> steps.complete(new Completed(List.of()), Join.DONE);
        return change.joinWithoutStreaming(
                knowledge,
                change.endpointFor(request.location(), new Announce(Status.BOOT, tokens, List.of())),
                change.endpointFor(request.location(), new Announce(Status.NORMAL, tokens, List.of())),
                revalidate,
                complete);
    }

    @Override
    public Behavior<Command> replace(Replace request, RingKnowledge knowledge) {
        var replace = new ReplaceSteps(operation, steps, request);
        var change = newChange(request);
        return change.isStarted(knowledge)
                ? change.resume(knowledge, streams(replace, knowledge))
                : replace.verify(knowledge, verified -> refresh(verified, newest -> startReplace(replace, newest)));
    }

    private Behavior<Command> startReplace(ReplaceSteps replace, RingKnowledge knowledge) {
        var request = replace.request();
        // A node that has lost its disk logs that even if it must wait, so that no other change waits for its data.
        boolean mayWait = !replace.isSameName() && replace.refusal(knowledge).isEmpty();
        var change = newChange(request);
        if (mayWait && change.missingSources(knowledge).isPresent()) {
            return change.awaitingLiveness(
                    knowledge,
                    later -> Optional.of(later)
                            .filter(latest -> replace.refusal(latest).isEmpty())
                            .flatMap(change::missingSources)
                            .map(steps::refuse)
                            .orElseGet(() -> startReplace(replace, later)));
        }
        return replace.takeTokens(knowledge, tokens -> {
            var announcement = replace.isSameName()
                    ? new Announce(Status.HIBERNATE, tokens, List.of())
                    : Announce.replacing(replace.deadNode(), tokens);
            Next revalidate = later -> startReplace(replace, later);
            return change.run(knowledge, request.location(), announcement, streams(replace, knowledge), revalidate);
        });
    }

    private Streams streams(ReplaceSteps replace, RingKnowledge knowledge) {
        return Streams.forJoin(
                steps, replace.tokens(knowledge), "replace " + replace.deadNode(), replace.doneMessage());
    }

    @Override
    public Behavior<Command> decommission(Decommission request, RingKnowledge knowledge) {
        return refresh(knowledge, newest -> startDecommission(request, newest));
    }

    private Behavior<Command> startDecommission(Decommission request, RingKnowledge knowledge) {
        var sources = steps.anyLiveSource(knowledge.alive(operation.node()));
        if (request.movement(knowledge.view(), knowledge.keyspaces(), sources) instanceof Refusal refusal) {
            return steps.refuse(refusal);
        }
        var tokens = operation.record().tokens();
        var streams = new Streams(
                DECOMMISSION_PLAN,
                Stage.COMPLETED,
                tokens,
                DECOMMISSION_STREAMING,
                DECOMMISSION_REMEDY,
                outcome -> steps.completeDecommission(knowledge, outcome));
        var change = newChange(request);
        if (change.isStarted(knowledge)) {
            return change.resume(knowledge, streams);
        }
        var leaving = new Announce(Status.LEAVING, tokens, List.of());
        var location = knowledge.view().location(operation.node());
        return change.run(knowledge, location, leaving, streams, later -> startDecommission(request, later));
    }

    @Override
    public Behavior<Command> move(Move request, RingKnowledge knowledge) {
        return refresh(knowledge, newest -> startMove(request, newest));
    }

    private Behavior<Command> startMove(Move request, RingKnowledge knowledge) {
        // Validate as if all nodes were up: only an invalid move is rejected here, not a source that is down.
        var sources = steps.sourceChoice(operation.settings().consistentRangeMovement(), node -> true);
        if (request.movement(knowledge.view(), knowledge.keyspaces(), sources) instanceof Refusal refusal) {
            return steps.refuse(refusal);
        }
        var tokens = operation.record().tokens();
        var streams = new Streams(
                MOVE_PLAN,
                Stage.COMPLETED,
                tokens,
                MOVE_STREAMING,
                "The node returns to its old token.",
                outcome -> steps.complete(outcome, request.doneMessage()));
        var moving = new Announce(Status.MOVING, tokens, List.of(request.token()));
        var location = knowledge.view().location(operation.node());
        return newChange(request).run(knowledge, location, moving, streams, later -> startMove(request, later));
    }

    @Override
    public RemoveNodeSteps.Protocol removal(RemoveNodeSteps removal, RemoveNode request) {
        return new LoggedRemoval(removal, newChange(request), steps, operation.node(), request);
    }

    @Override
    public Behavior<Command> evict(Request request, RingKnowledge knowledge, Next revalidate, Next next) {
        return newChange(request).removeWithoutStreaming(knowledge, revalidate, next);
    }

    /** Rejects the operation unless a majority of the voters responds. */
    @Override
    public Behavior<Command> refresh(RingKnowledge knowledge, Next next) {
        return steps.askMetadata(
                MetadataRequest.Confirm::new,
                knowledge,
                (later, outcome) ->
                        outcome instanceof SchemaOutcome.Failure failure ? steps.refuse(failure) : next.apply(later));
    }

    @Override
    public Behavior<Command> confirmView(RingKnowledge knowledge, Next next) {
        return refresh(knowledge, next);
    }

    /** Like {@link Steps#checkForCollision}, on a view that a majority has confirmed. */
    Behavior<Command> confirmNoCollision(RingKnowledge knowledge, Next next) {
        // If no majority responds, a name collision is reported in preference, because the lost member of the same name
        // may be the voter that is missing.
        return steps.askMetadata(
                MetadataRequest.Confirm::new,
                knowledge,
                (later, outcome) -> steps.checkForCollision(
                        later,
                        checked -> outcome instanceof SchemaOutcome.Failure failure
                                ? steps.refuse(failure)
                                : next.apply(checked)));
    }

    /**
     * Waits until this node and the live replicas of its ranges have the same topology. Otherwise a write that a
     * coordinator planned before a change of replication could reach neither the new replicas nor the data streamed to them.
     */
    @Override
    public Behavior<Command> awaitReplicas(RingKnowledge knowledge, Next next, Steps.OnFailure onFailure) {
        if (knowledge.topology().isEmpty()) {
            return next.apply(knowledge);
        }
        var barrier = ProgressBarrier.ofLiveReplicas(
                List.of(operation.node()), List.of(knowledge.view().ring()), knowledge.keyspaces());
        return steps.awaitBarrier(barrier, Optional.empty(), knowledge, next, onFailure);
    }
}
