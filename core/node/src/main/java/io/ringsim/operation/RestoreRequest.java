package io.ringsim.operation;

import io.ringsim.ring.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/** A request that restores the replicas of a dead member from the other replicas: a replacement or a removal. */
@API(status = API.Status.INTERNAL)
public sealed interface RestoreRequest extends Request permits Replace, RemoveNode {
    /** {@return whether the operation continues without the replicas that are down, and reports their ranges} */
    boolean force();

    /** {@return further members whose data is known to be lost, so that the operation does not wait for them} */
    List<NodeId> lost();
}
