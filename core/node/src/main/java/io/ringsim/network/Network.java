package io.ringsim.network;

import io.ringsim.ring.NodeId;

/** The internode network. All communication between nodes must go through it, and no other traffic may. */
public interface Network {
    /** Registers a node's inbox for a channel, replacing any previous inbox. */
    <M extends WireMessage> void attach(NodeId node, Channel<M> channel, Inbox<M> inbox);

    /**
     * Removes all inboxes of a node whose process has ended. Connected peers are notified that the connection broke.
     */
    void detach(NodeId node);

    /** Sends a message without blocking. A message from a node to itself has no network cost and is never lost. */
    <M extends WireMessage> void send(NodeId from, NodeId to, Channel<M> channel, M message);
}
