package io.ringsim.scenario.fault;

import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;

/** A fault whose target is one node. */
interface NodeFault extends Fault {
    NodeId node();

    @Override
    default FaultTarget target() {
        return FaultTarget.of(node());
    }
}
