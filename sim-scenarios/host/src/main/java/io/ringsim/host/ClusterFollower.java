package io.ringsim.host;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Operation;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Repair;
import io.ringsim.operation.RepairOptions;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import io.ringsim.schema.SchemaOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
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
final class ClusterFollower extends AbstractBehavior<ClusterFollower.Command> {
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

    private static final Duration TICK = Duration.ofSeconds(2);

    /** How long a node that the ring cannot spare waits for a new member to begin its join. A replacement first sleeps for a minute. */
    private static final Duration NEW_MEMBER_TIMEOUT = Duration.ofSeconds(90);

    private static final Duration REPAIR_RETRY = Duration.ofMinutes(1);
    private static final RepairOptions PRIMARY_RANGES = new RepairOptions(
            List.of(),
            List.of(),
            true,
            RepairOptions.Parallelism.PARALLEL,
            false,
            List.of(),
            List.of(),
            List.of(),
            false);

    private final ActorRef<RingHost.Command> host;
    private final Following following;
    private final AbsentNodes absent;
    private final Clock clock;
    private Optional<Observed> node = Optional.empty();
    private Optional<Running> running = Optional.empty();
    private Optional<CompletableFuture<Done>> handOver = Optional.empty();
    private Duration waitsUntil = Duration.ZERO;
    private boolean isResigning;
    private Instant nextRepair;
    private String lastWarning = "";

