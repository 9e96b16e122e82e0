package io.ringsim.host.disk;

import akka.actor.typed.ActorSystem;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.VirtualDevice;
import io.ringsim.storage.disk.DiskQueue;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.disk.SimulatedDiskSettings;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The simulated disks of a host and its nodes, which outlive the host's process. Not thread-safe. */
public final class SimulatedHostDisks implements HostDisks, VirtualDevice {
    /** The key of the host's own disk. No node has this name, because it does not end in a number. */
    private static final NodeId HOST = new NodeId("host");

    private final Map<NodeId, SimulatedDisk> disks = new LinkedHashMap<>();
    private final Clock clock;
    private final Randomness random;

    public SimulatedHostDisks(Clock clock, Randomness random) {
        this.clock = clock;
        this.random = random;
    }

    /** Returns the disks that stand for a data directory, or empty if the actor system is not simulated. */
    public static Optional<SimulatedHostDisks> at(ActorSystem<?> system, Path directory) {
        return VirtualDevice.open(
                system,
                SimulatedHostDisks.class,
                directory.normalize().toString(),
                () -> new SimulatedHostDisks(Clock.of(system), Randomness.of(system, "disks")));
    }

    /** Returns the disk of a node. Each crash replaces the instance. */
    private SimulatedDisk disk(NodeId node) {
        return disks.computeIfAbsent(node, any -> SimulatedDisk.empty());
    }

    @Override
    public HostDisks.NodeDisk of(NodeId node) {
        var disk = disk(node);
        var queue =
                new DiskQueue(SimulatedDiskSettings.defaults().readBytesPerSecond(), random.fork("queue of " + node));
        var time = queue.timeOf(disk, clock, bytes -> 0);
        // Hosts have no load model. Without beginRead and endRead, a read costs what its own operations cost.
        return new HostDisks.NodeDisk(disk, () -> time.takeNanos());
    }

    @Override
    public SimulatedDisk ofHost() {
        return disk(HOST);
    }

    @Override
    public int reserveBytes() {
        return SIMULATED_RESERVE;
    }

    @Override
    public List<NodeId> nodes() {
        return disks.keySet().stream()
                .filter(node -> !node.equals(HOST))
                .sorted()
                .toList();
    }

    @Override
    public void crash(NodeId node) {
        disks.computeIfPresent(node, (any, disk) -> disk.crash(random));
    }

    @Override
    public void onProcessDied(boolean isPowerLoss) {
        disks.replaceAll((node, disk) -> isPowerLoss ? disk.crash(random) : disk.restart());
    }

    /** Returns the modifiable map of all disks. The host's own disk has the name {@code host}. */
    public Map<NodeId, SimulatedDisk> byName() {
        return disks;
    }
}
