package io.ringsim.run;

import io.ringsim.deployment.RunningRing;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Records the probes that the nodes of a run reach. */
final class ProbeLog {
    private record Visit(Probe probe, NodeId node) {}

    private final RunningRing ring;
    private final Map<Probe, Long> counts = new EnumMap<>(Probe.class);
    private final Map<Visit, Duration> lastTimes = new HashMap<>();
    private boolean hasNewVisits;

    ProbeLog(RunningRing ring) {
        this.ring = ring;
        ring.probes().observeProbes(this::onProbe);
    }

    private void onProbe(Probe probe, Optional<NodeId> owner) {
        counts.merge(probe, 1L, Long::sum);
        owner.ifPresent(node -> {
            hasNewVisits = true;
            lastTimes.put(new Visit(probe, node), ring.now());
        });
    }

    /** Returns whether the node has reached the probe at the current instant. */
    boolean isAt(NodeId node, Probe probe) {
        return ring.now().equals(lastTimes.get(new Visit(probe, node)));
    }

    /** Returns whether a node has reached a probe since the previous call. */
    boolean takeNewVisits() {
        boolean hasAny = hasNewVisits;
        hasNewVisits = false;
        return hasAny;
    }

    /** Returns how often each probe was reached, by name. */
    SortedMap<String, Long> counts() {
        var byName = new TreeMap<String, Long>();
        counts.forEach((probe, count) -> byName.put(probe.toString(), count));
        return byName;
    }
}
