package io.ringsim.scenario.condition;

import io.ringsim.input.Units;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Condition;
import io.ringsim.scenario.Observations;
import io.ringsim.spi.RangeStreamer.Direction;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * True once the node has received or sent the given fraction of the bytes of its stream plan. If the node runs no
 * operation, the plan may be that of another node's operation, such as a decommission.
 *
 * <p>While the condition is false, {@link #holds} has a side effect: it asks the node's streams to report when they reach
 * the awaited byte, so that the step starts at that instant.
 *
 * @param fraction from 0 to 1
 */
public record HasStreamed(NodeId node, Direction direction, double fraction) implements Condition {
    private static final Pattern WORDS = Pattern.compile("(?i)has (received|sent) (.*)");

    static Optional<Function<NodeId, Condition>> read(String description) {
        var words = WORDS.matcher(description);
        if (!words.matches()) {
            return Optional.empty();
        }
        var direction = Direction.valueOf(words.group(1).toUpperCase(Locale.ROOT));
        double fraction = Units.fraction(words.group(2));
        return Optional.of(node -> new HasStreamed(node, direction, fraction));
    }

    @Override
    public String subject() {
        return node.value();
    }

    @Override
    public String description() {
        return (direction == Direction.SENT ? "has sent " : "has received ") + Units.formatFraction(fraction);
    }

    @Override
    public boolean holds(Observations run) {
        var lastOperation = run.find(node).flatMap(NodeInspector::operation);
        boolean isIdle = lastOperation.filter(operation -> !operation.isDone()).isEmpty();
        var ring = run.ring();
        // Announces the condition to streams that start before their sizes are known.
        run.hasStreamedOrRequestReport(node, Double.POSITIVE_INFINITY);
        if (direction == Direction.SENT) {
            // Until a running operation has sent its first byte, the node's last outgoing plan belongs to an earlier
            // operation, and must be ignored.
            boolean isPlanCurrent =
                    isIdle || lastOperation.orElseThrow().progress().bytes(direction) > 0;
            return isPlanCurrent
                    && run.hasStreamedOrRequestReport(node, ring.streams().bytesUntil(node, direction, fraction));
        }
        // An idle node may receive data for another node's operation. Otherwise its own last operation counts.
        if (isIdle && run.hasStreamedOrRequestReport(node, ring.streams().bytesUntil(node, direction, fraction))) {
            return true;
        }
        var progress = lastOperation.map(TrackedOperation::progress).orElse(null);
        if (progress == null || progress.totalBytes() <= 0) {
            return false;
        }
        return run.hasStreamedOrRequestReport(node, fraction * progress.totalBytes() - progress.bytes());
    }
}
