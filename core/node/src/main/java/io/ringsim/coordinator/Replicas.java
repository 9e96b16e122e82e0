package io.ringsim.coordinator;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.client.RequestTrace;
import io.ringsim.coordinator.StorageMessage.Mutate;
import io.ringsim.coordinator.StorageMessage.Mutated;
import io.ringsim.coordinator.StorageMessage.Page;
import io.ringsim.coordinator.StorageMessage.Read;
import io.ringsim.coordinator.StorageMessage.ReadRange;
import io.ringsim.coordinator.StorageMessage.Refused;
import io.ringsim.coordinator.StorageMessage.Request;
import io.ringsim.coordinator.StorageMessage.Rows;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Tracing;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Sends requests to replicas and responses to coordinators. Peers are reached over the network, and the local replica
 * directly through its store.
 *
 * @param trace the request's trace, if the client enabled tracing
 */
record Replicas(Coordinator.Setup node, Optional<RequestTrace> trace) {
    /**
     * A message for the actor that coordinates one request. The actor stops once enough replicas have responded, so the
     * responses of the others are expected to find it stopped.
     */
    interface Event extends DeadLetterSuppression {}

    /** A response from a replica. */
    record Answered(NodeId replica, StorageMessage.Response answer) implements Event {}

    /** Signals that the request timeout has expired. */
    enum TimedOut implements Event {
        INSTANCE
    }

    NodeId self() {
        return node.self();
    }

    /** Returns the epoch of the topology that the node has now. */
    long epoch() {
        return node.ring().get().epoch();
    }

    ActorRef<LocalStore.Command> store() {
        return node.store();
    }

    /** Returns a copy that records its work in the given trace. */
    Replicas traced(RequestTrace requestTrace) {
        return new Replicas(node, Optional.of(requestTrace));
    }

    Tracing tracing() {
        return trace.isPresent() ? trace.get() : Tracing.NONE;
    }

    /** Wraps a coordinator command so that it continues this request's trace, if tracing is enabled. */
    Coordinator.Command traced(Coordinator.Command command) {
        return trace.isPresent() ? new Coordinator.Traced(command, trace.get()) : command;
    }

    /** Adds a trace event for a message sent to a peer. */
    void traceSending(StorageMessage message, NodeId peer) {
        trace.ifPresent(requestTrace -> requestTrace.recordSending(message.kind(), peer));
    }

    private void send(NodeId peer, Request request) {
        traceSending(request, peer);
        node.send(
                peer,
                trace.isPresent()
                        ? new StorageMessage.Traced(request.id(), trace.get().session(), List.of(), request)
                        : request);
    }

    /** Sends a response to a coordinator, with this replica's trace events if the request is traced. */
    void sendResponse(NodeId coordinator, StorageMessage.Response answer, Tracing.Stage stage) {
        node.send(coordinator, trace.isPresent() ? withTrace(trace.get(), coordinator, answer, stage) : answer);
    }

    private static StorageMessage withTrace(
            RequestTrace requestTrace, NodeId coordinator, StorageMessage.Response answer, Tracing.Stage stage) {
        requestTrace.forStage(stage).step("Enqueuing response to " + coordinator);
        requestTrace.recordSending(answer.kind(), coordinator);
        return new StorageMessage.Traced(answer.id(), requestTrace.session(), requestTrace.steps(), answer);
    }

    /**
     * Sends a request to a replica. The response arrives as {@link Answered}; a remote response is routed through the
     * node's {@link Coordinator}.
     */
    void sendRequest(ActorContext<Event> context, NodeId replica, Request request) {
        if (replica.equals(self())) {
            askStore(request, new LocalAnswer(replica, context.getSelf()));
        } else {
            send(replica, request);
        }
    }

    /** Passes a request to the local store, which calls {@code respond} on any thread. */
    void askStore(Request request, Consumer<StorageMessage.Response> respond) {
        var reply = new StoreReply(request.id(), respond);
        store().tell(
                        switch (request) {
                            case Mutate mutate -> new LocalStore.Apply(mutate.mutation(), reply, tracing());
                            case Read read -> new LocalStore.Read(read.query(), reply, tracing());
                            case ReadRange read -> new LocalStore.ReadRange(read.query(), reply, tracing());
                        });
    }

    /** Passes the response of the local replica to the actor that coordinates the request. */
    record LocalAnswer(NodeId self, ActorRef<Event> request) implements Consumer<StorageMessage.Response> {
        @Override
        public void accept(StorageMessage.Response response) {
            request.tell(new Answered(self, response));
        }
    }

    /** Turns an outcome of the store into the response to a request. */
    record StoreReply(long id, Consumer<StorageMessage.Response> respond)
            implements LocalStore.Recipient<LocalStore.Outcome> {
        @Override
        public void tell(LocalStore.Outcome outcome) {
            respond.accept(
                    switch (outcome) {
                        case LocalStore.Applied _ -> new Mutated(id);
                        case LocalStore.Rows rows -> new Rows(id, rows.partition());
                        case LocalStore.Page page -> new Page(id, page.page());
                        case LocalStore.Refused refused -> new Refused(id, refused.reason());
                    });
        }
    }
}
