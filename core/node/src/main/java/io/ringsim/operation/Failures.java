package io.ringsim.operation;

import io.ringsim.metadata.ReplicationChange.Obstacle;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.SessionResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Translates the results of streaming, planning, the store and the metadata log into the {@link Failure} of an operation. */
public final class Failures {
    private Failures() {}

    /**
     * {@return the failure of a stream plan, with the most specific cause among its sessions} The reason lists each
     * failed session.
     */
    public static Failure ofSessions(List<SessionResult> sessions) {
        var failed = sessions.stream().filter(session -> !session.completed()).toList();
        // The order of the constants is the rank: a full disk also breaks connections, but not the reverse.
        var cause = failed.stream()
                .map(session -> causeOf(session.cause()))
                .min(Comparator.naturalOrder())
                .orElse(Cause.OTHER);
        var nodes = new LinkedHashSet<NodeId>();
        var reason = new StringJoiner("; ", "Stream failed: ", "");
        for (var session : failed) {
            reason.add(session.peer() + ": " + session.failure());
            if (causeOf(session.cause()) == cause) {
                nodes.addAll(session.atFault());
            }
        }
        var ranked = new ArrayList<>(nodes);
        // If the links to several peers have failed, their common end is the likeliest to be at fault.
        ranked.sort(Comparator.comparing(node -> nodes.size() > 2
                && failed.stream().anyMatch(session -> session.peer().equals(node))));
        return new Failure(cause, ranked, reason.toString());
    }

    /** {@return the failure of a command that a node has sent to its store} */
    public static Failure ofStore(Maintenance.Failed failed, NodeId node) {
        return Failure.of(causeOf(failed.cause()), failed.reason(), node);
    }

    private static Cause causeOf(RangeStreamer.FailureCause cause) {
        return switch (cause) {
            case CORRUPT_FILE -> Cause.CORRUPT_REPLICA;
            case NO_SPACE -> Cause.DISK_FULL;
            case DISK_ERROR -> Cause.DISK_FAILED;
            case CORRUPT_TRANSFER -> Cause.CORRUPT_TRANSFER;
            case STALLED -> Cause.STALLED;
            case CONNECTION -> Cause.UNREACHABLE;
            case SHUTDOWN -> Cause.NODE_DOWN;
            case NOT_A_REPLICA -> Cause.RING_MISMATCH;
            case RANGE_SUSPENDED -> Cause.CONCURRENT_CHANGE;
            default -> Cause.OTHER;
        };
    }

    /**
     * {@return the failure for a plan that {@code self} has rejected} A node that it has marked down may only be cut
     * off from it, so {@code self} is listed too.
     */
    public static Failure ofRefusal(Refusal refusal, NodeId self) {
        return new Failure(Cause.valueOf(refusal.kind().name()), withObserver(refusal.down(), self), refusal.reason());
    }

    /** {@return the failure of a request that {@code self} has sent to the metadata log} */
    public static Failure ofMetadata(SchemaOutcome.Failure outcome, NodeId self) {
        if (outcome instanceof SchemaOutcome.Unconfirmed barrier) {
            var nodes = barrier.obstacle().isReported() ? barrier.nodes() : withObserver(barrier.nodes(), self);
            return new Failure(Cause.valueOf(barrier.obstacle().name()), nodes, barrier.reason());
        }
        return outcome.failedDisks().isEmpty()
                ? new Failure(Cause.METADATA_REJECTED, withObserver(outcome.silent(), self), outcome.reason())
                : new Failure(Cause.DISK_FAILED, outcome.failedDisks(), outcome.reason());
    }

    /** {@return the form in which the metadata log stores a failure} */
    public static Obstacle toObstacle(Failure failure) {
        return new Obstacle(failure.cause().name(), failure.reason(), failure.nodes());
    }

    /** {@return the failure that the metadata log has stored} A cause that this release does not know becomes OTHER. */
    public static Failure ofObstacle(Obstacle obstacle) {
        var cause = Stream.of(Cause.values())
                .filter(known -> known.name().equals(obstacle.cause()))
                .findFirst();
        return new Failure(cause.orElse(Cause.OTHER), obstacle.nodes(), obstacle.reason());
    }

    private static List<NodeId> withObserver(List<NodeId> silent, NodeId observer) {
        var nodes = new ArrayList<>(silent);
        if (!nodes.isEmpty() && !nodes.contains(observer)) {
            // If several nodes are silent, their observer is the likeliest to be cut off.
            nodes.add(nodes.size() == 1 ? 1 : 0, observer);
        }
        return nodes;
    }
}
