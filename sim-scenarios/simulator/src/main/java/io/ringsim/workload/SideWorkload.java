package io.ringsim.workload;

import akka.actor.typed.ActorRef;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.RequestListener;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.Violation;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * An additional workload on partitions that no other client uses, together with the checks of its responses.
 * {@link SideClients} sends its requests.
 */
public interface SideWorkload {
    /** Returns the number of concurrent clients. */
    int clients();

    /** Returns the total request rate of those clients, as a fraction of the main workload's rate. */
    double share();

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

    /**
     * Restarts the model of a key from the data on which its replicas agree, after they may have lost writes. Does
     * nothing for a key of another workload.
     *
     * @return the violation, if the data contradicts an acknowledged write
     */
    Optional<Inconsistent> resume(Partition held, Duration now);

    /** Sends a request, and returns the callback of its observer. */
    @FunctionalInterface
    interface Sender {
        RequestObserver.Pending send(
                Clients.Setup setup, Contact coordinator, ActorRef<RequestListener.Outcome> replyTo);
    }

    /** The next step after a response: another request, or the result of the check. */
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
                        var pending = setup.observer().onRequest(contact.node(), command, false);
                        contact.actor().tell(command);
                        return pending;
                    },
                    then,
                    onFailure);
        }

        /** Creates a command whose failure contradicts nothing. */
        public Ask(
                Function<ActorRef<RequestListener.Outcome>, Node.Command> request,
                Function<RequestListener.Outcome, Step> then) {
            this(request, then, failure -> Consistent.INSTANCE);
        }
    }

    /** The responses contradict an earlier acknowledged request. */
    record Inconsistent(Key key, Violation violation) implements Step {}

    /** The responses are consistent. */
    enum Consistent implements Step {
        INSTANCE
    }
}
