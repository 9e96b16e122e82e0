package io.ringsim.check.availability;

import io.ringsim.network.simulated.LinkSet;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.ModelPlugins;
import io.ringsim.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The simulator's record of when faults affected each node and link. It does not depend on any node's knowledge. */
public final class RingHealth {
    /** At least twice the number of gossip rounds that the failure detector needs to mark a silent node down. */
    private static final int DETECTION_ROUNDS = 60;

    private static final double DEFAULT_THRESHOLD = 8;

    /** The time that a store may take after a disk fault to retry its flushes and work off its backlog. */
    private static final Duration DISK_RECOVERY = Duration.ofSeconds(10);

    /** The impacts that can fail the requests to a node. A stopped node is known from its own timeline. */
    private static final Set<Impact> ON_NODES = EnumSet.of(Impact.DISK, Impact.FILES, Impact.PAUSED);

    /** The impacts that can fail the requests on a link. */
    private static final Set<Impact> ON_LINKS =
            EnumSet.of(Impact.PARTITION, Impact.HOLD, Impact.LOSS, Impact.DELAY, Impact.BANDWIDTH, Impact.REORDER);

    /** A fault, and the time during which it had an impact. */
    private static final class Period {
        private final Impact impact;
        private final Set<NodeId> nodes;
        private final LinkSet links;
        private final boolean oneWay;
        private final Duration from;
        private @Nullable Duration until;

        private Period(Impact impact, FaultTarget target, Duration from) {
            this.impact = impact;
            this.nodes = new HashSet<>(target.nodes());
            this.links = target.links();
            this.oneWay = target.oneWay();
            this.from = from;
        }

        private boolean reaches(Duration time) {
            return until == null || until.compareTo(time) >= 0;
        }

        private boolean lastsSince(Duration time) {
            return until == null && from.compareTo(time) <= 0;
        }
    }

    private record Direction(NodeId from, NodeId to) {}

    private final List<NodeId> nodes;
    private final boolean isLossless;
    private final Duration detectionTime;
    private final List<Period> periods = new ArrayList<>();

    /** The latest time at which a dropped or delayed message could disturb the requests on each link. */
    private final Map<Direction, Duration> disturbances = new HashMap<>();

    public RingHealth(Scenario scenario) {
        this.nodes = new ArrayList<>(scenario.nodes());
        this.isLossless = scenario.model().isLossless();
        this.detectionTime = detectionTime(scenario.model());
    }

    /** Returns the time within which every node must notice that a peer has failed or recovered. */
    public static Duration detectionTime(Model model) {
        double rounds = DETECTION_ROUNDS * Math.max(1, model.phiConvictThreshold() / DEFAULT_THRESHOLD);
        var silence = model.plugins().failureDetector().map(ModelPlugins::maxSilence);
        return model.gossipInterval().multipliedBy((long) Math.ceil(rounds)).plus(silence.orElse(Duration.ZERO));
    }

    /** Records a node that the scenario did not declare. */
    public void added(NodeId node) {
        nodes.add(node);
    }

    Duration detectionTime() {
        return detectionTime;
    }

    /** The callback for the end of a fault. */
    @FunctionalInterface
    public interface Ending {
        void at(Duration now);
    }

    /** Records the start of a fault, and returns the callback for its end. */
    public Ending began(Impact impact, FaultTarget target, Duration now) {
        var period = new Period(impact, target, now);
        periods.add(period);
        return end -> period.until = impact == Impact.DISK ? end.plus(DISK_RECOVERY) : end;
    }

    /** Records an instantaneous fault. */
    public void happened(Impact impact, FaultTarget target, Duration now) {
        if (impact == Impact.FILES) {
            periods.add(new Period(impact, target, now));
        }
    }

    /** Records a dropped or delayed message of a request. Failure detectors do not depend on such messages. */
    public void disturbed(NodeId from, NodeId to, Duration until) {
        disturbances.merge(new Direction(from, to), until, (one, other) -> one.compareTo(other) >= 0 ? one : other);
    }

    /** Returns whether a dropped or delayed message has disturbed any request at or after the given time. */
    boolean isAnyRequestDisturbed(Duration since) {
        return disturbances.values().stream().anyMatch(until -> until.compareTo(since) >= 0);
    }

    private boolean isDisturbed(NodeId from, NodeId to, Duration since) {
        var until = disturbances.get(new Direction(from, to));
        return until != null && until.compareTo(since) >= 0;
    }

    /** Returns whether a fault has affected the node's process or disk at or after the given time. */
    boolean isAffected(NodeId node, Duration since) {
        return any(period -> period.reaches(since) && ON_NODES.contains(period.impact) && period.nodes.contains(node));
    }

    /** Returns whether a fault has affected either direction of a link at or after the given time. */
    boolean isAffected(NodeId one, NodeId other, Duration since) {
        if (isDisturbed(one, other, since) || isDisturbed(other, one, since)) {
            return true;
        }
        return !one.equals(other)
                && any(period -> period.reaches(since)
                        && ON_LINKS.contains(period.impact)
                        && (period.links.contains(one, other) || period.links.contains(other, one)));
    }

    /** Returns whether no message has passed between two nodes from the given time until now. */
    boolean areSeparated(NodeId one, NodeId other, Duration since) {
        return any(period -> period.lastsSince(since)
                && isComplete(period)
                && (period.impact == Impact.PAUSED ? period.nodes.contains(other) : period.links.contains(one, other)));
    }

    /**
     * Returns whether failure detectors have had consistent evidence from the given time until now: the network has
     * been intact, or split into the same sides. During a partial partition or message loss, a node may mark down a
     * peer that it can reach. Akka Cluster does so as soon as any other member cannot reach that peer.
     */
    boolean isSteady(Duration since) {
        return isLossless
                && !any(period -> period.reaches(since)
                        && (ON_LINKS.contains(period.impact) || period.impact == Impact.PAUSED)
                        && !(period.lastsSince(since) && isComplete(period)));
    }

    private boolean isComplete(Period period) {
        boolean blocksAll = period.impact == Impact.PARTITION || period.impact == Impact.HOLD;
        return period.impact == Impact.PAUSED || (blocksAll && !period.oneWay && period.nodes.containsAll(nodes));
    }

    private boolean any(Predicate<Period> test) {
        for (var period : periods) {
            if (test.test(period)) {
                return true;
            }
        }
        return false;
    }
}
