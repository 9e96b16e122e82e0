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
        var previous = newest;
        boolean isNew = previous.isEmpty() || previous.get().epoch() < entry.epoch();
        if (!LOG.isInfoEnabled() || !isNew) {
            return;
        }
        newest = Optional.of(entry);
        var text = previous.map(entry::changesSince).orElseGet(() -> describeMembers(entry));
        var skipped = previous.filter(last -> last.epoch() + 1 < entry.epoch())
                .map(last -> " (since epoch " + last.epoch() + ")");
        LOG.info(
                "{} is at epoch {}{}: {}",
                host,
                entry.epoch(),
                skipped.orElse(""),
                CONTROL_CHARACTER.matcher(text).replaceAll("?"));
    }

    private String describeMembers(ClusterMetadata entry) {
        var ring = entry.topology().view(RingView.empty(partitioner)).ring();
        return "members " + ring.nodes() + "; voters " + entry.voterNames();
    }

    /**
     * Logs the nodes whose liveness has changed, and returns those that have come up.
     *
     * @param currentlyUp the nodes that are up; empty if no node of the host takes part in the ring, so that nothing is known
     */
    synchronized List<NodeId> onLiveness(SortedSet<NodeId> currentlyUp) {
        if (currentlyUp.isEmpty()) {
            return List.of();
        }
        var cameUp = currentlyUp.stream().filter(node -> !up.contains(node)).toList();
        var wentDown = up.stream().filter(node -> !currentlyUp.contains(node)).toList();
        up = currentlyUp;
        if (!wentDown.isEmpty()) {
            LOG.info("{} marks {} DOWN", host, wentDown);
        }
        if (!cameUp.isEmpty()) {
            LOG.info("{} marks {} UP", host, cameUp);
        }
        return cameUp;
    }
}
