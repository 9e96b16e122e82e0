package io.ringsim.verdict;

import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.MissingData;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An operation that did not complete, in the words of a summary. The details, such as files and tokens, stay in the
 * reason of the failure. Immutable.
 *
 * @param outcome the word for the outcome, such as {@code refused}
 * @param attempts how often the operation was tried; the failure is that of the last attempt
 */
public record FailedOperation(String operation, NodeId node, String outcome, Failure failure, int attempts) {
    private static final int NAMED_NODES_MAX = 4;

    /** The length at which a reason is cut, so that a headline fits two lines. */
    private static final int REASON_LENGTH_MAX = 110;

    /** Returns why an operation did not fully succeed, which includes a change that has left data missing. */
    public static Optional<Failure> failureOf(Operation.Outcome outcome) {
        if (outcome instanceof Operation.Completed completed
                && !completed.missing().isEmpty()) {
            var replicas = completed.missing().stream()
                    .map(MissingData::replica)
                    .distinct()
                    .toList();
            return Optional.of(new Failure(Cause.MISSING_DATA, replicas, outcome.reason()));
        }
        return outcome.failure();
    }

    /** Returns the cause and the nodes at fault, as in {@code the disk of n6 is full}. */
    public static String describe(Failure failure) {
        var nodes = failure.nodes();
        if (nodes.isEmpty()) {
            return failure.cause() == Cause.CONCURRENT_CHANGE || failure.cause() == Cause.RANGES_MOVING
                    ? "another topology change is in the way"
                    : shorten(failure.reason());
        }

        var ends = nodes.get(0) + " and " + (nodes.size() == 1 ? "its peers" : names(nodes.subList(1, nodes.size())));
        var corruption =
                (nodes.size() == 1 ? "an SSTable of " : "SSTables of ") + names(nodes) + isOrAre(nodes) + " corrupt";
        return switch (failure.cause()) {
            case CORRUPT_REPLICA -> corruption;
            case NO_HEALTHY_REPLICA -> corruption + ", and too few replicas are healthy";
            case DISK_FULL -> "the disk of " + names(nodes) + " is full";
            case DISK_FAILED -> "the disk of " + names(nodes) + " has failed";
            case CORRUPT_TRANSFER -> "files arrive corrupt between " + ends;
            case STALLED -> "streaming has stalled between " + ends;
            case RING_MISMATCH -> ends + " disagree about the ring";
            case UNREACHABLE -> "no connection between " + ends;
            case NODE_DOWN -> names(nodes) + isOrAre(nodes) + " down";
            case NO_SOURCE -> "a range has no source that is up, or too few, among " + names(nodes);
            case METADATA_REJECTED -> "no majority of voters, with no connection between " + ends;
            case MISSING_DATA -> names(nodes) + isOrAre(nodes) + " missing data";
            default -> shorten(failure.reason());
        };
    }

    private static String names(List<NodeId> nodes) {
        var names = nodes.stream().limit(NAMED_NODES_MAX).map(NodeId::value).collect(Collectors.joining(", "));
        return nodes.size() > NAMED_NODES_MAX ? names + " and " + (nodes.size() - NAMED_NODES_MAX) + " more" : names;
    }

    private static String isOrAre(List<NodeId> nodes) {
        return nodes.size() == 1 ? " is" : " are";
    }

    private static String shorten(String reason) {
        return reason.length() <= REASON_LENGTH_MAX
                ? reason
                : reason.substring(0, reason.lastIndexOf(' ', REASON_LENGTH_MAX) + 1) + "... (see --verbose)";
    }

    /**
     * Returns the step or key that the scenario needs; empty if the cause has no general remedy.
     *
     * @param repairRestores whether a repair restores a corrupt replica, which in Cassandra it does not
     * @param hasDiskFullFault whether the run has injected the fault {@code disk-full}
     */
    public Optional<String> remedy(boolean repairRestores, boolean hasDiskFullFault) {
        var culprit = failure.nodes().isEmpty() ? node : failure.nodes().get(0);
        var orRetry = attempts > 1 ? "" : ", or retry: 30s to it";
        var retry = attempts > 1 ? "" : ", and give the step retry: 30s";
        var repair = "{ do: repair, node: " + culprit + " }";
        return Optional.ofNullable(
                switch (failure.cause()) {
                    case CORRUPT_REPLICA ->
                        repairRestores
                                ? "add " + repair + " before the step" + orRetry
                                : "replace " + culprit + " first, with { fault: crash } and { do: replace }";
                    case NO_HEALTHY_REPLICA ->
                        "repair with all replicas, or keep more of them up and free of bit-rot; if one is lost for good, replace it with force: true";
                    case MISSING_DATA ->
                        "add " + repair
                                + " after the step, once all replicas are up; if the gap is intended, expect outcome: incomplete";
                    case DISK_FULL ->
                        hasDiskFullFault
                                ? "end the fault disk-full (for, heal)" + retry
                                : "free some space, or use larger disks (model.disk.capacity)";
                    case DISK_FAILED, CORRUPT_TRANSFER, STALLED, UNREACHABLE, METADATA_REJECTED ->
                        "end the fault (for, restart_after, heal)" + retry;
                    case NODE_DOWN -> "bring " + culprit + " back (restart_after, for) or replace it" + retry;
                    case NO_SOURCE ->
                        "bring a replica of the range back with its disk (restart_after, for)" + retry
                                + "; a replace or remove with force: true does not need it";
                    case CONCURRENT_CHANGE, RANGES_MOVING, RING_MISMATCH ->
                        "add after: previous or retry: 30s to the step";
                    default -> null;
                });
    }

    @Override
    public String toString() {
        return operation + " " + node + " " + outcome + (attempts > 1 ? " in " + attempts + " attempts" : "") + ": "
                + describe(failure);
    }
}
