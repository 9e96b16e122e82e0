package io.ringsim.server;

import io.ringsim.host.HostQueries;
import io.ringsim.host.RingHost;
import io.ringsim.node.Node;
import io.ringsim.operation.LoadSnapshot;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.operation.TakeSnapshot;
import io.ringsim.ring.NodeId;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Takes, clears or loads a snapshot on several nodes of a host, one node at a time. */
final class SnapshotOperations {
    private final RingHost host;

    SnapshotOperations(RingHost host) {
        this.host = host;
    }

    /**
     * Returns the operation that runs the requests on the nodes that they concern. Blocks while it lists the nodes' snapshots.
     *
     * @param requests one request of the same kind for each of the nodes
     * @param arguments the query parameters of the admin request
     */
    StreamedOperation prepare(List<NodeId> nodes, List<Request> requests, Map<String, String> arguments) {
        if (requests.get(0) instanceof TakeSnapshot) {
            return stepListener -> runAll(requests, stepListener);
        }
        if (requests.get(0) instanceof LoadSnapshot load && arguments.containsKey("directory")) {
            var fromDirectory =
                    new LoadSnapshot(load.node(), load.scope(), Optional.of(Path.of(arguments.get("directory"))));
            return stepListener -> run(fromDirectory, stepListener);
        }

        // Nodes that lack the snapshot are skipped. That is normal for an automatic snapshot, which a node takes only
        // if it has data of the table. If all nodes lack the snapshot, the requests still run, so that the nodes report
        // it.
        var snapshots = HostSnapshots.of(host, nodes);
        String tag = arguments.getOrDefault("tag", "");
        var applicableRequests = requests.stream()
                .filter(request -> !snapshots.lacks(request.node(), tag))
                .toList();
        if (applicableRequests.isEmpty()) {
            return stepListener -> runAll(requests, stepListener);
        }
        if (applicableRequests.get(0) instanceof LoadSnapshot load) {
            return stepListener -> loadSnapshots(applicableRequests, load, snapshots, stepListener);
        }
        return stepListener -> runAll(applicableRequests, stepListener);
    }

    /** Loads a snapshot on each node that has one, and then reports the ranges that none of the snapshots covers. */
    private CompletableFuture<Operation.Outcome> loadSnapshots(
            List<Request> requests, LoadSnapshot load, HostSnapshots snapshots, Consumer<Node.Event> stepListener) {
        return runAll(requests, stepListener)
                .thenCompose(outcome -> outcome instanceof Operation.Completed
                        ? HostQueries.ring(host).thenApply(ring -> snapshots.outcomeOf(load, ring, stepListener))
                        : CompletableFuture.completedFuture(outcome));
    }

    private CompletableFuture<Operation.Outcome> runAll(List<Request> requests, Consumer<Node.Event> stepListener) {
        return StreamedOperation.runSequentially(requests, request -> run(request, stepListener));
    }

    private CompletableFuture<Operation.Outcome> run(Request request, Consumer<Node.Event> stepListener) {
        return host.operate(request)
                .follow(stepListener)
                .thenApply(outcome -> withNodeInReason(outcome, request.node()));
    }

    /** Prefixes the reason of a failure or refusal with the node, because the response has one outcome for all nodes. */
    private static Operation.Outcome withNodeInReason(Operation.Outcome outcome, NodeId node) {
        var reason = node + ": " + outcome.reason();
        if (outcome instanceof Operation.Failed failed) {
            return new Operation.Failed(failed.why().withReason(reason), outcome.sessions());
        }
        return outcome instanceof Operation.Refused refused
                ? new Operation.Refused(refused.why().withReason(reason))
                : outcome;
    }
}
