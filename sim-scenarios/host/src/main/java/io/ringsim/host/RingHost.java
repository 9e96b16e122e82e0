package io.ringsim.host;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.host.cql.ClientPorts;
import io.ringsim.host.metrics.HostMetrics;
import io.ringsim.host.setting.Setting;
import io.ringsim.host.setting.SettingTable;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Units;
import io.ringsim.node.Node;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Join;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Stages;
import io.ringsim.spi.BlockingIo;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Snapshots;
import io.ringsim.streaming.SessionMessage;
import java.lang.reflect.Modifier;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apiguardian.api.API;

/**
 * The part of a ring that runs in one actor system: its nodes and their data directory. {@link Ring#init} starts it.
 * Thread-safe, and no method blocks.
 *
 * <pre>{@code
 * void grow(RingHost host, ActorRef<Operation.Outcome> replyTo) {
 *     var request = Bootstrap.of("shop-4", new Location("dc1", "r1"), 16);
 *     host.ref().tell(new RingHost.Operate(request, replyTo));
 * }
 *
 * CompletionStage<Operation.Outcome> shrink(RingHost host) {
 *     return host.operate(Decommission.of("shop-1")).outcome();
 * }
 * }</pre>
 *
 * <p>In an Akka cluster, the nodes of all hosts form one ring. A host waits until the application has joined its
 * cluster and the ring is founded (see {@link HostSettings.Joining}). With {@code akka.actor.provider = local}, the
 * nodes of this host are the whole ring. A host never joins, leaves or terminates the actor system.
 *
 * <p>The nested records are the messages of the host's {@linkplain #ref actor}, and the methods send them. They are immutable, and
 * are not serializable: send them within the actor system. {@link Operate} runs every operation; see {@link CommandWithOutcome}.
 * Their constructors throw a {@link NullPointerException} for a null, which would otherwise fail the host.
 */
public final class RingHost {
    /** The messages that a host accepts. */
    public sealed interface Command
            permits CommandWithOutcome,
                    GetState,
                    FindNode,
                    AwaitNode,
                    ResumeJoin,
                    Leave,
                    Maintain,
                    ListSnapshots,
                    Watch,
                    WatchSessions,
                    HostActor.Internal,
                    NodeLauncher.NodeEvent,
                    NodeLauncher.NodeStateChanged,
                    NodeJoins.JoinAttempted,
                    NodeOperations.LeaveEnded,
                    CqlPorts.ListenerChanged,
                    HostSupervisor.Control {}

    /**
     * A command that waits for the host to start, and receives exactly one reply. That is {@code Failed} if the host stops first,
     * or has stopped. The host repeats a refused command for three seconds, because a node may not know yet that an earlier
     * operation has completed. Commands run concurrently, so wait for one outcome before you send a command that depends on it.
     *
     * <p>Two cases have no reply: the actor system has terminated, or a backoff supervisor is stopped while it holds the command for
     * the next incarnation of the host. Watch the host's actor to detect them.
     */
    public sealed interface CommandWithOutcome extends Command {
        /** {@return the actor that receives the outcome} */
        ActorRef<? super Operation.Outcome> replyTo();
    }

