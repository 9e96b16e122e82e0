package io.ringsim.network.remote;

import io.ringsim.data.Amounts;
import java.time.Duration;

/**
 * The settings for connections between hosts.
 *
 * @param keepAlive the heartbeat interval between two connected hosts
 * @param timeout how long a host may be silent before all connections to it are closed; at least twice
 *     {@code keepAlive}
 * @param window the maximum number of unacknowledged reliable messages per host; must fit in Artery's
 *     outbound-message-queue-size, because Artery drops messages on overflow
 * @param queueBytesMax the maximum number of bytes queued for one host; exceeding it closes all connections to that
 *     host
 */
public record HostNetworkSettings(Duration keepAlive, Duration timeout, int window, long queueBytesMax) {
    public HostNetworkSettings {
        boolean isKeepAlivePositive = !keepAlive.isNegative() && !keepAlive.isZero();
        if (!isKeepAlivePositive || timeout.compareTo(keepAlive.multipliedBy(2)) < 0) {
            throw new IllegalArgumentException("timeout " + Amounts.duration(timeout)
                    + " must be at least twice keepAlive " + Amounts.duration(keepAlive) + ", which must be positive");
        }
        if (window < 1 || queueBytesMax < 1) {
            throw new IllegalArgumentException(
                    "window " + window + " and queueBytesMax " + queueBytesMax + " must be positive");
        }
    }

    /**
     * Returns the defaults: a 1 s heartbeat, a 10 s timeout as in Akka's failure detectors, a window of 1024 messages
     * and a 256 MiB queue.
     */
    public static HostNetworkSettings defaults() {
        return new HostNetworkSettings(Duration.ofSeconds(1), Duration.ofSeconds(10), 1024, 256L << 20);
    }

    /** Returns the maximum message size, which is half the queue limit and at most 1 GiB. */
    int messageBytesMax() {
        return (int) Math.min(queueBytesMax / 2, 1 << 30);
    }

    /** Returns the number of consecutive heartbeats that a host may miss. */
    int maxMissedHeartbeats() {
        return (int) (timeout.toNanos() / keepAlive.toNanos());
    }
}
