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
 * announces {@code hibernate} instead of the last step. {@code GossipedReplace} or a {@code LoggedChange} continues.
 */
public record ReplaceSteps(OperationContext operation, Steps steps, Replace request) {
    public NodeId dead() {
        return request.replaced();
    }

    public boolean isSameName() {
        return dead().equals(operation.node());
    }

    /** Runs the steps, and continues if the replacement may begin. */
    public Behavior<Command> verify(RingKnowledge knowledge, Next next) {
        return steps.discoverRing(
                knowledge,
                discovered -> isSameName() ? hibernate(discovered, next) : checkForCollision(discovered, next));
    }

    /** Announcing hibernate supersedes the dead node's gossip state with that of this node, which has no data yet. */
    private Behavior<Command> hibernate(RingKnowledge knowledge, Next next) {
        if (steps.hasJoined(knowledge)) {
            return steps.checkForCollision(knowledge, next);
        }
        // Hosts send the metadata only to a name that they have marked down.
        // In gossip's shadow round, this node has no live peer to ask.
        boolean lacksMetadata = operation.settings().topologyProtocol() == TopologyProtocol.LOG
                && knowledge.topology().isEmpty();
        if (lacksMetadata
                && !knowledge.up().isEmpty()
                && knowledge.view().ring().isMember(dead())) {
            return steps.refused(
                    Operation.Cause.METADATA_REJECTED,
                    "Cannot replace " + dead()
                            + " yet: no member has sent the ring's metadata. If another node of this name is up, stop it first");
        }
        var refusal = refusal(knowledge);
        if (refusal.isPresent()) {
            return steps.refused(refusal.get());
        }
        var tokens = tokens(knowledge);
        steps.persistJoining(tokens);
        operation.membership().tell(new Announce(Status.HIBERNATE, tokens, List.of()));
        return steps.awaitRing(knowledge, next);
    }

    private Behavior<Command> checkForCollision(RingKnowledge knowledge, Next next) {
        return steps.checkForCollision(knowledge, free -> steps.awaitRing(free, later -> verifyDead(later, next)));
    }

    private Behavior<Command> verifyDead(RingKnowledge knowledge, Next next) {
        if (!knowledge.view().ring().isMember(dead())) {
            return steps.refused(Operation.Cause.NOT_A_MEMBER, notAMemberMessage());
        }
        if (knowledge.endingOf(dead()).isPresent()) {
            return next.apply(knowledge);
        }
        var delay = operation.settings().replaceDelay();
        steps.report("JOINING: sleeping " + Amounts.duration(delay) + " to ensure that " + dead() + " is not alive");
        return steps.sleep(delay, knowledge, next);
    }

    /** Persists the dead node's tokens and continues with them, unless the request is invalid. */
    public Behavior<Command> takeTokens(RingKnowledge knowledge, Function<List<Token>, Behavior<Command>> next) {
        var refusal = refusal(knowledge);
        if (refusal.isPresent()) {
            return steps.refused(refusal.get());
        }
        var tokens = tokens(knowledge);
        displacement(knowledge).map(MovementWarning.Other::new).ifPresent(steps::report);
        steps.report(replacing(tokens));
        steps.persistJoining(tokens);
        return next.apply(tokens);
    }

    /**
     * Returns the reason to reject the replacement, if any. Only an invalid request is rejected here, not a source that
     * is down.
     */
    private Optional<Refusal> refusal(RingKnowledge knowledge) {
        if (isSameName()) {
            return knowledge.view().ring().isMember(dead())
                    ? displacement(knowledge)
                            .filter(any -> operation.settings().rules().has(Improvement.REPLACEMENT_KEEPS_REPLICAS))
                            .map(Refusal::invalid)
                    : Optional.of(new Refusal(Refusal.Kind.NOT_A_MEMBER, notAMemberMessage()));
        }
        var others = knowledge.view().replacing().entrySet().stream()
                .filter(other ->
                        other.getValue().equals(dead()) && !other.getKey().equals(operation.node()))
                .findFirst();
        if (others.isPresent()) {
            return Optional.of(new Refusal(
                    Refusal.Kind.CONCURRENT_CHANGE, others.get().getKey() + " is already replacing " + dead()));
        }
        boolean strict = operation.settings().consistentRangeMovement();
        var plan = movement(
                knowledge,
                strict,
                node -> !node.equals(dead()) || knowledge.up().contains(dead()));
        return plan instanceof Refusal refusal ? Optional.of(refusal) : Optional.empty();
    }

    /**
     * Plans the transfers. With consistent range movement, the plan is rejected if another ring change is in progress.
     */
    public MovementPlan movement(RingKnowledge knowledge, boolean strict, Predicate<NodeId> alive) {
        return request.movement(knowledge.view(), knowledge.keyspaces(), steps.sources(strict, alive));
    }

    private Optional<String> displacement(RingKnowledge knowledge) {
        return RangeMovement.displacement(knowledge.view().ring(), knowledge.keyspaces(), dead(), request.location());
    }

    public List<Token> tokens(RingKnowledge knowledge) {
        return knowledge.view().ring().tokensOf(dead());
    }

    public static String replacing(List<Token> tokens) {
        return "JOINING: Replacing a node with token(s): " + tokens;
    }

    private String notAMemberMessage() {
        return "Cannot replace " + dead() + " because it is not a member of the ring";
    }

    public String doneMessage() {
        return "NORMAL: replacement of " + dead() + " completed";
    }
}
