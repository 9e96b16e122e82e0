package io.ringsim.metric;

import static io.ringsim.metric.Metric.Unit.BYTES;
import static io.ringsim.metric.Metric.Unit.COUNT;
import static io.ringsim.metric.Metric.Unit.MILLISECONDS;
import static io.ringsim.metric.Metric.Unit.PERCENT;
import static io.ringsim.metric.Metric.Unit.PER_SECOND;
import static io.ringsim.metric.Metric.Unit.RATIO;
import static io.ringsim.metric.Metric.Unit.SECONDS;
import static io.ringsim.metric.MetricTable.ALL_OPERATIONS;
import static io.ringsim.metric.MetricTable.Growth.NONE;
import static io.ringsim.metric.MetricTable.Growth.PEAK;
import static io.ringsim.metric.MetricTable.Growth.TOTAL;
import static io.ringsim.metric.MetricTable.PEAK_DISK;
import static io.ringsim.metric.MetricTable.Source.GAUGES;
import static io.ringsim.metric.MetricTable.Source.REQUESTS;
import static io.ringsim.metric.MetricTable.Trait.DETAIL;
import static io.ringsim.metric.MetricTable.Trait.DISK_SPACE;
import static io.ringsim.metric.MetricTable.Trait.FIGURE;
import static io.ringsim.metric.MetricTable.Trait.INCOMING;
import static io.ringsim.metric.MetricTable.WORST_DISK;
import static io.ringsim.metric.RequestStatistic.AVAILABILITY;
import static io.ringsim.metric.RequestStatistic.ERROR_RATE;
import static io.ringsim.metric.RequestStatistic.FAILED;
import static io.ringsim.metric.RequestStatistic.INCOMPLETE_RATE;
import static io.ringsim.metric.RequestStatistic.INCOMPLETE_READS;
import static io.ringsim.metric.RequestStatistic.MAX;
import static io.ringsim.metric.RequestStatistic.MEAN;
import static io.ringsim.metric.RequestStatistic.OUTAGE;
import static io.ringsim.metric.RequestStatistic.P50;
import static io.ringsim.metric.RequestStatistic.P95;
import static io.ringsim.metric.RequestStatistic.P99;
import static io.ringsim.metric.RequestStatistic.P999;
import static io.ringsim.metric.RequestStatistic.STALE_AGE;
import static io.ringsim.metric.RequestStatistic.STALE_RATE;
import static io.ringsim.metric.RequestStatistic.STALE_READS;
import static io.ringsim.metric.RequestStatistic.THROUGHPUT;

import io.ringsim.hardware.NodeResource;
import io.ringsim.metric.Measurements.Session;
import io.ringsim.metric.Metric.Direction;
import io.ringsim.metric.Metric.Unit;
import io.ringsim.metric.MetricTable.Growth;
import io.ringsim.metric.MetricTable.Row;
import io.ringsim.metric.MetricTable.Source;
import io.ringsim.metric.MetricTable.Trait;
import io.ringsim.workload.RequestStats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;

/** Defines the rows of the {@link MetricTable}: the name, the unit, the description and the formula of each metric. */
final class MetricDefinitions {
    private final List<Row> rows = new ArrayList<>();

    private MetricDefinitions() {}

    /** Returns the rows of the built-in metrics in the order of reports, followed by those of plug-ins. */
    static List<Row> createRows(List<Metric> plugins) {
        var definitions = new MetricDefinitions();
        definitions.addDurations();
        definitions.addStreams();
        definitions.addSafety();
        definitions.addClients();
        definitions.addLoad();
        plugins.forEach(definitions::addPlugin);
        return definitions.rows;
    }

    private void addPlugin(Metric metric) {
        add(metric, GAUGES, NONE, scope -> scope.endValue(scope.gauges().ofPlugin(metric.name())));
    }

    private void addDurations() {
        var total = lowerIsBetter(ALL_OPERATIONS, SECONDS, "Time from the first operation to the end of the last");
        add(total, Source.RUN, TOTAL, Scope::operationsDuration, FIGURE);
        setTitle("duration");
        var operation = lowerIsBetter("OPERATION.duration", SECONDS, "Mean duration of a completed OPERATION");
        addPerSubject(operation, Source.OPERATIONS, NONE, Scope::operationDuration, FIGURE);
        setTitle("time");
        var step = lowerIsBetter("step.STEP.duration", SECONDS, "Duration of the step STEP");
        addPerSubject(step, Source.STEPS, NONE, Scope::stepDuration, DETAIL);
        add(lowerIsBetter("run_time", SECONDS, "Virtual time of the run"), Source.RUN, TOTAL, Scope::length, FIGURE);
    }

