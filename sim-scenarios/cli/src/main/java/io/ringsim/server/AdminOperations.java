package io.ringsim.server;

import io.ringsim.host.HostQueries;
import io.ringsim.host.HostedNode;
import io.ringsim.host.RingHost;
import io.ringsim.host.local.EmbeddedRing;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.FormValues;
import io.ringsim.operation.LoadSnapshot;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.operation.RequestForm;
import io.ringsim.operation.RequestForms;
import io.ringsim.operation.TakeSnapshot;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Maintenance;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Handles the HTTP requests that run admin operations, which require the host's admin token. A response ends with a
 * line of JSON that contains the outcome.
 */
final class AdminOperations {
    private final RingHost host;
    private final Optional<AdminToken> token;
    private final AdminGuard guard;

    /** Present for {@code ringsim up}, and empty for a deployed host. */
    private final Optional<EmbeddedRing> testRing;

    AdminOperations(RingHost host, Optional<AdminToken> token, AdminGuard guard, Optional<EmbeddedRing> testRing) {
        this.testRing = testRing;
        this.host = host;
        this.token = token;
        this.guard = guard;
    }

    /** Checks the token, and starts the operation on another thread. Does not block. */
    void handle(HttpResponder response, String operationName) {
        if (!response.method().equals("POST")) {
            response.sendText(405, "operations require POST");
        } else if (token.isEmpty()) {
            response.sendText(403, "admin operations are disabled; set ringsim.host.admin.token-file to enable them");
        } else if (!token.get().matches(response.header("Authorization"))) {
            guard.onInvalidToken(response.client());
            response.sendText(401, "invalid admin token");
        } else if (response.hasBody()) {
            response.sendText(400, "operations have no request body; put the parameters in the query string");
        } else {
            response.runAuthorized(authorized -> route(authorized, operationName, parseQuery(response.query())));
        }
    }

    private void route(HttpResponder response, String operationName, Map<String, String> arguments) throws IOException {
        var parameters = AdminParameters.byOperation().get(operationName);
        for (var name : arguments.keySet()) {
            if (parameters != null && !parameters.contains(name)) {
                response.sendText(
                        400, operationName + " has no parameter '" + name + "'; " + AdminParameters.remedy(parameters));
                return;
            }
        }
        var rejection = TestOperation.named(operationName)
                .flatMap(operation -> operation.rejectionByHost(arguments.containsKey("node")));
        if (testRing.isPresent() && !TestControls.isForHost(operationName, arguments)) {
            new TestControls(testRing.get(), arguments).respond(response, operationName);
        } else if (rejection.isPresent()) {
            response.sendText(400, rejection.get());
        } else {
            operate(response, operationName, arguments);
        }
    }

    private void operate(HttpResponder response, String operationName, Map<String, String> arguments)
            throws IOException {
        NodeId node;
        try {
            node = new NodeId(arguments.getOrDefault("node", "-"));
        } catch (IllegalArgumentException invalid) {
            response.sendText(400, String.valueOf(invalid.getMessage()));
            return;
        }
        boolean force = "true".equals(arguments.get("force"));
        boolean hasNode = arguments.containsKey("node");
        if (operationName.equals("remove") && force) {
            forceRemoval(response, hasNode);
            return;
        }
        if (operationName.equals("drain") && !hasNode) {
            sendOutcome(response, Outcomes.json(host.drain().join()));
            return;
        }

        switch (operationName) {
            case "init" -> stream(response, host.foundRing()::follow);
            case "leave" -> leave(response, force);
            case "cancel" -> cancel(response, hasNode ? List.of(node) : joiningNodes(), arguments);
            case "accept" -> stream(response, host.node(node.value()).accept()::follow);
            case "resume" -> stream(response, host.node(node.value()).resumeJoin()::follow);
            case "flush" -> maintain(response, nodes(arguments), RingHost.MaintenanceTask.FLUSH);
            case "compact" -> maintain(response, nodes(arguments), RingHost.MaintenanceTask.COMPACT);
            case "snapshots" ->
                sendOutcome(response, HostSnapshots.of(host, nodes(arguments)).json());
            case "stop" -> {
                sendOutcome(response, Outcomes.json("completed", "the host is stopping"));
                var unused = host.stop();
            }
            default -> runRequest(response, operationName, node, arguments);
        }
    }

    private void forceRemoval(HttpResponder response, boolean hasNode) throws IOException {
        if (hasNode) {
            response.sendText(400, "force completes whichever removal this host coordinates; omit the node");
        } else {
            sendOutcome(response, Outcomes.json(host.forceRemoval().join()));
        }
    }

