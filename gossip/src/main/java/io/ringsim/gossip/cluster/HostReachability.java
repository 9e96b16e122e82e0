package io.ringsim.gossip.cluster;

import akka.cluster.ClusterEvent.ReachabilityChanged;
import akka.cluster.Reachability;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Tracks which hosts are unreachable from this host. As in Cassandra, each host decides for itself, so a fault on the
 * link between two other hosts has no effect here.
 *
 * <p>A host that the local failure detector reports is unreachable. A host that only other hosts report is probed from
 * here, and is unreachable if it does not reply. Probes are needed because Akka's failure detector does not monitor
 * every host from here: it misses hosts that failed before this host joined, and hosts beyond
 * {@code monitored-by-nr-of-members}.
 */
final class HostReachability {
    /** The number of consecutive probes without a reply after which a reported host is unreachable. */
    private static final int MAX_UNANSWERED_PROBES = 3;

    private final Incarnation localHost;

    /** The hosts that the local failure detector reports. */
    private final SortedSet<Incarnation> detectedHosts = new TreeSet<>();

    /** The hosts that only other hosts report, each with the number of probes since its last reply. */
    private final SortedMap<Incarnation, Integer> probesByReportedHost = new TreeMap<>();

    /**
     * The UIDs of the members that have replied to a probe. A member that has never replied is unreachable as soon as
     * another host reports it.
     */
    private final SortedSet<Long> repliedUids = new TreeSet<>();

    HostReachability(Incarnation localHost) {
        this.localHost = localHost;
    }

    /** Replaces the detected and reported hosts with those in Akka Cluster's current reachability table. */
    void onReports(ReachabilityChanged change) {
        var reportedHosts = new TreeSet<Incarnation>();
        detectedHosts.clear();
        for (var report : CollectionConverters.asJava(change.reachability().records())) {
            if (!report.status().equals(Reachability.Reachable$.MODULE$)) {
                boolean isLocal = Incarnation.of(report.observer()).equals(localHost);
                var hosts = isLocal ? detectedHosts : reportedHosts;
                hosts.add(Incarnation.of(report.subject()));
            }
        }
        reportedHosts.remove(localHost);
        reportedHosts.removeAll(detectedHosts);
        probesByReportedHost.keySet().retainAll(reportedHosts);
        for (var host : reportedHosts) {
            int unansweredProbes = repliedUids.contains(host.uid()) ? 0 : MAX_UNANSWERED_PROBES + 1;
            probesByReportedHost.putIfAbsent(host, unansweredProbes);
        }
    }

    boolean needsProbes() {
        return !probesByReportedHost.isEmpty();
    }

    /** Returns the hosts to probe now, and counts one probe for each. */
    List<Incarnation> startProbeRound() {
        probesByReportedHost.replaceAll((host, probes) -> probes + 1);
        return List.copyOf(probesByReportedHost.keySet());
    }

    void onRemoved(long uid) {
        repliedUids.remove(uid);
    }

    void onReply(long uid) {
        repliedUids.add(uid);
        probesByReportedHost.replaceAll((host, probes) -> host.uid() == uid ? 0 : probes);
    }

    SortedSet<Incarnation> unreachableHosts() {
        var unreachable = new TreeSet<>(detectedHosts);
        probesByReportedHost.forEach((host, probes) -> {
            if (probes > MAX_UNANSWERED_PROBES) {
                unreachable.add(host);
            }
        });
        return unreachable;
    }
}
