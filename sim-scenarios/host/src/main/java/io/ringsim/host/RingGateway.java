package io.ringsim.host;

import akka.Done;
import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import io.ringsim.cql.server.DirectSession;
import io.ringsim.host.GatewayMessage.Execute;
import io.ringsim.host.GatewayMessage.HostStatus;
import io.ringsim.host.GatewayMessage.Reply;
import io.ringsim.host.cluster.ClusterFormation;
import io.ringsim.network.Inbox;
import io.ringsim.network.remote.HostNetwork;
import io.ringsim.network.remote.HostNetworkSettings;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * The actor behind the {@link Ring} extension, one in each actor system. As a client it routes the application's requests
 * to a host. As a server it executes the requests of all members on the local host, if there is one.
 *
 * <p>A gateway registers with the receptionist when its first host starts. The others then subscribe to its status. Their
 * messages use a {@link HostNetwork}, which fragments large values and reports lost connections.
 */
final class RingGateway extends AbstractBehavior<RingGateway.Command> {
    sealed interface Command {}

    record Submit(
            GatewayMessage.Call call, DirectSession.Parameters parameters, CompletableFuture<DirectSession.Page> result)
            implements Command {}

    record AwaitReady(CompletableFuture<Done> result) implements Command {}

    /** Gives a member without the role its cluster name and datacenter. */
    record Configure(HostSettings settings) implements Command {}

    /** Lets a supervisor start its host once all earlier ones have unregistered. */
    record Register(ActorRef<RingHost.Command> supervisor, HostSettings settings) implements Command {}

    record Unregister(ActorRef<RingHost.Command> supervisor, Optional<RingException> failure) implements Command {}

    record HostChanged(HostView view) implements Command {}

    /** The coordinated shutdown has reached a stage, and continues when {@code passed} completes. */
    record ShutdownReached(MemberShutdown.Stage stage, CompletableFuture<Done> passed) implements Command {}

    private record HostsListed(Receptionist.Listing listing) implements Command {}

    private record Received(NodeId from, GatewayMessage message) implements Command {}

    private record ConnectionLost(NodeId peer, String reason) implements Command {}

    private record Executed(Execution execution, Reply reply) implements Command {}

    private enum Tick implements Command {
        INSTANCE
    }

    /** A request that a local node is coordinating. */
    private record Execution(NodeId client, long id, ActorRef<Node.Command> node) {}

    private static final ServiceKey<Command> HOSTS = ServiceKey.create(Command.class, "ringsim-hosts");

    private static final Duration TICK = Duration.ofSeconds(1);
    /** The time for the stop of an ancestor to reach the first host, before a second host counts as a mistake. */
    private static final int SECOND_HOST_TICKS = 3;

    private static final int FIRST_WARNING_TICKS = 9;
    private static final int SAME_WARNING_TICKS = 60;

    private final GatewayOutlet published;
    private final NodeId self;
    private final Optional<HostNetwork> network;
    private final RequestRouter router;
    private final MemberShutdown shutdown;
    private final Deque<Register> supervisors = new ArrayDeque<>();
    private final Set<Execution> executions = new LinkedHashSet<>();
    private final SortedSet<NodeId> subscribers = new TreeSet<>();
    private final NavigableSet<NodeId> listed = new TreeSet<>();
    private final SortedSet<NodeId> subscribed = new TreeSet<>();
    private final List<CompletableFuture<Done>> awaitingReady = new ArrayList<>();
    private HostView view = HostView.STARTING;
    private Optional<LocalCoordinator> coordinator = Optional.empty();
    private HostStatus status = HostStatus.notServing("");
    private Optional<RingException> failure = Optional.empty();
    private boolean isRegistered;
    private boolean hasSeenRing;
    private int ticksWaited;
    private int ticksWithTwoHosts;
    private String lastWarning = "";

