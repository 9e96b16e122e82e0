package io.ringsim.check.membership;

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
 * The simulator's record of which nodes were able to exchange heartbeats, and when. It does not depend on any node's
 * view.
 */
final class Connectivity {
    /** A time before the run, and before the start of any period that a check looks at. */
    static final Duration LONG_AGO = Duration.ofDays(-1_000_000);

    /** What a node's process is doing. */
    enum Activity {
        /** The node runs, and has announced a status in which peers mark it up. */
        ACTIVE,
        /** The node is starting or paused, or has announced a status in which peers mark it down. */
        IDLE,
        /** The node has no process, or does not exist yet. */
        STOPPED
    }

    /** A period during which a fault lost or delayed the heartbeats on some links. */
    static final class Disturbance {
        private final LinkSet links;
        private final boolean blocksAll;
        private final Duration lag;
        private final Duration began;
        private @Nullable Duration ended;

        private Disturbance(LinkSet links, boolean blocksAll, Duration lag, Duration began) {
            this.links = links;
            this.blocksAll = blocksAll;
            this.lag = lag;
            this.began = began;
        }

        void end(Duration now) {
            ended = now;
        }

        boolean blocksAll() {
            return blocksAll;
        }

        boolean affects(NodeId one, NodeId other) {
            return links.contains(one, other) || links.contains(other, one);
        }

        /** Returns how long the fault had affected heartbeats by the given time. */
        Duration lengthBefore(Duration time) {
            return began.compareTo(time) >= 0
                    ? Duration.ZERO
                    : min(time, ended == null ? time : ended).minus(began).plus(lag);
        }

        private Duration lastEffect(Duration now) {
            return ended == null ? now : min(now, ended.plus(lag));
        }

        private boolean blocksNow() {
            return blocksAll && ended == null;
        }
    }

    /**
     * The current activity of a node.
     *
     * @param activeFrom the start of the latest period of {@link Activity#ACTIVE}
     * @param activeUntil the end of that period, if the node is no longer active
     * @param downtime the total length of the earlier periods in which the node was not active
     */
    private record Life(
            Activity activity, Duration since, Duration activeFrom, Duration activeUntil, Duration downtime) {}

    private static final Life UNBORN = new Life(Activity.STOPPED, LONG_AGO, LONG_AGO, LONG_AGO, Duration.ZERO);

    private final SortedMap<NodeId, Life> lives = new TreeMap<>();
    private final SortedSet<NodeId> stopped = new TreeSet<>();
    private final List<Disturbance> disturbances = new ArrayList<>();

    /** Creates the record of a ring whose initial members have always been active. */
    Connectivity(Collection<NodeId> members) {
        members.forEach(
                node -> lives.put(node, new Life(Activity.ACTIVE, LONG_AGO, LONG_AGO, LONG_AGO, Duration.ZERO)));
    }

    /**
     * Records the start of a fault.
     *
     * @param blocksAll whether no heartbeat passes
     * @param lag how long messages can still be late after the fault has ended
     */
    Disturbance disturb(LinkSet links, boolean blocksAll, Duration lag, Duration now) {
        var disturbance = new Disturbance(links, blocksAll, lag, now);
        disturbances.add(disturbance);
        return disturbance;
    }

    void set(NodeId node, Activity activity, Duration now) {
        var last = life(node);
        if (activity == Activity.STOPPED) {
            stopped.add(node);
        } else {
            stopped.remove(node);
        }
        if (activity == Activity.ACTIVE) {
            var gap = last.activeUntil().equals(LONG_AGO) ? Duration.ZERO : now.minus(last.activeUntil());
            lives.put(node, new Life(activity, now, now, now, last.downtime().plus(gap)));
        } else {
            var until = last.activity() == Activity.ACTIVE ? now : last.activeUntil();
            lives.put(node, new Life(activity, now, last.activeFrom(), until, last.downtime()));
        }
    }

    private Life life(NodeId node) {
        return lives.getOrDefault(node, UNBORN);
    }

    /** Returns the nodes that have ever been started. */
    Collection<NodeId> nodes() {
        return lives.keySet();
    }

    /** Returns the nodes of {@link #nodes} that have no process now. */
    Collection<NodeId> stopped() {
        return stopped;
    }

    List<Disturbance> disturbances() {
        return disturbances;
    }

    Activity activity(NodeId node) {
        return life(node).activity();
    }

    /** Returns whether the node has been doing the same from the given time until now. */
    boolean hasBeen(Activity activity, NodeId node, Duration since) {
        var life = life(node);
        return life.activity() == activity && life.since().compareTo(since) <= 0;
    }

    /** Returns the time at which the node began its current activity. */
    Duration since(NodeId node) {
        return life(node).since();
    }

    /** Returns the start of the node's latest active period. */
    Duration activeFrom(NodeId node) {
        return life(node).activeFrom();
    }

    /** Returns the last time at which the node was active. */
    Duration activeUntil(NodeId node, Duration now) {
        return activity(node) == Activity.ACTIVE ? now : life(node).activeUntil();
    }

    Duration downtime(NodeId node) {
        return life(node).downtime();
    }

    /** Returns the last time at which a fault affected either direction of a link, or {@link #LONG_AGO}. */
    Duration lastDisturbed(NodeId one, NodeId other, Duration now) {
        var last = LONG_AGO;
        for (var disturbance : disturbances) {
            if (!one.equals(other) && disturbance.affects(one, other)) {
                last = max(last, disturbance.lastEffect(now));
            }
        }
        return last;
    }

    /** Returns since when no message has passed in one direction, if none passes now. */
    Optional<Duration> blockedSince(NodeId from, NodeId to) {
        for (var disturbance : disturbances) {
            if (disturbance.blocksNow() && disturbance.links.contains(from, to)) {
                return Optional.of(disturbance.began);
            }
        }
        return Optional.empty();
    }

    /** Returns since when no request and response have passed between two nodes, if none pass now. */
    Optional<Duration> severedSince(NodeId one, NodeId other) {
        for (var disturbance : disturbances) {
            if (disturbance.blocksNow() && disturbance.affects(one, other)) {
                return Optional.of(disturbance.began);
            }
        }
        return Optional.empty();
    }

    /** Returns since when the observer has been unable to reach the peer directly, if it is unable now. */
    Optional<Duration> unreachableSince(NodeId observer, NodeId peer) {
        var severed = severedSince(observer, peer);
        return activity(peer) == Activity.STOPPED
                ? Optional.of(min(since(peer), severed.orElse(since(peer))))
                : severed;
    }

    boolean isAnyLinkBlocked() {
        return disturbances.stream().anyMatch(Disturbance::blocksNow);
    }

    static Duration min(Duration one, Duration other) {
        return one.compareTo(other) <= 0 ? one : other;
    }

    static Duration max(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
