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
 * Decides when a node must mark a peer up, and when down, by the rules of one membership protocol. In between, such as
 * under message loss or just after a change, either is correct.
 *
 * <p>Gossip relays heartbeats, so a peer stays up while any path to it works. In the cluster layer, only the link
 * between the observer and the peer decides.
 */
final class DetectionRules {
    /** The gossip rounds that an update may take in addition to twice the binary logarithm of the ring's size. */
    private static final int SPREADING_ROUNDS = 16;

    /** Covers a starting node's retry of its contact points, which does not scale with the gossip interval. */
    private static final Duration SPREADING_MIN = Duration.ofSeconds(10);

    /** The time that hosts need after a partition to replace their stalled connections, and to merge two clusters. */
    private static final Duration RECONNECT_TIME = Duration.ofSeconds(20);

    /** The {@code expected-response-after} of hosts, the delay of Akka's first heartbeat, and its wider first estimate. */
    private static final Duration FIRST_RESPONSE_TIME = Duration.ofSeconds(8);

    /** The ticks between a silence and its report: the last heartbeat, the detector's start, and its next check. */
    private static final int DETECTOR_TICKS = 3;

    private static final double LN_10 = StrictMath.log(10);

    private final MembershipKind kind;
    private final GossipSettings gossip;
    private final ClusterSettings.FailureDetection akka;
    private final Duration round;
    private final Connectivity links;

    /** The bound that a custom failure detector declares, which replaces the bounds of phi accrual. */
    private final Optional<Duration> maxSilence;

    /** Creates the rules for a ring with the given initial members. */
    DetectionRules(RingSettings settings, Collection<NodeId> members, FaultHistory faults) {
        this.kind = settings.membership();
        this.gossip = settings.gossip();
        this.akka = kind == MembershipKind.AKKA_CLUSTER
                ? ClusterSettings.FailureDetection.defaults()
                : settings.cluster().failureDetection();
        this.round = kind == MembershipKind.GOSSIP
                ? gossip.interval()
                : max(akka.interval(), settings.cluster().gossipInterval());
        this.links = new Connectivity(members, faults, harmlessDelay());
        this.maxSilence = (kind == MembershipKind.GOSSIP
                        ? gossip.failureDetection().custom()
                        : akka.custom())
                .map(custom -> custom.get().maxSilence());
    }

    Connectivity links() {
        return links;
    }

    /** Returns the longest message delay that cannot be a cause for marking a peer down. */
    Duration harmlessDelay() {
        return (kind == MembershipKind.GOSSIP ? round : min(round, akka.acceptablePause())).dividedBy(4);
    }

    /** Returns the time within which an update reaches all nodes that are connected. */
    Duration spreadingTime() {
        int log = Integer.SIZE - Integer.numberOfLeadingZeros(links.nodes().size() - 1);
        var time = max(SPREADING_MIN, round.multipliedBy(SPREADING_ROUNDS + 2L * log));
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
        // A node gossips with random peers, so a minority wastes too many rounds to be sure of its heartbeats.
        long connected = links.nodes().stream()
                .filter(third -> areConnected(third, observer, since, now) && areConnected(third, peer, since, now))
                .count();
        return 2 * connected > links.nodes().size();
    }

    private boolean areConnected(NodeId one, NodeId other, Duration since, Duration now) {
        return links.hasBeen(Activity.ACTIVE, one, since)
                && links.hasBeen(Activity.ACTIVE, other, since)
                && links.lastDisturbed(one, other, now).compareTo(since) <= 0;
    }

    /**
     * Returns the detection time that has been exceeded, if the observer must have the peer marked down now.
     *
     * @param knownSince when the observer learned of the peer's current generation and status
     */
    Optional<Duration> mustBeDown(NodeId observer, NodeId peer, Duration knownSince, Duration now) {
        var unreachable = links.unreachableSince(observer, peer);
        if (unreachable.isEmpty()) {
            return Optional.empty();
        }
        // Akka's detector starts with the peer's first heartbeat, or after a timeout.
        var firstHeartbeat = max(links.activeFrom(observer), links.activeFrom(peer))
                .plus(akka.interval().multipliedBy(2));
        boolean hasNeverHeard =
                kind == MembershipKind.AKKA_CLUSTER && unreachable.get().compareTo(firstHeartbeat) < 0;
        var deadline =
                deadline(observer, peer, unreachable.get()).plus(hasNeverHeard ? FIRST_RESPONSE_TIME : Duration.ZERO);
        var since = now.minus(deadline);
        boolean isDue = max(unreachable.get(), knownSince).compareTo(since) <= 0
                && links.hasBeen(Activity.ACTIVE, observer, since)
                && (monitorsAllPeers() || isCutOff(observer, peer, since, now));
        return isDue ? Optional.of(deadline) : Optional.empty();
    }

