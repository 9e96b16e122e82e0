package io.ringsim.history;

import io.ringsim.data.Amounts;
import io.ringsim.hardware.NodeResource;
import io.ringsim.history.RunResult.FaultRun;
import io.ringsim.operation.OperationKind;
import io.ringsim.scenario.Impact;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** The descriptions of disks, overloads and faults that the warnings and the summary of a run share. */
public final class RunText {
    private static final int MAX_NAMES = 4;

    /** The share of a disk from which it is nearly full: a node then has little room for compaction and streams. */
    private static final double NEARLY_FULL = 0.8;

    /**
     * If a read visits at least this many SSTables on average, an overload is attributed to the compaction backlog.
     * Without a backlog, a read visits one SSTable.
     */
    private static final double MANY_SSTABLES = 1.5;

    private static final String CLEANUP_COPIES = "cleanup writes a copy of each SSTable before it deletes the original";

    private RunText() {}

    /** Lists the first few subjects, and counts the rest. */
    public static String listNames(List<?> subjects) {
        var listedNames =
                subjects.stream().limit(MAX_NAMES).map(Object::toString).collect(Collectors.joining(", "));
        return listedNames + (subjects.size() > MAX_NAMES ? " and " + (subjects.size() - MAX_NAMES) + " more" : "");
    }

    /** Returns the faults that had an impact between two times, both exclusive. */
    public static List<FaultRun> faultsBetween(RunResult run, Duration from, Duration until) {
        return run.faults().stream()
                .filter(fault -> fault.impact() != Impact.NONE)
                .filter(fault ->
                        fault.started().compareTo(until) < 0 && fault.ended().compareTo(from) > 0)
                .toList();
    }

    /** Returns a clause such as {@code ; during partition n1 | n2}, or an empty string if there are no faults. */
    public static String describeFaults(List<FaultRun> faults) {
        if (faults.isEmpty()) {
            return "";
        }
        var labels = faults.stream()
                .map(fault -> fault.fault() + " " + fault.detail())
                .toList();
        return "; during " + listNames(labels);
    }

    public static boolean isNearlyFull(DiskUse disk) {
        return disk.capacity().isPresent()
                && disk.peak() >= NEARLY_FULL * disk.capacity().get();
    }

    private static boolean isNearlyEmpty(DiskUse disk) {
        return disk.capacity().isPresent()
                && disk.peak() < onePercentOf(disk.capacity().get());
    }

    /** Formats used space as a percentage, or in bytes if the capacity is unknown or the disk is nearly empty. */
    private static String formatUse(DiskUse disk, long bytes) {
        if (disk.capacity().isEmpty() || isNearlyEmpty(disk)) {
            return Amounts.bytes(bytes);
        }
        return Amounts.decimal(100.0 * bytes / disk.capacity().get(), 1) + "%";
    }

    /** Describes a disk and, if it was nearly full, what has filled it. */
    public static String describeDisk(DiskUse disk, RunResult run) {
        var peak = formatUse(disk, disk.peak());
        var ofCapacity =
                disk.capacity().map(bytes -> " of " + Amounts.bytes(bytes)).orElse("");
        var text = disk.node() + " at " + peak + ofCapacity;
        if (!formatUse(disk, disk.initial()).equals(peak)) {
            text += ", up from " + formatUse(disk, disk.initial());
        }
        if (!formatUse(disk, disk.end()).equals(peak)) {
            text += ", " + formatUse(disk, disk.end()) + " at the end";
        }
        return isNearlyFull(disk) ? text + ": nearly full, because " + causeOfGrowth(disk, run) : text;
    }

    /** Describes the required space and the range of the peak. Returns empty if neither differs from the peak, or the disk is nearly empty. */
    public static Optional<String> describeDiskRange(DiskUse disk) {
        boolean differsFromPeak = disk.compactionCopies() > 0 || !disk.range().isEmpty();
        if (!differsFromPeak || isNearlyEmpty(disk)) {
            return Optional.empty();
        }
        String range = describePeakRange(disk).orElse("the SSTable sizes do not change the peak");
        return disk.required()
                .map(required -> range + "; required, without compactions: " + required.formatUsage() + " on "
                        + required.node());
    }

