package io.ringsim.process;

import static java.util.Objects.requireNonNull;

import io.ringsim.coordinator.HintSettings;
import io.ringsim.data.TableId;
import io.ringsim.node.Node;
import io.ringsim.process.TopologyTracker.Topology;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.EventQueue;
import io.ringsim.setup.RingDesign;
import io.ringsim.setup.RingSettings;
import io.ringsim.setup.Shortcut;
import io.ringsim.setup.TableTraffic;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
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
public final class BackgroundTraffic {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /** The size of a read request or an acknowledgement, and the overhead of a message or log entry with a row. */
    static final int HEADER_BYTES = 100;

    private static final int SECONDS_PER_FLUSH = 10;

    /**
     * Compaction backlogs and hints change the load gradually, without an event that triggers an update. The time between
     * two updates is therefore at most the length of the steady state so far, divided by this number.
     */
    private static final int UPDATES_PER_STEADY_STATE = 50;

    private static final long SECONDS_PER_UPDATE_MAX = 300;

    /**
     * The compaction of one node, in bytes per second.
     *
     * @param limit the rate that the node's resources and throttle allow
     * @param rate the actual rate
     * @param holdSeconds the minimum time for which the actual rate stays the same, unless the load changes
     */
    private record CompactionRate(double limit, double rate, double holdSeconds) {
        static final CompactionRate NONE = new CompactionRate(0, 0, 0);

        /** The relative difference from which a rate counts as changed. */
        private static final double RATE_TOLERANCE = 0.1;

        /**
         * Returns the compaction of the next update. A rate that has just changed is not expected to hold, because it may
         * only reflect the last bytes of a backlog.
         */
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
    private final TopologyTracker tracker;
    private final BackgroundHints hints;
    private final LoadRatioTracker loadRatio;
    private final Map<TableId, TrafficShares> shares = new HashMap<>();
    private final Map<TableId, Map<NodeId, CompactionBacklog>> backlogs = new HashMap<>();
    private final Map<TableId, TableWrites> writes = new LinkedHashMap<>();
    private final Map<TableId, TrafficRouter> routers = new HashMap<>();
    private final Map<TableId, ClientDatacenters> clients = new LinkedHashMap<>();
    private final List<Runnable> observers = new ArrayList<>();

    private QueueFeedback feedback = QueueFeedback.INITIAL;
    private Optional<Topology> routedTopology = Optional.empty();
    private Optional<FilledDisk> failure = Optional.empty();
    private double requestRate;

    /** The sum of the {@link TrafficShares#commonRate} of all tables. */
    private double commonRate;

    /** The second from which writes cause load but no longer change any data; see {@link #freezeData}. */
    private long frozenAtSecond = Long.MAX_VALUE;

    /** The compaction of each node at the last update. */
    private final Map<NodeId, CompactionRate> compactionRates = new HashMap<>();

    /** The number of seconds of traffic that have been applied. An update applies the coming second in advance. */
    private long appliedSeconds;

    private long skippedSecondsMax = SECONDS_PER_UPDATE_MAX;

    /** The clock time of the first update, in nanoseconds. */
    private long startedAtNanos;

    private Duration updatedAt = Duration.ZERO;
    private EventQueue.@Nullable Event nextUpdate;

    /** The second, counted from the first update, at which the next update is due. */
    private long nextUpdateSecond;

    private boolean isStopped;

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
        for (var table : tables) {
            var traffic = table.traffic();
            boolean isLocal = traffic.level().isLocal();
            clients.put(
                    table.id(), ClientDatacenters.initial(ring.design(), table.id(), traffic.datacenter(), isLocal));
        }
        this.loadRatio = new LoadRatioTracker(ring);
        this.tracker = new TopologyTracker(ring);
        this.hints = new BackgroundHints(ring, List.copyOf(writes.values()), tracker, this::hintSettings);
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

    /** Returns the load of the busiest nodes relative to the start, or empty if no node has served a request. */
    public Optional<LoadRatio> loadRatio() {
        return loadRatio.result();
    }

    /** Registers a task that runs after each update of the load, and when the traffic stops. */
    public void observe(Runnable observer) {
        observers.add(observer);
    }

    /** Returns the router of a table with traffic; empty until a member has served. */
    public Optional<TrafficRouter> routerOf(TableId table) {
        return Optional.ofNullable(routers.get(table));
    }

    /** Moves the clients of the selected tables from the next update on; see {@link ClientDatacenters#moved}. */
    public void moveClients(Predicate<TableId> isSelected, Optional<String> from, Optional<String> to) {
        clients.replaceAll((table, old) -> isSelected.test(table) ? old.moved(ring, table, from, to) : old);
    }

