package io.ringsim.report.player;

import io.ringsim.ring.NodeId;
import io.ringsim.scenario.log.RunEvent;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The events of a run that the player needs to draw the ring at any point in time. Times are milliseconds of virtual
 * time.
 *
 * @param description the description of the scenario
 * @param replication the replication of the first keyspace, such as {@code NetworkTopologyStrategy dc1:3 dc2:2}
 */
public record Recording(
        String description,
        String replication,
        List<StateChange> states,
        List<Operation> operations,
        List<Session> sessions,
        List<Fault> faults,
        List<RunEvent.InvariantViolated> violations,
        List<RunEvent.LivenessChanged> livenessChanges,
        List<RunEvent.GossipSpread> gossip,
        List<RequestSeries> clients,
        List<RunEvent.Utilization> utilization) {
    /** The end time of an operation, session or fault that was still active when the recording ended. */
    public static final long OPEN = -1;

    public Recording {

        states = List.copyOf(states);
        operations = List.copyOf(operations);
        sessions = List.copyOf(sessions);
        faults = List.copyOf(faults);
        violations = List.copyOf(violations);
        livenessChanges = List.copyOf(livenessChanges);
        gossip = List.copyOf(gossip);
        clients = List.copyOf(clients);
        utilization = List.copyOf(utilization);
    }

    /**
     * A change of a node's state.
     *
     * @param tokens the node's new tokens, separated by spaces; empty if the tokens are unchanged
     */
    public record StateChange(long at, NodeId node, String state, String tokens) {}

    /**
     * An operation that was requested, such as a bootstrap.
     *
     * @param dead the node being removed or replaced, if it differs from {@code node}
     * @param outcome empty while the operation is running
     */
    public record Operation(
            String name, NodeId node, String dead, long started, long ended, String outcome, String reason) {
        Operation ended(long at, String newOutcome, String newFailure) {
            return new Operation(name, node, dead, started, at, newOutcome, newFailure);
        }
    }

    /**
     * A stream session.
     *
     * @param operation the index of the session's operation in {@link Recording#operations}, or -1 if there is none
     * @param from the side that sends more data
     * @param planned the number of bytes to transfer
     * @param curve the progress, as alternating times (milliseconds) and byte counts
     */
    public record Session(
            int operation,
            NodeId from,
            NodeId to,
            long started,
            long ended,
            long planned,
            String failure,
            int retries,
            List<Long> curve,
            List<SessionMessage> messages) {
        public Session {
            curve = List.copyOf(curve);
            messages = List.copyOf(messages);
        }

        /** Returns the number of bytes transferred by the end of the session. */
        public long moved() {
            return curve.get(curve.size() - 1);
        }

        Session with(long end, String newFailure, int newRetries, List<Long> newCurve) {
            return new Session(operation, from, to, started, end, planned, newFailure, newRetries, newCurve, messages);
        }

        Session with(List<SessionMessage> newMessages) {
            return new Session(operation, from, to, started, ended, planned, failure, retries, curve, newMessages);
        }
    }

    /**
     * One or more consecutive messages of the same kind in a stream session.
     *
     * @param text details to display after the kind, such as {@code requests 10 ranges}
     */
    public record SessionMessage(long at, NodeId from, String message, int count, long bytes, String text) {
        SessionMessage and(SessionMessage next) {
            return new SessionMessage(at, from, message, count + next.count, bytes + next.bytes, text);
        }
    }

    /**
     * An injected fault.
     *
     * @param nodes the target nodes, see {@link io.ringsim.scenario.Fault#target}
     */
    public record Fault(String kind, String nodes, String detail, long started, long ended) {
        Fault ended(long at) {
            return new Fault(kind, nodes, detail, started, at);
        }
    }

    /**
     * A selection of the client requests over time.
     *
     * @param millis the length of each interval
     * @param intervals the intervals in which a request ended, in time order
     */
    public record RequestSeries(String name, long millis, List<RequestInterval> intervals) {
        public RequestSeries {
            intervals = List.copyOf(intervals);
        }
    }

    /**
     * The requests that ended in one interval.
     *
     * @param errors the number of failed requests by kind of error
     * @param latencies p50, p95, p99 and the maximum, in microseconds, including failed requests
     */
    public record RequestInterval(long start, long succeeded, SortedMap<String, Long> errors, List<Long> latencies) {
        public RequestInterval {
            errors = Collections.unmodifiableSortedMap(new TreeMap<>(errors));
            latencies = List.copyOf(latencies);
        }
    }
}
