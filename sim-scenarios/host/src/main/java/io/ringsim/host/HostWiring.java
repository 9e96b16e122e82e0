package io.ringsim.host;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.client.RequestListener;
import io.ringsim.cql.system.DescribeExecution;
import io.ringsim.data.TableId;
import io.ringsim.gossip.cluster.ClusterLayer;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.host.metrics.HostMetrics;
import io.ringsim.host.setting.Tuning;
import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.network.Network;
import io.ringsim.network.remote.HostNetwork;
import io.ringsim.node.ExposedState;
import io.ringsim.node.Launch;
import io.ringsim.node.Node;
import io.ringsim.node.Subsystems;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.BlockingIo;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Membership;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.StartupLog;
import io.ringsim.storage.Storage;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.sstable.SSTableWriter;
import io.ringsim.storage.table.TableStore;
import io.ringsim.streaming.SessionMessage;
import io.ringsim.streaming.Streamer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Creates the subsystems of a host's nodes. Thread-safe, because each node calls it from its own actor. */
final class HostWiring implements Subsystems {
    private final HostSettings settings;
    private final HostParts parts;
    private final ClusterLayer layer;
    private final HostLinks links;
    private final SortedMap<NodeId, ActorRef<LocalStore.Command>> stores = new ConcurrentSkipListMap<>();
    private final SortedMap<NodeId, LongSupplier> rateLimits = new ConcurrentSkipListMap<>();
    private final SortedMap<NodeId, StorageEngine> engines = new ConcurrentSkipListMap<>();
    private final SortedMap<NodeId, Integer> generations = new ConcurrentSkipListMap<>();
    private final SortedMap<NodeId, Supplier<Node.State>> states = new ConcurrentSkipListMap<>();
    private final SortedMap<NodeId, Launch> launches = new ConcurrentSkipListMap<>();
    private final Set<ActorRef<? super SessionMessage>> sessionWatchers = new CopyOnWriteArraySet<>();
    private final SortedMap<NodeId, Tuning> changedTunings = new ConcurrentSkipListMap<>();
    private final Network network;
    private final RingChangeLog changeLog;

    HostWiring(HostSettings settings, HostParts parts, ClusterLayer layer, HostLinks links) {
        this.settings = settings;
        this.parts = parts;
        this.layer = layer;
        this.links = links;
        this.changeLog = new RingChangeLog(settings);
        this.network = parts.network().apply(links.network());
    }

    @Override
    public Network network() {
        return network;
    }

    @Override
    public RequestListener requestListener() {
        return parts.requestListener();
    }

    @Override
    public boolean resumesJoinAfterRestart() {
        return false;
    }

    /** Begins the start-up log of a node that is about to be spawned. */
    void prepareLaunch(ActorSystem<?> system, NodeId node, List<Token> tokens, Launch.TokenOrigin origin) {
        changedTunings.remove(node);
        var transport = HostLinks.hasArtery(system)
                ? "receives through the host's Artery port, " + system.address().hostPort()
                : "in process; the host has no network port";
        launches.put(
                node,
                new Launch(
                        StartupLog.begin(node, Clock.of(system), parts.nodes()::onStartupStep),
                        Optional.of(settings.ring().cluster()),
                        tokens,
                        origin,
                        settings.joining().seed(),
                        settings.joining().bootstrap(),
                        transport,
                        "the cluster layer replaces gossip",
                        parts.gcInspector()));
    }

    /** Adds to the changes of a node's settings since its latest start, and returns the resulting settings. */
    Tuning changeTuning(NodeId node, Map<String, String> values) {
        var changed = changedTunings.getOrDefault(node, settings.tuning()).withChanges(values);
        changedTunings.put(node, changed);
        return changed;
    }

    /** Returns the log of a node's latest start. */
    StartupLog startupLog(NodeId node) {
        return requireNonNull(launches.get(node)).log();
    }

    @Override
    public Launch beginLaunch(ActorContext<?> node, NodeId self) {
        return requireNonNull(launches.get(self));
    }

    @Override
    public void expose(NodeId self, ExposedState state) {
        states.put(self, state);
        parts.nodes().expose(self, state);
    }

    @Override
    public void onMetadata(NodeId node, MetadataStep step, SavedMetadata state) {
        parts.nodes().onMetadata(node, step, state);
        state.committed().ifPresent(changeLog::onMetadata);
    }

    /** Logs changes of liveness. Connects to the hosts that have come up, so that an idle host measures their clocks too. */
    void onLiveness(SortedSet<NodeId> up) {
        changeLog.onLiveness(up).forEach(node -> links.remote().ifPresent(remote -> remote.connect(node)));
    }

    @Override
    public ActorRef<LocalStore.Command> spawnStore(ActorContext<?> node, NodeId self) {
        var store =
                node.spawn(parts.nodes().store(self, storageSetup(node.getSystem(), self), startupLog(self)), "store");
        stores.put(self, store);
        return store;
    }

    private Storage.Setup storageSetup(ActorSystem<?> system, NodeId self) {
        var blocking = system.dispatchers().lookup(BlockingIo.DISPATCHER);
        var disk = diskOf(self);
        var engine = settings.tuning().engine();
        return new Storage.Setup(
                disk.disk(),
                disk.nanos(),
                settings.ring().partitioner(),
                settings.ring().schema(),
                engine.withAutoSnapshot(new EngineSettings.AutoSnapshot(
                        engine.autoSnapshot().ttl(), settings.warnings().freeBytes())),
                new SSTableWriter.Options(blocking::execute, /* portable= */ false),
                schema -> DescribeExecution.script(schema, settings.ring().partitioner()),
                opened -> engines.put(self, opened));
    }

