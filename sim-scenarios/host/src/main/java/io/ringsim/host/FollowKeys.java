package io.ringsim.host;

import akka.actor.typed.ActorSystem;
import io.ringsim.host.follow.Following;
import java.util.Optional;

/** The keys of {@code ringsim.host} for a ring that follows its cluster. */
final class FollowKeys {
    private FollowKeys() {}

    /** Returns the settings, or empty if the system has no cluster, or the ring does not follow it. */
    static Optional<Following> read(ActorSystem<?> system) {
        var keys = system.settings().config().getConfig(HostKeys.ROOT);
        return Following.Volumes.of(keys)
                .filter(any -> HostLinks.hasArtery(system))
                .map(volumes -> new Following(
                        volumes, keys.getDuration("remove-after"), keys.getDuration("successor-timeout")));
    }
}
