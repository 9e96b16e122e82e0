package io.ringsim.host;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Operation;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Repair;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.schema.SchemaOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Does the work of an operator for the one node of an embedded host, under {@code follow-cluster}. Every two seconds it
 * starts the first operation that is due, unless one is running:
 *
 * <ol>
 *   <li>the removal of a node that is gone, if this is the first live node or it is about to leave;
 *   <li>the decommission of this node during the shutdown, once no other node is joining or leaving;
 *   <li>the scheduled repair.
 * </ol>
 *
 * <p>The decision depends only on the current ring, so a failed operation is repeated for as long as it is due. A new node
 * chooses between a bootstrap and a replacement in {@link HostJoin}.
 */
final class ClusterFollower {
    sealed interface Command {}

    /** The latest state of the host's node. */
    record Observed(ActorRef<Node.Command> actor, Node.State state) implements Command {}

    /** The member is shutting down. {@code done} completes when the node has left the ring, or must stop without leaving. */
    record HandOver(CompletableFuture<Done> done) implements Command {}

    private record Ended(Operation.Outcome outcome) implements Command {}

    private enum Resigned implements Command {
        INSTANCE
    }

    private enum Tick implements Command {
        INSTANCE
    }

    /**
     * An operation in progress.
     *
     * @param down the nodes that were down when it began
     */
    private record Running(Request request, List<NodeId> down) {}

    /** A hand-over in progress, and the time until which it waits for a new member that the ring needs. */
    private record Shutdown(CompletableFuture<Done> done, Duration waitsUntil) {}

    /** The facts that decide which operation is due. */
    private record Agenda(Observed node, Optional<Shutdown> shutdown, Instant nextRepair) {
        void endHandOver() {
            shutdown.ifPresent(handOver -> handOver.done().complete(Done.getInstance()));
        }
    }

    private static final Duration TICK = Duration.ofSeconds(2);

    /** How long a node that the ring cannot spare waits for a new member to begin its join. A replacement first sleeps for a minute. */
    private static final Duration NEW_MEMBER_TIMEOUT = Duration.ofSeconds(90);

    private final ActorContext<Command> context;
    private final ActorRef<RingHost.Command> host;
    private final Following following;
    private final AbsentNodes absent;
    private final Clock clock;
    /** The last warning, which is not logged twice. */
    private String lastWarning = "";

