package io.ringsim.run;

import io.ringsim.metric.MetricTable;
import io.ringsim.process.RunningRing;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.condition.MetricCondition;
import io.ringsim.setup.Shortcut;
import io.ringsim.workload.Workload;

/** Decides whether the workloads may send a sample of their requests, because they only measure. */
final class SamplingRules {
    /** The utilization of a CPU, disk or network interface by a workload, above which its pauses would speed up streams. */
    private static final double UTILIZATION_MAX = 0.01;

    private static final double ASSUMED_REPLICAS = 3;
    private static final double NANOS_PER_SECOND = 1e9;

    private SamplingRules() {}

    /** All workloads sample or none does, because the coordinators learn the latencies of replicas from all of them. */
    static boolean allow(Scenario scenario, RunningRing ring) {
        return scenario.model().shortcuts().contains(Shortcut.SAMPLE_REQUESTS)
                && !needsEveryRequest(scenario)
                && scenario.workloads().stream()
                        .allMatch(workload -> hasPlainRequests(workload) && isLight(workload, ring));
    }

    private static boolean needsEveryRequest(Scenario scenario) {
        for (var step : scenario.timeline()) {
            if (step.start().guard().orElse(null) instanceof MetricCondition condition
                    && MetricTable.BUILT_IN.find(condition.subject()).stream()
                            .anyMatch(query -> query.row().source() == MetricTable.Source.REQUESTS)) {
                return true;
            }
        }
        return !scenario.invariants().isEmpty() || scenario.expect().stream().anyMatch(Expectation::needsEveryRequest);
    }

    /** The number of a closed loop's requests is unknown, and the other kinds of requests are there to find bugs. */
    private static boolean hasPlainRequests(Workload workload) {
        var mix = workload.mix();
        boolean isOpenLoop = workload.arrivals() != Workload.Arrivals.CLOSED
                && workload.rate().peak() > 0;
        boolean hasSideWorkloads = mix.adds() + mix.queues() + mix.statements() > 0;
        boolean hasOddTimestamps =
                workload.equalTimestamps() > 0 || !workload.clockSkew().isZero();
        boolean isCustom = workload.requests() != Workload.UNLIMITED
                || workload.generator().isPresent();
        return isOpenLoop && !hasSideWorkloads && !hasOddTimestamps && !isCustom;
    }

    /** Assumes that every request reaches three replicas, and that each reads the value from its disk. */
    private static boolean isLight(Workload workload, RunningRing ring) {
        double requestsPerNode = workload.rate().peak()
                * Math.min(1, ASSUMED_REPLICAS / Math.max(1, ring.nodes().size()));
        for (var node : ring.nodes()) {
            var settings = node.settings();
            var costs = settings.costs();
            double cpuSeconds = (double) costs.request().median().toNanos() / costs.cores() / NANOS_PER_SECOND;
            double diskSeconds = costs.readNanos(workload.valueBytes(), settings.storage()) / NANOS_PER_SECOND;
            long bandwidth = settings.network().egress();
            double networkSeconds = bandwidth == 0 ? 0 : (double) workload.valueBytes() / bandwidth;
            if (requestsPerNode * Math.max(cpuSeconds, Math.max(diskSeconds, networkSeconds)) > UTILIZATION_MAX) {
                return false;
            }
        }
        return true;
    }
}
