package io.ringsim.scenario.check;

import io.ringsim.check.Check;
import io.ringsim.check.CheckResult;
import io.ringsim.data.Amounts;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.log.RunLog;
import io.ringsim.scenario.log.RunResult;
import io.ringsim.sim.RingListener;
import io.ringsim.sim.SimulatedHost;
import io.ringsim.sim.SimulatedNode;
import io.ringsim.sim.SimulatedRing;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks what only whole hosts can get wrong: a second ring, a restart without a cause, and their readiness. */
public final class HostChecks implements RingListener {
    /** How long after a disturbance a host may restart to rejoin. TCP can take two minutes to recover from a partition. */
    private static final Duration AFTERMATH = Duration.ofMinutes(4);

    private final Scenario scenario;
    private final SimulatedRing ring;
    private final RunLog log;
    private final InvariantChecks invariants;

    /** The first host that was seen with each ring identity. */
    private final Map<String, NodeId> identities = new LinkedHashMap<>();

    public HostChecks(Scenario scenario, SimulatedRing ring, RunLog log, InvariantChecks invariants) {
        this.scenario = scenario;
        this.ring = ring;
        this.log = log;
        this.invariants = invariants;
    }

    /** Two rings never merge, and a lost disk would erase the evidence, so each new member is checked at once. */
    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (event instanceof Node.ModeChanged changed && changed.mode() == Mode.NORMAL) {
            checkIdentity(ring.node(changed.node()));
        }
    }

    private void checkIdentity(SimulatedNode node) {
        node.host().flatMap(SimulatedHost::ringIdentity).ifPresent(identity -> {
            if (identities.putIfAbsent(identity, node.id()) == null && identities.size() > 1) {
                invariants.reportAlways(
                        Check.HOSTS_FORM_ONE_RING,
                        CheckResult.of(
                                0, List.of(node + " belongs to a second ring; the identities are " + identities)));
            }
        });
    }

    @Override
    public void onProcessExit(Duration now, SimulatedNode node, String reason) {
        var since = now.minus(AFTERMATH);
        boolean hasCause = !scenario.model().isLossless()
                || log.faults().stream().anyMatch(fault -> mayEndHosts(fault, since, now))
                || ring.operations().stream()
                        .anyMatch(operation -> operation.isRestart()
                                && operation.ended().orElse(now).compareTo(since) >= 0);
        if (ring.hasHosts() && node.mode() != Mode.STARTING) {
            invariants.report(
                    Check.HEALTHY_NODES_ARE_KEPT,
                    CheckResult.of(
                            1,
                            hasCause
                                    ? List.of()
                                    : List.of("the host of " + node + " " + reason + " at " + Amounts.timestamp(now)
                                            + ", without a fault")));
        }
    }

    /** Returns whether a fault can have made any host exit: Akka Cluster may down others than its target. */
    private static boolean mayEndHosts(RunResult.FaultRun fault, Duration since, Duration now) {
        boolean isRecent = fault.ended().compareTo(since) >= 0;
        return switch (fault.impact()) {
            case NONE, RESET, CORRUPTION, STREAM_MESSAGES -> false;
            case FILES -> true;
            case STOPPED ->
                fault.started().compareTo(since) >= 0
                        || (isRecent && fault.ended().compareTo(now) < 0);
            case DOWN, PAUSED, DISK, PARTITION, HOLD, LOSS, DELAY, BANDWIDTH, REORDER, MEMBERSHIP_MESSAGES -> isRecent;
        };
    }

    /**
     * Checks the hosts of a settled ring.
     *
     * @param isFaultFree whether no fault is active
     */
    public void finish(boolean isFaultFree) {
        var hosts = ring.nodes().stream()
                .filter(node -> ring.hasHosts()
                        && node.isPresent()
                        && node.starts() > 0
                        && node.sharingProcess().get(0).equals(node))
                .toList();
        if (hosts.isEmpty()) {
            return;
        }
        hosts.forEach(this::checkIdentity);
        invariants.report(
                Check.HOSTS_FORM_ONE_RING,
                CheckResult.of(
                        hosts.size(),
                        hosts.stream()
                                .filter(node -> !ring.hasLostDisk(node.id()))
                                .flatMap(node -> node
                                        .host()
                                        .flatMap(SimulatedHost::refusal)
                                        .map(reason -> "the host of " + node + " exits: " + reason)
                                        .stream())
                                .toList()));
        // A join that a step has requested has its own outcome.
        var members = hosts.stream()
                .filter(node -> node.ownsTokens()
                        || scenario.bootstraps().stream()
                                .noneMatch(join -> join.node().equals(node.id())))
                .toList();
        if (!isFaultFree
                || log.faults().stream().anyMatch(fault -> fault.impact() == Impact.FILES)
                || members.stream()
                        .anyMatch(node -> (!node.isRunning() && !node.startsAgain())
                                || node.mode().hasLeft()
                                || ring.hasLostDisk(node.id()))) {
            invariants.skip(Check.HOSTS_ARE_READY, "a member is down or has a fault at the end");
            return;
        }
        invariants.report(
                Check.HOSTS_ARE_READY,
                CheckResult.of(
                        members.size(),
                        members.stream()
                                .flatMap(node -> node
                                        .host()
                                        .flatMap(SimulatedHost::notReadyReason)
                                        .map(reason -> "the host of " + node + " is not ready: " + reason)
                                        .stream())
                                .toList()));
    }
}
