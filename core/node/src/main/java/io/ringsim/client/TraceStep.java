package io.ringsim.client;

import io.ringsim.ring.NodeId;
import org.apiguardian.api.API;

/**
 * One event in the trace of a request.
 *
 * @param micros the time of the event by the node's clock, in microseconds since the epoch
 * @param elapsed the microseconds since the node received the request
 * @param thread the name of the thread on which Cassandra does this work, such as {@code MutationStage-1}
 */
@API(status = API.Status.INTERNAL)
public record TraceStep(NodeId node, long micros, long elapsed, String activity, String thread) {
    public TraceStep {
        activity = TracedRequest.truncate(activity);
    }
}
