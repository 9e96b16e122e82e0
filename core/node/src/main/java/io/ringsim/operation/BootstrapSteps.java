package io.ringsim.operation;

import akka.actor.typed.Behavior;
import io.ringsim.data.Amounts;
import io.ringsim.operation.Operation.Command;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.spi.Membership.Announce;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The steps of Cassandra's {@code StorageService.joinTokenRing}.
 * <ol>
 *   <li>Learn the ring state, and reject the request if a member with this name already exists.
 *   <li>Wait for ring information and schema agreement. Choose tokens, if the request has none.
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
 *
 * <p>If the metadata log holds the topology, a {@link LoggedChange} replaces the last four steps.
 */
final class BootstrapSteps {
    private static final String TOKENS_REQUIRED =
            "bootstrap requires tokens: only Cassandra 0.6 chooses a token by load";

    private final OperationContext operation;
    private final Steps steps;
    private final Bootstrap request;

    private BootstrapSteps(OperationContext operation, Steps steps, Bootstrap request) {
        this.operation = operation;
        this.steps = steps;
        this.request = request;
    }

    /** Starts at the first step, or at the streaming step if the node is already JOINING. */
    static Behavior<Command> create(OperationContext operation, Bootstrap request, RingKnowledge now) {
        return Steps.begin(operation, steps -> {
            var bootstrap = new BootstrapSteps(operation, steps, request);
            if (operation.settings().isTopologyLogged()) {
                return bootstrap.logged(now);
            }
            return operation.isJoining()
                    ? steps.resumeJoin(() -> bootstrap.stream(now))
                    : steps.discoverRing(now, bootstrap::checkForCollision);
        });
    }

    private Behavior<Command> logged(RingKnowledge now) {
        var change = new LoggedChange(operation, steps, request);
        if (change.isStarted(now)) {
            var resumed = with(now.topology()
                    .orElseThrow()
                    .placementOf(request.node())
                    .orElseThrow()
                    .state()
                    .tokens());
            return new LoggedChange(operation, steps, resumed.request).resume(now, resumed.streams());
        }
        return steps.discoverRing(
                now,
                discovered -> steps.checkForCollision(
                        discovered,
                        free -> steps.awaitRing(
                                free,
                                known -> steps.confirmNoCollision(known, current -> start(current, known.view())))));
    }

    /**
     * Chooses the tokens and records the start. The tokens of an earlier attempt are kept, unless another node has them now.
     *
     * @param found the ring when the operation began; changes that have started since do not reject the bootstrap
     */
    private Behavior<Command> start(RingKnowledge now, RingView found) {
        return steps.checkForCollision(now, free -> {
            var chosen = with(chooseTokens(now.view()));
            if (chosen.request.tokens().isEmpty()) {
                return steps.refused(TOKENS_REQUIRED);
            }
            boolean wasChanging = Stream.of(found, now.view())
                    .allMatch(view ->
                            view.futureRings().keySet().stream().anyMatch(other -> !other.equals(request.node())));
            boolean mustWait = operation.settings().consistentRangeMovement() && wasChanging;
            var sources = steps.sources(mustWait, node -> true);
            var change = new LoggedChange(operation, steps, chosen.request);
            for (var plan : List.of(
                    chosen.request.movement(now.view().without(request.node()), now.keyspaces(), sources),
                    change.plan(now, node -> true))) {
                if (plan instanceof Refusal refusal) {
                    var cause = mustWait ? Operation.Cause.RANGES_MOVING : Operation.Cause.OTHER;
                    return steps.ended(new Operation.Refused(cause, refusal.reason()));
                }
            }
            steps.persistJoining(chosen.request.tokens());
            var state = change.state(request.location(), new Announce(Status.BOOT, chosen.request.tokens(), List.of()));
            return change.start(
                    now, state, later -> start(later, found), started -> change.run(started, chosen.streams()));
        });
    }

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

    private LoggedChange.Streams streams() {
        return steps.joining(request.tokens(), "bootstrap it", "NORMAL: bootstrap completed");
    }

