package io.ringsim.process;

import static io.ringsim.process.NodeWork.entryBytes;
import static java.util.Objects.requireNonNull;

import io.ringsim.coordinator.HintSettings;
import io.ringsim.coordinator.ReadRouting;
import io.ringsim.data.TableId;
import io.ringsim.hardware.NodeDisks;
import io.ringsim.hardware.NodeResource;
import io.ringsim.network.simulated.CutLinks;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.NodeSet;
import io.ringsim.ring.RingView;
import io.ringsim.runtime.EventQueue;
import io.ringsim.schema.Schema;
import io.ringsim.setup.RingDesign;
import io.ringsim.setup.RingSettings;
import io.ringsim.setup.Shortcut;
import io.ringsim.setup.TableTraffic;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ObjDoubleConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the {@link TableTraffic} of size-only tables to the nodes. An update routes the traffic, advances
 * hints, table growth and compaction, and sets the background load of each CPU, disk and network interface.
 *
 * <p>Updates come once per virtual second, and less often the longer the ring is in a {@link SteadyState}. The load then
 * stays as it is, until a rate changes by 1 %, a stream session starts or ends, or the steady state ends.
 *
 * <p>These details are simplified:
 *
 * <ul>
 *   <li>The traffic avoids a stopped node within a second. With the dynamic snitch, reads avoid a node whose disk
 *       exceeds the median time for a read by more than the badness threshold.
 *   <li>CPUs draw a part of their arrivals from one common sequence, because a request reaches its replicas together.
 *       Arrivals at disks and network interfaces are independent between nodes.
 *   <li>Writes share the fsyncs of {@code batch} sync, but do not shorten the window of {@code group}.
 *   <li>Each additional SSTable of a read costs another disk read, and a quarter of the CPU time of a request.
 * </ul>
 */
public final class BackgroundTraffic implements NetworkObserver {
    private static final long SECOND = 1_000_000_000;

    /** The size of a read request or an acknowledgement, and the overhead of a message or log entry with a row. */
    public static final int HEADER_BYTES = 100;

    private static final int SECONDS_PER_FLUSH = 10;

    /**
     * Backlogs and hints change the load without an event. The time between two updates is therefore at most this fraction
     * of the steady state before it.
     */
    private static final int UPDATES_PER_STEADY_STATE = 50;

    private static final long SECONDS_PER_UPDATE_MAX = 300;

    /** The inputs of the routing. */
    private record Topology(
            RingView view,
            Schema schema,
            List<NodeId> serving,
            SortedSet<NodeId> respondingNodes,
            List<NodeId> slowNodes,
            int linkChanges) {}

    /**
     * The compaction of one node, in bytes per second.
     *
     * @param holdSeconds the seconds for which that rate holds at least, unless the load changes
     */
    private record CompactionRate(double limit, double rate, double holdSeconds) {
        static final CompactionRate NONE = new CompactionRate(0, 0, 0);

        /** The relative difference from which a rate counts as changed. */
        private static final double RATE_TOLERANCE = 0.1;

        /** Returns the compaction of the next update. A rate that has just changed may be that of a backlog's last bytes. */
        CompactionRate next(double nextLimit, double nextRate, double backlog) {
            boolean hasChanged = Math.abs(nextRate - rate) > RATE_TOLERANCE * nextRate;
            boolean isDraining = backlog > 0 && nextLimit > 0;
            double drainSeconds = isDraining ? backlog / nextLimit : Double.MAX_VALUE;
            return new CompactionRate(nextLimit, nextRate, hasChanged ? 0 : drainSeconds);
        }
    }

    private final RunningRing ring;
    private final RingSettings settings;
    private final long arrivalSeed;
    private final List<RingDesign.Table> tables;
    private final Map<NodeId, Node.State> states = new HashMap<>();
    private final Map<TableId, TrafficShares> shares = new HashMap<>();
    private final Map<TableId, Map<NodeId, CompactionBacklog>> backlogs = new HashMap<>();
    private final Map<TableId, TableWrites> writes = new LinkedHashMap<>();

    /** The number of hints on each coordinator. */
    private final Map<NodeId, Double> pendingHints = new TreeMap<>();

