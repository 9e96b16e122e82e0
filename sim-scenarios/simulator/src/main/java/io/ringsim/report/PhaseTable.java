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

/** The fullest disk, the busiest resource and the clients' results before, during and after the change of a run. */
public final class PhaseTable {

    /** One quantity, with its value in each phase that has one. */
    public record Row(String label, Function<PhaseRun, Optional<String>> value, String note) {}

    /** A resource whose utilization never reaches this share has a row only under declared traffic. */
    private static final double BUSY_UTILIZATION = 0.5;

    private PhaseTable() {}

    /** Returns the table, which has no rows if the run was abandoned. */
    public static DataTable<Row> of(RunResult run) {
        List<Row> rows = run.phases().isEmpty() ? List.of() : rows(run);
        var table = DataTable.of(rows).text("", Row::label);
        for (var phase : run.phases()) {
            table = table.number(
                    phase.phase().word(), row -> row.value.apply(phase).orElse("-"));
        }
        return table.text(" ", Row::note);
    }

    private static List<Row> rows(RunResult run) {
        var rows = new ArrayList<Row>();
        run.fullestDisk().map(PhaseTable::diskRow).ifPresent(rows::add);
        busiestResources(run).forEach(use -> rows.add(utilizationRow(use)));
        if (run.clients().isPresent()) {
            rows.add(requestsRow("p99 latency", stats -> Amounts.duration(stats.p99()), run));
            if (run.clients().get().total().failed() > 0) {
                rows.add(requestsRow("Error rate", stats -> Metric.percentage(stats.errorRate()), run));
            }
        }
        return rows;
    }

    /** Returns the overall use of each resource that was the busiest in some phase. */
    private static List<ResourceUse> busiestResources(RunResult run) {
        boolean hasTraffic = run.worstMinute().isPresent();
        var resources = EnumSet.noneOf(NodeResource.class);
        for (var phase : run.phases()) {
            phase.busiest()
                    .filter(use -> hasTraffic || use.peak() >= BUSY_UTILIZATION)
                    .ifPresent(use -> resources.add(use.resource()));
        }
        return run.resources().stream()
                .filter(use -> resources.contains(use.resource()))
                .toList();
    }

    private static Row diskRow(DiskUse fullest) {
        // For a disk that stays below a tenth of its capacity, bytes say more than a percentage.
        boolean isInPercent = fullest.peak() >= fullest.capacity().orElse(Long.MAX_VALUE) / 10;
        Function<OperationFacts.Disk, String> format = disk -> isInPercent
                ? Amounts.percentage((double) disk.bytes() / disk.capacity().orElse(Long.MAX_VALUE))
                : Amounts.bytes(disk.bytes());
        var note = "peak on " + fullest.node()
                + (isInPercent ? ", of " + Amounts.bytes(fullest.capacity().orElseThrow()) : "");
        if (!fullest.range().isEmpty()) {
            note += "; range " + format.apply(fullest.range().get(0)) + " to "
                    + format.apply(fullest.range().get(1));
        }
        return new Row("Fullest disk", phase -> phase.fullestDisk().map(format), note);
    }

    private static Row utilizationRow(ResourceUse overall) {
        return new Row(
                "Busiest " + overall.resource().label(),
                phase -> phase.resources().stream()
                        .filter(use -> use.resource() == overall.resource())
                        .findFirst()
                        .map(use -> Amounts.percentage(use.peak())),
                "of the time; peak on " + overall.node());
    }

    private static Row requestsRow(String label, Function<RequestStats, String> format, RunResult run) {
        var worst = run.worstMinute()
                .map(minute -> format.apply(minute.clients())
                        + (minute.clients().failed() > 0
                                ? " in the minute with most errors, from "
                                : " in the worst minute, from ")
                        + Amounts.duration(Duration.ofSeconds(minute.from().toSeconds())));
        var counts = run.phases().stream()
                .map(phase -> Amounts.count(phase.clients().count()))
                .collect(Collectors.joining(" / ", "of ", " requests"));
        return new Row(
                label,
                phase -> Optional.of(phase.clients())
                        .filter(stats -> stats.count() > 0)
                        .map(format),
                worst.orElse(counts));
    }
}
