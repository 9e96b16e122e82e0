package io.ringsim.process;

import io.ringsim.coordinator.ReadRouting;
import io.ringsim.hardware.NodeResource;
import io.ringsim.ring.NodeId;
import io.ringsim.setup.RingSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The effects that the nodes' queues after one update of the {@link BackgroundTraffic} have on the next update.
 *
 * @param shedShares the share of its writes that each overloaded node sheds
 * @param retryShares the share of its {@link TrafficShares.Share#spareReads} that each node receives
 * @param stableSeconds the time for which all queues keep about their length; zero if the retries have just changed
 */
record QueueFeedback(Map<NodeId, Double> shedShares, Map<NodeId, Double> retryShares, double stableSeconds) {
    static final QueueFeedback INITIAL =
            new QueueFeedback(Collections.emptyMap(), Collections.emptyMap(), /* stableSeconds= */ 0);

    double retryShareOf(NodeId node) {
        return retryShares.getOrDefault(node, 0.0);
    }

    boolean shedsOnSameNodesAs(QueueFeedback other) {
        return shedShares.keySet().equals(other.shedShares.keySet());
    }

    /** Returns the feedback of the queues as they are now, under the load of the given work. */
    QueueFeedback next(RunningRing ring, Map<RunningNode, NodeWork> work) {
        var nextShedShares = new TreeMap<NodeId, Double>();
        double nextStableSeconds = Double.POSITIVE_INFINITY;
        for (var node : ring.nodes()) {
            for (var resource : NodeResource.values()) {
                var delay = node.queueDelay(resource);
                nextStableSeconds = Math.min(nextStableSeconds, delay.stableSeconds());
                if (delay.shedShare() > 0 && resource != NodeResource.NETWORK_OUT) {
                    nextShedShares.merge(node.id(), delay.shedShare(), Math::max);
                }
            }
        }
        var nextRetryShares = estimateRetryShares(work, ring.settings());
        boolean haveRetriesChanged = !nextRetryShares.equals(retryShares);
        return new QueueFeedback(nextShedShares, nextRetryShares, haveRetriesChanged ? 0 : nextStableSeconds);
    }

    private Map<NodeId, Double> estimateRetryShares(Map<RunningNode, NodeWork> work, RingSettings settings) {
        var datacenters = new TreeMap<String, List<SpeculativeLoad.Replica>>();
        work.forEach((node, nodeWork) -> {
            if (nodeWork.isReadReplica()) {
                datacenters
                        .computeIfAbsent(node.location().datacenter(), any -> new ArrayList<>())
                        .add(nodeWork.asReplica(retryShareOf(node.id())));
            }
        });
        var requests = settings.requests();
        var shares = new TreeMap<NodeId, Double>();
        if (requests.routing().speculation() != ReadRouting.Speculation.NONE) {
            for (var replicas : datacenters.values()) {
                shares.putAll(SpeculativeLoad.estimateRetryShares(
                        replicas, requests.routing().speculativeRetry(), requests.readRequestTimeout()));
            }
        }
        return shares;
    }
}
