package io.ringsim.plan;

import io.ringsim.data.Amounts;
import io.ringsim.process.LoadRatio;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Today's utilization of the busiest node, as an operator has measured it. A plan scales it by the {@link LoadRatio},
 * so that no default of the hardware decides whether the nodes can serve their requests.
 *
 * @param cpu the utilization of the CPU, from 0 to 1; empty if unknown
 * @param disk the share of the time in which the disk is busy, from 0 to 1; empty if unknown
 */
public record MeasuredLoad(Optional<Double> cpu, Optional<Double> disk) {
    /** The utilization above which real requests may time out, because they arrive in bursts and are retried. */
    private static final double HIGH_UTILIZATION = 0.7;

    /** The highest utilization of a measured resource under the change, and the sentence that reports it. */
    public record Peak(double utilization, String text) {}

    /** Returns the forecast with the failures, risks and doubts that follow from the load of its busiest node. */
    public Forecast applyTo(Forecast forecast) {
        var ratio = forecast.likely().result().load().orElse(null);
        if (ratio == null) {
            return forecast;
        }
        var failures = new ArrayList<>(forecast.failures());
        var warnings = new ArrayList<>(forecast.warnings());
        var doubts = new ArrayList<>(forecast.doubts());
        String limit = Amounts.percentage(1 / ratio.highest());
        // The measured node may be in the datacenter whose load rises the least.
        var peaks = ratio.datacenters().values().stream()
                .mapToDouble(LoadRatio.Ratio::peak)
                .summaryStatistics();
        double lowestShare = peaks.getCount() > 1 ? peaks.getMin() / peaks.getMax() : 1;
        for (var peak : scaledBy(ratio)) {
            if (peak.utilization() * lowestShare > 1) {
                failures.add(new Rehearsal.Failure(PlanVerdict.WILL_FAIL, "client traffic", peak.text()));
            } else if (peak.utilization() > 1) {
                String input = "today's utilization of the busiest node in " + mostAffected(ratio) + "; above " + limit
                        + ", the change fails: mpstat 60 1; iostat -x 60 2";
                doubts.add(new Forecast.Doubt("client traffic: " + peak.text(), List.of(input)));
            } else if (peak.utilization() > HIGH_UTILIZATION) {
                warnings.add(Warning.of(WarningKind.OVERLOAD, peak.text(), "real requests may time out"));
            }
        }

        // A cost that the user has set lets the simulation decide.
        var costs = forecast.change().scenario().model().costs();
        var inputs = new ArrayList<String>();
        if (cpu.isEmpty() && costs.request().median().isZero()) {
            inputs.add("today's CPU utilization of the busiest node (--cpu-utilization): mpstat 60 1");
        }
        if (disk.isEmpty() && costs.readBytes() == 0) {
            inputs.add("today's disk utilization of the busiest node (--disk-utilization): iostat -x 60 2");
        }
        if (ratio.highest() > 1 + LoadRatio.TOLERANCE && !inputs.isEmpty()) {
            doubts.add(new Forecast.Doubt(
                    "client traffic: the load of the busiest node rises, and must be below " + limit
                            + " of its capacity today",
                    inputs));
        }
        return forecast.withFindings(failures, doubts, warnings);
    }

    /**
     * Returns whether the simulated utilization differs from that of the real nodes, because the plan scales a measured
     * value instead, or because its requests cost nothing.
     */
    public boolean replacesSimulated(Scenario scenario) {
        var costs = scenario.model().costs();
        boolean areRequestsFree = costs.request().median().isZero() && costs.readBytes() == 0;
        return scenario.hasBackgroundTraffic() && (cpu.isPresent() || disk.isPresent() || areRequestsFree);
    }

    /** Returns the peak of each measured resource. */
    public List<Peak> scaledBy(LoadRatio ratio) {
        return Stream.concat(
                        cpu.map(today -> peakOf("CPU", today, ratio)).stream(),
                        disk.map(today -> peakOf("disk", today, ratio)).stream())
                .toList();
    }

    private static Peak peakOf(String resource, double today, LoadRatio ratio) {
        double utilization = today * ratio.highest();
        String condition = ratio.datacenters().size() > 1 ? ", if the measured node is in " + mostAffected(ratio) : "";
        return new Peak(
                utilization,
                "the busiest " + resource + " reaches " + Amounts.percentage(utilization) + ", from "
                        + Amounts.percentage(today) + " today" + condition);
    }

    /** Returns the datacenter with the highest ratio. */
    private static String mostAffected(LoadRatio ratio) {
        var byPeak = Comparator.comparingDouble(LoadRatio.Ratio::peak);
        return Collections.max(ratio.datacenters().entrySet(), Map.Entry.comparingByValue(byPeak))
                .getKey();
    }
}
