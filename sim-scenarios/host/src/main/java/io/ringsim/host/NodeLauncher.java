package io.ringsim.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.host.HostActor.Flushed;
import io.ringsim.host.RingHost.Command;
import io.ringsim.host.RingHost.CrashNode;
import io.ringsim.host.RingHost.StopNode;
import io.ringsim.host.disk.DirectoryKeeper;
import io.ringsim.node.Node;
import io.ringsim.node.NodeSettings;
import io.ringsim.operation.Operation;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.storage.disk.Inventory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Starts and stops the actors of a host's nodes. Runs on the {@link HostActor}, which watches these actors. */
final class NodeLauncher {
    record NodeEvent(Node.Event event) implements Command {}

    record NodeStateChanged(Node.State state) implements Command {}

    private static final Duration FLUSH_TIMEOUT = Duration.ofMinutes(1);

    private final HostComponents host;
    private final ActorContext<Command> context;
    private final NodeStartup startup;
    private final HostWiring wiring;
    private final HostedNodes nodes;
    private final DirectoryKeeper directories;
    private final FoundingNodes foundingNodes;

    /** The nodes that start once the host may use its directories again. */
    private final Set<NodeId> awaitingDirectories = new TreeSet<>();

    NodeLauncher(HostComponents host, DirectoryKeeper directories, FoundingNodes foundingNodes) {
        this.host = host;
        this.context = host.context();
        this.startup = host.startup();
        this.wiring = host.wiring();
        this.nodes = host.nodes();
        this.directories = directories;
        this.foundingNodes = foundingNodes;
    }

    /**
     * Prepares and checks a node's directories, and then spawns the node. A failure is recorded as the node's problem
     * instead of being thrown. The disk is prepared first, because each later step reads the files that the earlier
     * steps have written or deleted.
     */
    void start(NodeId node) {
        try {
            // If the directories cannot be prepared, the node stays in the set, and a later check starts it.
            awaitingDirectories.add(node);
            directories.prepare(node);
            awaitingDirectories.remove(node);
            if (host.following().isPresent() && foundingNodes.deleteIfLeft(node)) {
                context.getLog()
                        .warn(
                                "{} is no longer a member of the ring, so it has deleted its data and joins as a new node",
                                node);
            }
            Inventory.create(host.disks().of(node).disk());
            var founding = foundingNodes.prepareStart(node);
            boolean isEmbeddedInCluster = host.isEmbedded() && HostLinks.hasArtery(context.getSystem());
            if (isEmbeddedInCluster && !foundingNodes.isMember(node)) {
                checkPlacement();
            }

            wiring.prepareLaunch(
                    context.getSystem(), node, startup.joinRequestOf(node).tokens(), startup.tokenOrigin(node));
            var nodeSettings = startup.settingsOf(node);
            spawn(node, founding.map(nodeSettings::withFounding).orElse(nodeSettings));
        } catch (IOException failed) {
            context.getLog().error("{} cannot start: {}", node, failed.getMessage());
            nodes.recordStartFailure(node, String.valueOf(failed.getMessage()));
            host.hooks().onStopped(node, Optional.of(String.valueOf(failed.getMessage())));
        }
    }

    /** Throws if a new node would give this member two replicas of a range. */
    private void checkPlacement() throws IOException {
        var system = context.getSystem();
        int memberCount =
                MemberPlacement.storingMembers(system, host.settings()).size();
        var refusal = MemberPlacement.refusalReason(system, host.settings(), memberCount);
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
    }

    private void spawn(NodeId node, NodeSettings nodeSettings) {
        var watcher = context.messageAdapter(Node.Event.class, NodeEvent::new);
        var actor = context.spawn(host.hooks().node(nodeSettings, wiring, watcher), node.value());
        context.watch(actor);
        nodes.recordStarted(node, actor);
        host.replies().clearFlushFailure(node);
        actor.tell(new Node.Watch(context.messageAdapter(Node.State.class, NodeStateChanged::new)));
    }

    void stop(StopNode command) {
        if (tryBeginStop(command.node(), command.replyTo())) {
            flushAndStop(command.node());
        }
    }

    /** Simulates a crash of the node, which stops without a flush. */
    void crash(CrashNode command) {
        if (tryBeginStop(command.node(), command.replyTo())) {
            wiring.crash(command.node());
            nodes.actor(command.node()).ifPresent(context::stop);
        }
    }

    /** Closes the node's CQL port, and lets the caller wait for its stop. Refuses the caller if the node is not running. */
    private boolean tryBeginStop(NodeId node, ActorRef<? super Operation.Outcome> replyTo) {
        if (nodes.actor(node).isEmpty()) {
            replyTo.tell(new Operation.Refused(nodes.unavailableReason(node)));
            return false;
        }
        host.replies().awaitStop(node, replyTo);
        host.cqlPorts().close(node);
        return true;
    }

    /** Flushes the store of a running node, and stops the node once the flush has ended. */
    void flushAndStop(NodeId node) {
        var actor = nodes.actor(node).orElseThrow();
        var store = wiring.storeOf(node);
        if (store.isEmpty()) {
            context.stop(actor);
            return;
        }
        context.spawnAnonymous(flushRelay(context.getSelf(), store.get(), result -> new Flushed(node, actor, result)));
    }

    /**
     * Returns an actor that flushes a store, and sends the result to the host. {@code ActorContext.ask} is not used,
     * because it completes on a JDK thread, which a simulation does not control.
     */
    private static Behavior<Maintenance.Result> flushRelay(
            ActorRef<Command> replyTo,
            ActorRef<LocalStore.Command> store,
            Function<Maintenance.Result, Flushed> toMessage) {
        return Behaviors.setup(context -> {
            context.setReceiveTimeout(FLUSH_TIMEOUT, new Maintenance.Failed("the flush timed out"));
            store.tell(new Maintenance.Flush(context.getSelf(), /* isDrain= */ true));
            return Behaviors.receiveMessage(result -> {
                replyTo.tell(toMessage.apply(result));
                return Behaviors.stopped();
            });
        });
    }

    void onFlushed(Flushed flushed) {
        // The node may have crashed and restarted during the flush.
        if (nodes.actor(flushed.node()).equals(Optional.of(flushed.actor()))) {
            if (flushed.maintenanceResult() instanceof Maintenance.Failed failed) {
                host.replies().recordFlushFailure(flushed.node(), failed.reason());
            }
            context.stop(flushed.actor());
        }
    }

    /**
     * Stops all nodes because the data directories are unusable, for example after a volume was unmounted. The nodes
     * are not flushed, because a flush would write to the wrong place.
     *
     * <p>A standalone process keeps running meanwhile, because after a restart it would mistake the empty mount point
     * for the directory of a new host. An embedded host fails instead.
     */
    void onDirectoriesUnusable(String refusal) {
        var reason = refusal + (host.isEmbedded() ? "" : ".\nThe node starts again once the directories are back");
        for (var node : nodes.runningNodes()) {
            context.getLog().error("{} stops: {}", node, reason);
            nodes.setProblem(node, Optional.of(reason));
            nodes.actor(node).ifPresent(context::stop);
            awaitingDirectories.add(node);
        }
    }

    /** Starts the nodes that have been waiting for the data directories. */
    void onDirectoriesUsable() {
        for (var node : List.copyOf(awaitingDirectories)) {
            if (nodes.actor(node).isEmpty()) {
                start(node);
            }
        }
    }
}
