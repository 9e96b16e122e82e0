package io.ringsim.server;

import io.ringsim.host.HostQueries;
import io.ringsim.host.HostedNode;
import io.ringsim.host.RingHost;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.FormValues;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
import io.ringsim.operation.Request;
import io.ringsim.operation.RequestForm;
import io.ringsim.operation.RequestForms;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Maintenance;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** Runs one admin operation on a host, and sends its steps and its outcome as the response. */
final class HostControls {
    /** The placeholder that is used as the node's name if the request has no {@code node} parameter. */
    private static final String NO_NODE = "-";

    private final RingHost host;
    private final Map<String, String> arguments;
    private final HttpResponder response;

    HostControls(RingHost host, Map<String, String> arguments, HttpResponder response) {
        this.host = host;
        this.arguments = arguments;
        this.response = response;
    }

    /** Runs the operation, and blocks until it has ended. */
    void respond(String operationName) throws IOException {
        NodeId node;
        try {
            node = new NodeId(arguments.getOrDefault("node", NO_NODE));
        } catch (IllegalArgumentException invalid) {
            response.sendText(400, String.valueOf(invalid.getMessage()));
            return;
        }

        boolean force = "true".equals(arguments.get("force"));
        boolean hasNode = arguments.containsKey("node");
        if (operationName.equals("remove") && force && !hasNode) {
            sendOutcome(Outcomes.json(host.forceRemoval().join()));
            return;
        }
        if (operationName.equals("drain") && !hasNode) {
            sendOutcome(Outcomes.json(host.drain().join()));
            return;
        }

        switch (operationName) {
            case "init" -> runAndStream(host.foundRing()::follow);
            case "leave" -> leave(force);
            case "cancel" -> cancel(hasNode ? List.of(node) : joiningNodes());
            case "resume" -> runAndStream(host.node(node.value()).resumeJoin()::follow);
            case "flush" -> maintain(selectNodes(), RingHost.MaintenanceTask.FLUSH);
            case "compact" -> maintain(selectNodes(), RingHost.MaintenanceTask.COMPACT);
            case "set" -> setThrottles();
            case "snapshots" ->
                sendOutcome(HostSnapshots.of(host, selectNodes()).json());
            case "stop" -> {
                sendOutcome(Outcomes.json("completed", "the host is stopping"));
                var _ = host.stop();
            }
            default -> runRequest(operationName, node);
        }
    }

    private void setThrottles() throws IOException {
        var throttles = new TreeMap<>(arguments);
        throttles.remove("node");
        var problems = new ArrayList<String>();
        try {
            for (var node : selectNodes()) {
                var outcome = host.node(node.value()).setThrottles(throttles).outcome();
                outcome.toCompletableFuture().join().failure().ifPresent(failure -> problems.add(failure.reason()));
            }
            sendOutcome(Outcomes.json(problems));
        } catch (MalformedTextException invalid) {
            response.sendText(400, invalid.description() + "; " + invalid.remedy());
        }
    }

    /** Cancels the joins of the nodes or, if none of them is joining, the running repairs. */
    private void cancel(List<NodeId> nodes) throws IOException {
        if (Collections.disjoint(nodes, joiningNodes())) {
            boolean hasCancelledRepair = cancelRepairs(selectNodes());
            if (hasCancelledRepair) {
                sendOutcome(Outcomes.json("completed", "the repair was cancelled"));
                return;
            }
        }
        runAndStream(any -> cancelJoins(nodes));
    }

    /** Runs the node operation that the named {@link RequestForm} defines. */
    private void runRequest(String operationName, NodeId node) throws IOException {
        var form = RequestForms.findByName(operationName);
        if (form.isEmpty()) {
            var remedy = Suggestion.remedy(
                    operationName, AdminParameters.byOperation().keySet());
            response.sendText(404, "unknown operation " + operationName + "; " + remedy);
            return;
        }
        try {
            if (RequestForms.SNAPSHOTS.contains(form.get())) {
                var nodes = selectNodes();
                var requests = nodes.stream()
                        .map(target -> readRequest(form.get(), target))
                        .toList();
                runAndStream(new SnapshotOperations(host).prepare(nodes, requests, arguments));
            } else {
                runAndStream(host.operate(readRequest(form.get(), node))::follow);
            }
        } catch (MalformedTextException invalid) {
            response.sendText(400, invalid.description() + "; " + invalid.remedy());
        }
    }

    /**
     * Returns the node that the {@code node} parameter names. Without that parameter, returns the host's nodes that are in
     * the ring or joining it, or all of its nodes if there is no such node.
     */
    private List<NodeId> selectNodes() {
        if (arguments.containsKey("node")) {
            return List.of(new NodeId(arguments.get("node")));
        }
        var allNodes = hostedNodes();
        var ringNodes = allNodes.stream().filter(this::isInRing).toList();
        var selectedNodes = ringNodes.isEmpty() ? allNodes : ringNodes;
        return selectedNodes.stream().map(HostedNode::node).toList();
    }

