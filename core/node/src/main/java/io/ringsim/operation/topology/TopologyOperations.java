package io.ringsim.operation.topology;

import akka.actor.typed.Behavior;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Join;
import io.ringsim.operation.Move;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.step.Steps.Next;

/** The steps that depend on the {@link TopologyProtocol}. An instance serves one operation. */
public interface TopologyOperations {
    // The names of stream plans and the log lines that both protocols use.
    String DECOMMISSION_PLAN = "Unbootstrap";
    String DECOMMISSION_STREAMING = "LEAVING: streaming data to other nodes";
    String DECOMMISSION_REMEDY = "The node stays LEAVING; decommission it" + Steps.RESUME_HINT;
    String MOVE_PLAN = "Relocation";
    String MOVE_STREAMING = "MOVING: fetching new ranges and streaming old ranges";

    Behavior<Command> bootstrap(Bootstrap request, RingKnowledge knowledge);

    Behavior<Command> join(Join request, RingKnowledge knowledge);

    Behavior<Command> replace(Replace request, RingKnowledge knowledge);

    Behavior<Command> decommission(Decommission request, RingKnowledge knowledge);

    Behavior<Command> move(Move request, RingKnowledge knowledge);

    /** Returns this protocol's part of a removal. */
    RemoveNodeSteps.Protocol removal(RemoveNodeSteps removal, RemoveNode request);

    /**
     * Takes a dead node out of the ring without streaming, before the caller announces the removal in gossip.
     *
     * @param revalidate the next step if the topology has changed since the request was validated
     */
    Behavior<Command> evict(Request request, RingKnowledge knowledge, Next revalidate, Next next);

    /** Rejects the operation if the ring cannot be changed now, and otherwise continues with the newest topology. */
    Behavior<Command> refresh(RingKnowledge knowledge, Next next);

    /** Continues once the node's view is recent enough to decide which data a cleanup may delete, or rejects the operation. */
    Behavior<Command> confirmView(RingKnowledge knowledge, Next next);

    /** Continues once the replicas of this node's ranges are ready for a repair or a rebuild. */
    Behavior<Command> awaitReplicas(RingKnowledge knowledge, Next next, Steps.OnFailure onFailure);
}