    private boolean isDeliveringHints;
    private Optional<Topology> routedTopology = Optional.empty();
    private Optional<FilledDisk> failure = Optional.empty();
    private double commonRate;
    private double requestRate;

    /** The number of changes of the partitions and of the DOWN marks. */
    private int linkChanges;

    private final Map<NodeId, Set<NodeId>> markedDown = new HashMap<>();
    private final Map<TableId, TrafficRouter> routers = new HashMap<>();
    private final List<Runnable> observers = new ArrayList<>();

    /** The share of its writes that each overloaded node sheds. */
    private Map<NodeId, Double> shedShares = new TreeMap<>();

    /** The share of its {@link TrafficShares.Share#spareReads} that each node receives. */
    private Map<NodeId, Double> retryShares = new TreeMap<>();

    /** The time for which all queues stay about as long as at the last update. */
    private double stableSeconds;

    /** The second from which writes are only load; see {@link #freezeData}. */
    private long frozenAt = Long.MAX_VALUE;

    /** The compaction of each node at the last update. */
    private final Map<NodeId, CompactionRate> compactionRates = new HashMap<>();

    /** The seconds for which the traffic has been applied. They end in the future, within a second of an update. */
    private long seconds;

    private long skippedSecondsMax = SECONDS_PER_UPDATE_MAX;

    private long startedAt;
    private Duration updatedAt = Duration.ZERO;
    private EventQueue.@Nullable Event nextUpdate;

    /** The seconds after which the next update is due. */
    private long nextUpdateSecond;

    private boolean isStopped;

    /**
     * The nodes that were slow at the last update. The snitch thus reacts after at least a second, so that the peak of a
     * slow disk does not depend on the instant between two updates at which a fault begins.
     */
    private List<NodeId> lastSlowNodes = List.of();

    BackgroundTraffic(RunningRing ring) {
        this.ring = ring;
        this.settings = ring.settings();
        this.arrivalSeed =
                ring.simulation().randomness().fork("shared arrivals").nextLong();
        this.tables = ring.design().tables().stream()
                .filter(table -> !table.traffic().isIdle())
                .toList();
        this.isStopped = tables.isEmpty();
        tables.forEach(table -> writes.put(table.id(), new TableWrites(ring, table)));
    }

    public boolean isActive() {
        return !isStopped;
    }

    /** Returns the first disk that background writes filled, or empty if all of them fitted. */
    public Optional<FilledDisk> failure() {
        return failure;
    }

    /** Returns the requests per second that clients send to all tables. */
    public double requestRate() {
        return requestRate;
    }

    /** Registers a task that runs after each update of the load, and when the traffic stops. */
    public void observe(Runnable observer) {
        observers.add(observer);
    }

    /** Returns the router of a table with traffic; empty until a member has served. */
    public Optional<TrafficRouter> routerOf(TableId table) {
        return Optional.ofNullable(routers.get(table));
    }

    /** Returns the members of a node's own view that it marks DOWN, as an unmodifiable set. */
    public Set<NodeId> markedDownBy(NodeId node) {
        return markedDown.getOrDefault(node, Collections.emptySet());
    }

    /** Returns the mean number of SSTables that a read of a table visits on a node. */
    public double sstablesPerRead(TableId table, NodeId node) {
        var backlog = backlogs.getOrDefault(table, Collections.emptyMap()).get(node);
        return backlog == null ? 1 : backlog.sstablesPerRead();
    }

    /** Returns whether the queue of a resource is growing or draining. */
    public boolean hasChangingQueue() {
        return Double.isFinite(stableSeconds);
    }

    /** Keeps the load, but lets no later write, hint or expiry change the data on the disks. */
    public void freezeData() {
        flush();
        frozenAt = seconds;
    }

    /** Returns the flushed bytes that the node has yet to rewrite. The value stays when the traffic stops. */
    long compactionBacklog(NodeId node) {
        return Math.round(tables.stream()
                .flatMap(table -> Stream.ofNullable(backlogs.getOrDefault(table.id(), Collections.emptyMap())
                        .get(node)))
                .mapToDouble(CompactionBacklog::flushedBytes)
                .sum());
    }

