package io.ringsim.sim;

import io.ringsim.check.DataLocation;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.TableId;
import io.ringsim.node.Node;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Rebuild;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NaiveReplicas;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.workload.Clients;
import io.ringsim.workload.Contact;
import io.ringsim.workload.History;
import io.ringsim.workload.NodeTimelines;
import io.ringsim.workload.NodeTimelines.Role;
import io.ringsim.workload.TableRequests;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Manages the workloads of a simulated ring. It notifies their clients when a replica may legitimately lose
 * acknowledged writes, either because of its settings or because Cassandra behaves the same way.
 */
final class Workloads {
    /**
     * The time after which the Java driver closes a silent connection: {@code advanced.heartbeat.interval} plus
     * {@code timeout}. It ignores DOWN events while a connection is open. [HeartbeatHandler; NodeStateManager]
     */
    private static final Duration HEARTBEAT_FAILURE = Duration.ofSeconds(30 + 5);

    private final SimulatedRing ring;
    private final RingSettings settings;
    private final Consumer<Guardian.Command> guardian;
    private final List<RingClients> running = new ArrayList<>();
    private final RingViewHistory views;
    private final NodeTimelines timelines = new NodeTimelines();
    /** The nodes that have lost data of their own, and not merely missed writes. */
    private final NavigableSet<NodeId> damaged = new TreeSet<>();

    private final SortedMap<NodeId, Duration> lastPaused = new TreeMap<>();
    private String lastRebuild = "";

    Workloads(SimulatedRing ring, RingSettings settings, Consumer<Guardian.Command> guardian) {
        this.ring = ring;
        this.settings = settings;
        this.guardian = guardian;
        this.views = new RingViewHistory(ring.design().ring());
    }

    /**
     * Starts the clients of a workload.
     *
     * @param joining the tokens of nodes that will join, on which keys may also lie
     * @param history fetches the history from the clients
     * @throws IllegalArgumentException if the table is not a row table
     */
    RingClients start(Workload workload, List<Token> joining, Function<RingClients, History> history) {
        var table = workload.table();
        if (!ring.design().hasRows(table)) {
            throw new IllegalArgumentException("a workload needs a table with rows, but " + table + " has none");
        }
        if (workload.transport() == Workload.Transport.CQL && !ring.hasHosts()) {
            throw new IllegalArgumentException("only whole hosts have CQL servers; use membership akka-cluster");
        }
        workload.datacenter().ifPresent(home -> {
            if (ring.nodes().stream()
                            .noneMatch(node -> node.location().datacenter().equals(home))
                    && joining.isEmpty()) {
                throw new IllegalArgumentException("the workload's datacenter " + home + " has no node");
            }
        });
        var replication = ring.design().keyspaces().stream()
                .filter(keyspace -> keyspace.name().equals(table.keyspace()))
                .map(Keyspace::replication)
                .findFirst()
                .orElseThrow();
        var tokens = new ArrayList<>(joining);
        ring.nodes().forEach(node -> tokens.addAll(node.tokens()));
        var name = "clients of " + table + " " + running.size();
        var random = ring.simulation().randomness().fork(name);
        var requests = TableRequests.of(workload, replication, ring.design().partitioner(), tokens, random);
        var clients = new RingClients(ring, workload, requests, timelines, views, history);
        if (running.isEmpty()) {
            ring.nodes().stream().filter(SimulatedNode::isRunning).forEach(this::subscribe);
        }
        guardian.accept(new Guardian.SpawnClients(
                watcher -> new Clients.Setup(
                        workload,
                        replication,
                        ring.design().ring(),
                        requests,
                        () -> contacts(workload.transport()),
                        settings.operations().isTopologyLogged(),
                        views::loggedSince,
                        (replica, key, since) -> value(clients, replica, key, since),
                        key -> agreed(clients, key),
                        clients::onRequest,
                        random,
                        ring.simulation().now().minus(ring.now()),
                        watcher),
                event -> clients.onEvent(located(clients, event)),
                clients::started));
        ring.runUntil(clients::isStarted, Duration.ofNanos(1));
        running.add(clients);
        return clients;
    }

    /** Returns the keys that the clients of all workloads use in the given tables. */
    List<Key> keys(Predicate<TableId> tables) {
        return running.stream()
                .filter(clients -> tables.test(clients.table().table()))
                .flatMap(this::keysOf)
                .toList();
    }

    Optional<RingClients> first() {
        return running.stream().findFirst();
    }

    TokenRing latestMembers() {
        return views.latest();
    }

    private Stream<Key> keysOf(RingClients clients) {
        return Stream.concat(
                clients.table().keys().stream(),
                Clients.sideKeys(clients.workload(), ring.design().partitioner()).stream());
    }

