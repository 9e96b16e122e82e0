package io.ringsim.host;

import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Repair;
import io.ringsim.operation.RepairOptions;
import io.ringsim.ring.NodeId;

/**
 * The operations of one node, from {@link RingHost#node}. They are refused if the host has no such node. Thread-safe, and
 * no method blocks.
 */
public final class RingNode {
    private final RingHost host;
    private final NodeId node;

    RingNode(RingHost host, NodeId node) {
        this.host = host;
        this.node = node;
    }

    /**
     * Streams the node's data to its new replicas, and takes the node out of the ring ({@code nodetool decommission}).
     * Refused if fewer nodes than a keyspace's replication factor would remain.
     */
    public RingOperation decommission() {
        return host.operate(new Decommission(node, false));
    }

    /**
     * Takes a dead node of any host out of the ring, and restores its replicas from the other nodes ({@code nodetool
     * removenode}). Refused if the node is up.
     */
    public RingOperation remove() {
        return host.operate(new RemoveNode(node));
    }

    /**
     * Compares all of the node's ranges with their other replicas, and streams the differences ({@code nodetool repair}).
     */
    public RingOperation repair() {
        return host.operate(new Repair(node, RepairOptions.ALL));
    }

    /** Deletes the data of the ranges that the node no longer replicates ({@code nodetool cleanup}). */
    public RingOperation cleanup() {
        return host.operate(new Cleanup(node));
    }

    /**
     * Cancels the node's running or failed bootstrap, which would block other joins, and deletes the data that it has received.
     */
    public RingOperation cancelJoin() {
        return host.run(request -> false, replyTo -> new RingHost.CancelJoin(node, replyTo));
    }

    /** Flushes and stops the node, which remains a member of the ring. */
    public RingOperation stop() {
        return host.run(request -> false, replyTo -> new RingHost.StopNode(node, replyTo));
    }

    /** Starts a node that was stopped or has failed, with its data. */
    public RingOperation restart() {
        return host.run(request -> false, replyTo -> new RingHost.RestartNode(node, replyTo));
    }
}
