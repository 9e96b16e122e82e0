package io.ringsim.process;

import io.ringsim.hardware.NodeResource;
import io.ringsim.ring.NodeId;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The effects that the nodes' queues after one update of the {@link BackgroundTraffic} have on the next update.
 *
 * @param shedShares the share of its writes that each overloaded node sheds
 * @param stableSeconds the time for which all queues keep about their length
 */
record QueueFeedback(Map<NodeId, Double> shedShares, double stableSeconds) {
    static final QueueFeedback INITIAL = new QueueFeedback(Collections.emptyMap(), /* stableSeconds= */ 0);

    boolean shedsOnSameNodesAs(QueueFeedback other) {
        return shedShares.keySet().equals(other.shedShares.keySet());
    }

    /** Returns the feedback of the queues as they are now. */
    static QueueFeedback of(RunningRing ring) {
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
        return new QueueFeedback(nextShedShares, nextStableSeconds);
    }
}