    /** Adds the location of its key to an anomaly. Other events are returned unchanged. */
    private Object located(RingClients clients, Object event) {
        if (!(event instanceof Clients.AnomalyDetected detected)) {
            return event;
        }
        var anomaly = detected.anomaly();
        var table = clients.table();
        var key = keysOf(clients)
                .filter(any -> Clients.name(any).equals(anomaly.key()))
                .findFirst()
                .orElseThrow();
        var replicas = table.replication().replicas(views.latest(), key.token());
        var location = DataLocation.of(table.table(), key, views.latest(), replicas);
        for (var replica : replicas) {
            location = location.sentBy(ring.streams().sources(table.table().keyspace(), key.token(), replica), replica);
        }
        return new Clients.AnomalyDetected(clients.locate(anomaly, location));
    }

    /**
     * Returns the merged data of a key if every quorum read is certain to find it: a quorum of the replicas has it. A
     * replica that has lost data must be among them, because it updates its counter shard from its own copy.
     */
    private Optional<Partition> agreed(RingClients clients, Key key) {
        var replicas = NaiveReplicas.of(clients.table().replication(), views.latest(), key.token());
        if (!replicas.stream()
                .map(ring::node)
                .allMatch(node -> node.isRunning() && Role.of(node.mode()) == Role.SERVING)) {
            return Optional.empty();
        }
        var held = replicas.stream()
                .flatMap(replica ->
                        ring.node(replica).disk().read(clients.table().table(), key).stream())
                .toList();
        if (held.isEmpty() || held.size() < replicas.size()) {
            return Optional.empty();
        }
        var table = ring.design().rowMetadata().stream()
                .filter(any -> any.id().equals(clients.table().table()))
                .findFirst()
                .orElseThrow();
        var merged =
                held.stream().reduce((one, other) -> one.merge(other, table)).orElseThrow();
        var newest = ReplicaComparison.liveData(ring, merged);
        var behind = IntStream.range(0, replicas.size())
                .filter(i -> !ReplicaComparison.liveData(ring, held.get(i)).equals(newest))
                .mapToObj(replicas::get)
                .toList();
        return 2 * behind.size() < replicas.size() && behind.stream().noneMatch(damaged::contains)
                ? Optional.of(merged)
                : Optional.empty();
    }

    private OptionalLong value(RingClients clients, NodeId replica, int key, Duration since) {
        boolean mayHaveDropped = ring.operations().stream()
                .anyMatch(operation -> operation.is(Cleanup.class)
                        && operation.isBegun()
                        && operation.node().equals(replica)
                        && operation.ended().orElseGet(ring::now).compareTo(since) >= 0);
        var table = clients.table();
        mayHaveDropped |= ring.node(replica)
                .discards()
                .discardedSince(
                        since, table.table().keyspace(), table.keys().get(key).token());
        if (mayHaveDropped || !clients.wasResponsiveSince(replica, since)) {
            return OptionalLong.empty();
        }
        long now = ring.simulation().clock().instant().getEpochSecond();
        return ((RowsNodeDisk) ring.node(replica).disk())
                .read(table.values(key)).stream()
                        .mapToLong(partition -> table.number(partition, now))
                        .findFirst();
    }

    /** Called when a node's process starts. */
    void started(SimulatedNode node) {
        if (!running.isEmpty()) {
            timelines.stopped(ring.now(), node.id());
            subscribe(node);
        }
    }

    private void subscribe(SimulatedNode node) {
        var process = node.process();
        guardian.accept(new Guardian.Subscribe(process, state -> {
            if (node.isRunning() && node.process().equals(process)) {
                timelines.record(ring.now(), state);
            }
            views.recordLogged(ring.now(), state);
            var before = views.latest();
            if (Role.of(state.mode()) == Role.SERVING
                    && views.record(state.node(), state.knowledge().view())) {
                running.forEach(clients -> clients.ringChangeSeen(state.node(), ring.now()));
                var after = views.latest();
                if (!after.equals(before)) {
                    tolerate(losses -> losses.ofRingChange(
                            before, after, settings.operations().consistentRangeMovement()));
                }
            }
        }));
    }

    /** Returns the running members that clients can use as coordinators. */
    private List<Contact> contacts(Workload.Transport transport) {
        var serving = ring.nodes().stream()
                .filter(node -> node.isRunning() && Role.of(node.mode()) == Role.SERVING)
                .toList();
        var members = new TreeSet<>(views.latest().nodes());
        serving.forEach(node -> members.add(node.id()));
        ring.operations().stream().filter(Workloads::willBeResumed).forEach(join -> members.add(join.node()));
        var all = List.copyOf(members);
        return serving.stream()
                .filter(SimulatedNode::acceptsClients)
                .map(node -> contact(node, transport, all))
                .toList();
    }

