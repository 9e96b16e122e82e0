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
 * <p>While it is false, evaluating it makes the node's streams end their current steps at the awaited byte.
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
        if (direction == Direction.SENT) {
            // Until the node's own operation sends, its last outgoing plan is an earlier one.
            return (isIdle || lastOperation.orElseThrow().bytesSent() > 0)
                    && run.reportAfter(node, ring.streams().untilSent(node, fraction));
        }
        if (isIdle && run.reportAfter(node, ring.streams().untilReceived(node, fraction))) {
            return true;
        }
        var progress = lastOperation.map(TrackedOperation::progress).orElse(null);
        if (progress == null || progress.total() <= 0) {
            return false;
        }
        return run.reportAfter(node, fraction * progress.total() - progress.bytes());
    }
}
