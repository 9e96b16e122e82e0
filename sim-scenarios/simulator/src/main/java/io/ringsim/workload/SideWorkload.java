package io.ringsim.workload;

import akka.actor.typed.ActorRef;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.RequestListener;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Key;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * An additional workload on partitions that no other client uses. Its requests depend on a model of the expected data,
 * so it is implemented by the check that maintains the model. {@link SideClients} sends the requests.
 */
public interface SideWorkload {
    /** Returns the number of concurrent clients. */
    int clients();

    /** Returns the total request rate of those clients, as a fraction of the main workload's rate. */
    double share();

    /** Returns the random source of the clients' arrivals and routing. */
    Randomness random();

    /** Returns the partitions that the requests write. */
    List<PartitionId> partitions();

    /** Chooses the type of the next request. The model does not change, because the request may never be sent. */
    RequestType nextType();

    /** Chooses the partition of the next request. */
    Key nextKey();

    static ConsistencyLevel levelOf(RequestType type) {
        return type.usesPaxos() ? ConsistencyLevel.SERIAL : ConsistencyLevel.QUORUM;
    }

    /**
     * Returns a client's next request.
     *
     * @param client the client's number, starting at 1
     * @param now the virtual time since the start of the history
     */
    Ask next(RequestType type, Key partition, int client, NodeId coordinator, Duration now);

    /** Returns the sender of a CQL statement. */
    static Sender cqlSender(CqlRequest statement) {
        return (setup, coordinator, replyTo) -> setup.running().send(coordinator.node(), statement, replyTo);
    }

    /** A function that sends a request, and returns the {@link RequestObserver}'s callback for the end of the request. */
    @FunctionalInterface
    interface Sender {
        RequestObserver.Pending send(
                Clients.Setup setup, Contact coordinator, ActorRef<RequestListener.Outcome> replyTo);
    }

    /** The next step after a response: another page, or the end of the request. */
    sealed interface Step {}

    /**
     * A request to a node.
     *
     * @param then is called with the response if the request succeeds
     * @param onFailure is called with the response if the request fails; neither is called if no response arrives
     */
    record Ask(
            Sender request,
            Function<RequestListener.Outcome, Step> then,
            Function<RequestListener.Outcome, Step> onFailure)
            implements Step {
        /** Creates a request that is a command to the coordinator. */
        public Ask(
                Function<ActorRef<RequestListener.Outcome>, Node.Command> request,
                Function<RequestListener.Outcome, Step> then,
                Function<RequestListener.Outcome, Step> onFailure) {
            this(
                    (setup, contact, replyTo) -> {
                        var command = request.apply(replyTo);
                        var pending =
                                setup.running().observer().onRequest(contact.node(), command, /* isFinalRead= */ false);
                        contact.actor().tell(command);
                        return pending;
                    },
                    then,
                    onFailure);
        }

        /** Creates a request that is a command to the coordinator, and whose failure needs no handling. */
        public Ask(
                Function<ActorRef<RequestListener.Outcome>, Node.Command> request,
                Function<RequestListener.Outcome, Step> then) {
            this(request, then, failure -> Done.INSTANCE);
        }
    }

    /** The request has no further page. */
    enum Done implements Step {
        INSTANCE
    }
}
