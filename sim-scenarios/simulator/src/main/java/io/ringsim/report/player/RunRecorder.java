package io.ringsim.report.player;

import io.ringsim.report.player.Recording.Fault;
import io.ringsim.report.player.Recording.Operation;
import io.ringsim.report.player.Recording.Session;
import io.ringsim.report.player.Recording.SessionMessage;
import io.ringsim.report.player.Recording.StateChange;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Fault.Injection;
import io.ringsim.scenario.log.RunEvent;
import io.ringsim.scenario.log.RunListener.Stream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds a {@link Recording} from the events of a run. A recording can also be taken while the run is in progress. */
public final class RunRecorder {
    /** Identifies the sessions of one stream plan with one peer. */
    private record Key(String plan, String peer) {}

    private final List<StateChange> states = new ArrayList<>();
    private final List<Operation> operations = new ArrayList<>();
    private final List<Session> sessions = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    private final List<RunEvent.InvariantViolated> violations = new ArrayList<>();
    private final List<RunEvent.LivenessChanged> livenessChanges = new ArrayList<>();
    private final List<RunEvent.GossipSpread> gossip = new ArrayList<>();
    private final List<RunEvent.Utilization> utilization = new ArrayList<>();
    private final RequestIntervals clients = new RequestIntervals();
    private final Map<Key, Integer> open = new LinkedHashMap<>();
    private final Map<Key, SessionMessageLog> messageLogs = new LinkedHashMap<>();
    private final Map<Integer, Key> messageLogKeys = new LinkedHashMap<>();
    private String description = "";
    private String replication = "";

    public void onEvent(RunEvent event) {
        long at = event.at().toMillis();
        if (event instanceof RunEvent.ScenarioStarted scenario) {
            description = scenario.description();
            replication = scenario.replication();
        } else if (event instanceof RunEvent.StateChanged changed) {
            onState(at, changed);
        } else if (event instanceof RunEvent.OperationStarted started) {
            String dead = started.dead().map(NodeId::value).orElse("");
            operations.add(new Operation(started.operation(), started.node(), dead, at, Recording.OPEN, "", ""));
        } else if (event instanceof RunEvent.OperationEnded ended) {
            onOperationEnded(at, ended);
        } else if (event instanceof RunEvent.SessionPrepared prepared) {
            onPrepared(at, prepared);
        } else if (event instanceof RunEvent.SessionEnded ended) {
            onSessionEnded(at, ended);
        } else if (event instanceof RunEvent.MessageSent message) {
            onMessage(at, message);
        } else if (event instanceof RunEvent.FaultStarted fault && fault.injection() != Injection.NO_TARGET) {
            faults.add(new Fault(
                    fault.fault(),
                    fault.whom().toString(),
                    fault.detail(),
                    at,
                    fault.injection() == Injection.LASTING ? Recording.OPEN : at));
        } else if (event instanceof RunEvent.FaultEnded fault) {
            endFault(at, fault.fault(), fault.whom().toString(), fault.detail());
        } else if (event instanceof RunEvent.RequestsCounted requests) {
            clients.add(requests);
        } else if (event instanceof RunEvent.LivenessChanged changed) {
            livenessChanges.add(changed);
        } else if (event instanceof RunEvent.GossipSpread spread) {
            gossip.add(spread);
        } else if (event instanceof RunEvent.Utilization sample) {
            utilization.add(sample);
        } else if (event instanceof RunEvent.InvariantViolated violation) {
            violations.add(violation);
        }
    }

    /**
     * Records a state change and ends any crash fault of the node. A node that reports its state is running: it may
     * have been restarted manually, or with an empty disk.
     */
    private void onState(long at, RunEvent.StateChanged event) {
        var node = event.node();
        states.add(new StateChange(at, node, event.state().name(), String.join(" ", event.tokens())));
        faults.stream()
                .filter(fault -> fault.kind().equals("crash") && fault.nodes().equals(node.value()))
                .toList()
                .forEach(crash -> endFault(at, crash.kind(), crash.nodes(), crash.detail()));
    }

    /** Ends the crash fault of a node that was removed or replaced, because the node no longer belongs to the ring. */
    private void onNodeRemoved(long at, String dead) {
        endFault(at, "crash", dead, dead);
    }

