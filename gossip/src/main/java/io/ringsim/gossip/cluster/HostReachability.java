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
 * The hosts that this host cannot reach itself. As in Cassandra, a fault on the link between two other hosts changes nothing
 * here.
 *
 * <p>The report of another host is only a reason to probe. It is needed for a host that Akka's failure detector does not
 * monitor from here: one that failed before this host joined, or one beyond {@code monitored-by-nr-of-members}.
 */
final class HostReachability {
    /** The number of consecutive probes without a reply after which a reported host is unreachable. */
    private static final int UNANSWERED_MAX = 3;

    private final Incarnation localHost;

    /** The hosts that the local failure detector reports. */
    private final SortedSet<Incarnation> detected = new TreeSet<>();

    /** The hosts that only other hosts report, each with the number of probes since its last reply. */
    private final SortedMap<Incarnation, Integer> reported = new TreeMap<>();

    /** The UIDs of the members that have ever replied. Any other is unreachable as soon as it is reported. */
    private final SortedSet<Long> replied = new TreeSet<>();

    HostReachability(Incarnation localHost) {
        this.localHost = localHost;
    }

    void onReports(ReachabilityChanged change) {
        var subjects = new TreeSet<Incarnation>();
        detected.clear();
        for (var report : CollectionConverters.asJava(change.reachability().records())) {
            if (!report.status().equals(Reachability.Reachable$.MODULE$)) {
                boolean isLocal = Incarnation.of(report.observer()).equals(localHost);
                (isLocal ? detected : subjects).add(Incarnation.of(report.subject()));
            }
        }
        subjects.remove(localHost);
        subjects.removeAll(detected);
        reported.keySet().retainAll(subjects);
        subjects.forEach(host -> reported.putIfAbsent(host, replied.contains(host.uid()) ? 0 : UNANSWERED_MAX + 1));
    }

    boolean needsProbes() {
        return !reported.isEmpty();
    }

    /** Returns the hosts to probe now, and counts one probe for each. */
    List<Incarnation> nextProbes() {
        reported.replaceAll((host, probes) -> probes + 1);
        return List.copyOf(reported.keySet());
    }

    void onRemoved(long uid) {
        replied.remove(uid);
    }

    void onReply(long uid) {
        replied.add(uid);
        reported.replaceAll((host, probes) -> host.uid() == uid ? 0 : probes);
    }

    SortedSet<Incarnation> unreachable() {
        var unreachable = new TreeSet<>(detected);
        reported.forEach((host, probes) -> {
            if (probes > UNANSWERED_MAX) {
                unreachable.add(host);
            }
        });
        return unreachable;
    }
}