    /** Returns the members of a node's own view that it marks DOWN, as an unmodifiable set. */
    public Set<NodeId> markedDownBy(NodeId node) {
        return tracker.markedDownBy(node);
    }

    /** Returns whether the queue of a resource is growing or draining. */
    public boolean hasChangingQueue() {
        return Double.isFinite(feedback.stableSeconds());
    }

    /** Keeps the load, but lets no later write, hint or expiry change the data on the disks. */
    public void freezeData() {
        flush();
        frozenAtSecond = appliedSeconds;
    }

    /** Returns the flushed bytes that the node has yet to rewrite. The value stays when the traffic stops. */
    long compactionBacklog(NodeId node) {
        return Math.round(tables.stream()
                .flatMap(table -> backlogOf(table.id(), node).stream())
                .mapToDouble(CompactionBacklog::pendingBytes)
                .sum());
    }

    private Optional<CompactionBacklog> backlogOf(TableId table, NodeId node) {
        return Optional.ofNullable(
                backlogs.getOrDefault(table, Collections.emptyMap()).get(node));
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
        return hints.pendingOn(node);
    }

    public boolean isDeliveringHints() {
        return hints.isDelivering() && isActive() && !isFrozen();
    }

    private boolean isFrozen() {
        return appliedSeconds > frozenAtSecond;
    }

    /** Returns a number that grows when the traffic may have changed which replicas lack writes. */
    public long version() {
        return writes.values().stream().mapToLong(TableWrites::version).sum()
                + hints.caughtUpNodes().size();
    }

    /** Returns whether a node has ever been unreachable for background writes, or unable to store them. */
    public boolean hasMissedWrites(NodeId node) {
        return writes.values().stream().anyMatch(table -> table.hasMissedWrites(node));
    }

    /**
     * Returns the background writes that a node lacks in some ranges of a keyspace: one entry for each affected table.
     *
     * @param includesHinted whether to include the writes that pending hints will still deliver
     */
    public Map<TableId, SizedData> writesMissedBy(
            NodeId node, String keyspace, Coverage ranges, boolean includesHinted) {
        var missed = new LinkedHashMap<TableId, SizedData>();
        boolean lacksHinted = includesHinted && !hints.caughtUpNodes().contains(node);
        for (var table : tables) {
            if (table.id().keyspace().equals(keyspace)) {
                missed.put(table.id(), writesOf(table).writesMissedBy(node, ranges, lacksHinted));
            }
        }
        missed.values().removeIf(SizedData::isEmpty);
        return missed;
    }

    private TableWrites writesOf(RingDesign.Table table) {
        return requireNonNull(writes.get(table.id()));
    }

    /** Returns the clients of a table, which must have traffic. */
    public ClientDatacenters clientsOf(RingDesign.Table table) {
        return requireNonNull(clients.get(table.id()));
    }

    private TrafficShares sharesOf(RingDesign.Table table) {
        return requireNonNull(shares.get(table.id()));
    }

    /** Puts all writes so far on the disks. */
    void flush() {
        if (isActive() && routedTopology.isPresent() && !isFrozen()) {
            catchUp();
            for (var table : tables) {
                writesOf(table).flush(sharesOf(table), node -> onDiskFull(node, table));
                writesOf(table).maybeExpire(appliedSeconds);
            }
        }
    }

    private void onDiskFull(NodeId node, RingDesign.Table table) {
        failure = failure.or(() -> Optional.of(new FilledDisk(node, table.id(), ring.now())));
    }

    void start() {
        if (isActive()) {
            ring.network().observe(tracker);
            ring.disks().sized().setFlush(this::flush);
            startedAtNanos = clockNanos() + 1;
            // The load ratio needs the routing before the steps at time zero. Not all UP marks are known yet.
            tracker.snapshot(routedTopology)
                    .ifPresent(first ->
                            route(first, (from, to) -> first.respondingNodes().contains(to)));
            scheduleUpdate(/* second= */ 0);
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
            ring.nodes().forEach(node -> compactAndApplyLoad(node, new NodeWork(ring, node)));
            observers.forEach(Runnable::run);
        }
    }

    /** Keeps the time between two updates at or below a limit, but not below 1 s. */
    public void limitUpdatePeriod(Duration limit) {
        skippedSecondsMax = Math.min(skippedSecondsMax, Math.max(0, limit.toSeconds() - 1));
    }

    void onState(Node.State state) {
        tracker.onState(state);
    }

