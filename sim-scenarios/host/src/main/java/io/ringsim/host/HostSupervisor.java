package io.ringsim.host;

import akka.Done;
import akka.actor.Cancellable;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.StashBuffer;
import akka.cluster.typed.Cluster;
import io.ringsim.client.RequestListener;
import io.ringsim.host.cluster.ClusterFormation;
import io.ringsim.host.cluster.LinesFile;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.probe.Probe;
import io.ringsim.spi.BlockingIo;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Does for an embedded host what the process does for a deployed one, without touching the application's actor system.
 * It locks the directory, runs the {@link HostActor} and forwards its commands, restarts it when it must rejoin, and
 * drains it at the end. The {@link RingGateway} lets one supervisor start at a time.
 */
final class HostSupervisor extends AbstractBehavior<Object> {
    enum Signal {
        /** The previous host of this actor system has stopped. */
        START,
        /** The host's coordinator has had the time to learn which peers are up. */
        SETTLED,
        STOP
    }

    /**
     * Runs an operation.
     *
     * @param isOwn selects the requests whose events are the operation's progress
     */
    record Run(
            Predicate<Request> isOwn,
            Function<ActorRef<Operation.Outcome>, RingHost.Command> command,
            RingOperation operation) {}

    private static final int STASH_CAPACITY = 10_000;

    /**
     * The phases that wait for the drain, which {@link MemberShutdown} starts after the shard regions have stopped. Each
     * further phase gives a slow flush more time, without a change of the application's timeouts.
     */
    private static final List<String> SHUTDOWN_PHASES = List.of(
            CoordinatedShutdown.PhaseClusterLeave(),
            CoordinatedShutdown.PhaseClusterExiting(),
            CoordinatedShutdown.PhaseBeforeActorSystemTerminate());

    private final ActorRef<RingGateway.Command> gateway;
    private final Optional<CompletableFuture<Done>> terminated;
    private final StashBuffer<Object> early;
    private final CompletableFuture<Done> released = new CompletableFuture<>();
    private final List<Cancellable> shutdownTasks;
    private final List<Run> waiting = new ArrayList<>();
    private HostSettings settings;
    private Optional<HostDisks> disks = Optional.empty();
    private Optional<HostDirectory> directory = Optional.empty();
    private Optional<ActorRef<RingHost.Command>> host = Optional.empty();
    private Optional<RingException> failure = Optional.empty();
    private HostView view = HostView.STARTING;
    private boolean isSettled;
    private boolean isStopping;

    /**
     * Returns a supervisor that waits for {@link Signal#START}.
     *
     * @param terminated receives the end or the failure of the host; if empty, the actor throws its failure instead
     */
    static Behavior<Object> create(
            HostSettings settings,
            ActorRef<RingGateway.Command> gateway,
            Optional<CompletableFuture<Done>> terminated) {
        return Behaviors.setup(context -> Behaviors.withStash(
                STASH_CAPACITY, early -> new HostSupervisor(context, early, settings, gateway, terminated)));
    }

    private HostSupervisor(
            ActorContext<Object> context,
            StashBuffer<Object> early,
            HostSettings settings,
            ActorRef<RingGateway.Command> gateway,
            Optional<CompletableFuture<Done>> terminated) {
        super(context);
        context.setLoggerName(RingHost.class);
        this.early = early;
        this.settings = settings;
        this.gateway = gateway;
        this.terminated = terminated;
        var self = context.getSelf();
        this.shutdownTasks = SHUTDOWN_PHASES.stream()
                .map(phase -> CoordinatedShutdown.get(context.getSystem())
                        .addCancellableTask(phase, "ringsim-drain", () -> {
                            if (phase.equals(CoordinatedShutdown.PhaseBeforeActorSystemTerminate())
                                    && !released.isDone()) {
                                self.tell(Signal.STOP);
                            }
                            return released;
                        }))
                .toList();
    }

    static boolean hasRole(ActorSystem<?> system, HostSettings settings) {
        return !HostLinks.hasArtery(system)
                || settings.role()
                        .map(Cluster.get(system).selfMember()::hasRole)
                        .orElse(true);
    }

    static RingException lacksRole(HostSettings settings) {
        return new RingException(
                RingException.Kind.REFUSED,
                "this member runs no nodes, because its akka.cluster.roles lack '"
                        + settings.role().orElse("") + "'");
    }

