package io.ringsim.server;

import io.ringsim.host.HostQueries;
import io.ringsim.host.LiveRing;
import io.ringsim.host.RingHost;
import io.ringsim.node.Node;
import io.ringsim.operation.LoadSnapshot;
import io.ringsim.operation.Operation;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Snapshots;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The snapshots of some nodes of a host, for the admin operations.
 *
 * @param problems one message for each node or snapshot that cannot be listed
 */
record HostSnapshots(SortedMap<NodeId, Snapshots.Found> byNode, List<String> problems) {
    private record SnapshotJson(
            String name,
            String node,
            String directory,
            String created,
            Optional<String> expires,
            long bytes,
            List<String> tables) {}

    /** Lists the snapshots of the nodes. Blocks. */
    static HostSnapshots of(RingHost host, List<NodeId> nodes) {
        var byNode = new TreeMap<NodeId, Snapshots.Found>();
        var problems = new ArrayList<String>();
        for (var node : nodes) {
            var outcome = HostQueries.snapshots(host, node).join();
            if (outcome instanceof Snapshots.Found listing) {
                byNode.put(node, listing);
                listing.problems().forEach(problem -> problems.add(node + ": " + problem));
            } else {
                problems.add(node + ": " + ((Maintenance.Failed) outcome).reason());
            }
        }
        return new HostSnapshots(byNode, problems);
    }

    /** Returns whether the node's snapshots are known, and none has the name. */
    boolean lacks(NodeId node, String name) {
        var listing = byNode.get(node);
        if (listing == null || !listing.problems().isEmpty()) {
            return false;
        }
        return listing.snapshots().stream()
                .noneMatch(snapshot -> snapshot.spec().name().equals(name));
    }

    /**
     * Returns the overall outcome of a load, after each node has loaded its own snapshot. The outcome lists the ranges
     * that none of the snapshots covers. Also sends a warning for each node that was skipped.
     *
     * @param stepListener receives a warning for each node that has no such snapshot
     */
    Operation.Outcome outcomeOf(LoadSnapshot load, LiveRing ring, Consumer<Node.Event> stepListener) {
        var name = load.scope().name();
        var skippedNodes =
                byNode.keySet().stream().filter(node -> lacks(node, name)).toList();
        var warning = new Operation.Step("Warning: this node has no snapshot " + name
                + "; if it had rows, load the snapshots of their other replicas");
        skippedNodes.forEach(node -> stepListener.accept(new Node.OperationProgressed(node, load, warning)));
        var snapshots = byNode.values().stream()
                .flatMap(listing -> listing.snapshots().stream())
                .toList();
        return new Operation.Completed(
                List.of(), load.findMissingData(snapshots, skippedNodes, ring.keyspaces(), ring.members()));
    }

    /** Returns the outcome of the operation {@code snapshots}, as one line of JSON. */
    String json() {
        var snapshots = new ArrayList<SnapshotJson>();
        byNode.forEach((node, listing) -> snapshots.addAll(toJson(node, listing)));
        return Outcomes.json(
                problems.isEmpty() ? "completed" : "failed",
                String.join("; ", problems),
                Collections.singletonMap("snapshots", snapshots));
    }

    private static List<SnapshotJson> toJson(NodeId node, Snapshots.Found listing) {
        var rows = new ArrayList<SnapshotJson>();
        for (var snapshot : listing.snapshots()) {
            var manifest = snapshot.manifest();
            rows.add(new SnapshotJson(
                    snapshot.spec().name(),
                    node.value(),
                    node + "/" + snapshot.directory(),
                    Instant.ofEpochMilli(manifest.createdMillis()).toString(),
                    manifest.expiryTime().map(Instant::toString),
                    manifest.bytes(),
                    manifest.tables().stream()
                            .map(files -> files.table().toString())
                            .toList()));
        }
        return rows;
    }
}
