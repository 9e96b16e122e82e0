package io.ringsim.scenario.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.node.Mode;
import io.ringsim.process.RunningNode;
import io.ringsim.ring.NodeId;
import io.ringsim.run.ScriptedRun;
import io.ringsim.scenario.conformance.Event.Kind;
import io.ringsim.scenario.conformance.Observations.Requests;
import io.ringsim.sim.RingClients;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * A simulated operator who repeats the actions of a recording.
 *
 * <p>Each action follows the last thing that the real operator had seen, after the same time: the previous action, the
 * end of an operation, or a completed session of a running one. It also waits for the hints that had been delivered.
 */
final class Replay {
    /** The real rings had been running, so their failure detectors had samples. */
    private static final Duration WARM_UP = Duration.ofSeconds(10);

    /** How long the operator waits for something that the real one has seen. The comparison then shows it missing. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** How long the recorder keeps observing after a planned operation. */
    private static final Duration TAIL = Duration.ofSeconds(20);

    private static final String HINTS = "hints of ";

    private final SimulatedLog log;
    private final ScriptedRun run;
    private final Recording recording;
    private final Duration latencyAfterRestart;
    private final List<RingClients> clients = new ArrayList<>();
    private Map<String, Double> seen = new TreeMap<>();
    private int seenEvents;

    private Replay(SimulatedLog log, ScriptedRun run, Recording recording, Duration latencyAfterRestart) {
        this.log = log;
        this.run = run;
        this.recording = recording;
        this.latencyAfterRestart = latencyAfterRestart;
    }

    /** Repeats a recording after its predecessors, and returns the observations of each by name. */
    static Map<String, Observations> of(
            Recording last, long seed, List<String> overrides, Duration latencyAfterRestart) {
        var log = new SimulatedLog();
        var observed = new LinkedHashMap<String, Observations>();
        try (var run = new ScriptedRun(last.scenario(overrides), seed, log)) {
            run.ring().runFor(WARM_UP);
            for (var recording : last.series()) {
                observed.put(recording.name(), new Replay(log, run, recording, latencyAfterRestart).repeat());
            }
            assertThat(log.ring().actorFailures()).as("seed %d", seed).isEmpty();
        }
        return observed;
    }

    private Observations repeat() {
        recording.changedSettings().ifPresent(settings -> run.inject("do: set, " + settings));
        recording.joining().ifPresent(node -> {
            run.inject("do: bootstrap, node: " + node);
            await(() -> log.events().stream().anyMatch(event -> event.is(Kind.RECEIVES, node)));
        });
        log.reset(recording.client().map(Client::valueBytes).orElse(0));

        var real = recording.observed().events();
        double previous = real.get(0).time();
        double previousHere = log.now();
        for (int i = 0; i < real.size(); i++) {
            var action = real.get(i);
            if (action.kind().isAction()) {
                double due = dueTime(action, real.subList(0, i), previous, previousHere);
                run.ring().runFor(Duration.ofMillis(Math.max(0, Math.round(1000 * (due - log.now())))));
                previous = action.time();
                previousHere = log.now();
                take(action);
            }
        }
        if (!recording.isRecorded()) {
            await(() -> log.ring().unfinishedOperations().isEmpty());
            run.ring().runFor(TAIL);
        }
        return new Observations(List.copyOf(log.events()), requests(), new TreeMap<>(log.peaks()));
    }

    /** Waits for what the real operator has seen since the previous action, and returns the time of the next one. */
    private double dueTime(Event action, List<Event> before, double previous, double previousHere) {
        var awaited = milestones(before, false);
        awaited.values().removeIf(time -> time < previous);
        await(() -> seen().keySet().containsAll(awaited.keySet()));
        double anchor = previous;
        double anchorHere = previousHere;
        for (var milestone : awaited.entrySet()) {
            var here = seen().get(milestone.getKey());
            // The dispatch of hints has a random phase, so it is no anchor.
            if (here != null
                    && milestone.getValue() > anchor
                    && !milestone.getKey().startsWith(HINTS)) {
                anchor = milestone.getValue();
                anchorHere = here;
            }
        }
        return anchorHere + action.time() - anchor;
    }

    private Map<String, Double> seen() {
        if (seenEvents != log.events().size()) {
            seenEvents = log.events().size();
            seen = milestones(log.events(), true);
        }
        return seen;
    }

