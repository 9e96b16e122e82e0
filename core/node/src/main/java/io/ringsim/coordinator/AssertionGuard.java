package io.ringsim.coordinator;

import akka.actor.typed.Behavior;
import akka.actor.typed.ExtensibleBehavior;
import akka.actor.typed.Signal;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.probe.AssertionFailedException;
import java.util.function.Function;

/**
 * A behavior that ends a request through its ordinary failure path when an assertion fails, so that the client gets a
 * reply, and the request releases its entry and its budgets. The actor does not crash, which would log every failure.
 *
 * <p>A {@code BehaviorInterceptor} would cost more, because Akka builds one for each state of each request.
 */
final class AssertionGuard<T> extends ExtensibleBehavior<T> {
    private final Function<String, Behavior<T>> fail;
    private Behavior<T> request;

    private AssertionGuard(Behavior<T> request, Function<String, Behavior<T>> fail) {
        this.request = request;
        this.fail = fail;
    }

    /**
     * Guards the handling of each message.
     *
     * @param request the first state; not a deferred behavior such as {@code Behaviors.setup}
     * @param fail receives the reason for the client, and ends the request
     */
    static <T> Behavior<T> around(Behavior<T> request, Function<String, Behavior<T>> fail) {
        return isAlive(request) ? new AssertionGuard<>(request, fail) : request;
    }

    @Override
    public Behavior<T> receive(TypedActorContext<T> context, T message) {
        try {
            return become(context, interpretMessage(request, context, message));
        } catch (AssertionFailedException failure) {
            return become(context, fail.apply("internal error: " + failure.getMessage()));
        }
    }

    @Override
    public Behavior<T> receiveSignal(TypedActorContext<T> context, Signal signal) {
        return become(context, interpretSignal(request, context, signal));
    }

    private Behavior<T> become(TypedActorContext<T> context, Behavior<T> next) {
        var started = canonicalize(next, request, context);
        if (!isAlive(started)) {
            return started;
        }
        request = started;
        return isUnhandled(next) ? next : Behaviors.same();
    }
}
