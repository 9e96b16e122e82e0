package io.ringsim.check.membership;

import static io.ringsim.check.membership.Connectivity.max;
import static io.ringsim.check.membership.Connectivity.min;

import io.ringsim.check.membership.Connectivity.Activity;
import io.ringsim.gossip.cassandra.GossipSettings;
import io.ringsim.gossip.simulated.ClusterSettings;
import io.ringsim.history.FaultHistory;
import io.ringsim.ring.NodeId;
import io.ringsim.setup.MembershipKind;
import io.ringsim.setup.RingSettings;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Decides when a node must have a peer marked up, and when it must have the peer marked down, by the rules of one
 * membership protocol. If neither rule applies, as under message loss or just after a change, either mark is correct.
 *
 * <p>Gossip relays heartbeats, so a peer stays up while any path to it works. In the cluster layer, only the link
 * between the observer and the peer decides.
 */
final class DetectionRules {
    /** The gossip rounds that an update may take in addition to twice the binary logarithm of the ring's size. */
    private static final int SPREADING_ROUNDS = 16;

    /**
     * The lower bound of {@link #spreadingTime}. A starting node retries its contact points after a fixed delay, even if
     * the gossip interval is short.
     */
    private static final Duration SPREADING_MIN = Duration.ofSeconds(10);

    /** The time that hosts need after a partition to replace their stalled connections, and to merge two clusters. */
    private static final Duration RECONNECT_TIME = Duration.ofSeconds(20);

    /**
     * The additional time that Akka needs to detect a peer from which it has never received a heartbeat. It covers
     * {@code expected-response-after}, the delay of the first heartbeat, and the detector's wider initial estimate.
     */
    private static final Duration FIRST_RESPONSE_TIME = Duration.ofSeconds(8);

    /**
     * The number of heartbeat intervals that can pass before a silence is reported: one each for the last heartbeat, the
     * start of the detector, and the detector's next check.
     */
    private static final int DETECTOR_TICKS = 3;

    private static final double LN_10 = StrictMath.log(10);

    private final MembershipKind kind;
    private final GossipSettings gossip;
    private final ClusterSettings.FailureDetection akkaDetector;
    private final Duration round;
    private final Connectivity connectivity;

    /** The bound that a custom failure detector declares, which replaces the bounds of phi accrual. */
    private final Optional<Duration> maxSilence;

    /** Creates the rules for a ring with the given initial members. */
    DetectionRules(RingSettings settings, Collection<NodeId> members, FaultHistory faults) {
        this.kind = settings.membership();
        this.gossip = settings.gossip();
        this.akkaDetector = kind == MembershipKind.AKKA_CLUSTER
                ? ClusterSettings.FailureDetection.defaults()
                : settings.cluster().failureDetection();
        this.round = kind == MembershipKind.GOSSIP
                ? gossip.interval()
                : max(akkaDetector.interval(), settings.cluster().gossipInterval());
        this.connectivity = new Connectivity(members, faults, harmlessDelay());
        this.maxSilence = (kind == MembershipKind.GOSSIP
                        ? gossip.failureDetection().custom()
                        : akkaDetector.custom())
                .map(custom -> custom.get().maxSilence());
    }

    Connectivity links() {
        return connectivity;
    }

    /** Returns the longest message delay that cannot be a cause for marking a peer down. */
    Duration harmlessDelay() {
        return (kind == MembershipKind.GOSSIP ? round : min(round, akkaDetector.acceptablePause())).dividedBy(4);
    }

    /** Returns the time within which an update reaches all nodes that are connected. */
    Duration spreadingTime() {
        int sizeLog2 =
                Integer.SIZE - Integer.numberOfLeadingZeros(connectivity.nodes().size() - 1);
        var time = max(SPREADING_MIN, round.multipliedBy(SPREADING_ROUNDS + 2L * sizeLog2));
        return kind == MembershipKind.AKKA_CLUSTER ? time.plus(RECONNECT_TIME) : time;
    }

