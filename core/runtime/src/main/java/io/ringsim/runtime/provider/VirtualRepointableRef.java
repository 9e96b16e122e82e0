package io.ringsim.runtime.provider;

import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorSystemImpl;
import akka.actor.Cell;
import akka.actor.InternalActorRef;
import akka.actor.Props;
import akka.actor.RepointableActorRef;
import akka.actor.UnstartedCell;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageDispatcher;
import io.ringsim.runtime.MessageObserver;
import io.ringsim.runtime.VirtualActorCell;
import io.ringsim.runtime.World;

/** A reference to an asynchronously started actor, backed by a {@link VirtualActorCell}. */
final class VirtualRepointableRef extends RepointableActorRef {
    VirtualRepointableRef(
            ActorSystemImpl system,
            Props props,
            MessageDispatcher dispatcher,
            MailboxType mailboxType,
            InternalActorRef supervisor,
            ActorPath path) {
        super(system, props, dispatcher, mailboxType, supervisor, path);
    }

    @Override
    public Cell newCell(UnstartedCell unstartedCell) {
        return new VirtualActorCell(system(), this, props(), dispatcher(), supervisor())
                .init(/* sendSupervise= */ false, mailboxType());
    }

    /**
     * Sends a message. Akka buffers a message to an actor that has not started, and sends it again when the guardian
     * starts the actor. The original sender of such a message is therefore recorded here.
     */
    @Override
    public void $bang(Object message, ActorRef sender) {
        var observer = underlying() instanceof UnstartedCell ? MessageObserver.of(World.of(system())) : null;
        if (observer == null) {
            super.$bang(message, sender);
            return;
        }
        var envelope = Envelope.apply(message, sender, system());
        observer.onSent(envelope);
        underlying().sendMessage(envelope);
    }
}
