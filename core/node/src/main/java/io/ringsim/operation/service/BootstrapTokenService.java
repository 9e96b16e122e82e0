package io.ringsim.operation.service;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.network.Inbox;
import io.ringsim.network.Network;
import io.ringsim.operation.Operation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import java.util.Optional;

/**
 * Serves bootstrap tokens as in Cassandra 0.6, and runs only in that profile. On a member, replies to joining nodes
 * with the token that splits the member's keys in half. On a joining node, requests such a token.
 */
public final class BootstrapTokenService extends AbstractBehavior<BootstrapTokenService.Command> {
    public sealed interface Command {}

    /**
     * Requests the token that splits a member's primary range by key count. There is no reply if the member does not
     * respond.
     */
    public record RequestToken(
            NodeId member, TokenRange range, ActorRef<? super Operation.BootstrapTokenChosen> replyTo)
            implements Command {}

    private record FromPeer(NodeId peer, TokenMessage message) implements Command {}

    /** The reply of the store, with the token that splits the keys in half, for the node that requested it. */
    private record Found(NodeId requester, Maintenance.SplitToken half) implements Command {}

    private record ConnectionLost(NodeId peer) implements Command {}

    private final NodeId node;
    private final Network network;
    private final ActorRef<LocalStore.Command> store;
    private Optional<RequestToken> pendingRequest = Optional.empty();

    private BootstrapTokenService(
            ActorContext<Command> context, NodeId node, Network network, ActorRef<LocalStore.Command> store) {
        super(context);
        this.node = node;
        this.network = network;
        this.store = store;
        network.attach(
                node,
                TokenMessage.CHANNEL,
                Inbox.of(context.getSelf(), FromPeer::new, (peer, reason) -> new ConnectionLost(peer)));
    }

    /** Creates the actor, which attaches itself to the node's bootstrap token channel. */
    public static Behavior<Command> create(NodeId node, Network network, ActorRef<LocalStore.Command> store) {
        return Behaviors.setup(context -> new BootstrapTokenService(context, node, network, store));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(RequestToken.class, this::onRequestToken)
                .onMessage(FromPeer.class, from -> onMessage(from.peer(), from.message()))
                .onMessage(Found.class, this::onSplitTokenFound)
                .onMessage(ConnectionLost.class, lost -> this) // the requester has its own timeout
                .build();
    }

    private Behavior<Command> onRequestToken(RequestToken request) {
        pendingRequest = Optional.of(request);
        send(request.member(), new TokenMessage.TokenRequest(request.range()));
        return this;
    }

    private Behavior<Command> onMessage(NodeId peer, TokenMessage message) {
        if (message instanceof TokenMessage.TokenRequest request) {
            var self = getContext().getSelf();
            ActorRef<Maintenance.SplitToken> replyTo = getContext().spawnAnonymous(Behaviors.receiveMessage(half -> {
                self.tell(new Found(peer, half));
                return Behaviors.stopped();
            }));
            store.tell(new Maintenance.GetSplitToken(request.range(), replyTo));
        } else {
            var response = (TokenMessage.TokenResponse) message;
            pendingRequest
                    .filter(request -> request.member().equals(peer))
                    .ifPresent(request -> request.replyTo().tell(new Operation.BootstrapTokenChosen(response.token())));
        }
        return this;
    }

    private Behavior<Command> onSplitTokenFound(Found result) {
        send(result.requester(), new TokenMessage.TokenResponse(result.half().token()));
        return this;
    }

    private void send(NodeId to, TokenMessage message) {
        network.send(node, to, TokenMessage.CHANNEL, message);
    }
}
