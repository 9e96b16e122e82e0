package io.ringsim.process;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Mutation;
import io.ringsim.data.PartitionQuery;
import io.ringsim.hardware.NodeBacklog;
import io.ringsim.hardware.NodeCpu;
import io.ringsim.hardware.NodeDisk;
import io.ringsim.hardware.NodeResource;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.host.setting.SettingTable;
import io.ringsim.host.setting.Tuning;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.Launch;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.resource.QueueDelay;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.setup.RingSettings;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Membership;
import io.ringsim.spi.Recovery;
import io.ringsim.spi.StartupLog;
import io.ringsim.storage.sized.SizedDisk;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A handle to one node of a {@link RunningRing}, used to run operations, send requests and inject faults. The handle
 * and the node's disk survive crashes and restarts.
 *
 * <p>Methods that start an operation or a request return immediately; run the ring to make progress. Not thread-safe.
 */
public final class RunningNode implements NodeInspector {
    /** The state that begins anew with each start of the process, and remains readable after the process has ended. */
    private static final class Incarnation {
        private final int number;
        private final StartupLog startupLog;
        private boolean hasBeenNormal;
        private boolean isSurveyStarted;
        private boolean isOpenToClients = true;

        Incarnation(int number, StartupLog startupLog) {
            this.number = number;
            this.startupLog = startupLog;
        }
    }

    private final RunningRing ring;
    private final NodeId id;
    private final Location location;
    private final NodePlace place;
    private final NodeCpu cpu;
    private final RewriteSteps rewriteSteps;
    private final PeerLiveness peers;
    private final SetAsideHistory oldCopies = new SetAsideHistory();
    private final RingSettings settings;

    /** The settings of the node, by the time from which they applied. */
    private final NavigableMap<Duration, Tuning> tunings = new TreeMap<>();

    // The machine, whose state survives restarts.
    private NodeDisk disk;
    private boolean hasLostDisk;
    private Optional<Duration> lastDiskLoss = Optional.empty();
    private Duration clockAhead = Duration.ZERO;
    private Optional<Duration> clockSetAt = Optional.empty();

    /** When the node was last restarted or resumed. */
    private Optional<Duration> lastRecovery = Optional.empty();

    private boolean hasExited;
    private boolean isRestartPending;

    private @Nullable TrackedOperation operation;

    // The current or last process.
    private @Nullable ActorRef<Node.Command> process;
    private @Nullable QuietStore quietStore;
    private Mode mode = Mode.STARTING;
    private Incarnation incarnation = new Incarnation(/* number= */ 0, StartupLog.discarding());

    /** The action that resumes the process; null unless the process is paused. */
    private @Nullable Runnable resumeAction;

    /** The last peer that {@link #anyActivePeer} found, which it tests first the next time. */
    private Optional<RunningNode> lastMatchingPeer = Optional.empty();

    RunningNode(
            RunningRing ring,
            NodeId id,
            Location location,
            List<Token> tokens,
            NodeDisk disk,
            NodeCpu cpu,
            RingSettings settings) {
        this.settings = settings;
        this.cpu = cpu;
        this.ring = ring;
        this.id = id;
        this.location = location;
        this.place = new NodePlace(tokens);
        this.disk = disk;
        this.rewriteSteps = new RewriteSteps(ring, this);
        this.peers = new PeerLiveness(
                ring.simulation().events(),
                () -> maybeReportClientServer("accepts simulated clients, after waiting for gossip to settle"));
        tunings.put(Duration.ZERO, ring.settings().tuning());
    }

    @Override
    public NodeId id() {
        return id;
    }

    @Override
    public Location location() {
        return location;
    }

    @Override
    public List<Token> tokens() {
        return place.tokens();
    }

    @Override
    public NodeDisk disk() {
        return disk;
    }

    @Override
    public Mode mode() {
        return mode;
    }

    @Override
    public boolean isRunning() {
        return process != null;
    }

