package io.ringsim.operation;

import akka.actor.typed.Behavior;
import io.ringsim.data.Amounts;
import io.ringsim.operation.Operation.Command;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.QuorumSources;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.spi.Membership.Announce;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The steps of Cassandra's {@code StorageService.joinTokenRing} for a node replacement.
 *
 * <p>A replacement with a different name announces BOOT_REPLACE, so that it receives the writes for the dead node's
 * ranges while it streams. A replacement with the same name (the node lost its data directory) is indistinguishable
 * from the dead node. It announces {@code hibernate}, counts as down and receives no writes until it finishes, so hints
 * or repair must deliver those writes.
 * <ol>
 *   <li>Learn the ring state, and check that the replaced node is a member.
 *   <li>Wait for ring information and schema agreement.
 *   <li>Sleep for the replace delay, and reject the request if the replaced node is alive.
 *   <li>Announce the replacement and sleep for the ring delay.
 *   <li>Stream each range from the closest live replica, or from several (see {@link QuorumSources}).
 *   <li>Announce NORMAL, upon which all nodes forget the dead node.
 * </ol>
 *
 * <p>If a stream session fails, the node stays JOINING. Another replace then streams only the missing ranges, if
 * the {@link OperationSettings} allow that.
 *
 * <p>If the metadata log holds the topology, a {@link LoggedChange} replaces the last three steps.
 */
final class ReplaceSteps {
    private final OperationContext operation;
    private final Steps steps;
    private final Replace request;
    private final NodeId dead;
    private final LoggedChange change;

    private ReplaceSteps(OperationContext operation, Steps steps, Replace request) {
        this.operation = operation;
        this.steps = steps;
        this.request = request;
        this.dead = request.replaced();
        this.change = new LoggedChange(operation, steps, request);
    }

    /** Starts at the first step, or at the streaming step if the node is already JOINING. */
    static Behavior<Command> create(OperationContext operation, Replace request, RingKnowledge now) {
        return Steps.begin(operation, steps -> {
            var replace = new ReplaceSteps(operation, steps, request);
            if (replace.change.isStarted(now)) {
                return replace.change.resume(now, replace.streams(now));
            }
            if (operation.isJoining() && !operation.settings().isTopologyLogged()) {
                return steps.resumeJoin(() -> replace.resume(now));
            }
            return steps.discoverRing(now, replace.isSameName() ? replace::hibernate : replace::checkForCollision);
        });
    }

    private boolean isSameName() {
        return dead.equals(operation.node());
    }

    private Behavior<Command> resume(RingKnowledge now) {
        boolean isSameReplacement = isSameName()
                ? now.view().ring().isMember(dead)
                : dead.equals(now.view().replacing().get(operation.node()));
        return isSameReplacement
                ? stream(now)
                : steps.refused(operation.node() + " is already joining, but not as a replacement for " + dead);
    }

    /**
     * Starts a same-name replacement. Announcing hibernate supersedes the dead node's gossip state with that of this
     * node, which has no data yet.
     */
    private Behavior<Command> hibernate(RingKnowledge now) {
        if (steps.hasJoined(now)) {
            return steps.checkForCollision(now, this::hibernate);
        }
        if (!now.view().ring().isMember(dead)) {
            return steps.refused(notAMemberMessage());
        }
        var tokens = tokens(now);
        steps.persistJoining(tokens);
        operation.membership().tell(new Announce(Status.HIBERNATE, tokens, List.of()));
        return steps.awaitRing(
                now,
                operation.settings().isTopologyLogged()
                        ? known -> steps.requireMajority(known, this::announce)
                        : this::sleepBeforeStreaming);
    }

    private LoggedChange.Streams streams(RingKnowledge now) {
        return steps.joining(tokens(now), "replace " + dead, "NORMAL: replacement of " + dead + " completed");
    }

    private Behavior<Command> sleepBeforeStreaming(RingKnowledge now) {
        var delay = operation.settings().ringDelay();
        steps.report("JOINING: sleeping " + Amounts.duration(delay) + " before streaming");
        return steps.sleep(delay, now, this::streamToHibernating);
    }

    private Behavior<Command> streamToHibernating(RingKnowledge now) {
        steps.report(replacing(tokens(now)));
        return stream(now);
    }

    private Behavior<Command> checkForCollision(RingKnowledge now) {
        return steps.checkForCollision(now, free -> steps.awaitRing(free, this::verifyDead));
    }

    private Behavior<Command> verifyDead(RingKnowledge now) {
        if (!now.view().ring().isMember(dead)) {
            return steps.refused(notAMemberMessage());
        }
        var delay = operation.settings().replaceDelay();
        steps.report("JOINING: sleeping " + Amounts.duration(delay) + " to ensure that " + dead + " is not alive");
        return steps.sleep(delay, now, later -> steps.requireMajority(later, this::announce));
    }

    private Behavior<Command> announce(RingKnowledge now) {
        var refusal = refusal(now);
        if (refusal.isPresent()) {
            return steps.refused(refusal.get());
        }
        var tokens = tokens(now);
        steps.report(replacing(tokens));
        steps.persistJoining(tokens);
        if (now.topology().isPresent()) {
            var own =
                    isSameName() ? new Announce(Status.HIBERNATE, tokens, List.of()) : Announce.replacing(dead, tokens);
            return change.start(
                    now,
                    change.state(request.location(), own),
                    this::announce,
                    started -> change.run(started, streams(now)));
        }
        operation.membership().tell(Announce.replacing(dead, tokens));
        return steps.awaitPendingRanges(now, this::stream);
    }

    /**
     * Returns the reason to reject the replacement, if any. Only an invalid request is rejected here, not a source that
     * is down.
     */
    private Optional<String> refusal(RingKnowledge now) {
        if (isSameName()) {
            return now.view().ring().isMember(dead) ? Optional.empty() : Optional.of(notAMemberMessage());
        }
        var others = now.view().replacing().entrySet().stream()
                .filter(other ->
                        other.getValue().equals(dead) && !other.getKey().equals(operation.node()))
                .findFirst();
        if (others.isPresent()) {
            return Optional.of(others.get().getKey() + " is already replacing " + dead);
        }
        boolean strict = operation.settings().consistentRangeMovement();
        var plan = movement(now, strict, node -> !node.equals(dead) || now.up().contains(dead));
        return plan instanceof Refusal refusal ? Optional.of(refusal.reason()) : Optional.empty();
    }

    private Behavior<Command> stream(RingKnowledge now) {
        return steps.awaitSchema(now, this::fetch);
    }

    private Behavior<Command> fetch(RingKnowledge now) {
        Predicate<NodeId> alive = peer -> now.up().contains(peer);
        var plan = movement(now, false, alive);
        if (operation.settings().quorumSources()) {
            plan = new QuorumSources(now.view().ring(), now.keyspaces(), dead, alive).addTo(plan);
        }
        return steps.fetch(
                request, now, plan, tokens(now), "replace " + dead, "NORMAL: replacement of " + dead + " completed");
    }

    /**
     * Plans the transfers. With consistent range movement, the plan is rejected if another ring change is in progress.
     */
    private MovementPlan movement(RingKnowledge now, boolean strict, Predicate<NodeId> alive) {
        return request.movement(now.view(), now.keyspaces(), steps.sources(strict, alive));
    }

    private List<Token> tokens(RingKnowledge now) {
        return now.view().ring().tokensOf(dead);
    }

    private static String replacing(List<Token> tokens) {
        return "JOINING: Replacing a node with token(s): " + tokens;
    }

    private String notAMemberMessage() {
        return "Cannot replace " + dead + " because it is not a member of the ring";
    }
}
