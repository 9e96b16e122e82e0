package io.ringsim.check.membership;

import io.ringsim.history.FaultHistory;
import io.ringsim.history.FaultHistory.Period;
import io.ringsim.network.simulated.LinkSet;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The ground truth about which nodes were able to exchange heartbeats, and when. It is derived from the state of the
 * processes and from the {@link FaultHistory}, and does not depend on any node's view of its peers.
 */
final class Connectivity {
    /** A time before the run, and before the start of any period that a check looks at. */
    static final Duration LONG_AGO = Duration.ofDays(-1_000_000);

    /** The number of messages in the longest heartbeat exchange, which is gossip's Syn, Ack and Ack2. */
    private static final int HOPS = 3;

    /** What a node's process is doing. */
    enum Activity {
        /** The node runs, and has announced a status in which peers mark it up. */
        ACTIVE,
        /** The node is starting or paused, or has announced a status in which peers mark it down. */
        IDLE,
        /** The node has no process, or does not exist yet. */
        STOPPED
    }

    /**
     * The effect of a fault on the heartbeats of some links.
     *
     * @param fault the fault; null for the loss or latency of the network itself, which lasts for the whole run
     * @param blocksAll whether no heartbeat passes
     * @param lag how long messages can still be late after the fault has ended
     */
    record Disturbance(@Nullable Period fault, LinkSet links, boolean blocksAll, Duration lag) {
        private static Disturbance ofBlockedLinks(Period fault, LinkSet links) {
            return new Disturbance(fault, links, /* blocksAll= */ true, /* lag= */ Duration.ZERO);
        }

        private static Disturbance ofDegradedLinks(@Nullable Period fault, LinkSet links, Duration lag) {
            return new Disturbance(fault, links, /* blocksAll= */ false, lag);
        }

        private Duration startTime() {
            return fault == null ? Duration.ZERO : fault.startedAt();
        }

        boolean affects(NodeId first, NodeId second) {
            return links.contains(first, second) || links.contains(second, first);
        }

        /** Returns how long the fault had affected heartbeats by the given time. */
        Duration lengthBefore(Duration time) {
            if (startTime().compareTo(time) >= 0) {
                return Duration.ZERO;
            }
            var end = min(time, fault == null ? time : fault.endedAt());
            return end.minus(startTime()).plus(lag);
        }

        private Duration lastEffect(Duration now) {
            return fault == null || fault.isActive()
                    ? now
                    : min(now, fault.endedAt().plus(lag));
        }

        private boolean blocksNow() {
            return blocksAll && fault != null && fault.isActive();
        }
    }

    /**
     * The current activity of a node.
     *
     * @param activeFrom the start of the latest period of {@link Activity#ACTIVE}
     * @param activeUntil the end of that period, if the node is no longer active
     * @param downtime the total length of the earlier periods in which the node was not active
     */
    private record ActivityRecord(
            Activity activity, Duration since, Duration activeFrom, Duration activeUntil, Duration downtime) {}

    private static final ActivityRecord NEVER_STARTED =
            new ActivityRecord(Activity.STOPPED, LONG_AGO, LONG_AGO, LONG_AGO, Duration.ZERO);

    private final SortedMap<NodeId, ActivityRecord> activityRecords = new TreeMap<>();
    private final SortedSet<NodeId> stoppedNodes = new TreeSet<>();
    private final List<Disturbance> disturbances = new ArrayList<>();

    private final FaultHistory faults;
    private final Duration harmlessDelay;

    /** The number of faults whose effect is in {@code disturbances}. */
    private int processedFaultCount;

    /**
     * Creates the record of a ring whose initial members have always been active.
     *
     * @param harmlessDelay the longest message delay that cannot be a cause for marking a peer down
     */
    Connectivity(Collection<NodeId> members, FaultHistory faults, Duration harmlessDelay) {
        this.faults = faults;
        this.harmlessDelay = harmlessDelay;
        members.forEach(node -> activityRecords.put(
                node, new ActivityRecord(Activity.ACTIVE, LONG_AGO, LONG_AGO, LONG_AGO, Duration.ZERO)));
    }

    /** Records that the network's own loss or latency can affect any heartbeat. */
    void disturbAllLinks() {
        disturbances.add(Disturbance.ofDegradedLinks(/* fault= */ null, LinkSet.all(), Duration.ZERO));
    }