    /**
     * Applies the traffic of the coming second, and sets the load that it causes. The order matters: the work depends on
     * the routing, and the feedback for the next update is read from the queues after they have their new load.
     */
    private void update() {
        if (isStopped) {
            return;
        }

        catchUp();
        beginNextSecond();
        updateRouting();

        var work = advanceTables(/* periodSeconds= */ 1);
        work.forEach(this::compactAndApplyLoad);

        routedTopology.ifPresent(tracker::updateSlowNodes);
        updateFeedback();
        scheduleUpdate(appliedSeconds + secondsToSkip());
        observers.forEach(Runnable::run);
    }

    /** Moves on by one second, and ends the steady state if a new stage of a table's traffic begins with it. */
    private void beginNextSecond() {
        if (stageEnds(appliedSeconds - 1).anyMatch(end -> end <= appliedSeconds)) {
            ring.steadyState().end();
        }
        appliedSeconds++;
        updatedAt = ring.now();
        requestRate = tables.stream()
                .mapToDouble(table -> table.traffic().reads().at(elapsed())
                        + table.traffic().writes().at(elapsed()))
                .sum();
    }

    /** Routes the traffic again if the topology or a rate has changed. Earlier writes are flushed on their old routes. */
    private void updateRouting() {
        var topology = tracker.snapshot(routedTopology);
        if (!topology.equals(routedTopology) || !hasCurrentShares(elapsed())) {
            flush();
            writes.values().forEach(TableWrites::onRoutingChanged);
            topology.ifPresent(current -> route(current, (from, to) -> tracker.reaches(current, from, to)));
        }
        routedTopology = topology;
    }

    private void updateFeedback() {
        var next = QueueFeedback.of(ring);
        if (!next.shedsOnSameNodesAs(feedback)) {
            writes.values().forEach(TableWrites::onRoutingChanged);
        }
        feedback = next;
    }

    private void scheduleUpdate(long second) {
        nextUpdateSecond = second;
        nextUpdate = ring.simulation()
                .events()
                .schedule(startedAtNanos + second * NANOS_PER_SECOND - clockNanos(), this::update);
    }

    /** Returns the number of seconds after the applied ones in which the load stays the same, so they need no update. */
    private long secondsToSkip() {
        if (!ring.usesShortcut(Shortcut.SKIP_STEADY_UPDATES)) {
            return 0;
        }
        long steadySeconds = ring.steadyState().length().toSeconds();
        long untilNextStage = stageEnds(appliedSeconds - 1).min().orElse(Long.MAX_VALUE) - appliedSeconds;
        long skippedSeconds =
                Math.min(Math.min(skippedSecondsMax, steadySeconds / UPDATES_PER_STEADY_STATE), untilNextStage);
        skippedSeconds = Math.min(skippedSeconds, (long) feedback.stableSeconds());
        for (var node : ring.nodes()) {
            skippedSeconds =
                    Math.min(skippedSeconds, (long) compactionOf(node.id()).holdSeconds());
        }
        while (skippedSeconds > 0 && !hasCurrentShares(elapsed().plusSeconds(skippedSeconds))) {
            skippedSeconds /= 2;
        }
        return skippedSeconds;
    }

    /**
     * Returns, for each read or write rate with a further stage, when its stage at the given second ends. The times are
     * rounded up to whole seconds since the start of the traffic.
     */
    private LongStream stageEnds(long second) {
        return tables.stream()
                .flatMap(table ->
                        Stream.of(table.traffic().reads(), table.traffic().writes()))
                .flatMap(rate -> rate.nextStageEnd(Duration.ofSeconds(second)).stream())
                .mapToLong(end -> end.plusNanos(NANOS_PER_SECOND - 1).toSeconds());
    }

    /** Applies the seconds that have been skipped so far, and updates the load at the next whole second. */
    void onLoadChanged() {
        if (isActive() && nextUpdate != null && nextUpdateSecond > appliedSeconds) {
            catchUp();
            if (nextUpdate.cancel()) {
                scheduleUpdate(appliedSeconds);
            }
        }
    }

    /** Applies the skipped seconds that have begun, with the routing and the compaction limits of the last update. */
    private void catchUp() {
        long begunSeconds = Math.floorDiv(clockNanos() - startedAtNanos + NANOS_PER_SECOND - 1, NANOS_PER_SECOND);
        long skippedSeconds = Math.min(nextUpdateSecond, begunSeconds) - appliedSeconds;
        if (skippedSeconds > 0) {
            appliedSeconds += skippedSeconds;
            advanceTables(skippedSeconds)
                    .forEach((node, work) -> work.compact(
                            skippedSeconds * compactionOf(node.id()).limit()));
        }
    }