    @Override
    public boolean isRestartPending() {
        return isRestartPending;
    }

    void setRestartPending(boolean isPending) {
        isRestartPending = isPending;
    }

    /**
     * Starts a bootstrap, which streams the node's data and joins the ring. A failed bootstrap resumes where it
     * stopped.
     *
     * @throws IllegalStateException if the node is not running
     */
    public TrackedOperation bootstrap() {
        return operate(new Bootstrap(id, location, tokens()));
    }

    /**
     * Starts replacing a dead member: this node takes over its tokens and streams its data. A failed replacement
     * resumes where it stopped. A node that lost its disk can replace itself.
     *
     * @param dead the name of the dead member
     * @throws IllegalArgumentException if the ring has no node with that name
     * @throws IllegalStateException if this node is not running
     */
    public TrackedOperation replace(String dead) {
        return operate(new Replace(id, ring.node(dead).id(), location));
    }

    @Override
    public Request resumeRequest() {
        return place.resumeRequest(id, location, mode);
    }

    /**
     * Starts any operation on this node. A replacement takes over the tokens of the dead node.
     *
     * @throws IllegalStateException if the node is not running
     */
    public TrackedOperation operate(Request request) {
        place.onRequested(request, node -> ring.find(node).map(RunningNode::tokens));
        return ring.operationTracker().start(this, request);
    }

    /**
     * Forces the removal that this node coordinates, as {@code nodetool removenode force} does.
     *
     * @throws IllegalStateException if the node is not running
     */
    public void forceRemoval() {
        process().tell(new Node.ForceRemoval());
    }

    /**
     * Sends a write with this node as the coordinator. Only rings with real rows store the data.
     *
     * @throws IllegalStateException if the node is not running
     */
    public PendingRequest<WriteOutcome> write(Mutation mutation, ConsistencyLevel level) {
        return ring.sendRequest(this, WriteOutcome.class, replyTo -> new ClientCommand.Write(mutation, level, replyTo));
    }

    /**
     * Sends a read with this node as the coordinator.
     *
     * @param query the partition to read
     * @throws IllegalStateException if the node is not running
     */
    public PendingRequest<ReadOutcome> read(PartitionQuery query, ConsistencyLevel level) {
        return ring.sendRequest(this, ReadOutcome.class, replyTo -> new ClientCommand.Read(query, level, replyTo));
    }

    /**
     * Sends the node any command that has exactly one reply.
     *
     * @param request creates the command from the reply address
     * @throws IllegalStateException if the node is not running
     */
    public <T> PendingRequest<T> ask(Class<T> outcome, Function<ActorRef<? super T>, Node.Command> request) {
        return ring.sendRequest(this, outcome, request);
    }

    /**
     * Pauses the process, as a long GC pause does, until {@link #resume} or {@link #crash}. Messages to and from the
     * node are held back.
     *
     * @throws IllegalStateException if the node is already paused, or is not running
     */
    public void pause() {
        requireRunning();
        if (isPaused()) {
            throw new IllegalStateException(id + " is already paused");
        }
        setResumeAction(ring.processes().pause(this));
    }

    @Override
    public boolean isPaused() {
        return resumeAction != null;
    }

    /** Resumes a paused node, and delivers the messages that were held back. Does nothing if the node is not paused. */
    public void resume() {
        if (resumeAction != null) {
            resumeAction.run();
            setResumeAction(null);
            lastRecovery = Optional.of(ring.now());
        }
    }

    private void setResumeAction(@Nullable Runnable resume) {
        for (var node : nodesInProcess()) {
            node.resumeAction = resume;
            ring.onProcessChanged(node);
        }
    }

    /**
     * Skews the node's wall clock by a constant offset, which survives restarts.
     *
     * @param ahead the offset from the simulation's clock; negative if the node is behind, zero to clear the skew
     */
    public void setClock(Duration ahead) {
        for (var node : nodesInProcess()) {
            node.clockAhead = ahead;
            node.clockSetAt = Optional.of(ring.now());
        }
        if (process != null) {
            ring.deployment().setClock(this);
        }
    }

