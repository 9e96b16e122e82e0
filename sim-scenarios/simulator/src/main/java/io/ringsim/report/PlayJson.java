package io.ringsim.report;

import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricTable;
import io.ringsim.metric.TimeSeries;
import io.ringsim.report.Play.Live;
import io.ringsim.report.Play.PlayedMetric;
import io.ringsim.report.Play.PlayedOperation;
import io.ringsim.report.player.Recording;
import io.ringsim.scenario.Expectation.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Converts a run to the JSON that the player in the HTML report reads. {@link Play} describes the format.
 * The JSON holds events and samples rather than frames; the player looks up those that hold at the displayed time.
 */
final class PlayJson {
    static final String SCHEMA = "ringsim/play/2";

    private static final int MAX_LIVENESS_CHANGES = 3_000;

    private final StoredRun stored;
    private final RunResult run;
    private final Recording recording;
    private final TimeSeries series;
    private final PlayedRing ring;
    private final long endMillis;

    private PlayJson(StoredRun stored) {
        this.run = stored.result();
        this.stored = stored;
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
        var faults = PlayedFaults.of(stored, ring);
        var milestones = Milestones.of(stored, faults, live.isPresent());
        var palette = new Palette(stored);
        return new Play(
                live,
                SCHEMA,
                run.scenario(),
                run.outcome(),
                Headline.tone(run),
                live.isPresent() ? run.summary() : "",
                endMillis,
                milestones,
                failureIn(milestones).or(() -> TrialMilestone.of(stored).map(milestones::indexOf)),
                Palette.HUES,
                palette.isByRack(),
                ring.places(),
                ring.playedNodes(palette),
                stored.involvedNodes(),
                ring.playedStates(),
                ring.pendingRanges(),
                ring.downtimes(faults),
                map(recording.operations(), PlayJson::playedOperation),
                PlayedSessions.of(stored, faults),
                map(faults, PlayedFaults.Fault::played),
                livenessChanges(),
                hasTooManyLivenessChanges(),
                map(
                        recording.gossip().spreads(),
                        spread -> new Play.GossipSpread(spread.at().toMillis(), spread.unaware())),
                playedSteps(),
                recording.clients(),
                PlayedBounds.areLeading(run),
                stored.plan().filter(PlanSummary::replacesUtilization).isPresent(),
                NodeGrid.ofUtilization(recording.samples().utilization(), endMillis),
                NodeGrid.ofBacklogs(recording.samples().backlogs(), endMillis),
                metrics(),
                PlayedBounds.of(stored),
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

    private static <T, R> List<R> map(Collection<T> items, Function<T, R> mapping) {
        return items.stream().map(mapping).toList();
    }

    /** Returns the index of the milestone at which the run failed, or else of the last one before that time. */
    private Optional<Integer> failureIn(List<Play.Milestone> milestones) {
        if (run.outcome() == RunResult.Verdict.PASSED
                && CheckText.expectedViolations(run).isEmpty()) {
            return Optional.empty();
        }
        long failedAt = failedAt();
        int index = 0;
        for (int i = 0; i < milestones.size() && milestones.get(i).t() <= failedAt; i++) {
            index = i;
            if (milestones.get(i).t() == failedAt && milestones.get(i).tone() == Play.Milestone.Tone.FAILURE) {
                break;
            }
        }
        return Optional.of(index);
    }

    /**
     * Returns the time of the first violation, or else of the first failed expectation, or else the end of the run.
     * Expected violations count only if the run passed.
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

    private static PlayedOperation playedOperation(OperationRun operation) {
        return new PlayedOperation(
                operation.operation(),
                operation.node(),
                operation.started().toMillis(),
                operation.ended().toMillis(),
                operation.outcome() == Outcome.UNFINISHED
                        ? ""
                        : operation.outcome().word(),
                operation.reason());
    }

    private PlayedMetric playedMetric(Metric metric) {
        List<Optional<Double>> values = map(
                series.values().getOrDefault(metric.column(), List.of()),
                value -> value.isNaN() ? Optional.empty() : Optional.of(value));
        return new PlayedMetric(
                metric.description(), metric.unit(), series.window().toMillis(), values);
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
