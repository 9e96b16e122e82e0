package io.ringsim.history;

import io.ringsim.hardware.NodeResource;
import io.ringsim.ring.NodeId;
import java.time.Duration;

/**
 * The time in which the demand for one kind of resource exceeded the capacity of a node, and the load in that time.
 *
 * @param node the node with the highest demand
 * @param peak that demand, as a multiple of the capacity
 * @param from the start of the first overloaded sample
 * @param until the end of the last
 * @param peakRate the highest rate of background requests per second
 * @param lastRate that rate at the end
 * @param compactionBacklog the highest compaction backlog of a node, in bytes
 * @param sstablesPerRead the most SSTables that a read visited on a node, on average
 */
public record Overload(
        NodeResource resource,
        NodeId node,
        double peak,
        Duration from,
        Duration until,
        double peakRate,
        double lastRate,
        long compactionBacklog,
        double sstablesPerRead) {}