    @Override
    public boolean hadCorrectClockSince(Duration time) {
        return clockAhead.isZero()
                && clockSetAt.filter(setAt -> setAt.compareTo(time) >= 0).isEmpty();
    }

    /** Returns the offset of the node's wall clock. */
    public Duration clockAhead() {
        return clockAhead;
    }

    /**
     * Kills the process immediately, as a power loss does. Data that was not fsynced is lost, and the node's running
     * operations fail.
     *
     * @throws IllegalStateException if the node is not running
     */
    public void crash() {
        requireRunning();
        stop(Shutdown.POWER_LOSS);
    }

    /** Ends the process of a running node. */
    public void stop(Shutdown shutdown) {
        isRestartPending = false;
        resume();
        ring.processes().stopNow(this, shutdown);
    }

    @Override
    public List<RunningNode> nodesInProcess() {
        return ring.deployment().nodesInProcessOf(this);
    }

    @Override
    public Optional<SimulatedHost> host() {
        return ring.deployment() instanceof WholeHosts hosts
                ? Optional.of(hosts.getOrCreateHost(this))
                : Optional.empty();
    }

    /** {@return the address of the node's CQL server, or empty if it has none} */
    public Optional<InetSocketAddress> cqlAddress() {
        return host().map(host -> host.cqlAddress(this));
    }

    @Override
    public Optional<Duration> lastDiskLoss() {
        return lastDiskLoss;
    }

    /** Returns whether the node has been a member since its process started. */
    boolean hasBeenNormal() {
        return incarnation.hasBeenNormal;
    }

    /**
     * Replaces the node's disk with an empty one.
     *
     * @throws IllegalStateException if the node is running
     */
    public void loseDisk() {
        if (isRunning()) {
            throw new IllegalStateException(id + " is running; crash it first");
        }
        ring.deployment().erase(this);
        for (var node : nodesInProcess()) {
            node.disk = ring.createEmptyDisk(node.id, node.location);
            node.hasLostDisk = true;
            node.lastDiskLoss = Optional.of(ring.now());
        }
    }

    @Override
    public boolean hasLostDisk() {
        return hasLostDisk;
    }

    /** Returns whether the node's disk holds a complete snapshot of that name. */
    public boolean hasSnapshot(String name) {
        return disk instanceof RowsNodeDisk rows && rows.findSnapshot(name).isPresent();
    }

    /**
     * Starts the process again from the data on its disk. In a Cassandra profile, an unfinished join begins again.
     *
     * @throws IllegalStateException if the node is already running
     */
    public void restart() {
        if (isRunning()) {
            throw new IllegalStateException(id + " is already running");
        }
        ring.processes().start(this);
    }

    /**
     * Starts an orderly restart: the node stops accepting clients, drains, stops, and starts again. The operation
     * completes when the node {@linkplain #isUp is up}. It is refused if the node is not a member, or runs another operation.
     *
     * @param downtime the virtual time between the stop and the start of the process
     * @return the running operation
     * @throws IllegalStateException if the node is not running
     */
    public TrackedOperation drainAndRestart(Duration downtime) {
        requireRunning();
        return ring.operationTracker().restart(this, downtime);
    }

    @Override
    public Optional<TrackedOperation> operation() {
        return Optional.ofNullable(operation);
    }

    /**
     * Applies the {@linkplain SettingTable#changeableAtRunTime changeable} settings of a tuning until the process ends.
     *
     * @throws IllegalStateException if the node is not running
     */
    public void reconfigure(Tuning tuning) {
        process().tell(tuning.toReconfigure());
        tunings.put(ring.now(), tuning);
    }

