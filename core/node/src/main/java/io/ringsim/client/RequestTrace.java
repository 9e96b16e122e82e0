package io.ringsim.client;

import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.Tracing;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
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
    private static final int MAX_STEPS = 1_000;

    private final String session;
    private final NodeId node;
    private final Clock clock;
    private final long startNanos;
    private final long startMicros;
    private final List<TraceStep> steps = new ArrayList<>();

    /** Starts the trace of a request that the node has just received. */
    public RequestTrace(String session, NodeId node, Clock clock) {
        this.session = session;
        this.node = node;
        this.clock = clock;
        this.startNanos = clock.nanos();
        this.startMicros = nowMicros();
    }

    public String session() {
        return session;
    }

    private long nowMicros() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, clock.instant());
    }

    private long elapsedMicros() {
        return TimeUnit.NANOSECONDS.toMicros(clock.nanos() - startNanos);
    }

    /** Adds an event of the stage that serves the client's request. */
    @Override
    public void step(String activity) {
        step(activity, Stage.NATIVE_TRANSPORT.thread());
    }

    @Override
    public Tracing forStage(Stage stage) {
        return activity -> step(activity, stage.thread());
    }

    /** Adds the event of sending a message to a peer. */
    public void recordSending(String verb, NodeId peer) {
        step("Sending " + verb + " message to " + peer, OUTGOING + peer);
    }

    /** Adds the event of receiving a message from a peer. */
    public void recordReceived(String verb, NodeId peer) {
        step(verb + " message received from " + peer, "MessagingService-Incoming-" + peer);
    }

    private synchronized void step(String activity, String thread) {
        add(List.of(new TraceStep(node, nowMicros(), elapsedMicros(), activity, thread)));
    }

    /** Adds the trace events that a replica returned. The last event of a full trace says that it is truncated. */
    public synchronized void add(List<TraceStep> replicaSteps) {
        for (var step : replicaSteps) {
            if (steps.size() < MAX_STEPS) {
                steps.add(step);
            } else if (steps.size() == MAX_STEPS) {
                var notice = "Trace truncated after " + MAX_STEPS + " events";
                steps.add(new TraceStep(node, nowMicros(), elapsedMicros(), notice, Stage.NATIVE_TRANSPORT.thread()));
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
    public TracedRequest finish(String client, String request, List<TracedRequest.Parameter> parameters) {
        return new TracedRequest(session, node, client, request, parameters, startMicros, elapsedMicros(), steps());
    }
}
