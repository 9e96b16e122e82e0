package io.ringsim.operation.topology;

import akka.actor.typed.Behavior;
import io.ringsim.data.Amounts;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Replace;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.step.Steps.Next;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.MovementWarning;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.spi.Membership.Announce;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The steps of a node replacement that do not depend on the protocol, from Cassandra's {@code StorageService.joinTokenRing}.
 * <ol>
 *   <li>Learn the ring state, and check that the replaced node is a member.
 *   <li>Wait for ring information and schema agreement.
 *   <li>Sleep for the replace delay, unless the replaced node has announced its shutdown, and reject the request if the replaced node is alive.
 * </ol>
 *
 * <p>A replacement with the same name (the node lost its data directory) is indistinguishable from the dead node. It
 * announces HIBERNATE and skips the last step. After these steps, {@code GossipedReplace} or {@code LoggedChange} streams the data.
 */
public record ReplaceSteps(OperationContext operation, Steps steps, Replace request) {
    public NodeId deadNode() {
        return request.replaced();
    }

    public boolean isSameName() {
        return deadNode().equals(operation.node());
    }

    /** Runs the steps, and continues if the replacement may begin. */
    public Behavior<Command> verify(RingKnowledge knowledge, Next next) {
        return steps.discoverRing(
                knowledge,
                discovered -> isSameName() ? hibernate(discovered, next) : checkForCollision(discovered, next));
    }

    /**
     * Validates a replacement with the same name, and announces HIBERNATE. The announcement supersedes the dead node's gossip state
     * with that of this node, which has no data yet.
     */
    private Behavior<Command> hibernate(RingKnowledge knowledge, Next next) {
        if (steps.hasJoined(knowledge)) {
            // An earlier attempt has already made this node a member, so the collision check completes the operation.
            return steps.checkForCollision(knowledge, next);
        }
        // Hosts send the metadata only to a node name that they have marked down. Missing metadata therefore suggests
        // that another node of this name is up, unless this node has no live peer to ask, as during gossip's shadow
        // round.
        boolean lacksMetadata = operation.settings().topologyProtocol() == TopologyProtocol.LOG
                && knowledge.topology().isEmpty();
        boolean hasLivePeer = !knowledge.up().isEmpty();
        boolean isMember = knowledge.view().ring().isMember(deadNode());
        if (lacksMetadata && hasLivePeer && isMember) {
            return steps.refuse(
                    Operation.Cause.METADATA_REJECTED,
                    "Cannot replace " + deadNode()
                            + " yet: no member has sent the ring's metadata. If another node of this name is up, stop it first");
        }
        var refusal = refusal(knowledge);
        if (refusal.isPresent()) {
            return steps.refuse(refusal.get());
        }
        var tokens = tokens(knowledge);
        steps.persistJoining(tokens);
        operation.actors().membership().tell(new Announce(Status.HIBERNATE, tokens, List.of()));
        return steps.awaitRing(knowledge, next);
    }

    private Behavior<Command> checkForCollision(RingKnowledge knowledge, Next next) {
        return steps.checkForCollision(
                knowledge, later -> steps.awaitRing(later, settled -> verifyDead(settled, next)));
    }

    private Behavior<Command> verifyDead(RingKnowledge knowledge, Next next) {
        if (!knowledge.view().ring().isMember(deadNode())) {
            return steps.refuse(Operation.Cause.NOT_A_MEMBER, notAMemberMessage());
        }
        if (knowledge.endingOf(deadNode()).isPresent()) {
            return next.apply(knowledge);
        }
        var delay = operation.settings().replaceDelay();
        steps.report(
                "JOINING: sleeping " + Amounts.duration(delay) + " to ensure that " + deadNode() + " is not alive");
        return steps.sleep(delay, knowledge, next);
    }

    /** Persists the dead node's tokens and continues with them, unless the request is invalid. */
    public Behavior<Command> takeTokens(RingKnowledge knowledge, Function<List<Token>, Behavior<Command>> next) {
        var refusal = refusal(knowledge);
        if (refusal.isPresent()) {
            return steps.refuse(refusal.get());
        }
        var tokens = tokens(knowledge);
        displacementWarning(knowledge).map(MovementWarning.Other::new).ifPresent(steps::report);
        steps.report(replacingMessage(tokens));
        steps.persistJoining(tokens);
        return next.apply(tokens);
    }

    /**
     * Returns the reason to reject the replacement, if any. Only an invalid request is rejected here, not a source that
     * is down.
     */
    public Optional<Refusal> refusal(RingKnowledge knowledge) {
        if (isSameName()) {
            if (!knowledge.view().ring().isMember(deadNode())) {
                return Optional.of(new Refusal(Refusal.Kind.NOT_A_MEMBER, notAMemberMessage()));
            }
            var warning = displacementWarning(knowledge);
            return operation.settings().rules().has(Improvement.REPLACEMENT_KEEPS_REPLICAS)
                    ? warning.map(Refusal::invalid)
                    : Optional.empty();
        }
        var rival = knowledge.view().replacing().entrySet().stream()
                .filter(other ->
                        other.getValue().equals(deadNode()) && !other.getKey().equals(operation.node()))
                .findFirst();
        if (rival.isPresent()) {
            return Optional.of(new Refusal(
                    Refusal.Kind.CONCURRENT_CHANGE, rival.get().getKey() + " is already replacing " + deadNode()));
        }
        // Logged changes are safe beside each other, and a pending one may be waiting for this replacement.
        boolean isLogged = operation.settings().topologyProtocol() == TopologyProtocol.LOG;
        boolean strict = operation.settings().consistentRangeMovement() && !isLogged;
        var plan = movement(
                knowledge,
                strict,
                node -> !node.equals(deadNode()) || knowledge.up().contains(deadNode()));
        boolean reportsLostRanges = isLogged && operation.settings().quorumSources();
        return plan instanceof Refusal refusal && !(reportsLostRanges && refusal.kind() == Refusal.Kind.NO_SOURCE)
                ? Optional.of(refusal)
                : Optional.empty();
    }

    /**
     * Plans the transfers. With consistent range movement, the plan is rejected if another ring change is in progress.
     */
    public MovementPlan movement(RingKnowledge knowledge, boolean strict, Predicate<NodeId> alive) {
        return request.movement(knowledge.view(), knowledge.keyspaces(), steps.sourceChoice(strict, alive));
    }

    /** Returns a warning if the location of the replacement would change the placement of replicas. */
    private Optional<String> displacementWarning(RingKnowledge knowledge) {
        return RangeMovement.displacement(
                knowledge.view().ring(), knowledge.keyspaces(), deadNode(), request.location());
    }

    public List<Token> tokens(RingKnowledge knowledge) {
        return knowledge.view().ring().tokensOf(deadNode());
    }

    public static String replacingMessage(List<Token> tokens) {
        return "JOINING: Replacing a node with token(s): " + tokens;
    }

    private String notAMemberMessage() {
        return "Cannot replace " + deadNode() + " because it is not a member of the ring";
    }

    public String doneMessage() {
        return "NORMAL: replacement of " + deadNode() + " completed";
    }
}
