package io.ringsim.scenario;

import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The groups of nodes that run in one process, and therefore start, pause and stop together.
 *
 * <p>The number at the end of a node's name determines its host. With two nodes per host, {@code n1} and {@code n2}
 * share a host, and so do {@code n3} and {@code n4}, provided that they are in the same rack. A node therefore keeps
 * its host when steps are generated or removed, and a lock file need not list the hosts.
 */
public final class Processes {
    private static final Pattern NUMBERED = Pattern.compile("(.*?)(\\d{1,9})");

    /** The nodes of each node's process; empty if every node has its own. */
    private final Map<NodeId, List<NodeId>> byNode = new HashMap<>();

    /** Groups the nodes. The locations are computed only if a host can have several nodes. */
    Processes(int nodesPerHost, Supplier<Map<NodeId, Location>> locations) {
        if (nodesPerHost == 1) {
            return;
        }
        record Host(NodeId first, Location location) {}
        var hosts = new HashMap<Host, List<NodeId>>();
        locations.get().forEach((node, location) -> {
            var host = new Host(firstOnHost(node, nodesPerHost), location);
            var nodes = hosts.computeIfAbsent(host, any -> new ArrayList<>());
            nodes.add(node);
            byNode.put(node, nodes);
        });
    }

    /** Returns a key that is equal for the names that belong to one host: the name with the host's lowest number. */
    public static NodeId firstOnHost(NodeId node, int nodesPerHost) {
        var name = NUMBERED.matcher(node.value());
        if (nodesPerHost == 1 || !name.matches()) {
            return node;
        }
        int number = Integer.parseInt(name.group(2));
        return new NodeId(name.group(1) + (number - Math.floorMod(number - 1, nodesPerHost)));
    }

    /** Returns the nodes in the process of the given one, including that node, in order of declaration. */
    public List<NodeId> nodesSharingProcess(NodeId node) {
        return List.copyOf(byNode.getOrDefault(node, List.of(node)));
    }

    /** Returns the given nodes, and those that share a process with them. */
    public List<NodeId> nodesSharingProcess(List<NodeId> nodes) {
        return nodes.stream()
                .flatMap(node -> nodesSharingProcess(node).stream())
                .distinct()
                .toList();
    }

    /** Returns the first node of each process that runs one of the given nodes. */
    public List<NodeId> firstNodes(List<NodeId> nodes) {
        return nodes.stream()
                .map(node -> nodesSharingProcess(node).get(0))
                .distinct()
                .toList();
    }
}
