package io.ringsim.host.follow;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a ring that follows its application's cluster.
 *
 * @param removeAfter how long a node may be down before it is replaced or removed
 * @param successorTimeout how long a member that stops waits for a new one, if a quorum depends on it
 */
public record Following(Volumes volumes, Duration removeAfter, Duration successorTimeout) {
    /** Whether a member gets its data directory back after a restart. */
    public enum Volumes {
        PERSISTENT,
        EPHEMERAL;

        /** Reads {@code follow-cluster} from the keys of {@code ringsim.host}. Returns empty if it is off. */
        public static Optional<Volumes> of(Config keys) {
            var value = keys.getString("follow-cluster");
            return switch (value) {
                case "off" -> Optional.empty();
                case "persistent-volumes" -> Optional.of(PERSISTENT);
                case "ephemeral-volumes" -> Optional.of(EPHEMERAL);
                default -> throw new IllegalArgumentException("'" + value + "' is not a valid mode");
            };
        }
    }

    public boolean isEphemeral() {
        return volumes == Volumes.EPHEMERAL;
    }
}
