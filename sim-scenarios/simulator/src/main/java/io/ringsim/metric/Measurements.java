package io.ringsim.metric;

import io.ringsim.ring.NodeId;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestStats;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A view of what a run has recorded so far, from which every metric is computed. It is valid until the run continues.
 *
 * @param table the metrics of the run
 * @param requests the requests of each workload, and those of the timeline's statements, in the order of their ends
 * @param changes the period of each operation, and of each step that is not a wait
 * @param extension the time that was added after the timeline to measure declared traffic and latencies, if any; no duration includes it
 * @param steps the steps that have started; a running step ends now
 */
public record Measurements(
        MetricTable table,
        Duration now,
        List<List<MeasuredRequest>> requests,
        DeclaredRequests declared,
        List<Period> changes,
        List<Period> extension,
        List<? extends StepTimes> steps,
        List<Operation> operations,
        List<Session> sessions,
        List<CreditWait> creditWaits,
        Gauges gauges,
        DiskGauges.Source disks) {

    /** The distance between the starts of the overlapping minutes that {@link #worstMinute} compares. */
    private static final Duration WORST_MINUTE_STEP = Duration.ofSeconds(15);

    /** An operation. A running one ends now. */
    public record Operation(String name, Period period, boolean isCompleted) {}

    /**
     * One end's report of a stream session. An open one ends now.
     *
     * @param files the files that are durable on their receiver, in both directions
     * @param entireFiles the part of {@code files} that belongs to entire SSTables
     * @param bytesReused the incoming bytes that this end had from earlier sessions, and that no predecessor has reused
     * @param filesReused the whole files that were not sent again, and that no predecessor has reused
     */
    public record Session(
            NodeId node,
            boolean isBetweenDatacenters,
            Period period,
            long bytesReceived,
            long bytesSent,
            int retries,
            int files,
            int entireFiles,
            boolean hasFailed,
            boolean isInitiator,
            long bytesReused,
            int filesReused) {
        long bytesFromOtherDatacenter() {
            return isBetweenDatacenters ? bytesReceived : 0;
        }
    }

    /** The seconds of a period in which the sender of one stream waited for credit. */
    public record CreditWait(NodeId sender, Period period, double seconds) {}

    /** Returns the whole run so far, as the one period of a list. */
    public List<Period> wholeRun() {
        return Period.fromStart(now);
    }

    /** Returns the periods of the phases, in time order. */
    public Map<Phase, Period> phases() {
        return Phase.periods(Period.spanOf(changes), now);
    }

    /** Returns the statistics of all requests that arrived in a period. */
    public RequestStats requestsIn(Period period) {
        return Scope.ofClients(this).inWindow(period, period.until()).stats();
    }

    /** Returns the minute in which declared traffic had the highest error rate; empty without such traffic. */
    public Optional<Period> worstMinute() {
        var minutes = new TreeMap<Double, Period>();
        // The map keeps the earliest of the minutes that are equally bad.
        Scope.ofDeclared(this)
                .forEachWindow(
                        Duration.ofMinutes(1),
                        WORST_MINUTE_STEP,
                        (minute, scope) -> minutes.putIfAbsent(scope.stats().errorRate(), minute));
        return Optional.ofNullable(minutes.lastEntry()).map(Map.Entry::getValue);
    }

    /** Returns these measurements with only the requests that were really sent. */
    public Measurements withoutDeclared() {
        return new Measurements(
                table,
                now,
                requests,
                DeclaredRequests.NONE,
                changes,
                extension,
                steps,
                operations,
                sessions,
                creditWaits,
                gauges,
                disks);
    }
}