    /** Cancels the joins of the nodes or, if none of them is joining, the running repairs. */
    private void cancel(HttpResponder response, List<NodeId> nodes, Map<String, String> arguments) throws IOException {
        if (Collections.disjoint(nodes, joiningNodes())) {
            boolean hasCancelledRepair = cancelRepairs(nodes(arguments));
            if (hasCancelledRepair) {
                sendOutcome(response, Outcomes.json("completed", "the repair was cancelled"));
                return;
            }
        }
        stream(response, noSteps -> cancelJoins(nodes));
    }

    /** Runs the node operation that the named {@link RequestForm} defines. */
    private void runRequest(HttpResponder response, String operationName, NodeId node, Map<String, String> arguments)
            throws IOException {
        var form = RequestForms.named(operationName);
        if (form.isEmpty()) {
            var remedy = Suggestion.remedy(
                    operationName, AdminParameters.byOperation().keySet());
            response.sendText(404, "unknown operation " + operationName + "; " + remedy);
            return;
        }
        try {
            if (RequestForms.SNAPSHOTS.contains(form.get())) {
                runSnapshotOperation(response, form.get(), arguments);
            } else {
                stream(response, host.operate(readRequest(form.get(), node, arguments))::follow);
            }
        } catch (MalformedTextException invalid) {
            response.sendText(400, invalid.description() + "; " + invalid.remedy());
        }
    }

    /** Returns the given node, or else the nodes of the host that are in the ring or joining it. */
    private List<NodeId> nodes(Map<String, String> arguments) {
        if (arguments.containsKey("node")) {
            return List.of(new NodeId(arguments.get("node")));
        }
        var allNodes = hostedNodes();
        var ringNodes = allNodes.stream().filter(this::isInRing).toList();
        return (ringNodes.isEmpty() ? allNodes : ringNodes)
                .stream().map(HostedNode::node).toList();
    }

    /** Only the ring can tell a member that has not started from a node whose join has failed or was cancelled. */
    private boolean isInRing(HostedNode node) {
        if (node.mode() != Mode.STARTING) {
            return !node.mode().hasLeft();
        }
        var ring = HostQueries.ring(host).join();
        return ring.from().isEmpty()
                || ring.lines().stream().anyMatch(line -> line.node().equals(node.node()));
    }

    /** Takes, clears or loads a snapshot on each node that the operation concerns. */
    private void runSnapshotOperation(HttpResponder response, RequestForm form, Map<String, String> arguments)
            throws IOException {
        var nodes = nodes(arguments);
        var requests =
                nodes.stream().map(node -> readRequest(form, node, arguments)).toList();
        if (requests.get(0) instanceof TakeSnapshot) {
            stream(response, steps -> operateSequentially(requests, steps));
            return;
        } else if (requests.get(0) instanceof LoadSnapshot load && arguments.containsKey("directory")) {
            var fromDirectory =
                    new LoadSnapshot(load.node(), load.scope(), Optional.of(Path.of(arguments.get("directory"))));
            stream(response, steps -> operateNamingNode(fromDirectory, steps));
            return;
        }

        // A node has no automatic snapshot of a table without local data.
        var snapshots = HostSnapshots.of(host, nodes);
        var holders = requests.stream()
                .filter(target -> !snapshots.lacks(target.node(), arguments.getOrDefault("tag", "")))
                .toList();
        if (!holders.isEmpty() && holders.get(0) instanceof LoadSnapshot load) {
            stream(response, steps -> loadSnapshots(holders, load, snapshots, steps));
        } else {
            stream(response, steps -> operateSequentially(holders.isEmpty() ? requests : holders, steps));
        }
    }

    /** Loads a snapshot on each node that has one, and then reports the ranges that none of the snapshots covers. */
    private CompletableFuture<Operation.Outcome> loadSnapshots(
            List<Request> requests, LoadSnapshot load, HostSnapshots snapshots, Consumer<Node.Event> steps) {
        return operateSequentially(requests, steps)
                .thenCompose(outcome -> outcome instanceof Operation.Completed
                        ? HostQueries.ring(host).thenApply(ring -> snapshots.outcomeOf(load, ring, steps))
                        : CompletableFuture.completedFuture(outcome));
    }

    private CompletableFuture<Operation.Outcome> operateSequentially(
            List<Request> requests, Consumer<Node.Event> steps) {
        return runSequentially(requests, request -> operateNamingNode(request, steps));
    }

