package io.ringsim.gossip.cassandra;

import io.ringsim.data.Amounts;
import io.ringsim.gossip.FailureDetector;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.copy.CopyStyle;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.immutables.value.Value;

/**
 * The settings of Cassandra's gossip protocol. Start from a profile, such as {@link #profile21}.
 * Immutable and thread-safe.
 *
 * @param seeds the nodes through which a starting node discovers the others; the same on all nodes
 * @param clusterName the name of the cluster; gossip from other clusters is ignored
 * @param partitioner the name of the partitioner; since Cassandra 1.2, gossip from nodes with another partitioner is
 *     ignored
 * @param interval the time between gossip rounds; 1 s in all profiles
 * @param rules the behavior that differs between Cassandra versions
 */
@Value.Builder
@CopyStyle
public record GossipSettings(
        List<NodeId> seeds,
        String clusterName,
        String partitioner,
        Duration interval,
        Timeouts timeouts,
        Rules rules,
        FailureDetection failureDetection)
        implements WithGossipSettings {
    private static final Duration RING_DELAY = Duration.ofSeconds(30);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final double PHI_THRESHOLD = 8;
    private static final int SAMPLES = 1_000;

    /** The upper bound of a scaled duration, about 30 years, which still fits in a {@code long} as nanoseconds. */
    private static final double MAX_SCALED_MILLIS = 1e12;

    /** The lower bound of a scaled timeout. With a shorter one, peers would evict nodes whose heartbeats are merely in transit. */
    private static final Duration MIN_SCALED_TIMEOUT = Duration.ofSeconds(10);

    /**
     * The timeouts of gossip, at the default ring delay of 30 s; see {@link #scaledToRingDelay}. Immutable.
     *
     * @param quarantine how long gossip about a removed node is ignored; the ring delay (30 s) in 0.6, twice that later
     * @param fatClient the silence after which a non-member is removed from gossip; 15 s in 0.6.13, 30 s later
     * @param failedBootstrap the silence after which a bootstrapping node is removed from gossip; equal to
     *     {@code fatClient} until 3.11, 60 s in 4.0 and 4.1, and 5 minutes in 5.0 (CASSANDRA-15439)
     * @param leftExpiry how long the state of a node that has left is kept; 3 days
     * @param shadowRetry the time between the Syns of a shadow round; 5 s
     * @param shadowGivesUp the timeout of a shadow round, doubled for a node that must get a reply; the ring delay
     * @param shutdown how long a node keeps gossiping after announcing its shutdown; 2 s, or zero in 0.6
     * @param generationAhead how far in the future a generation may be before it is rejected; one year, or 100 years in
     *     0.6
     */
    public record Timeouts(
            Duration quarantine,
            Duration fatClient,
            Duration failedBootstrap,
            Duration leftExpiry,
            Duration shadowRetry,
            Duration shadowGivesUp,
            Duration shutdown,
            Duration generationAhead) {}

    /**
     * When a starting node performs a shadow round, in which it fetches the ring's state from the seeds before it
     * starts to gossip.
     */
    public enum ShadowRound {
        /** No shadow round, as in Cassandra 0.6. */
        NEVER,
        /**
         * Only a new node performs the round, and must get a reply unless it is a seed ({@code
         * StorageService#prepareToJoin} in 2.1).
         */
        FIRST_START,
        /** A shadow round on every start. A node that is not a seed starts only if a seed or a saved peer replies. */
        EVERY_START
    }

    /**
     * The rules of gossip that differ between Cassandra versions. Immutable.
     *
     * @param shadowRound when a starting node performs a shadow round
     * @param echoes whether a node must reply to an Echo before it is marked up (since 2.0)
     * @param checksPartitioner whether gossip from a node with another partitioner is rejected (since 1.2)
     * @param announcesShutdown whether a node notifies its peers before it stops (since 1.0)
     * @param sparesDeadStates whether nodes that have left are skipped when gossiping to an unreachable node (since
     *     1.0)
     * @param quarantinesAll whether quarantine also blocks gossip about nodes whose state is still known (since 1.0)
     * @param wire the serialization format used to compute message sizes
     * @param release the RELEASE_VERSION that a node announces, such as {@code 4.1.0}
     */
    public record Rules(
            ShadowRound shadowRound,
            boolean echoes,
            boolean checksPartitioner,
            boolean announcesShutdown,
            boolean sparesDeadStates,
            boolean quarantinesAll,
            WireFormat wire,
            String release) {}

    /**
     * The settings of the phi accrual failure detector. Immutable.
     *
     * @param threshold {@code phi_convict_threshold}, from 5 to 16; 8 in all profiles
     * @param first the initial heartbeat interval assumed for a peer; half the gossip interval in 0.6, twice the gossip
     *     interval since 2.1
     * @param longest the longest heartbeat interval that is sampled; twice the gossip interval since 2.1
     * @param samples the size of the sample window; 1,000
     * @param localPause the longest gap between two status checks that is not considered a pause of the local node.
     *     After a longer gap, the node marks no peer down until {@code localPause} has passed again; 5 s since 2.1
     * @param custom creates the detectors that replace phi accrual; empty by default
     */
    @Value.Builder
    @CopyStyle
    public record FailureDetection(
            double threshold,
            Duration first,
            Duration longest,
            int samples,
            Duration localPause,
            Optional<Supplier<FailureDetector>> custom)
            implements WithFailureDetection {
        /**
         * Creates failure detector settings.
         *
         * @throws IllegalArgumentException if the threshold is not between 5 and 16
         */
        public FailureDetection {
            if (!(threshold >= 5 && threshold <= 16)) {
                throw new IllegalArgumentException(
                        "phi_convict_threshold must be between 5 and 16, but is " + threshold);
            }
        }

        /**
         * Returns a copy with scaled heartbeat intervals. A factor above 1 also scales {@code localPause}, because the
         * longer gap between two rounds would otherwise count as a local pause.
         */
        private FailureDetection scaledBy(double factor) {
            var pause = scale(localPause, Math.max(1, factor));
            return new FailureDetection(
                    threshold, scale(first, factor), scale(longest, factor), samples, pause, custom);
        }

        private static Duration scale(Duration duration, double factor) {
            return Duration.ofMillis(Math.round(Math.min(duration.toMillis() * factor, MAX_SCALED_MILLIS)));
        }
    }

    /**
     * Creates gossip settings with a copy of the list of seeds.
     *
     * @throws IllegalArgumentException if a name is empty or the interval is shorter than 1 ms
     */
    public GossipSettings {
        seeds = List.copyOf(seeds);
        if (clusterName.isEmpty() || partitioner.isEmpty() || interval.toMillis() < 1) {
            throw new IllegalArgumentException("gossip needs a cluster name, a partitioner and an interval of at least"
                    + " 1ms: '" + clusterName + "', '" + partitioner + "', " + Amounts.duration(interval));
        }
    }

    /** {@return the settings of Cassandra 0.6} */
    public static GossipSettings profile06(List<NodeId> seeds) {
        return of(
                seeds,
                new Timeouts(
                        /* quarantine= */ RING_DELAY,
                        /* fatClient= */ RING_DELAY.dividedBy(2),
                        /* failedBootstrap= */ RING_DELAY.dividedBy(2),
                        /* leftExpiry= */ Duration.ofDays(3),
                        /* shadowRetry= */ Duration.ofSeconds(5),
                        /* shadowGivesUp= */ RING_DELAY,
                        /* shutdown= */ Duration.ZERO,
                        /* generationAhead= */ Duration.ofDays(36_500)),
                new Rules(
                        ShadowRound.NEVER,
                        /* echoes= */ false,
                        /* checksPartitioner= */ false,
                        /* announcesShutdown= */ false,
                        /* sparesDeadStates= */ false,
                        /* quarantinesAll= */ false,
                        WireFormat.V0_6,
                        "0.6.0"),
                new FailureDetection(
                        PHI_THRESHOLD,
                        /* first= */ INTERVAL.dividedBy(2),
                        /* longest= */ Duration.ofDays(1),
                        SAMPLES,
                        /* localPause= */ Duration.ofDays(1),
                        Optional.empty()));
    }

    /** {@return the settings of Cassandra 2.1} */
    public static GossipSettings profile21(List<NodeId> seeds) {
        return of(
                seeds,
                timeouts(RING_DELAY),
                rulesSince21(ShadowRound.FIRST_START, WireFormat.V2_1, "2.1.0"),
                failureDetectionSince21());
    }

    /** {@return the settings of Cassandra 4.1} */
    public static GossipSettings profile41(List<NodeId> seeds) {
        return ofRelease("4.1.0", WireFormat.V4_1, /* failedBootstrapDelays= */ 2, seeds);
    }

    /**
     * {@return the settings of Cassandra 3.11 to 5.0, which differ only in these parameters}
     *
     * @param release the RELEASE_VERSION, such as {@code 5.0.0}
     * @param failedBootstrapDelays the number of ring delays after which a silent joining node is evicted
     */
    public static GossipSettings ofRelease(
            String release, WireFormat wire, int failedBootstrapDelays, List<NodeId> seeds) {
        return of(
                seeds,
                timeouts(RING_DELAY.multipliedBy(failedBootstrapDelays)),
                rulesSince21(ShadowRound.EVERY_START, wire, release),
                failureDetectionSince21());
    }

    /** Returns the seeds other than the given node. */
    List<NodeId> seedsExcept(NodeId node) {
        return seeds.stream().filter(seed -> !seed.equals(node)).toList();
    }

    private static GossipSettings of(List<NodeId> seeds, Timeouts timeouts, Rules rules, FailureDetection detection) {
        return new GossipSettings(seeds, "Test Cluster", "Murmur3Partitioner", INTERVAL, timeouts, rules, detection);
    }

    private static Timeouts timeouts(Duration failedBootstrap) {
        return new Timeouts(
                /* quarantine= */ RING_DELAY.multipliedBy(2),
                /* fatClient= */ RING_DELAY,
                failedBootstrap,
                /* leftExpiry= */ Duration.ofDays(3),
                /* shadowRetry= */ Duration.ofSeconds(5),
                /* shadowGivesUp= */ RING_DELAY,
                /* shutdown= */ Duration.ofSeconds(2),
                /* generationAhead= */ Duration.ofDays(365));
    }

    private static Rules rulesSince21(ShadowRound shadowRound, WireFormat wire, String release) {
        return new Rules(
                shadowRound,
                /* echoes= */ true,
                /* checksPartitioner= */ true,
                /* announcesShutdown= */ true,
                /* sparesDeadStates= */ true,
                /* quarantinesAll= */ true,
                wire,
                release);
    }

    private static FailureDetection failureDetectionSince21() {
        return new FailureDetection(
                PHI_THRESHOLD,
                /* first= */ INTERVAL.multipliedBy(2),
                /* longest= */ INTERVAL.multipliedBy(2),
                SAMPLES,
                /* localPause= */ Duration.ofSeconds(5),
                Optional.empty());
    }

    /**
     * {@return a copy with the given gossip interval} The failure detector's initial and maximum intervals are scaled
     * in proportion.
     *
     * @param newInterval the time between gossip rounds; at least 1 ms, and 1 s by default
     */
    @Override
    public GossipSettings withInterval(Duration newInterval) {
        double factor = (double) newInterval.toMillis() / interval.toMillis();
        return new GossipSettings(
                seeds, clusterName, partitioner, newInterval, timeouts, rules, failureDetection.scaledBy(factor));
    }

    /**
     * {@return a copy whose quarantine, eviction and shadow round timeouts are scaled from a ring delay of 30 s to the
     * given one} Cassandra derives them from the ring delay ({@code Gossiper#QUARANTINE_DELAY}). Here, none falls below
     * 10 s.
     *
     * @param ringDelay {@code cassandra.ring_delay_ms}
     */
    public GossipSettings scaledToRingDelay(Duration ringDelay) {
        double factor = (double) ringDelay.toMillis() / RING_DELAY.toMillis();
        UnaryOperator<Duration> scale =
                timeout -> Collections.max(List.of(FailureDetection.scale(timeout, factor), MIN_SCALED_TIMEOUT));
        var scaled = new Timeouts(
                scale.apply(timeouts.quarantine()),
                scale.apply(timeouts.fatClient()),
                scale.apply(timeouts.failedBootstrap()),
                timeouts.leftExpiry(),
                timeouts.shadowRetry(),
                scale.apply(timeouts.shadowGivesUp()),
                timeouts.shutdown(),
                timeouts.generationAhead());
        return withTimeouts(scaled);
    }

    /**
     * {@return a copy with the given {@code phi_convict_threshold}}
     *
     * @param phi the threshold, from 5 to 16; 8 by default
     * @throws IllegalArgumentException if the threshold is out of range
     */
    public GossipSettings withThreshold(double phi) {
        return withFailureDetection(failureDetection.withThreshold(phi));
    }

    /**
     * {@return a copy with a custom failure detector}
     *
     * @param detectors creates a detector for each peer that a node monitors
     */
    public GossipSettings withDetector(Supplier<FailureDetector> detectors) {
        return withFailureDetection(failureDetection.withCustom(Optional.of(detectors)));
    }
}
