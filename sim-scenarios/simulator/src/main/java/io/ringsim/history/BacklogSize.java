package io.ringsim.history;

import io.ringsim.hardware.NodeBacklog;
import io.ringsim.ring.NodeId;

/**
 * The size of one kind of backlog in a run, in bytes or hints.
 *
 * @param peak the highest sample of any node
 * @param node the node that had the peak
 * @param end the highest value of any node in the last sample
 */
public record BacklogSize(NodeBacklog backlog, long peak, NodeId node, long end) {}
