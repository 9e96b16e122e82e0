package io.ringsim.plan;

import io.ringsim.data.Amounts;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.Scenario;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The bytes that each disk of a change is known to hold. For a member's disk of unknown size, this is today's data. A
 * new node's disk of unknown size is assumed to be like those of its peers: the initial members of its datacenter or,
 * in a new datacenter, of the ring. Not thread-safe.
 */
final class DiskSizes {
    /**
     * The bytes that a disk can hold at least.
     *
     * @param isCapacity false if only the data of today shows that the disk can hold them
     */
    record Size(long bytes, boolean isCapacity) {}

    private final Model model;
    private final Map<NodeId, Long> initialBytes;
    private final Map<NodeId, Location> locations;
    private final Map<Optional<String>, Size> peerSizeByDatacenter = new HashMap<>();

    /** Takes the capacities from the scenario, because the run that gave the initial bytes may have had larger disks. */
    DiskSizes(Scenario scenario, Map<NodeId, Long> initialBytes) {
        this.model = scenario.model();
        this.initialBytes = initialBytes;
        this.locations = scenario.locations();
    }

    /** Returns the capacity that the inputs give, or {@link Model.Disk#UNKNOWN}. */
    long capacityOf(NodeId node) {
        return model.forNode(node, locations.get(node)).disk().capacityOf(node);
    }

    boolean isUnknown(NodeId node) {
        return capacityOf(node) == Model.Disk.UNKNOWN;
    }

    boolean isNew(NodeId node) {
        return !initialBytes.containsKey(node);
    }

    Size sizeOf(NodeId node) {
        if (!isUnknown(node)) {
            return new Size(capacityOf(node), /* isCapacity= */ true);
        }
        return isNew(node)
                ? peerSizeByDatacenter.computeIfAbsent(datacenterOf(node), this::peerSize)
                : new Size(initialBytes.getOrDefault(node, 0L), /* isCapacity= */ false);
    }

    /** Returns the smallest known disk of the peers or, if none is known, their largest load. */
    private Size peerSize(Optional<String> datacenter) {
        var local = initialBytes.keySet().stream()
                .filter(node -> datacenterOf(node).equals(datacenter))
                .toList();
        var peers = local.isEmpty() ? initialBytes.keySet() : local;
        long smallest = peers.stream().mapToLong(this::capacityOf).min().orElse(Model.Disk.UNKNOWN);
        long largestLoad = peers.stream()
                .mapToLong(node -> initialBytes.getOrDefault(node, 0L))
                .max()
                .orElse(0);
        return smallest == Model.Disk.UNKNOWN
                ? new Size(largestLoad, /* isCapacity= */ false)
                : new Size(smallest, /* isCapacity= */ true);
    }

    private Optional<String> datacenterOf(NodeId node) {
        return Optional.ofNullable(locations.get(node)).map(Location::datacenter);
    }

    /** Returns what the plan assumes about the disks of its new nodes. */
    List<String> assumptions(List<Plan> steps, LoadedRing ring) {
        return steps.stream()
                .map(Plan::node)
                .filter(node -> isNew(node) && (isUnknown(node) || hasSmallestOfDf(node, ring)))
                .map(this::sizeOf)
                .distinct()
                .map(size -> "a new node's disk is like those of its peers, "
                        + (size.isCapacity ? "of which the smallest has " : "which can hold and compact ")
                        + Amounts.bytes(size.bytes) + " (--free new=SIZE)")
                .toList();
    }

    private boolean hasSmallestOfDf(NodeId node, LoadedRing ring) {
        return !model.disk().capacities().containsKey(node)
                && ring.disks().values().stream().anyMatch(disk -> disk.capacity() == capacityOf(node));
    }
}
