package io.ringsim.history;

import static io.ringsim.verdict.WarningKind.BALANCED_TOKENS;
import static io.ringsim.verdict.WarningKind.FAILED_REQUESTS;
import static io.ringsim.verdict.WarningKind.FULL_DISK;
import static io.ringsim.verdict.WarningKind.NO_ACKNOWLEDGED_WRITE;
import static io.ringsim.verdict.WarningKind.OVERLOAD;
import static io.ringsim.verdict.WarningKind.UNMATCHED_FAULT;

import io.ringsim.data.Amounts;
import io.ringsim.metric.Metric;
import io.ringsim.scenario.Fault;
import io.ringsim.setup.TokenAllocation;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Derives warnings from the measurements of a run. */
public final class RunWarnings {
    private static final String BALANCED_TOKENS_MESSAGE =
            "the initial nodes have evenly spaced tokens instead of those of Cassandra's allocator, because they are more than "
                    + Amounts.count(TokenAllocation.CASSANDRA_NODES_MAX);

    /** The share of a disk from which a stream or a flush can fail. */
    private static final double FULL_SHARE = 0.95;

    private RunWarnings() {}

    /** Returns a copy of a result that also has the warnings derived from its measurements, all merged and ranked. */
    public static RunResult withDerivedWarnings(RunResult run) {
        var warnings = new ArrayList<>(run.warnings());
        run.lossWarning().ifPresent(warnings::add);
        outage(run).or(() -> failedTraffic(run)).ifPresent(warnings::add);
        noAcknowledgedWrite(run).ifPresent(warnings::add);

        nearlyFullDisk(run).ifPresent(warnings::add);
        if (warnings.stream().noneMatch(warning -> warning.kind() == WarningKind.UNCERTAIN_PEAK)) {
            run.fullestDisk().flatMap(RunWarnings::uncertainPeak).ifPresent(warnings::add);
        }

        for (var overload : run.overloads()) {
            warnings.add(
                    Warning.of(OVERLOAD, RunText.describeOverload(overload, run), /* remedy= */ "", overload.node())
                            .withSubject(overload.resource().label())
                            .withSeverity(overload.peak()));
        }
        warnings.addAll(unmatchedFaults(run));
        run.tokenAllocation()
                .ifPresent(any -> warnings.add(Warning.of(BALANCED_TOKENS, BALANCED_TOKENS_MESSAGE, /* remedy= */ "")));
        return run.withWarnings(Warning.mergeAndRank(warnings));
    }

    private static Optional<Warning> noAcknowledgedWrite(RunResult run) {
        return run.clients()
                .map(RunResult.ClientsRun::writes)
                .filter(writes -> writes.attempts() > 0 && writes.failed() == writes.count())
                .map(writes -> Warning.of(
                        NO_ACKNOWLEDGED_WRITE, "no write was acknowledged, so none could be lost", /* remedy= */ ""));
    }

    private static Optional<Warning> nearlyFullDisk(RunResult run) {
        return run.fullestDisk()
                .filter(RunText::isNearlyFull)
                .map(disk -> Warning.of(FULL_DISK, RunText.describeDisk(disk, run), Risks.MORE_SPACE, disk.node())
                        .withSeverity((double) disk.peak() / disk.capacity().orElseThrow()));
    }

    /**
     * Returns a warning if the disk stays below {@link #FULL_SHARE} in this run, but a disk would exceed that share
     * with other SSTable sizes.
     */
    private static Optional<Warning> uncertainPeak(DiskUse disk) {
        boolean isFullAnyway = disk.peak() > FULL_SHARE * disk.capacity().orElse(Long.MAX_VALUE);
        return disk.range().stream()
                .filter(end -> end.share() > FULL_SHARE && !isFullAnyway)
                .findFirst()
                .map(high -> Risks.uncertainPeak(
                        high.formatUsage() + " on " + high.node(), Math.round(100 * FULL_SHARE) + "%"));
    }

    private static List<Warning> unmatchedFaults(RunResult run) {
        var faultsByName = new LinkedHashMap<String, Set<String>>();
        for (var fault : run.faults()) {
            if (fault.injection() == Fault.Injection.NO_MATCH) {
                faultsByName
                        .computeIfAbsent(fault.fault(), any -> new LinkedHashSet<>())
                        .add(fault.fault() + " " + fault.detail());
            }
        }
        var warnings = new ArrayList<Warning>();
        faultsByName.forEach((name, faults) -> warnings.add(new Warning(
                UNMATCHED_FAULT,
                name,
                List.of(),
                /* severity= */ faults.size(),
                RunText.listNames(List.copyOf(faults)),
                /* remedy= */ "")));
        return warnings;
    }

    /** Returns a warning if at least half of the attempts of a kind failed and no check reports that. */
    private static Optional<Warning> outage(RunResult run) {
        var requests = run.clients()
                .filter(clients -> clients.total().count() > 0)
                .map(RunResult.ClientsRun::requests)
                .orElse(List.of());
        boolean isOutage = requests.stream().anyMatch(counts -> 2 * counts.succeeded() <= counts.sent());
        boolean isReported = run.invariants().stream()
                .anyMatch(check -> check.name().equals(Check.REQUESTS_SUCCEED.title())
                        && !check.violations().isEmpty());
        if (!isOutage || isReported) {
            return Optional.empty();
        }
        return requests.stream()
                .reduce(RequestCounts::plus)
                .map(total -> Warning.of(FAILED_REQUESTS, describeFailures(total), /* remedy= */ "")
                        .withSeverity(1 - (double) total.succeeded() / total.sent()));
    }

    /** Returns a warning if any declared request failed in the worst minute. */
    private static Optional<Warning> failedTraffic(RunResult run) {
        var minute = run.worstMinute().orElse(null);
        if (minute == null || minute.clients().failed() <= 0) {
            return Optional.empty();
        }
        double errorRate = minute.clients().errorRate();
        var faults = RunText.faultsBetween(run, minute.from(), minute.from().plusMinutes(1));
        var message = Metric.formatPercentage(errorRate) + " of the requests failed in the minute from "
                + Amounts.duration(minute.from()) + RunText.describeFaults(faults);
        return Optional.of(
                Warning.of(FAILED_REQUESTS, message, /* remedy= */ "").withSeverity(errorRate));
    }

    private static String describeFailures(RequestCounts total) {
        long failedCount = total.sent() - total.succeeded();
        long unhealthyCount = failedCount - total.overloaded() - total.contended();
        var causes = new ArrayList<String>();
        if (unhealthyCount > 0) {
            causes.add(Amounts.count(unhealthyCount)
                    + " because too few replicas were healthy or a node they used was faulty");
        }
        if (total.overloaded() > 0) {
            causes.add(Amounts.count(total.overloaded()) + " because a CPU, disk or link was too slow for the timeout");
        }
        if (total.contended() > 0) {
            causes.add(Amounts.count(total.contended()) + " because of Paxos contention");
        }
        return Amounts.count(failedCount) + " of " + Amounts.count(total.sent(), "attempt") + " failed: "
                + String.join(", ", causes);
    }
}