    /**
     * Returns whether the operation is a failed bootstrap. A resumed bootstrap keeps its streamed data and, as in
     * Cassandra, misses the writes made meanwhile by coordinators that did not know the node.
     */
    private static boolean willBeResumed(RunningOperation operation) {
        return operation.is(Bootstrap.class) && operation.isBegun() && operation.isDone() && !operation.hasCompleted();
    }

    private Contact contact(SimulatedNode node, Workload.Transport transport, List<NodeId> members) {
        var known = views.of(node.id());
        // Replicas correct a coordinator whose ring comes from the metadata log, so its view never excuses a response.
        boolean mayBeStale = !settings.operations().isTopologyLogged();
        return new Contact(
                node.id(),
                node.location().datacenter(),
                transport == Workload.Transport.CQL ? ring.cqlTransport().to(node) : node.process(),
                known.view(),
                mayBeStale ? known.changes() : 0,
                mayBeStale ? members : List.of(),
                node.clockAhead(),
                !missesHeartbeats(node));
    }

    /** Called when a node's process ends, for any reason. */
    void stopped(NodeId node) {
        wasUnresponsive(node, ring.now());
        timelines.stopped(ring.now(), node);
        disconnect(node);
    }

    /** Called when a node's process is paused. */
    void paused(SimulatedNode node) {
        lastPaused.put(node.id(), ring.now());
        if (!running.isEmpty()) {
            ring.simulation().events().schedule(HEARTBEAT_FAILURE.toNanos(), () -> {
                if (missesHeartbeats(node)) {
                    disconnect(node.id());
                }
            });
        }
    }

    private boolean missesHeartbeats(SimulatedNode node) {
        return node.isPaused()
                && ring.now()
                                .minus(lastPaused.getOrDefault(node.id(), ring.now()))
                                .compareTo(HEARTBEAT_FAILURE)
                        >= 0;
    }

    private void disconnect(NodeId node) {
        running.forEach(clients -> clients.actor().tell(new Clients.Disconnected(node)));
    }

    /** Records that the node was unresponsive from the given time until now. */
    void wasUnresponsive(NodeId node, Duration since) {
        running.forEach(clients -> clients.recordUnresponsive(node, since, ring.now()));
        if (since.compareTo(ring.now()) < 0 && ring.node(node).disk() instanceof RowsNodeDisk disk) {
            disk.faultHistory().add(DiskFaultHistory.Cause.PAUSED, ring.now().minus(since), Duration.ZERO);
        }
    }

    /**
     * Tolerates the loss of recent writes under periodic commit log sync. A periodic fsync is late by at most half a
     * period, unless a disk fault or a pause holds it up.
     */
    void crashed(NodeId node) {

        if (settings.engine().sync() instanceof SyncMode.Periodic periodic
                && ring.node(node).disk() instanceof RowsNodeDisk disk) {
            var period = periodic.period();
            var unsafe = ring.now().minus(disk.faultHistory().oldestUnsynced(period.plus(period.dividedBy(2))));
            var reason = node + " crashed, and it fsyncs its commit log only every " + period.toMillis() + " ms";
            damaged.add(node);
            ring.recordLoss(node, unsafe, false);
            running.forEach(clients -> clients.recordUnsynced(node, unsafe, ring.now()));
            tolerate(losses -> Optional.of(losses.ofUnsyncedWrites(node, unsafe, reason)));
        }
    }

    /** Tolerates the loss of the writes that a node had on the disk that it has lost. */
    void diskLost(NodeId node) {
        damaged.add(node);
        tolerate(losses -> Optional.of(losses.ofEmptyReplica(node, views.latest(), node + " lost its disk")));
    }

    /** Tolerates the gaps that a rebuilding node inherits from its sources, once it streams. */
    void onProgress(Node.OperationProgressed progress) {
        if (progress.request() instanceof Rebuild
                && progress.event() instanceof Operation.Streaming streaming
                && streaming.event() instanceof RangeStreamer.Prepared prepared
                && !prepared.plan().equals(lastRebuild)) {
            lastRebuild = prepared.plan();
            var reason = "rebuild " + progress.node() + " copies each range from only one replica";
            tolerate(losses -> Optional.of(losses.ofEmptyReplica(progress.node(), views.latest(), reason)));
        }
    }

    private void tolerate(Function<PossibleLosses, Optional<Clients.TolerateLoss>> loss) {
        for (var clients : running) {
            loss.apply(new PossibleLosses(
                            ring, clients.table().replication(), keysOf(clients).toList()))
                    .ifPresent(clients::tolerate);
        }
    }
}
