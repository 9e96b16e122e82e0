package io.ringsim.run;

import io.ringsim.check.expectation.MetricThreshold;
import io.ringsim.history.RunLog;
import io.ringsim.metric.DeclaredRequests;
import io.ringsim.metric.Period;
import io.ringsim.process.RunningRing;
import io.ringsim.resource.Capacity;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.fault.MessageFault;
import io.ringsim.workload.Clients;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestType;
import io.ringsim.workload.Workloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Measures the declared traffic of all tables, whenever the ring or its load has changed. It does not change the run. Not thread-safe. */
final class TrafficMeter {

    /** The number of sampled requests for all tables together. Their p99 has a standard error of about 5 %. */
    private static final int SAMPLE_SIZE = 4_000;

    private static final int SAMPLE_SIZE_MIN = 1_000;

    /**
     * The factor by which the sample grows if an expectation depends on rare outcomes. That applies to a bound on p99.9
     * or on the maximum, and to any bound in a scenario that loses messages.
     */
    private static final int FAR_TAIL_FACTOR = 10;

    /**
     * The delay of the measurement after a change. Gossip spreads a change in many steps, and one measurement covers
     * all steps within this time.
     */
    private static final long SPREADING_NANOS = 250_000_000;

    /**
     * The number of logging intervals after which their length doubles, so that a long run does not flood the report.
     */
    private static final int INTERVALS_MAX = 240;

    private static final Duration FIRST_INTERVAL = Duration.ofSeconds(5);

    private final RunningRing ring;
    private final RunLog log;
    private final Supplier<RequestConditions> conditions;
    /** One flow for the reads and one for the writes of each table, if their rate is not zero. */
    private final List<TrafficOutcomes> flows = new ArrayList<>();

    private long measurementDueNanos;
    private Duration lastLoggedAt = Duration.ZERO;
    private Duration logInterval = FIRST_INTERVAL;

    TrafficMeter(Scenario scenario, RunningRing ring, RunLog log, Workloads drivers, FaultInjector faults) {
        this.ring = ring;
        this.log = log;
        var timeout = scenario.clientTimeout();
        this.conditions = () -> RequestConditions.of(ring, drivers, faults.linkFaults(timeout));
        addFlows(needsFarTail(scenario) ? FAR_TAIL_FACTOR : 1, timeout);

        if (!flows.isEmpty()) {
            ring.traffic().observe(this::onLoadChanged);
            ring.steadyState().onChange(() -> measureWithin(SPREADING_NANOS));
            log.faults().addChangeObserver(() -> measureWithin(/* nanos= */ 1));
            scheduleLog();
        }
    }

    /** Adds the reads and the writes of each table. They share the sample in proportion to their peak rates. */
    private void addFlows(int tailFactor, Duration clientTimeout) {
        var tables = ring.design().tables();
        double totalRate = tables.stream()
                .mapToDouble(table -> table.traffic().reads().peak()
                        + table.traffic().writes().peak())
                .sum();
        for (var table : tables) {
            for (var type : List.of(RequestType.READ, RequestType.WRITE)) {
                var rate = type.isWrite()
                        ? table.traffic().writes()
                        : table.traffic().reads();
                if (rate.peak() > 0) {
                    int size = Math.max(SAMPLE_SIZE_MIN, (int) (SAMPLE_SIZE * rate.peak() / totalRate)) * tailFactor;
                    flows.add(new TrafficOutcomes(ring, table, type, rate, size, clientTimeout));
                }
            }
        }
    }

    private static boolean needsFarTail(Scenario scenario) {
        boolean losesMessages = scenario.timeline().stream()
                .anyMatch(
                        step -> step.action() instanceof MessageFault fault && fault.kind() == MessageFault.Kind.LOSS);
        return scenario.expect().stream()
                .anyMatch(expectation -> expectation instanceof MetricThreshold threshold
                        && (losesMessages || threshold.isFarTailLatency()));
    }

    /** Returns all declared requests so far. */
    DeclaredRequests requests() {
        return new DeclaredRequests(
                flows.stream().map(TrafficOutcomes::series).toList(), Period.fromStart(ring.now()), any -> true);
    }

    /** Schedules a measurement after the given nanoseconds, unless one is already due by then. */
    private void measureWithin(long nanos) {
        long now = ring.clock().nanos();
        if (measurementDueNanos <= now || measurementDueNanos > now + nanos) {
            measurementDueNanos = now + nanos;
            ring.simulation().events().schedule(nanos, this::measure);
        }
    }

    private void measure() {
        if (ring.traffic().isActive()) {
            var currentConditions = conditions.get();
            var linkUtilization = new HashMap<Capacity, Double>();
            // The flows share the links, so all of them must add their load before any of them computes its latencies.
            flows.forEach(flow -> flow.prepare(currentConditions, linkUtilization));
            boolean hasChanged = false;
            for (var flow : flows) {
                hasChanged |= flow.maybeUpdate(linkUtilization);
            }
            boolean hasLongInterval = logInterval.compareTo(FIRST_INTERVAL) > 0;
            if (hasChanged && hasLongInterval && ring.now().minus(lastLoggedAt).toSeconds() > 0) {
                // The interval ends early, because the average over a long interval would hide a short burst of errors.
                logRequests();
            }
        }
    }

    private void onLoadChanged() {
        measure();
        if (!ring.traffic().isActive()) {
            flows.forEach(flow -> flow.series().outcomes().put(ring.now(), Collections.emptyMap()));
            logRequests();
        }
    }

    private void scheduleLog() {
        ring.simulation().events().schedule(logInterval.toNanos(), () -> {
            if (ring.traffic().isActive()) {
                logRequests();
                if (ring.now().dividedBy(logInterval) >= INTERVALS_MAX) {
                    logInterval = logInterval.multipliedBy(2);
                }
                scheduleLog();
            }
        });
    }

    private void logRequests() {
        var period = new Period(lastLoggedAt, ring.now());
        lastLoggedAt = ring.now();
        var byTable = requests().inPeriods(List.of(period)).coarseRequests().stream()
                .collect(Collectors.groupingBy(MeasuredRequest::workload, TreeMap::new, Collectors.toList()));
        byTable.values().forEach(requests -> log.onEvent(ring.now(), new Clients.Counted(period.length(), requests)));
    }
}
