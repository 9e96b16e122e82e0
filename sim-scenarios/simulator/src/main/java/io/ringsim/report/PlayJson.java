package io.ringsim.report;

import static java.util.Objects.requireNonNullElse;

import io.ringsim.history.RunActivity;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.FaultRun;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricTable;
import io.ringsim.metric.TimeSeries;
import io.ringsim.report.Play.CheckCount;
import io.ringsim.report.Play.Live;
import io.ringsim.report.Play.PlayedFault;
import io.ringsim.report.Play.PlayedMetric;
import io.ringsim.report.Play.PlayedOperation;
import io.ringsim.report.Play.PlayedSession;
import io.ringsim.report.Play.Replication;
import io.ringsim.report.player.Recording;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.scenario.Impact;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Converts a run to the JSON that the player in the HTML report reads. {@link Play} describes the format.
 * The JSON holds events rather than frames; the player computes each frame from the events.
 */
final class PlayJson {
    static final String SCHEMA = "ringsim/play/1";

    private static final int MAX_LIVENESS_CHANGES = 3_000;

    private final RunResult run;
    private final Optional<PlanSummary> plan;
    private final Recording recording;
    private final TimeSeries series;
    private final PlayedRing ring;
    private final long endMillis;

    private PlayJson(StoredRun stored) {
        this.run = stored.result();
        this.plan = stored.plan();
        this.recording = stored.recording();
        this.series = stored.series();
        this.ring = new PlayedRing(stored);
        this.endMillis = run.virtualTime().toMillis();
    }

    /** Returns the JSON as one line of ASCII, with the characters that are markup in HTML or XML escaped. */
    static String of(StoredRun run) {
        return escapeMarkup(Json.compact(new PlayJson(run).play(Optional.empty())));
    }

    /** Returns the JSON for a run in progress, escaped in the same way as by {@link #of}. */
    static String ofLiveRun(StoredRun run, Optional<LiveSnapshot.Control> control) {
        var live = new Live(
                /* live= */ true,
                control.map(controls -> (long) controls.speed()),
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
                plan,
                live.isPresent() ? run.summary() : run.headline().orElse(run.reason()),
                endMillis,
                failedAt(),
                replication(),
                checks(),
                ring.places(),
                ring.playedNodes(),
                ring.playedStates(),
                map(recording.operations(), this::playedOperation),
                map(recording.sessions(), this::playedSession),
                map(recording.faults(), this::playedFault),
                map(recording.violations(), violation -> playedViolation(violation, live.isPresent())),
                failedExpectations(),
                livenessChanges(),
                hasTooManyLivenessChanges(),
                map(
                        recording.gossip().spreads(),
                        spread -> new Play.GossipSpread(spread.at().toMillis(), spread.unaware())),
                playedSteps(),
                recording.clients(),
                NodeGrid.ofUtilization(recording.samples().utilization(), endMillis),
                NodeGrid.ofBacklogs(recording.samples().backlogs(), endMillis),
                metrics(),
                run.bounds(),
                map(series.disks(), row -> new Play.DiskSample(row.node(), row.millis(), row.capacity(), row.parts())));
    }

    private List<Play.PlayedStep> playedSteps() {
        return map(
                run.steps(),
                step -> new Play.PlayedStep(
                        step.label(), step.started().toMillis(), step.ended().toMillis()));
    }

    /** Returns the time series of three built-in metrics, unless they were always zero, and of all plug-in metrics. */
    private List<PlayedMetric> metrics() {
        var builtInColumns = List.of("missing_replicas.peak", "credit_wait_s", "clients.stale_reads");

        var chartedMetrics = new ArrayList<Metric>();
        for (var column : builtInColumns) {
            if (run.metrics().getOrDefault(column, 0.0) > 0) {
                chartedMetrics.add(MetricTable.BUILT_IN.ofColumn(column).orElseThrow());
            }
        }
        chartedMetrics.addAll(run.pluginMetrics());
        chartedMetrics.removeIf(metric -> !series.values().containsKey(metric.column()));
        return map(chartedMetrics, this::playedMetric);
    }

    /**
     * Converts a violation. The result lists nodes only if the violation is about a failed or hung operation. It has the
     * full message only for a live page, because a finished report shows the message in its header or its table of
     * checks.
     */
    private static Play.PlayedViolation playedViolation(RunEvent.InvariantViolated violation, boolean isLive) {
        boolean isOfOperation = violation.problem() == ViolationKind.OPERATION_OUTCOME
                || violation.problem() == ViolationKind.OPERATION_HUNG;
        return new Play.PlayedViolation(
                violation.at().toMillis(),
                violation.invariant(),
                isLive ? violation.detail() : "",
                violation.headline(),
                isOfOperation ? violation.nodes() : List.of());
    }

