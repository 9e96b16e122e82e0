package io.ringsim.host;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.PostStop;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.client.RequestListener;
import io.ringsim.gossip.cluster.ClusterLayer;
import io.ringsim.gossip.cluster.ClusterLayerSettings;
import io.ringsim.host.cluster.ClusterFormation;
import io.ringsim.node.Node;
import io.ringsim.node.NodeSettings;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.Maintenance;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The actor that runs a host's nodes in real time, with real files. Spawn it in your own actor system; {@code ringsim
 * node} runs it as the guardian of a process. All nodes stop when this actor stops. Its commands and replies are
 * immutable, and can be sent from any thread.
 *
 * <p>In an Akka cluster, the nodes of all hosts form one ring, and the host waits until the ring is founded (see
 * {@link HostSettings.Joining}) and its actor system is a cluster member. With {@code akka.actor.provider = local}, the
 * nodes of this host are the whole ring.
 *
 * <p>All nodes start at once. Founding nodes and previous members take their place in the ring. New nodes join one at a time, because
 * only one range movement may be in progress ({@code cassandra.consistent.rangemovement}).
 *
 * <p>Single nodes can be added, stopped, crashed and restarted while the host runs. These commands are rejected unless
 * the host's phase is {@link Phase#RUNNING}.
 */
public final class RingHost extends AbstractBehavior<RingHost.Command> {
    /** The messages that a host accepts. */
    public sealed interface Command {}

    /**
     * Requests a snapshot of the host and its nodes.
     *
     * @param replyTo receives the snapshot
     */
    public record GetState(ActorRef<? super State> replyTo) implements Command {}

    /**
     * Requests the actor and the CQL address of a node of this host.
     *
     * @param node the name of the node
     * @param replyTo receives the reply, which is empty if the node is unknown or not running
     */
    public record FindNode(NodeId node, ActorRef<? super Found> replyTo) implements Command {}

    /**
     * Waits until a node is a member of the ring and, if the host has CQL ports, its CQL server is listening. There is
     * no timeout.
     *
     * @param node a node of this host
     * @param replyTo receives {@code Completed}; or {@code Failed} with the reason, if the node is not running, has
     *     left the ring, cannot join, or cannot listen
     */
    public record AwaitNode(NodeId node, ActorRef<? super Operation.Outcome> replyTo) implements Command {}

    /**
     * Starts another node and bootstraps it. After a failure the node keeps running, and {@link Operate} can bootstrap
     * it again. The settings do not change: list the node in them before the host's next start.
     *
     * @param node a name that is new to the ring and ends in a number, such as {@code host1-4}. The number selects the
     *     CQL port
     * @param location the node's datacenter and rack
     * @param tokens the node's tokens; if empty, it gets {@link HostSettings.Joining#tokens()} random ones
     * @param replyTo receives the outcome of the bootstrap
     */
    public record AddNode(
            NodeId node, Location location, List<Token> tokens, ActorRef<? super Operation.Outcome> replyTo)
            implements Command {
        /**
         * Copies the tokens into an unmodifiable list.
         *
         * @param node a name that is new to the ring and ends in a number, such as {@code host1-4}. The number selects the
         *     CQL port
         * @param location the node's datacenter and rack
         * @param tokens the node's tokens; if empty, it gets {@link HostSettings.Joining#tokens()} random ones
         * @param replyTo receives the outcome of the bootstrap
         */
        public AddNode {
            tokens = List.copyOf(tokens);
        }
    }

    /**
     * Stops a running node in an orderly way: closes its CQL server, flushes its memtables and fsyncs its commit log.
     *
     * @param node a running node of this host
     * @param replyTo receives the outcome when the node has stopped. It is {@code Failed} if the flush failed or took
     *     more than a minute; the node stops in either case
     */
    public record StopNode(NodeId node, ActorRef<? super Operation.Outcome> replyTo) implements Command {}

    /**
     * Stops a running node without a flush, as a power loss does. Writes that were not fsynced are lost if the node's
     * disk is in memory or simulated; a real disk keeps them.
     *
     * @param node a running node of this host
     * @param replyTo receives the outcome when the node has stopped
     */
    public record CrashNode(NodeId node, ActorRef<? super Operation.Outcome> replyTo) implements Command {}

