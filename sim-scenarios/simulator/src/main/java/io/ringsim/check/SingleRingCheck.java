package io.ringsim.check;

import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.SimulatedHost;
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks that all hosts join the same ring, and that none refuses to start. */
final class SingleRingCheck {
    private final RingInspector ring;
    private final InvariantChecks invariants;

    /** The first host that was seen with each ring identity. */
    private final Map<String, NodeId> identities = new LinkedHashMap<>();

    SingleRingCheck(RingInspector ring, InvariantChecks invariants) {
        this.ring = ring;
        this.invariants = invariants;
    }

    /** Ends the run if the host of a node is the first to be seen in a second ring. */
    void checkIdentity(NodeInspector node) {
        var identity = node.host().flatMap(SimulatedHost::ringIdentity);
        if (identity.isEmpty() || identities.containsKey(identity.get())) {
            return;
        }
        identities.put(identity.get(), node.id());
        if (identities.size() > 1) {
            var message = node + " belongs to a second ring; the identities are " + identities;
            var violation = Violation.of(ViolationKind.SECOND_RING, message, node.id());
            invariants.reportAlways(Check.HOSTS_FORM_ONE_RING, CheckResult.of(0, List.of(violation)));
        }
    }

    /** Checks the hosts of a settled ring, each given by one of its nodes. A host that has lost its disk may refuse to start. */
    void checkHosts(List<? extends NodeInspector> hosts) {
        hosts.forEach(this::checkIdentity);

        var tally = new CheckTally().addExamined(hosts.size());
        for (var node : hosts) {
            if (ring.hasLostDisk(node.id())) {
                continue;
            }
            var refusal = node.host().flatMap(SimulatedHost::refusal);
            if (refusal.isPresent()) {
                var message = "the host of " + node + " exits: " + refusal.get();
                tally.addViolation(Violation.of(ViolationKind.HOST_EXITED, message, node.id()));
            }
        }
        invariants.report(Check.HOSTS_FORM_ONE_RING, tally.result());
    }
}