    private static <T, R> List<R> map(Collection<T> items, Function<T, R> mapping) {
        return items.stream().map(mapping).toList();
    }

    /**
     * Returns the time that the player shows when the page opens: the time of the first violation, or else of the first
     * failed expectation, or else the end of the run. Expected violations count only if the run passed.
     */
    private long failedAt() {
        var expectedInvariants = CheckText.expectedViolations(run);
        var firstViolationAt = recording.violations().stream()
                .filter(violation -> run.outcome() == RunResult.Verdict.PASSED
                        || !expectedInvariants.contains(violation.invariant()))
                .findFirst()
                .map(violation -> violation.at().toMillis());
        var firstFailedExpectationAt = run.expectations().stream()
                .filter(RunResult.ExpectationRun::failsRun)
                .findFirst()
                .flatMap(RunResult.ExpectationRun::decided)
                .map(Duration::toMillis);
        return firstViolationAt.or(() -> firstFailedExpectationAt).orElse(endMillis);
    }

    /** Returns the factor of each datacenter or of the ring. Transient replicas are included: {@code 3/1} is 3. */
    private Replication replication() {
        var factors = new LinkedHashMap<String, Integer>();
        recording.replication().options().forEach((name, value) -> {
            if (value.matches("\\d{1,6}(/.*)?")) {
                factors.put(name, Integer.valueOf(value.split("/", 2)[0]));
            }
        });
        int ringFactor = requireNonNullElse(factors.remove("replication_factor"), 1);
        return new Replication(factors.isEmpty() ? Math.max(1, ringFactor) : 0, factors);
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
        return new CheckCount(
                passed, passed + failedExpectations + failedInvariants, CheckText.expectedViolations(run));
    }

    private PlayedOperation playedOperation(OperationRun operation) {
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

    /** Converts a session. Its direction is from the node that sends more data to the node that sends less. */
    private PlayedSession playedSession(RunActivity.Session session) {
        var start = session.start();
        boolean isInbound = start.bytesToReceive() >= start.bytesToSend();
        return new PlayedSession(
                session.operation(),
                isInbound ? start.peer() : start.node(),
                isInbound ? start.node() : start.peer(),
                start.at().toMillis(),
                session.end().map(ended -> ended.at().toMillis()).orElse(endMillis),
                Math.max(start.bytesToReceive() + start.bytesToSend(), session.transferredBytes()),
                session.end().map(RunEvent.SessionEnded::failure).orElse(""),
                session.curve(),
                recording.messagesOf(session));
    }

    private PlayedMetric playedMetric(Metric metric) {
        List<Optional<Double>> values = map(
                series.values().getOrDefault(metric.column(), List.of()),
                value -> value.isNaN() ? Optional.empty() : Optional.of(value));
        return new PlayedMetric(
                metric.description(), metric.unit(), series.window().toMillis(), values);
    }

    /** Converts a fault. A crash is shown only until the crashed node is removed from the ring or replaced. */
    private PlayedFault playedFault(FaultRun fault) {
        long faultEndMillis = fault.ended().toMillis();
        for (var operation : recording.operations()) {
            boolean removesCrashedNode = PlayedRing.departedNode(operation)
                    .filter(node -> fault.hadImpactOn(Impact.STOPPED, node))
                    .isPresent();
            if (removesCrashedNode && operation.ended().compareTo(fault.started()) >= 0) {
                faultEndMillis = Math.min(faultEndMillis, operation.ended().toMillis());
            }
        }
        return new PlayedFault(
                fault.fault(),
                fault.impact(),
                fault.target().toString(),
                fault.detail(),
                fault.started().toMillis(),
                faultEndMillis);
    }

    /** Returns the expectations that failed before the end of the run, with the time at which they failed. */
    private List<Play.FailedExpectation> failedExpectations() {
        return run.expectations().stream()
                .filter(expectation ->
                        !expectation.passed() && expectation.decided().isPresent())
                .map(expectation -> new Play.FailedExpectation(
                        expectation.decided().orElseThrow().toMillis(),
                        expectation.name(),
                        expectation.evidence().map(Violation::headline).orElse(expectation.detail())))
                .toList();
    }

    private boolean hasTooManyLivenessChanges() {
        return recording.gossip().livenessChanges().size() > MAX_LIVENESS_CHANGES;
    }

    /**
     * Returns the times at which each node marked peers DOWN or UP, or an empty list if there are too many changes to
     * display.
     */
    private List<Play.LivenessChange> livenessChanges() {
        if (hasTooManyLivenessChanges()) {
            return List.of();
        }
        return map(
                recording.gossip().livenessChanges(),
                change -> new Play.LivenessChange(
                        change.at().toMillis(),
                        change.node(),
                        change.peers(),
                        change.down().isEmpty() ? 0 : 1));
    }
}
