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
                rows.add(requestsRow("Error rate", stats -> Metric.formatPercentage(stats.errorRate()), run));
            }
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

    private static Row diskRow(DiskUse fullest) {
        // For a disk that stays below a tenth of its capacity, bytes say more than a percentage.
        boolean isInPercent = fullest.peak() >= fullest.capacity().orElse(Long.MAX_VALUE) / 10;
        Function<OperationFacts.Disk, String> format = disk -> isInPercent
                ? Amounts.percentage((double) disk.bytes() / disk.capacity().orElse(Long.MAX_VALUE))
                : Amounts.bytes(disk.bytes());
        var note = "peak on " + fullest.node()
                + (isInPercent ? ", of " + Amounts.bytes(fullest.capacity().orElseThrow()) : "");
        // If the peak depends on the SSTable sizes, the range holds its lowest and its highest value.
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

    /**
     * Returns the row for one statistic of the client requests. Its note gives the value in the worst minute if the run
     * has one, and otherwise the number of requests in each phase.
     */
    private static Row requestsRow(String label, Function<RequestStats, String> format, RunResult run) {
        Optional<String> worstMinuteNote = Optional.empty();
        if (run.worstMinute().isPresent()) {
            var minute = run.worstMinute().get();
            String criterion = minute.clients().failed() > 0
                    ? " in the minute with most errors, from "
                    : " in the worst minute, from ";
            Duration start = Duration.ofSeconds(minute.from().toSeconds());
            worstMinuteNote = Optional.of(format.apply(minute.clients()) + criterion + Amounts.duration(start));
        }
        String countsNote = run.phases().stream()
                .map(phase -> Amounts.count(phase.clients().count()))
                .collect(Collectors.joining(" / ", "of ", " requests"));
        return new Row(
                label,
                phase -> Optional.of(phase.clients())
                        .filter(stats -> stats.count() > 0)
                        .map(format),
                worstMinuteNote.orElse(countsNote));
    }
}
