package io.ringsim.runtime.provider;

import akka.actor.ActorRef;
import akka.actor.ActorRefProvider;
import akka.actor.AllDeadLetters;
import akka.actor.DeadLetterActorRef;
import akka.event.EventStream;
import akka.event.Logging;
import akka.event.SubchannelClassification;
import io.ringsim.runtime.MessageObserver;
import io.ringsim.runtime.World;
import java.lang.StackWalker.StackFrame;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The subscriber that passes a system's dead letters, dropped messages and unhandled messages to the recorder. It also
 * notes exceptions from {@code PostStop}, which Akka only logs.
 */
final class RecordedDeadLetters extends DeadLetterActorRef {
    private static final long serialVersionUID = 1L;

    private final transient World world;
    private final String process;

    private RecordedDeadLetters(ActorRefProvider provider, EventStream events, World world) {
        super(provider, provider.rootPath().child("recorder"), events);
        this.world = world;
        this.process = world.processOf(provider.settings().config()).name();
    }

    /**
     * Subscribes a new instance to dead letters and logged errors. {@code EventStream.subscribe} would send a message
     * to an actor and so change the run. This method therefore calls the implementation in {@code
     * SubchannelClassification} that {@code EventStream} overrides. Runs without a recorder subscribe too, because the
     * number of subscribers affects the order in which they are notified.
     */
    static void subscribe(ActorRefProvider provider, EventStream events, World world) {
        try {
            var subscribe = SubchannelClassification.class.getMethod(
                    "subscribe$", SubchannelClassification.class, Object.class, Object.class);
            var subscriber = new RecordedDeadLetters(provider, events, world);
            subscribe.invoke(null, events, subscriber, AllDeadLetters.class);
            subscribe.invoke(null, events, subscriber, Logging.Error.class);
        } catch (ReflectiveOperationException incompatibility) {
            throw new IllegalStateException(
                    "this Akka version is not supported: cannot subscribe to dead letters", incompatibility);
        }
    }

    @Override
    public void $bang(Object event, @Nullable ActorRef sender) {
        var observer = MessageObserver.of(world);
        if (observer != null && event instanceof AllDeadLetters letter) {
            observer.onUndelivered(letter, process);
        } else if (event instanceof Logging.Error error && isFromPostStop()) {
            world.onPostStopFailed(error.cause());
        }
    }

    /** Returns whether the error is published by the method that catches exceptions from {@code postStop}. */
    private boolean isFromPostStop() {
        return world.isRunningThread() && StackWalker.getInstance().walk(RecordedDeadLetters::isInTerminationHandler);
    }

    /**
     * Returns whether {@code finishTerminate} is closer to the top of the stack than {@code aroundPostStop}. If {@code
     * aroundPostStop} is closer, the actor's {@code postStop} is logging an error itself, and has not thrown.
     */
    private static boolean isInTerminationHandler(Stream<StackFrame> stack) {
        var innermostMatch = stack.map(StackFrame::getMethodName)
                .filter(method -> method.equals("aroundPostStop") || method.endsWith("finishTerminate"))
                .findFirst();
        return innermostMatch.isPresent() && innermostMatch.get().endsWith("finishTerminate");
    }
}
