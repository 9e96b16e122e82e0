package io.ringsim.scenario.hosts;

import io.ringsim.data.Amounts;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.HostStep.Statement.Kind;
import io.ringsim.scenario.HostsSpec;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.log.NodeEventTranslator;
import io.ringsim.scenario.log.RunEvent;
import io.ringsim.scenario.log.RunListener;
import io.ringsim.scenario.log.RunResult;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.workload.MeasuredRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Converts what hosts and clients do into the events of a run, and into the operations and faults of its result. */
final class HostsLog {
    /** The interval of {@link RunEvent.RequestsCounted}. */
    private static final Duration COUNTING = Duration.ofSeconds(5);

    /** An operation that a node runs, and the start time of each of its stream sessions. */
    private record Running(
            Request request,
            Duration started,
            SortedMap<NodeId, Duration> prepared,
            List<RunResult.SessionRun> sessions) {}

    /** A completed replacement or removal. */
    private record Restoration(NodeId dead, Duration at, boolean isComplete) {}

    private final HostsSpec spec;
    private final Supplier<Duration> clock;
    private final List<RunEvent> unsent = new ArrayList<>();
    private final SortedMap<NodeId, Running> running = new TreeMap<>();
    private final List<RunResult.OperationRun> operations = new ArrayList<>();
    private final List<RunResult.FaultRun> faults = new ArrayList<>();
    private final SortedMap<Integer, Runnable> outages = new TreeMap<>();
    private final SortedMap<NodeId, Node.State> lastStates = new TreeMap<>();
    private final SortedMap<NodeId, Long> bytesIn = new TreeMap<>();
    private final SortedMap<NodeId, Long> bytesOut = new TreeMap<>();
    private final List<MeasuredRequest> requests = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    private final List<Restoration> restorations = new ArrayList<>();
    private int counted;
    private Duration countedAt = Duration.ZERO;

    HostsLog(HostsSpec spec, Supplier<Duration> clock) {
        this.spec = spec;
        this.clock = clock;
    }

    void add(RunEvent event) {
        unsent.add(event);
    }

    /** Passes the new events to the listener. Call this on the runner's thread. */
    void flush(RunListener listener) {
        if (clock.get().minus(countedAt).compareTo(COUNTING) >= 0) {

            countRequests();
        }
        unsent.forEach(listener::onEvent);
        unsent.clear();
    }

    /** Adds the event for the requests that have ended since the previous call. */
    void countRequests() {
        var now = clock.get();
        RunEvent.RequestsCounted.of(now, now.minus(countedAt), requests.subList(counted, requests.size()))
                .forEach(this::add);
        counted = requests.size();
        countedAt = now;
    }

    void measured(MeasuredRequest request) {
        requests.add(request);
    }

    /** Returns the requests of the clients and the timeline, without those of the final checks. */
    List<MeasuredRequest> requests() {
        return List.copyOf(requests);
    }

    void called(Call call) {

        var response = call.response();
        var rows = call.key() == Call.ALL_KEYS
                ? Amounts.count(response.rows().size(), "row")
                : response.rows().isEmpty()
                        ? "no row"
                        : "v = " + response.rows().get(call.key());
        add(new RunEvent.StatementEnded(
                call.end(),
                call.via(),
                call.start(),
                call.cql().replace("\"", ""),
                response.status().name().toLowerCase(Locale.ROOT),
                call.kind() == Kind.READ && call.isAcknowledged() ? rows : response.error()));
    }

    void hostStarted(int host, String how) {
        Optional.ofNullable(outages.remove(host)).ifPresent(Runnable::run);
        add(new RunEvent.HostChanged(clock.get(), HostsSpec.name(host), ("starts " + how).strip()));
    }

    void hostEnded(int host, String how) {
        add(new RunEvent.HostChanged(clock.get(), HostsSpec.name(host), how));
        for (var node : spec.nodesOf(host)) {
            end(node, Outcome.FAILED, HostsSpec.name(host) + " " + how);
        }
        outages.put(host, fault("down", HostsSpec.name(host), names(List.of(host))));
    }

    /** Records a step that could not take effect. */
    void skipped(Host host, String what) {
        skipped.add(host + " " + what);
        add(new RunEvent.HostChanged(clock.get(), host.toString(), what));
    }

    List<String> skipped() {
        return List.copyOf(skipped);
    }

