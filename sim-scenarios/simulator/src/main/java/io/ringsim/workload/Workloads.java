package io.ringsim.workload;

import io.ringsim.check.client.Anomaly;
import io.ringsim.check.DataLocator;
import io.ringsim.check.ReplicaComparison;
import io.ringsim.check.exemption.PossibleLosses;
import io.ringsim.data.Amounts;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.deployment.Guardian;
import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RingOperation;
import io.ringsim.deployment.RunningRing;
import io.ringsim.hardware.DiskFaultHistory;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.node.Node;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Rebuild;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NaiveReplicas;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.setup.RingSettings;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.workload.NodeTimelines.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Manages the workloads of a simulated ring. It notifies their clients when a replica may legitimately lose
 * acknowledged writes, either because of its settings or because Cassandra behaves the same way.
 */
public final class Workloads {
    /**
     * The time after which the Java driver closes a silent connection: {@code advanced.heartbeat.interval} plus
     * {@code timeout}. It ignores DOWN events while a connection is open. [HeartbeatHandler; NodeStateManager]
     */
    private static final Duration HEARTBEAT_FAILURE = Duration.ofSeconds(30 + 5);

    private final RunningRing ring;
    private final RingSettings settings;
    private final Consumer<Guardian.Command> guardian;
    private final List<RunningWorkload> running = new ArrayList<>();
    private final RingViewHistory views;
    private final NodeTimelines timelines = new NodeTimelines();

    private final SortedMap<NodeId, Duration> lastPaused = new TreeMap<>();
    private String lastRebuild = "";