    private void addStreams() {
        addSessionBytes("streamed", "Data received by streaming", Session::bytesReceived, INCOMING, FIGURE);
        setTitle("data moved");
        addSessionBytes(
                "reused",
                "Data that receivers had from earlier sessions, and that was not sent again; it counts once in each attempt of an operation",
                Session::bytesReused,
                INCOMING,
                DETAIL);
        addSessionCount(
                "reused_files",
                "Whole files that receivers had from earlier sessions, counted like that data",
                Session::filesReused,
                DETAIL);
        addSessionBytes("streamed_out", "Data sent by streaming", Session::bytesSent, DETAIL);
        addSessionBytes(
                "streamed_between_dcs", "Data received from another datacenter", Session::bytesFromOtherDatacenter);
        addPerSubject(
                lowerIsBetter("sessions", COUNT, "Stream sessions"), Source.SESSIONS, TOTAL, Scope::sessions, DETAIL);
        addSessionCount(
                MetricTable.FAILED_SESSIONS,
                "Stream sessions that failed",
                session -> session.hasFailed() ? 1 : 0,
                DETAIL);
        addSessionCount(
                "files",
                "Streamed files that reached their receiver's disk; an entire SSTable counts once for each component, and a reused file once for each session",
                Session::files,
                DETAIL);
        addSessionCount(
                "entire_files", "Those files that are components of entire SSTables", Session::entireFiles, DETAIL);
        addSessionCount(MetricTable.FILE_RETRIES, "Streamed files that were sent again", Session::retries, FIGURE);
        var wait = lowerIsBetter("credit_wait", SECONDS, "Time that senders waited for credit, over all sessions");
        addPerSubject(wait, Source.SESSIONS, TOTAL, Scope::creditWait);
    }

    private void addSafety() {
        addDisk(BYTES, "disk space used", disks -> disks.bytes, disks -> disks.worstBytes);
        addDisk(PERCENT, "share of a disk in use", disks -> disks.percent, disks -> disks.worstPercent);
        addPerSubject(
                lowerIsBetter(
                        "node.NODE.sstables", COUNT, "Final number of live SSTables on NODE, without system tables"),
                Source.NODES,
                NONE,
                (scope, node) -> scope.endValue(scope.gauges().sstablesOf(node)),
                DETAIL);
        var balance = lowerIsBetter("balance", RATIO, "Highest load by ownership, against the mean of its datacenter");
        add(balance, GAUGES, NONE, scope -> scope.endValue(scope.gauges().balance));
        setTitle("balance");
        var skew = lowerIsBetter(
                "skew.KEYSPACE", RATIO, "Highest ownership of KEYSPACE, against the mean of its datacenter");
        addPerSubject(
                skew,
                Source.KEYSPACES,
                NONE,
                (scope, name) -> scope.endValue(scope.gauges().skewOf(name)),
                DETAIL);
        var atRisk = lowerIsBetter("under_replicated", SECONDS, "Time during which a range lacked a live replica");
        add(atRisk, GAUGES, TOTAL, Scope::timeUnderReplicated);
        setTitle("time at risk");
        addPeakAndEnd(
                "missing_replicas",
                COUNT,
                "number of replicas that a range lacked",
                Optional.empty(),
                gauges -> gauges.missingReplicas);
    }

    /**
     * Adds the metrics of disk space in one unit. Their subject is a node, or empty for the fullest disk.
     *
     * @param expected selects the gauge for the expected SSTable sizes
     * @param worst selects the gauge for the worst SSTable sizes
     */
    private void addDisk(
            Unit unit, String quantity, Function<DiskGauges, Gauge> expected, Function<DiskGauges, Gauge> worst) {
        BiFunction<Scope, String, Reading> peak = (scope, node) -> scope.peak(expected.apply(scope.disks(node)));
        BiFunction<Scope, String, Reading> end = (scope, node) -> scope.endValue(expected.apply(scope.disks(node)));
        BiFunction<Scope, String, Reading> worstPeak = (scope, node) -> scope.peak(worst.apply(scope.disks(node)));
        var highest = "Highest " + quantity;
        addPerSubject(lowerIsBetter(PEAK_DISK, unit, highest), GAUGES, PEAK, peak, DISK_SPACE);
        setTitle("peak disk use");
        addPerSubject(
                lowerIsBetter("disk_used.end", unit, highest + ", at the end"), GAUGES, NONE, end, DISK_SPACE, DETAIL);
        setTitle("final disk use");
        var worstCase = lowerIsBetter(WORST_DISK, unit, highest + ", with the worst SSTable sizes");
        addPerSubject(worstCase, GAUGES, PEAK, worstPeak, DISK_SPACE);
        var nodePeak = lowerIsBetter("node.NODE.disk_used.peak", unit, highest + " on NODE");
        addPerSubject(nodePeak, Source.NODES, PEAK, peak, DISK_SPACE, DETAIL);
        var nodeEnd = lowerIsBetter("node.NODE.disk_used.end", unit, "Final " + quantity + " on NODE");
        addPerSubject(nodeEnd, Source.NODES, NONE, end, DISK_SPACE, DETAIL);
    }

