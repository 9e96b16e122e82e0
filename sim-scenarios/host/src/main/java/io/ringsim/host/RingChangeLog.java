package io.ringsim.host;

import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.RingView;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs each change of the cluster metadata and of liveness once, however many nodes of the host observe it. Thread-safe.
 */
final class RingChangeLog {
    private static final Logger LOG = LoggerFactory.getLogger(RingChangeLog.class);

    /** Clients choose the names of roles, and must not be able to forge a log line. */
    private static final Pattern CONTROL_CHARACTER = Pattern.compile("\\p{Cntrl}");

    private final String host;
    private final Partitioner partitioner;
    private Optional<ClusterMetadata> newest = Optional.empty();
    private SortedSet<NodeId> up = new TreeSet<>();

    RingChangeLog(HostSettings settings) {
        this.host = settings.name();
        this.partitioner = settings.ring().partitioner();
    }

    /** Logs an entry that a node has loaded or learned, unless another node of the host had it first. */
    synchronized void onMetadata(ClusterMetadata entry) {
        var before = newest;
        if (!LOG.isInfoEnabled()
                || before.filter(last -> last.epoch() >= entry.epoch()).isPresent()) {
            return;
        }
        newest = Optional.of(entry);
        var text = before.map(entry::changesSince)
                .orElseGet(() -> "members "
                        + entry.topology()
                                .view(RingView.empty(partitioner))
                                .ring()
                                .nodes() + "; voters " + entry.voterNames());
        var skipped = before.filter(last -> last.epoch() + 1 < entry.epoch())
                .map(last -> " (since epoch " + last.epoch() + ")");
        LOG.info(
                "{} is at epoch {}{}: {}",
                host,
                entry.epoch(),
                skipped.orElse(""),
                CONTROL_CHARACTER.matcher(text).replaceAll("?"));
    }

    /**
     * Logs the nodes whose liveness has changed, and returns those that have come up.
     *
     * @param now the nodes that are up; empty if no node of the host takes part in the ring, so that nothing is known
     */
    synchronized List<NodeId> onLiveness(SortedSet<NodeId> now) {
        if (now.isEmpty()) {
            return List.of();
        }
        var cameUp = now.stream().filter(node -> !up.contains(node)).toList();
        var wentDown = up.stream().filter(node -> !now.contains(node)).toList();
        up = now;
        if (!wentDown.isEmpty()) {
            LOG.info("{} marks {} DOWN", host, wentDown);
        }
        if (!cameUp.isEmpty()) {
            LOG.info("{} marks {} UP", host, cameUp);
        }
        return cameUp;
    }
}