    /**
     * Starts a node that was stopped, crashed or failed, with its data and on its previous port.
     *
     * @param node a node of this host
     * @param replyTo receives the same reply as for {@link AwaitNode}, or {@code Refused} if the node is running
     */
    public record RestartNode(NodeId node, ActorRef<? super Operation.Outcome> replyTo) implements Command {}

    /**
     * Cancels the bootstrap or replacement of a node, whether it is running, waiting for its turn, or being retried. The
     * other nodes forget the node's pending ranges, and the node deletes the data that it has received. It stays
     * outside the ring until {@link ResumeJoin}, or until it or its host restarts.
     *
     * @param node a running node of this host
     * @param replyTo receives {@code Completed}, or {@code Refused} if the node is not joining
     */
    public record CancelJoin(NodeId node, ActorRef<? super Operation.Outcome> replyTo) implements Command {}

    /**
     * Starts the join of a node again after {@link CancelJoin}. The node streams all of its ranges. If the attempt fails,
     * the host retries it, as it does for any new node.
     *
     * @param node a node of this host
     * @param replyTo receives the same reply as for {@link AwaitNode}, or {@code Refused} if the node's join is not
     *     cancelled
     */
    public record ResumeJoin(NodeId node, ActorRef<? super Operation.Outcome> replyTo) implements Command {}

    /**
     * Runs an operation on the node that the request names. An operation on a dead node, such as a removal, runs on the
     * first other member of this host.
     *
     * @param request the operation
     * @param replyTo receives exactly one outcome, when the operation ends or its node stops
     */
    public record Operate(Request request, ActorRef<? super Operation.Outcome> replyTo) implements Command {}

    /**
     * Completes the removals that this host's nodes coordinate, without waiting for their streams ({@code nodetool
     * removenode force}).
     *
     * @param replyTo receives {@code Completed}, or {@code Refused} if no removal is in progress
     */
    public record ForceRemoval(ActorRef<? super Operation.Outcome> replyTo) implements Command {}

    /**
     * Decommissions all nodes of the host, one at a time. Rejected unless all of them can leave. The host actor keeps
     * running.
     *
     * @param force whether to continue if fewer nodes than a keyspace's replication factor would remain
     * @param replyTo receives the outcome after the last node has left, or at the first failure
     */
    public record Leave(boolean force, ActorRef<? super Operation.Outcome> replyTo) implements Command {}

    /**
     * Founds the ring now, with this host and all hosts without a ring that it has met ({@code ringsim admin init}).
     *
     * @param replyTo receives {@code Completed} once the ring is founded; {@code Refused} if this host knows of an
     *     existing ring; or {@code Failed} if a founder did not respond
     */
    public record Init(ActorRef<? super Operation.Outcome> replyTo) implements Command {}

    /**
     * Flushes or compacts the store of a node.
     *
     * @param node a running node of this host
     * @param task the task to run
     * @param replyTo receives the result
     */
    @API(status = API.Status.INTERNAL)
    public record Maintain(NodeId node, MaintenanceTask task, ActorRef<? super Maintenance.Result> replyTo)
            implements Command {}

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
    public record Watch(ActorRef<? super Node.Event> watcher) implements Command {}

    /**
     * Flushes and stops all nodes, so that no commit log needs to be replayed at the next start. The host actor keeps
     * running.
     *
     * @param replyTo receives the reply when all nodes have stopped
     */
    public record Drain(ActorRef<? super Drained> replyTo) implements Command {}

    /**
     * The reply to {@link Drain}.
     *
     * @param problems one message for each node that could not flush, whose writes remain in its commit log; empty on
     *     success
     */
    public record Drained(List<String> problems) {
        /**
         * Copies the problems into an unmodifiable list.
         *
         * @param problems one message for each node that could not flush, whose writes remain in its commit log; empty on
         *     success
         */
        public Drained {
            problems = List.copyOf(problems);
        }
    }