    private void addClients() {
        addRequestStatistic(RequestStatistic.REQUESTS, COUNT, "Number of requests", TOTAL, Scope::requestCount);
        addRequestStatistic(THROUGHPUT, PER_SECOND, "Successful requests per second", NONE, Scope::throughput);
        addRequestStatistic(FAILED, COUNT, "Failed requests", TOTAL, Scope::failedCount);
        setTitle("failed requests");
        addRequestStatistic(
                ERROR_RATE, PERCENT, "Share of failed requests", NONE, scope -> scope.ofErrorRate(rate -> 100 * rate));
        addRequestStatistic(
                AVAILABILITY,
                PERCENT,
                "Share of successful requests",
                NONE,
                scope -> scope.ofErrorRate(rate -> 100 - 100 * rate));
        addRequestStatistic(OUTAGE, SECONDS, "Time during which every request failed", TOTAL, Scope::outage);
        addLatency(MEAN, "Mean", NONE, RequestStats::mean);
        addLatency(P50, "Median", NONE, RequestStats::p50);
        addLatency(P95, "p95", NONE, RequestStats::p95);
        addLatency(P99, "p99", NONE, RequestStats::p99);
        addLatency(P999, "p99.9", NONE, RequestStats::p999);
        addLatency(MAX, "Highest", PEAK, RequestStats::max);
        addRequestStatistic(
                STALE_READS,
                COUNT,
                "Reads that missed an acknowledged write",
                TOTAL,
                scope -> scope.ofStaleness(Scope.Staleness::staleReads));
        addRequestStatistic(
                STALE_RATE,
                PERCENT,
                "Share of stale reads",
                NONE,
                scope -> scope.ofStaleness(staleness -> 100.0 * staleness.staleReads() / staleness.reads()));
        addRequestStatistic(
                STALE_AGE,
                SECONDS,
                "Highest age of a write that a read missed",
                PEAK,
                scope -> scope.ofStaleness(staleness -> staleness.maxAge().toNanos() / 1e9));
        addRequestStatistic(
                INCOMPLETE_READS,
                COUNT,
                "Reads that can have missed data, because all replicas that they reached lacked it",
                TOTAL,
                scope -> scope.ofIncompleteReads((incomplete, reads) -> incomplete));
        addRequestStatistic(
                INCOMPLETE_RATE,
                PERCENT,
                "Share of the reads that can have missed data",
                NONE,
                scope -> scope.ofIncompleteReads((incomplete, reads) -> 100 * incomplete / reads));
    }

    private void addRequestStatistic(
            RequestStatistic statistic,
            Unit unit,
            String description,
            Growth growth,
            Function<Scope, Reading> formula) {
        var direction = switch (statistic) {
            case REQUESTS, THROUGHPUT, AVAILABILITY -> Direction.HIGHER_IS_BETTER;
            default -> Direction.LOWER_IS_BETTER;
        };
        var metric = new Metric(statistic.metricName(), unit, direction, description);
        var title = Optional.of(statistic.name().toLowerCase(Locale.ROOT).replace('_', ' '));
        boolean isDetail = List.of(MEAN, MAX, AVAILABILITY, INCOMPLETE_RATE).contains(statistic);
        List<Trait> traits = isDetail ? List.of(DETAIL) : List.of();
        rows.add(new Row(
                metric, REQUESTS, growth, (scope, any) -> formula.apply(scope), Optional.of(statistic), title, traits));
    }

