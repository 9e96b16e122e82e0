package io.ringsim.workload;

import io.ringsim.ring.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * How the clients of a workload choose coordinators and retry failed requests. Immutable and thread-safe.
 *
 * @param routing the order in which a request tries the coordinators
 * @param coordinators the only nodes that the clients use; if empty, they use all nodes
 * @param retries how often a request is retried after an error that the Java driver's {@code DefaultRetryPolicy} retries
 *     once, such as Unavailable; 0 also disables the retries after a lost connection, which have no other limit
 * @param applicationRetries how often a write or read is sent again after any error, once the driver has given up;
 *     counter, conditional and queue requests never are
 */
@API(status = API.Status.EXPERIMENTAL)
public record ClientPolicy(Routing routing, List<NodeId> coordinators, int retries, int applicationRetries) {
    /** The behaviour of the Java driver 4.x: routing by token over all nodes, 1 retry, and no application retries. */
    public static final ClientPolicy DEFAULTS = new ClientPolicy(Routing.TOKEN, List.of(), 1, 0);

    /** The order in which a request tries the coordinators. */
    public enum Routing {
        /** The replicas of the request's key come first. */
        TOKEN,
        /** All coordinators are equally likely. */
        RANDOM
    }

    /**
     * Validates the components, and makes an immutable copy of the list.
     *
     * @throws IllegalArgumentException if a number is negative
     */
    public ClientPolicy {
        coordinators = List.copyOf(coordinators);
        if (retries < 0 || applicationRetries < 0) {
            throw new IllegalArgumentException(
                    "the numbers of retries must not be negative: " + retries + ", " + applicationRetries);
        }
    }
}
