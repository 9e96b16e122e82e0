package io.ringsim.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.host.disk.HostDisks;
import io.ringsim.host.schema.SchemaDrift;
import io.ringsim.host.schema.SchemaFileUpdater;
import io.ringsim.network.remote.Hosts;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.event.Level;

/**
 * Polls the host, and logs changes that concern an operator: the host becomes ready or not ready for clients, a problem
 * of a disk or a table starts or ends, the configured schema differs from the live one, or a keyspace of an embedded
 * ring would lose its quorum with a single member.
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

    /** If true, readiness is logged by the {@link RingGateway} instead, which also knows the hosts of other members. */
    private final boolean isEmbedded;

    /**
     * The reason for not being ready that was logged last, or empty if "ready" was logged last. The initial empty
     * string differs from every real result, so the first result is always logged.
     */
    private Optional<String> lastLogged = Optional.of("");

    private StoreProblems problems = StoreProblems.NONE;
    private Map<String, Level> logged = new LinkedHashMap<>();
    private Optional<Node.State> lastChecked = Optional.empty();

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
                .onMessage(NodeState.class, reply -> onNodeState(reply.host(), Optional.of(reply.node())))
                .build();
    }

    private Behavior<Command> onPoll() {
        host.tell(new RingHost.GetState(getContext().messageAdapter(RingHost.State.class, HostState::new)));
        return this;
    }

    private Behavior<Command> onHost(RingHost.State state) {
        var currentProblems = StoreProblems.of(state.metrics().stores(), settings, disks);
        currentProblems
                .changesSince(problems)
                .forEach(change -> getContext().getLog().warn("{}", change));
        problems = currentProblems;
        var source = LiveRing.source(state);
        if (source.isEmpty()) {
            return onNodeState(state, Optional.empty());
        }
        var replyTo = getContext().messageAdapter(RingHost.Found.class, node -> new Found(state, node));
        host.tell(new RingHost.FindNode(source.get(), replyTo));
        return this;
    }

    private Behavior<Command> onFound(Found found) {
        var actor = found.node().node();
        if (actor.isPresent()) {
            var replyTo = getContext().messageAdapter(Node.State.class, state -> new NodeState(found.host(), state));
            actor.get().tell(new Node.GetState(replyTo));
        }
        return this;
    }

    private Behavior<Command> onNodeState(RingHost.State state, Optional<Node.State> node) {
        var ring = settings.ring();
        var reason = Readiness.notReadyReason(new LiveRing(ring.partitioner(), state, node));
        node.filter(member -> member.mode() == Mode.NORMAL).ifPresent(this::logWarnings);
        boolean logsReadiness = !isEmbedded && state.phase() == RingHost.Phase.RUNNING;
        if (logsReadiness && !reason.equals(lastLogged)) {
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
        return state.nodes().stream().anyMatch(node -> node.problem().isPresent())
                || HostLinks.hasUnreachableMember(getContext().getSystem());
    }

    private void logWarnings(Node.State node) {
        var system = getContext().getSystem();
        boolean hasSchemaFile = system.settings().config().hasPath(SchemaFileUpdater.STORAGE_CONF);
        if (hasSchemaFile || isAlreadyChecked(node)) { // SchemaFileUpdater logs the differences from a file
            return;
        }
        var findings = new LinkedHashMap<String, Level>();
        SchemaDrift.describeDifferences(
                        settings.ring().keyspaces(), settings.ring().schema(), node.schema(), isEmbedded)
                .forEach(difference -> findings.put(difference, Level.WARN));
        if (HostLinks.hasArtery(system)) {
            findings.putAll(MemberPlacement.findings(node.knowledge(), hosts));
        }
        var log = getContext().getLog();
        findings.forEach((text, level) -> {
            if (level != logged.get(text)) {
                Consumer<String> writer = level == Level.WARN ? log::warn : log::info;
                writer.accept(text);
            }
        });
        logged = findings;
        lastChecked = Optional.of(node);
    }

    private boolean isAlreadyChecked(Node.State node) {
        return lastChecked
                .filter(last ->
                        last.schema().equals(node.schema()) && last.knowledge().equals(node.knowledge()))
                .isPresent();
    }
}