    static Behavior<Command> create(
            ActorRef<RingHost.Command> host, String name, Following following, AbsentNodes absent) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Tick.INSTANCE, TICK);
            return new ClusterFollower(context, host, name, following, absent);
        }));
    }

    private ClusterFollower(
            ActorContext<Command> context,
            ActorRef<RingHost.Command> host,
            String name,
            Following following,
            AbsentNodes absent) {
        super(context);
        context.setLoggerName(RingHost.class);
        this.host = host;
        this.following = following;
        this.absent = absent;
        this.clock = Clock.of(context.getSystem());
        // Each host has its own time of day, so that restarts do not postpone the repair, and hosts seldom repair at
        // once.
        long own = Randomness.of(name.hashCode()).nextLong()
                % following.repairInterval().toMillis();
        long wait = Math.floorMod(
                own - clock.instant().toEpochMilli(), following.repairInterval().toMillis());
        this.nextRepair = clock.instant().plusMillis(wait);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Observed.class, this::onObserved)
                .onMessage(HandOver.class, this::onHandOver)
                .onMessage(Ended.class, ended -> onEnded(ended.outcome()))
                .onMessageEquals(Tick.INSTANCE, this::onTick)
                .onMessageEquals(Resigned.INSTANCE, () -> {
                    endHandOver();
                    return this;
                })
                .build();
    }

    private Behavior<Command> onObserved(Observed observed) {
        node = Optional.of(observed);
        absent.down(observed.state());
        return this;
    }

    private Behavior<Command> onHandOver(HandOver request) {
        if (following.volumes() == Following.Volumes.PERSISTENT || node.isEmpty()) {
            request.done().complete(Done.getInstance());
            return this;
        }
        handOver = Optional.of(request.done());
        waitsUntil = clock.now().plus(NEW_MEMBER_TIMEOUT);
        return onTick();
    }

    private Behavior<Command> onTick() {
        if (node.isEmpty() || isResigning) {
            return this;
        }
        var state = node.get().state();
        var down = absent.down(state);
        if (running.isPresent()) {
            cancelIfObsolete(running.get(), down);
        } else if (state.mode() == Mode.NORMAL || state.mode() == Mode.LEAVING) {
            removal(state)
                    .or(() -> handOver.isPresent() ? decommission(state, down) : repair(state))
                    .ifPresent(request -> start(request, down));
        } else {
            endHandOver();
        }
        return this;
    }

    /** A repair would delay the hand-over. A removal would wait for ever for a new replica that has died. */
    private void cancelIfObsolete(Running operation, List<NodeId> down) {
        var actor = node.orElseThrow().actor();
        if (operation.request() instanceof Repair && handOver.isPresent()) {
            actor.tell(new Node.CancelOperation("the member is shutting down"));
        } else if (operation.request() instanceof RemoveNode
                && !operation.down().containsAll(down)) {
            actor.tell(new Node.CancelOperation("another node is down"));
        }
    }

    private Optional<Request> removal(Node.State state) {
        var knowledge = state.knowledge();
        var leaving = knowledge.view().leaving();
        var first = knowledge.view().ring().nodes().stream()
                .filter(knowledge.alive(state.node()).and(member -> !leaving.contains(member)))
                .min(Comparator.naturalOrder());
        if (state.mode() != Mode.NORMAL || (handOver.isEmpty() && !first.equals(Optional.of(state.node())))) {
            return Optional.empty();
        }
        var gone = absent.gone(state, handOver.isPresent() || !leaving.isEmpty());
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

    private Optional<Request> decommission(Node.State state, List<NodeId> down) {
        var knowledge = state.knowledge();
        var view = knowledge.view();
        boolean isAnotherChanging = Stream.of(
                        view.joiners().keySet(), view.leaving(), view.moving().keySet())
                .flatMap(Set::stream)
                .anyMatch(other -> knowledge.up().contains(other));
        if (handOver.orElseThrow().isDone() || (isAnotherChanging && state.mode() == Mode.NORMAL)) {
            return Optional.empty();
        }
        boolean hasMajority = state.record()
                .metadata()
                .committed()
                .filter(entry -> entry.hasMajority(voter -> !down.contains(voter) || !absent.hasLostData(voter)))
                .isPresent();
        if (!hasMajority || !AbsentNodes.canSpare(knowledge, state.node())) {
            if (!hasMajority || !absent.isNewMemberComing(view) || clock.now().compareTo(waitsUntil) >= 0) {
                stopWithoutHandOver(state.node());
            }
            return Optional.empty();
        }
        return down.isEmpty() ? Optional.of(new Decommission(state.node(), false)) : Optional.empty();
    }

    /** Gives up the node's vote first, so that the ring can still replace it if a second member stops too. */
    private void stopWithoutHandOver(NodeId self) {
        getContext()
                .getLog()
                .info(
                        "{} stops without a hand-over, because too few nodes would remain; the next new member replaces it",
                        self);
        isResigning = true;
        node.orElseThrow()
                .actor()
                .tell(new Node.Resign(getContext().messageAdapter(SchemaOutcome.class, any -> Resigned.INSTANCE)));
    }

    private void endHandOver() {
        handOver.ifPresent(done -> done.complete(Done.getInstance()));
    }

    private Optional<Request> repair(Node.State state) {
        boolean isDue = state.mode() == Mode.NORMAL && !clock.instant().isBefore(nextRepair);
        return isDue ? Optional.of(new Repair(state.node(), PRIMARY_RANGES)) : Optional.empty();
    }

    private void start(Request request, List<NodeId> down) {
        running = Optional.of(new Running(request, down));
        if (lastWarning.isEmpty()) {
            getContext().getLog().info("starting the {} of {}", request.kind(), request.node());
        }
        host.tell(new RingHost.Operate(request, getContext().messageAdapter(Operation.Outcome.class, Ended::new)));
    }

    private Behavior<Command> onEnded(Operation.Outcome outcome) {
        var request = running.orElseThrow().request();
        running = Optional.empty();
        boolean isCompleted = outcome instanceof Operation.Completed;
        if (request instanceof Repair) {
            nextRepair = clock.instant().plus(isCompleted ? following.repairInterval() : REPAIR_RETRY);
        }
        if (outcome instanceof Operation.Completed completed) {
            lastWarning = "";
            completed.missing().forEach(data -> getContext().getLog().warn("{}", data));
            getContext().getLog().info("the {} of {} has completed", request.kind(), request.node());
            if (request instanceof Decommission) {
                endHandOver();
            }
        } else {
            warn("the " + request.kind() + " of " + request.node()
                    + " did not complete, and is repeated while it is due: " + outcome.reason());
        }
        return this;
    }

    private void warn(String warning) {
        if (!warning.equals(lastWarning)) {
            lastWarning = warning;
            getContext().getLog().warn("{}", warning);
        }
    }
}
