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
     * Subscribes without adding a message to the run: {@code EventStream.subscribe} would notify an actor, so this calls
     * the method that it overrides. It subscribes in every run, because the number of subscribers affects their order.
     */
    static void subscribe(ActorRefProvider provider, EventStream events, World world) {
        try {
            var subscribe = SubchannelClassification.class.getMethod(
                    "subscribe$", SubchannelClassification.class, Object.class, Object.class);
            var subscriber = new RecordedDeadLetters(provider, events, world);
            subscribe.invoke(null, events, subscriber, AllDeadLetters.class);
            subscribe.invoke(null, events, subscriber, Logging.Error.class);
        } catch (ReflectiveOperationException changed) {
            throw new IllegalStateException(
                    "this Akka version is not supported: cannot subscribe to dead letters", changed);
        }
    }

    @Override
    public void $bang(Object event, @Nullable ActorRef sender) {
        var recording = MessageObserver.of(world);
        if (recording != null && event instanceof AllDeadLetters letter) {
            recording.undelivered(letter, process);
        } else if (event instanceof Logging.Error error && world.isRunningThread() && isFromPostStop()) {
            world.onPostStopFailed(error.cause());
        }
    }

    /** Returns whether the error is published by the method that catches exceptions from {@code postStop}. */
    private static boolean isFromPostStop() {
        return StackWalker.getInstance()
                .walk(stack -> stack.map(StackFrame::getMethodName)
                        .dropWhile(method -> !method.equals("aroundPostStop") && !method.endsWith("finishTerminate"))
                        .findFirst()
                        .filter(method -> method.endsWith("finishTerminate"))
                        .isPresent());
    }
}