    /** Returns the effect of a fault on heartbeats. Duplication, reordering and corruption have none. */
    private Optional<Disturbance> effectOf(Period fault) {
        var links = fault.links();
        return switch (fault.impact()) {
            case PARTITION, HOLD -> Optional.of(Disturbance.ofBlockedLinks(fault, links));
            case PAUSED ->
                Optional.of(Disturbance.ofBlockedLinks(
                        fault, LinkSet.around(fault.target().nodes())));
            case LOSS, BANDWIDTH, MEMBERSHIP_MESSAGES ->
                Optional.of(Disturbance.ofDegradedLinks(fault, links, fault.delay()));
            case DELAY ->
                fault.delay().compareTo(harmlessDelay) > 0
                        ? Optional.of(Disturbance.ofDegradedLinks(
                                fault, links, fault.delay().multipliedBy(HOPS)))
                        : Optional.empty();
            case STOPPED, DOWN -> Optional.empty(); // setActivity records these faults
            case NONE, RESET, DISK, FILES, SENT_FILES, REORDER, CORRUPTION, STREAM_MESSAGES, REQUEST_MESSAGES ->
                Optional.empty();
        };
    }

    void setActivity(NodeId node, Activity activity, Duration now) {
        var last = recordOf(node);
        if (activity == Activity.STOPPED) {
            stoppedNodes.add(node);
        } else {
            stoppedNodes.remove(node);
        }
        if (activity == Activity.ACTIVE) {
            boolean isFirstStart = last.activeUntil().equals(LONG_AGO);
            var gap = isFirstStart ? Duration.ZERO : now.minus(last.activeUntil());
            activityRecords.put(
                    node,
                    new ActivityRecord(activity, now, now, now, last.downtime().plus(gap)));
        } else {
            var until = last.activity() == Activity.ACTIVE ? now : last.activeUntil();
            activityRecords.put(node, new ActivityRecord(activity, now, last.activeFrom(), until, last.downtime()));
        }
    }

    private ActivityRecord recordOf(NodeId node) {
        return activityRecords.getOrDefault(node, NEVER_STARTED);
    }

    /** Returns the nodes that have ever been started. */
    Collection<NodeId> nodes() {
        return activityRecords.keySet();
    }

    /** Returns the nodes of {@link #nodes} that have no process now. */
    Collection<NodeId> stoppedNodes() {
        return stoppedNodes;
    }

    /** Returns the effects of all faults so far. The list is a cache that each call extends by the new faults. */
    List<Disturbance> disturbances() {
        var periods = faults.all();
        while (processedFaultCount < periods.size()) {
            var fault = periods.get(processedFaultCount);
            processedFaultCount++;
            effectOf(fault).ifPresent(disturbances::add);
        }
        return disturbances;
    }

    Activity activity(NodeId node) {
        return recordOf(node).activity();
    }

    /** Returns whether the node has had the given activity without interruption from the given time until now. */
    boolean hasBeen(Activity activity, NodeId node, Duration since) {
        var current = recordOf(node);
        return current.activity() == activity && current.since().compareTo(since) <= 0;
    }

    /** Returns the time at which the node began its current activity. */
    Duration activitySince(NodeId node) {
        return recordOf(node).since();
    }

    /** Returns the start of the node's latest active period. */
    Duration activeFrom(NodeId node) {
        return recordOf(node).activeFrom();
    }

    Duration downtime(NodeId node) {
        return recordOf(node).downtime();
    }

    /** Returns the last time at which a fault affected either direction of a link, or {@link #LONG_AGO}. */
    Duration lastDisturbed(NodeId first, NodeId second, Duration now) {
        var last = LONG_AGO;
        for (var disturbance : disturbances()) {
            if (!first.equals(second) && disturbance.affects(first, second)) {
                last = max(last, disturbance.lastEffect(now));
            }
        }
        return last;
    }

    /** Returns the start of the first fault that now blocks a link in either direction, or empty if none does. */
    Optional<Duration> severedSince(NodeId first, NodeId second) {
        for (var disturbance : disturbances()) {
            if (disturbance.blocksNow() && disturbance.affects(first, second)) {
                return Optional.of(disturbance.startTime());
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the time since which the peer has been stopped or its link to the observer has been blocked. Returns empty
     * if the observer can reach the peer directly now.
     */
    Optional<Duration> unreachableSince(NodeId observer, NodeId peer) {
        var severed = severedSince(observer, peer);
        return activity(peer) == Activity.STOPPED
                ? Optional.of(min(activitySince(peer), severed.orElse(activitySince(peer))))
                : severed;
    }

    boolean isAnyLinkBlocked() {
        return disturbances().stream().anyMatch(Disturbance::blocksNow);
    }

    static Duration min(Duration first, Duration second) {
        return first.compareTo(second) <= 0 ? first : second;
    }

    static Duration max(Duration first, Duration second) {
        return first.compareTo(second) >= 0 ? first : second;
    }
}
