package io.ringsim.hardware;

import io.ringsim.coordinator.PartitionId;
import io.ringsim.coordinator.StoredHint;
import io.ringsim.data.Partition;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Some of the data of a node at one instant.
 * The collections are not copied, and must not be modified.
 *
 * @param partitions the node's copies of the requested partitions; a value is empty if its table is unreadable
 * @param hints the rows of the hints table; none if that table is unreadable
 * @param paxos the partitions of the Paxos table
 */
public record NodeData(
        SortedMap<PartitionId, Optional<Partition>> partitions, List<StoredHint> hints, List<Partition> paxos) {}