    /** Returns the bytes per second that the node rewrites because of background writes. */
    double compactionRate(NodeId node) {
        return isStopped ? 0 : compactionOf(node).rate();
    }

    private CompactionRate compactionOf(NodeId node) {
        return compactionRates.getOrDefault(node, CompactionRate.NONE);
    }

    /** Returns the hints that the node stores. */
    long pendingHints(NodeId node) {
        return Math.round(pendingHints.getOrDefault(node, 0.0));
    }

    public boolean isDeliveringHints() {
        return isDeliveringHints && isActive() && seconds <= frozenAt;
    }

    /** Returns a number that grows when the traffic may have changed which replicas lack writes. */
    public long version() {
        return writes.values().stream().mapToLong(TableWrites::version).sum();
    }

    /** Returns whether a node has ever been unreachable for background writes, or unable to store them. */
    public boolean hasMissedWrites(NodeId node) {
        return writes.values().stream().anyMatch(table -> table.hasMissed(node));
    }

    /**
     * Returns the background writes that a node lacks in some ranges of a keyspace: one element for each affected table.
     *
     * @param includesHinted whether those count that hints will still bring
     */
    public List<SizedData> missedBy(NodeId node, String keyspace, Coverage ranges, boolean includesHinted) {
        return tables.stream()
                .filter(table -> table.id().keyspace().equals(keyspace))
                .map(table -> writesOf(table).missedBy(node, ranges, includesHinted))
                .filter(data -> !data.isEmpty())
                .toList();
    }

    private TableWrites writesOf(RingDesign.Table table) {
        return requireNonNull(writes.get(table.id()));
    }

    private TrafficShares sharesOf(RingDesign.Table table) {
        return requireNonNull(shares.get(table.id()));
    }

    /** Puts all writes so far on the disks. */
    void flush() {
        if (isActive() && routedTopology.isPresent() && seconds <= frozenAt) {
            catchUp();
            for (var table : tables) {
                writesOf(table).flush(sharesOf(table), node -> onDiskFull(node, table));
                writesOf(table).expire(seconds);
            }
        }
    }

    private void onDiskFull(NodeId node, RingDesign.Table table) {
        failure = failure.or(() -> Optional.of(new FilledDisk(node, table.id(), ring.now())));
    }

    void start() {
        if (isActive()) {
            ring.network().observe(this);
            ring.disks().sized().setFlush(this::flush);
            startedAt = now() + 1;
            scheduleUpdate(0);
        }
    }

    /** Ends the traffic of all tables, so that an overloaded ring can recover for the final checks. */
    public void stop() {
        if (isActive()) {
            catchUp();
            flush();
            writes.values().forEach(TableWrites::onRoutingChanged);
            isStopped = true;
            requestRate = 0;
            ring.nodes().forEach(node -> applyLoad(node, new NodeWork(ring, node)));
            observers.forEach(Runnable::run);
        }
    }

    /** Keeps the time between two updates at or below a limit, but not below 1 s. */
    public void limitPeriod(Duration limit) {
        skippedSecondsMax = Math.min(skippedSecondsMax, Math.max(0, limit.toSeconds() - 1));
    }

    void onState(Node.State state) {
        states.put(state.node(), state);
        var knowledge = state.knowledge();
        var down = new TreeSet<>(NodeSet.of(knowledge.up())
                .absentMembers(knowledge.view().ring())
                .toList());
        down.remove(state.node());
        if (!down.equals(markedDownBy(state.node()))) {
            markedDown.put(state.node(), Collections.unmodifiableSet(down));
            linkChanges++;
        }
    }

    @Override
    public void partitioned(CutLinks partition) {
        linkChanges++;
    }

    @Override
    public void healed(CutLinks partition) {
        linkChanges++;
    }