    private Behavior<Command> checkForCollision(RingKnowledge now) {
        return steps.checkForCollision(
                now,
                free -> steps.awaitRing(
                        free,
                        known -> steps.checkForCollision(
                                known, request.tokens().isEmpty() ? this::chooseTokens : this::announce)));
    }

    private Behavior<Command> chooseTokens(RingKnowledge now) {
        if (request.allocation().isEmpty()) {
            return awaitLoads(now);
        }
        var choice = request.allocation().get();
        var allocated = with(choice.allocate(now.view(), request.node(), request.location()));
        return allocated.announce(now, later -> allocated.reviseTokens(choice, later));
    }

    /** After the ring delay, the nodes that allocated their tokens at the same time are known, and no data has moved yet. */
    private Behavior<Command> reviseTokens(TokenChoice choice, RingKnowledge now) {
        var tokens = choice.revise(now.view(), request.node(), request.location(), request.tokens());
        var revised = with(tokens);
        if (tokens.equals(request.tokens()) || revised.movement(now, node -> true) instanceof Refusal) {
            return stream(now);
        }
        steps.report("JOINING: allocating new tokens, because another node allocated its tokens at the same time");
        return revised.announce(now);
    }

    private BootstrapSteps with(List<Token> tokens) {
        return new BootstrapSteps(operation, steps, new Bootstrap(request.node(), request.location(), tokens));
    }

    /** Waits for the members to gossip their load, then requests a token from the most loaded member. */
    private Behavior<Command> awaitLoads(RingKnowledge now) {
        var legacyDelays = operation.settings().legacyDelays();
        if (legacyDelays.isEmpty()) {
            return steps.refused(TOKENS_REQUIRED);
        }
        var delay = legacyDelays.get().loads();
        steps.report("JOINING: sleeping " + Amounts.duration(delay) + " to wait for load information");
        return steps.sleep(delay, now, this::requestBootstrapToken);
    }

    /**
     * Asks the most loaded member for the token that splits its keys in half, and announces that token. Fails if no
     * reply arrives within the ring delay.
     */
    private Behavior<Command> requestBootstrapToken(RingKnowledge now) {
        var loaded = LoadedMember.of(now);
        if (loaded.isEmpty()) {
            return steps.failed("No other nodes seen! Unable to bootstrap");
        }
        var member = loaded.get();
        steps.report(
                "JOINING: getting bootstrap token from " + member.node() + ", which holds " + member.load() + " bytes");
        operation
                .tokenService()
                .orElseThrow()
                .tell(new BootstrapTokenService.RequestToken(member.node(), member.range(), steps.self()));
        return steps.awaitBootstrapToken(
                now, member.node(), (known, token) -> with(List.of(token)).announce(known));
    }

    private Behavior<Command> announce(RingKnowledge now) {
        return announce(now, this::stream);
    }

    private Behavior<Command> announce(RingKnowledge now, Function<RingKnowledge, Behavior<Command>> next) {
        // Validate as if all nodes were up: only an invalid request is rejected here, not a source that is down.
        if (movement(now, node -> true) instanceof Refusal refusal) {
            return steps.refused(refusal.reason());
        }
        steps.persistJoining(request.tokens());
        operation.membership().tell(new Announce(Status.BOOT, request.tokens(), List.of()));
        return steps.awaitPendingRanges(now, next);
    }

    private Behavior<Command> stream(RingKnowledge now) {
        return steps.awaitSchema(now, this::fetch);
    }

    private Behavior<Command> fetch(RingKnowledge now) {
        return steps.fetch(
                request,
                now,
                movement(now, peer -> now.up().contains(peer)),
                request.tokens(),
                "bootstrap it",
                "NORMAL: bootstrap completed");
    }

    private MovementPlan movement(RingKnowledge now, Predicate<NodeId> alive) {
        var sources = steps.sources(operation.settings().consistentRangeMovement(), alive);
        return request.movement(now.view(), now.keyspaces(), sources);
    }
}