    /** Records that the node's next start uses the configured settings. */
    void resetTuning() {
        if (!tuningAt(ring.now()).equals(ring.settings().tuning())) {
            tunings.put(ring.now(), ring.settings().tuning());
        }
    }

    @Override
    public Tuning tuningAt(Duration time) {
        return requireNonNull(tunings.floorEntry(time)).getValue();
    }

    @Override
    public NavigableMap<Duration, Tuning> tunings(Duration from, Duration until) {
        return Collections.unmodifiableNavigableMap(tunings.subMap(tunings.floorKey(from), true, until, true));
    }

    @Override
    public String toString() {
        return id.toString();
    }

    public NodeCpu cpu() {
        return cpu;
    }

    /**
     * Connects the store of a new process to this node: its commands are charged to the node's CPU, its periodic work is
     * deferred by a {@link QuietStore}, and the rewrites of its disk are paced by {@link RewriteSteps}.
     */
    Behavior<LocalStore.Command> attachStore(Behavior<LocalStore.Command> store) {
        sizedDisk().setPacer(rewriteSteps);
        return cpu.resetAndWrapStore(
                Behaviors.setup(context -> wrapInQuietStore(context, store)), this::onStoreCommand);
    }

    private Behavior<LocalStore.Command> wrapInQuietStore(
            ActorContext<LocalStore.Command> context, Behavior<LocalStore.Command> store) {
        var interceptor = new QuietStore(ring, id, context);
        quietStore = interceptor;
        if (disk instanceof RowsNodeDisk rows) {
            rows.setIdleGate(interceptor::scheduleCheck);
        }
        return Behaviors.intercept(() -> interceptor, store);
    }

    private void onStoreCommand(LocalStore.Command command) {
        ring.beforeWork(this);
        if (command instanceof Maintenance.SetAside setAside) {
            oldCopies.add(ring.now(), setAside);
        } else if (command instanceof Maintenance.Recover recover
                && recover.step() instanceof Recovery.BeginFill fill) {
            ring.beforeFill(id, fill);
        }
    }

    /** Ends the node's large step and resumes its deferred work. Returns whether it had either. */
    boolean onSteadyStateEnded() {
        boolean hasStep = rewriteSteps.hasStep();
        rewriteSteps.end();
        boolean hasDeferredWork = quietStore != null && quietStore.onSteadyStateEnded();
        return hasStep || hasDeferredWork;
    }

    @Override
    public SetAsideHistory oldCopies() {
        return oldCopies;
    }

    @Override
    public RingSettings settings() {
        return settings;
    }

    @Override
    public double sstablesPerRead() {
        return cpu.sstablesPerRead();
    }

    void setSSTablesPerRead(double sstables) {
        cpu.setSSTablesPerRead(sstables);
        sizedDisk().queue().setSSTablesPerRead(sstables);
    }

    @Override
    public SizedDisk sizedDisk() {
        return disk.sized().disk();
    }

    @Override
    public long busyNanos() {
        return cpu.busyNanos() + disk.busyNanos();
    }

    @Override
    public long demandNanos(NodeResource resource) {
        long now = ring.simulation().clock().nanos();
        return switch (resource) {
            case CPU -> cpu.queue().demandNanos(now);
            case DISK -> sizedDisk().queue().resource().demandNanos(now);
            case NETWORK_IN -> ring.network().demandNanos(id, /* sending= */ false);
            case NETWORK_OUT -> ring.network().demandNanos(id, /* sending= */ true);
        };
    }

    /** Returns the state of the queue for a request that reaches a resource now. */
    public QueueDelay queueDelay(NodeResource resource) {
        long now = ring.simulation().clock().nanos();
        return switch (resource) {
            case CPU -> cpu.queue().delay(now);
            case DISK -> sizedDisk().queue().resource().delay(now);
            case NETWORK_IN -> ring.network().delay(id, /* sending= */ false);
            case NETWORK_OUT -> ring.network().delay(id, /* sending= */ true);
        };
    }

