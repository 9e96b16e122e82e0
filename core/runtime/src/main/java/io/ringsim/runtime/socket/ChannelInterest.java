package io.ringsim.runtime.socket;

import static java.nio.channels.SelectionKey.OP_ACCEPT;
import static java.nio.channels.SelectionKey.OP_CONNECT;
import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;

import akka.actor.ActorRef;
import akka.io.ChannelRegistration;
import akka.io.SelectionHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SelectableChannel;
import org.jspecify.annotations.Nullable;
import scala.Function0;
import scala.runtime.BoxedUnit;

/**
 * The readiness operations that an Akka IO actor has registered for on a channel. The actor is notified once per
 * operation, and must then register again.
 */
public final class ChannelInterest implements ChannelRegistration {
    private final VirtualChannel channel;
    private @Nullable ActorRef actor;
    private int interestOps;

    ChannelInterest(VirtualChannel channel) {
        this.channel = channel;
    }

    /** Registers the channel's actor with its initial interest set. */
    public void register(ActorRef actor, int interestOps) {
        this.actor = actor;
        this.interestOps = interestOps;
        actor.tell(this, ActorRef.noSender());
        notifyIfReady();
    }

    /** Notifies the actor of the registered operations that are ready. */
    void notifyIfReady() {
        int readyOps = interestOps == 0 ? 0 : channel.readyOps() & interestOps;
        if (readyOps == 0 || actor == null) {
            return;
        }
        interestOps &= ~readyOps;
        if ((readyOps & OP_ACCEPT) != 0) {
            notifyActor(SelectionHandler.ChannelAcceptable$.MODULE$);
        } else if ((readyOps & OP_CONNECT) != 0) {
            notifyActor(SelectionHandler.ChannelConnectable$.MODULE$);
        } else {
            if ((readyOps & OP_WRITE) != 0) {
                notifyActor(SelectionHandler.ChannelWritable$.MODULE$);
            }
            if ((readyOps & OP_READ) != 0) {
                notifyActor(SelectionHandler.ChannelReadable$.MODULE$);
            }
        }
    }

    private void notifyActor(Object event) {
        if (actor != null) {
            actor.tell(event, ActorRef.noSender());
        }
    }

    @Override
    public void enableInterest(int ops) {
        interestOps |= ops;
        notifyIfReady();
    }

    @Override
    public void disableInterest(int ops) {
        interestOps &= ~ops;
    }

    @Override
    public void cancelAndClose(Function0<BoxedUnit> andThen) {
        interestOps = 0;
        try {
            ((SelectableChannel) channel).close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        andThen.apply();
    }
}
