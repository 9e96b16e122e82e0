package io.ringsim.workload;

import akka.actor.typed.ActorRef;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import java.time.Duration;
import java.util.List;

/**
 * A node that clients can use as a coordinator.
 *
 * <p>{@code changes} and {@code members} describe how far the node's ring view is out of date. The checks use them to
 * tolerate a read that misses a write because of such a view. See {@link KnownReplicas} and {@link #withoutViewAge}.
 *
 * @param view the node's ring view
 * @param replication the replication of the clients' keyspace, as the node knows it
 * @param changes the number of topology changes that the view includes
 * @param members the actual current members, running or not, and the nodes that will resume a bootstrap
 * @param clockAhead the offset of the node's clock from the true time
 * @param isConnected false if the node has been paused for so long that a heartbeat has closed its connections
 */
public record Contact(
        NodeId node,
        String datacenter,
        ActorRef<Node.Command> actor,
        RingView view,
        ReplicationStrategy replication,
        int changes,
        List<NodeId> members,
        Duration clockAhead,
        boolean isConnected) {
    /** Returns a copy without {@code changes} and {@code members}, so that no check tolerates an out-of-date view. */
    public Contact withoutViewAge() {
        return new Contact(
                node,
                datacenter,
                actor,
                view,
                replication,
                /* changes= */ 0,
                /* members= */ List.of(),
                clockAhead,
                isConnected);
    }

    /** Returns the members that are missing from the node's view, even as joining nodes. */
    List<NodeId> unknownMembers() {
        return members.stream().filter(member -> !view.knows(member)).toList();
    }
}
