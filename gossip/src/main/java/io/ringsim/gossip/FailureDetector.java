package io.ringsim.gossip;

import io.ringsim.plugin.Plugin;
import java.time.Duration;
import org.apiguardian.api.API;

/**
 * The plug-in interface for failure detectors, selected by {@code model.failure_detector}. One instance is one node's
 * opinion of one peer, and is replaced when either restarts. It is called on the simulation's thread.
 *
 * <p>Times are nanoseconds of virtual time from an arbitrary origin. The times passed to a plug-in never decrease.
 */
@API(status = API.Status.EXPERIMENTAL)
public interface FailureDetector extends Plugin {
    /**
     * Records a heartbeat of the peer. Gossip relays heartbeats, so they are less regular than those of Akka Cluster.
     *
     * @param nowNanos the time of arrival
     */
    void heartbeat(long nowNanos);

    /**
     * Decides whether the peer is up. Called about once per gossip interval, after the first heartbeat. With gossip, as
     * in Cassandra, the detector only marks peers down, and the next heartbeat marks a peer up again.
     *
     * @param nowNanos the current time
     * @return false to mark the peer down
     */
    boolean isAvailable(long nowNanos);

    /**
     * {@return the longest time without a heartbeat for which this detector can consider a peer available} The default
     * is one minute, and the range is 0 to 365 days. The invariant checks fail a run in which a dead peer stays marked
     * up for longer than this time plus the delays of the membership protocol.
     */
    default Duration maxSilence() {
        return Duration.ofMinutes(1);
    }
}
