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
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    /** The client of a trace. A simulated ring has no IP addresses. */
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
    private static final int RACKS = 3;

    private final RunningRing ring;
    private final TimestampGenerator timestamps;
    private NodeId coordinator;
    private String currentKeyspace = "";

    /** Empty, or a clause that says that the scenario's size-only tables are left out. */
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
        var start = ScenarioRing.of(scenario.requireRing(), seed);
        return new SimulatedTarget(
                RunningRing.start(
                        withRows(start.design()),
                        start.settings(),
                        SimulationSettings.defaults().seed(seed),
                        start.layout(scenario),
                        UnaryOperator.identity(),
                        empty -> {}),
                start.design().tables().isEmpty()
                        ? ""
                        : "; size-only tables are left out because they have no rows, so start with CREATE TABLE");
    }

    private static RingDesign withRows(RingDesign design) {
        if (design.hasRows()) {
            return design;
        }
        var keyspace = new Keyspace(
                PLACEHOLDER_TABLE.keyspace(),
                ReplicationStrategy.of(
                        "SimpleStrategy", new TreeMap<>(Collections.singletonMap("replication_factor", "1"))));
        return new RingDesign(
                design.partitioner(),
                design.members(),
                Stream.concat(
                                design.keyspaces().stream()
                                        .filter(existing -> !existing.name().equals(keyspace.name())),
                                Stream.of(keyspace))
                        .toList(),
                List.of(),
                List.of(new RingDesign.RowTable(PLACEHOLDER_TABLE, 1, 1)));
    }

    @Override
    public String banner() {
        return "A simulated ring of " + ring.nodes().size() + " nodes, seed " + ring.seed() + omittedTablesNote;
    }

    @Override
    public String promptContext() {
        return currentKeyspace + (currentKeyspace.isEmpty() ? "" : " ") + coordinator + " " + now();
    }

    private String now() {
        return Units.formatDuration(Duration.ofMillis(ring.now().toMillis()));
    }

    @Override
    public List<String> commands() {
        return COMMANDS;
    }

    @Override
    public NavigableSet<String> names() {
        var names = new TreeSet<String>();
        ring.nodes().forEach(node -> names.add(node.id().value()));
        return names;
    }

    @Override
    public Reply execute(String text, Settings settings) throws CommandException {
        try {
            var preparer = new StatementPreparer(CLUSTER_INFO, coordinatorState());
            var statement = preparer.prepare(text, Optional.of(currentKeyspace).filter(name -> !name.isEmpty()));
            var trace = settings.isTraced() ? Optional.of(startTrace(text)) : Optional.<RequestTrace>empty();
            var firstStep = statement.execute(executionOptions(settings));
            var response = run(trace.isPresent() ? firstStep.traced(trace.get()) : firstStep);
            if (response.message() instanceof SetKeyspace use) {
                currentKeyspace = use.keyspace;
            }
            return reply(response, trace.map(this::finishTrace));
        } catch (CqlError refused) {
            throw new CommandException(refused.response().message, refused);
        } catch (SyntaxError invalid) {
            throw new CommandException(String.valueOf(invalid.getMessage()), invalid);
        }
    }

    /** Returns the options of a statement that has no bound values and is not paged. */
    private ExecutionOptions executionOptions(Settings settings) {
        return new ExecutionOptions(
                List.of(),
                ConsistencyCodes.codeOf(ConsistencyLevel.valueOf(settings.level())),
                ConsistencyCodes.codeOf(ConsistencyLevel.valueOf(settings.serial())),
                Integer.MAX_VALUE,
                Optional.empty(),
                Optional.empty(),
                timestamps,
                Optional.empty());
    }

    private RequestTrace startTrace(String text) {
        var trace = new RequestTrace(
                timestamps.timeUuid().toString(), coordinator, ring.simulation().clock());
        trace.step("Parsing " + CqlSecrets.masked(text));
        trace.step("Preparing statement");
        return trace;
    }

    /** Completes the trace, including the events of replicas that responded after the statement had returned. */
    private Trace finishTrace(RequestTrace trace) {
        var request = trace.ended(CLIENT, "Execute CQL3 query", List.of());
        ring.runFor(LATE_RESPONSE_WAIT);
        var events = trace.steps().stream()
                .map(step -> new Trace.Event(
                        step.activity(),
                        step.thread(),
                        instant(step.micros()),
                        step.node().value(),
                        step.elapsed()))
                .toList();
        return new Trace(
                request.session(),
                request.request(),
                request.client(),
                coordinator.value(),
                instant(request.started()),
                request.duration(),
                events);
    }

    private static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    private static Reply reply(CqlResponse response, Optional<Trace> trace) {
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

    private CqlResponse run(StatementStep firstStep) throws CommandException {
        var step = firstStep;
        while (step instanceof StatementStep.Ask<?> ask) {
            step = next(ask);
        }
        return ((StatementStep.Done) step).response();
    }

    private <O> StatementStep next(StatementStep.Ask<O> ask) throws CommandException {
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

    private Node.State coordinatorState() throws CommandException {
        return awaitReply(coordinatorNode().ask(Node.State.class, replyTo -> new Node.GetState(replyTo.narrow())));
    }

    @Override
    public Optional<String> command(String line) throws CommandException {
        var words = List.of(line.split("\\s+"));
        var arguments = words.subList(1, words.size());
        try {
            return switch (words.get(0).toUpperCase(Locale.ROOT)) {
                case "ADVANCE" -> {
                    ring.runFor(Units.time(String.join(" ", arguments)));
                    yield Optional.of("Virtual time is " + now());
                }
                case "CRASH" -> applyToNodes(arguments, "is down", RunningNode::isRunning, RunningNode::crash);
                case "RESTART" ->
                    applyToNodes(arguments, "is running", node -> !node.isRunning(), RunningNode::restart);
                case "PARTITION" -> Optional.of(partition(arguments));
                case "HEAL" -> {
                    ring.network().heal();
                    yield Optional.of("All partitions are healed");
                }
                case "FLUSH" -> Optional.of(flush(arguments));
                case "BOOTSTRAP" -> Optional.of(bootstrap(arguments));
                case "ASK" -> {
                    coordinator = nodes(arguments).get(0).id();
                    yield Optional.of(coordinator + " is now the coordinator");
                }
                case "NODES" -> Optional.of(describeLiveness());
                case "REPLICAS" -> Optional.of(replicas(String.join(" ", arguments)));
                default -> Optional.empty();
            };
        } catch (MalformedTextException invalid) {
            throw new CommandException(String.valueOf(invalid.getMessage()) + "; use for example ADVANCE 10s", invalid);
        }
    }

    private List<RunningNode> nodes(List<String> names) throws CommandException {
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
        var ids = nodes(names).stream().map(RunningNode::id).toList();
        ring.network().partition(LinkSet.around(ids));
        return String.join(" ", names) + " | all other nodes; failure detection takes a few seconds";
    }

    private String flush(List<String> names) throws CommandException {
        var nodes = names.isEmpty()
                ? ring.members().stream()
                        .map(ring::node)
                        .filter(RunningNode::isRunning)
                        .toList()
                : nodes(names);
        for (var node : nodes) {
            if (!node.isRunning()) {
                throw new CommandException(node.id() + " is not running; RESTART it first");
            }
            await(node.operate(new FlushMemtables(node.id())), node.id() + " did not flush");
        }
        return nodes.stream().map(node -> node.id().value()).collect(Collectors.joining(" ", "Flushed ", ""));
    }

    private String bootstrap(List<String> arguments) throws CommandException {
        if (arguments.size() != 1 && arguments.size() != 3) {
            throw new CommandException("use BOOTSTRAP NAME, or BOOTSTRAP NAME DATACENTER RACK");
        }
        var node = findOrAddNode(arguments);
        await(node.bootstrap(), node.id() + " did not join");
        boolean isVisible = ring.runUntil(node::isUp, TIMEOUT) && awaitNormalEverywhere(node);
        return node.id() + " has joined" + (isVisible ? "" : ", but some running nodes cannot see it")
                + "; virtual time is " + now();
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

    /** Adds a node, or returns the one whose earlier bootstrap did not complete. */
    private RunningNode findOrAddNode(List<String> arguments) throws CommandException {
        var name = arguments.get(0);
        if (names().contains(name) && !ring.members().contains(name)) {
            var node = ring.node(name);
            if (!node.isRunning()) {
                node.restart();
            }
            return node;
        }
        try {
            var id = new NodeId(name);
            var location = arguments.size() == 1
                    ? new Location("dc1", "r" + (ring.nodes().size() % RACKS + 1))
                    : new Location(arguments.get(1), arguments.get(2));
            var allocator = TokenAllocation.defaultOf(Profile.RINGSIM);
            int count = ring.design().members().get(0).tokens().size();
            ring.newTokens().setOrigin(id, Launch.TokenOrigin.ALLOCATED);
            return ring.add(
                    id, location, ring.newTokens().allocate(allocator, id, location, count, List.of(), any -> false));
        } catch (IllegalArgumentException invalid) {
            throw new CommandException(String.valueOf(invalid.getMessage()), invalid);
        }
    }

    private boolean isNormalEverywhere(RunningNode node) {
        return ring.nodeStates().stream()
                .filter(state -> ring.members().contains(state.node().value()))
                .allMatch(state -> state.knowledge().view().ring().nodes().contains(node.id()));
    }

    private void await(TrackedOperation operation, String failure) throws CommandException {
        ring.runUntil(operation::isDone, OPERATION_TIMEOUT);
        if (!operation.isCompleted()) {
            throw new CommandException(failure + ": "
                    + operation.outcome().map(Operation.Outcome::reason).orElse("it is still running; use ADVANCE"));
        }
    }

    private Optional<String> applyToNodes(
            List<String> names, String resultingState, Predicate<RunningNode> needsChange, Consumer<RunningNode> change)
            throws CommandException {
        nodes(names).stream().filter(needsChange).forEach(change);
        return Optional.of(
                names.stream().map(name -> name + " " + resultingState).collect(Collectors.joining(", ")));
    }

    private String describeLiveness() throws CommandException {
        var knowledge = coordinatorState().knowledge();
        var lines = new StringJoiner("\n");
        for (var member : knowledge.view().members()) {
            boolean isUp = member.node().equals(coordinator) || knowledge.up().contains(member.node());
            lines.add(member.node() + (isUp ? " up" : " down"));
        }
        return lines.toString();
    }

    private String replicas(String key) throws CommandException {
        var state = coordinatorState();
        var keyspace = state.schema()
                .keyspace(currentKeyspace)
                .orElseThrow(() -> new CommandException("select a keyspace first with USE"))
                .keyspace();
        var tokens = state.knowledge().view().ring();
        var text = key.replaceAll("^'|'$", "");
        var token = tokens.partitioner().token(text.getBytes(StandardCharsets.UTF_8));
        return keyspace.replication().replicas(tokens, token).stream()
                .map(NodeId::value)
                .collect(Collectors.joining(" ", "", ", token " + token));
    }

    @Override
    public void close() {
        ring.close();
    }
}