    public Workloads(RunningRing ring, RingSettings settings, Consumer<Guardian.Command> guardian) {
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
    public RunningWorkload start(Workload workload, List<Token> joining, Function<RunningWorkload, History> history) {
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
        var clients = new RunningWorkload(ring, workload, requests, timelines, views, history);
        if (running.isEmpty()) {
            ring.nodes().stream().filter(RingNode::isRunning).forEach(this::subscribe);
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
                        clients::send,
                        since -> ring.nodes().stream().allMatch(node -> node.hadRightClockSince(since)),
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
    public List<Key> keys(Predicate<TableId> tables) {
        return running.stream()
                .flatMap(clients -> keysOf(clients).filter(key -> tables.test(tableOf(clients, key))))
                .toList();
    }

    public List<TableId> tables() {
        return running.stream()
                .flatMap(clients -> keysOf(clients).map(key -> tableOf(clients, key)))
                .distinct()
                .toList();
    }

    public Optional<RunningWorkload> first() {
        return running.stream().findFirst();
    }

    public TokenRing latestMembers() {
        return views.latest();
    }

    private TableId tableOf(RunningWorkload clients, Key key) {
        return Clients.tableOf(key, clients.workload(), ring.design().partitioner());
    }

    private Stream<Key> keysOf(RunningWorkload clients) {
        return Stream.concat(
                clients.table().keys().stream(),
                Clients.sideKeys(clients.workload(), ring.design().partitioner()).stream());
    }

    /** Adds the location of its key to an anomaly. Other events are returned unchanged. */
    private Object located(RunningWorkload clients, Object event) {
        if (!(event instanceof Clients.AnomalyDetected detected)) {
            return event;
        }
        var anomaly = detected.anomaly();
        var table = clients.table();
        var key = keysOf(clients)
                .filter(any -> Clients.name(any).equals(anomaly.key()))
                .findFirst()
                .orElseThrow();
        var locator = new DataLocator(ring, views.latest(), table.replication(), tableOf(clients, key));
        var location = locator.of(key);
        for (var replica : location.replicas()) {
            // The message already says which replicas the coordinator did not reach.
            if (anomaly.missed().stream().noneMatch(write -> locator.isDueFromCoordinator(write, replica))) {
                location = location.sentBy(
                        ring.streams().sources(table.table().keyspace(), key.token(), replica), replica);
            }
        }
        return new Clients.AnomalyDetected(new Anomaly(
                anomaly.violation().at(location),
                anomaly.at(),
                anomaly.key(),
                anomaly.toleranceReason(),
                anomaly.missed()));
    }

    /**
     * Returns the merged data of a key if every quorum read is certain to find it: a quorum of the replicas has it.
     */
    private Optional<Partition> agreed(RunningWorkload clients, Key key) {
        var replicas = NaiveReplicas.of(clients.table().replication(), views.latest(), key.token());
        if (!replicas.stream()
                .map(ring::node)
                .allMatch(node -> node.isRunning() && Role.of(node.mode()) == Role.SERVING)) {
            return Optional.empty();
        }
        var held = replicas.stream()
                .flatMap(replica -> copy(clients, replica, key).stream())
                .toList();
        if (held.isEmpty() || held.size() < replicas.size()) {
            return Optional.empty();
        }
        var table = metadata(clients, replicas.get(0), key).orElseThrow();

        var merged =
                held.stream().reduce((one, other) -> one.merge(other, table)).orElseThrow();
        var newest = ReplicaComparison.liveData(ring, merged);
        long behind = held.stream()
                .filter(copy -> !ReplicaComparison.liveData(ring, copy).equals(newest))
                .count();
        return 2 * behind < replicas.size() ? Optional.of(merged) : Optional.empty();
    }

    /** Returns the key's table as a running node knows it. */
    private Optional<TableMetadata> metadata(RunningWorkload clients, NodeId node, Key key) {
        return ring.peek(ring.node(node))
                .flatMap(state -> state.schema().table(tableOf(clients, key)))
                .map(table -> table.metadata());
    }

    /** Returns the data that a running node has for a key; empty if it cannot be inspected. */
    private Optional<Partition> copy(RunningWorkload clients, NodeId node, Key key) {
        return metadata(clients, node, key)
                .flatMap(table -> ring.node(node).disk().read(table.id(), key));
    }

    /** Returns whether the key's other replicas are a quorum in other processes, and each has everything that a node has. */
    private boolean isOnAllOthers(RunningWorkload clients, NodeId node, Partition own) {
        var table = metadata(clients, node, own.key()).orElseThrow();
        var others = new ArrayList<>(NaiveReplicas.of(
                clients.table().replication(), views.latest(), own.key().token()));
        others.remove(node);
        var datacenter = ring.node(node).location().datacenter();
        long near = others.stream()
                .filter(other -> ring.node(other).location().datacenter().equals(datacenter))
                .count();
        return others.size() > 1
                && near != 1
                && others.stream()
                        .allMatch(other -> !ring.node(node).sharingProcess().contains(ring.node(other))
                                && copy(clients, other, own.key())
                                        .filter(held -> held.merge(own, table).equals(held.merge(held, table)))
                                        .isPresent());
    }

    private OptionalLong value(RunningWorkload clients, NodeId replica, int key, Duration since) {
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
    public void started(RingNode node) {
        if (!running.isEmpty()) {
            timelines.stopped(ring.now(), node.id());
            subscribe(node);
        }
    }

    private void subscribe(RingNode node) {
        var process = node.process();
        guardian.accept(new Guardian.Subscribe(process, state -> {
            if (node.isRunning() && node.process().equals(process)) {
                timelines.record(ring.now(), state);
            }
            views.recordLogged(ring.now(), state);
            var before = views.latest();
            if (Role.of(state.mode()) == Role.SERVING
                    && views.record(ring.now(), state.node(), state.knowledge().view())) {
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
                .filter(RingNode::acceptsClients)
                .map(node -> contact(node, transport, all))
                .toList();
    }

    /**
     * Returns whether the operation is a failed bootstrap. A resumed bootstrap keeps its streamed data and, as in
     * Cassandra, misses the writes made meanwhile by coordinators that did not know the node.
     */
    private static boolean willBeResumed(RingOperation operation) {
        return operation.is(Bootstrap.class) && operation.isBegun() && operation.isDone() && !operation.hasCompleted();
    }

    private Contact contact(RingNode node, Workload.Transport transport, List<NodeId> members) {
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
    public void stopped(NodeId node) {
        wasUnresponsive(node, ring.now());
        timelines.stopped(ring.now(), node);
        disconnect(node);
    }

    /** Called when a node's process is paused. */
    public void paused(RingNode node) {
        lastPaused.put(node.id(), ring.now());
        if (!running.isEmpty()) {
            ring.simulation().events().schedule(HEARTBEAT_FAILURE.toNanos(), () -> {
                if (missesHeartbeats(node)) {
                    disconnect(node.id());
                }
            });
        }
    }

    private boolean missesHeartbeats(RingNode node) {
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
    public void wasUnresponsive(NodeId node, Duration since) {
        running.forEach(clients -> clients.recordUnresponsive(node, since, ring.now()));
        if (since.compareTo(ring.now()) < 0 && ring.node(node).disk() instanceof RowsNodeDisk disk) {
            disk.faultHistory().add(DiskFaultHistory.Cause.PAUSED, ring.now().minus(since), Duration.ZERO);
        }
    }

    /**
     * Tolerates the loss of recent writes under periodic commit log sync. A periodic fsync is late by at most half a
     * period, unless a disk fault or a pause holds it up. Call this while the node still runs.
     */
    public void crashed(NodeId node) {

        if (settings.engine().sync() instanceof SyncMode.Periodic periodic
                && ring.node(node).disk() instanceof RowsNodeDisk disk) {
            var period = periodic.period();
            var unsafe = ring.now().minus(disk.faultHistory().oldestUnsynced(period.plus(period.dividedBy(2))));
            var reason = node + " crashed, and it fsyncs its commit log only every " + Amounts.duration(period);
            ring.recordLoss(node, unsafe, false);
            for (var clients : running) {
                var copies = new TreeMap<Key, Partition>();
                keysOf(clients).forEach(key -> copy(clients, node, key).ifPresent(held -> copies.put(key, held)));
                clients.recordPowerLoss(node, unsafe, copies);
                keysOf(clients)
                        .collect(Collectors.partitioningBy(
                                key -> copies.containsKey(key) && isOnAllOthers(clients, node, copies.get(key))))
                        .forEach((isSafe, keys) ->
                                clients.tolerate(losses(clients).ofUnsyncedWrites(node, keys, isSafe, unsafe, reason)));
            }
        }
    }

    /** Tolerates the loss of the writes that a node had on the disk that it has lost. */
    public void diskLost(NodeId node) {
        tolerate(losses -> Optional.of(
                losses.ofEmptyReplica(node, views.latest(), losses.streamsFromQuorums(), node + " lost its disk")));
    }

    /** Tolerates the data that a change reports as missing, and the gaps that a rebuild copies into ranges that were empty. */
    public void onProgress(Node.OperationProgressed progress) {
        if (progress.event() instanceof Operation.Step step) {
            for (var missing : step.missing()) {
                running.stream()
                        .filter(clients -> clients.table().table().keyspace().equals(missing.keyspace()))
                        .forEach(clients -> clients.recordMissing(losses(clients)
                                .ofMissingData(
                                        missing,
                                        views.latest(),
                                        progress.request().dead())));
            }
        }
        if (progress.request() instanceof Rebuild
                && progress.event() instanceof Operation.Streaming streaming
                && streaming.event() instanceof RangeStreamer.Prepared prepared
                && !prepared.plan().equals(lastRebuild)
                && ring.operations().stream().anyMatch(gain -> gain.isBegun() && gain.has(Effect.SKIPS_STREAMING))) {
            lastRebuild = prepared.plan();
            var reason = "rebuild " + progress.node() + " copies each range from only one replica";
            tolerate(losses -> Optional.of(losses.ofEmptyReplica(progress.node(), views.latest(), false, reason)));
        }
    }

    private void tolerate(Function<PossibleLosses, Optional<Clients.TolerateLoss>> loss) {
        for (var clients : running) {
            loss.apply(losses(clients)).ifPresent(clients::tolerate);
        }
    }

    private PossibleLosses losses(RunningWorkload clients) {
        return new PossibleLosses(
                ring, clients.table().replication(), keysOf(clients).toList());
    }
}
