package io.ringsim.host.follow;

import com.typesafe.config.Config;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** When a node repairs its primary ranges, like a cron job with {@code nodetool repair -pr}. */
public record RepairSchedule(Duration interval) {
    public static final String KEY = "repair-interval";

    /** The schedule of a ring that follows its cluster, unless it sets another. */
    public static final RepairSchedule DAILY = new RepairSchedule(Duration.ofDays(1));

    public static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    public RepairSchedule {
        if (interval.toSeconds() < 1) {
            throw new IllegalArgumentException("is too short");
        }
    }

    /** Reads {@value #KEY} from the keys of {@code ringsim.host}. Returns empty if it is not set. */
    public static Optional<RepairSchedule> of(Config keys) {
        return keys.getString(KEY).isEmpty()
                ? Optional.empty()
                : Optional.of(new RepairSchedule(keys.getDuration(KEY)));
    }

    public static Repair request(NodeId node) {
        return Repair.of(node.value()).withPrimaryRange();
    }

    /**
     * Returns the time until the first repair. The name determines a fixed offset within the interval, so that restarts
     * do not postpone the repair, and nodes seldom repair at the same time.
     */
    public Duration firstDelay(String name, Instant now) {
        long millis = interval.toMillis();
        long offset = Randomness.of(name.hashCode()).nextLong() % millis;
        return Duration.ofMillis(Math.floorMod(offset - now.toEpochMilli(), millis));
    }

    public Duration delayAfter(Operation.Outcome outcome) {
        return outcome instanceof Operation.Completed || outcome.equals(Node.CancelRepair.OUTCOME)
                ? interval
                : RETRY_DELAY;
    }
}