    /** Describes the lowest and the highest peak, with their nodes if the disks differ in size; empty if there is no range. */
    private static Optional<String> describePeakRange(DiskUse disk) {
        if (disk.range().isEmpty() || isNearlyEmpty(disk)) {
            return Optional.empty();
        }
        var lowest = disk.range().get(0);
        var highest = disk.range().get(1);
        // Percentages of different disks need their nodes, or else the bytes can seem to fall.
        String ends = lowest.capacity().equals(highest.capacity())
                ? lowest.formatUsage() + " to " + highest.formatUsage()
                : lowest + " to " + highest;
        return Optional.of(ends + (disk.mayLackSpace() ? " needed" : "") + ", depending on the SSTable sizes");
    }

    private static long onePercentOf(long bytes) {
        return bytes / 100;
    }

    private static String causeOfGrowth(DiskUse disk, RunResult run) {
        long growth = disk.peak() - disk.initial() - disk.compactionCopies() - disk.cleanupCopies();
        var causes = new StringJoiner(", and ").setEmptyValue("it started that way");
        if (growth > onePercentOf(disk.peak())) {
            causes.add(causeOfData(disk, growth, run));
        }
        if (disk.compactionCopies() > 0) {
            causes.add("compaction needed " + Amounts.bytes(disk.compactionCopies()) + " of temporary space");
        }
        if (disk.cleanupCopies() > 0) {
            causes.add(CLEANUP_COPIES + " (" + Amounts.bytes(disk.cleanupCopies()) + " at once)");
        }
        return causes.toString();
    }

    /** Explains the part of a disk's growth that the temporary copies of size-only tables do not account for. */
    private static String causeOfData(DiskUse disk, long growth, RunResult run) {
        long receivedBytes = run.nodes().stream()
                .filter(node -> node.node().equals(disk.node()))
                .mapToLong(RunResult.NodeRun::bytesIn)
                .sum();
        boolean isMostlyStreamed = 2 * receivedBytes >= growth;
        if (isMostlyStreamed) {
            return "it received " + Amounts.bytes(receivedBytes) + " by streaming";
        }

        // The copies of a cleanup are measured only for size-only tables. For tables with rows, they are inferred from
        // growth that has disappeared by the end of the run.
        boolean wasCleaned = run.operations().stream()
                .anyMatch(operation -> operation.operation().equals(OperationKind.CLEANUP.toString())
                        && operation.node().equals(disk.node()));
        boolean wasCleanedWithRowTablesOnly = wasCleaned && disk.cleanupCopies() == 0 && disk.compactionCopies() == 0;
        boolean isMostlyTemporary = 2 * (disk.peak() - disk.end()) >= growth;
        return wasCleanedWithRowTablesOnly && isMostlyTemporary
                ? CLEANUP_COPIES
                : "writes, hints or snapshots added " + Amounts.bytes(growth - receivedBytes);
    }

    /** Describes an overload, with its causes. */
    public static String describeOverload(Overload overload, RunResult run) {
        var text = overload.node() + " was overloaded between " + Amounts.duration(overload.from()) + " and "
                + Amounts.duration(overload.until()) + ": the demand for its "
                + overload.resource().label() + " reached " + Amounts.percentage(overload.peak()) + " of the capacity";
        if (overload.peakRate() > 0) {
            text += ", under " + Amounts.count(Math.round(overload.peakRate())) + " background requests/s";
            if (overload.lastRate() < overload.peakRate()) {
                text += ", and still under " + Amounts.count(Math.round(overload.lastRate())) + "/s";
            }
        }
        boolean servesReads = overload.resource() == NodeResource.DISK || overload.resource() == NodeResource.CPU;
        boolean hasReads =
                run.clients().stream().anyMatch(clients -> clients.reads().count() > 0);
        if (servesReads && hasReads && overload.sstablesPerRead() >= MANY_SSTABLES) {
            text += "; a compaction backlog of " + Amounts.bytes(overload.compactionBacklog())
                    + " made each read visit up to " + Amounts.decimal(overload.sstablesPerRead(), 1) + " SSTables";
        }
        return text + describeFaults(faultsBetween(run, overload.from(), overload.until()));
    }
}
