package io.ringsim.network.simulated;

import io.ringsim.data.Amounts;
import io.ringsim.network.Channel;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings of a simulated network. The defaults describe a typical cluster. Immutable.
 *
 * @param sameDatacenter the quality of links within a datacenter
 * @param betweenDatacenters the quality of links between datacenters
 * @param egress the outbound bandwidth of each node, in bytes per second; positive
 * @param ingress the inbound bandwidth of each node, in bytes per second; positive
 * @param tcp the TCP timeouts of reliable channels
 */
public record NetworkSettings(
        LinkQuality sameDatacenter, LinkQuality betweenDatacenters, long egress, long ingress, Tcp tcp) {
    /** The bandwidth value that means no limit. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    private static final long TEN_GBIT_PER_SECOND = 10_000_000_000L / Byte.SIZE;

    /**
     * Validates the bandwidths.
     *
     * @throws IllegalArgumentException if a bandwidth is not positive
     */
    public NetworkSettings {
        if (egress <= 0 || ingress <= 0) {
            throw new IllegalArgumentException("bandwidth must be at least 1 byte per second, but is " + egress
                    + " out, " + ingress + " in; to isolate a node, partition it");
        }
    }

    /**
     * {@return the default settings} Bandwidth is 10 Gbit/s. Median latency is 300 us (p99 4 ms) within a datacenter,
     * and 30 ms (p99 60 ms) between datacenters. No messages are lost.
     */
    public static NetworkSettings defaults() {
        var sameDatacenter = LinkQuality.of(new Latency.LogNormal(Duration.ofNanos(300_000), Duration.ofMillis(4)));
        var betweenDatacenters = LinkQuality.of(new Latency.LogNormal(Duration.ofMillis(30), Duration.ofMillis(60)));
        return new NetworkSettings(
                sameDatacenter, betweenDatacenters, TEN_GBIT_PER_SECOND, TEN_GBIT_PER_SECOND, Tcp.defaults());
    }

    /** {@return a copy with the given quality for links within a datacenter} */
    public NetworkSettings withinDatacenters(LinkQuality quality) {
        return new NetworkSettings(quality, betweenDatacenters, egress, ingress, tcp);
    }

    /** {@return a copy with the given quality for links between datacenters} */
    public NetworkSettings betweenDatacenters(LinkQuality quality) {
        return new NetworkSettings(sameDatacenter, quality, egress, ingress, tcp);
    }

    /**
     * {@return a copy with the given inbound and outbound bandwidth for each node}
     *
     * @param bytesPerSecond a positive bandwidth, or {@link #UNLIMITED}
     */
    public NetworkSettings withBandwidth(long bytesPerSecond) {
        return new NetworkSettings(sameDatacenter, betweenDatacenters, bytesPerSecond, bytesPerSecond, tcp);
    }

    /**
     * The TCP timeouts of reliable channels. Immutable.
     *
     * @param retransmissionTimeout how long beyond the round-trip time the sender waits for an acknowledgement before
     *     it retransmits; doubles with each retry; at least 1ms (Linux: 200 ms)
     * @param retransmissionTimeoutMax the upper limit of the exponential backoff (Linux: 120 s)
     * @param userTimeout how long data may remain unacknowledged before the sender closes the connection
     *     (cassandra.yaml's {@code internode_tcp_user_timeout}: 30 s)
     * @param userTimeouts overrides of {@code userTimeout} by channel name (cassandra.yaml's
     *     {@code internode_streaming_tcp_user_timeout}: 5 minutes for {@code streaming})
     * @param keepAlive how long an idle connection takes to detect an unresponsive peer (Cassandra's recommended kernel
     *     settings: 60 s idle, then 3 probes 10 s apart)
     */
    public record Tcp(
            Duration retransmissionTimeout,
            Duration retransmissionTimeoutMax,
            Duration userTimeout,
            SortedMap<String, Duration> userTimeouts,
            Duration keepAlive) {
        /**
         * Validates the settings and copies the map.
         *
         * @throws IllegalArgumentException if the retransmission timeout is less than 1 ms
         */
        public Tcp {
            userTimeouts = Collections.unmodifiableSortedMap(new TreeMap<>(userTimeouts));
            if (retransmissionTimeout.compareTo(Duration.ofMillis(1)) < 0) {
                throw new IllegalArgumentException(
                        "retransmissionTimeout must be at least 1ms, not " + Amounts.duration(retransmissionTimeout));
            }
        }

        /** {@return the Linux and Cassandra defaults that are listed in the description of this record} */
        public static Tcp defaults() {
            return new Tcp(
                    Duration.ofMillis(200),
                    Duration.ofSeconds(120),
                    Duration.ofSeconds(30),
                    new TreeMap<>(Collections.singletonMap("streaming", Duration.ofMinutes(5))),
                    Duration.ofSeconds(90));
        }

        Duration userTimeout(Channel<?> channel) {
            return userTimeouts.getOrDefault(channel.name(), userTimeout);
        }
    }
}
