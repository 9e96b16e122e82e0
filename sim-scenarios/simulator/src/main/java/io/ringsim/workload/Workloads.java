package io.ringsim.workload;

import io.ringsim.data.TableId;
import io.ringsim.node.Node;
import io.ringsim.operation.Bootstrap;
import io.ringsim.process.MissingData;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.process.RunningNode;
import io.ringsim.process.RunningRing;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Connects clients to the nodes of a ring, as a driver does, and starts the workloads. Not thread-safe. */
public final class Workloads implements RingObserver {
    /**
     * The time after which the Java driver closes a silent connection: {@code advanced.heartbeat.interval} plus
     * {@code timeout}. It ignores DOWN events while a connection is open. [HeartbeatHandler; NodeStateManager]
     */
    private static final Duration HEARTBEAT_FAILURE = Duration.ofSeconds(30 + 5);

    private final RunningRing ring;

    /** Applies {@link Contact#withoutViewAge} to a contact, unless the checks tolerate out-of-date ring views. */
    private final UnaryOperator<Contact> viewAgeFilter;

    private final List<RunningWorkload> startedWorkloads = new ArrayList<>();
    private final RingViews views;
    private final Function<TableId, MissingData> missingData;
    private final CqlTransport cqlTransport;
    private final Map<NodeId, CqlClient> connections = new HashMap<>();

    /** The time at which the latest pause of each node began. */
    private final SortedMap<NodeId, Duration> pauseStarts = new TreeMap<>();

    public Workloads(
            RunningRing ring,
            RingViews views,
            UnaryOperator<Contact> viewAgeFilter,
            Function<TableId, MissingData> missingData) {
        this.missingData = missingData;
        this.viewAgeFilter = viewAgeFilter;
        this.ring = ring;
        this.views = views;
        this.cqlTransport = new CqlTransport(this, ring);
        ring.tapCommands(cqlTransport::tap);
        ring.listen(this);
    }

    /**
     * Chooses the keys of a workload, and returns its clients, which have yet to {@linkplain RunningWorkload#start start}.
     *
     * @param joiningTokens the tokens of nodes that will join, on which keys may also lie
     * @throws IllegalArgumentException if the ring lacks the workload's table, transport or datacenter
     */
    public RunningWorkload prepare(Workload workload, List<Token> joiningTokens) {
        var table = workload.table();
        if (!ring.design().hasRows(table)) {
            throw new IllegalArgumentException("a workload needs a table with rows, but " + table + " has none");
        }
        if (workload.transport() == Workload.Transport.CQL && !ring.deployment().servesCql()) {
            throw new IllegalArgumentException("only whole hosts have CQL servers; use membership akka-cluster");
        }
        var datacenter = workload.datacenter();
        if (datacenter.isPresent() && !hasNodeIn(datacenter.get()) && joiningTokens.isEmpty()) {
            throw new IllegalArgumentException("the workload's datacenter " + datacenter.get() + " has no node");
        }

        var tokens = new ArrayList<>(joiningTokens);
        ring.nodes().forEach(node -> tokens.addAll(node.tokens()));
        var random = ring.simulation().randomness().fork("clients of " + table + " " + startedWorkloads.size());
        var requests = TableRequests.of(workload, ring.design().partitioner(), tokens, random);
        return new RunningWorkload(ring, this, workload, requests, random);
    }

    private boolean hasNodeIn(String datacenter) {
        return ring.nodes().stream()
                .anyMatch(node -> node.location().datacenter().equals(datacenter));
    }

    /** Returns the data of a table that its replicas lack now, and that reads can therefore miss. */
    public MissingData missingData(TableId table) {
        return missingData.apply(table);
    }

    void onStarted(RunningWorkload clients) {
        startedWorkloads.add(clients);
    }

    /**
     * Returns the CQL connection to a running node, and opens a new one if there is none or it has closed. The connection
     * uses the native protocol if the node has a CQL server.
     */
    public CqlClient connectionTo(RunningNode node) {
        var connection = connections.get(node.id());
        if (connection == null || connection.isClosed()) {
            connection = node.cqlAddress()
                    .<CqlClient>map(address -> new CqlSocket(ring.system(), address))
                    .orElseGet(() -> new DirectCqlClient(ring, node));
            connections.put(node.id(), connection);
        }
        return connection;
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {}

    /** Disconnects the clients from a node as soon as it stops, or once it has been paused for too long. */
    @Override
    public void onProcessChanged(Duration now, NodeInspector node) {
        if (!node.isRunning()) {
            disconnect(node.id());
            var connection = connections.remove(node.id());
            if (connection != null) {
                // This is a simplification: after a power loss, a real driver would notice only at its next heartbeat.
                connection.close("the node has stopped");
            }
        } else if (node.isPaused()) {
            pauseStarts.put(node.id(), now);
            ring.simulation().events().schedule(HEARTBEAT_FAILURE.toNanos(), () -> {
                if (missesHeartbeats(node)) {
                    disconnect(node.id());
                }
            });
        }
    }

    /** Returns the running members that clients can use as coordinators. */
    List<Contact> contacts(Workload workload) {
        var serving = ring.nodes().stream().filter(RunningNode::isServing).toList();
        var members = new TreeSet<>(views.latestRing().nodes());
        serving.forEach(node -> members.add(node.id()));
        for (var operation : ring.operations()) {
            if (willBeResumed(operation)) {
                members.add(operation.node());
            }
        }
        var memberList = List.copyOf(members);
        return serving.stream()
                .filter(RunningNode::acceptsClients)
                .map(node -> viewAgeFilter.apply(contact(node, workload, memberList)))
                .toList();
    }

    /**
     * Returns whether the operation is a failed bootstrap. A resumed bootstrap keeps its streamed data and, as in
     * Cassandra, misses the writes made meanwhile by coordinators that did not know the node.
     */
    private static boolean willBeResumed(TrackedOperation operation) {
        return operation.hasRequestType(Bootstrap.class)
                && operation.hasBegun()
                && operation.isDone()
                && !operation.isCompleted();
    }

    private Contact contact(RunningNode node, Workload workload, List<NodeId> members) {
        return new Contact(
                node.id(),
                node.location().datacenter(),
                workload.transport() == Workload.Transport.CQL ? cqlTransport.getOrSpawnGateway(node) : node.process(),
                views.viewOf(node.id()),
                views.replicationOn(node.id(), workload.table().keyspace()),
                views.changesSeenBy(node.id()),
                members,
                node.clockAhead(),
                !missesHeartbeats(node));
    }

    /** Returns whether clients have closed their connections to a paused node. */
    public boolean missesHeartbeats(NodeInspector node) {
        if (!node.isPaused()) {
            return false;
        }
        var pauseLength = ring.now().minus(pauseStarts.getOrDefault(node.id(), ring.now()));
        return pauseLength.compareTo(HEARTBEAT_FAILURE) >= 0;
    }

    private void disconnect(NodeId node) {
        startedWorkloads.forEach(clients -> clients.tell(new Clients.Disconnected(node)));
    }
}
