package io.ringsim.check;

import io.ringsim.history.RunLog;
import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Scenario;
import io.ringsim.spi.StartupLog;
import java.time.Duration;
import java.util.List;

/** Passes the events of a ring to the checks that apply only if its nodes run inside simulated hosts. Not thread-safe. */
public final class HostChecks implements RingObserver {
    private final RingInspector ring;
    private final SingleRingCheck singleRing;
    private final HostExitCheck exits;
    private final HostDiskChecks disks;
    private final HostReadinessCheck readiness;

    public HostChecks(Scenario scenario, RingInspector ring, RunLog log, InvariantChecks invariants) {
        this.ring = ring;
        this.singleRing = new SingleRingCheck(ring, invariants);
        this.exits = new HostExitCheck(scenario, ring, log, invariants);
        this.disks = new HostDiskChecks(ring, invariants);
        this.readiness = new HostReadinessCheck(scenario, ring, invariants);
    }

    @Override
    public void onStartupStep(StartupLog.Entry step) {
        exits.onStartupStep();
    }

    /**
     * Checks the ring identity of each node as soon as it becomes NORMAL. Waiting is pointless because two rings never merge,
     * and a later disk loss would erase the evidence.
     */
    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (event instanceof Node.ModeChanged changed && changed.mode() == Mode.NORMAL) {
            singleRing.checkIdentity(ring.node(changed.node()));
        }
    }

    @Override
    public void onMetadata(Duration now, NodeId node, MetadataStep step, SavedMetadata state) {
        disks.checkMetadataWrite(node, step, state);
    }

    @Override
    public void onProcessExit(Duration now, NodeInspector node, String reason) {
        exits.checkExit(now, node, reason);
    }

    /**
     * Checks the hosts of a settled ring.
     *
     * @param isFaultFree whether no fault is active
     */
    public void finish(boolean isFaultFree) {
        disks.checkDirectories();

        var hosts = firstNodeOfEachHost();
        if (!hosts.isEmpty()) {
            singleRing.checkHosts(hosts);
            readiness.checkHosts(hosts, isFaultFree);
        }
    }

    /** Returns one node for each host that is present and has started at least once. */
    private List<? extends NodeInspector> firstNodeOfEachHost() {
        if (!ring.hasHosts()) {
            return List.of();
        }
        return ring.nodes().stream()
                .filter(node -> node.isPresent() && node.startCount() > 0)
                .filter(node -> node.nodesInProcess().get(0).equals(node))
                .toList();
    }
}
