package io.ringsim.host.disk;

import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import java.nio.file.Path;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings of a host that its directories are checked against. Immutable.
 *
 * @param name the name of the host
 * @param directory the first data directory
 * @param nodes the configured nodes, each with its datacenter and rack
 * @param choosesRack whether no rack is configured, so that a member may have any
 */
public record DirectorySettings(
        String name,
        String cluster,
        Partitioner partitioner,
        Path directory,
        SortedMap<NodeId, Location> nodes,
        boolean choosesRack) {
    public DirectorySettings {
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    }

    /** Returns whether the text may name a host, and so the directories of its nodes. */
    public static boolean isHostName(String name) {
        return name.matches("[A-Za-z0-9_.-]+");
    }
}
