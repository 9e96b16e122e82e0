package io.ringsim.report;

import io.ringsim.data.Amounts;
import io.ringsim.hardware.NodeResource;
import io.ringsim.history.DiskUse;
import io.ringsim.history.OperationFacts;
import io.ringsim.history.PhaseRun;
import io.ringsim.history.ResourceUse;
import io.ringsim.history.RunResult;
import io.ringsim.metric.Metric;
import io.ringsim.workload.RequestStats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A table that compares the phases of a run: before, during and after the change that the scenario makes. Its rows show
 * the fullest disk, the busiest resources, and the clients' latency and error rate.
 */
public final class PhaseTable {

    /** One quantity, with its value in each phase that has one. */
    public record Row(String label, Function<PhaseRun, Optional<String>> value, String note) {}

    /** The peak utilization that a resource needs to get a row, unless the scenario declares client traffic. */
    private static final double BUSY_UTILIZATION = 0.5;

    private PhaseTable() {}

    /** Returns the table, which has no rows if the run was abandoned. */
    public static DataTable<Row> of(RunResult run) {
        return table(run, phase -> phase.phase().word());
    }

    /** Returns the table with the start and the end of the change in its headings, which tell its phases from those of a step. */
    public static DataTable<Row> withTimes(RunResult run) {
        return table(run, phase -> switch (phase.phase()) {
            case BEFORE -> "before " + Amounts.duration(phase.until());
            case AFTER -> "after " + Amounts.duration(phase.from());
            case DURING, THROUGHOUT -> phase.phase().word();
        });
    }

    private static DataTable<Row> table(RunResult run, Function<PhaseRun, String> heading) {
        List<Row> rows = run.phases().isEmpty() ? List.of() : rows(run);
        var table = DataTable.of(rows).text("", Row::label);
        for (var phase : run.phases()) {
            table = table.number(
                    heading.apply(phase), row -> row.value.apply(phase).orElse("-"));
        }
        return table.text(" ", Row::note);
    }

    private static List<Row> rows(RunResult run) {
        var rows = new ArrayList<Row>();
        run.fullestDisk().ifPresent(fullest -> rows.add(diskRow(fullest, run)));
        busiestResources(run).forEach(use -> rows.add(utilizationRow(use)));
        var total = run.clients().map(RunResult.ClientsRun::total);
        if (total.flatMap(RequestStats::p99).isPresent()) {
            // The counts of the phases include declared requests, which have no latency.
            var note = run.worstMinute().isPresent() ? "of the workloads' requests" : describeCounts(run);
            rows.add(new Row("p99 latency", phase -> phase.clients().p99().map(Amounts::duration), note));
        }
        if (total.isPresent() && total.get().succeeded() < total.get().count()) {
            rows.add(errorRateRow(run));
        }
        return rows;
    }

    /** Returns the utilization, over the whole run, of each resource that was the busiest in at least one phase. */
    private static List<ResourceUse> busiestResources(RunResult run) {
        // Only a run with declared traffic has a worst minute.
        boolean hasTraffic = run.worstMinute().isPresent();
        var resources = EnumSet.noneOf(NodeResource.class);
        for (var phase : run.phases()) {
            phase.busiestResource()
                    .filter(use -> hasTraffic || use.peak() >= BUSY_UTILIZATION)
                    .ifPresent(use -> resources.add(use.resource()));
        }
        return run.resources().stream()
                .filter(use -> resources.contains(use.resource()))
                .toList();
    }

    /** Returns the row of the peaks of the phases. Its note has the final use, if the last phase ends below its peak. */
    private static Row diskRow(DiskUse fullest, RunResult run) {
        // For a disk that stays below a tenth of its capacity, bytes say more than a percentage.
        boolean isInPercent = fullest.peak() >= fullest.capacity().orElse(Long.MAX_VALUE) / 10;
        Function<OperationFacts.Disk, String> format = disk -> disk.capacity()
                .filter(capacity -> isInPercent)
                .map(capacity -> Amounts.percentage((double) disk.bytes() / capacity))
                .orElse(Amounts.bytes(disk.bytes()));
        var note = "peak on " + fullest.node()
                + (isInPercent ? ", of " + Amounts.bytes(fullest.capacity().orElseThrow()) : "");
        // If the peak depends on the SSTable sizes, the range holds its lowest and its highest value.
        var ends = fullest.range().stream().map(format).distinct().toList();
        if (ends.size() > 1) {
            note += (fullest.mayLackSpace() ? "; space needed " : "; range ") + String.join(" to ", ends);
        }
        var lastPhase = run.phases().get(run.phases().size() - 1);
        var end = fullest.fullestAtEnd().map(format);
        if (end.isPresent() && !end.equals(lastPhase.fullestDisk().map(format))) {
            var node = fullest.fullestAtEnd().orElseThrow().node();
            note += "; " + (node.equals(fullest.node()) ? "" : node + " has ") + end.get() + " at the end";
        }
        return new Row("Fullest disk", phase -> phase.fullestDisk().map(format), note);
    }

    private static Row utilizationRow(ResourceUse overall) {
        String demand = Math.round(100 * overall.peak()) > 100 ? ", demand " + Amounts.percentage(overall.peak()) : "";
        return new Row(
                "Busiest " + overall.resource().label(),
                phase -> phase.resources().stream()
                        .filter(use -> use.resource() == overall.resource())
                        .findFirst()
                        .map(use -> Amounts.percentage(Math.min(1, use.peak()))),
                "of the time; peak on " + overall.node() + demand);
    }

    private static Row errorRateRow(RunResult run) {
        var note = run.worstMinute()
                .filter(minute -> minute.clients().failed() > 0)
                .map(minute -> Metric.formatPercentage(minute.clients().errorRate())
                        + " in the minute with most errors, from "
                        + Amounts.duration(Duration.ofSeconds(minute.from().toSeconds())));
        return new Row(
                "Error rate",
                phase -> Optional.of(phase.clients())
                        .filter(stats -> stats.count() > 0)
                        .map(stats -> LoadTables.qualifyErrors(Metric.formatPercentage(stats.errorRate()), stats)),
                note.orElse(describeCounts(run)));
    }

    private static String describeCounts(RunResult run) {
        return run.phases().stream()
                .map(phase -> Amounts.count(phase.clients().count()))
                .collect(Collectors.joining(" / ", "of ", " requests"));
    }
}
