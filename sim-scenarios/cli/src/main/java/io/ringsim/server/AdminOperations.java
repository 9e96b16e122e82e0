package io.ringsim.server;

import io.ringsim.host.HostSettings;
import io.ringsim.host.HostedNode;
import io.ringsim.host.RingHost;
import io.ringsim.host.local.EmbeddedRing;
import io.ringsim.input.MalformedText;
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
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles the HTTP requests that run admin operations, which require the host's admin token. A response ends with a
 * line of JSON that contains the outcome.
 */
final class AdminOperations {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final RingHostFacade host;
    private final HostSettings.RingSettings ring;
    private final Optional<AdminToken> token;
    private final AdminGuard guard;

    /** Present for {@code ringsim up}, and empty for a deployed host. */
    private final Optional<EmbeddedRing> testRing;

    AdminOperations(
            RingHostFacade host,
            HostSettings.RingSettings ring,
            Optional<AdminToken> token,
            AdminGuard guard,
            Optional<EmbeddedRing> testRing) {
        this.testRing = testRing;
        this.host = host;
        this.ring = ring;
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
            response.runAuthorized(authorized -> route(authorized, operationName, arguments(response.query())));
        }
    }

    private void route(HttpResponder response, String operationName, Map<String, String> arguments) throws IOException {
        var accepted = AdminParameters.byOperation().get(operationName);
        for (var name : arguments.keySet()) {
            if (accepted != null && !accepted.contains(name)) {
                response.sendText(
                        400, operationName + " has no parameter '" + name + "'; " + AdminParameters.remedy(accepted));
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
        if (operationName.equals("remove") && force && arguments.containsKey("node")) {
            response.sendText(400, "force completes whichever removal this host coordinates; omit the node");
            return;
        } else if (operationName.equals("remove") && force) {
            runAndStream(response, any -> true, host::forceRemoval, outcome -> {});
            return;
        } else if (operationName.equals("drain") && !arguments.containsKey("node")) {
            drain(response);
            return;
        }

        switch (operationName) {
            case "init" -> runAndStream(response, any -> false, host::init, outcome -> {});
            case "leave" -> runAndStream(response, any -> true, () -> host.leave(force), this::stopIfCompleted);
            case "cancel" -> {
                var nodes = arguments.containsKey("node") ? List.of(node) : host.joiningNodes();
                runAndStream(response, any -> false, () -> host.cancelJoins(nodes), outcome -> {});
            }
            case "resume" ->
                runAndStream(response, moved -> moved.node().equals(node), () -> host.resumeJoin(node), outcome -> {});
            case "flush" -> maintain(response, node, RingHost.MaintenanceTask.FLUSH);
            case "compact" -> maintain(response, node, RingHost.MaintenanceTask.COMPACT);
            case "snapshots" ->
                outcome(response, HostSnapshots.of(host, nodes(arguments)).json());
            case "stop" -> {
                outcome(response, Outcomes.json("completed", "the host is stopping"));
                host.stop();
            }
            default -> request(response, operationName, node, arguments);
        }
    }

    /** Runs the node operation that the named {@link RequestForm} defines. */
    private void request(HttpResponder response, String operationName, NodeId node, Map<String, String> arguments)
            throws IOException {
        var form = RequestForms.named(operationName);
        if (form.isEmpty()) {
            response.sendText(
                    404,
                    "unknown operation " + operationName
                            + "; use one of init, leave, cancel, resume, compact, snapshots, stop, "
                            + String.join(", ", RequestForms.names()));
            return;
        }
        try {
            if (RequestForms.SNAPSHOTS.contains(form.get())) {
                var requests = snapshotRequests(form.get(), arguments);
                runAndStream(
                        response,
                        moved -> requests.contains(moved.request()),
                        () -> host.operateAll(requests),
                        outcome -> {});
            } else {
                runAndStream(response, read(form.get(), node, arguments));
            }
        } catch (MalformedText invalid) {
            response.sendText(400, invalid.description() + "; " + invalid.remedy());
        }
    }

    /** Returns the given node, or else the nodes of the host that have not left the ring. */
    private List<NodeId> nodes(Map<String, String> arguments) {
        if (arguments.containsKey("node")) {
            return List.of(new NodeId(arguments.get("node")));
        }
        var all = host.state().nodes();
        var present = all.stream().filter(node -> !node.mode().hasLeft()).toList();
        return (present.isEmpty() ? all : present)
                .stream().map(HostedNode::node).toList();
    }

    /** Returns one request for each node that the operation concerns, and at least one. */
    private List<Request> snapshotRequests(RequestForm form, Map<String, String> arguments) {
        var nodes = nodes(arguments);
        var requests = nodes.stream().map(node -> read(form, node, arguments)).toList();
        if (requests.get(0) instanceof TakeSnapshot) {
            return requests;
        } else if (requests.get(0) instanceof LoadSnapshot load && arguments.containsKey("directory")) {
            return List.of(
                    new LoadSnapshot(load.node(), load.scope(), Optional.of(Path.of(arguments.get("directory")))));
        }
        // A node has no automatic snapshot of a table without local data.
        var listed = HostSnapshots.of(host, nodes);
        var holders = requests.stream()
                .filter(each -> !listed.lacks(each.node(), arguments.getOrDefault("tag", "")))
                .toList();
        return holders.isEmpty() ? requests : holders;
    }

    private Request read(RequestForm form, NodeId node, Map<String, String> arguments) {
        var live = host.ring(ring.partitioner());
        var datacenters = live.lines().stream()
                .map(line -> line.endpoint().location().datacenter())
                .distinct()
                .sorted()
                .toList();
        // Without a live schema the host rejects the request anyway, and its reason is the more useful one.
        var keyspaces = live.from().isEmpty()
                ? List.of(arguments.getOrDefault("keyspace", ""))
                : live.keyspaces().stream().map(Keyspace::name).toList();
        var known = new FormValues(ring.partitioner(), datacenters, keyspaces);
        var values = new TreeMap<String, String>();
        for (var field : form.fields()) {
            var text = arguments.get(field.name());
            if (text != null) {
                values.put(field.name(), known.validate(field, text));
            } else if (field.isRequired()) {
                throw new MalformedText(
                        field.option() + " is missing", "use for example " + field.option() + " " + field.example());
            }
        }
        return known.read(form, node, values);
    }

    private void drain(HttpResponder response) throws IOException {
        var problems = String.join("; ", host.drain().problems());
        outcome(response, Outcomes.json(problems.isEmpty() ? "completed" : "failed", problems));
    }

    private void maintain(HttpResponder response, NodeId node, RingHost.MaintenanceTask chore) throws IOException {
        outcome(response, Outcomes.json(host.maintain(node, chore)));
    }

    private static void outcome(HttpResponder response, String json) throws IOException {
        response.sendJson(200, json + "\n");
    }

    /** Stops the host after all its nodes have left the ring. The process then leaves the cluster and exits. */
    private void stopIfCompleted(Operation.Outcome outcome) {
        if (outcome instanceof Operation.Completed) {
            host.stop();
        }
    }

    private void runAndStream(HttpResponder response, Request request) throws IOException {
        runAndStream(response, moved -> moved.request().equals(request), () -> host.operate(request), outcome -> {});
    }

    /**
     * Starts an operation and streams its steps as they happen, followed by the outcome.
     *
     * @param onOutcome runs when the operation ends, even if the client has disconnected
     */
    private void runAndStream(
            HttpResponder response,
            Predicate<Node.OperationProgressed> filter,
            Supplier<CompletableFuture<Operation.Outcome>> operation,
            Consumer<Operation.Outcome> onOutcome)
            throws IOException {
        response.startStream("application/x-ndjson");
        try (var watch = new HostEventSubscription(host.host())) {
            var outcome = operation.get();
            try {
                streamProgress(response, filter, watch, outcome);
            } finally {
                var unused = outcome.thenAccept(onOutcome);
            }
        }
    }

    private static void streamProgress(
            HttpResponder response,
            Predicate<Node.OperationProgressed> filter,
            HostEventSubscription watch,
            CompletableFuture<Operation.Outcome> outcome)
            throws IOException {
        boolean done = false;
        while (!done) {
            done = outcome.isDone();
            if (done) {
                watch.catchUp(); // so that no step before the outcome is lost
            }
            for (var event = watch.next(POLL_INTERVAL); event.isPresent(); event = watch.next(Duration.ZERO)) {
                if (isStep(event.get(), filter)) {
                    response.sendChunk(NodeEventJson.of(event.get()).orElseThrow() + "\n");
                }
            }
        }
        response.sendChunk(Outcomes.json(outcome.join()) + "\n");
    }

    private static boolean isStep(Node.Event event, Predicate<Node.OperationProgressed> filter) {
        return event instanceof Node.OperationProgressed moved
                && filter.test(moved)
                && moved.event() instanceof Operation.Step;
    }

    /** Parses the query string of a URL. The values of a repeated parameter are joined with commas. */
    private static Map<String, String> arguments(@Nullable String query) {
        var all = new TreeMap<String, String>();
        for (var pair : query == null ? new String[0] : query.split("&", -1)) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                all.merge(
                        pair.substring(0, equals),
                        URLDecoder.decode(pair.substring(equals + 1), StandardCharsets.UTF_8),
                        (first, next) -> first + "," + next);
            } else if (!pair.isEmpty()) {
                all.putIfAbsent(pair, "");
            }
        }
        return all;
    }
}
