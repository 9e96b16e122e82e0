package io.ringsim.run;

import io.ringsim.data.Amounts;
import io.ringsim.hardware.NodeResource;
import io.ringsim.history.RunLog;
import io.ringsim.metric.DeclaredRequests;
import io.ringsim.metric.Period;
import io.ringsim.process.RunningRing;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import io.ringsim.workload.Clients;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestType;
import io.ringsim.workload.Workloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Measures the declared traffic of all tables, whenever the ring or its load has changed. It does not change the run. Not thread-safe. */
final class TrafficMeter {

    /**
     * The utilization by requests above which real requests may time out before the queues of declared traffic grow.
     * With speculative retries, simulated reads have done so from 72 %.
     */
    private static final double BUSY_UTILIZATION = 0.7;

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

    /** The warning about the highest utilization so far, if that is above {@link #BUSY_UTILIZATION}. */
    private Optional<Warning> busyWarning = Optional.empty();

    private long measurementDueNanos;
    private Duration lastLoggedAt = Duration.ZERO;
    private Duration logInterval = FIRST_INTERVAL;

    TrafficMeter(Scenario scenario, RunningRing ring, RunLog log, Workloads drivers, FaultInjector faults) {
        this.ring = ring;
        this.log = log;
        var timeout = scenario.clientTimeout();
        this.conditions = () -> RequestConditions.of(ring, drivers, faults.linkFaults(timeout));
        addFlows(drivers, timeout);

        if (!flows.isEmpty()) {
            ring.traffic().observe(this::onLoadChanged);
            ring.steadyState().onChange(() -> measureWithin(SPREADING_NANOS));
            log.faults().addChangeObserver(() -> measureWithin(/* nanos= */ 1));
            scheduleLog();
        }
    }

    private void addFlows(Workloads drivers, Duration clientTimeout) {
        for (var table : ring.design().tables()) {
            for (var type : List.of(RequestType.READ, RequestType.WRITE)) {
                var rate = type.isWrite()
                        ? table.traffic().writes()
                        : table.traffic().reads();
                if (rate.peak() > 0) {
                    flows.add(new TrafficOutcomes(ring, drivers, table, type, rate, clientTimeout));
                }
            }
        }
    }

    /** Returns all declared requests so far. */
    DeclaredRequests requests() {
        return new DeclaredRequests(
                flows.stream().map(TrafficOutcomes::series).toList(), Period.fromStart(ring.now()), any -> true);
    }

    /** Returns the warnings about the errors that real requests could have, but that the declared traffic does not count. */
    List<Warning> warnings() {
        var warnings = new ArrayList<Warning>();
        busyWarning.ifPresent(warnings::add);
        requests()
                .describeUnchecked()
                .ifPresent(text -> warnings.add(Warning.of(WarningKind.UNCHECKED_ERRORS, text, /* remedy= */ "")));
        return warnings;
    }

    private void recordUtilization() {
        for (var node : ring.nodes()) {
            for (var resource : NodeResource.values()) {
                double utilization = node.queueDelay(resource).utilization();
                if (utilization > busyWarning.map(Warning::severity).orElse(BUSY_UTILIZATION)) {
                    var message = "requests ask for " + Amounts.percentage(utilization) + " of the " + resource.label()
                            + " of " + node.id() + " at "
                            + Amounts.duration(Duration.ofMillis(ring.now().toMillis()))
                            + ", but declared requests fail only once a queue exceeds the timeout";
                    var remedy = "check the hardware in model, and measure with a workload";
                    busyWarning = Optional.of(Warning.of(WarningKind.HIGH_UTILIZATION, message, remedy, node.id())
                            .withSeverity(utilization));
                }
            }
        }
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
            recordUtilization();
            var currentConditions = conditions.get();
            boolean hasChanged = false;
            for (var flow : flows) {
                hasChanged |= flow.maybeUpdate(currentConditions);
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
            flows.forEach(flow -> flow.series().outcomes().put(ring.now(), DeclaredRequests.Outcomes.NONE));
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
        var declared = requests().inPeriods(List.of(period));
        var byTable = declared.weightedRequests().stream()
                .collect(Collectors.groupingBy(MeasuredRequest::workload, TreeMap::new, Collectors.toList()));
        byTable.forEach((table, requests) -> {
            var stats =
                    declared.statsWith(List.of(), request -> request.workload().equals(table));
            log.onEvent(ring.now(), new Clients.Counted(period.length(), requests, stats.unchecked()));
        });
    }
}