    private void addLoad() {
        for (var resource : NodeResource.values()) {
            var name = resource.metricPrefix();
            var quantity = resource.label() + " utilization";
            var demand = resource.label() + " demand, as a share of the capacity";
            var peak = lowerIsBetter(name + ".peak", PERCENT, "Highest " + demand + " of a node");
            add(
                    peak,
                    GAUGES,
                    PEAK,
                    scope -> labelOverload(scope.peak(scope.gauges().of(resource))));
            setTitle("peak " + quantity);
            var mean = lowerIsBetter(name + ".mean", PERCENT, "Mean " + demand + " of the members");
            add(
                    mean,
                    GAUGES,
                    NONE,
                    scope -> labelOverload(scope.mean(scope.gauges().of(resource))),
                    DETAIL);
            setTitle("mean " + quantity);
            var saturated = lowerIsBetter(
                    name + ".saturated", SECONDS, "Time with a " + quantity + " of at least 98% on any node");
            add(
                    saturated,
                    GAUGES,
                    TOTAL,
                    scope -> scope.timeAtLeast(Gauges.SATURATED, scope.gauges().of(resource)));
            setTitle(resource.label() + " saturation time");
        }
        addPeakAndEnd(
                "compaction_backlog",
                BYTES,
                "compaction backlog of a node",
                Optional.of("compaction backlog"),
                gauges -> gauges.compactionBacklog);
        addPeakAndEnd(
                "pending_hints", COUNT, "number of hints on a node", Optional.empty(), gauges -> gauges.pendingHints);
        var drainTime =
                lowerIsBetter("pending_hints.drain_time", SECONDS, "Time to deliver the hints after the faults");
        add(drainTime, GAUGES, TOTAL, Scope::drainTime);
        setTitle("hint delivery");
    }

    /** Labels a value above 100 %, which cannot be a share of the time. */
    private static Reading labelOverload(Reading demand) {
        return Math.round(demand.value()) > 100
                ? new Reading(demand.value(), ("demand " + demand.detail()).strip(), demand.at())
                : demand;
    }

    private static Metric lowerIsBetter(String name, Unit unit, String description) {
        return new Metric(name, unit, Direction.LOWER_IS_BETTER, description);
    }

    private void add(Metric metric, Source source, Growth growth, Function<Scope, Reading> formula, Trait... traits) {
        addPerSubject(metric, source, growth, (scope, subject) -> formula.apply(scope), traits);
    }

    /** Adds a metric whose formula also takes a subject: the name of an operation, step, keyspace or node. */
    private void addPerSubject(
            Metric metric, Source source, Growth growth, BiFunction<Scope, String, Reading> formula, Trait... traits) {
        rows.add(new Row(metric, source, growth, formula, Optional.empty(), Optional.empty(), List.of(traits)));
    }

    /** Sets the title of the row that was added last. */
    private void setTitle(String title) {
        var row = rows.remove(rows.size() - 1);
        rows.add(new Row(
                row.metric(),
                row.source(),
                row.growth(),
                row.formula(),
                row.statistic(),
                Optional.of(title),
                row.traits()));
    }

    private void addSessionBytes(String name, String description, ToDoubleFunction<Session> bytes, Trait... traits) {
        var metric = lowerIsBetter(name, BYTES, description);
        addPerSubject(metric, Source.SESSIONS, TOTAL, (scope, node) -> scope.sumOverSessions(node, bytes), traits);
    }

    private void addSessionCount(String name, String description, ToIntFunction<Session> count, Trait... traits) {
        var metric = lowerIsBetter(name, COUNT, description);
        addPerSubject(metric, Source.SESSIONS, TOTAL, (scope, node) -> scope.countInSessions(node, count), traits);
    }

    private void addPeakAndEnd(
            String name, Unit unit, String quantity, Optional<String> peakTitle, Function<Gauges, Gauge> gauge) {
        var peak = lowerIsBetter(name + ".peak", unit, "Highest " + quantity);
        add(peak, GAUGES, PEAK, scope -> scope.peak(gauge.apply(scope.gauges())));
        peakTitle.ifPresent(this::setTitle);
        var end = lowerIsBetter(name + ".end", unit, "Highest " + quantity + ", at the end");
        add(end, GAUGES, NONE, scope -> scope.endValue(gauge.apply(scope.gauges())), DETAIL);
    }

    private void addLatency(
            RequestStatistic statistic,
            String title,
            Growth growth,
            Function<RequestStats, Optional<Duration>> latency) {
        addRequestStatistic(statistic, MILLISECONDS, title + " latency", growth, scope -> scope.latency(latency));
    }
}