    /** Returns whether the node's process marks a peer UP. */
    public boolean marksUp(NodeId peer) {
        return peers.isUp(peer);
    }

    @Override
    public long backlog(NodeBacklog backlog) {
        if (!isRunning()) {
            return 0;
        }
        return switch (backlog) {
            case COMPACTION_BACKLOG ->
                ring.traffic().compactionBacklog(id) + sizedDisk().backlog();
            case PENDING_HINTS ->
                ring.traffic().pendingHints(id) + ring.coordinatorReports().pendingHints(id);
        };
    }

    /**
     * Returns the actor that receives the commands for the node.
     *
     * @throws IllegalStateException if the node is not running
     */
    public ActorRef<Node.Command> process() {
        requireRunning();
        return requireNonNull(process);
    }

    private void requireRunning() {
        if (!isRunning()) {
            throw new IllegalStateException(id + " is not running");
        }
    }

    @Override
    public int startCount() {
        return incarnation.number;
    }

    /** Resets the state that belongs to one process, and returns the name of the new process's actor. */
    String beginIncarnation() {
        isRestartPending = false;
        hasExited = false;
        onModeChanged(Mode.STARTING);
        var startupLog = ring.hasHosts()
                ? StartupLog.discarding()
                : StartupLog.begin(id, ring.simulation().clock(), ring::onStartupStep);
        incarnation = new Incarnation(incarnation.number + 1, startupLog);
        boolean mustSettle = place.hasJoined() && !ring.hasHosts();
        peers.reset(mustSettle);
        return URLEncoder.encode(id.value(), StandardCharsets.UTF_8) + "-" + incarnation.number; // a valid actor name
    }

    /** Returns the log of the node's latest start. */
    StartupLog startupLog() {
        return incarnation.startupLog;
    }

    Launch.TokenOrigin tokenOrigin() {
        return ring.newTokens().originOf(id);
    }

    private void maybeReportClientServer(String detail) {
        if (acceptsClients()) {
            incarnation.startupLog.reportEnd(StartupLog.Step.CLIENT_SERVER, detail);
        }
    }

    /** Returns whether the node has been stopped, paused or without its data at any time since the given one. */
    boolean wasDownSince(Duration time) {
        return !isRunning()
                || isPaused()
                || hasLostDisk
                || lastRecovery.filter(at -> at.compareTo(time) > 0).isPresent();
    }

    void onStarted(ActorRef<Node.Command> actor) {
        process = actor;
        if (incarnation.number > 1) {
            lastRecovery = Optional.of(ring.now());
        }
        ring.deployment().setClock(this);
        ring.onNodeStarted(this);
        ring.onProcessChanged(this);
    }

    void onStopped() {
        process = null;
        quietStore = null;
        resetTuning();
        ring.onProcessChanged(this);
    }

    void onModeChanged(Mode next) {
        if (mode == Mode.STARTING && next != Mode.STARTING) {
            peers.startSettling();
            ring.starts().onFirstMode(this, next);
        }
        mode = next;
        place.onModeChanged(next);
        if (next == Mode.NORMAL) {
            incarnation.hasBeenNormal = true;
            hasLostDisk = false;
        }
        maybeReportClientServer("accepts simulated clients");
    }

    void onMembershipEvent(Membership.Event event) {
        peers.onMembershipEvent(event);
        if (event instanceof Membership.DiscoveryCompleted && ring.starts().maybeBeginSurvey(this)) {
            incarnation.isSurveyStarted = true;
        }
    }

    @Override
    public boolean isMemberInSurvey() {
        return isRunning() && incarnation.isSurveyStarted && mode == Mode.STARTING;
    }

    void setOpenToClients(boolean isOpen) {
        incarnation.isOpenToClients = isOpen;
    }

    @Override
    public boolean isServing() {
        return isRunning() && NodeRole.of(mode) == NodeRole.SERVING;
    }

