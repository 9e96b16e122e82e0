package io.ringsim.client;

import io.ringsim.ring.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The trace session of a request, with the events collected so far.
 *
 * @param session the id of the trace session, which the client uses to look it up
 * @param client the address of the client
 * @param request the request type, as Cassandra names it
 * @param started the start time, in microseconds since the epoch
 * @param duration the time until the response was sent, in microseconds
 */
@API(status = API.Status.INTERNAL)
public record TracedRequest(
        String session,
        NodeId coordinator,
        String client,
        String request,
        List<Parameter> parameters,
        long started,
        long duration,
        List<TraceStep> steps) {
    private static final int MAX_TEXT_LENGTH = 2_000;

    /** A parameter that the client sent with the request, or the {@link #OWNER}. */
    public record Parameter(String name, String value) {
        /** The name of the parameter that identifies the client's role. Hosts of all releases store and relay it. */
        public static final String OWNER = "owner";

        public Parameter {
            value = truncate(value);
        }
    }

    /** The traces that a node has stored. */
    public record Known(List<TracedRequest> requests) {
        public Known {
            requests = List.copyOf(requests);
        }
    }

    public TracedRequest {
        parameters = List.copyOf(parameters);
        steps = List.copyOf(steps);
    }

    /** Truncates long text. Traces are kept in memory, and a statement can have millions of characters. */
    static String truncate(String text) {
        return text.length() <= MAX_TEXT_LENGTH ? text : text.substring(0, MAX_TEXT_LENGTH) + "...";
    }

    public TracedRequest withSteps(List<TraceStep> newSteps) {
        return new TracedRequest(session, coordinator, client, request, parameters, started, duration, newSteps);
    }
}
