package io.ringsim.gossip.simulated;

import io.ringsim.gossip.FailureDetector;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The settings of the simulated model of Akka Cluster. The defaults are Akka's, with Distributed Data tuned for ring
 * states. Immutable and thread-safe.
 *
 * @param contactPoints the nodes through which a starting node discovers the others; a contact point can start alone
 * @param contactRetry how long a starting node waits for a reply before it retries
 *     ({@code akka.cluster.seed-node-timeout}); 5 s by default
 * @param deltaInterval the interval at which a node propagates its own changes (Distributed Data's delta tick); 200 ms
 *     by default
 * @param deltaFanout the maximum number of peers per delta tick; Distributed Data sends to a fifth of the peers, and to
 *     at least 2; 10 by default
 * @param gossipInterval the interval at which a node compares digests with a random peer
 *     ({@code ringsim.cluster-layer.distributed-data.gossip-interval}); 500 ms by default
 * @param notifyInterval the interval at which the listener is notified of changes
 *     ({@code notify-subscribers-interval}); 100 ms by default
 * @param failedBootstrapTimeout how long a joining node may be down before it is evicted
 *     ({@code cassandra.failed_bootstrap_timeout_ms}); 60 s by default
 * @param leftExpiry how long the state of a node that has left is kept; 3 days by default, as in Cassandra
 */
public record ClusterSettings(
        List<NodeId> contactPoints,
        Duration contactRetry,
        Duration deltaInterval,
        int deltaFanout,
        Duration gossipInterval,
        Duration notifyInterval,
        Duration failedBootstrapTimeout,
        Duration leftExpiry,
        FailureDetection failureDetection) {
    /** Creates cluster settings with a copy of the list of contact points. */
    public ClusterSettings {
        contactPoints = List.copyOf(contactPoints);
    }

    /**
     * {@return the default settings}
     *
     * @param contactPoints the nodes through which a starting node discovers the others
     */
    public static ClusterSettings defaults(List<NodeId> contactPoints) {
        return new ClusterSettings(
                contactPoints,
                /* contactRetry= */ Duration.ofSeconds(5),
                /* deltaInterval= */ Duration.ofMillis(200),
                /* deltaFanout= */ 10,
                /* gossipInterval= */ Duration.ofMillis(500),
                /* notifyInterval= */ Duration.ofMillis(100),
                /* failedBootstrapTimeout= */ Duration.ofSeconds(60),
                /* leftExpiry= */ Duration.ofDays(3),
                FailureDetection.defaults());
    }

    /**
     * {@return a copy with the given contact points}
     *
     * @param nodes the nodes through which a starting node discovers the others
     */
    public ClusterSettings withContactPoints(List<NodeId> nodes) {
        return copy(nodes, gossipInterval, failureDetection);
    }

    /**
     * {@return a copy with the given gossip interval}
     *
     * @param interval the time between digest comparisons; 500 ms by default
     */
    public ClusterSettings withGossipInterval(Duration interval) {
        return copy(contactPoints, interval, failureDetection);
    }

    /** {@return a copy with the given failure detector settings} */
    public ClusterSettings withFailureDetection(FailureDetection other) {
        return copy(contactPoints, gossipInterval, other);
    }

    /**
     * {@return a copy with a custom failure detector}
     *
     * @param detectors creates a detector for each peer that a node monitors
     */
    public ClusterSettings withDetector(Supplier<FailureDetector> detectors) {
        var old = failureDetection;
        return withFailureDetection(new FailureDetection(
                old.interval(),
                old.monitored(),
                old.threshold(),
                old.acceptablePause(),
                old.minDeviation(),
                old.samples(),
                Optional.of(detectors)));
    }

    private ClusterSettings copy(List<NodeId> nodes, Duration interval, FailureDetection detection) {
        return new ClusterSettings(
                nodes,
                contactRetry,
                deltaInterval,
                deltaFanout,
                interval,
                notifyInterval,
                failedBootstrapTimeout,
                leftExpiry,
                detection);
    }

    /**
     * The settings of the phi accrual failure detector ({@code akka.cluster.failure-detector}). Immutable.
     *
     * @param interval the time between heartbeats to a peer; 1 s by default
     * @param monitored the number of peers that each node monitors ({@code monitored-by-nr-of-members}); 9 by default
     * @param threshold the phi at which a peer is marked unreachable; 8 by default
     * @param acceptablePause the heartbeat pause that is tolerated; 3 s by default
     * @param minDeviation the minimum standard deviation assumed for heartbeat intervals; 100 ms by default
     * @param samples the size of the sample window; 1,000 by default
     * @param custom creates the detectors that replace phi accrual; empty by default
     */
    public record FailureDetection(
            Duration interval,
            int monitored,
            double threshold,
            Duration acceptablePause,
            Duration minDeviation,
            int samples,
            Optional<Supplier<FailureDetector>> custom) {
        /** {@return Akka's default failure detector settings} */
        public static FailureDetection defaults() {
            return new FailureDetection(
                    /* interval= */ Duration.ofSeconds(1),
                    /* monitored= */ 9,
                    /* threshold= */ 8,
                    /* acceptablePause= */ Duration.ofSeconds(3),
                    /* minDeviation= */ Duration.ofMillis(100),
                    /* samples= */ 1_000,
                    Optional.empty());
        }
    }
}
