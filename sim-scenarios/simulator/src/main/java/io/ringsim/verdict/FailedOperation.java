package io.ringsim.verdict;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.MissingData;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An operation that did not complete, in the words of a summary. The details, such as files and tokens, stay in the
 * reason of the failure. Immutable.
 *
 * @param outcome the word for the outcome, such as {@code refused}
 * @param attempts how often the operation was tried; the failure is that of the last attempt
 * @param isRetried whether the operation's step has the key {@code retry}
 * @param origin what the simulation knows about the failure, beyond the node's observation
 */
public record FailedOperation(
        String operation,
        NodeId node,
        String outcome,
        Failure failure,
        int attempts,
        @JsonSetter(nulls = Nulls.AS_EMPTY) boolean isRetried,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Optional<Origin> origin) {
    /**
     * What has caused a failure.
     *
     * @param text the cause, followed by what a node observed
     * @param fault the injected fault; empty if no fault explains the failure
     */
    public record Origin(String text, Optional<InjectedStep> fault) {}

    /**
     * The step that has injected a fault.
     *
     * @param kind the fault's name in scenario files
     * @param label the step as its author recognizes it: {@code partition at 12s}
     * @param isEndless whether the step gives the fault no duration
     */
    public record InjectedStep(String kind, Duration at, String label, boolean isEndless) {}

    private static final int NAMED_NODES_MAX = 4;

    /** The length at which a reason is cut, so that a headline fits two lines. */
    private static final int REASON_LENGTH_MAX = 110;

    private static final String RANGE = "\\([^]]*]";
    private static final Pattern KEYSPACE_OF_RANGE =
            Pattern.compile("(?:range|fetch|loses) " + RANGE + " (?:of|in) keyspace (\\w+)");

    /** Returns the keyspace whose range lacks a source. A stored failure has that name only in its reason. */
    public static Optional<String> keyspaceWithoutSource(Failure failure) {
        var matcher = KEYSPACE_OF_RANGE.matcher(failure.reason());
        boolean lacksSource = failure.cause() == Cause.NO_SOURCE || failure.cause() == Cause.NODE_DOWN;
        return lacksSource && matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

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
        var keyspace = keyspaceWithoutSource(failure);
        if (nodes.isEmpty() && keyspace.isPresent()) {
            // Without the tokens, the keyspace precedes the cut.
            return shorten(failure.reason().replaceFirst(RANGE, "(...]"));
        }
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
            case UNREACHABLE -> "communication failed between " + ends;
            case NODE_DOWN ->
                keyspace.map(name -> "a range of keyspace " + name + " must come from " + nodes.getFirst()
                                + ", which was down")
                        .orElse(names(nodes) + (nodes.size() == 1 ? " was" : " were") + " down");
            case NO_SOURCE ->
                keyspace.map(name -> "a range of keyspace " + name + " has no source that is up")
                        .orElse("a range has no source that is up, or too few, among " + names(nodes));
            case METADATA_REJECTED -> "no majority of voters, and communication failed between " + ends;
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
                : reason.substring(0, reason.lastIndexOf(' ', REASON_LENGTH_MAX) + 1) + "...";
    }

    @Override
    public String toString() {
        return operation + " " + node + " " + outcome + (attempts > 1 ? " in " + attempts + " attempts" : "") + ": "
                + origin.map(Origin::text).orElseGet(() -> describe(failure));
    }
}
