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

    /**
     * Sets the cluster name and the datacenter for routing, on a member that runs no host because it lacks the role.
     */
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
    /**
     * How many ticks a second host waits before it is refused. The first host may be about to stop because one of its
     * ancestors is stopping, and that takes time to reach it.
     */
    private static final int SECOND_HOST_TICKS = 3;

    private final GatewayOutlet outlet;
    private final NodeId self;
    private final Optional<HostNetwork> network;
    private final RequestRouter router;
    private final MemberShutdown shutdown;
    private final ReadinessLog readinessLog = new ReadinessLog();
    /** The supervisor of the running host, followed by the supervisors that wait for it to stop. */
    private final Deque<Register> supervisors = new ArrayDeque<>();

    private final Set<Execution> executions = new LinkedHashSet<>();
    /** The members to which this gateway sends the status of its host. */
    private final SortedSet<NodeId> subscribers = new TreeSet<>();
    /** The other members that run a host, according to the receptionist. */
    private final NavigableSet<NodeId> listedHosts = new TreeSet<>();
    /** The listed hosts whose status this gateway has requested over the current connection. */
    private final SortedSet<NodeId> subscribedHosts = new TreeSet<>();

    private final List<CompletableFuture<Done>> awaitingReady = new ArrayList<>();
    private HostView view = HostView.STARTING;
    private Optional<LocalCoordinator> coordinator = Optional.empty();
    private HostStatus status = HostStatus.notServing("");
    private Optional<RingException> failure = Optional.empty();
    private boolean isRegisteredAsHost;
    private boolean isRegisteredAsClient;
    private int ticksWithTwoHosts;

    static Behavior<Command> create(Duration timeout, GatewayOutlet outlet) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Tick.INSTANCE, TICK);
            return new RingGateway(context, timeout, outlet);
        }));
    }

    private RingGateway(ActorContext<Command> context, Duration timeout, GatewayOutlet outlet) {
        super(context);
        context.setLoggerName(Ring.class);
        var system = context.getSystem();
        this.outlet = outlet;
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
        if (network.isPresent()) {
            var inbox = Inbox.<GatewayMessage, Command>of(context.getSelf(), Received::new, ConnectionLost::new);
            network.get().attach(self, GatewayMessage.CHANNEL, inbox);
            var listingAdapter = context.messageAdapter(Receptionist.Listing.class, HostsListed::new);
            system.receptionist().tell(Receptionist.subscribe(HOSTS, listingAdapter));
        }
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
                .onMessage(HostChanged.class, this::onHostChanged)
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
            publish();
        } else if (message instanceof HostStatus peerStatus && subscribedHosts.contains(from)) {
            router.update(from, peerStatus);
            publish();
        }
        return this;
    }

    private void execute(NodeId client, Execute request) {
        if (!status.isServing()) {
            send(client, new GatewayMessage.Abandoned(request.id(), /* started= */ false));
            return;
        }
        var localCoordinator = coordinator.orElseThrow();
        var execution = new Execution(client, request.id(), localCoordinator.actor());
        executions.add(execution);
        var gateway = getContext().getSelf();
        localCoordinator.execute(request).thenAccept(reply -> gateway.tell(new Executed(execution, reply)));
    }

    private Behavior<Command> onExecuted(Executed executed) {
        finish(executed.execution(), executed.reply());
        return this;
    }

    /** Sends the reply, unless the execution has been abandoned or its client has been lost. */
    private void finish(Execution execution, Reply reply) {
        if (executions.remove(execution)) {
            send(execution.client(), reply);
        }
    }

    private Behavior<Command> onAwaitReady(AwaitReady await) {
        awaitingReady.add(await.result());
        publish();
        return this;
    }

    private Behavior<Command> onConfigure(Configure configure) {
        router.configure(configure.settings());
        publish();
        return this;
    }

    private Behavior<Command> onRegister(Register register) {
        if (network.isPresent() && !isRegisteredAsHost) {
            isRegisteredAsHost = true;
            getContext()
                    .getSystem()
                    .receptionist()
                    .tell(Receptionist.register(HOSTS, getContext().getSelf()));
        }
        supervisors.add(register);
        if (supervisors.size() == 1) {
            startNextHost();
        } else {
            publish();
        }
        return this;
    }

    private Behavior<Command> onUnregister(Unregister unregister) {
        boolean wasRunning = runningSupervisor().equals(Optional.of(unregister.supervisor()));
        supervisors.removeIf(registration -> registration.supervisor().equals(unregister.supervisor()));
        if (wasRunning) {
            failure = unregister.failure();
            startNextHost();
        } else {
            publish();
        }
        return this;
    }

    private Optional<ActorRef<RingHost.Command>> runningSupervisor() {
        return Optional.ofNullable(supervisors.peek()).map(Register::supervisor);
    }

    private void startNextHost() {
        var registration = supervisors.peek();
        if (registration != null) {
            failure = Optional.empty();
            router.configure(registration.settings());
            registration.supervisor().tell(HostSupervisor.Signal.START);
        }
        updateView(HostView.STARTING);
    }

    private Behavior<Command> onHostChanged(HostChanged change) {
        updateView(change.view());
        return this;
    }

    /** Publishes the new state of the host, and abandons the executions on nodes that have stopped. */
    private void updateView(HostView newView) {
        view = newView;
        coordinator = view.coordinator().map(this::updateCoordinator);
        publish();
        for (var execution : List.copyOf(executions)) {
            if (!view.running().contains(execution.node())) {
                finish(execution, new GatewayMessage.Abandoned(execution.id(), /* started= */ true));
            }
        }
    }

    /** Passes the node's state to the current coordinator, or to a new one if another node coordinates now. */
    private LocalCoordinator updateCoordinator(HostView.Member node) {
        var updated = coordinator
                .filter(existing -> existing.actor().equals(node.actor()))
                .orElseGet(() -> new LocalCoordinator(
                        getContext().getSystem(), supervisors.element().settings(), node, status.isServing()));
        updated.update(node);
        return updated;
    }

    private Behavior<Command> onListing(Receptionist.Listing listing) {
        listedHosts.clear();
        for (var gateway : listing.getServiceInstances(HOSTS)) {
            var address = gateway.path().address();
            if (address.hasGlobalScope()) {
                listedHosts.add(idOf(address));
            }
        }
        listedHosts.remove(self);
        for (var host : List.copyOf(subscribedHosts)) {
            if (!listedHosts.contains(host)) {
                subscribedHosts.remove(host);
                router.onHostLost(host, host + " is unreachable or has left the cluster");
            }
        }
        subscribeToListedHosts();
        publish();
        return this;
    }

    private void subscribeToListedHosts() {
        for (var host : listedHosts) {
            if (subscribedHosts.add(host)) {
                send(host, new GatewayMessage.Subscribe());
                shutdown.announcement().ifPresent(stopping -> send(host, stopping));
            }
        }
    }

    private Behavior<Command> onConnectionLost(ConnectionLost lost) {
        subscribers.remove(lost.peer());
        shutdown.forget(lost.peer());
        subscribedHosts.remove(lost.peer());
        executions.removeIf(execution -> execution.client().equals(lost.peer()));
        router.onHostLost(lost.peer(), lost.reason());
        publish();
        return this;
    }

    private Behavior<Command> onShutdownReached(ShutdownReached reached) {
        shutdown.begin(reached);
        subscribedHosts.forEach(host -> send(host, shutdown.announcement().orElseThrow()));
        publish();
        return this;
    }

    private Behavior<Command> onTick() {
        subscribeToListedHosts();
        checkForSecondHost();
        publish();
        var reason = notReadyReason();
        router.onTick(reason);
        reason.ifPresentOrElse(
                this::logNotReady, () -> readinessLog.onReady(getContext().getLog()));
        return this;
    }

    /** Reports a second host that has waited for too long to the supervisor of the running host. */
    private void checkForSecondHost() {
        ticksWithTwoHosts = supervisors.size() > 1 ? ticksWithTwoHosts + 1 : 0;
        if (ticksWithTwoHosts >= SECOND_HOST_TICKS) {
            var secondHost = new HostSupervisor.SecondHost(supervisors.getLast().supervisor());
            supervisors.element().supervisor().tell(secondHost);
        }
    }

    private void logNotReady(String reason) {
        boolean hasCaller = !awaitingReady.isEmpty() || router.hasWaiting();
        if (hasCaller || !supervisors.isEmpty()) {
            boolean hasFault = HostLinks.hasUnreachableMember(getContext().getSystem());
            var wait = hasCaller ? ReadinessLog.Wait.CALLER : ReadinessLog.Wait.HOST;
            if (view.hasJoiningNode()) {
                wait = ReadinessLog.Wait.JOIN;
            }
            readinessLog.onWaiting(reason, hasFault, wait, getContext().getLog());
        } else {
            readinessLog.reset();
        }
    }

    private Optional<String> startingReason() {
        if (supervisors.size() > 1) {
            return Optional.of("a second host waits for the first host of this actor system to stop");
        }
        return supervisors.isEmpty() ? Optional.empty() : view.startingReason();
    }

    private Optional<String> notReadyReason() {
        boolean awaitsPeers = coordinator.isPresent() && !status.isServing();
        return failureOrStartingReason()
                .or(() -> awaitsPeers ? status.notReady() : router.status().notReady())
                .or(() -> Readiness.pendingStep(view.nodes()));
    }

    private Optional<String> failureOrStartingReason() {
        return failure.map(Throwable::getMessage).or(this::startingReason);
    }

    /**
     * Passes the current state on to the other members, the application and the supervisor, and lets a pending shutdown
     * continue. The host's status is refreshed first, because all later steps depend on it.
     */
    private void publish() {
        publishHostStatus();
        var notReadyReason = notReadyReason();
        outlet.update(notReadyReason, router.status());
        maybeRegisterAsClient();
        boolean isReady = notReadyReason.isEmpty();
        if (isReady || failure.isPresent()) {
            completeReady(failure);
        }
        shutdown.maybeProceed(runningSupervisor());
    }

    private void publishHostStatus() {
        var next = coordinator.isPresent()
                ? coordinator.get().refreshStatus()
                : HostStatus.notServing(failureOrStartingReason().orElse("its nodes have stopped or left the ring"));
        if (next.equals(status)) {
            return;
        }
        if (next.isServing() && !status.isServing()) {
            supervisors.element().supervisor().tell(HostSupervisor.Signal.SETTLED);
        }
        status = next;
        subscribers.forEach(member -> send(member, next));
        router.update(self, next);
    }

    /** Registers with the receptionist when a host first serves this member, which shows that the cluster has a ring. */
    private void maybeRegisterAsClient() {
        if (network.isEmpty() || isRegisteredAsClient) {
            return;
        }
        if (router.status().isServing()) {
            isRegisteredAsClient = true;
            var registration = Receptionist.register(
                    ClusterFormation.CLIENTS, getContext().getSelf().<Void>unsafeUpcast());
            getContext().getSystem().receptionist().tell(registration);
        }
    }

    private void completeReady(Optional<RingException> hostFailure) {
        for (var stage : awaitingReady) {
            getContext()
                    .getSystem()
                    .executionContext()
                    .execute(() -> hostFailure.ifPresentOrElse(
                            stage::completeExceptionally, () -> stage.complete(Done.getInstance())));
        }
        awaitingReady.clear();
    }

    private Behavior<Command> onPostStop() {
        outlet.close();
        network.ifPresent(HostNetwork::close);
        return this;
    }
}
