package io.ringsim.host.follow;

import com.typesafe.config.Config;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** When a node repairs its primary ranges, like a cron job with {@code nodetool repair -pr}. */
public record RepairSchedule(Duration interval) {
    public static final String KEY = "repair-interval";

    /** The default of a host whose tombstones wait for a repair. */
    public static final RepairSchedule DAILY = new RepairSchedule(Duration.ofDays(1));

    public static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    public RepairSchedule {
        if (interval.toSeconds() < 1) {
            throw new IllegalArgumentException("is too short");
        }
    }

    /**
     * Reads {@value #KEY} from the keys of {@code ringsim.host}. Returns empty if no repair is scheduled.
     *
     * @param isDailyByDefault whether an empty value means {@link #DAILY} rather than {@code off}
     */
    public static Optional<RepairSchedule> of(Config keys, boolean isDailyByDefault) {
        return switch (keys.getString(KEY)) {
            case "off" -> Optional.empty();
            case "" -> isDailyByDefault ? Optional.of(DAILY) : Optional.empty();
            default -> Optional.of(new RepairSchedule(keys.getDuration(KEY)));
        };
    }

    public static Repair request(NodeId node) {
        return Repair.of(node.value()).withPrimaryRange();
    }

    /**
     * Returns the time until the first repair. The name determines a fixed offset within the interval, so that restarts
     * do not postpone the repair, and nodes seldom repair at the same time.
     *
     * @param unrepaired the longest time for which a table of the node has had no complete repair. A node that has
     *     missed its repair makes up for it soon, because the node may be down at its offset in every interval
     */
    public Duration firstDelay(String name, Instant now, Duration unrepaired) {
        long millis = interval.toMillis();
        long offset = Randomness.of(name.hashCode()).nextLong() % millis;
        long delay = Math.floorMod(offset - now.toEpochMilli(), millis);
        boolean isOverdue = unrepaired.compareTo(interval) > 0;
        return Duration.ofMillis(isOverdue ? Math.min(delay, RETRY_DELAY.toMillis()) : delay);
    }

    /** Returns whether a repair has done all that a repetition could, without a change of the ring or an operator. */
    public static boolean isFinal(Operation.Outcome outcome) {
        return outcome instanceof Operation.Completed || outcome.cause() == Operation.Cause.NO_HEALTHY_REPLICA;
    }

    public Duration delayAfter(Operation.Outcome outcome) {
        boolean isDone = isFinal(outcome) || outcome.equals(Node.CancelRepair.OUTCOME);
        return isDone ? interval : Collections.min(List.of(interval, RETRY_DELAY));
    }
}