    /**
     * The reply to {@link FindNode}.
     *
     * @param node empty unless the node runs on this host
     * @param address where clients reach the node; empty unless its CQL server listens
     */
    public record Found(Optional<ActorRef<Node.Command>> node, Optional<InetSocketAddress> address) {}

    private record FormationProgressed(ClusterFormation.Progress progress) implements Command {}

    private record NodeEvent(Node.Event event) implements Command {}

    private record NodeStateChanged(Node.State state) implements Command {}

    private record JoinAttempted(HostJoin.JoinResult what) implements Command {}

    private record ListenerChanged(CqlListener.ListenerState listener) implements Command {}

    private record LeaveEnded(Operation.Outcome outcome, ActorRef<? super Operation.Outcome> replyTo)
            implements Command {}

    private record CancellationEnded(CancelJoin command, Operation.Outcome outcome) implements Command {}

    private record Flushed(NodeId node, ActorRef<Node.Command> actor, Maintenance.Result maintenanceResult)
            implements Command {}

    /** A caller that waits for a node to start or to stop. */
    private record Waiter(NodeId node, ActorRef<? super Operation.Outcome> replyTo) {}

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
     * @param phase the host's lifecycle phase
     * @param nodes the host's nodes, in name order
     * @param endpoints the state of all nodes of the ring, as far as this host knows it
     * @param netstats the running streams of its nodes, as lines in the format of {@code nodetool netstats}
     * @param metrics internal metrics, which are not API
     */
    public record State(
            Phase phase,
            List<HostedNode> nodes,
            List<Endpoint> endpoints,
            List<String> netstats,
            @API(status = API.Status.INTERNAL) HostMetrics metrics) {
        /**
         * Copies the lists into unmodifiable ones.
         *
         * @param phase the host's lifecycle phase
         * @param nodes the host's nodes, in name order
         * @param endpoints the state of all nodes of the ring, as far as this host knows it
         * @param netstats the running streams of its nodes, as lines in the format of {@code nodetool netstats}
         * @param metrics internal metrics, which are not API
         */
        public State {
            nodes = List.copyOf(nodes);
            endpoints = List.copyOf(endpoints);
            netstats = List.copyOf(netstats);
        }
    }

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration FLUSH_TIMEOUT = Duration.ofMinutes(1);

    /** Valid node names, also used for actors and directories. The final digit avoids clashes with other child actors. */
    private static final Pattern NODE_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*\\d");

    private final HostSettings settings;
    private final ClusterLayer layer;
    private final HostLinks links;
    private final HostWiring wiring;
    private final NodeStartup starts;
    private final FoundingNodes founders;
    private final Optional<ActorRef<ClusterFormation.Command>> formation;
    private final HostedNodes nodes;
    private final Optional<CqlListeners> listeners;
    private final HostStreams streams = new HostStreams();
    private final Set<ActorRef<? super Node.Event>> watchers = new LinkedHashSet<>();
    private final List<Waiter> awaitingStart = new ArrayList<>();
    private final List<Waiter> awaitingStop = new ArrayList<>();
    private final List<ActorRef<? super Drained>> awaitingDrain = new ArrayList<>();
    /** The nodes that stopped without a successful flush, each with a message. */
    private final SortedMap<NodeId, String> flushFailures = new TreeMap<>();

    private Phase phase = Phase.WAITING;
    private @Nullable ActorRef<HostJoin.Command> join;
    private boolean isLeaving;

    /**
     * Returns the behavior of a host. The actor fails at startup if it cannot bind the port for streamed files, or if its data
     * directory has a newer format version, or is not empty and has none. It
     * opens files when it starts, so spawn it on a dispatcher for blocking I/O.
     *
     * @param settings the nodes, their data directory and the ring's settings
     * @return the behavior to spawn
     */
    public static Behavior<Command> create(HostSettings settings) {
        return Behaviors.setup(context -> {
            DataFormat.claim(settings.directory());
            return create(settings, HostParts.of(HostDisks.in(settings.directory()), RequestListener.NONE));
        });
    }

