package io.ringsim.report;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.ringsim.history.RunActivity;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.FaultRun;
import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.metric.Bound;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricTable;
import io.ringsim.metric.TimeSeries;
import io.ringsim.report.player.Recording;
import io.ringsim.report.player.Recording.StateChange;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.scenario.Impact;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Converts a run to the JSON that the player reads ({@code ringsim/play/1}). Times are milliseconds of virtual time.
 * The JSON holds events rather than frames; the player computes each frame from the events.
 */
final class PlayJson {
    static final String SCHEMA = "ringsim/play/1";

    /** Ownership is rounded to four decimal places, which keeps the page small. */
    private static final double SHARE_STEPS = 10_000;

    private static final int MAX_LIVENESS_CHANGES = 3_000;

    private final RunResult run;
    private final Recording recording;
    private final TimeSeries series;
    private final long end;
    /** The location, tokens, initial state and final state of each node. */
    private final Map<NodeId, NodeInfo> nodes = new LinkedHashMap<>();

    private final List<Location> places = new ArrayList<>();
    private final Positions positions;

    private record NodeInfo(Location location, Optional<NodeRun> before, Optional<NodeRun> after, List<Token> tokens) {
        List<Long> loadBeforeAndAfter() {
            return Stream.of(before, after)
                    .map(node -> node.map(NodeRun::load).orElse(0L))
                    .toList();
        }

        List<Double> ownershipBeforeAndAfter() {
            return Stream.of(before, after)
                    .map(node -> Math.round(node.map(NodeRun::owns).orElse(0.0) * SHARE_STEPS) / SHARE_STEPS)
                    .toList();
        }
    }

    private PlayJson(StoredRun stored) {
        this.run = stored.result();
        this.recording = stored.recording();
        this.series = stored.series();
        this.end = run.virtualTime().toMillis();
        for (var row : NodeTable.rows(stored.before(), run.nodes())) {
            var location = row.latest().location();
            if (!places.contains(location)) {
                places.add(location);
            }
            nodes.put(row.node(), new NodeInfo(location, row.before(), row.after(), tokens(row)));
        }
        this.positions = new Positions(Stream.concat(
                        nodes.values().stream().flatMap(info -> info.tokens().stream()),
                        run.nodes().stream().flatMap(node -> node.tokens().stream()))
                .toList());
    }

    /** Returns the node's initial tokens or, for a node that joined later, the tokens that it joined with. */
    private List<Token> tokens(NodeTable.Row row) {
        return row.before()
                .map(NodeRun::tokens)
                .filter(tokens -> !tokens.isEmpty())
                .or(() -> row.after().map(NodeRun::tokens).filter(tokens -> !tokens.isEmpty()))
                .orElseGet(() -> firstAnnouncedTokens(row.node()));
    }

    private List<Token> firstAnnouncedTokens(NodeId node) {
        for (var state : recording.states()) {
            if (state.node().equals(node) && !state.tokens().isEmpty()) {
                return parseTokens(state.tokens());
            }
        }
        return List.of();
    }

    /**
     * Parses tokens with the partitioner of the other nodes. Returns an empty list if the text is not valid for that
     * partitioner.
     */
    private List<Token> parseTokens(String tokens) {
        return nodes.values().stream()
                .flatMap(info -> info.tokens().stream())
                .findFirst()
                .map(EventJson::partitioner)
                .map(partitioner -> parseTokens(partitioner, tokens))
                .orElse(List.of());
    }

    private static List<Token> parseTokens(String partitioner, String tokens) {
        try {
            return Arrays.stream(tokens.split(" ", -1))
                    .map(token -> EventJson.token(partitioner, token))
                    .toList();
        } catch (IllegalArgumentException malformed) {
            return List.of();
        }
    }

    /** The root of the JSON document. Nested lists are tuples, which keep the page small. */
    record Play(
            @JsonUnwrapped Optional<Live> live,
            String format,
            String name,
            String description,
            RunResult.Verdict outcome,
            String reason,
            long end,
            long failedAt,
            Replication replication,
            CheckCount checks,
            List<List<String>> places,
            List<PlayedNode> nodes,
            List<List<?>> states,
            List<PlayedOperation> operations,
            List<PlayedSession> sessions,
            List<PlayedFault> faults,
            List<List<?>> violations,
            List<List<?>> unmet,
            List<List<?>> beliefs,
            boolean beliefsOmitted,
            List<List<?>> gossip,
            List<List<?>> steps,
            List<PlayedClients> clients,
            NodeGrid utilization,
            NodeGrid backlogs,
            List<PlayedMetric> metrics,
            List<Bound> bounds,
            List<List<?>> disks) {}