    @Override
    public boolean acceptsClients() {
        return isServing() && incarnation.isOpenToClients && peers.isSettled() && !isDisplaced();
    }

    @Override
    public boolean isUp() {
        return acceptsClients() && !isPaused() && !anyActivePeer(peer -> !peer.marksUp(id));
    }

    @Override
    public boolean isDown(Collection<NodeId> ignored) {
        boolean isMarkedUp = anyActivePeer(peer -> peer.marksUp(id) && !ignored.contains(peer.id));
        if (isMarkedUp) {
            return false;
        }
        // A running node is down only if some peer is left to mark it so.
        return !isRunning() || anyActivePeer(peer -> !ignored.contains(peer.id));
    }

    /**
     * Returns whether another running member passes a test. The condition of a timeline step calls this after every
     * event, so the last matching peer is cached and tested first.
     */
    private boolean anyActivePeer(Predicate<RunningNode> test) {
        Predicate<RunningNode> matches = peer -> !peer.id.equals(id) && peer.isActiveMember() && test.test(peer);
        lastMatchingPeer = lastMatchingPeer
                .filter(matches)
                .or(() -> ring.nodes().stream().filter(matches).findFirst());
        return lastMatchingPeer.isPresent();
    }

    private boolean isActiveMember() {
        return isServing() && isPresent() && !isPaused();
    }

    @Override
    public boolean isPresent() {
        return place.isPresent(mode);
    }

    @Override
    public boolean isDisplaced() {
        return !isPresent()
                && ring.nodes().stream()
                        .anyMatch(other -> other.lastReturn().isPresent()
                                && !other.equals(this)
                                && other.tokens().containsAll(tokens()));
    }

    @Override
    public Optional<Duration> lastReturn() {
        return place.lastReturn();
    }

    @Override
    public boolean ownsTokens() {
        return place.hasJoined() && isPresent();
    }

    /** Records the tokens that the node owns or will bootstrap with. */
    public void setTokens(List<Token> newTokens) {
        place.setTokens(newTokens);
    }

    /** {@return whether the node's attempt to join has ended, and no peer sees its tokens any more} */
    public boolean hasAbandonedJoin() {
        boolean hasAttemptEnded = operation != null && operation.isDone();
        boolean announcesTokens = mode == Mode.JOINING && isRunning();
        return !place.hasJoined() && hasAttemptEnded && !announcesTokens;
    }

    @Override
    public boolean isMember() {
        return place.isMember();
    }

    NodePlace place() {
        return place;
    }

    void setOperation(TrackedOperation next) {
        operation = next;
    }

    /** Returns whether the node runs no operation. */
    public boolean isIdle() {
        return operation == null || operation.isDone();
    }

    /** Returns whether the node has left the ring or was removed, and has an empty disk with which it can join again. */
    public boolean mayRejoin() {
        return place.hasJoined() && hasLostDisk && !isMember();
    }

    /**
     * Makes a node in write survey mode a member, as {@code nodetool join} does.
     *
     * @throws IllegalStateException if the node is not running
     */
    public TrackedOperation endSurvey() {
        return ring.operationTracker().endSurvey(this);
    }

    /** Ends the process of a node that could not start or join. */
    void exit() {
        resume();
        hasExited = true;
        ring.processes().endProcess(this, Shutdown.KILL, "exited");
    }

    @Override
    public boolean hasExited() {
        return hasExited;
    }

    /** {@return the join that the node has been started for, until the node has completed it} */
    public Optional<Request> unfinishedJoin() {
        return place.unfinishedJoin();
    }

    @Override
    public boolean isCleaning() {
        return sizedDisk().isCleaning();
    }

    @Override
    public Optional<Long> capacity() {
        long capacity = settings().storage().capacityOf(id());
        return capacity == Long.MAX_VALUE ? Optional.empty() : Optional.of(capacity);
    }
}
