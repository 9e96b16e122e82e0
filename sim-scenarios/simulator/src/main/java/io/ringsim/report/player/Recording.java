package io.ringsim.report.player;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.ringsim.data.Amounts;
import io.ringsim.history.RunActivity.Session;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunResult.FaultRun;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The events of a run that the player needs to draw the ring at any point in time. Times are milliseconds of virtual
 * time.
 *
 * @param description the description of the scenario
 * @param hits the messages of stream sessions on which faults have acted
 * @param faults the injected faults by start time, without those that had no target
 */
public record Recording(
        String description,
        List<StateChange> states,
        List<OperationRun> operations,
        List<Session> sessions,
        Map<Link, List<SessionMessage>> messages,
        List<FaultRun> faults,
        List<RunEvent.FaultHit> hits,
        List<RunEvent.BoundApplied> bounds,
        List<RunEvent.InvariantViolated> violations,
        Gossip gossip,
        List<RequestSeries> clients,
        NodeSamples samples) {
    public Recording {
        states = List.copyOf(states);
        operations = List.copyOf(operations);
        sessions = List.copyOf(sessions);
        messages = Collections.unmodifiableMap(new LinkedHashMap<>(messages));
        faults = List.copyOf(faults);
        hits = List.copyOf(hits);
        bounds = List.copyOf(bounds);
        violations = List.copyOf(violations);
        clients = List.copyOf(clients);
    }

    /** The times at which nodes marked peers DOWN or UP, and the spread of state changes through the ring. */
    public record Gossip(List<RunEvent.LivenessChanged> livenessChanges, List<RunEvent.GossipSpread> spreads) {
        public Gossip {
            livenessChanges = List.copyOf(livenessChanges);
            spreads = List.copyOf(spreads);
        }
    }

    /** The measurements of all nodes, in time order. */
    public record NodeSamples(
            List<RunEvent.Utilization> utilization,
            List<RunEvent.Backlog> backlogs,
            List<RunEvent.LoadSampled> loads,
            List<RunEvent.OwnershipChanged> ownership,
            List<RunEvent.PendingChanged> pending) {
        public NodeSamples {
            loads = List.copyOf(loads);
            ownership = List.copyOf(ownership);
            pending = List.copyOf(pending);
            utilization = List.copyOf(utilization);
            backlogs = List.copyOf(backlogs);
        }
    }

    /**
     * A change of a node's state.
     *
     * @param tokens the node's new tokens, separated by spaces; empty if the tokens are unchanged
     */
    public record StateChange(long at, NodeId node, String state, String tokens) {}

    /** The two nodes that exchange the messages of a stream plan, in one attempt. */
    public record Link(String plan, Set<NodeId> nodes, int attempt) {
        public static Link of(RunEvent.MessageSent message) {
            return of(message.plan(), message.node(), message.to(), message.attempt());
        }

        public static Link of(RunEvent.FaultHit hit) {
            return of(hit.plan(), hit.node(), hit.to(), hit.attempt());
        }

        public static Link of(Session session) {
            var start = session.start();
            return of(start.plan(), start.node(), start.peer(), start.attempt());
        }

        private static Link of(String plan, NodeId node, NodeId peer, int attempt) {
            return new Link(plan, new TreeSet<>(List.of(node, peer)), attempt);
        }
    }

    /** Returns the messages of a session. */
    public List<SessionMessage> messagesOf(Session session) {
        return messages.getOrDefault(Link.of(session), List.of());
    }

    /**
     * One or more consecutive messages of the same kind in a stream session.
     *
     * @param at the time of the first of them
     * @param lastAt the time of the last of them
     * @param text details to display, such as {@code requests 10 ranges}, or the name of the first file
     */
    public record SessionMessage(
            long at,
            long lastAt,
            NodeId from,
            String message,
            int count,
            long bytes,
            String text,
            boolean isRetry,
            Fate fate) {
        /** What a row stands for. */
        public enum Fate {
            SENT,
            /** A message that a fault has dropped. Its time is that of the loss. */
            LOST,
            /** No message, but a note on what a fault has done to one. */
            HIT
        }

        SessionMessage mergeWith(SessionMessage next) {
            return new SessionMessage(
                    at, next.at, from, message, count + next.count, bytes + next.bytes, text, isRetry, fate);
        }

        SessionMessage lostAt(long time) {
            return new SessionMessage(time, time, from, message, count, bytes, text, isRetry, Fate.LOST);
        }

        /** Returns whether the messages announce files. */
        public boolean isFile() {
            return message.equals("File");
        }

        public boolean isPrepare() {
            return message.equals("Prepare");
        }

        /** Returns whether the message reports that its session has failed. */
        public boolean isFailure() {
            return message.equals("SessionFailed");
        }

        /** Returns the label of the arrow in a diagram. */
        public String label() {
            var last = lastAt > at ? ", the last at " + Amounts.timestamp(Duration.ofMillis(lastAt)) : "";
            if (isFile()) {
                var file = text.isEmpty() ? "File" : text;
                return (count > 1 ? count + " files" : file) + ", " + Amounts.bytes(bytes) + last;
            }
            return (count > 1 ? count + " \u00d7 " : "") + message + (text.isEmpty() ? "" : ": " + text) + last;
        }
    }

    /** The workload and the consistency level of a set of requests. */
    public record RequestSource(String workload, String level) {}

    /**
     * A selection of the client requests over time.
     *
     * @param millis the length of each interval
     * @param until the time until which requests have been counted
     * @param intervals the intervals in which a request ended, in time order
     */
    public record RequestSeries(
            String name, List<RequestSource> sources, long millis, long until, List<RequestInterval> intervals) {
        public RequestSeries {
            sources = List.copyOf(sources);
            intervals = List.copyOf(intervals);
        }
    }

    /**
     * The requests that ended in one interval. The player reads the components by position.
     *
     * @param errors the number of failed requests by kind of error
     * @param latencies p50, p95, p99 and the maximum, in microseconds, including failed requests; empty if the
     *     interval has only declared traffic
     * @param unchecked the declared requests that may have failed or succeeded
     */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    public record RequestInterval(
            long start, long succeeded, SortedMap<String, Long> errors, List<Long> latencies, long unchecked) {
        public RequestInterval {
            errors = Collections.unmodifiableSortedMap(new TreeMap<>(errors));
            latencies = List.copyOf(latencies);
        }
    }
}
