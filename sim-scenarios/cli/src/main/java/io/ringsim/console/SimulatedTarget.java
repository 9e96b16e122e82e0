package io.ringsim.console;

import com.datastax.oss.driver.api.core.detach.AttachmentPoint;
import com.datastax.oss.driver.internal.core.type.DataTypeHelper;
import com.datastax.oss.protocol.internal.response.result.Rows;
import com.datastax.oss.protocol.internal.response.result.SetKeyspace;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.RequestTrace;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.CqlResponse;
import io.ringsim.cql.server.StatementPreparer;
import io.ringsim.cql.server.TimestampGenerator;
import io.ringsim.cql.statement.ConsistencyCodes;
import io.ringsim.cql.statement.ExecutionOptions;
import io.ringsim.cql.statement.StatementStep;
import io.ringsim.cql.syntax.CqlSecrets;
import io.ringsim.cql.syntax.SyntaxError;
import io.ringsim.cql.system.CqlClusterInfo;
import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Units;
import io.ringsim.network.simulated.LinkSet;
import io.ringsim.node.Launch;
import io.ringsim.node.Node;
import io.ringsim.operation.FlushMemtables;
import io.ringsim.operation.Operation;
import io.ringsim.process.PendingRequest;
import io.ringsim.process.RunningNode;
import io.ringsim.process.RunningRing;
import io.ringsim.process.StartOptions;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioRing;
import io.ringsim.setup.RingDesign;
import io.ringsim.setup.TokenAllocation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Target} backed by a simulated ring. Virtual time advances only while a statement or a command
 * executes.
 */