    private void endFault(long at, String kind, String nodes, String detail) {
        faults.replaceAll(fault -> fault.ended() == Recording.OPEN
                        && fault.kind().equals(kind)
                        && fault.nodes().equals(nodes)
                        && fault.detail().equals(detail)
                ? fault.ended(at)
                : fault);
    }

    private void onOperationEnded(long at, RunEvent.OperationEnded event) {
        var node = event.node();
        for (int i = 0; i < operations.size(); i++) {
            var operation = operations.get(i);
            if (operation.outcome().isEmpty()
                    && operation.node().equals(node)
                    && operation.name().equals(event.operation())) {
                operations.set(i, operation.ended(at, event.outcome().word(), event.reason()));
                if (event.outcome() == Expectation.Outcome.COMPLETED) {
                    onNodeRemoved(at, operation.name().equals("remove") ? node.value() : operation.dead());
                }
                return;
            }
        }
    }

    private void onPrepared(long at, RunEvent.SessionPrepared event) {
        var node = event.node();
        var peer = event.peer();
        long in = event.bytesToReceive();
        long out = event.bytesToSend();
        var key = new Key(event.plan(), peer.value());
        open.put(key, sessions.size());
        messageLogKeys.put(sessions.size(), pair(key.plan(), node.value(), peer.value()));
        sessions.add(new Session(
                operationOf(node),
                in >= out ? peer : node,
                in >= out ? node : peer,
                at,
                Recording.OPEN,
                in + out,
                "",
                0,
                List.of(at, 0L),
                List.of()));
    }

    /**
     * Returns the index of the node's running operation. If there is none, returns another running operation, such as
     * the removal of a dead node that this node streams for, or -1.
     */
    private int operationOf(NodeId node) {
        int others = -1;
        for (int i = operations.size() - 1; i >= 0; i--) {
            if (operations.get(i).outcome().isEmpty()) {
                if (operations.get(i).node().equals(node)) {
                    return i;
                }
                others = i;
            }
        }
        return others;
    }

    private void onSessionEnded(long at, RunEvent.SessionEnded event) {
        var index = open.get(new Key(event.plan(), event.peer().value()));
        if (index == null) {
            return;
        }
        var session = sessions.get(index);
        long moved = event.bytesReceived() + event.bytesSent();
        boolean isCurve = !event.curve().isEmpty() && event.curve().size() % 2 == 0;
        var curve = isCurve ? event.curve() : List.of(session.started(), 0L, at, moved);
        sessions.set(index, session.with(at, event.failure(), event.retries(), curve));
    }

    private static Key pair(String plan, String one, String other) {
        return one.compareTo(other) < 0 ? new Key(plan, one + " " + other) : new Key(plan, other + " " + one);
    }

    private void onMessage(long at, RunEvent.MessageSent event) {
        var node = event.node();
        var parts = new ArrayList<String>();
        if (event.ranges() > 0) {
            parts.add("requests " + count(event.ranges(), "range"));
        }
        if (event.files() > 0) {
            parts.add("offers " + count(event.files(), "file"));
        }
        if (!event.text().isEmpty()) {
            parts.add(event.text());
        }
        messageLogs
                .computeIfAbsent(pair(event.plan(), node.value(), event.to().value()), any -> new SessionMessageLog())
                .add(new SessionMessage(at, node, event.message(), 1, event.bytes(), String.join(", ", parts)));
    }

    private static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** Records the progress of the active stream sessions. */
    public void onStreams(Duration now, List<Stream> streams) {
        for (var stream : streams) {
            var index = open.get(new Key(stream.plan(), stream.peer().value()));
            if (index != null && sessions.get(index).ended() == Recording.OPEN) {
                var session = sessions.get(index);
                var grown = new ArrayList<>(session.curve());
                grown.addAll(List.of(now.toMillis(), stream.bytes()));
                sessions.set(index, session.with(Recording.OPEN, "", 0, grown));
            }
        }
    }

    /** Returns everything recorded so far. */
    public Recording recording() {
        var withMessages = new ArrayList<Session>();
        for (int i = 0; i < sessions.size(); i++) {
            var messageLog = messageLogs.get(messageLogKeys.get(i));
            withMessages.add(
                    messageLog == null ? sessions.get(i) : sessions.get(i).with(messageLog.rows()));
        }

        return new Recording(
                description,
                replication,
                states,
                operations,
                withMessages,
                faults,
                violations,
                livenessChanges,
                gossip,
                clients.series(),
                utilization);
    }
}
