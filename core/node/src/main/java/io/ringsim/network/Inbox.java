package io.ringsim.network;

import akka.actor.typed.ActorRef;
import io.ringsim.ring.NodeId;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/** Receives a node's messages on one channel. Runs on the network's thread, so it must only forward to an actor. */
public interface Inbox<M extends WireMessage> {
    /** Called for each message that arrives. */
    void onMessage(NodeId from, M message);

    /** Called when the connection to the peer breaks. Messages in flight may be lost. Reliable channels only. */
    void onConnectionLost(NodeId peer, String reason);

    /**
     * Returns an inbox that adapts messages and lost connections to an actor's commands. They keep arriving while the node
     * stops, so they should extend {@link akka.actor.DeadLetterSuppression}.
     */
    static <M extends WireMessage, C> Inbox<M> of(
            ActorRef<? super C> actor,
            BiFunction<NodeId, M, C> messageAdapter,
            BiFunction<NodeId, String, C> connectionLostAdapter) {
        return new Inbox<>() {
            @Override
            public void onMessage(NodeId from, M message) {
                actor.tell(messageAdapter.apply(from, message));
            }

            @Override
            public void onConnectionLost(NodeId peer, String reason) {
                actor.tell(connectionLostAdapter.apply(peer, reason));
            }
        };
    }

    /** Returns an inbox for a datagram channel, which has no connections. */
    static <M extends WireMessage> Inbox<M> ofDatagrams(BiConsumer<NodeId, M> handler) {
        return new Inbox<>() {
            @Override
            public void onMessage(NodeId from, M message) {
                handler.accept(from, message);
            }

            @Override
            public void onConnectionLost(NodeId peer, String reason) {
                throw new IllegalStateException(
                        "unexpected connection-lost event on a connectionless channel: " + peer + ", " + reason);
            }
        };
    }
}