public final class SimulatedTarget implements Target {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration OPERATION_TIMEOUT = Duration.ofHours(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    /** The virtual time to wait for late replica responses before a trace is printed. */
    private static final Duration LATE_RESPONSE_WAIT = Duration.ofSeconds(1);

    /** The name that a trace shows instead of the client's address, because a simulated ring has no IP addresses. */
    private static final String CLIENT = "shell";

    private static final CqlClusterInfo CLUSTER_INFO = new CqlClusterInfo("RingSim", node -> Optional.empty());

    /** A placeholder table, because a ring that stores rows needs at least one table. */
    private static final TableId PLACEHOLDER_TABLE = new TableId("ringsim", "nothing");

    private static final List<String> COMMANDS = List.of(
            "ADVANCE 10s                 advances virtual time",
            "CRASH n2, RESTART n2        crashes a node; restarts it",
            "PARTITION n1 n2, HEAL       partitions these nodes from all others; heals the partition",
            "FLUSH, FLUSH n2             flushes the memtables of all running members; of these nodes",
            "BOOTSTRAP n6 [DC RACK]      adds a node, and waits until it has joined",
            "ASK n2                      uses this node as the coordinator",
            "NODES                       shows which nodes the coordinator sees as up or down",
            "REPLICAS KEY                shows the replicas of a key in the current keyspace");

    /** The number of racks over which nodes without a location are spread. */
    private static final int RACK_COUNT = 3;

    private final RunningRing ring;
    private final TimestampGenerator timestamps;
    private NodeId coordinator;
    /** The keyspace that USE has selected, or an empty string if there is none. */
    private String currentKeyspace = "";

    /**
     * The end of the banner, which says that the scenario's size-only tables are left out. Such a table models only an
     * amount of data, and has no rows to query. The note is empty if the scenario has no such table.
     */
    private final String omittedTablesNote;

    private SimulatedTarget(RunningRing ring, String omittedTablesNote) {
        this.omittedTablesNote = omittedTablesNote;
        this.ring = ring;
        var simulation = ring.simulation();
        this.timestamps = new TimestampGenerator(
                simulation.clock(), simulation.randomness().fork("console"));
        this.coordinator = ring.nodes().iterator().next().id();
    }

    /** Starts the initial ring of a scenario. The scenario's timeline is not executed. */
    public static SimulatedTarget of(Scenario scenario, long seed) {
        var initialRing = ScenarioRing.of(scenario.requireRing(), seed);
        var ring = RunningRing.start(
                withRows(initialRing.design()),
                initialRing.settings(),
                SimulationSettings.defaults().seed(seed),
                StartOptions.of(initialRing.hostLayout(scenario)),
                any -> {});
        String omittedTablesNote = initialRing.design().tables().isEmpty()
                ? ""
                : "; size-only tables are left out because they have no rows, so start with CREATE TABLE";
        return new SimulatedTarget(ring, omittedTablesNote);
    }

    /** Returns a design that stores rows. If it has only size-only tables, the placeholder table replaces them. */
    private static RingDesign withRows(RingDesign design) {
        if (design.hasRows()) {
            return design;
        }
        var keyspace = new Keyspace(
                PLACEHOLDER_TABLE.keyspace(),
                ReplicationStrategy.of(
                        "SimpleStrategy", new TreeMap<>(Collections.singletonMap("replication_factor", "1"))));
        var keyspaces = new ArrayList<>(design.keyspaces());
        keyspaces.removeIf(existing -> existing.name().equals(keyspace.name()));
        keyspaces.add(keyspace);
        return new RingDesign(
                design.partitioner(),
                design.members(),
                List.copyOf(keyspaces),
                List.of(),
                List.of(new RingDesign.RowTable(PLACEHOLDER_TABLE, /* rows= */ 1, /* rowBytes= */ 1)));
    }

    @Override
    public String banner() {
        return "A simulated ring of " + Amounts.count(ring.nodes().size(), "node") + ", seed " + ring.seed()
                + omittedTablesNote;
    }

    @Override
    public String promptContext() {
        return currentKeyspace + (currentKeyspace.isEmpty() ? "" : " ") + coordinator + " " + formatVirtualTime();
    }

    private String formatVirtualTime() {
        return Units.formatDuration(Duration.ofMillis(ring.now().toMillis()));
    }

    @Override
    public List<String> commandHelp() {
        return COMMANDS;
    }

    @Override
    public NavigableSet<String> completionNames() {
        var names = new TreeSet<String>();
        ring.nodes().forEach(node -> names.add(node.id().value()));
        return names;
    }

    @Override
    public Reply execute(String text, Settings settings) throws CommandException {
        try {
            var preparer = new StatementPreparer(CLUSTER_INFO, fetchCoordinatorState());
            var statement = preparer.prepare(text, Optional.of(currentKeyspace).filter(name -> !name.isEmpty()));
            var trace = settings.isTraced() ? Optional.of(startTrace(text)) : Optional.<RequestTrace>empty();
            var firstStep = statement.execute(executionOptions(settings));
            var response = run(trace.isPresent() ? firstStep.withTracing(trace.get()) : firstStep);
            if (response.message() instanceof SetKeyspace use) {
                currentKeyspace = use.keyspace;
            }
            return toReply(response, trace.map(this::finishTrace));
        } catch (CqlError error) {
            throw new CommandException(error.response().message, error);
        } catch (SyntaxError invalid) {
            throw new CommandException(String.valueOf(invalid.getMessage()), invalid);
        }
    }

    /** Returns the options of a statement that has no bound values and is not paged. */
    private ExecutionOptions executionOptions(Settings settings) {
        return new ExecutionOptions(
                /* values= */ List.of(),
                ConsistencyCodes.codeOf(ConsistencyLevel.valueOf(settings.level())),
                ConsistencyCodes.codeOf(ConsistencyLevel.valueOf(settings.serial())),
                /* pageSize= */ Integer.MAX_VALUE,
                /* pagingState= */ Optional.empty(),
                /* timestamp= */ Optional.empty(),
                timestamps,
                /* login= */ Optional.empty(),
                ring.settings().requests().tombstoneFailureThreshold());
    }

    private RequestTrace startTrace(String text) {
        var trace = new RequestTrace(
                timestamps.timeUuid().toString(), coordinator, ring.simulation().clock());
        trace.step("Parsing " + CqlSecrets.mask(text));
        trace.step("Preparing statement");
        return trace;
    }

    /** Completes the trace, including the events of replicas that responded after the statement had returned. */
    private Trace finishTrace(RequestTrace trace) {
        var request = trace.finish(CLIENT, "Execute CQL3 query", List.of());
        ring.runFor(LATE_RESPONSE_WAIT);
        var events = trace.steps().stream()
                .map(step -> new Trace.Event(
                        step.activity(),
                        step.thread(),
                        toInstant(step.micros()),
                        step.node().value(),
                        step.elapsed()))
                .toList();
        return new Trace(
                request.session(),
                request.request(),
                request.client(),
                coordinator.value(),
                toInstant(request.started()),
                request.duration(),
                events);
    }

    private static Instant toInstant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    private static Reply toReply(CqlResponse response, Optional<Trace> trace) {
        if (!(response.message() instanceof Rows rows)) {
            return new Reply(List.of(), Collections.emptyIterator(), response.warnings(), trace);
        }
        var columns = rows.getMetadata().columnSpecs.stream()
                .map(spec -> new Column(spec.name, DataTypeHelper.fromProtocolSpec(spec.type, AttachmentPoint.NONE)))
                .toList();
        Iterator<List<@Nullable ByteBuffer>> cells =
                new ArrayList<List<@Nullable ByteBuffer>>(rows.getData()).iterator();
        return new Reply(columns, cells, response.warnings(), trace);
    }

    /** Sends each request of a statement to the coordinator, until the statement has a response. */
    private CqlResponse run(StatementStep firstStep) throws CommandException {
        var step = firstStep;
        while (step instanceof StatementStep.Ask<?> ask) {
            step = runStep(ask);
        }
        return ((StatementStep.Done) step).response();
    }

    private <O> StatementStep runStep(StatementStep.Ask<O> ask) throws CommandException {
        var request =
                coordinatorNode().ask(ask.replyType(), replyTo -> ask.request().apply(replyTo.narrow()));
        return ask.resume(awaitReply(request));
    }

    private <T> T awaitReply(PendingRequest<T> request) throws CommandException {
        ring.runUntil(request::isDone, TIMEOUT);
        return request.outcome().orElseThrow(() -> new CommandException(coordinator + " did not respond"));
    }

    private RunningNode coordinatorNode() throws CommandException {
        var node = ring.node(coordinator);
        if (!node.isRunning()) {
            throw new CommandException(coordinator + " is not running; RESTART it, or ASK another node");
        }
        return node;
    }

    /** Asks the coordinator for its state, and runs the ring until the reply arrives. */
    private Node.State fetchCoordinatorState() throws CommandException {
        return awaitReply(coordinatorNode().ask(Node.State.class, replyTo -> new Node.GetState(replyTo.narrow())));
    }

    @Override
    public Optional<String> runCommand(String line) throws CommandException {
        var words = List.of(line.split("\\s+"));
        var arguments = words.subList(1, words.size());
        try {
            return switch (words.get(0).toUpperCase(Locale.ROOT)) {
                case "ADVANCE" -> Optional.of(advance(String.join(" ", arguments)));
                case "CRASH" ->
                    Optional.of(applyToNodes(arguments, "is down", RunningNode::isRunning, RunningNode::crash));
                case "RESTART" ->
                    Optional.of(applyToNodes(arguments, "is running", node -> !node.isRunning(), RunningNode::restart));
                case "PARTITION" -> Optional.of(partition(arguments));
                case "HEAL" -> Optional.of(heal());
                case "FLUSH" -> Optional.of(flush(arguments));
                case "BOOTSTRAP" -> Optional.of(bootstrap(arguments));
                case "ASK" -> Optional.of(changeCoordinator(arguments));
                case "NODES" -> Optional.of(describeLiveness());
                case "REPLICAS" -> Optional.of(describeReplicas(String.join(" ", arguments)));
                default -> Optional.empty();
            };
        } catch (MalformedTextException invalid) {
            throw new CommandException(String.valueOf(invalid.getMessage()) + "; use for example ADVANCE 10s", invalid);
        }
    }

    private String advance(String time) {
        ring.runFor(Units.time(time));
        return "Virtual time is " + formatVirtualTime();
    }

    private String heal() {
        ring.network().heal();
        return "All partitions are healed";
    }

    private String changeCoordinator(List<String> names) throws CommandException {
        coordinator = findNodes(names).get(0).id();
        return coordinator + " is now the coordinator";
    }

    private List<RunningNode> findNodes(List<String> names) throws CommandException {
        if (names.isEmpty()) {
            throw new CommandException("specify a node, such as " + coordinator);
        }
        try {
            return names.stream().map(ring::node).toList();
        } catch (IllegalArgumentException unknown) {
            throw new CommandException(String.valueOf(unknown.getMessage()), unknown);
        }
    }

    private String partition(List<String> names) throws CommandException {
        var ids = findNodes(names).stream().map(RunningNode::id).toList();
        ring.network().partition(LinkSet.around(ids));
        return String.join(" ", names) + " | all other nodes; failure detection takes a few seconds";
    }

    private String flush(List<String> names) throws CommandException {
        var nodes = names.isEmpty() ? runningMembers() : findNodes(names);
        for (var node : nodes) {
            if (!node.isRunning()) {
                throw new CommandException(node.id() + " is not running; RESTART it first");
            }
            awaitCompletion(node.operate(new FlushMemtables(node.id())), node.id() + " did not flush");
        }
        return nodes.stream().map(node -> node.id().value()).collect(Collectors.joining(" ", "Flushed ", ""));
    }

    private List<RunningNode> runningMembers() {
        return ring.members().stream()
                .map(ring::node)
                .filter(RunningNode::isRunning)
                .toList();
    }

    private String bootstrap(List<String> arguments) throws CommandException {
        if (arguments.size() != 1 && arguments.size() != 3) {
            throw new CommandException("use BOOTSTRAP NAME, or BOOTSTRAP NAME DATACENTER RACK");
        }
        var node = addOrRestartNode(arguments);
        awaitCompletion(node.bootstrap(), node.id() + " did not join");
        boolean isVisible = ring.runUntil(node::isUp, TIMEOUT) && awaitNormalEverywhere(node);
        return node.id() + " has joined" + (isVisible ? "" : ", but some running nodes cannot see it")
                + "; virtual time is " + formatVirtualTime();
    }

    /** Runs the ring until all running members have the node in their ring. Returns false on a timeout. */
    private boolean awaitNormalEverywhere(RunningNode node) {
        for (var elapsed = Duration.ZERO; !isNormalEverywhere(node); elapsed = elapsed.plus(POLL_INTERVAL)) {
            ring.runFor(POLL_INTERVAL);
            if (elapsed.compareTo(TIMEOUT) >= 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * Adds the node that the arguments of BOOTSTRAP describe, and allocates its tokens. If the node exists because an
     * earlier bootstrap did not complete, returns that node instead, and restarts it if it is not running.
     */
    private RunningNode addOrRestartNode(List<String> arguments) throws CommandException {
        var name = arguments.get(0);
        boolean nodeExists = completionNames().contains(name);
        if (nodeExists && !ring.members().contains(name)) {
            var node = ring.node(name);
            if (!node.isRunning()) {
                node.restart();
            }
            return node;
        }
        try {
            var id = new NodeId(name);
            var location = arguments.size() == 1
                    ? new Location("dc1", "r" + (ring.nodes().size() % RACK_COUNT + 1))
                    : new Location(arguments.get(1), arguments.get(2));
            var allocator = TokenAllocation.defaultOf(Profile.RINGSIM);
            int tokenCount = ring.design().members().get(0).tokens().size();
            ring.newTokens().setOrigin(id, Launch.TokenOrigin.ALLOCATED);
            var tokens = ring.newTokens().allocate(allocator, id, location, tokenCount, List.of(), any -> false);
            return ring.add(id, location, tokens);
        } catch (IllegalArgumentException invalid) {
            throw new CommandException(String.valueOf(invalid.getMessage()), invalid);
        }
    }

    private boolean isNormalEverywhere(RunningNode node) {
        return ring.nodeStates().stream()
                .filter(state -> ring.members().contains(state.node().value()))
                .allMatch(state -> state.knowledge().view().ring().nodes().contains(node.id()));
    }

    private void awaitCompletion(TrackedOperation operation, String failureMessage) throws CommandException {
        ring.runUntil(operation::isDone, OPERATION_TIMEOUT);
        if (!operation.isCompleted()) {
            throw new CommandException(failureMessage + ": "
                    + operation.outcome().map(Operation.Outcome::reason).orElse("it is still running; use ADVANCE"));
        }
    }

    /** Changes each named node that needs the change, and returns a message with the resulting state of all of them. */
    private String applyToNodes(
            List<String> names, String resultingState, Predicate<RunningNode> needsChange, Consumer<RunningNode> change)
            throws CommandException {
        for (var node : findNodes(names)) {
            if (needsChange.test(node)) {
                change.accept(node);
            }
        }
        return names.stream().map(name -> name + " " + resultingState).collect(Collectors.joining(", "));
    }

    private String describeLiveness() throws CommandException {
        var knowledge = fetchCoordinatorState().knowledge();
        var lines = new StringJoiner("\n");
        for (var member : knowledge.view().members()) {
            boolean isUp = member.node().equals(coordinator) || knowledge.up().contains(member.node());
            lines.add(member.node() + (isUp ? " up" : " down"));
        }
        return lines.toString();
    }

    private String describeReplicas(String key) throws CommandException {
        var state = fetchCoordinatorState();
        var keyspace = state.schema()
                .keyspace(currentKeyspace)
                .orElseThrow(() -> new CommandException("select a keyspace first with USE"))
                .keyspace();
        var tokenRing = state.knowledge().view().ring();
        var unquotedKey = key.replaceAll("^'|'$", "");
        var token = tokenRing.partitioner().token(unquotedKey.getBytes(StandardCharsets.UTF_8));
        return keyspace.replication().replicas(tokenRing, token).stream()
                .map(NodeId::value)
                .collect(Collectors.joining(" ", "", ", token " + token));
    }

    @Override
    public void close() {
        ring.close();
    }
}
