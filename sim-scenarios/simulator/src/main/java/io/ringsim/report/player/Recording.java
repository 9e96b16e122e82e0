package io.ringsim.report.player;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.ringsim.history.RunActivity.Session;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunResult.FaultRun;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.KeyspaceSpec;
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
 * @param replication the replication of the first keyspace
 * @param faults the injected faults by start time, without those that had no target
 */
public record Recording(
        String description,
        KeyspaceSpec.Replication replication,
        List<StateChange> states,
        List<OperationRun> operations,
        List<Session> sessions,
        Map<Link, List<SessionMessage>> messages,
        List<FaultRun> faults,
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

    /** The periodic measurements of all nodes. */
    public record NodeSamples(List<RunEvent.Utilization> utilization, List<RunEvent.Backlog> backlogs) {
        public NodeSamples {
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

    /** The two nodes that exchange the messages of a stream plan. */
    public record Link(String plan, Set<NodeId> nodes) {
        static Link of(String plan, NodeId node, NodeId peer) {
            return new Link(plan, new TreeSet<>(List.of(node, peer)));
        }
    }

    /** Returns the messages of a session, in time order. */
    public List<SessionMessage> messagesOf(Session session) {
        var start = session.start();
        return messages.getOrDefault(Link.of(start.plan(), start.node(), start.peer()), List.of());
    }

    /**
     * One or more consecutive messages of the same kind in a stream session. The player reads the components by position.
     *
     * @param text details to display after the kind, such as {@code requests 10 ranges}
     */
    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    public record SessionMessage(long at, NodeId from, String message, int count, long bytes, String text) {
        SessionMessage mergeWith(SessionMessage next) {
            return new SessionMessage(at, from, message, count + next.count, bytes + next.bytes, text);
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
