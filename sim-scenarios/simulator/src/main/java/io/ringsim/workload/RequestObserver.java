package io.ringsim.workload;

import io.ringsim.client.RequestListener;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import java.util.Optional;

/** An observer of every request that a workload sends to a coordinator. Each retry and each page is one request. */
@FunctionalInterface
public interface RequestObserver {
    /** The observer that ignores all requests. */
    RequestObserver NONE = (coordinator, command, isFinalRead) -> Pending.NONE;

    /**
     * Called when a client sends a request. Returns the callback for its end.
     *
     * @param isFinalRead whether the request is one of the reads that check every key after the workload
     */
    Pending onRequest(NodeId coordinator, Node.Command command, boolean isFinalRead);

    /** Called when a client sends a CQL statement. */
    default Pending onStatement(NodeId coordinator, CqlRequest statement) {
        return Pending.NONE;
    }

    /** A request that is waiting for its response. */
    @FunctionalInterface
    interface Pending {
        /** The callback that does nothing. */
        Pending NONE = outcome -> {};

        /**
         * Called once, when the request ends.
         *
         * @param outcome the response, or empty if the client timed out
         */
        void onEnd(Optional<RequestListener.Outcome> outcome);
    }
}