    @Override
    public Receive<Object> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(Signal.START, this::onStart)
                .onMessageEquals(Signal.SETTLED, this::onSettled)
                .onMessageEquals(Signal.STOP, this::onStop)
                .onMessage(ClusterFollower.HandOver.class, this::onHandOver)
                .onMessage(RingHost.Command.class, this::onCommand)
                .onMessage(Run.class, this::onRun)
                .onMessage(HostView.class, this::onView)
                .onMessage(RingHost.Drained.class, this::onDrained)
                .onMessageEquals(ClusterFormation.Rejoin.INSTANCE, this::onRejoin)
                .onMessage(ClusterFormation.OtherRing.class, other -> fail(other.message()))
                .onSignal(ChildFailed.class, failed -> fail(String.valueOf(failed.cause())))
                .onSignal(Terminated.class, rejoining -> isStopping ? Behaviors.stopped() : spawnHost())
                .onSignal(PreRestart.class, restart -> release())
                .onSignal(PostStop.class, stop -> release())
                .build();
    }

    private Behavior<Object> onStart() {
        if (!hasRole(getContext().getSystem(), settings)) {
            return fail(String.valueOf(lacksRole(settings).getMessage()));
        }
        try {
            disks = Optional.of(openDisks());
            // A host that has data must be able to start, if only to hand it over.
            int founders = disks.get().nodes().isEmpty()
                    ? settings.joining().initialHosts().orElse(0)
                    : 0;
            var refusal = MemberPlacement.refusal(getContext().getSystem(), settings, founders);
            if (refusal.isPresent()) {
                return fail(refusal.get());
            }
            DirectoryIdentities.check(settings, disks.get());
        } catch (IOException unusable) {
            return fail(String.valueOf(unusable.getMessage()));
        }
        return spawnHost();
    }

    private HostDisks openDisks() throws IOException {
        var system = getContext().getSystem();
        var simulated = SimulatedHostDisks.at(system, settings.directory());
        HostDisks opened = simulated.isPresent() ? simulated.get() : HostDisks.in(settings.directory());
        // The default name follows the address, which may change at a restart. The names of the nodes must not.
        var nameFile = new LinesFile(opened.ofHost(), "host-name");
        var stored = nameFile.read();
        boolean hasDefaultName = settings.name().equals(HostKeys.defaultName(system));
        if (hasDefaultName && !stored.isEmpty() && !stored.get(0).equals(settings.name())) {
            settings = settings.withNodes(stored.get(0), settings.nodes().size());
        }
        settings = MemberPlacement.withOwnRack(system, settings);
        if (simulated.isPresent()) {
            settings = settings.withoutChannels(); // they use blocking sockets
            HostDirectory.claim(settings, opened);
        } else {
            directory = Optional.of(HostDirectory.take(settings));
        }

        if (hasDefaultName && stored.isEmpty()) {
            nameFile.write(List.of(settings.name()));
        }
        return opened;
    }

    private Behavior<Object> spawnHost() {
        var parts = HostParts.of(disks.orElseThrow(), RequestListener.NONE);
        var actor = getContext()
                .spawn(
                        HostActor.create(
                                settings, parts, Optional.of(getContext().getSelf())),
                        "nodes",
                        BlockingIo.DISPATCHER);
        getContext().watch(actor);
        host = Optional.of(actor);
        isSettled = false;
        return early.unstashAll(onView(HostView.STARTING));
    }

    private Behavior<Object> onCommand(RingHost.Command command) {
        host.ifPresentOrElse(actor -> actor.tell(command), () -> early.stash(command));
        return this;
    }

    private Behavior<Object> onHandOver(ClusterFollower.HandOver handOver) {
        var unused = released.thenAccept(handOver.done()::complete);
        host.ifPresentOrElse(
                actor -> actor.tell(new HostActor.HandOver(handOver)),
                () -> handOver.done().complete(Done.getInstance()));
        return this;
    }

    private Behavior<Object> onRun(Run run) {
        waiting.add(run);
        return startOperations();
    }

    private Behavior<Object> onSettled() {
        isSettled = true;
        return startOperations();
    }

    private Behavior<Object> onView(HostView next) {
        if (next.failure().isPresent()) {
            return fail(next.failure().get());
        }
        view = next;
        gateway.tell(new RingGateway.HostChanged(next));
        return startOperations();
    }

    private Behavior<Object> startOperations() {
        boolean hasStarted =
                view.acceptsOperations() && (isSettled || view.coordinator().isEmpty());
        for (var run : List.copyOf(waiting)) {
            if (host.isPresent() && (hasStarted || isFounding(run))) {
                waiting.remove(run);
                getContext().spawnAnonymous(OperationTracker.create(host.get(), run));
            }
        }
        return this;
    }

    private boolean isFounding(Run run) {
        return run.command().apply(getContext().getSystem().ignoreRef()) instanceof RingHost.Init;
    }

    private Behavior<Object> onRejoin() {
        Probe.HOST_REJOINED.reach();
        host.ifPresent(getContext()::stop);
        host = Optional.empty();
        return this;
    }

    private Behavior<Object> onStop() {
        if (host.isEmpty()) {
            return Behaviors.stopped();
        }
        if (!isStopping) {
            host.get().tell(new RingHost.Drain(getContext().getSelf()));
        }
        isStopping = true;
        return this;
    }

    private Behavior<Object> onDrained(RingHost.Drained drained) {
        drained.problems()
                .forEach(problem -> getContext().getLog().warn("a node did not flush before it stopped: {}", problem));
        return Behaviors.stopped();
    }

    private Behavior<Object> fail(String reason) {
        var failed =
                new RingException(RingException.Kind.FAILED, "the host " + settings.name() + " has stopped: " + reason);
        failure = Optional.of(failed);
        if (terminated.isEmpty()) {
            throw failed;
        }
        getContext().getLog().error("{}", failed.getMessage());
        return Behaviors.stopped();
    }

    private Behavior<Object> release() throws IOException {
        try {
            if (directory.isPresent()) {
                directory.get().close();
            }
        } finally {
            shutdownTasks.forEach(Cancellable::cancel);
            var reason = failure;
            gateway.tell(new RingGateway.Unregister(getContext().getSelf(), reason));
            getContext().getSystem().executionContext().execute(() -> {
                released.complete(Done.getInstance());
                terminated.ifPresent(stage ->
                        reason.ifPresentOrElse(stage::completeExceptionally, () -> stage.complete(Done.getInstance())));
            });
        }
        return this;
    }
}
