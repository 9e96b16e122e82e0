package io.ringsim.client;

import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.Tracing;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Collects the trace events of one request on one node. The trace is passed along with the request, and replicas return
 * their events with their responses. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class RequestTrace implements Tracing {
    /** The start of the thread name of an event that sends a message. */
    public static final String OUTGOING = "MessagingService-Outgoing-";

    /** Limits the size of a trace, because one page of a range read can involve many replicas. */
    private static final int STEPS_MAX = 1_000;

    private final String session;
    private final NodeId node;
    private final Clock clock;
    private final long startNanos;
    private final long started;
    private final List<TraceStep> steps = new ArrayList<>();

    /** Starts the trace of a request that the node has just received. */
    public RequestTrace(String session, NodeId node, Clock clock) {
        this.session = session;
        this.node = node;
        this.clock = clock;
        this.startNanos = clock.nanos();
        this.started = micros();
    }

    public String session() {
        return session;
    }

    private long micros() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant());
    }

    private long elapsed() {
        return (clock.nanos() - startNanos) / 1_000;
    }

    /** Adds an event of the stage that serves the client's request. */
    @Override
    public void step(String activity) {
        step(activity, Stage.NATIVE_TRANSPORT.thread());
    }

    @Override
    public Tracing on(Stage stage) {
        return activity -> step(activity, stage.thread());
    }

    /** Adds the event of sending a message to a peer. */
    public void sending(String verb, NodeId peer) {
        step("Sending " + verb + " message to " + peer, OUTGOING + peer);
    }

    /** Adds the event of receiving a message from a peer. */
    public void received(String verb, NodeId peer) {
        step(verb + " message received from " + peer, "MessagingService-Incoming-" + peer);
    }

    private synchronized void step(String activity, String thread) {
        add(List.of(new TraceStep(node, micros(), elapsed(), activity, thread)));
    }

    /** Adds the trace events that a replica returned. The last event of a full trace says that it is truncated. */
    public synchronized void add(List<TraceStep> replicaSteps) {
        for (var step : replicaSteps) {
            if (steps.size() < STEPS_MAX) {
                steps.add(step);
            } else if (steps.size() == STEPS_MAX) {
                var notice = "Trace truncated after " + STEPS_MAX + " events";
                steps.add(new TraceStep(node, micros(), elapsed(), notice, Stage.NATIVE_TRANSPORT.thread()));
            }
        }
    }

    /** Returns the events recorded so far, ordered by timestamp. */
    public synchronized List<TraceStep> steps() {
        return steps.stream()
                .sorted(Comparator.comparingLong(TraceStep::micros))
                .toList();
    }

    /** Returns the completed trace. Called just before the response is sent to the client. */
    public TracedRequest ended(String client, String request, List<TracedRequest.Parameter> parameters) {
        return new TracedRequest(session, node, client, request, parameters, started, elapsed(), steps());
    }
}