    /** Applies the traffic of the coming second, and sets the load that it causes. */
    private void update() {
        if (isStopped) {
            return;
        }

        catchUp();
        if (stageEnds(seconds - 1).anyMatch(end -> end <= seconds)) {
            ring.steadyState().end();
        }
        seconds++;
        updatedAt = ring.now();
        requestRate = tables.stream()
                .mapToDouble(table -> table.traffic().reads().at(elapsed())
                        + table.traffic().writes().at(elapsed()))
                .sum();

        var topology = topology();
        if (!topology.equals(routedTopology) || !hasCurrentShares(elapsed())) {
            flush();
            writes.values().forEach(TableWrites::onRoutingChanged);
            topology.ifPresent(this::route);
        }
        routedTopology = topology;

        var work = advance(1);
        work.forEach(this::applyLoad);

        topology.ifPresent(current -> lastSlowNodes = slowNodes(current.serving()));
        readQueues();
        estimateRetries(work);
        scheduleUpdate(seconds + secondsToSkip());
        observers.forEach(Runnable::run);
    }

    private void readQueues() {
        var shedding = new TreeMap<NodeId, Double>();
        stableSeconds = Double.POSITIVE_INFINITY;
        for (var node : ring.nodes()) {
            for (var resource : NodeResource.values()) {
                var delay = node.delay(resource);
                stableSeconds = Math.min(stableSeconds, delay.stableSeconds());
                if (delay.shedShare() > 0 && resource != NodeResource.NETWORK_OUT) {
                    shedding.merge(node.id(), delay.shedShare(), Math::max);
                }
            }
        }
        if (!shedding.keySet().equals(shedShares.keySet())) {
            writes.values().forEach(TableWrites::onRoutingChanged);
        }
        shedShares = shedding;
    }

    /** Sets the speculative retries of the next update, from the load of this one. */
    private void estimateRetries(Map<RunningNode, NodeWork> work) {
        var datacenters = new TreeMap<String, List<SpeculativeLoad.Replica>>();
        work.forEach((node, nodeWork) -> {
            if (nodeWork.isReadReplica()) {
                datacenters
                        .computeIfAbsent(node.location().datacenter(), any -> new ArrayList<>())
                        .add(nodeWork.asReplica(retryShares.getOrDefault(node.id(), 0.0)));
            }
        });
        var requests = settings.requests();
        var next = new TreeMap<NodeId, Double>();
        if (requests.routing().speculation() != ReadRouting.Speculation.NONE) {
            for (var replicas : datacenters.values()) {
                next.putAll(SpeculativeLoad.shares(
                        replicas, requests.routing().speculativeRetry(), requests.readRequestTimeout()));
            }
        }
        stableSeconds = next.equals(retryShares) ? stableSeconds : 0;
        retryShares = next;
    }

    private void scheduleUpdate(long after) {
        nextUpdateSecond = after;
        nextUpdate = ring.simulation().events().schedule(startedAt + after * SECOND - now(), this::update);
    }

    /** Returns the seconds that may pass without an update, after the one that has been applied. */
    private long secondsToSkip() {
        if (!ring.uses(Shortcut.SKIP_STEADY_UPDATES)) {
            return 0;
        }
        long steady = ring.steadyState().length().toSeconds();
        long untilNextStage = stageEnds(seconds - 1).min().orElse(Long.MAX_VALUE) - seconds;
        long skipped = Math.min(Math.min(skippedSecondsMax, steady / UPDATES_PER_STEADY_STATE), untilNextStage);
        skipped = Math.min(skipped, (long) stableSeconds);
        for (var node : ring.nodes()) {
            skipped = Math.min(skipped, (long) compactionOf(node.id()).holdSeconds());
        }
        while (skipped > 0 && !hasCurrentShares(elapsed().plusSeconds(skipped))) {
            skipped /= 2;
        }
        return skipped;
    }

    /** Returns the first end of a stage after the given second, for each rate that has one, in whole seconds. */
    private LongStream stageEnds(long second) {
        return tables.stream()
                .flatMap(table ->
                        Stream.of(table.traffic().reads(), table.traffic().writes()))
                .flatMap(rate -> rate.nextStage(Duration.ofSeconds(second)).stream())
                .mapToLong(end -> end.plusNanos(SECOND - 1).toSeconds());
    }

    /** Applies the seconds that have been skipped so far, and updates the load at the next whole second. */
    void onLoadChanged() {
        if (isActive() && nextUpdate != null && nextUpdateSecond > seconds) {
            catchUp();
            if (nextUpdate.cancel()) {
                scheduleUpdate(seconds);
            }
        }
    }

