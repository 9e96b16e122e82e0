package io.ringsim.process;

import io.ringsim.hardware.UnreadableDiskException;
import io.ringsim.host.HostSettings;
import io.ringsim.host.disk.DirectoryIdentities;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.Inventory;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.engine.StorageEngine;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Presents a host with a directory that is empty, old, incomplete or foreign, and records whether the host would start on it. */
public final class WrongDirectories {
    /**
     * A start of a host on a wrong directory.
     *
     * @param directory what the host was given, such as {@code an old copy}
     * @param isOfNode whether it replaced the directory of the node, and not that of the host
     */
    public record Start(NodeId node, String directory, boolean isOfNode, boolean isRefused) {}

    /**
     * The time after which a running host can detect that a copy of its directories is outdated, with a margin. Disk faults
     * can lengthen this time.
     */
    private static final Duration AGING_TIME = Duration.ofSeconds(15);

    /** The copies of the host's own disk and of a node's disk from the time at which the node became NORMAL. */
    private record Backup(NodeId node, Duration at, SimulatedDisk ofHost, SimulatedDisk ofNode) {}

    /** The disks of a host, with another one in place of a node's disk, or of the host's own if no node is given. */
    private record SubstitutedDisks(SimulatedHost host, Optional<NodeId> node, SimulatedDisk wrong)
            implements HostDisks {
        @Override
        public HostDisks.NodeDisk of(NodeId other) {
            return node.equals(Optional.of(other)) ? new HostDisks.NodeDisk(wrong, () -> 0) : host.of(other);
        }

        @Override
        public Disk ofHost() {
            return node.isEmpty() ? wrong : host.ofHost();
        }

        @Override
        public List<NodeId> nodes() {
            return host.nodes();
        }

        @Override
        public void crash(NodeId other) {
            host.crash(other);
        }
    }

    private final SimulatedHost host;
    private final RunningRing ring;
    private final Randomness random;
    private final List<Start> outcomes = new ArrayList<>();
    private Optional<Backup> backup = Optional.empty();

    WrongDirectories(SimulatedHost host, RunningRing ring, Randomness random) {
        this.host = host;
        this.ring = ring;
        this.random = random;
    }

    /** Returns the error with which {@code ringsim node} would exit on these disks. */
    static Optional<String> checkDirectories(HostSettings settings, HostDisks disks) {
        try {
            DirectoryIdentities.check(settings.directorySettings(), disks);
            return Optional.empty();
        } catch (IOException refused) {
            return Optional.of(String.valueOf(refused.getMessage()));
        }
    }

    void backUp(NodeId node) {
        backup = Optional.of(new Backup(
                node,
                ring.simulation().now(),
                host.ofHost().copy(random),
                host.diskOf(node).files().copy(random)));
    }

    /** Discards the backup when the process ends or pauses, because its age no longer shows how long the host has run. */
    void forgetBackup() {
        backup = Optional.empty();
    }

    /**
     * Runs the start-up check with one randomly chosen wrong directory, and records the outcome. Does nothing until a node
     * has been NORMAL, because a new host may start on any empty directory.
     */
    void maybeAttemptStart(HostSettings settings) {
        if (backup.isEmpty()) {
            return;
        }
        var copy = backup.get();
        boolean isOfNode = random.withProbability(0.5);
        var choice = random.pick(List.copyOf(wrongDisks(copy, isOfNode).entrySet()));

        Optional<NodeId> node = isOfNode ? Optional.of(copy.node()) : Optional.empty();
        boolean isRefused = checkDirectories(settings, new SubstitutedDisks(host, node, choice.getValue()))
                .isPresent();
        outcomes.add(new Start(copy.node(), choice.getKey(), isOfNode, isRefused));
    }

    /** Returns the disks that can take the place of the node's disk or of the host's own, by their descriptions. */
    private Map<String, SimulatedDisk> wrongDisks(Backup copy, boolean isOfNode) {
        var disks = new TreeMap<String, SimulatedDisk>();
        disks.put("an empty directory", SimulatedDisk.empty());

        var other = random.pick(List.copyOf(ring.nodes()));
        if (!other.id().equals(copy.node())) {
            disks.put(
                    "the directory of " + other, host.diskOf(other.id()).files().copy(random));
        }
        if (isOutdated(copy)) {
            disks.put("an old copy", isOfNode ? copy.ofNode() : copy.ofHost());
        }
        if (isOfNode) {
            copyWithoutSegment(copy.node())
                    .ifPresent(disk -> disks.put("a copy that lacks a commit log segment", disk));
        }
        return disks;
    }

    private boolean isOutdated(Backup copy) {
        var age = ring.simulation().now().minus(copy.at());
        return age.compareTo(host.diskOf(copy.node()).faultHistory().oldestUnsyncedAge(AGING_TIME)) > 0;
    }

    /** Returns a copy of a node's disk without one of the segments that its inventory lists. */
    private Optional<SimulatedDisk> copyWithoutSegment(NodeId node) {
        var disk = host.diskOf(node).files().copy(random);
        try {
            var segments = Inventory.read(disk).keySet().stream()
                    .filter(path -> path.startsWith(StorageEngine.LOG_DIRECTORY))
                    .toList();
            if (segments.isEmpty()) {
                return Optional.empty();
            }
            disk.delete(random.pick(segments));
            return Optional.of(disk);
        } catch (IOException cause) {
            throw new UnreadableDiskException(node, cause);
        }
    }

    List<Start> outcomes() {
        return List.copyOf(outcomes);
    }
}