    static Behavior<Command> create(Duration timeout, GatewayOutlet published) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Tick.INSTANCE, TICK);
            return new RingGateway(context, timeout, published);
        }));
    }

    private RingGateway(ActorContext<Command> context, Duration timeout, GatewayOutlet published) {
        super(context);
        context.setLoggerName(Ring.class);
        var system = context.getSystem();
        this.published = published;
        this.self = idOf(system.address());
        this.router = new RequestRouter(system, timeout, self, this::send);
        this.shutdown = new MemberShutdown(system);
        this.network = HostLinks.hasArtery(system)
                ? Optional.of(HostNetwork.create(
                        system,
                        "gateway",
                        member -> Optional.of(AddressFromURIString.parse(member.value())),
                        HostNetworkSettings.defaults()))
                : Optional.empty();
        network.ifPresent(remote -> {
            remote.attach(
                    self,
                    GatewayMessage.CHANNEL,
                    Inbox.<GatewayMessage, Command>of(context.getSelf(), Received::new, ConnectionLost::new));
            system.receptionist()
                    .tell(Receptionist.subscribe(
                            HOSTS, context.messageAdapter(Receptionist.Listing.class, HostsListed::new)));
        });
    }

    static NodeId idOf(Address member) {
        return new NodeId(member.toString());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Submit.class, this::onSubmit)
                .onMessage(Received.class, received -> onReceived(received.from(), received.message()))
                .onMessage(Executed.class, this::onExecuted)
                .onMessage(AwaitReady.class, this::onAwaitReady)
                .onMessage(Configure.class, this::onConfigure)
                .onMessage(Register.class, this::onRegister)
                .onMessage(Unregister.class, this::onUnregister)
                .onMessage(HostChanged.class, changed -> onHostChanged(changed.view()))
                .onMessage(HostsListed.class, hosts -> onListing(hosts.listing()))
                .onMessage(ConnectionLost.class, this::onConnectionLost)
                .onMessage(ShutdownReached.class, this::onShutdownReached)
                .onMessageEquals(Tick.INSTANCE, this::onTick)
                .onSignal(PostStop.class, stop -> onPostStop())
                .build();
    }

    private Behavior<Command> onSubmit(Submit submit) {
        router.submit(submit);
        return this;
    }

    private void send(NodeId member, GatewayMessage message) {
        if (member.equals(self)) {
            getContext().getSelf().tell(new Received(self, message));
        } else {
            network.orElseThrow().send(self, member, GatewayMessage.CHANNEL, message);
        }
    }

    private Behavior<Command> onReceived(NodeId from, GatewayMessage message) {
        if (message instanceof Execute request) {
            execute(from, request);
        } else if (message instanceof Reply reply) {
            router.onReply(reply);
        } else if (message instanceof GatewayMessage.Subscribe) {
            subscribers.add(from);
            shutdown.forget(from); // it may have restarted
            send(from, status);
        } else if (message instanceof GatewayMessage.Stopping stopping) {
            shutdown.onAnnounced(from, stopping.stage());
            return publish();
        } else if (message instanceof HostStatus peerStatus && subscribed.contains(from)) {
            router.update(from, peerStatus);
            return publish();
        }
        return this;
    }

    private void execute(NodeId client, Execute request) {
        if (!status.isServing()) {
            send(client, new GatewayMessage.Abandoned(request.id(), false));
            return;
        }
        var node = coordinator.orElseThrow();
        var execution = new Execution(client, request.id(), node.actor());
        executions.add(execution);
        var gateway = getContext().getSelf();
        node.execute(request).thenAccept(reply -> gateway.tell(new Executed(execution, reply)));
    }

    private Behavior<Command> onExecuted(Executed executed) {
        if (executions.remove(executed.execution())) {
            send(executed.execution().client(), executed.reply());
        }
        return this;
    }

    private Behavior<Command> onAwaitReady(AwaitReady await) {
        awaitingReady.add(await.result());
        return publish();
    }

    private Behavior<Command> onConfigure(Configure configure) {
        router.configure(configure.settings());
        return publish();
    }

    private Behavior<Command> onRegister(Register register) {
        if (network.isPresent() && !isRegistered) {
            isRegistered = true;
            getContext()
                    .getSystem()
                    .receptionist()
                    .tell(Receptionist.register(HOSTS, getContext().getSelf()));
        }
        supervisors.add(register);
        return supervisors.size() == 1 ? startNextHost() : publish();
    }

    private Behavior<Command> onUnregister(Unregister ended) {
        var running = supervisors.peek();
        supervisors.removeIf(supervised -> supervised.supervisor().equals(ended.supervisor()));
        if (running == null || !running.supervisor().equals(ended.supervisor())) {
            return publish();
        }
        failure = ended.failure();
        return startNextHost();
    }

    private Behavior<Command> startNextHost() {
        var next = supervisors.peek();
        if (next != null) {
            failure = Optional.empty();
            router.configure(next.settings());
            next.supervisor().tell(HostSupervisor.Signal.START);
        }
        return onHostChanged(HostView.STARTING);
    }

    private Behavior<Command> onHostChanged(HostView next) {
        view = next;
        var previous = coordinator;
        coordinator = next.coordinator().map(node -> {
            var current = previous.filter(existing -> existing.actor().equals(node.actor()))
                    .orElseGet(() -> new LocalCoordinator(
                            getContext().getSystem(), supervisors.element().settings(), node, status.isServing()));
            current.update(node);
            return current;
        });
        publish();
        for (var execution : List.copyOf(executions)) {
            if (!next.running().contains(execution.node())) {
                onExecuted(new Executed(execution, new GatewayMessage.Abandoned(execution.id(), true)));
            }
        }
        return this;
    }

    private Behavior<Command> onListing(Receptionist.Listing listing) {
        listed.clear();
        listing.getServiceInstances(HOSTS).stream()
                .map(gateway -> gateway.path().address())
                .filter(Address::hasGlobalScope)
                .map(RingGateway::idOf)
                .forEach(listed::add);
        listed.remove(self);
        for (var host : List.copyOf(subscribed)) {
            if (!listed.contains(host)) {
                subscribed.remove(host);
                router.lose(host, host + " is unreachable or has left the cluster");
            }
        }
        subscribe();
        return publish();
    }

    private void subscribe() {
        for (var host : listed) {
            if (subscribed.add(host)) {
                send(host, new GatewayMessage.Subscribe());
                shutdown.announcement().ifPresent(stopping -> send(host, stopping));
            }
        }
    }

    private Behavior<Command> onConnectionLost(ConnectionLost lost) {
        subscribers.remove(lost.peer());
        shutdown.forget(lost.peer());
        subscribed.remove(lost.peer());
        executions.removeIf(execution -> execution.client().equals(lost.peer()));
        router.lose(lost.peer(), lost.reason());
        return publish();
    }

    private Behavior<Command> onShutdownReached(ShutdownReached reached) {
        shutdown.begin(reached);
        subscribed.forEach(host -> send(host, shutdown.announcement().orElseThrow()));
        return publish();
    }

    private Behavior<Command> onTick() {
        subscribe();
        ticksWithTwoHosts = supervisors.size() > 1 ? ticksWithTwoHosts + 1 : 0;
        if (ticksWithTwoHosts >= SECOND_HOST_TICKS) {
            var second = new HostSupervisor.SecondHost(supervisors.getLast().supervisor());
            supervisors.element().supervisor().tell(second);
        }
        publish();
        var reason = notReadyReason();
        router.onTick(reason);
        boolean isAwaited = !awaitingReady.isEmpty() || router.hasWaiting() || !supervisors.isEmpty();
        if (reason.isEmpty() || !isAwaited) {
            if (reason.isEmpty() && !lastWarning.isEmpty()) {
                getContext().getLog().info("the ring is ready");
            }
            ticksWaited = 0;
            lastWarning = "";
        } else if (++ticksWaited >= (reason.get().equals(lastWarning) ? SAME_WARNING_TICKS : FIRST_WARNING_TICKS)) {
            ticksWaited = 0;
            lastWarning = reason.get();
            getContext().getLog().warn("the ring is not ready: {}", lastWarning);
        }
        return this;
    }

    private Optional<String> startingReason() {
        if (supervisors.size() > 1) {
            return Optional.of("a second host waits for the first host of this actor system to stop");
        }
        return supervisors.isEmpty() ? Optional.empty() : view.startingReason();
    }

    private Optional<String> notReadyReason() {
        return failure.map(Throwable::getMessage)
                .or(this::startingReason)
                .or(() -> coordinator.isPresent() && !status.isServing()
                        ? status.notReady()
                        : router.status().notReady())
                .or(() -> Readiness.pendingStep(view.nodes()));
    }

    /** Passes the current state to the other members, the application and the supervisor. */
    private Behavior<Command> publish() {
        var next = coordinator
                .map(LocalCoordinator::status)
                .orElseGet(() -> HostStatus.notServing(failure.map(Throwable::getMessage)
                        .or(this::startingReason)
                        .orElse("its nodes have stopped or left the ring")));
        if (!next.equals(status)) {
            if (next.isServing() && !status.isServing()) {
                supervisors.element().supervisor().tell(HostSupervisor.Signal.SETTLED);
            }
            status = next;
            subscribers.forEach(member -> send(member, next));
            router.update(self, next);
        }
        var reason = notReadyReason();
        published.update(reason, router.status());
        if (network.isPresent() && !hasSeenRing && router.status().isServing()) {
            hasSeenRing = true;
            getContext()
                    .getSystem()
                    .receptionist()
                    .tell(Receptionist.register(
                            ClusterFormation.CLIENTS, getContext().getSelf().<Void>unsafeUpcast()));
        }
        if (reason.isEmpty() || failure.isPresent()) {
            completeReady(failure);
        }
        shutdown.proceed(Optional.ofNullable(supervisors.peek()).map(Register::supervisor));
        return this;
    }

    private void completeReady(Optional<RingException> reason) {
        for (var stage : awaitingReady) {
            getContext()
                    .getSystem()
                    .executionContext()
                    .execute(() -> reason.ifPresentOrElse(
                            stage::completeExceptionally, () -> stage.complete(Done.getInstance())));
        }
        awaitingReady.clear();
    }

    private Behavior<Command> onPostStop() {
        published.close();

        network.ifPresent(HostNetwork::close);
        return this;
    }
}
