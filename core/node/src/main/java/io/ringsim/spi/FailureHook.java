package io.ringsim.spi;

import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * An interceptor that reports an exception of an actor, so that the work which waits for the actor can fail. The exception
 * is then rethrown: the actor stops, the exception is logged, and a simulation fails.
 */
public final class FailureHook<T> extends BehaviorInterceptor<T, T> {
    private final Consumer<String> onFailure;

    private FailureHook(Class<T> messageType, Consumer<String> onFailure) {
        super(messageType);
        this.onFailure = onFailure;
    }

    /**
     * Returns a behavior that reports its own failure.
     *
     * @param onFailure receives the reason for the operator, on the thread of the failing actor
     */
    public static <T> Behavior<T> around(Class<T> messageType, Behavior<T> behavior, Consumer<String> onFailure) {
        return Behaviors.intercept(() -> new FailureHook<>(messageType, onFailure), behavior);
    }

    @Override
    public Behavior<T> aroundStart(TypedActorContext<T> context, PreStartTarget<T> target) {
        return runAndReportFailure(() -> target.start(context));
    }

    @Override
    public Behavior<T> aroundReceive(TypedActorContext<T> context, T message, ReceiveTarget<T> target) {
        return runAndReportFailure(() -> target.apply(context, message));
    }

    private Behavior<T> runAndReportFailure(Supplier<Behavior<T>> step) {
        try {
            return step.get();
        } catch (RuntimeException | Error bug) {
            onFailure.accept("internal error: " + bug);
            throw bug;
        }
    }
}
