package io.ringsim.history;

import io.ringsim.hardware.NodeResource;
import io.ringsim.ring.NodeId;
import java.time.Duration;

/**
 * The utilization of one kind of resource in a run. A value above 1 means that more was asked of the resource than it
 * could serve.
 *
 * @param mean the mean over all nodes and the whole run
 * @param peak the highest mean of any node over 1 s
 * @param node the node of that peak
 * @param saturated the time during which any node used at least 98 % of the resource
 */
public record ResourceUse(NodeResource resource, double mean, double peak, NodeId node, Duration saturated) {}