    /** A time series that has no chart of its own. A window without a value is empty. */
    record PlayedMetric(String title, Metric.Unit unit, long millis, List<Optional<Double>> values) {}

    record Live(
            boolean live,
            Optional<Long> speed,
            Optional<LiveSnapshot.State> pace,
            Optional<Boolean> idle,
            Optional<LiveSnapshot.Playground> playground) {}

    record Replication(int simple, Map<String, Integer> factors) {}

    record CheckCount(long held, long all, List<String> expected) {}

    record PlayedNode(NodeId id, int rack, boolean first, String tokens, List<Long> load, List<Double> owns) {}

    record PlayedOperation(
            String name, NodeId node, String dead, long start, long end, String outcome, String reason) {}

    record PlayedSession(
            int op,
            NodeId from,
            NodeId to,
            long start,
            long end,
            long bytes,
            String failure,
            List<Long> curve,
            List<List<?>> talk) {}

    record PlayedClients(String name, long millis, List<List<?>> intervals) {}

    record PlayedFault(String kind, Impact impact, String nodes, String detail, long start, long end) {}

    /** Returns the JSON as one line of ASCII, with the characters that are markup in HTML or XML escaped. */
    static String of(StoredRun run) {
        return escapeMarkup(Json.compact(new PlayJson(run).play(Optional.empty())));
    }

    /** Returns the JSON for a run in progress, escaped in the same way as by {@link #of}. */
    static String live(StoredRun run, Optional<LiveSnapshot.Control> control) {
        var live = new Live(
                true,
                control.map(pace -> (long) pace.speed()),
                control.map(LiveSnapshot.Control::state),
                control.map(LiveSnapshot.Control::idle),
                control.map(LiveSnapshot.Control::playground));
        return escapeMarkup(Json.compact(new PlayJson(run).play(Optional.of(live))));
    }