    /**
     * Advances the writes and hints of all tables by a period that ends at {@link #appliedSeconds}, and flushes them if a
     * flush is due. Returns each node's work per second.
     */
    private Map<RunningNode, NodeWork> advanceTables(long periodSeconds) {
        var work = new LinkedHashMap<RunningNode, NodeWork>();
        ring.nodes().forEach(node -> work.put(node, new NodeWork(ring, node)));
        if (routedTopology.isEmpty()) {
            return work;
        }

        boolean wasDelivering = hints.isDelivering();
        var period = hints.beginPeriod(routedTopology.get(), periodSeconds, feedback.shedShares());
        for (var table : tables) {
            var hintRates = isFrozen()
                    ? hints.frozenDeliveryRates(period, writesOf(table), appliedSeconds - frozenAtSecond)
                    : hints.advance(period, writesOf(table), sharesOf(table), work);
            work.forEach((node, nodeWork) ->
                    addWork(table, node, hintRates.getOrDefault(node.id(), 0.0), nodeWork, periodSeconds));
        }
        hints.endPeriod(node -> onDiskFull(node, tables.get(0)));

        boolean isFlushDue = appliedSeconds % SECONDS_PER_FLUSH < periodSeconds;
        boolean hasDeliveredLastHint = wasDelivering && hints.isEmpty();
        if (isFlushDue || hasDeliveredLastHint) {
            flush();
        }
        return work;
    }

    private long clockNanos() {
        return ring.simulation().clock().nanos();
    }

    /** Returns the time from the start of the traffic to the middle of the coming second. */
    private Duration elapsed() {
        return appliedSeconds == 0
                ? Duration.ZERO
                : Duration.ofSeconds(appliedSeconds).minusMillis(500);
    }

    private boolean hasCurrentShares(Duration time) {
        for (var table : tables) {
            var cached = shares.get(table.id());
            boolean hasSameClients =
                    routerOf(table.id()).map(TrafficRouter::clients).equals(Optional.of(clientsOf(table)));
            if (cached == null || !hasSameClients || !cached.isCurrent(table.traffic(), time)) {
                return false;
            }
        }
        return true;
    }

    /** Distributes the traffic of each table over the nodes. A router is reused while its placement stays the same. */
    private void route(Topology topology, BiPredicate<NodeId, NodeId> reaches) {
        var nodes = ring.nodes().stream().map(RunningNode::id).toList();
        for (var table : tables) {
            var keyspace = topology.schema()
                    .keyspace(table.id().keyspace())
                    .orElseThrow()
                    .keyspace();
            var placement =
                    new TrafficRouter.Placement(topology.view(), keyspace, topology.slowNodes(), clientsOf(table));
            var router = routerOf(table.id())
                    .filter(cached -> cached.placement().equals(placement))
                    .orElseGet(
                            () -> new TrafficRouter(placement, table.traffic().level(), settings));
            routers.put(table.id(), router);
            shares.put(
                    table.id(),
                    new TrafficShares(table.traffic(), elapsed(), router, topology.serving(), nodes, reaches));
        }
        commonRate = tables.stream()
                .mapToDouble(table -> sharesOf(table).commonRate())
                .sum();
        loadRatio.record(shares, requestRate, !routedTopology.equals(Optional.of(topology)));
    }

    private HintSettings hintSettings(RunningNode node) {
        return node.tuningAt(updatedAt).requests().hints();
    }

    /** Adds the work that a table causes on a node, which also receives some hints per second. */
    private void addWork(RingDesign.Table table, RunningNode node, double hintRate, NodeWork work, long periodSeconds) {
        var share = sharesOf(table).shareOf(node.id());
        var backlog = backlogs.computeIfAbsent(table.id(), any -> new HashMap<>())
                .computeIfAbsent(
                        node.id(), any -> new CompactionBacklog(table.shape().compaction(), settings.engine()));

        work.addReads(table, share, backlog.sstablesPerRead());
        work.addWrites(table, share.writes + hintRate, backlog, periodSeconds);
        work.addSharedRequests(Math.min(sharesOf(table).commonRate(), share.reads + share.writes));
        work.addSentRows(table, share.rowsSent);
        work.addReceivedRows(table, share.rowsReceived + hintRate);
    }

    /** Runs a node's compaction for one second, and sets the background load of its resources. */
    private void compactAndApplyLoad(RunningNode node, NodeWork work) {
        long now = clockNanos();
        double availableRate = work.compactionLimit(now);
        double limit = TopologyTracker.roleOf(node) == NodeRole.STOPPED ? 0 : availableRate;
        double rate = work.compact(limit);
        compactionRates.put(
                node.id(), compactionOf(node.id()).next(limit, rate, (double) compactionBacklog(node.id())));

        work.applyDiskLoad(now, rate);
        work.applyCpuLoad(now, rate, arrivalSeed, commonRate);
        work.applyNetworkLoad();
    }
}
