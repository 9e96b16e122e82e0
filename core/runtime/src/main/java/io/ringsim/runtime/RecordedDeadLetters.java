package io.ringsim.runtime;

import akka.actor.ActorRef;
import akka.actor.ActorRefProvider;
import akka.actor.AllDeadLetters;
import akka.actor.DeadLetterActorRef;
import akka.event.EventStream;
import akka.event.SubchannelClassification;
import org.jspecify.annotations.Nullable;

/** The subscriber that passes a system's dead letters, dropped messages and unhandled messages to the recorder. */
final class RecordedDeadLetters extends DeadLetterActorRef {
    private static final long serialVersionUID = 1L;

    private final transient World world;
    private final String process;

    private RecordedDeadLetters(ActorRefProvider provider, EventStream events, World world) {
        super(provider, provider.rootPath().child("recorder"), events);
        this.world = world;
        this.process = world.processes
                .withNumber(provider.settings().config().getInt(WorldConfig.PROCESS))
                .name();
    }

    /**
     * Subscribes without adding a message to the run: {@code EventStream.subscribe} would notify an actor, so this calls
     * the method that it overrides. It subscribes in every run, because the number of subscribers affects their order.
     */
    static void subscribe(ActorRefProvider provider, EventStream events, World world) {
        try {
            SubchannelClassification.class
                    .getMethod("subscribe$", SubchannelClassification.class, Object.class, Object.class)
                    .invoke(null, events, new RecordedDeadLetters(provider, events, world), AllDeadLetters.class);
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
        }
    }
}