    /** Returns the times of the events that an action can follow, by a name that is the same in both runs. */
    private static Map<String, Double> milestones(List<Event> events, boolean withAllSessions) {
        var times = new TreeMap<String, Double>();
        for (var operation : Operation.in(events)) {
            operation.ownEnd().ifPresent(end -> times.put(operation.name(), end.time()));
            if (withAllSessions || operation.end().isEmpty()) {
                var completions = operation.completions();
                for (int i = 0; i < completions.length; i++) {
                    times.put(operation.name() + ", session " + (i + 1), completions[i]);
                }
            }
        }
        for (var outage : Outage.in(events)) {
            outage.deliveries().forEach((peer, time) -> times.put(HINTS + peer + ", " + outage.name(), time));
        }
        return times;
    }

    private void await(BooleanSupplier condition) {
        run.ring().runUntil(condition, TIMEOUT);
    }

    private void take(Event action) {
        var node = action.node();
        log.addAction(action.kind() == Kind.COUNT_ROWS ? countRows(action) : action);
        switch (action.kind()) {
            case JOIN -> join(action);
            case START -> restart(node);
            case SIGKILL -> kill(node);
            case SIGTERM -> terminate(node);
            case SIGSTOP -> run.ring().node(node).pause();
            case SIGCONT -> run.ring().node(node).resume();
            case NODETOOL -> run.inject(nodetool(action));
            case CQL -> run.inject("do: cql, node: " + node + ", statement: \"" + action.detail() + "\"");
            case WRITE -> start(recording.client().orElseThrow().writing(action.amount(), keyspace(), nextName()));
            case START_CLIENTS -> start(recording.client().orElseThrow().workload(keyspace(), nextName()));
            case STOP_CLIENTS -> clients.forEach(RingClients::stop);
            default -> {} // the other actions only observe
        }
    }

    private RunningNode node(String name) {
        return log.ring().node(name);
    }

    private void join(Event action) {
        var node = action.node();
        if (log.ring().find(new NodeId(node)).isPresent()) {
            kill(node); // after a failed stream, the process is still running
            run.ring().node(node).start();
        } else if (action.detail().isEmpty()) {
            var first = run.scenario().ring().datacenters().get(0).name();
            run.inject("do: bootstrap, node: " + node + ", dc: " + first);
        } else if (action.firstWord().equals("in")) {
            var location = action.lastWord().split("/", -1);
            run.inject("do: bootstrap, node: " + node + ", dc: " + location[0] + ", rack: " + location[1]);
        } else {
            run.inject("do: replace, node: " + node + ", dead: " + action.detail());
        }
    }

    private void restart(String node) {
        run.ring().node(node).start();
        if (!latencyAfterRestart.isZero()) {
            run.inject("fault: delay, from: " + node + ", latency: " + latencyAfterRestart.toMillis() + "ms");
        }
    }

    private void kill(String node) {
        if (node(node).isRunning()) {
            run.inject("fault: kill, node: " + node);
        }
    }

    /** Cassandra's shutdown hook drains the node. */
    private void terminate(String node) {
        if (node(node).mode() != Mode.DRAINED) {
            run.inject("do: drain, node: " + node);
            await(() -> node(node).operation().orElseThrow().isDone());
        }
        kill(node);
    }

    private String nodetool(Event action) {
        var command = action.detail();
        var node = action.node();
        if (command.matches("drain|decommission|flush|(cleanup|repair -full) \\w+")) {
            return "do: " + action.firstWord() + ", node: " + node;
        }
        if (command.matches("move -?\\d+")) {
            return "do: move, node: " + node + ", token: \"" + action.lastWord() + "\"";
        }
        if (command.matches("removenode \\S+")) { // no log line maps the host ID to its node
            var dead = log.ring().nodes().stream()
                    .filter(any -> any.ownsTokens() && !any.isRunning())
                    .toList();
            if (dead.size() == 1) {
                log.removes(node, dead.get(0).id().value());
                return "do: remove, node: " + dead.get(0).id() + ", by: " + node;
            }
        }
        throw new IllegalArgumentException(recording.name() + ": cannot repeat nodetool " + command);
    }

    private Event countRows(Event action) {
        var rows = new AtomicLong();
        var table = Workload.on(keyspace(), action.detail()).table();
        ((RowsNodeDisk) node(action.node()).disk()).scan(table, partition -> rows.incrementAndGet());
        return new Event(action.time(), action.node(), action.kind(), action.detail(), rows.get());
    }

    private String keyspace() {
        return run.scenario().keyspaces().get(0).name();
    }

    private String nextName() {
        return "w" + run.scenario().workloads().size();
    }

    private void start(Workload workload) {
        clients.add(run.ring().run(workload));
    }

    private List<Requests> requests() {
        var requests = new ArrayList<Requests>();
        for (var client : clients) {
            for (var request : client.history().requests()) {
                var type = Client.typeAt(request.type().toString(), request.level());
                requests.add(
                        new Requests(type, request.error(), 1, request.latency().toNanos() / 1e6));
            }
        }
        return requests;
    }
}
