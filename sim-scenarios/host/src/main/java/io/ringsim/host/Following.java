package io.ringsim.host;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a ring that follows its application's cluster.
 *
 * @param removeAfter how long a node may be down before it is replaced or removed
 * @param successorTimeout how long a member that stops waits for a new one, if a quorum depends on it
 * @param repairs when each node repairs its primary ranges
 */
record Following(Volumes volumes, Duration removeAfter, Duration successorTimeout, RepairSchedule repairs) {
    /** Whether a member gets its data directory back after a restart. */
    enum Volumes {
        PERSISTENT,
        EPHEMERAL;

        /** Reads {@code follow-cluster} from the keys of {@code ringsim.host}. Returns empty if it is off. */
        static Optional<Volumes> of(Config keys) {
            var value = keys.getString("follow-cluster");
            return switch (value) {
                case "off" -> Optional.empty();
                case "persistent-volumes" -> Optional.of(PERSISTENT);
                case "ephemeral-volumes" -> Optional.of(EPHEMERAL);
                default -> throw new IllegalArgumentException("'" + value + "' is not a valid mode");
            };
        }
    }

    boolean isEphemeral() {
        return volumes == Volumes.EPHEMERAL;
    }

    /** Returns the settings, or empty if the system has no cluster, or the ring does not follow it. */
    static Optional<Following> of(ActorSystem<?> system) {
        var keys = system.settings().config().getConfig(HostKeys.ROOT);
        return Volumes.of(keys)
                .filter(any -> HostLinks.hasArtery(system))
                .map(volumes -> new Following(
                        volumes,
                        keys.getDuration("remove-after"),
                        keys.getDuration("successor-timeout"),
                        RepairSchedule.of(keys).orElse(RepairSchedule.DAILY)));
    }
}