    /** Applies the skipped seconds that have begun, with the routing and the compaction limits of the last update. */
    private void catchUp() {
        long skipped = Math.min(nextUpdateSecond, Math.floorDiv(now() - startedAt + SECOND - 1, SECOND)) - seconds;
        if (skipped > 0) {
            seconds += skipped;
            advance(skipped)
                    .forEach((node, work) ->
                            work.compact(skipped * compactionOf(node.id()).limit()));
        }
    }

    /** Advances the tables by the last {@code length} of the {@link #seconds}, and returns each node's work per second. */
    private Map<RunningNode, NodeWork> advance(long length) {
        var work = new LinkedHashMap<RunningNode, NodeWork>();
        ring.nodes().forEach(node -> work.put(node, new NodeWork(ring, node)));
        if (routedTopology.isEmpty()) {
            return work;
        }
        boolean wasDelivering = isDeliveringHints;
        isDeliveringHints = false;
        var hintShares = hintShares(routedTopology.get(), length);
        for (var table : tables) {
            var delivered = seconds <= frozenAt
                    ? advanceHints(table, routedTopology.get(), hintShares, work, length)
                    : frozenHintRates(table, routedTopology.get(), hintShares, length);
            work.forEach(
                    (node, nodeWork) -> addWork(table, node, delivered.getOrDefault(node.id(), 0.0), nodeWork, length));
        }
        storeHints();

        boolean isFlushDue = seconds % SECONDS_PER_FLUSH < length;
        boolean hasDeliveredLastHint = wasDelivering && pendingHints.isEmpty();
        if (isFlushDue || hasDeliveredLastHint) {
            flush();
        }
        return work;
    }

    private long now() {
        return ring.simulation().clock().nanos();
    }

    /** Returns the time from the start of the traffic to the middle of the coming second. */
    private Duration elapsed() {
        return Duration.ofSeconds(seconds).minusMillis(500);
    }

    private boolean hasCurrentShares(Duration time) {
        for (var table : tables) {
            var cached = shares.get(table.id());
            if (cached == null || !cached.isCurrent(table.traffic(), time)) {
                return false;
            }
        }
        return true;
    }

    private static NodeRole roleOf(RunningNode node) {
        return node.isRunning() && !node.isPaused() ? NodeRole.of(node.mode()) : NodeRole.STOPPED;
    }

    /** Returns the ring as the best connected member knows it, or empty if no member is running. */
    private Optional<Topology> topology() {
        var serving = new ArrayList<NodeId>();
        var joining = new ArrayList<NodeId>();
        for (var node : ring.nodes()) {
            var role = roleOf(node);
            if (role == NodeRole.SERVING) {
                serving.add(node.id());
            }
            if (role == NodeRole.JOINING) {
                joining.add(node.id());
            }
        }
        return serving.stream()
                .flatMap(node -> Stream.ofNullable(states.get(node)))
                .filter(state -> state.knowledge().view().ring().isMember(state.node()))
                .max(Comparator.comparingInt(state -> state.knowledge().up().size()))
                .map(state -> new Topology(
                        state.knowledge().view(),
                        state.schema(),
                        serving,
                        respondingNodes(state, serving, joining),
                        routedTopology.map(Topology::serving).equals(Optional.of(serving))
                                ? lastSlowNodes
                                : slowNodes(serving),
                        linkChanges));
    }

    /** Returns the nodes that get writes. A replacement at the same address stays down while it streams. */
    private static SortedSet<NodeId> respondingNodes(Node.State reference, List<NodeId> serving, List<NodeId> joining) {
        var respondingNodes = new TreeSet<>(serving);
        var knowledge = reference.knowledge();
        joining.stream()
                .filter(node -> !knowledge.view().ring().isMember(node)
                        || knowledge.up().contains(node))
                .forEach(respondingNodes::add);
        return respondingNodes;
    }

