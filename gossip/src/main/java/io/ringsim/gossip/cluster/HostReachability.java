package io.ringsim.gossip.cluster;

import akka.cluster.ClusterEvent.ClusterDomainEvent;
import akka.cluster.ClusterEvent.MemberEvent;
import akka.cluster.ClusterEvent.ReachabilityChanged;
import akka.cluster.MemberStatus;
import akka.cluster.Reachability;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import scala.jdk.javaapi.CollectionConverters;

/** The hosts that are members and reachable, as Akka Cluster reports them to this host. */
final class HostReachability {
    private final Incarnation localHost;
    private final SortedSet<Incarnation> members = new TreeSet<>();
    private SortedSet<Incarnation> unreachable = new TreeSet<>();

    HostReachability(Incarnation localHost) {
        this.localHost = localHost;
    }

    /** Applies a cluster event. A leaving or exiting host still counts as a member; a downed host does not. */
    void onEvent(ClusterDomainEvent event) {
        if (event instanceof MemberEvent change) {
            var host = Incarnation.of(change.member().uniqueAddress());
            var status = change.member().status();
            if (status.equals(MemberStatus.removed()) || status.equals(MemberStatus.down())) {
                members.remove(host);
            } else {
                members.add(host);
            }
        } else if (event instanceof ReachabilityChanged change) {
            unreachable = unreachableFrom(localHost, change);
        }
    }

    /**
     * Returns the hosts that are reported as unreachable. A report is ignored if its observer is itself unreachable, either
     * from {@code localHost} or according to more observers than report the subject. Akka would keep the reports of a dead host
     * until that host is removed.
     */
    static SortedSet<Incarnation> unreachableFrom(Incarnation localHost, ReachabilityChanged change) {
        var reports = CollectionConverters.asJava(change.reachability().records()).stream()
                .filter(report -> !report.status().equals(Reachability.Reachable$.MODULE$))
                .toList();
        var unreachable = new TreeSet<Incarnation>();
        var counts = new TreeMap<Incarnation, Integer>();
        for (var report : reports) {
            counts.merge(Incarnation.of(report.subject()), 1, Integer::sum);
            if (Incarnation.of(report.observer()).equals(localHost)) {
                unreachable.add(Incarnation.of(report.subject()));
            }
        }
        var missed = new TreeSet<>(unreachable);
        for (var report : reports) {
            var observer = Incarnation.of(report.observer());
            var subject = Incarnation.of(report.subject());
            if (!missed.contains(observer) && counts.getOrDefault(observer, 0) <= counts.getOrDefault(subject, 0)) {
                unreachable.add(subject);
            }
        }
        return unreachable;
    }

    /** Returns whether a host is a reachable member. The local host is always up. */
    boolean isUp(Incarnation host) {
        return host.equals(localHost) || (members.contains(host) && !unreachable.contains(host));
    }
}