    /**
     * Returns whether the observer must have the peer marked up now.
     *
     * @param knownSince when the observer learned of the peer's current generation and status
     */
    boolean mustBeUp(NodeId observer, NodeId peer, Duration knownSince, Duration now) {
        var since = now.minus(spreadingTime());
        if (knownSince.compareTo(since) > 0 || !areConnected(observer, peer, since, now)) {
            return false;
        }

        if (kind != MembershipKind.GOSSIP) {
            return true;
        }
        // A node gossips with random peers. In a minority partition most rounds go to unreachable nodes, so heartbeats
        // are guaranteed to arrive in time only if a majority of the nodes is connected to both ends.
        long relayCount = connectivity.nodes().stream()
                .filter(third -> areConnected(third, observer, since, now) && areConnected(third, peer, since, now))
                .count();
        return 2 * relayCount > connectivity.nodes().size();
    }

    private boolean areConnected(NodeId first, NodeId second, Duration since, Duration now) {
        return connectivity.hasBeen(Activity.ACTIVE, first, since)
                && connectivity.hasBeen(Activity.ACTIVE, second, since)
                && connectivity.lastDisturbed(first, second, now).compareTo(since) <= 0;
    }

    /**
     * Returns the longest time that the observer may take to mark the peer down, if the peer has been unreachable for at
     * least that long. Returns empty if the observer may still have the peer marked up.
     *
     * @param knownSince when the observer learned of the peer's current generation and status
     */
    Optional<Duration> exceededDetectionTime(NodeId observer, NodeId peer, Duration knownSince, Duration now) {
        var silentFrom = connectivity.unreachableSince(observer, peer).orElse(null);
        if (silentFrom == null) {
            return Optional.empty();
        }
        // Akka's detector starts with the peer's first heartbeat, or after a timeout.
        var firstHeartbeat = max(connectivity.activeFrom(observer), connectivity.activeFrom(peer))
                .plus(akkaDetector.interval().multipliedBy(2));
        boolean hasNeverHeard = kind == MembershipKind.AKKA_CLUSTER && silentFrom.compareTo(firstHeartbeat) < 0;
        var detectionTime =
                detectionTime(observer, peer, silentFrom).plus(hasNeverHeard ? FIRST_RESPONSE_TIME : Duration.ZERO);
        var since = now.minus(detectionTime);
        boolean isDue = max(silentFrom, knownSince).compareTo(since) <= 0
                && connectivity.hasBeen(Activity.ACTIVE, observer, since)
                && (monitorsAllPeers() || isCutOff(observer, peer, since, now));
        return isDue ? Optional.of(detectionTime) : Optional.empty();
    }

    /** Returns whether the ring is so small that each node monitors every peer directly with Akka's heartbeats. */
    private boolean monitorsAllPeers() {
        return kind != MembershipKind.GOSSIP && connectivity.nodes().size() <= akkaDetector.monitored() + 1;
    }

    /**
     * Returns whether no path has led from the observer to the peer since the given time, and the observer's side has
     * been free of faults that could deliver the peer's last heartbeat late.
     */
    private boolean isCutOff(NodeId observer, NodeId peer, Duration since, Duration now) {
        var reachableNodes = new TreeSet<>(List.of(observer));
        var unvisited = new ArrayDeque<>(reachableNodes);
        while (!unvisited.isEmpty()) {
            var node = unvisited.remove();
            if (!hasBegunBy(connectivity.severedSince(node, peer), since)
                    && !connectivity.hasBeen(Activity.STOPPED, peer, since)) {
                return false;
            }
            for (var next : connectivity.nodes()) {
                if (next.equals(node) || hasBegunBy(connectivity.severedSince(node, next), since)) {
                    continue;
                }
                if (connectivity.lastDisturbed(node, next, now).compareTo(since) > 0) {
                    return false;
                }
                if (!connectivity.hasBeen(Activity.STOPPED, next, since) && reachableNodes.add(next)) {
                    unvisited.add(next);
                }
            }
        }
        return true;
    }

