package io.ringsim.check;

import io.ringsim.data.Amounts;
import io.ringsim.history.FaultHistory;
import io.ringsim.history.RunLog;
import io.ringsim.node.Mode;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.EnumSet;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that the process of a host exits only for a cause: message loss in the network, a recent fault, or a recent restart
 * by the operator.
 */
final class HostExitCheck {
    /** How long after a disturbance a host may restart to rejoin. TCP can take two minutes to recover from a partition. */
    private static final Duration REJOIN_WINDOW = Duration.ofMinutes(4);

    /** The longest time from the creation of a cluster to the start of its first node. */
    private static final Duration JOIN_TIME = Duration.ofSeconds(10);

    /** The impacts that can make running hosts unreachable. */
    private static final Set<Impact> SEPARATING_IMPACTS = EnumSet.of(
            Impact.DOWN,
            Impact.PAUSED,
            Impact.PARTITION,
            Impact.HOLD,
            Impact.LOSS,
            Impact.DELAY,
            Impact.BANDWIDTH,
            Impact.REORDER,
            Impact.MEMBERSHIP_MESSAGES);

    private final Scenario scenario;
    private final RingInspector ring;
    private final RunLog log;
    private final InvariantChecks invariants;

    /** The times of the startup steps of all hosts. */
    private final NavigableSet<Duration> startupTimes = new TreeSet<>();

    HostExitCheck(Scenario scenario, RingInspector ring, RunLog log, InvariantChecks invariants) {
        this.scenario = scenario;
        this.ring = ring;
        this.log = log;
        this.invariants = invariants;
    }

    void onStartupStep() {
        startupTimes.add(ring.now());
    }

    /** Reports a violation unless the exit has a cause. {@link SingleRingCheck} checks the hosts that refuse to start. */
    void checkExit(Duration now, NodeInspector node, String reason) {
        if (!ring.hasHosts() || node.mode() == Mode.STARTING) {
            return;
        }
        var tally = new CheckTally().addExamined(1);
        if (!hasCauseToExit(node, now)) {
            var message = "the host of " + node + " " + reason + " at " + Amounts.timestamp(now) + ", without a cause";
            tally.addViolation(Violation.of(ViolationKind.HOST_EXITED, message, node.id()));
        }
        invariants.report(Check.HEALTHY_NODES_ARE_KEPT, tally.result());
    }

    private boolean hasCauseToExit(NodeInspector node, Duration now) {
        var since = now.minus(REJOIN_WINDOW);
        boolean mustRejoin =
                mayHaveTwoClusters() || node.nodesInProcess().stream().allMatch(this::mayBeOutsideRing);
        return !scenario.model().isLossless()
                || log.faults().anyMatch(fault -> explainsExit(fault, mustRejoin, since, now))
                || hasRestartSince(since, now);
    }

    private boolean hasRestartSince(Duration since, Duration now) {
        return ring.operations().stream()
                .anyMatch(operation ->
                        operation.isRestart() && operation.endedAt().orElse(now).compareTo(since) >= 0);
    }

    /** Returns whether a host started while it may have been cut off from the others, and so may have formed its own cluster. */
    private boolean mayHaveTwoClusters() {
        return log.faults().all().stream()
                .anyMatch(fault -> SEPARATING_IMPACTS.contains(fault.impact()) && hasStartupDuring(fault));
    }

    private boolean hasStartupDuring(FaultHistory.Period fault) {
        return !startupTimes
                .subSet(fault.startedAt(), fault.endedAt().plus(JOIN_TIME))
                .isEmpty();
    }

    private boolean mayBeOutsideRing(NodeInspector node) {
        return !node.ownsTokens() || node.mode().hasLeft() || isRemovedOrReplaced(node.id());
    }

    private boolean isRemovedOrReplaced(NodeId node) {
        return ring.operations().stream()
                .anyMatch(operation -> operation.deadNode().equals(Optional.of(node)));
    }

    /**
     * Returns whether a fault can have made a host exit. A fault that only makes a host unreachable explains an exit only
     * if the host must restart to rejoin the cluster.
     *
     * @param mustRejoin whether the host may find, once it is reachable again, that it is not in the cluster of the others
     * @param since the start of the period in which a fault counts as recent
     */
    private static boolean explainsExit(FaultHistory.Period fault, boolean mustRejoin, Duration since, Duration now) {
        boolean isRecent = fault.endedAt().compareTo(since) >= 0;
        boolean hasStartedRecently = fault.startedAt().compareTo(since) >= 0;
        boolean hasEndedRecently = isRecent && fault.endedAt().compareTo(now) < 0;
        return switch (fault.impact()) {
            case FILES -> true;
            case STOPPED -> hasStartedRecently || hasEndedRecently;
            case DISK -> isRecent;
            default -> isRecent && mustRejoin && SEPARATING_IMPACTS.contains(fault.impact());
        };
    }
}