    /** Requests a snapshot of the host and its nodes. */
    public record GetState(ActorRef<? super State> replyTo) implements Command {
        /** Rejects null. */
        public GetState {
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /**
     * Waits until the host is ready, as {@link Ring#ready} does. There is no timeout.
     *
     * @param replyTo receives {@code Completed}; or {@code Failed} with the reason, if the host cannot start or stops; or
     *     {@code Refused} if it has been drained
     */
    public record AwaitReady(ActorRef<? super Operation.Outcome> replyTo) implements CommandWithOutcome {
        /** Rejects null. */
        public AwaitReady {
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /**
     * Requests the actor and the CQL address of a node of this host. Does not wait for the host to start: see {@link AwaitReady}.
     *
     * @param replyTo receives the reply, which is empty if the node is unknown or not running
     */
    public record FindNode(NodeId node, ActorRef<? super Found> replyTo) implements Command {
        @API(status = API.Status.INTERNAL)
        public FindNode {
            Objects.requireNonNull(node, "node");
            Objects.requireNonNull(replyTo, "replyTo");
        }

        /** Creates the command for the node with this name. */
        public FindNode(String node, ActorRef<? super Found> replyTo) {
            this(new NodeId(node), replyTo);
        }
    }

    /**
     * Waits until a node is a member of the ring and, if the host has CQL ports, its CQL server is listening. There is
     * no timeout.
     *
     * @param node a node of this host
     * @param replyTo receives {@code Completed}; or {@code Failed} with the reason, if the node is not running, has
     *     left the ring, cannot join, or cannot listen
     */
    @API(status = API.Status.INTERNAL)
    public record AwaitNode(NodeId node, ActorRef<? super Operation.Outcome> replyTo) implements Command {
        /** Rejects null. */
        public AwaitNode {
            Objects.requireNonNull(node, "node");
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /**
     * Stops a running node in an orderly way: closes its CQL server, flushes its memtables and fsyncs its commit log.
     *
     * @param node a running node of this host
     * @param replyTo receives the outcome when the node has stopped. It is {@code Failed} if the flush failed or took
     *     more than a minute; the node stops in either case
     */
    public record StopNode(NodeId node, ActorRef<? super Operation.Outcome> replyTo) implements CommandWithOutcome {
        @API(status = API.Status.INTERNAL)
        public StopNode {
            Objects.requireNonNull(node, "node");
            Objects.requireNonNull(replyTo, "replyTo");
        }

        /** Creates the command for the node with this name. */
        public StopNode(String node, ActorRef<? super Operation.Outcome> replyTo) {
            this(new NodeId(node), replyTo);
        }
    }

    /**
     * Stops a running node without a flush, as a power loss does. Writes that were not fsynced are lost if the node's
     * disk is in memory or simulated; a real disk keeps them.
     *
     * @param node a running node of this host
     * @param replyTo receives the outcome when the node has stopped
     */
    public record CrashNode(NodeId node, ActorRef<? super Operation.Outcome> replyTo) implements CommandWithOutcome {
        @API(status = API.Status.INTERNAL)
        public CrashNode {
            Objects.requireNonNull(node, "node");
            Objects.requireNonNull(replyTo, "replyTo");
        }

        /** Creates the command for the node with this name. */
        public CrashNode(String node, ActorRef<? super Operation.Outcome> replyTo) {
            this(new NodeId(node), replyTo);
        }
    }

    /**
     * Starts a node that was stopped, crashed or failed, with its data and on its previous port.
     *
     * @param node a node of this host
     * @param replyTo receives {@code Completed} when the node is a member and its CQL server, if any, is listening; {@code Failed} if
     *     it has left the ring, cannot join or cannot listen; or {@code Refused} if it is running
     */
    public record StartNode(NodeId node, ActorRef<? super Operation.Outcome> replyTo) implements CommandWithOutcome {
        @API(status = API.Status.INTERNAL)
        public StartNode {
            Objects.requireNonNull(node, "node");
            Objects.requireNonNull(replyTo, "replyTo");
        }

        /** Creates the command for the node with this name. */
        public StartNode(String node, ActorRef<? super Operation.Outcome> replyTo) {
            this(new NodeId(node), replyTo);
        }
    }

    /**
     * Changes the stream throttles of a running node until it restarts, like {@code nodetool setstreamthroughput}. They apply
     * to the sessions in progress too. The other throttles keep their values.
     *
     * @param node the name of a running node of this host
     * @param throttles rates such as {@code 50MiB/s} or {@code unlimited}, by the keys of the step {@code do: set}:
     *     {@code stream_throughput_outbound}, {@code inter_dc_stream_throughput_outbound}, and the two for entire SSTables
     * @param replyTo receives {@code Completed}, or {@code Refused} if the node is not running
     */
    public record SetThrottles(String node, Map<String, String> throttles, ActorRef<? super Operation.Outcome> replyTo)
            implements CommandWithOutcome {
        /**
         * Rejects null, and copies the map.
         *
         * @throws IllegalArgumentException if the node's name, a key or a rate is invalid, or the map is empty
         */
        public SetThrottles {
            node = new NodeId(node).value();
            throttles = validThrottles(throttles);
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /**
     * Cancels the bootstrap or replacement of a node, whether it is running, waiting for its turn, or being retried. The
     * other nodes forget the node's pending ranges, and the node deletes the data that it has received. It stays
     * outside the ring until its join is requested again, or until it or its host restarts.
     *
     * @param node a running node of this host
     * @param replyTo receives {@code Completed}, or {@code Refused} if the node is not joining
     */
    public record CancelJoin(NodeId node, ActorRef<? super Operation.Outcome> replyTo) implements CommandWithOutcome {
        @API(status = API.Status.INTERNAL)
        public CancelJoin {
            Objects.requireNonNull(node, "node");
            Objects.requireNonNull(replyTo, "replyTo");
        }

        /** Creates the command for the node with this name. */
        public CancelJoin(String node, ActorRef<? super Operation.Outcome> replyTo) {
            this(new NodeId(node), replyTo);
        }
    }

    /**
     * Starts the join of a node again after {@link CancelJoin}. The node streams all of its ranges. If the attempt fails,
     * the host retries it, as it does for any new node.
     *
     * @param node a node of this host
     * @param replyTo receives the same reply as for {@link AwaitNode}, or {@code Refused} if the node's join is not
     *     cancelled
     */
    @API(status = API.Status.INTERNAL)
    public record ResumeJoin(NodeId node, ActorRef<? super Operation.Outcome> replyTo) implements Command {
        /** Rejects null. */
        public ResumeJoin {
            Objects.requireNonNull(node, "node");
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /**
     * Runs an operation on the node that the request names. An operation on a dead node, such as a removal, runs on the
     * first other member of this host. There is no timeout.
     *
     * <p>A {@link Bootstrap}, {@link Join} or {@link Replace} creates its node if the host does not have it. The name must be new to
     * the ring and end in a number, such as {@code shop-4}, which selects the CQL port. The node starts with the host from then on.
     * After a refusal or a failure, it keeps running outside the ring: repeat the request, or send {@link CancelJoin}.
     *
     * @param replyTo receives exactly one outcome: when the operation ends, or when its node or the host stops
     */
    public record Operate(Request request, ActorRef<? super Operation.Outcome> replyTo) implements CommandWithOutcome {
        /** Rejects null, also within the request. */
        public Operate {
            requireNoNull(request, "request");
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /**
     * Forces the removals that this host's nodes coordinate ({@code nodetool removenode force}). They stop waiting for nodes
     * that are down, stream what the live replicas have, and report the other ranges.
     *
     * @param replyTo receives {@code Completed}, or {@code Refused} if no removal is in progress
     */
    public record ForceRemoval(ActorRef<? super Operation.Outcome> replyTo) implements CommandWithOutcome {
        /** Rejects null. */
        public ForceRemoval {
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /**
     * Decommissions all nodes of the host, one at a time. Rejected unless all of them can leave. The host actor keeps
     * running.
     *
     * @param force whether to continue if fewer nodes than a keyspace's replication factor would remain
     * @param replyTo receives the outcome after the last node has left, or at the first failure
     */
    @API(status = API.Status.INTERNAL)
    public record Leave(boolean force, ActorRef<? super Operation.Outcome> replyTo) implements Command {
        /** Rejects null. */
        public Leave {
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /**
     * Founds the ring now, with this host and all hosts without a ring that it has met ({@code ringsim admin init}).
     *
     * @param replyTo receives {@code Completed} once the ring is founded; {@code Refused} if this host knows of an
     *     existing ring; or {@code Failed} if a founder did not respond
     */
    public record Init(ActorRef<? super Operation.Outcome> replyTo) implements CommandWithOutcome {
        /** Rejects null. */
        public Init {
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /**
     * Flushes or compacts the store of a node.
     *
     * @param node a running node of this host
     */
    @API(status = API.Status.INTERNAL)
    public record Maintain(NodeId node, MaintenanceTask task, ActorRef<? super Maintenance.Result> replyTo)
            implements Command {
        /** Rejects null. */
        public Maintain {
            Objects.requireNonNull(node, "node");
            Objects.requireNonNull(task, "task");
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /** Requests the snapshots of a running node. */
    @API(status = API.Status.INTERNAL)
    public record ListSnapshots(NodeId node, ActorRef<? super Snapshots.SearchOutcome> replyTo) implements Command {
        /** Rejects null. */
        public ListSnapshots {
            Objects.requireNonNull(node, "node");
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /** A maintenance task for a node's store. */
    @API(status = API.Status.INTERNAL)
    public enum MaintenanceTask {
        /** Flushes all memtables. */
        FLUSH,
        /** Runs a major compaction. */
        COMPACT
    }

    /**
     * Subscribes to the events of the host's nodes. The subscription ends when the subscriber terminates.
     *
     * @param watcher receives the current mode of each started node, and then every event
     */
    public record Watch(ActorRef<? super Node.Event> watcher) implements Command {
        /** Rejects null. */
        public Watch {
            Objects.requireNonNull(watcher, "watcher");
        }
    }

    /**
     * Subscribes to the Prepare, File, Retry, Received and Complete messages of all stream sessions of the host's nodes, and
     * to the one outcome of each end. The subscription ends when the subscriber terminates. A slow subscriber does not
     * slow the sessions.
     *
     * @param watcher receives a description of each message that a node sends or receives from now on. If both ends of a
     *     session run on this host, both report the message
     */
    public record WatchSessions(ActorRef<? super SessionMessage> watcher) implements Command {
        /** Rejects null. */
        public WatchSessions {
            Objects.requireNonNull(watcher, "watcher");
        }
    }

    /**
     * Flushes and stops all nodes, so that no commit log needs to be replayed at the next start. The host actor keeps
     * running.
     *
     * @param replyTo receives the outcome when all nodes have stopped. It is {@code Failed} if a node could not flush, whose writes
     *     then remain in its commit log
     */
    public record Drain(ActorRef<? super Operation.Outcome> replyTo) implements CommandWithOutcome {
        /** Rejects null. */
        public Drain {
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /**
     * The reply to {@link FindNode}.
     *
     * @param node empty unless the node runs on this host
     * @param address where clients reach the node; empty unless its CQL server listens
     */
    public record Found(Optional<ActorRef<Node.Command>> node, Optional<InetSocketAddress> address) {}

    /** The lifecycle phases of a host, in order. */
    public enum Phase {
        /** The host has not joined its ring yet, and has started no node. Each node reports the reason as its problem. */
        WAITING,
        /** The host has started its nodes. */
        RUNNING,
        /** The nodes are flushing and stopping. */
        DRAINING,
        /** All nodes have stopped. The host starts no further node. */
        DRAINED
    }

    /**
     * A snapshot of the host: the reply to {@link GetState}.
     *
     * @param nodes the host's nodes, in name order
     * @param actors the actor of each running node. It terminates when the node stops or crashes, so it can be watched. A node that
     *     starts again has a new actor
     * @param endpoints the state of all nodes of the ring, as far as this host knows it
     * @param netstats the running streams of its nodes, as lines in the format of {@code nodetool netstats}
     * @param metrics internal metrics, which are not API
     */
    public record State(
            Phase phase,
            List<HostedNode> nodes,
            SortedMap<NodeId, ActorRef<Node.Command>> actors,
            @API(status = API.Status.INTERNAL) List<Endpoint> endpoints,
            List<String> netstats,
            @API(status = API.Status.INTERNAL) HostMetrics metrics) {
        /** Copies the collections into unmodifiable ones. */
        public State {
            nodes = List.copyOf(nodes);
            actors = Collections.unmodifiableSortedMap(new TreeMap<>(actors));
            endpoints = List.copyOf(endpoints);
            netstats = List.copyOf(netstats);
        }
    }

    /** Effectively unlimited, because a flush or a compaction can take arbitrarily long. */
    static final Duration NO_TIMEOUT = Duration.ofDays(30);

    private static final Duration STATE_TIMEOUT = Duration.ofSeconds(30);
    static final Duration MONITORING_TIMEOUT = Duration.ofSeconds(5);

    private final ActorSystem<?> system;
    private final HostSettings settings;
    private final Optional<ActorRef<Command>> actor;
    private final CompletableFuture<Done> terminated;
    /** The outcome of the operations that are still running when the host terminates. */
    private final CompletableFuture<Operation.Outcome> stopped;

    /** The failure of a call while no host is running. */
    private final RingException notRunning;

    private final Runnable stop;
    private volatile boolean isStopping;

    private RingHost(
            ActorSystem<?> system,
            HostSettings settings,
            Optional<ActorRef<Command>> actor,
            CompletableFuture<Done> terminated,
            RingException notRunning,
            Runnable stop) {
        this.system = system;
        this.settings = settings;
        this.actor = actor;
        this.terminated = terminated;
        this.stopped =
                terminated.handle((done, failure) -> RingException.outcomeOf(failure == null ? notRunning : failure));
        this.notRunning = notRunning;
        this.stop = stop;
    }

    /** Returns an unmodifiable copy of the throttles of {@link SetThrottles}, or throws if they are invalid. */
    static Map<String, String> validThrottles(Map<String, String> throttles) {
        var names = SettingTable.streamThrottles().stream().map(Setting::name).toList();
        var copy = new TreeMap<>(throttles);
        if (copy.isEmpty() || !names.containsAll(copy.keySet())) {
            throw new MalformedTextException(
                    copy.isEmpty() ? "no throttle was given" : copy.keySet() + " are not all stream throttles",
                    "use one or more of " + String.join(", ", names));
        }
        copy.values().forEach(Units::rate);
        return Collections.unmodifiableSortedMap(copy);
    }

    /** Throws a {@link NullPointerException} that names the place of a null in a value, or in its public records. */
    private static void requireNoNull(Object value, String name) {
        var type = Objects.requireNonNull(value, name).getClass();
        if (type.isRecord() && Modifier.isPublic(type.getModifiers())) {
            for (var component : type.getRecordComponents()) {
                try {
                    requireNoNull(component.getAccessor().invoke(value), name + "." + component.getName());
                } catch (ReflectiveOperationException inaccessible) {
                    throw new IllegalStateException(inaccessible);
                }
            }
        }
    }

    /** Starts a host as a system actor, if this member has the role. */
    static RingHost start(
            ActorSystem<?> system, HostSettings settings, String name, ActorRef<RingGateway.Command> gateway) {
        var terminated = new CompletableFuture<Done>();
        if (!HostSupervisor.hasRole(system, settings)) {
            gateway.tell(new RingGateway.Configure(settings));
            return new RingHost(
                    system,
                    settings,
                    Optional.empty(),
                    terminated,
                    HostSupervisor.missingRoleException(settings),
                    () -> terminated.complete(Done.getInstance()));
        }
        var supervisor = system.systemActorOf(
                HostSupervisor.create(settings, gateway, Optional.of(terminated)), name, BlockingIo.DISPATCHER);
        gateway.tell(new RingGateway.Register(supervisor, settings));
        var stopped = new RingException(RingException.Kind.FAILED, "the host has stopped; Ring.init starts it again");
        return new RingHost(
                system,
                settings,
                Optional.of(supervisor),
                terminated,
                stopped,
                () -> supervisor.tell(HostSupervisor.Signal.STOP));
    }

    /**
     * Returns the host that is the guardian of an actor system, as in a process or a test ring. Its operations do not wait for
     * the host to start, and a refusal is final at once.
     *
     * @param stop terminates the actor system, without blocking
     */
    @API(status = API.Status.INTERNAL)
    public static RingHost ofGuardian(ActorSystem<Command> system, HostSettings settings, Runnable stop) {
        var terminated = Stages.direct(system.getWhenTerminated()).toCompletableFuture();
        var stopped = new RingException(RingException.Kind.FAILED, "the host has stopped");
        return new RingHost(system, settings, Optional.of(system), terminated, stopped, stop);
    }

    /**
     * Returns a host as a behavior, to run it under your own supervision instead of calling {@link Ring#init}. The methods
     * of {@link Ring} use this host too. An actor system runs one host at a time: a second one starts only if the first is stopping.
     *
     * <p>The actor fails with a {@link RingException} for the reasons that {@link #whenTerminated} lists, or if this member
     * lacks the role. It opens files, so spawn it on a dispatcher such as {@code ringsim.blocking-io-dispatcher}.
     *
     * @param settings the nodes, their data directory and the ring's settings
     */
    public static Behavior<Command> create(HostSettings settings) {
        return Behaviors.setup(context -> {
            var gateway = Ring.get(context.getSystem()).gateway();
            // Register first, which clears the failure of the previous host. That failure would otherwise fail the
            // creation of the tables.
            gateway.tell(new RingGateway.Register(context.getSelf(), settings));
            Ring.get(context.getSystem()).onHostStarting(settings);
            return HostSupervisor.create(settings, gateway, Optional.empty());
        });
    }

    /** {@return whether this member has the role, and so runs nodes} If not, all operations are refused. */
    public boolean storesData() {
        return actor.isPresent();
    }

    /**
     * {@return the actor that accepts the host's messages}
     *
     * @throws RingException unless this member {@linkplain #storesData stores data}
     */
    public ActorRef<Command> ref() {
        return actor.orElseThrow(() -> notRunning);
    }

    /** {@return a snapshot of the host and its nodes} The stage fails with a {@link RingException} if no host is running. */
    public CompletionStage<State> state() {
        return ask(GetState::new, STATE_TIMEOUT);
    }

    /** {@return the host's nodes, in name order} The future fails if the host does not respond within five seconds. */
    @API(status = API.Status.INTERNAL)
    public CompletableFuture<List<HostedNode>> hostedNodes() {
        return this.<State>ask(GetState::new, MONITORING_TIMEOUT).thenApply(State::nodes);
    }

    /** Sends {@link ForceRemoval}. The future fails if the host does not respond within five seconds. */
    @API(status = API.Status.INTERNAL)
    public CompletableFuture<Operation.Outcome> forceRemoval() {
        return ask(ForceRemoval::new, MONITORING_TIMEOUT);
    }

    /** Flushes and stops all nodes, as {@link Drain} does. */
    @API(status = API.Status.INTERNAL)
    public CompletableFuture<Operation.Outcome> drain() {
        return ask(Drain::new, NO_TIMEOUT);
    }

    <R> CompletableFuture<R> ask(Function<ActorRef<R>, Command> command, Duration timeout) {
        return actor.isEmpty() || terminated.isDone()
                ? CompletableFuture.failedFuture(notRunning)
                : ask(actor.get(), command, timeout);
    }

    <C, R> CompletableFuture<R> ask(ActorRef<C> target, Function<ActorRef<R>, C> message, Duration timeout) {
        try {
            return Stages.direct(AskPattern.<C, R>ask(target, message::apply, timeout, system.scheduler()))
                    .toCompletableFuture();
        } catch (IllegalStateException schedulerStopped) {
            return CompletableFuture.failedFuture(notRunning);
        }
    }

    /**
     * Creates a node in the host's datacenter and rack, and bootstraps it with the host's settings for tokens. A short form of
     * {@link #operate}.
     *
     * @param name a name that is new to the ring and ends in a number, such as {@code shop-4}
     * @return the bootstrap
     * @throws IllegalArgumentException if the name is empty or contains white space
     */
    public RingOperation bootstrap(String name) {
        return operate(Bootstrap.of(name, settings.location(), List.of()));
    }

    /**
     * {@return the operations of a node}
     *
     * @param name the name of a node of this host, or for {@link RingNode#remove} of any dead node
     */
    public RingNode node(String name) {
        return new RingNode(this, new NodeId(name));
    }

    /**
     * Runs any operation, by sending {@link Operate}.
     *
     * @param request the operation, which names a node of this host, a new node or a dead node
     */
    public RingOperation operate(Request request) {
        requireNoNull(request, "request"); // another actor creates the message
        return run(replyTo -> new Operate(request, replyTo));
    }

    /**
     * Decommissions all nodes of this host, one at a time. The member stays in its Akka cluster, and still serves requests.
     *
     * @return the operation, which is refused if fewer nodes than a keyspace's replication factor would remain
     */
    public RingOperation leave() {
        return run(replyTo -> new Leave(/* force= */ false, replyTo));
    }

    /**
     * Founds the ring now, with all hosts that have met. Use it with {@code initial-hosts = manual}.
     *
     * @return the operation, which is refused if the host knows of an existing ring
     */
    public RingOperation foundRing() {
        return run(Init::new);
    }

    /** Sends a command that replies with an outcome. */
    @API(status = API.Status.INTERNAL)
    public RingOperation run(Function<ActorRef<Operation.Outcome>, Command> command) {
        var operation = new RingOperation(system.executionContext());
        operation.endWhen(stopped);
        actor.ifPresentOrElse(
                host -> host.tell(new HostActor.Run(command, operation)),
                () -> operation.end(RingException.outcomeOf(notRunning)));
        return operation;
    }

    /**
     * Flushes and stops all nodes, and releases the data directory. Running operations fail. The nodes remain members of the
     * ring, and {@link Ring#init} starts them again. A coordinated shutdown does the same, so it needs no call.
     *
     * @return {@link #whenTerminated}
     */
    public CompletionStage<Done> stop() {
        isStopping = true;
        stop.run();
        return whenTerminated();
    }

    /**
     * {@return a stage that completes when the host has stopped} It fails with a {@link RingException} if the host stopped
     * by itself: its directory is locked, unusable or belongs to another ring, all of its nodes have failed, it cannot
     * bind its stream port, or the actor system already runs a host.
     */
    public CompletionStage<Done> whenTerminated() {
        return terminated.copy();
    }

    HostSettings settings() {
        return settings;
    }

    boolean isActive() {
        return !isStopping && !terminated.isDone();
    }

    /** Compares the settings, except the CQL ports and the data channels, whose TLS contexts lack {@code equals}. */
    boolean hasSettings(HostSettings other) {
        var ports = new ClientPorts("", 0);
        return settings.withoutChannels()
                .with(ports)
                .equals(other.withoutChannels().with(ports));
    }
}