    private HostDisks.NodeDisk diskOf(NodeId node) {
        try {
            return parts.disks().of(node);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public ActorRef<Membership.Command> spawnMembership(ActorContext<?> node, Self self) {
        // A node that stops before its generation is on disk repeats that generation, and peers would ignore it.
        int generation =
                generations.merge(self.node(), self.record().generation(), (last, next) -> Math.max(last + 1, next));
        var member = layer.member(self.node(), self.location(), generation, self.schema());
        return node.spawn(parts.membership().apply(self.node(), member), "membership");
    }

    @Override
    public ActorRef<RangeStreamer.Command> spawnStreamer(
            ActorContext<?> node,
            Self self,
            ActorRef<LocalStore.Command> store,
            ActorRef<? super RangeStreamer.Event> watcher) {
        var setup = new Streamer.Setup(
                        self.node(),
                        settings.tuning().streaming(),
                        network,
                        store,
                        peer -> isRemote(peer, self.location()),
                        watcher)
                .withRequests(self.requests())
                .withRateLimit(gauge -> rateLimits.put(self.node(), gauge::rateLimit))
                .withMessages(message -> sessionWatchers.forEach(sessionWatcher -> sessionWatcher.tell(message)));
        // Only gossip needs to check ownership. With the metadata log, a barrier aligns the views of both ends, and the
        // operation plans again if another change finishes during the session.
        if (settings.tuning().operations().topologyProtocol() == TopologyProtocol.GOSSIP) {
            setup = setup.withOwned(new OwnedRanges(
                    self.node(),
                    () -> requireNonNull(states.get(self.node())).get().knowledge()));
        }
        return parts.nodes().streamer(node, links.channels().map(setup::with).orElse(setup));
    }

    /** Subscribes to the messages of all sessions. The sessions notify it directly, so they send nothing without a subscriber. */
    void watchSessions(ActorRef<? super SessionMessage> watcher) {
        sessionWatchers.add(watcher);
    }

    void unwatchSessions(ActorRef<?> watcher) {
        sessionWatchers.removeIf(watcher::equals);
    }

    private boolean isRemote(NodeId peer, Location local) {
        return layer.locationOf(peer)
                .filter(peerLocation -> !peerLocation.datacenter().equals(local.datacenter()))
                .isPresent();
    }

    /** Returns the store of a node, or empty if the node is not running. */
    Optional<ActorRef<LocalStore.Command>> storeOf(NodeId node) {
        return Optional.ofNullable(stores.get(node));
    }

    HostMetrics metrics(HostMetrics.Streams streams, SortedMap<NodeId, Integer> clients) {
        var metrics = new TreeMap<NodeId, HostMetrics.Store>();
        engines.forEach((node, engine) -> metrics.put(
                node, HostMetrics.Store.of(engine.metrics(), incompleteRanges(node), unrepairedTimes(node))));
        var limits = new TreeMap<NodeId, Long>();
        rateLimits.forEach((node, gauge) -> limits.put(node, gauge.getAsLong()));
        return new HostMetrics(
                metrics,
                streams.withRateLimits(limits),
                layer.downNodes(),
                clients,
                links.remote().map(HostNetwork::peers).orElseGet(List::of));
    }

    /** Returns {@link HostMetrics.Store#unrepaired} of a node, which is empty if the node is not running. */
    SortedMap<TableId, Duration> unrepairedTimes(NodeId node) {
        var times = new TreeMap<TableId, Duration>();
        forEachTable(
                node,
                (table, ranges) -> table.purgeBounds()
                        .unrepairedSinceSeconds(ranges)
                        .ifPresent(since -> times.put(
                                table.table().id().withoutIncarnation(),
                                Duration.ofSeconds(Math.max(0, table.nowSeconds() - since)))));
        return times;
    }

    private SortedMap<TableId, List<TokenRange>> incompleteRanges(NodeId node) {
        var incomplete = new TreeMap<TableId, List<TokenRange>>();
        forEachTable(
                node,
                (table, ranges) ->
                        incomplete.put(table.table().id(), table.availability().incompleteIn(ranges)));
        incomplete.values().removeIf(List::isEmpty);
        return incomplete;
    }

    /** Passes each replicated table of a running node to the action, with the node's ranges. */
    private void forEachTable(NodeId node, BiConsumer<TableStore, List<TokenRange>> action) {
        var engine = engines.get(node);
        var stateSupplier = states.get(node);
        if (engine == null || stateSupplier == null) {
            return;
        }
        var state = stateSupplier.get();
        for (var keyspace : state.keyspaces()) {
            var ranges = keyspace.replication().rangesOf(state.ring(), node);
            engine.tables().inKeyspace(keyspace.name()).forEach(table -> action.accept(table, ranges));
        }
    }

    /** Disconnects a node, then cuts the power of its disk. In this order, peers see silence instead of disk errors. */
    void crash(NodeId node) {
        detach(node);
        parts.disks().crash(node);
    }

    /** Detaches a stopped node from the network, which notifies its connected peers. */
    void detach(NodeId node) {
        rateLimits.remove(node);
        network.detach(node);
        stores.remove(node);
        engines.remove(node);
    }
}