    /** Returns the nodes that the dynamic snitch would avoid, because a read takes their disk much longer than the median. */
    private List<NodeId> slowNodes(List<NodeId> serving) {
        if (!settings.requests().routing().dynamicSnitch()) {
            return List.of();
        }
        long now = now();
        ToLongFunction<NodeId> readTime =
                node -> ring.node(node).sizedDisk().queue().readNanos(now, NodeWork.readNanos(ring.node(node), 0));
        long median = serving.stream().mapToLong(readTime).sorted().toArray()[(serving.size() - 1) / 2];
        double limit = (1 + settings.requests().routing().badnessThreshold()) * median;
        return serving.stream()
                .filter(node -> readTime.applyAsLong(node) > limit)
                .toList();
    }

    private void route(Topology topology) {
        var nodes = ring.nodes().stream().map(RunningNode::id).toList();
        for (var table : tables) {
            var keyspace = topology.schema()
                    .keyspace(table.id().keyspace())
                    .orElseThrow()
                    .keyspace();
            var placement = new TrafficRouter.Placement(topology.view(), keyspace, topology.slowNodes());
            var router = routerOf(table.id())
                    .filter(cached -> cached.placement().equals(placement))
                    .orElseGet(
                            () -> new TrafficRouter(placement, table.traffic().level(), settings));
            routers.put(table.id(), router);
            shares.put(
                    table.id(),
                    new TrafficShares(
                            table.traffic(),
                            elapsed(),
                            router,
                            topology.serving(),
                            nodes,
                            (from, to) -> reaches(topology, from, to)));
        }
        commonRate = tables.stream()
                .mapToDouble(table -> sharesOf(table).commonRate())
                .sum();
    }

    /**
     * Returns the share of its hints that each node can receive in some seconds. Cassandra divides the throttle among all
     * peers ({@code HintsDispatchExecutor}), so a receiver gets all of it only if all its peers have hints.
     */
    private Map<NodeId, Double> hintShares(Topology topology, long length) {
        var deliverableBytes = new TreeMap<NodeId, Double>();
        var senders = new HashMap<NodeId, Set<NodeId>>();
        for (var table : tables) {
            for (var backlog : writesOf(table).hints().entrySet()) {
                NodeId receiver = backlog.getKey();
                backlog.getValue().forEachHolder((holder, count) -> {
                    if (reaches(topology, holder, receiver)) {
                        deliverableBytes.merge(receiver, count * entryBytes(table), Double::sum);
                        senders.computeIfAbsent(receiver, any -> new HashSet<>())
                                .add(holder);
                    }
                });
            }
        }

        int peers = Math.max(1, topology.view().ring().nodes().size() - 1);
        double throttle = topology.serving().stream()
                .mapToDouble(node -> (double)
                        NodeDisks.orUnlimited(hintSettings(ring.node(node)).bytesPerSecond()))
                .average()
                .orElseThrow();

        var hintShares = new TreeMap<NodeId, Double>();
        deliverableBytes.forEach((receiver, bytes) -> {
            double allowedBytes =
                    throttle * requireNonNull(senders.get(receiver)).size() / peers * length;
            hintShares.put(receiver, shedShares.containsKey(receiver) ? 0 : Math.min(1, allowedBytes / bytes));
        });
        return hintShares;
    }

    private HintSettings hintSettings(RunningNode node) {
        return node.tuningAt(updatedAt).requests().hints();
    }

    /** Counts a table's writes, stores and delivers its hints, and returns the hints per second that each node receives. */
    private Map<NodeId, Double> advanceHints(
            RingDesign.Table table,
            Topology topology,
            Map<NodeId, Double> hintShares,
            Map<RunningNode, NodeWork> work,
            long length) {
        var hints = writesOf(table).hints();
        hints.forEach((node, backlog) -> backlog.followMembers(
                !sharesOf(table).of(node).ranges.isEmpty(),
                ring.node(topology.serving().get(0))));
        var growth = new TreeMap<NodeId, Double>();
        forEachHintHolder(table, (holder, count) -> growth.merge(holder, -count, Double::sum));

        var delivered = new TreeMap<NodeId, Double>();
        hints.forEach((node, backlog) -> {
            double count =
                    backlog.deliver(hintShares.getOrDefault(node, 0.0), holder -> reaches(topology, holder, node));
            delivered.put(node, count / length);
            isDeliveringHints |= count > 0;
        });
        writesOf(table)
                .add(
                        sharesOf(table),
                        length,
                        shedShares,
                        node -> hintSettings(node).window());

        forEachHintHolder(table, (holder, count) -> growth.merge(holder, count, Double::sum));
        growth.forEach(
                (holder, count) -> requireNonNull(work.get(ring.node(holder))).addHintGrowth(table, count, length));
        return delivered;
    }

