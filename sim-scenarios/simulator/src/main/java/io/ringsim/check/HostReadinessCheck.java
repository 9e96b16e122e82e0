package io.ringsim.check;

import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.SimulatedHost;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.List;

/** Checks that the host of every member reports that it is ready, once the ring has settled. */
record HostReadinessCheck(Scenario scenario, RingInspector ring, InvariantChecks invariants) {

    /**
     * Checks the hosts, each given by one of its nodes. Skips the check if a member is down or may have a fault.
     *
     * @param isFaultFree whether no fault is active
     */
    void checkHosts(List<? extends NodeInspector> hosts, boolean isFaultFree) {
        // A node that a scenario step bootstraps is left out until it owns tokens, because that step reports a failed
        // join.
        var members = hosts.stream()
                .filter(node -> node.ownsTokens() || !hasJoinStep(node))
                .toList();
        if (!isFaultFree || members.stream().anyMatch(this::isOutOfService)) {
            invariants.skip(Check.HOSTS_ARE_READY, "a member is down or has a fault at the end");
            return;
        }

        var tally = new CheckTally().addExamined(members.size());
        for (var node : members) {
            var notReadyReason = node.host().flatMap(SimulatedHost::notReadyReason);
            if (notReadyReason.isPresent()) {
                var message = "the host of " + node + " is not ready: " + notReadyReason.get();
                tally.addViolation(Violation.of(ViolationKind.HOST_NOT_READY, message, node.id()));
            }
        }
        invariants.report(Check.HOSTS_ARE_READY, tally.result());
    }

    private boolean hasJoinStep(NodeInspector node) {
        return scenario.bootstraps().stream().anyMatch(join -> join.node().equals(node.id()));
    }

    private boolean isOutOfService(NodeInspector node) {
        boolean staysDown = !node.isRunning() && !node.isRestartPending();
        return staysDown || node.mode().hasLeft() || ring.hasLostDisk(node.id());
    }
}