    private boolean isInRing(HostedNode node) {
        if (node.mode() != Mode.STARTING) {
            return !node.mode().hasLeft();
        }
        // Only the ring can distinguish a member that has not started from a node whose join has failed or was
        // cancelled.
        var ring = HostQueries.ring(host).join();
        return ring.from().isEmpty()
                || ring.lines().stream().anyMatch(line -> line.node().equals(node.node()));
    }

    /** Validates the arguments against the form and the current ring, and returns the request for the node. */
    private Request readRequest(RequestForm form, NodeId node) {
        var ring = HostQueries.ring(host).join();
        var datacenters = ring.lines().stream()
                .map(line -> line.endpoint().location().datacenter())
                .distinct()
                .sorted()
                .toList();
        // If no running node provides a schema, any keyspace passes validation. The host then rejects the request, with
        // a more useful reason than "unknown keyspace".
        var keyspaces = ring.from().isEmpty()
                ? List.of(arguments.getOrDefault("keyspace", ""))
                : ring.keyspaces().stream().map(Keyspace::name).toList();
        var formValues = new FormValues(ring.partitioner(), datacenters, keyspaces);

        var values = new TreeMap<String, String>();
        for (var field : form.fields()) {
            var text = arguments.get(field.name());
            if (text != null) {
                values.put(field.name(), formValues.validate(field, text));
            } else if (field.isRequired()) {
                throw new MalformedTextException(
                        field.option() + " is missing", "use for example " + field.option() + " " + field.example());
            }
        }
        return formValues.read(form, node, values);
    }

    private void maintain(List<NodeId> nodes, RingHost.MaintenanceTask task) throws IOException {
        var problems = new ArrayList<String>();
        for (var node : nodes) {
            if (HostQueries.maintain(host, node, task).join() instanceof Maintenance.Failed failed) {
                problems.add(node + ": " + failed.reason());
            }
        }
        sendOutcome(Outcomes.json(problems));
    }

    private void sendOutcome(String json) throws IOException {
        response.sendJson(200, json + "\n");
    }

    /** Takes all nodes out of the ring, and then stops the host, even if the client has disconnected. The process then exits. */
    private void leave(boolean force) throws IOException {
        var leave = host.run(replyTo -> new RingHost.Leave(force, replyTo));
        try {
            runAndStream(leave::follow);
        } finally {
            var _ = leave.result().thenRun(host::stop);
        }
    }

    private List<HostedNode> hostedNodes() {
        return host.hostedNodes().join();
    }

    /** Returns the running nodes that are not members yet, in the order in which they join. */
    private List<NodeId> joiningNodes() {
        return hostedNodes().stream()
                .filter(HostControls::isJoining)
                .map(HostedNode::node)
                .toList();
    }

    private static boolean isJoining(HostedNode node) {
        return node.running() && (node.mode() == Mode.STARTING || node.mode() == Mode.JOINING);
    }

    /** Cancels the repairs of the nodes. Returns whether one of them had a repair to cancel. */
    private boolean cancelRepairs(List<NodeId> nodes) {
        boolean hasCancelled = false;
        for (var node : nodes) {
            var outcome = host.node(node.value())
                    .cancelRepair()
                    .outcome()
                    .toCompletableFuture()
                    .join();
            hasCancelled |= outcome instanceof Operation.Completed;
        }
        return hasCancelled;
    }

    /**
     * Cancels the joins in reverse order. The nodes join one at a time, so cancelling the first join would let the next
     * node start.
     */
    private CompletableFuture<Operation.Outcome> cancelJoins(List<NodeId> nodes) {
        if (nodes.isEmpty()) {
            return CompletableFuture.completedFuture(
                    new Operation.Refused("no node of this host is joining or repairing"));
        }
        var lastFirst = new ArrayList<>(nodes);
        Collections.reverse(lastFirst);
        return StreamedOperation.runSequentially(
                lastFirst,
                node -> host.node(node.value()).cancelJoin().outcome().toCompletableFuture());
    }

    /** Streams the steps of an operation as they happen, followed by the outcome. The operation continues if the client disconnects. */
    private void runAndStream(StreamedOperation operation) throws IOException {
        response.startStream("application/x-ndjson");
        // An empty element marks the end of the operation.
        var steps = new LinkedBlockingQueue<Optional<Node.Event>>();
        var outcome = operation
                .start(step -> steps.add(Optional.of(step)))
                .whenComplete((any, failure) -> steps.add(Optional.empty()));
        boolean isRepair = false;
        try {
            for (var step = steps.take(); step.isPresent(); step = steps.take()) {
                isRepair |=
                        step.get() instanceof Node.OperationProgressed progress && progress.request() instanceof Repair;
                response.sendChunk(NodeEventJson.of(step.get()).orElseThrow() + "\n");
            }
        } catch (InterruptedException stopped) {
            throw new IOException("the host is stopping", stopped);
        }
        response.sendChunk(Outcomes.json(outcome.join(), isRepair) + "\n");
    }
}
