package io.ringsim.process;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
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
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.resource.QueueDelay;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.NodeSet;
import io.ringsim.ring.Token;
import io.ringsim.setup.RingSettings;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Membership;
import io.ringsim.spi.StartupLog;
import io.ringsim.storage.sized.SizedDisk;
import io.ringsim.streaming.Streamer;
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
    /** Cassandra's {@code Gossiper.waitToSettle} waits 5 s, and then for three polls in a row without a change. */
    private static final Duration SETTLE_WAIT = Duration.ofSeconds(5);

    private static final Duration SETTLE_POLL = Duration.ofSeconds(1);
    private static final int SETTLE_POLLS = 3;

    /** The peers that the process marks up. */
    private NodeSet peersUp = NodeSet.EMPTY;

    /** The last peer that {@link #hasObserver} found, which it tests first the next time. */
    private Optional<RunningNode> lastObserver = Optional.empty();

    private final RunningRing ring;
    private final NodeId id;
    private final Location location;
    private final NodeCpu cpu;
    private final RewriteSteps rewriteSteps;
    private final SetAsideHistory oldCopies = new SetAsideHistory();
    private final RingSettings settings;

    /** The settings of the node, by the time from which they applied. */
    private final NavigableMap<Duration, Tuning> tunings = new TreeMap<>();

    private List<Token> tokens;
    private NodeDisk disk;
    private Mode mode = Mode.STARTING;
    private int starts;
    private @Nullable ActorRef<Node.Command> process;
    private @Nullable QuietStore quietStore;
    private @Nullable TrackedOperation operation;
    private @Nullable NodeId replacedNode;
    private @Nullable Request unfinishedJoin;
    private Optional<Boolean> resetBootstrapProgress = Optional.empty();

    /** The action that resumes the process; null unless the process is paused. */
    private @Nullable Runnable resumeAction;

    private boolean startsAgain;
    private boolean isMember;
    private boolean hasJoined;
    private boolean hasBeenNormal;
    private boolean isOpenToClients = true;
    private boolean isSettled = true;
    private boolean isEvicted;
    private boolean hasLostDisk;
    private Optional<Duration> lastDiskLoss = Optional.empty();
    private Duration clockAhead = Duration.ZERO;
    private Optional<Duration> clockSetAt = Optional.empty();
    private StartupLog startupLog = StartupLog.discarding();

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
        this.tokens = List.copyOf(tokens);
        this.disk = disk;
        this.rewriteSteps = new RewriteSteps(ring, this);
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
        return tokens;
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
    public boolean startsAgain() {
        return startsAgain;
    }

    void startsAgain(boolean soon) {
        startsAgain = soon;
    }

    /**
     * Starts a bootstrap, which streams the node's data and joins the ring. A failed bootstrap resumes where it
     * stopped.
     *
     * @throws IllegalStateException if the node is not running
     */
    public TrackedOperation bootstrap() {
        return operate(new Bootstrap(id, location, tokens));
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
    public Request resumption() {
        if (mode == Mode.LEAVING) {
            return new Decommission(id, false);
        }
        if (tokens.isEmpty() && unfinishedJoin != null) {
            return unfinishedJoin; // the node has yet to allocate its tokens
        }
        return replacedNode == null ? new Bootstrap(id, location, tokens) : new Replace(id, replacedNode, location);
    }

    /**
     * Starts any operation on this node. A replacement takes over the tokens of the dead node.
     *
     * @throws IllegalStateException if the node is not running
     */
    public TrackedOperation operate(Request request) {
        if (request instanceof Replace replace) {
            replacedNode = replace.replaced();
            ring.find(replacedNode).ifPresent(dead -> tokens = dead.tokens());
        } else if (request instanceof Bootstrap) {
            replacedNode = null;
        }
        return ring.operationTracker().start(this, request);
    }

    /**
     * Forces the removal that this node coordinates to complete without waiting for streaming, as {@code nodetool
     * removenode force} does.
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
        return ring.request(this, WriteOutcome.class, replyTo -> new ClientCommand.Write(mutation, level, replyTo));
    }

    /**
     * Sends a read with this node as the coordinator.
     *
     * @param query the partition to read
     * @throws IllegalStateException if the node is not running
     */
    public PendingRequest<ReadOutcome> read(PartitionQuery query, ConsistencyLevel level) {
        return ring.request(this, ReadOutcome.class, replyTo -> new ClientCommand.Read(query, level, replyTo));
    }

    /**
     * Sends the node any command that has exactly one reply.
     *
     * @param request creates the command from the reply address
     * @throws IllegalStateException if the node is not running
     */
    public <T> PendingRequest<T> ask(Class<T> outcome, Function<ActorRef<? super T>, Node.Command> request) {
        return ring.request(this, outcome, request);
    }

    /**
     * Pauses the process, as a long GC pause does, until {@link #resume} or {@link #crash}. Messages to and from the
     * node are held back.
     *
     * @throws IllegalStateException if the node is already paused, or is not running
     */
    public void pause() {
        process();
        if (isPaused()) {
            throw new IllegalStateException(id + " is already paused");
        }
        setResumeAction(ring.pause(this));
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
        }
    }

    private void setResumeAction(@Nullable Runnable resume) {
        for (var node : sharingProcess()) {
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
        for (var node : sharingProcess()) {
            node.clockAhead = ahead;
            node.clockSetAt = Optional.of(ring.now());
        }
        if (process != null) {
            ring.deployment().setClock(this);
        }
    }

    @Override
    public boolean hadRightClockSince(Duration time) {
        return clockAhead.isZero()
                && clockSetAt.filter(set -> set.compareTo(time) >= 0).isEmpty();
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
        process();
        stop(Shutdown.POWER_LOSS);
    }

    /** Ends the process of a running node. */
    public void stop(Shutdown shutdown) {
        startsAgain = false;
        resume();
        ring.crash(this, shutdown);
    }

    @Override
    public List<RunningNode> sharingProcess() {
        return ring.deployment().sharingProcess(this);
    }

    @Override
    public Optional<SimulatedHost> host() {
        return ring.deployment() instanceof WholeHosts hosts ? Optional.of(hosts.hostOf(this)) : Optional.empty();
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
        return hasBeenNormal;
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
        for (var node : sharingProcess()) {
            node.disk = ring.emptyDisk(node.id, node.location);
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
        return disk instanceof RowsNodeDisk rows && rows.snapshot(name).isPresent();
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
        ring.start(this);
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
        process();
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
    public void reconfigure(Tuning changed) {
        var throttles = new Streamer.SetThroughput(changed.streaming().throughput());
        process()
                .tell(new Node.Reconfigure(
                        changed.requests(),
                        throttles,
                        changed.engine().compaction().throughput()));
        tunings.put(ring.now(), changed);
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

    /** Returns the store of a new process, behind this node's CPU. */
    Behavior<LocalStore.Command> running(Behavior<LocalStore.Command> store) {
        sizedDisk().setPacer(rewriteSteps);
        Behavior<LocalStore.Command> quiet = Behaviors.setup(context -> {
            var holder = new QuietStore(ring, context);
            quietStore = holder;
            if (disk instanceof RowsNodeDisk rows) {
                rows.scheduleChecksThrough(holder::scheduleCheck);
            }
            return Behaviors.intercept(() -> holder, store);
        });
        return cpu.running(quiet, command -> {
            ring.beforeWork(this);
            if (command instanceof Maintenance.SetAside setAside) {
                oldCopies.add(ring.now(), setAside);
            }
        });
    }

    void onSteadyStateEnded() {
        rewriteSteps.end();
        if (quietStore != null) {
            quietStore.onSteadyStateEnded();
        }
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
            case NETWORK_IN -> ring.network().demandNanos(id, false);
            case NETWORK_OUT -> ring.network().demandNanos(id, true);
        };
    }

    /** Returns the distribution of the wait of a request that reaches a resource now. */
    public QueueDelay delay(NodeResource resource) {
        long now = ring.simulation().clock().nanos();
        return switch (resource) {
            case CPU -> cpu.queue().delay(now);
            case DISK -> sizedDisk().queue().resource().delay(now);
            case NETWORK_IN -> ring.network().delay(id, false);
            case NETWORK_OUT -> ring.network().delay(id, true);
        };
    }

    /** Returns whether the node's process marks a peer UP. */
    public boolean marksUp(NodeId peer) {
        return peersUp.contains(peer);
    }

    @Override
    public long backlog(NodeBacklog backlog) {
        if (!isRunning()) {
            return 0;
        }
        return switch (backlog) {
            case COMPACTION_BACKLOG -> ring.traffic().compactionBacklog(id) + streamedBacklog();
            case PENDING_HINTS ->
                ring.traffic().pendingHints(id) + ring.requests().pendingHints(id);
        };
    }

    private long streamedBacklog() {
        return sizedDisk().store().tables().keySet().stream()
                .mapToLong(table -> sizedDisk().backlog(table).bytes())
                .sum();
    }

    public ActorRef<Node.Command> process() {
        var running = process;
        if (running == null) {
            throw new IllegalStateException(id + " is not running");
        }
        return running;
    }

    @Override
    public int starts() {
        return starts;
    }

    /** Resets the state that belongs to one process, and returns the name of the new process's actor. */
    String nextProcessName() {
        starts++;
        startupLog = ring.hasHosts()
                ? StartupLog.discarding()
                : StartupLog.begin(id, ring.simulation().clock(), ring::onStartupStep);
        peersUp = NodeSet.EMPTY;
        isOpenToClients = true;
        isSettled = !hasJoined || ring.hasHosts();
        hasBeenNormal = false;
        return URLEncoder.encode(id.value(), StandardCharsets.UTF_8) + "-" + starts; // a valid actor name
    }

    /** Returns the log of the node's latest start. */
    StartupLog startupLog() {
        return startupLog;
    }

    Launch.TokenOrigin tokenOrigin() {
        return ring.newTokens().origin(id);
    }

    private void reportClientServer(String detail) {
        if (acceptsClients()) {
            startupLog.ended(StartupLog.Step.CLIENT_SERVER, detail);
        }
    }

    void started(ActorRef<Node.Command> started) {
        process = started;
        ring.deployment().setClock(this);
        ring.started(this);
        ring.onProcessChanged(this);
    }

    void stopped() {
        process = null;
        quietStore = null;
        resetTuning();
        ring.onProcessChanged(this);
    }

    void become(Mode next) {
        if (mode == Mode.STARTING && next != Mode.STARTING && !isSettled) {
            pollGossip(SETTLE_WAIT, SETTLE_POLLS + 1);
        }
        mode = next;
        if (next == Mode.NORMAL) {
            hasJoined = true;
            hasBeenNormal = true;
            isMember = true;
            hasLostDisk = false;
            unfinishedJoin = null;
        } else if (next.hasLeft()) {
            isMember = false;
        }
        if (next == Mode.JOINING) {
            isEvicted = false;
        }
        reportClientServer("accepts simulated clients");
    }

    private void pollGossip(Duration delay, int pollsLeft) {
        int start = starts;
        int peers = peersUp.size();
        ring.simulation().events().schedule(delay.toNanos(), () -> {
            if (starts == start) {
                int left = peersUp.size() == peers ? pollsLeft - 1 : SETTLE_POLLS;
                isSettled = left == 0;
                reportClientServer("accepts simulated clients, after waiting for gossip to settle");
                if (!isSettled) {
                    pollGossip(SETTLE_POLL, left);
                }
            }
        });
    }

    void onMembershipEvent(Membership.Event event) {
        if (event instanceof Membership.PeersUp up) {
            peersUp = peersUp.with(up.peers());
        } else if (event instanceof Membership.PeersDown down) {
            peersUp = peersUp.without(down.peers());
        }
    }

    void openToClients(boolean isOpen) {
        isOpenToClients = isOpen;
    }

    @Override
    public boolean isServing() {
        return isRunning() && NodeRole.of(mode) == NodeRole.SERVING;
    }

    @Override
    public boolean acceptsClients() {
        return isServing() && isOpenToClients && isSettled;
    }

    @Override
    public boolean isUp() {
        return acceptsClients() && !isPaused() && !hasObserver(peer -> !peer.peersUp.contains(id));
    }

    @Override
    public boolean isDown(Collection<NodeId> ignored) {
        return !hasObserver(peer -> peer.peersUp.contains(id) && !ignored.contains(peer.id))
                && (!isRunning() || hasObserver(peer -> !ignored.contains(peer.id)));
    }

    /** Tests the other running members. A step's condition asks after every turn, so the last match is tried first. */
    private boolean hasObserver(Predicate<RunningNode> test) {
        Predicate<RunningNode> matches = peer -> !peer.id.equals(id) && peer.isActiveMember() && test.test(peer);
        lastObserver = lastObserver
                .filter(matches)
                .or(() -> ring.nodes().stream().filter(matches).findFirst());
        return lastObserver.isPresent();
    }

    private boolean isActiveMember() {
        return isServing() && isPresent() && !isPaused();
    }

    @Override
    public boolean isPresent() {
        return !isEvicted && mode != Mode.DECOMMISSIONED;
    }

    @Override
    public boolean ownsTokens() {
        return hasJoined && isPresent();
    }

    /** Records the tokens that the node owns or will bootstrap with. */
    public void setTokens(List<Token> newTokens) {
        tokens = List.copyOf(newTokens);
    }

    /** {@return whether the node's attempt to join has ended, and no peer sees its tokens any more} */
    public boolean hasAbandonedJoin() {
        return !hasJoined
                && operation().filter(TrackedOperation::isDone).isPresent()
                && (mode != Mode.JOINING || !isRunning());
    }

    @Override
    public boolean isMember() {
        return isMember && !isEvicted;
    }

    /** Records that the node has been removed or replaced, which the node itself may never learn. */
    void evict() {
        isMember = false;
        isEvicted = true;
    }

    void operating(TrackedOperation next) {
        operation = next;
    }

    void joining(Request request) {
        unfinishedJoin = request;
    }

    /** {@return the bootstrap or replacement that the node has been started for, until the node has completed it} */
    public Optional<Request> unfinishedJoin() {
        return Optional.ofNullable(unfinishedJoin);
    }

    /** Sets {@code cassandra.reset_bootstrap_progress} for all later starts of the node. */
    public void setResetBootstrapProgress(boolean reset) {
        resetBootstrapProgress = Optional.of(reset);
    }

    Optional<Boolean> resetBootstrapProgress() {
        return resetBootstrapProgress;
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
