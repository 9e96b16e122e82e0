package io.ringsim.history;

import io.ringsim.ring.NodeId;

/**
 * Identifies the stream sessions of one plan between the reporting node and one peer. Events do not distinguish the
 * parallel sessions of such a pair.
 */
public record SessionKey(String plan, NodeId node, NodeId peer) {}
