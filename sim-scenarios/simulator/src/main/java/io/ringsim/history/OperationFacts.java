package io.ringsim.history;

import io.ringsim.balance.Topology;
import io.ringsim.data.Amounts;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Rebuild;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.copy.CopyStyle;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Step;
import io.ringsim.storage.sized.DiskForecast;
import io.ringsim.verdict.Warning;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.immutables.value.Value;

/**
 * The effects of one operation on the ring, as they were when the operation or the run ended.
 *
 * @param index the position in {@link RunResult#operations}
 * @param step the last step that requested the operation; empty if a node or a Java test began it
 * @param after the topology at the end, which includes the operations that ended meanwhile
 * @param fullestDisk the highest use of the disk of a member, or of a node that has failed to join, during the operation, or during the compaction of what it has
 *     streamed; empty if the ring has no member
 * @param fullestAtEnd the fullest disk of a member at the end, without temporary copies
 * @param freed the bytes by which the size-only tables of the operation's node have shrunk, without the rows of background traffic
 * @param emptySources present if the operation has relied on nodes that lacked the data
 * @param shortages the nodes that lack the disk space for the ranges that a change of the replication has given them
 * @param risks see {@link Risks#ofOperation}
 */
@Value.Builder
@CopyStyle
public record OperationFacts(
        int index,
        TrackedOperation operation,
        Optional<Step> step,
        Topology before,
        Topology after,
        Optional<Disk> fullestDisk,
        Optional<Disk> fullestAtEnd,
        long freed,
        Optional<EmptySources> emptySources,
        List<RepairSpace> shortages,
        List<Warning> risks)
        implements WithOperationFacts {
    public OperationFacts {
        shortages = List.copyOf(shortages);
        risks = List.copyOf(risks);
    }

    /**
     * Groups the attempts of each operation, in the order of their starts. An attempt continues the previous one with
     * the same name and node if that one did not complete, and if the previous step has {@code retry}, the new step is
     * a resume, or a node began either attempt by itself.
     */
    public static List<List<OperationFacts>> groupAttempts(List<OperationFacts> allAttempts) {
        var groups = new ArrayList<List<OperationFacts>>();
        var latestGroups = new HashMap<String, List<OperationFacts>>();
        var attemptsByStart = new ArrayList<>(allAttempts);
        attemptsByStart.sort(Comparator.comparingInt(OperationFacts::index));
        for (var facts : attemptsByStart) {
            var attempts = latestGroups.get(facts.operation.toString());
            if (attempts == null || !facts.isRetryOf(attempts.get(attempts.size() - 1))) {
                attempts = new ArrayList<>();
                groups.add(attempts);
                latestGroups.put(facts.operation.toString(), attempts);
            }
            attempts.add(facts);
        }
        return groups;
    }

    /** Returns whether the operation has reported success, although it has left replicas without their data. */
    public boolean leavesEmptyReplicas() {
        return emptySources.isPresent()
                && (operation.hasRequestType(Rebuild.class) || operation.hasRequestType(Alter.class));
    }

    private boolean isRetryOf(OperationFacts earlier) {
        boolean isRetried = earlier.step.flatMap(Step::retry).isPresent()
                || step.map(Step::action).orElse(null) instanceof OperatorAction.Resume;
        return !earlier.operation.isCompleted()
                && (isRetried || operation.isAutomatic() || earlier.operation.isAutomatic());
    }

    /** The bytes on a node's disk, and the disk's capacity if it is known. */
    public record Disk(NodeId node, long bytes, Optional<Long> capacity) {
        /** Orders by the share in use. Disks of unknown capacity come first, ordered by bytes. */
        public static final Comparator<Disk> BY_FULLNESS =
                Comparator.comparingDouble(Disk::share).thenComparingLong(Disk::bytes);

        /** Returns the disk of a forecast. Its bytes exceed the capacity if an operation would fail. */
        public static Disk of(DiskForecast.Level level) {
            return new Disk(
                    level.node(),
                    level.usage().bytes(),
                    Optional.of(level.capacity()).filter(bytes -> bytes != Model.Disk.UNKNOWN));
        }

        /**
         * Describes the lack of space if the bytes exceed the capacity. The bytes must be the required space of a
         * forecast.
         */
        public Optional<String> describeShortage() {
            return capacity.filter(size -> bytes > size)
                    .map(size ->
                            "depending on the sizes of its SSTables, " + node + " needs up to " + Amounts.bytes(bytes)
                                    + " on a disk of " + Amounts.bytes(size) + "; " + Risks.LIST_SSTABLES);
        }

        double share() {
            return capacity.isPresent() ? (double) bytes / Math.max(1, capacity.get()) : 0;
        }

        @Override
        public String toString() {
            return node + " " + formatUsage();
        }

        String formatUsage() {
            return Amounts.bytes(bytes) + (capacity.isPresent() ? " (" + Math.round(100 * share()) + "%)" : "");
        }
    }
}
