package io.ringsim.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import io.ringsim.host.config.HostConfig;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.host.schema.SchemaDrift;
import io.ringsim.network.remote.Hosts;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Polls the host, and logs when it becomes ready or not ready for clients, with the reason. Also logs when a problem of
 * a disk or a table starts and ends, where the configured schema differs from the live one, and which keyspaces of an embedded ring need all of its members.
 */
final class ReadinessLogger extends AbstractBehavior<ReadinessLogger.Command> {
    sealed interface Command {}

    enum Poll implements Command {
        INSTANCE
    }

    private record HostState(RingHost.State state) implements Command {}

    private record Found(RingHost.State host, RingHost.Found node) implements Command {}

    private record NodeState(RingHost.State host, Node.State node) implements Command {}

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final ActorRef<RingHost.Command> host;
    private final HostSettings settings;
    private final HostDisks disks;
    private final Hosts hosts;

    /** The {@link RingGateway} logs the readiness of an embedded host, whose member can also use other hosts. */
    private final boolean isEmbedded;

    private Optional<String> lastLogged = Optional.of("");
    private StoreProblems problems = StoreProblems.NONE;
    private List<String> warnings = List.of();
    private Optional<Node.State> checked = Optional.empty();

    static Behavior<Command> create(
            ActorRef<RingHost.Command> host, HostSettings settings, HostDisks disks, boolean isEmbedded, Hosts hosts) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new ReadinessLogger(context, timers, host, settings, disks, isEmbedded, hosts)));
    }

    private ReadinessLogger(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            ActorRef<RingHost.Command> host,
            HostSettings settings,
            HostDisks disks,
            boolean isEmbedded,
            Hosts hosts) {
        super(context);
        this.hosts = hosts;
        this.isEmbedded = isEmbedded;
        this.host = host;
        this.settings = settings;
        this.disks = disks;
        context.setLoggerName(ReadinessLogger.class);
        timers.startTimerWithFixedDelay(Poll.INSTANCE, INTERVAL);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(Poll.INSTANCE, this::onPoll)
                .onMessage(HostState.class, reply -> onHost(reply.state()))
                .onMessage(Found.class, this::onFound)
                .onMessage(NodeState.class, seen -> onNodeState(seen.host(), Optional.of(seen.node())))
                .build();
    }

    private Behavior<Command> onPoll() {
        host.tell(new RingHost.GetState(getContext().messageAdapter(RingHost.State.class, HostState::new)));
        return this;
    }

    private Behavior<Command> onHost(RingHost.State state) {
        var now = StoreProblems.of(state.metrics().stores(), settings, disks);
        now.since(problems).forEach(change -> getContext().getLog().warn("{}", change));
        problems = now;
        var source = LiveRing.source(state);
        if (source.isEmpty()) {
            return onNodeState(state, Optional.empty());
        }
        var replyTo = getContext().messageAdapter(RingHost.Found.class, node -> new Found(state, node));
        host.tell(new RingHost.FindNode(source.get(), replyTo));
        return this;
    }

    private Behavior<Command> onFound(Found found) {
        found.node()
                .node()
                .ifPresent(node -> node.tell(new Node.GetState(
                        getContext().messageAdapter(Node.State.class, state -> new NodeState(found.host(), state)))));
        return this;
    }

    private Behavior<Command> onNodeState(RingHost.State state, Optional<Node.State> node) {
        var ring = settings.ring();
        var reason = Readiness.notReadyReason(new LiveRing(ring.partitioner(), state, node));
        node.filter(member -> member.mode() == Mode.NORMAL).ifPresent(this::logWarnings);
        if (!isEmbedded && state.phase() == RingHost.Phase.RUNNING && !reason.equals(lastLogged)) {
            if (reason.isEmpty()) {
                getContext().getLog().info("ready for clients");
            } else if (lastLogged.isEmpty() && hasFault(state)) {
                getContext().getLog().warn("no longer ready for clients: {}", reason.get());
            } else {
                getContext().getLog().info("not ready for clients: {}", reason.get());
            }
            lastLogged = reason;
        }
        return this;
    }

    /**
     * Returns whether a node has a problem, or a host is unreachable without having been stopped. Otherwise only an
     * operator makes a host unready: by a leave or a drain, or by stopping other hosts.
     */
    private boolean hasFault(RingHost.State state) {
        var system = getContext().getSystem();
        return state.nodes().stream().anyMatch(node -> node.problem().isPresent())
                || (HostLinks.hasArtery(system)
                        && Cluster.get(system).state().getUnreachable().stream()
                                .anyMatch(member -> member.status() != MemberStatus.exiting()));
    }

    private void logWarnings(Node.State node) {
        var system = getContext().getSystem();
        if (system.settings().config().hasPath(HostConfig.STORAGE_CONF) // SchemaFileUpdater logs the differences
                || checked.filter(last -> last.schema().equals(node.schema())
                                && last.knowledge().equals(node.knowledge()))
                        .isPresent()) {
            return;
        }
        var now = new ArrayList<>(
                SchemaDrift.between(settings.ring().keyspaces(), settings.ring().schema(), node.schema(), isEmbedded));
        if (isEmbedded && HostLinks.hasArtery(system)) {
            now.addAll(MemberPlacement.warnings(node.knowledge(), hosts));
        }
        now.stream()
                .filter(warning -> !warnings.contains(warning))
                .forEach(warning -> getContext().getLog().warn("{}", warning));
        warnings = now;
        checked = Optional.of(node);
    }
}