    /** Records a fault of one group of hosts or between two, and returns the action that records its end. */
    Runnable faultStarted(String name, List<List<Host>> groups) {
        return fault(
                name,
                groups.stream()
                        .map(group -> group.stream().map(Host::toString).collect(Collectors.joining(" ")))
                        .collect(Collectors.joining(" | ")),
                groups.stream()
                        .map(group -> names(group.stream().map(Host::number).toList()))
                        .collect(Collectors.joining(" | ")));
    }

    private String names(List<Integer> hosts) {
        return hosts.stream()
                .flatMap(host -> spec.nodesOf(host).stream())
                .map(NodeId::value)
                .collect(Collectors.joining(" "));
    }

    private Runnable fault(String name, String detail, String nodes) {
        var started = clock.get();
        int index = faults.size();
        var impact = switch (name) {
            case "down" -> Impact.DOWN;
            case "pause" -> Impact.PAUSED;
            case "partition" -> Impact.PARTITION;
            default -> Impact.NONE;
        };
        var start = new RunEvent.FaultStarted(
                started, name, detail, FaultTarget.parse(nodes), impact, Fault.Injection.LASTING);
        faults.add(start.until(RunListener.NO_PACE));
        add(start);
        return () -> {
            faults.set(index, start.until(clock.get()));
            add(new RunEvent.FaultEnded(clock.get(), name, detail, start.whom(), Optional.of(started)));
        };
    }

    void onState(Optional<Node.State> before, Node.State state) {
        var node = state.node();
        lastStates.put(node, state);
        if (before.filter(old -> old.mode() == state.mode()).isEmpty()) {
            var location = HostsSpec.location(HostsSpec.hostOf(node));
            var tokens = tokens(state).stream().map(Token::toString).toList();
            add(new RunEvent.StateChanged(
                    clock.get(), node, state.mode(), tokens, location.datacenter(), location.rack()));
        }
        before.map(old -> old.knowledge().up()).ifPresent(old -> {
            var now = state.knowledge().up();
            var down = old.stream().filter(peer -> !now.contains(peer)).toList();
            var up = now.stream().filter(peer -> !old.contains(peer)).toList();
            if (!down.isEmpty()) {
                add(new RunEvent.LivenessChanged(clock.get(), node, down, List.of()));
            }
            if (!up.isEmpty()) {
                add(new RunEvent.LivenessChanged(clock.get(), node, List.of(), up));
            }
        });
    }

    private static List<Token> tokens(Node.State state) {
        var view = state.knowledge().view();
        return view.ring().isMember(state.node())
                ? view.ring().tokensOf(state.node())
                : view.joining().getOrDefault(state.node(), state.record().tokens());
    }

    void onEvent(Node.Event event) {
        if (event instanceof Node.OperationProgressed progress) {
            onProgress(progress.node(), progress.request(), progress.event());
        } else if (event instanceof Node.Streamed streamed
                && streamed.event() instanceof RangeStreamer.SessionEnded session) {
            bytesIn.merge(streamed.node(), session.result().bytesReceived(), Long::sum);
            bytesOut.merge(streamed.node(), session.result().bytesSent(), Long::sum);
        }
    }

    private void onProgress(NodeId node, Request request, Operation.Event event) {
        var now = clock.get();
        var operation = running.computeIfAbsent(node, any -> {
            add(new RunEvent.OperationStarted(now, request.node(), request.name(), Optional.empty(), 0));
            return new Running(request, now, new TreeMap<>(), new ArrayList<>());
        });
        if (event instanceof Operation.Step step) {
            add(new RunEvent.StepReached(now, node, request.name(), step.text()));
        } else if (event instanceof Operation.Ended ended) {
            end(node, Outcome.of(ended.outcome()), ended.outcome().reason());
            if (ended.outcome() instanceof Operation.Completed completed) {
                request.dead()
                        .ifPresent(
                                dead -> restorations.add(new Restoration(dead, now, isComplete(request, completed))));
            }
        } else if (event instanceof Operation.Streaming streaming) {
            onStreaming(node, operation, streaming.event());
        }
    }

    /** A removal can pass ranges to another node of the dead host. That node's own removal then streams them. */
    private static boolean isComplete(Request request, Operation.Completed outcome) {
        return outcome.missing().stream()
                .allMatch(data -> request instanceof RemoveNode
                        && HostsSpec.hostOf(data.replica()) == HostsSpec.hostOf(request.node()));
    }