    /** Passes each coordinator with hints of a table, and their number, to a consumer: once for each target replica. */
    private void forEachHintHolder(RingDesign.Table table, ObjDoubleConsumer<NodeId> consumer) {
        writesOf(table).hints().values().forEach(backlog -> backlog.forEachHolder(consumer));
    }

    /** Returns the hints per second that each node would still be receiving, if the data were not frozen. */
    private Map<NodeId, Double> frozenHintRates(
            RingDesign.Table table, Topology topology, Map<NodeId, Double> hintShares, long length) {
        var delivered = new TreeMap<NodeId, Double>();
        for (var backlog : writesOf(table).hints().entrySet()) {
            NodeId receiver = backlog.getKey();
            double sharePerSecond = hintShares.getOrDefault(receiver, 0.0) / length;
            boolean hasHintsLeft = sharePerSecond * (seconds - frozenAt) <= 1;
            backlog.getValue().forEachHolder((holder, count) -> {
                if (reaches(topology, holder, receiver) && hasHintsLeft) {
                    delivered.merge(receiver, count * sharePerSecond, Double::sum);
                }
            });
        }
        return delivered;
    }

    private boolean reaches(Topology topology, NodeId from, NodeId to) {
        return topology.respondingNodes().contains(from)
                && topology.respondingNodes().contains(to)
                && !markedDownBy(from).contains(to)
                && !ring.network().isCut(from, to)
                && !ring.network().isCut(to, from);
    }

    /** Gives the hints their space on the disks of the coordinators. */
    private void storeHints() {
        var bytes = new TreeMap<NodeId, Long>();
        pendingHints.keySet().forEach(node -> bytes.put(node, 0L));
        pendingHints.clear();
        for (var table : tables) {
            forEachHintHolder(table, (holder, count) -> {
                pendingHints.merge(holder, count, Double::sum);
                bytes.merge(holder, Math.round(count * entryBytes(table)), Long::sum);
            });
        }

        bytes.forEach((node, needed) -> {
            var disk = ring.node(node).sizedDisk();
            disk.setHintBytes(Math.min(needed, disk.hintBytes() + disk.free()));
            if (disk.hintBytes() < needed && !disk.faults().isFull()) {
                onDiskFull(node, tables.get(0));
            }
        });
    }

    /** Adds the work that a table causes on a node, which also receives some hints per second. */
    private void addWork(RingDesign.Table table, RunningNode node, double hints, NodeWork work, long length) {
        var share = sharesOf(table).of(node.id());
        var backlog = backlogs.computeIfAbsent(table.id(), any -> new HashMap<>())
                .computeIfAbsent(
                        node.id(), any -> new CompactionBacklog(table.shape().compaction(), settings.engine()));
        backlog.setStreamed(node.sizedDisk().backlog(table.id()).overlap());

        work.addReads(table, share, retryShares.getOrDefault(node.id(), 0.0), backlog.sstablesPerRead());
        work.addWrites(table, share.writes + hints, backlog, length);
        work.addSharedRequests(Math.min(sharesOf(table).commonRate(), share.reads + share.writes));
        work.addSentRows(table, share.rowsSent);
        work.addReceivedRows(table, share.rowsReceived + hints);
    }

    /** Runs a node's compaction for one second, and sets the background load of its resources. */
    private void applyLoad(RunningNode node, NodeWork work) {
        long now = now();
        double availableRate = work.compactionLimit(now);
        double limit = roleOf(node) == NodeRole.STOPPED ? 0 : availableRate;
        double rate = work.compact(limit);
        compactionRates.put(
                node.id(), compactionOf(node.id()).next(limit, rate, (double) compactionBacklog(node.id())));

        work.loadDisk(now, rate);
        work.loadCpu(now, rate, arrivalSeed, commonRate);
        work.loadNetwork();
    }
}