    static Behavior<Command> create(
            ActorRef<RingHost.Command> host, String name, Following following, AbsentNodes absent) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Tick.INSTANCE, TICK);
            var follower = new ClusterFollower(context, host, following, absent);
            return follower.starting(follower.firstRepair(name));
        }));
    }

    private ClusterFollower(
            ActorContext<Command> context, ActorRef<RingHost.Command> host, Following following, AbsentNodes absent) {
        context.setLoggerName(RingHost.class);
        this.context = context;
        this.host = host;
        this.following = following;
        this.absent = absent;
        this.clock = Clock.of(context.getSystem());
    }

    private Instant firstRepair(String name) {
        return clock.instant().plus(following.repairs().firstDelay(name, clock.instant()));
    }

    /** Waits for the first state of the node. */
    private Behavior<Command> starting(Instant firstRepair) {
        return Behaviors.receive(Command.class)
                .onMessage(Observed.class, node -> idle(observe(node, Optional.empty(), firstRepair)))
                .onMessage(HandOver.class, this::skipHandOver)
                .onAnyMessage(tick -> Behaviors.same())
                .build();
    }

    /** Waits until an operation is due. */
    private Behavior<Command> idle(Agenda agenda) {
        return observing(agenda, this::idle, this::startIfDue).build();
    }

    /** Waits for the outcome of an operation. */
    private Behavior<Command> operating(Agenda agenda, Running running) {
        return observing(agenda, next -> operating(next, running), next -> cancelIfObsolete(next, running))
                .onMessage(Ended.class, ended -> idle(onEnded(agenda, running.request(), ended.outcome())))
                .build();
    }

    /** Waits until the node has given up its vote, and then lets the shutdown continue. Starts no further operation. */
    private Behavior<Command> resigning(Agenda agenda) {
        return Behaviors.receiveMessage(message -> {
            if (message == Resigned.INSTANCE) {
                agenda.endHandOver();
            }
            return Behaviors.same();
        });
    }

    private BehaviorBuilder<Command> observing(
            Agenda agenda, Function<Agenda, Behavior<Command>> state, Function<Agenda, Behavior<Command>> onTick) {
        return Behaviors.receive(Command.class)
                .onMessage(Observed.class, node -> state.apply(observe(node, agenda.shutdown(), agenda.nextRepair())))
                .onMessage(
                        HandOver.class, any -> following.volumes() == Following.Volumes.PERSISTENT, this::skipHandOver)
                .onMessage(HandOver.class, request -> onTick.apply(withShutdown(agenda, request)))
                .onMessageEquals(Tick.INSTANCE, () -> onTick.apply(agenda));
    }

    private Agenda observe(Observed node, Optional<Shutdown> shutdown, Instant nextRepair) {
        absent.down(node.state());
        return new Agenda(node, shutdown, nextRepair);
    }

    private Behavior<Command> skipHandOver(HandOver request) {
        request.done().complete(Done.getInstance());
        return Behaviors.same();
    }

    private Agenda withShutdown(Agenda agenda, HandOver request) {
        var shutdown = new Shutdown(request.done(), clock.now().plus(NEW_MEMBER_TIMEOUT));
        return new Agenda(agenda.node(), Optional.of(shutdown), agenda.nextRepair());
    }

    private Behavior<Command> startIfDue(Agenda agenda) {
        var state = agenda.node().state();
        var down = absent.down(state);
        if (state.mode() != Mode.NORMAL && state.mode() != Mode.LEAVING) {
            agenda.endHandOver();
            return idle(agenda);
        }
        var removal = removal(state, agenda.shutdown().isPresent());
        if (removal.isPresent()) {
            return start(agenda, removal.get(), down);
        } else if (agenda.shutdown().isPresent()) {
            return decommission(agenda, agenda.shutdown().get(), down);
        }
        boolean isRepairDue = state.mode() == Mode.NORMAL && !clock.instant().isBefore(agenda.nextRepair());
        return isRepairDue ? start(agenda, RepairSchedule.request(state.node()), down) : idle(agenda);
    }

    /** A repair would delay the hand-over. A removal would wait for ever for a new replica that has died. */
    private Behavior<Command> cancelIfObsolete(Agenda agenda, Running operation) {
        var node = agenda.node();
        var down = absent.down(node.state());
        if (operation.request() instanceof Repair && agenda.shutdown().isPresent()) {
            node.actor().tell(new Node.CancelOperation("the member is shutting down"));
        } else if (operation.request() instanceof RemoveNode
                && !operation.down().containsAll(down)) {
            node.actor().tell(new Node.CancelOperation("another node is down"));
        }
        return operating(agenda, operation);
    }

    private Optional<Request> removal(Node.State state, boolean isShuttingDown) {
        var knowledge = state.knowledge();
        var leaving = knowledge.view().leaving();
        var first = knowledge.view().ring().nodes().stream()
                .filter(knowledge.alive(state.node()).and(member -> !leaving.contains(member)))
                .min(Comparator.naturalOrder());
        if (state.mode() != Mode.NORMAL || (!isShuttingDown && !first.equals(Optional.of(state.node())))) {
            return Optional.empty();
        }
        var gone = absent.gone(state, isShuttingDown || !leaving.isEmpty());
        var removable = gone.stream()
                .filter(dead -> AbsentNodes.canSpare(knowledge, dead))
                .findFirst();
        var overdue = absent.overdue(state);
        if (removable.isEmpty() && !overdue.isEmpty()) {
            warn(overdue + " are down, but cannot be removed. "
                    + (gone.isEmpty()
                            ? "They may have writes that no live replica has; start them again with their directories"
                            : "The replication factor needs them; start a new member for each, which replaces it"));
        }
        return removable.map(RemoveNode::new);
    }

    private Behavior<Command> decommission(Agenda agenda, Shutdown shutdown, List<NodeId> down) {
        var state = agenda.node().state();
        var knowledge = state.knowledge();
        var view = knowledge.view();
        boolean isAnotherChanging = Stream.of(
                        view.joiners().keySet(), view.leaving(), view.moving().keySet())
                .flatMap(Set::stream)
                .anyMatch(other -> knowledge.up().contains(other));
        if (shutdown.done().isDone() || (isAnotherChanging && state.mode() == Mode.NORMAL)) {
            return idle(agenda);
        }
        boolean hasMajority = state.record()
                .metadata()
                .committed()
                .filter(entry -> entry.hasMajority(voter -> !down.contains(voter) || !absent.hasLostData(voter)))
                .isPresent();
        if (!hasMajority || !AbsentNodes.canSpare(knowledge, state.node())) {
            boolean waits =
                    hasMajority && absent.isNewMemberComing(view) && clock.now().compareTo(shutdown.waitsUntil()) < 0;
            return waits ? idle(agenda) : stopWithoutHandOver(agenda);
        }
        return down.isEmpty() ? start(agenda, new Decommission(state.node(), false), down) : idle(agenda);
    }

    /** Gives up the node's vote first, so that the ring can still replace it if a second member stops too. */
    private Behavior<Command> stopWithoutHandOver(Agenda agenda) {
        var node = agenda.node();
        context.getLog()
                .info(
                        "{} stops without a hand-over, because too few nodes would remain; the next new member replaces it",
                        node.state().node());
        node.actor().tell(new Node.Resign(context.messageAdapter(SchemaOutcome.class, any -> Resigned.INSTANCE)));
        return resigning(agenda);
    }

    private Behavior<Command> start(Agenda agenda, Request request, List<NodeId> down) {
        if (lastWarning.isEmpty()) {
            context.getLog().info("starting the {} of {}", request.kind(), request.node());
        }
        host.tell(new RingHost.Operate(request, context.messageAdapter(Operation.Outcome.class, Ended::new)));
        return operating(agenda, new Running(request, down));
    }

    private Agenda onEnded(Agenda agenda, Request request, Operation.Outcome outcome) {
        if (outcome instanceof Operation.Completed completed) {
            lastWarning = "";
            completed.missing().forEach(data -> context.getLog().warn("{}", data));
            context.getLog().info("the {} of {} has completed", request.kind(), request.node());
            if (request instanceof Decommission) {
                agenda.endHandOver();
            }
        } else {
            warn("the " + request.kind() + " of " + request.node()
                    + " did not complete, and is repeated while it is due: " + outcome.reason());
        }
        var delay = following.repairs().delayAfter(outcome);
        return request instanceof Repair
                ? new Agenda(agenda.node(), agenda.shutdown(), clock.instant().plus(delay))
                : agenda;
    }

    private void warn(String warning) {
        if (!warning.equals(lastWarning)) {
            lastWarning = warning;
            context.getLog().warn("{}", warning);
        }
    }
}