    private static boolean hasBegunBy(Optional<Duration> began, Duration since) {
        return began.isPresent() && began.get().compareTo(since) <= 0;
    }

    /** Returns the longest time that the observer may take to mark down a peer that has been silent from a time. */
    private Duration detectionTime(NodeId observer, NodeId peer, Duration silentFrom) {
        if (kind == MembershipKind.GOSSIP) {
            return maxSilence
                    .orElseGet(() -> gossipConvictionTime(peer, silentFrom))
                    .plus(spreadingTime());
        }
        if (monitorsAllPeers()) {
            return akkaDetectionTime(longestGap(observer, peer, silentFrom));
        }
        // A node monitors further peers only after it has found the nearer ones unreachable.
        long unreachableCount =
                (connectivity.isAnyLinkBlocked() ? connectivity.nodes() : connectivity.stoppedNodes()).size();
        return akkaDetectionTime(totalDisturbance(silentFrom))
                .multipliedBy(1 + unreachableCount / akkaDetector.monitored())
                .plus(spreadingTime());
    }

    /**
     * Returns the silence at which Cassandra's phi exceeds the threshold, for the highest possible mean interval.
     * Cassandra 0.6 samples intervals of any length, so every earlier fault can raise the mean.
     */
    private Duration gossipConvictionTime(NodeId peer, Duration silentFrom) {
        var detector = gossip.failureDetection();
        var mean = round.multipliedBy(2).plus(totalDisturbance(silentFrom)).plus(connectivity.downtime(peer));
        return multiply(min(mean, detector.longest()), detector.threshold() * LN_10);
    }

    private Duration totalDisturbance(Duration before) {
        return connectivity.disturbances().stream()
                .map(disturbance -> disturbance.lengthBefore(before))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /**
     * Returns by how much earlier faults can have stretched the longest heartbeat interval that Akka's detector has
     * sampled. The detector does not sample a silence that made it mark the peer unreachable, so a blocked link
     * contributes at most the detection time.
     */
    private Duration longestGap(NodeId observer, NodeId peer, Duration before) {
        var gap = Duration.ZERO;
        for (var disturbance : connectivity.disturbances()) {
            var length = disturbance.lengthBefore(before);
            if (!length.isZero() && disturbance.affects(observer, peer)) {
                gap = gap.plus(disturbance.blocksAll() ? min(length, akkaDetectionTime(gap)) : length)
                        .plus(akkaDetector.interval());
            }
        }
        return gap;
    }

    /**
     * Returns the silence at which Akka's phi exceeds the threshold, for the highest possible mean and deviation.
     * If the sampled intervals differ by at most {@code gap}, their standard deviation is at most half of {@code gap}.
     * Akka's {@code PhiAccrualFailureDetector} starts with a deviation of a quarter of the heartbeat interval.
     */
    private Duration akkaDetectionTime(Duration gap) {
        if (maxSilence.isPresent()) {
            return akkaDetector
                    .interval()
                    .multipliedBy(1 + DETECTOR_TICKS)
                    .plus(gap)
                    .plus(maxSilence.get());
        }
        var deviation = max(
                akkaDetector.minDeviation(),
                gap.dividedBy(2).plus(akkaDetector.interval().dividedBy(4)));
        return akkaDetector
                .interval()
                .multipliedBy(1 + DETECTOR_TICKS)
                .plus(gap)
                .plus(akkaDetector.acceptablePause())
                .plus(multiply(deviation, Math.sqrt(2 * LN_10 * akkaDetector.threshold())));
    }

    private static Duration multiply(Duration duration, double factor) {
        return Duration.ofMillis((long) Math.ceil(duration.toMillis() * factor));
    }
}
