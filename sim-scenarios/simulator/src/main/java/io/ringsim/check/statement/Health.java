package io.ringsim.check.statement;

import io.ringsim.history.FaultHistory;
import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RingObserver;
import io.ringsim.deployment.RunningRing;
import io.ringsim.history.RunResult;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.Statement;
import io.ringsim.spi.Membership;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Tells {@link OwedWrites} which nodes had a fault. */
final class Health implements RingObserver {
    private final RunningRing ring;
    private final FaultHistory faults;

    /** The times at which the process of each node started, ended, paused or resumed. */
    private final SortedMap<NodeId, NavigableSet<Duration>> interruptions = new TreeMap<>();

    Health(RunningRing ring, FaultHistory faults) {
        this.ring = ring;
        this.faults = faults;
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {}

    @Override
    public void onProcessChanged(Duration now, RingNode node) {
        interruptions.computeIfAbsent(node.id(), any -> new TreeSet<>()).add(now);
    }

    /** Returns whether the process or the disk of a node had a fault in a period. */
    boolean wasImpaired(NodeId node, Duration from, Duration until) {
        return hadDiskFault(node, from, until)
                || !interruptions
                        .getOrDefault(node, Collections.emptyNavigableSet())
                        .subSet(from, true, until, true)
                        .isEmpty();
    }

    /** Returns whether any fault or restart began at or before the given time. */
    boolean hadAnyFault(Duration until) {
        return faults.any(fault -> fault.started().compareTo(until) <= 0)
                || ring.operations().stream()
                        .anyMatch(operation ->
                                operation.isRestart() && operation.started().compareTo(until) <= 0);
    }

    boolean hadDiskFault(NodeId node, Duration from, Duration until) {
        return faults.any(fault -> fault.target().nodes().contains(node)
                        && fault.started().compareTo(until) <= 0
                        && (fault.impact() == Impact.FILES
                                || (fault.impact() == Impact.DISK
                                        && fault.ended().compareTo(from) >= 0)));
    }
}