    /** Returns whether each node's own heartbeat requests decide that a peer is unreachable. */
    private boolean monitorsAllPeers() {
        return kind != MembershipKind.GOSSIP && links.nodes().size() <= akka.monitored() + 1;
    }

    /**
     * Returns whether no path has led from the observer to the peer since the given time, and the observer's side has
     * been free of faults that could deliver the peer's last heartbeat late.
     */
    private boolean isCutOff(NodeId observer, NodeId peer, Duration since, Duration now) {
        var side = new TreeSet<>(List.of(observer));
        var open = new ArrayDeque<>(side);
        while (!open.isEmpty()) {
            var node = open.remove();
            if (!hasBegunBy(links.severedSince(node, peer), since) && !links.hasBeen(Activity.STOPPED, peer, since)) {
                return false;
            }
            for (var next : links.nodes()) {
                if (next.equals(node) || hasBegunBy(links.severedSince(node, next), since)) {
                    continue;
                }
                if (links.lastDisturbed(node, next, now).compareTo(since) > 0) {
                    return false;
                }
                if (!links.hasBeen(Activity.STOPPED, next, since) && side.add(next)) {
                    open.add(next);
                }
            }
        }
        return true;
    }

    private static boolean hasBegunBy(Optional<Duration> began, Duration since) {
        return began.isPresent() && began.get().compareTo(since) <= 0;
    }

    /** Returns the longest time that the observer may take to mark down a peer that has been silent from a time. */
    private Duration deadline(NodeId observer, NodeId peer, Duration silentFrom) {
        if (kind == MembershipKind.GOSSIP) {
            return maxSilence
                    .orElseGet(() -> gossipConviction(peer, silentFrom))
                    .plus(spreadingTime());
        }
        if (monitorsAllPeers()) {
            return akkaDetection(longestGap(observer, peer, silentFrom));
        }
        // A node monitors further peers only after it has found the nearer ones unreachable.
        long unreachable = (links.isAnyLinkBlocked() ? links.nodes() : links.stopped()).size();
        return akkaDetection(totalDisturbance(silentFrom))
                .multipliedBy(1 + unreachable / akka.monitored())
                .plus(spreadingTime());
    }

    /**
     * Returns the silence at which Cassandra's phi exceeds the threshold, for the highest possible mean interval.
     * Cassandra 0.6 samples intervals of any length, so every earlier fault can raise the mean.
     */
    private Duration gossipConviction(NodeId peer, Duration silentFrom) {
        var detector = gossip.failureDetection();
        var mean = round.multipliedBy(2).plus(totalDisturbance(silentFrom)).plus(links.downtime(peer));
        return multiply(min(mean, detector.longest()), detector.threshold() * LN_10);
    }

    private Duration totalDisturbance(Duration before) {
        return links.disturbances().stream()
                .map(disturbance -> disturbance.lengthBefore(before))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /**
     * Returns by how much earlier faults can have stretched the longest heartbeat interval that Akka's detector has
     * sampled. It does not sample a silence after which it had marked the peer unreachable.
     */
    private Duration longestGap(NodeId observer, NodeId peer, Duration before) {
        var gap = Duration.ZERO;
        for (var disturbance : links.disturbances()) {
            var length = disturbance.lengthBefore(before);
            if (!length.isZero() && disturbance.affects(observer, peer)) {
                gap = gap.plus(disturbance.blocksAll() ? min(length, akkaDetection(gap)) : length)
                        .plus(akka.interval());
            }
        }
        return gap;
    }

    /**
     * Returns the silence at which Akka's phi exceeds the threshold, for the highest possible mean and deviation.
     * Intervals that differ by at most {@code gap} deviate by at most half of it; the initial estimate is a quarter of
     * the interval. [PhiAccrualFailureDetector]
     */
    private Duration akkaDetection(Duration gap) {
        if (maxSilence.isPresent()) {
            return akka.interval().multipliedBy(1 + DETECTOR_TICKS).plus(gap).plus(maxSilence.get());
        }
        var deviation =
                max(akka.minDeviation(), gap.dividedBy(2).plus(akka.interval().dividedBy(4)));
        return akka.interval()
                .multipliedBy(1 + DETECTOR_TICKS)
                .plus(gap)
                .plus(akka.acceptablePause())
                .plus(multiply(deviation, Math.sqrt(2 * LN_10 * akka.threshold())));
    }

    private static Duration multiply(Duration duration, double factor) {
        return Duration.ofMillis((long) Math.ceil(duration.toMillis() * factor));
    }
}