    static Behavior<Command> create(HostSettings settings, HostParts parts) {
        return Behaviors.setup(context -> new RingHost(context, settings, parts));
    }

    /**
     * Registers a coordinated shutdown task that drains the nodes before the system leaves its cluster. The task waits at
     * most 90 seconds, and logs a warning for each node that could not flush.
     *
     * @param system an actor system whose guardian is the host
     */
    public static void drainOnShutdown(ActorSystem<Command> system) {
        CoordinatedShutdown.get(system)
                .addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "drain-nodes", () -> drain(system));
    }

    private static CompletionStage<Done> drain(ActorSystem<Command> system) {
        return AskPattern.<Command, Drained>ask(system, Drain::new, DRAIN_TIMEOUT, system.scheduler())
                .thenApply(drained -> {
                    drained.problems()
                            .forEach(problem ->
                                    system.log().warn("a node did not flush before the shutdown: {}", problem));
                    return Done.getInstance();
                });
    }

    private RingHost(ActorContext<Command> context, HostSettings settings, HostParts parts) throws IOException {
        super(context);
        context.setLoggerName(RingHost.class);
        var system = context.getSystem();
        this.settings = settings;
        this.layer = ClusterLayer.create(context, ClusterLayerSettings.defaults());
        this.links = HostLinks.open(system, settings, layer.hosts());
        this.wiring = new HostWiring(settings, parts, layer, links);
        this.starts = new NodeStartup(settings, system);
        this.nodes = new HostedNodes(settings.nodes().keySet());
        context.spawn(ReadinessLogger.create(context.getSelf(), settings), "readiness");
        var opened = context.messageAdapter(CqlListener.ListenerState.class, ListenerChanged::new);
        this.listeners = settings.clients()
                .map(ports -> new CqlListeners(
                        context, settings.ring().cluster(), ports, layer.hosts(), parts.interceptor(), opened));
        boolean isWholeRing = !HostLinks.hasArtery(system);
        this.founders =
                new FoundingNodes(settings, parts.disks(), starts, Randomness.of(system, "founding"), isWholeRing);
        var progress = context.messageAdapter(ClusterFormation.Progress.class, FormationProgressed::new);
        if (isWholeRing) {
            this.formation = Optional.empty();
            context.getSelf().tell(new FormationProgressed(ClusterFormation.Joined.INSTANCE));
        } else {
            this.formation = Optional.of(ClusterFormation.start(
                    system,
                    parts.disks().ofHost(),
                    founders.formation(),
                    progress,
                    watcher -> context.getSelf().tell(new Watch(watcher))));
        }
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(FormationProgressed.class, wrapped -> onFormation(wrapped.progress()))
                .onMessage(Init.class, this::onInit)
                .onMessage(NodeStateChanged.class, changed -> onNodeState(changed.state()))
                .onMessage(JoinAttempted.class, attempt -> onJoinAttempted(attempt.what()))
                .onMessage(ListenerChanged.class, opened -> onListenerChanged(opened.listener()))
                .onMessage(NodeEvent.class, wrapped -> onNodeEvent(wrapped.event()))
                .onMessage(GetState.class, this::onGetState)
                .onMessage(FindNode.class, this::onFindNode)
                .onMessage(AwaitNode.class, await -> awaitStart(await.node(), await.replyTo()))
                .onMessage(AddNode.class, this::onAddNode)
                .onMessage(StopNode.class, stop -> onStopNode(stop.node(), stop.replyTo(), this::flushAndStop))
                .onMessage(CrashNode.class, crash -> onStopNode(crash.node(), crash.replyTo(), this::crash))
                .onMessage(RestartNode.class, this::onRestartNode)
                .onMessage(CancelJoin.class, this::onCancelJoin)
                .onMessage(CancellationEnded.class, this::onCancellationEnded)
                .onMessage(ResumeJoin.class, this::onResumeJoin)
                .onMessage(Operate.class, this::onOperate)
                .onMessage(ForceRemoval.class, this::onForceRemoval)
                .onMessage(Leave.class, this::onLeave)
                .onMessage(LeaveEnded.class, this::onLeaveEnded)
                .onMessage(Maintain.class, this::onMaintain)
                .onMessage(Watch.class, this::onWatch)
                .onMessage(Drain.class, this::onDrain)
                .onMessage(Flushed.class, this::onFlushed)
                .onSignal(ChildFailed.class, this::onFailed)
                .onSignal(Terminated.class, this::onTerminated)
                .onSignal(PostStop.class, stop -> onPostStop())
                .build();
    }

    private Behavior<Command> onInit(Init command) {
        if (phase != Phase.WAITING || formation.isEmpty()) {
            return refuse(
                    command.replyTo(), "this host is " + phase + "; only a host that waits for its ring can found it");
        }
        formation.get().tell(new ClusterFormation.Init(command.replyTo()));
        return this;
    }

    private Behavior<Command> onFormation(ClusterFormation.Progress progress) {
        if (phase != Phase.WAITING) {
            return this;
        } else if (progress instanceof ClusterFormation.Waiting waiting) {
            settings.nodes().keySet().forEach(node -> nodes.problem(node, Optional.of(waiting.reason())));
        } else {
            phase = Phase.RUNNING;
            settings.nodes().keySet().forEach(this::start);
            replyToStartWaiters();
        }
        return this;
    }

    private void start(NodeId node) {
        try {
            var own = starts.settingsOf(node);
            spawn(node, founders.beforeStartOf(node).map(own::withFounding).orElse(own));
        } catch (IOException failed) {
            getContext().getLog().error("{} cannot start: {}", node, failed.getMessage());
            nodes.failedToStart(node, String.valueOf(failed.getMessage()));
        }
    }

    private void spawn(NodeId node, NodeSettings own) {
        var watcher = getContext().messageAdapter(Node.Event.class, NodeEvent::new);
        var actor = getContext().spawn(Node.create(own, wiring, watcher), node.value());
        getContext().watch(actor);
        nodes.started(node, actor);
        flushFailures.remove(node);
        actor.tell(new Node.Watch(getContext().messageAdapter(Node.State.class, NodeStateChanged::new)));
    }

    private Behavior<Command> onNodeState(Node.State state) {
        wiring.observe(state);
        if (nodes.isLoading(state.node())) {
            nodes.recordLoaded(state.node(), state.record());
            joinOnceAllLoaded();
            replyToStartWaiters();
        }
        return this;
    }

    private void joinOnceAllLoaded() {
        if (join == null && phase == Phase.RUNNING && nodes.allRecordsLoaded()) {
            var candidates = nodes.takeNewNodes(starts::joining);
            if (candidates.isEmpty()) {
                return;
            }
            var attempt = getContext().messageAdapter(HostJoin.JoinResult.class, JoinAttempted::new);
            join = getContext()
                    .spawn(HostJoin.create(candidates, settings.joining().retry(), attempt), "ring-join");
            getContext().watch(join);
        }
    }

    private Behavior<Command> onJoinAttempted(HostJoin.JoinResult attempt) {
        nodes.problem(attempt.node(), attempt.problem());
        replyToStartWaiters();
        return this;
    }

    private Behavior<Command> onListenerChanged(CqlListener.ListenerState listener) {
        nodes.closed(listener.node(), listener.problem());
        listener.result().ifPresent(result -> listeners.orElseThrow().attempted(listener.node(), result));
        replyToStartWaiters();
        return this;
    }

    private Behavior<Command> onNodeEvent(Node.Event event) {
        nodes.onEvent(event);
        if (event instanceof Node.ModeChanged changed) {
            var node = changed.node();
            boolean isAwaited =
                    awaitingStart.stream().anyMatch(waiter -> waiter.node().equals(node));
            listeners.ifPresent(
                    all -> all.changed(node, changed.mode(), nodes.actor(node), isAwaited, this::afterPeers));
            if (listeners.filter(all -> all.isStarting(node)).isPresent()) {
                nodes.closed(node, Optional.of("its CQL port opens when it knows which peers are up"));
            }
            replyToStartWaiters();
        }
        if (event instanceof Node.Streamed streamed) {
            streams.onEvent(streamed.node(), streamed.event());
        }
        watchers.forEach(watcher -> watcher.tell(event));
        return this;
    }

    private Behavior<?> afterPeers(ActorRef<Node.Command> node, Behavior<?> listener) {
        return PeerWait.create(
                node, nodes.outOfService(), settings.tuning().operations().ringDelay(), listener);
    }

    private Behavior<Command> onGetState(GetState command) {
        var metrics = wiring.metrics(streams.metrics());
        var all = nodes.all(StoreProblems.of(metrics.stores(), settings));
        command.replyTo().tell(new State(phase, all, layer.endpoints(), streams.netstats(), metrics));
        return this;
    }

    private Behavior<Command> onFindNode(FindNode command) {
        var address = listeners.flatMap(all -> all.addressOf(command.node()));
        command.replyTo().tell(new Found(nodes.actor(command.node()), address));
        return this;
    }

    private Behavior<Command> awaitStart(NodeId node, ActorRef<? super Operation.Outcome> replyTo) {
        awaitingStart.add(new Waiter(node, replyTo));
        replyToStartWaiters();
        return this;
    }

    private void replyToStartWaiters() {
        awaitingStart.removeIf(waiter -> {
            var outcome = startOutcome(waiter.node());
            outcome.ifPresent(waiter.replyTo()::tell);
            return outcome.isPresent();
        });
    }

    private Optional<Operation.Outcome> startOutcome(NodeId node) {
        if (phase == Phase.WAITING) {
            return Optional.empty();
        }
        var outcome = nodes.startOutcome(node);
        boolean isMember = outcome.filter(Operation.Completed.class::isInstance).isPresent();
        return isMember && listeners.isPresent() ? listeners.get().outcome(node) : outcome;
    }

    private Behavior<Command> onAddNode(AddNode command) {
        var node = command.node();
        if (phase != Phase.RUNNING) {
            return refuse(command.replyTo(), "this host is " + phase);
        } else if (nodes.has(node) || layer.hosts().hostOf(node).isPresent()) {
            return refuse(command.replyTo(), "the ring already has a node " + node);
        } else if (!NODE_NAME.matcher(node.value()).matches()) {
            return refuse(
                    command.replyTo(),
                    "the name " + node + " must consist of letters, digits, '.', '_' and '-', and end in a number");
        } else if (listeners.filter(all -> !all.hasPortFor(node)).isPresent()) {
            return refuse(command.replyTo(), "the number of " + node + " is too large for a CQL port");
        }
        starts.add(node, command.location(), command.tokens());
        nodes.add(node);
        start(node);
        return onOperate(new Operate(starts.joining(node), command.replyTo()));
    }

    private Behavior<Command> onStopNode(
            NodeId node, ActorRef<? super Operation.Outcome> replyTo, Consumer<NodeId> stop) {
        if (phase != Phase.RUNNING) {
            return refuse(replyTo, "this host is " + phase);
        } else if (nodes.actor(node).isEmpty()) {
            return refuse(replyTo, nodes.unavailableReason(node));
        }
        awaitingStop.add(new Waiter(node, replyTo));
        listeners.ifPresent(all -> all.stop(node));
        stop.accept(node);
        return this;
    }

    private void crash(NodeId node) {
        wiring.crash(node);
        nodes.actor(node).ifPresent(getContext()::stop);
    }

    private Behavior<Command> onRestartNode(RestartNode command) {
        var node = command.node();
        if (phase != Phase.RUNNING) {
            return refuse(command.replyTo(), "this host is " + phase);
        } else if (!nodes.has(node)) {
            return refuse(command.replyTo(), nodes.unavailableReason(node));
        } else if (nodes.actor(node).isPresent()) {
            return refuse(command.replyTo(), node + " is running; stop or crash it first");
        }
        start(node);
        return awaitStart(node, command.replyTo());
    }

    private Behavior<Command> onCancelJoin(CancelJoin command) {
        var refusal =
                phase == Phase.RUNNING ? nodes.beginCancellation(command.node()) : Optional.of("this host is " + phase);
        if (refusal.isPresent()) {
            return refuse(command.replyTo(), refusal.get());
        }
        var self = getContext().getSelf();
        var delay = settings.tuning().operations().ringDelay();
        getContext()
                .spawnAnonymous(JoinCancellation.create(new JoinCancellation.Setup(
                        command.node(),
                        self,
                        layer,
                        wiring,
                        delay,
                        outcome -> self.tell(new CancellationEnded(command, outcome)))));
        return this;
    }

    private Behavior<Command> onCancellationEnded(CancellationEnded ended) {
        nodes.endCancellation(ended.command().node());
        ended.command().replyTo().tell(ended.outcome());
        return this;
    }

    private Behavior<Command> onResumeJoin(ResumeJoin command) {
        var refusal = phase == Phase.RUNNING ? nodes.resume(command.node()) : Optional.of("this host is " + phase);
        if (refusal.isPresent()) {
            return refuse(command.replyTo(), refusal.get());
        }
        joinOnceAllLoaded();
        return awaitStart(command.node(), command.replyTo());
    }

    private Behavior<Command> refuse(ActorRef<? super Operation.Outcome> replyTo, String reason) {
        replyTo.tell(new Operation.Refused(reason));
        return this;
    }

    private Behavior<Command> onOperate(Operate command) {
        var request = command.request();
        if (nodes.isCancelling(request.node())) {
            return refuse(command.replyTo(), "the join of " + request.node() + " is being cancelled");
        }
        var executor = nodes.executorOf(request);
        if (executor.isEmpty()) {
            return refuse(
                    command.replyTo(),
                    request.isRunByAnotherNode()
                            ? "no other node of this host is a member of the ring"
                            : nodes.unavailableReason(request.node()));
        }
        getContext().spawnAnonymous(operating(executor.get(), command));
        return this;
    }

    /** Runs an operation on a node. The caller receives an outcome even if the node stops first. */
    private static Behavior<Operation.Outcome> operating(ActorRef<Node.Command> node, Operate command) {
        return Behaviors.setup(context -> {
            context.watchWith(node, new Operation.Failed(node.path().name() + " stopped", List.of()));
            node.tell(new Node.Operate(command.request(), context.getSelf()));
            return Behaviors.receiveMessage(outcome -> {
                command.replyTo().tell(outcome);
                return Behaviors.stopped();
            });
        });
    }

    private Behavior<Command> onForceRemoval(ForceRemoval command) {
        command.replyTo().tell(nodes.forceRemoval());
        return this;
    }

    private Behavior<Command> onLeave(Leave command) {
        var refusal = leaveRejectionReason();
        if (refusal.isPresent()) {
            return refuse(command.replyTo(), refusal.get());
        }
        isLeaving = true;
        var ended = getContext()
                .messageAdapter(Operation.Outcome.class, outcome -> new LeaveEnded(outcome, command.replyTo()));
        var leave = HostLeave.create(nodes.actors(), command.force(), ended);
        getContext().watch(getContext().spawnAnonymous(leave));
        return this;
    }

    private Optional<String> leaveRejectionReason() {
        if (phase != Phase.RUNNING) {
            return Optional.of("this host is " + phase);
        }
        if (isLeaving) {
            return Optional.of("this host is already leaving");
        }
        return nodes.firstUnavailableReason();
    }

    private Behavior<Command> onLeaveEnded(LeaveEnded ended) {
        isLeaving = false;
        ended.replyTo().tell(ended.outcome());
        return this;
    }

    private Behavior<Command> onMaintain(Maintain command) {
        var store = wiring.storeOf(command.node());
        var node = nodes.actor(command.node());
        if (store.isEmpty() || node.isEmpty()) {
            command.replyTo().tell(new Maintenance.Failed(nodes.unavailableReason(command.node())));
            return this;
        }
        switch (command.task()) {
            case FLUSH -> store.get().tell(new Maintenance.Flush(command.replyTo()));
            case COMPACT -> store.get().tell(new Maintenance.Compact(command.replyTo()));
        }
        return this;
    }

    private Behavior<Command> onWatch(Watch command) {
        if (watchers.add(command.watcher())) {
            getContext().watch(command.watcher());
            nodes.modes().forEach(mode -> command.watcher().tell(mode));
        }
        return this;
    }

    private Behavior<Command> onDrain(Drain command) {
        awaitingDrain.add(command.replyTo());
        if (phase != Phase.DRAINING && phase != Phase.DRAINED) {
            phase = Phase.DRAINING;
            if (join != null) {
                getContext().stop(join);
            }
            nodes.running().forEach(this::flushAndStop);
            replyToStartWaiters();
        }
        replyIfDrained();
        return this;
    }

    private void flushAndStop(NodeId node) {
        var actor = nodes.actor(node).orElseThrow();
        var store = wiring.storeOf(node);
        if (store.isEmpty()) {
            getContext().stop(actor);
            return;
        }
        var host = getContext().getSelf();
        // ActorContext.ask would complete on a JDK thread, outside a simulation.
        getContext().spawnAnonymous(Behaviors.<Maintenance.Result>setup(context -> {
            context.setReceiveTimeout(FLUSH_TIMEOUT, new Maintenance.Failed("the flush timed out"));
            store.get().tell(new Maintenance.Flush(context.getSelf()));
            return Behaviors.receiveMessage(maintenanceResult -> {
                host.tell(new Flushed(node, actor, maintenanceResult));
                return Behaviors.stopped();
            });
        }));
    }

    private Behavior<Command> onFlushed(Flushed flushed) {
        // The node may have crashed and restarted during the flush.
        if (nodes.actor(flushed.node()).equals(Optional.of(flushed.actor()))) {
            if (flushed.maintenanceResult() instanceof Maintenance.Failed failed) {
                flushFailures.put(flushed.node(), flushed.node() + ": " + failed.reason());
            }
            getContext().stop(flushed.actor());
        }
        return this;
    }

    private void replyIfDrained() {
        if (phase == Phase.DRAINING && nodes.running().isEmpty()) {
            phase = Phase.DRAINED;
        }
        if (phase == Phase.DRAINED) {
            awaitingDrain.forEach(replyTo -> replyTo.tell(new Drained(List.copyOf(flushFailures.values()))));
            awaitingDrain.clear();
        }
    }

    /** Records the failure of one node. The host and its other nodes continue. */
    private Behavior<Command> onFailed(ChildFailed failed) {
        var ended = ended(failed.getRef());
        if (ended.isEmpty()) {
            throw new IllegalStateException(failed.getRef().path().name() + " failed", failed.cause());
        }
        var reason = String.valueOf(failed.cause().getMessage());
        getContext().getLog().error("{} stopped: {}", ended.get(), reason);
        nodes.problem(ended.get(), Optional.of(reason));
        replyToStartWaiters();
        return this;
    }

    private Behavior<Command> onTerminated(Terminated terminated) {
        watchers.removeIf(watcher -> watcher.equals(terminated.getRef()));
        if (join != null && join.path().equals(terminated.getRef().path())) {
            join = null;
            joinOnceAllLoaded();
        }
        ended(terminated.getRef());
        replyToStartWaiters();
        return this;
    }

    private Optional<NodeId> ended(ActorRef<?> actor) {
        var node = nodes.stopped(actor);
        node.ifPresent(ended -> {
            wiring.stopped(ended);
            streams.stopped(ended);
            listeners.ifPresent(all -> all.stop(ended));
            replyToStopWaiters(ended);
            joinOnceAllLoaded();
            replyIfDrained();
        });
        return node;
    }

    private void replyToStopWaiters(NodeId node) {
        var failure = flushFailures.get(node);
        Operation.Outcome outcome =
                failure == null ? new Operation.Completed(List.of()) : new Operation.Failed(failure, List.of());
        var waiters = awaitingStop.stream()
                .filter(waiter -> waiter.node().equals(node))
                .toList();
        waiters.forEach(waiter -> waiter.replyTo().tell(outcome));
        awaitingStop.removeAll(waiters);
    }

    private Behavior<Command> onPostStop() throws IOException {
        links.close();
        return this;
    }
}