    private Request readRequest(RequestForm form, NodeId node, Map<String, String> arguments) {
        var ring = HostQueries.ring(host).join();
        var datacenters = ring.lines().stream()
                .map(line -> line.endpoint().location().datacenter())
                .distinct()
                .sorted()
                .toList();
        // Without a live schema the host rejects the request anyway, and its reason is the more useful one.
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

    private void maintain(HttpResponder response, List<NodeId> nodes, RingHost.MaintenanceTask task)
            throws IOException {
        var problems = new ArrayList<String>();
        for (var node : nodes) {
            if (HostQueries.maintain(host, node, task).join() instanceof Maintenance.Failed failed) {
                problems.add(node + ": " + failed.reason());
            }
        }
        sendOutcome(response, Outcomes.json(problems));
    }

    private static void sendOutcome(HttpResponder response, String json) throws IOException {
        response.sendJson(200, json + "\n");
    }

    /** Takes all nodes out of the ring, and then stops the host, even if the client has disconnected. The process then exits. */
    private void leave(HttpResponder response, boolean force) throws IOException {
        var leave = host.run(replyTo -> new RingHost.Leave(force, replyTo));
        try {
            stream(response, leave::follow);
        } finally {
            var unused = leave.result().thenRun(host::stop);
        }
    }

    private List<HostedNode> hostedNodes() {
        return host.hostedNodes().join();
    }

    /** Returns the running nodes that are not members yet, in the order in which they join. */
    private List<NodeId> joiningNodes() {
        return hostedNodes().stream()
                .filter(node -> node.running() && (node.mode() == Mode.STARTING || node.mode() == Mode.JOINING))
                .map(HostedNode::node)
                .toList();
    }

    /** Returns whether one of the nodes had a repair to cancel. */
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

    /** Cancels the last node first, so that none of the others gets its turn in between. */
    private CompletableFuture<Operation.Outcome> cancelJoins(List<NodeId> nodes) {
        if (nodes.isEmpty()) {
            return CompletableFuture.completedFuture(
                    new Operation.Refused("no node of this host is joining or repairing"));
        }
        var lastFirst = new ArrayList<>(nodes);
        Collections.reverse(lastFirst);
        return runSequentially(
                lastFirst,
                node -> host.node(node.value()).cancelJoin().outcome().toCompletableFuture());
    }

    /** Runs an operation for one item after the other, and returns the first outcome that is not {@code Completed}, or the last one. */
    private static <T> CompletableFuture<Operation.Outcome> runSequentially(
            List<T> items, Function<T, CompletableFuture<Operation.Outcome>> operation) {
        return operation
                .apply(items.get(0))
                .thenCompose(outcome -> outcome instanceof Operation.Completed && items.size() > 1
                        ? runSequentially(items.subList(1, items.size()), operation)
                        : CompletableFuture.completedFuture(outcome));
    }

    /** Runs one of several requests. If it does not complete, the reason starts with its node. */
    private CompletableFuture<Operation.Outcome> operateNamingNode(Request request, Consumer<Node.Event> steps) {
        return host.operate(request).follow(steps).thenApply(outcome -> {
            var reason = request.node() + ": " + outcome.reason();
            if (outcome instanceof Operation.Failed) {
                return new Operation.Failed(reason, outcome.sessions());
            }
            return outcome instanceof Operation.Refused ? new Operation.Refused(reason) : outcome;
        });
    }

    /**
     * Streams the steps of an operation as they happen, followed by the outcome. The operation continues if the client disconnects.
     *
     * @param operation passes the steps to a listener, and returns the outcome
     */
    private static void stream(
            HttpResponder response, Function<Consumer<Node.Event>, CompletableFuture<Operation.Outcome>> operation)
            throws IOException {
        response.startStream("application/x-ndjson");
        // An empty element marks the end of the operation.
        var steps = new LinkedBlockingQueue<Optional<Node.Event>>();
        var outcome = operation
                .apply(step -> steps.add(Optional.of(step)))
                .whenComplete((ended, failure) -> steps.add(Optional.empty()));
        try {
            for (var step = steps.take(); step.isPresent(); step = steps.take()) {
                response.sendChunk(NodeEventJson.of(step.get()).orElseThrow() + "\n");
            }
        } catch (InterruptedException stopped) {
            throw new IOException("the host is stopping", stopped);
        }
        response.sendChunk(Outcomes.json(outcome.join()) + "\n");
    }

    /** Parses the query string of a URL. The values of a repeated parameter are joined with commas. */
    private static Map<String, String> parseQuery(@Nullable String query) {
        var parameters = new TreeMap<String, String>();
        for (var pair : query == null ? new String[0] : query.split("&", -1)) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                parameters.merge(
                        pair.substring(0, equals),
                        URLDecoder.decode(pair.substring(equals + 1), StandardCharsets.UTF_8),
                        (first, next) -> first + "," + next);
            } else if (!pair.isEmpty()) {
                parameters.putIfAbsent(pair, "");
            }
        }
        return parameters;
    }
}
