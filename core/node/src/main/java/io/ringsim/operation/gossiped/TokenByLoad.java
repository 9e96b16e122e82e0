package io.ringsim.operation.gossiped;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.Amounts;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Operation.BootstrapTokenChosen;
import io.ringsim.operation.Operation.Cancel;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.DelayElapsed;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.operation.Operation.RingChanged;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.service.BootstrapTokenService;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import java.util.function.BiFunction;

/**
 * The steps with which a joining node of Cassandra 0.6 chooses its token: it splits the range of the most loaded member.
 *
 * @param next continues with the token
 */
record TokenByLoad(OperationContext operation, Steps steps, BiFunction<RingKnowledge, Token, Behavior<Command>> next) {
    /** Waits for the members to gossip their load, then requests a token from the most loaded member. */
    Behavior<Command> awaitLoads(RingKnowledge knowledge) {
        var legacyDelays = operation.settings().legacyDelays();
        if (legacyDelays.isEmpty()) {
            return steps.refuseAsInvalid(Bootstrap.TOKENS_REQUIRED);
        }
        var delay = legacyDelays.get().loads();
        steps.report("JOINING: sleeping " + Amounts.duration(delay) + " to wait for load information");
        return steps.sleep(delay, knowledge, this::requestBootstrapToken);
    }

    /**
     * Asks the most loaded member for the token that splits its keys in half. Fails if no
     * reply arrives within the ring delay.
     */
    private Behavior<Command> requestBootstrapToken(RingKnowledge knowledge) {
        var mostLoaded = LoadedMember.of(knowledge);
        if (mostLoaded.isEmpty()) {
            return steps.fail("No other nodes seen! Unable to bootstrap");
        }
        var member = mostLoaded.get();
        steps.report(
                "JOINING: getting bootstrap token from " + member.node() + ", which holds " + member.load() + " bytes");
        operation
                .actors()
                .tokenService()
                .orElseThrow()
                .tell(new BootstrapTokenService.RequestToken(member.node(), member.range(), steps.self()));
        steps.wakeAfter(operation.settings().ringDelay());
        return awaitingToken(knowledge, member.node());
    }

    private Behavior<Command> awaitingToken(RingKnowledge knowledge, NodeId member) {
        return Behaviors.receive(Command.class)
                .onMessage(RingChanged.class, change -> awaitingToken(change.knowledge(), member))
                .onMessage(BootstrapTokenChosen.class, chosen -> {
                    steps.cancelWakeUp();
                    return next.apply(knowledge, chosen.token());
                })
                .onMessageEquals(
                        DelayElapsed.INSTANCE,
                        () -> steps.fail(Failure.of(
                                Cause.UNREACHABLE,
                                member + " did not return a bootstrap token",
                                member,
                                operation.node())))
                .onMessage(Cancel.class, cancel -> steps.fail(cancel.why()))
                .onAnyMessage(unexpected -> Behaviors.unhandled())
                .build();
    }
}