    /** Returns the time by which all nodes of the host were replaced or removed without a report of missing data. */
    Optional<Duration> streamed(DataLoss loss) {
        var nodes = spec.nodesOf(loss.host());
        var ends = nodes.stream()
                .flatMap(node -> restorations.stream()
                        .filter(each -> each.dead().equals(node) && each.at().compareTo(loss.at()) >= 0)
                        .limit(1))
                .filter(Restoration::isComplete)
                .map(Restoration::at)
                .toList();
        return ends.size() == nodes.size() ? ends.stream().max(Comparator.naturalOrder()) : Optional.empty();
    }

    private void onStreaming(NodeId node, Running operation, RangeStreamer.Event event) {
        var now = clock.get();
        var name = operation.request().name();
        if (event instanceof RangeStreamer.Prepared session) {
            operation.prepared().put(session.peer(), now);
            add(new RunEvent.SessionPrepared(
                    now,
                    node,
                    name,
                    session.plan(),
                    session.peer(),
                    session.filesToSend(),
                    session.bytesToSend(),
                    session.filesToReceive(),
                    session.bytesToReceive(),
                    0));
        } else if (event instanceof RangeStreamer.SessionEnded) {
            var ended = (RunEvent.SessionEnded) NodeEventTranslator.translate(now, new Node.Streamed(node, event))
                    .orElseThrow();
            ended = new RunEvent.SessionEnded(
                    now,
                    node,
                    name,
                    ended.plan(),
                    ended.peer(),
                    ended.state(),
                    ended.failure(),
                    ended.filesSent(),
                    ended.bytesSent(),
                    ended.filesReceived(),
                    ended.bytesReceived(),
                    ended.retries(),
                    List.of(),
                    0);
            add(ended);
            operation.sessions().add(ended.since(operation.prepared().getOrDefault(ended.peer(), now)));
        }
    }

    private void end(NodeId node, Outcome outcome, String reason) {
        var operation = running.remove(node);
        if (operation != null) {
            var request = operation.request();
            add(new RunEvent.OperationEnded(clock.get(), request.node(), request.name(), outcome, reason, 0));
            operations.add(result(operation, outcome, reason));
        }
    }

    /** An attempt that ends in any way is expected, because hosts and the operator retry until one completes. */
    private RunResult.OperationRun result(Running operation, Outcome outcome, String reason) {
        return new RunResult.OperationRun(
                operation.request().name(),
                operation.request().node(),
                outcome,
                outcome != Outcome.UNFINISHED,
                reason,
                operation.started(),
                clock.get(),
                operation.sessions(),
                Optional.empty());
    }

    List<RunResult.OperationRun> operations() {
        var all = new ArrayList<>(operations);
        running.values().forEach(operation -> all.add(result(operation, Outcome.UNFINISHED, "")));
        all.sort(Comparator.comparing(RunResult.OperationRun::started));
        return all;
    }

    List<RunResult.FaultRun> faults() {
        var now = clock.get();
        return faults.stream()
                .map(fault -> fault.ended().compareTo(now) <= 0
                        ? fault
                        : new RunResult.FaultRun(
                                fault.fault(),
                                fault.detail(),
                                fault.started(),
                                now,
                                fault.target(),
                                fault.impact(),
                                fault.injection()))
                .toList();
    }

    /** Returns the last known state of each node that has started. */
    List<RunResult.NodeRun> nodes(Fleet fleet) {
        var owned = fleet.states().stream()
                .map(Node.State::knowledge)
                .filter(known ->
                        known.view().ring().size() > 0 && !known.keyspaces().isEmpty())
                .findFirst()
                .map(known ->
                        known.view().ring().ownership(known.keyspaces().get(0).replication()))
                .orElseGet(TreeMap::new);
        return lastStates.values().stream()
                .map(state -> {
                    var node = state.node();
                    var host = fleet.hostOf(node);
                    boolean isGone = !host.isMember() && !owned.containsKey(node);
                    return new RunResult.NodeRun(
                            node,
                            HostsSpec.location(host.number()),
                            isGone ? List.of() : tokens(state),
                            (isGone ? Mode.DRAINED : state.mode()).toString(),
                            host.isRunning(),
                            host.load(node),
                            bytesIn.getOrDefault(node, 0L),
                            bytesOut.getOrDefault(node, 0L),
                            owned.getOrDefault(node, 0.0));
                })
                .toList();
    }
}