    private static String escapeMarkup(String json) {
        var result = new StringBuilder(json.length());
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            boolean isMarkup = c == '<' || c == '>' || c == '&';
            if (isMarkup || c > '~') {
                result.append(String.format("\\u%04x", (int) c));
            } else {
                result.append(c);
            }
        }
        return result.toString();
    }

    private Play play(Optional<Live> live) {
        return new Play(
                live,
                SCHEMA,
                run.scenario(),
                recording.description(),
                run.outcome(),
                live.isPresent() ? run.summary() : run.headline().orElse(run.reason()),
                end,
                failedAt(),
                replication(),
                checks(),
                map(places, place -> List.of(place.datacenter(), place.rack())),
                map(nodes.entrySet(), node -> playedNode(node.getKey(), node.getValue())),
                stateTuples(),
                map(recording.operations(), this::toJson),
                map(recording.sessions(), this::toJson),
                map(recording.faults(), this::toJson),
                map(recording.violations(), violation -> violationTuple(violation, live.isPresent())),
                failedExpectations(),
                beliefs(),
                recording.livenessChanges().size() > MAX_LIVENESS_CHANGES,
                map(recording.gossip(), spread -> List.of(spread.at().toMillis(), spread.unaware())),
                map(
                        run.steps(),
                        step -> List.of(
                                step.label(),
                                step.started().toMillis(),
                                step.ended().toMillis())),
                map(recording.clients(), PlayJson::toJson),
                NodeGrid.ofUtilization(recording.utilization(), end),
                NodeGrid.ofBacklogs(recording.backlogs(), end),
                metrics(),
                run.bounds(),
                map(series.disks(), row -> List.of(row.node(), row.millis(), row.capacity(), row.parts())));
    }

    /** Returns the series of the plug-ins, and the built-in ones that were not always zero. */
    private List<PlayedMetric> metrics() {
        var columns = List.of("missing_replicas.peak", "credit_wait_s", "clients.stale_reads");

        var chartedMetrics = new ArrayList<Metric>();
        for (var column : columns) {
            if (run.metrics().getOrDefault(column, 0.0) > 0) {
                chartedMetrics.add(MetricTable.BUILT_IN.ofColumn(column).orElseThrow());
            }
        }
        chartedMetrics.addAll(run.pluginMetrics());
        chartedMetrics.removeIf(metric -> !series.values().containsKey(metric.column()));
        return map(chartedMetrics, this::toJson);
    }

    /**
     * The last item has the node of the operation whose outcome the violation restates, if it does. Only a live page
     * needs the message, because a report has it in its header or its table of checks.
     */
    private static List<?> violationTuple(RunEvent.InvariantViolated violation, boolean isLive) {
        boolean isOfOperation = violation.problem() == ViolationKind.OPERATION_OUTCOME
                || violation.problem() == ViolationKind.OPERATION_HUNG;
        return List.of(
                violation.at().toMillis(),
                violation.invariant(),
                isLive ? violation.detail() : "",
                violation.headline(),
                isOfOperation ? violation.nodes() : List.of());
    }

    private static <T, R> List<R> map(Collection<T> items, Function<T, R> mapping) {
        return items.stream().map(mapping).toList();
    }

    /** Returns the time at which the report opens: the first violation, else the first failed expectation, else the end. */
    private long failedAt() {
        var expected = Checks.expectedViolations(run);
        var firstViolationAt = recording.violations().stream()
                .filter(violation ->
                        run.outcome() == RunResult.Verdict.PASSED || !expected.contains(violation.invariant()))
                .findFirst()
                .map(violation -> violation.at().toMillis());
        var unmet = run.expectations().stream()
                .filter(RunResult.ExpectationRun::failsRun)
                .findFirst()
                .flatMap(RunResult.ExpectationRun::decided)
                .map(Duration::toMillis);
        return firstViolationAt.or(() -> unmet).orElse(end);
    }

    /** Returns the time, node and state of each state change, followed by the new tokens if the node has moved. */
    private List<List<?>> stateTuples() {
        var currentTokens = new LinkedHashMap<NodeId, List<Token>>();
        nodes.forEach((node, info) -> currentTokens.put(node, sorted(info.tokens())));

        var tuples = new ArrayList<List<?>>();
        for (var state : states()) {
            var tuple =
                    new ArrayList<Object>(List.of(state.at(), state.node(), hasLeft(state) ? "LEFT" : state.state()));
            var tokens = state.tokens().isEmpty() ? List.<Token>of() : sorted(parseTokens(state.tokens()));
            if (!tokens.isEmpty() && !tokens.equals(currentTokens.get(state.node()))) {
                currentTokens.put(state.node(), tokens);
                tuple.add(positions.of(tokens));
            }
            tuples.add(tuple);
        }
        return tuples;
    }

    private static List<Token> sorted(List<Token> tokens) {
        return tokens.stream().sorted().toList();
    }

    /** Returns whether the node has left the ring. A drained node keeps its ranges, unless other nodes removed it. */
    private boolean hasLeft(StateChange state) {
        return switch (state.state()) {
            case "DECOMMISSIONED" -> true;
            case "DRAINED" ->
                run.nodes().stream()
                        .anyMatch(node -> node.node().equals(state.node())
                                && node.tokens().isEmpty());
            default -> false;
        };
    }

    /** Returns a factor per datacenter, or a single factor for the ring. Transient replicas count: {@code 3/1} is 3. */
    private Replication replication() {
        var factors = new LinkedHashMap<String, Integer>();
        recording.replication().options().forEach((name, value) -> {
            if (value.matches("\\d{1,6}(/.*)?")) {
                factors.put(name, Integer.valueOf(value.split("/", 2)[0]));
            }
        });
        int simple = requireNonNullElse(factors.remove("replication_factor"), 1);
        return new Replication(factors.isEmpty() ? Math.max(1, simple) : 0, factors);
    }

    private CheckCount checks() {
        long passedExpectations = run.expectations().stream()
                .filter(RunResult.ExpectationRun::passed)
                .count();
        long passedInvariants = run.invariants().stream()
                .filter(invariant -> invariant.status() == CheckResult.Status.PASSED)
                .count();
        long failedExpectations = run.expectations().stream()
                .filter(RunResult.ExpectationRun::failsRun)
                .count();
        long failedInvariants = run.invariants().stream()
                .filter(RunResult.InvariantRun::failsRun)
                .count();

        long passed = passedExpectations + passedInvariants;
        return new CheckCount(passed, passed + failedExpectations + failedInvariants, Checks.expectedViolations(run));
    }

    private PlayedNode playedNode(NodeId id, NodeInfo info) {
        return new PlayedNode(
                id,
                places.indexOf(info.location()),
                info.before().isPresent(),
                positions.of(info.tokens()),
                info.loadBeforeAndAfter(),
                info.ownershipBeforeAndAfter());
    }

    /**
     * Returns the state changes in time order. A dead node reports no state, so its changes are derived from the
     * operation that removed or replaced it.
     */
    private List<StateChange> states() {
        var states = new ArrayList<>(recording.states());
        for (var operation : recording.operations()) {
            departedNode(operation).filter(nodes::containsKey).ifPresent(node -> {
                if (node.equals(operation.node())) {
                    states.add(new StateChange(operation.started().toMillis(), node, "LEAVING", ""));
                }
                states.add(new StateChange(operation.ended().toMillis(), node, "LEFT", ""));
            });
        }
        states.sort(Comparator.comparing(StateChange::at));
        return states;
    }

    /** Returns the dead node that the operation has removed or replaced. */
    private static Optional<NodeId> departedNode(OperationRun operation) {
        var dead = operation.operation().equals("remove") ? Optional.of(operation.node()) : operation.dead();
        return dead.filter(any -> operation.outcome() == Outcome.COMPLETED);
    }

    private PlayedOperation toJson(OperationRun operation) {
        return new PlayedOperation(
                operation.operation(),
                operation.node(),
                operation.dead().map(NodeId::value).orElse(""),
                operation.started().toMillis(),
                operation.ended().toMillis(),
                operation.outcome() == Outcome.UNFINISHED
                        ? ""
                        : operation.outcome().word(),
                operation.reason());
    }

    /** The session is drawn from the side that sends more data. */
    private PlayedSession toJson(RunActivity.Session session) {
        var start = session.start();
        boolean isInbound = start.bytesToReceive() >= start.bytesToSend();
        return new PlayedSession(
                session.operation(),
                isInbound ? start.peer() : start.node(),
                isInbound ? start.node() : start.peer(),
                start.at().toMillis(),
                session.end().map(ended -> ended.at().toMillis()).orElse(end),
                Math.max(start.bytesToReceive() + start.bytesToSend(), session.moved()),
                session.end().map(RunEvent.SessionEnded::failure).orElse(""),
                session.curve(),
                map(
                        recording.messagesOf(session),
                        message -> List.of(
                                message.at(),
                                message.from(),
                                message.message(),
                                message.count(),
                                message.bytes(),
                                message.text())));
    }

    private PlayedMetric toJson(Metric metric) {
        List<Optional<Double>> values = map(
                series.values().getOrDefault(metric.column(), List.of()),
                value -> value.isNaN() ? Optional.empty() : Optional.of(value));
        return new PlayedMetric(
                metric.description(), metric.unit(), series.window().toMillis(), values);
    }

    private static PlayedClients toJson(Recording.RequestSeries series) {
        return new PlayedClients(
                series.name(),
                series.millis(),
                map(
                        series.intervals(),
                        interval -> List.of(
                                interval.start(), interval.succeeded(), interval.errors(), interval.latencies())));
    }

    /** A crash is drawn only until its node is removed or replaced, because the node then no longer belongs to the ring. */
    private PlayedFault toJson(FaultRun fault) {
        var ended = recording.operations().stream()
                .filter(operation -> departedNode(operation)
                        .filter(node -> fault.had(Impact.STOPPED, node))
                        .isPresent())
                .map(OperationRun::ended)
                .filter(time -> time.compareTo(fault.started()) >= 0)
                .mapToLong(Duration::toMillis)
                .reduce(fault.ended().toMillis(), Math::min);
        return new PlayedFault(
                fault.fault(),
                fault.impact(),
                fault.target().toString(),
                fault.detail(),
                fault.started().toMillis(),
                ended);
    }

    /** Returns the expectations that failed before the end of the run, with the time at which they failed. */
    private List<List<?>> failedExpectations() {
        return run.expectations().stream()
                .filter(expectation ->
                        !expectation.passed() && expectation.decided().isPresent())
                .<List<?>>map(failed -> List.of(
                        failed.decided().orElseThrow().toMillis(),
                        failed.name(),
                        failed.evidence().map(Violation::headline).orElse(failed.detail())))
                .toList();
    }

    /**
     * Returns the times at which each node marked peers DOWN or UP, or an empty list if there are too many changes to
     * display.
     */
    private List<List<?>> beliefs() {
        if (recording.livenessChanges().size() > MAX_LIVENESS_CHANGES) {
            return List.of();
        }
        return map(
                recording.livenessChanges(),
                change -> List.of(
                        change.at().toMillis(),
                        change.node(),
                        change.peers(),
                        change.down().isEmpty() ? 0 : 1));
    }
}
