package io.ringsim.operation.step;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.data.Amounts;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.operation.Move;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Cancel;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.Operation.DelayElapsed;
import io.ringsim.operation.Operation.Ended;
import io.ringsim.operation.Operation.Failed;
import io.ringsim.operation.Operation.MetadataReplied;
import io.ringsim.operation.Operation.Outcome;
import io.ringsim.operation.Operation.PersistState;
import io.ringsim.operation.Operation.Refused;
import io.ringsim.operation.Operation.RingChanged;
import io.ringsim.operation.Operation.Step;
import io.ringsim.operation.Operation.StoreReplied;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.MovementWarning;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.SourceChoice;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Membership.Announce;
import io.ringsim.spi.NodeRecord.Stage;
import io.ringsim.spi.RangeStreamer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The building blocks of operations: waiting, streaming, reporting and finishing. Each step takes the next step as an
 * argument, so an operation's code reads from top to bottom.
 */
public final class Steps {
    /**
     * The minimum timeout for ring discovery. It exceeds the startup round of every membership implementation, even if
     * the ring delay is very short.
     */
    private static final Duration MIN_DISCOVERY_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration WRITE_RETRY_DELAY = Duration.ofSeconds(5);

    /** The common ending of the messages that explain how to resume a failed operation. */
    public static final String RESUME_HINT = " again to stream what is missing.";

    /** A step that continues with the latest ring state. */
    public interface Next extends Function<RingKnowledge, Behavior<Command>> {}

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final OperationContext operation;
    private Next forced = knowledge -> Behaviors.same();

    private Steps(ActorContext<Command> context, TimerScheduler<Command> timers, OperationContext operation) {
        this.context = context;
        this.timers = timers;
        this.operation = operation;
    }

    /** Creates an operation's behavior, starting with the given step. */
    public static Behavior<Command> begin(OperationContext operation, Function<Steps, Behavior<Command>> first) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> first.apply(new Steps(context, timers, operation))));
    }

    /** Sets the step that follows if the operation is forced while it sleeps or waits for the metadata log. */
    public void onForce(Next next) {
        forced = next;
    }

    /** Reports the current step to the operator. */
    public void report(String text) {
        operation.owner().tell(new Step(text));
    }

    public void report(MovementWarning warning) {
        operation.owner().tell(new Step(warning.toString(), List.of(), true));
    }

    /** Warns that the change will leave data missing, while the operator can still stop it. */
    public void reportMissing(List<MissingData> missing) {
        missing.forEach(data -> operation.owner().tell(new Step("After this change, " + data, List.of(data), false)));
    }

    public ActorContext<Command> context() {
        return context;
    }

    public ActorRef<Command> self() {
        return context.getSelf();
    }

    /** Waits until the node has discovered the ring. Fails after the ring delay or 10 s, whichever is longer. */
    public Behavior<Command> discoverRing(RingKnowledge knowledge, Next next) {
        return await(RingKnowledge::ringDiscovered, discoveryTimeout(), knowledge, next);
    }

    private Duration discoveryTimeout() {
        var delay = operation.settings().ringDelay();
        return delay.compareTo(MIN_DISCOVERY_TIMEOUT) > 0 ? delay : MIN_DISCOVERY_TIMEOUT;
    }

    /**
     * Rejects the operation if the ring already has a member with this node's name, which may be an earlier incarnation
     * of this node.
     */
    public Behavior<Command> checkForCollision(RingKnowledge knowledge, Next next) {
        if (hasJoined(knowledge)) {
            return completed(new Completed(List.of()), "NORMAL: the interrupted join had completed");
        }
        return knowledge.view().ring().isMember(operation.node())
                ? ended(new Refused(
                        Operation.Cause.NAME_TAKEN,
                        "A node with address " + operation.node()
                                + " already exists, cancelling join. Use replace"
                                + " if you want to replace this node."))
                : next.apply(knowledge);
    }

    /** Returns whether the metadata log has made this node a member with its current disk. */
    public boolean hasJoined(RingKnowledge knowledge) {
        return knowledge
                .placementOf(operation.node())
                .filter(placement -> placement.status() == Status.NORMAL
                        && placement.incarnation()
                                == operation.record().metadata().incarnation())
                .isPresent();
    }

    /**
     * Waits for gossip to settle, and then for a live peer and for schema agreement. The latter wait fails after the
     * ring delay or 10 s, whichever is longer.
     */
    public Behavior<Command> awaitRing(RingKnowledge knowledge, Next next) {
        report("JOINING: waiting for ring information");
        Predicate<RingKnowledge> isKnown =
                latest -> !latest.up().isEmpty() && disagreeing(latest).isEmpty();
        var delay = operation
                .settings()
                .schemaDelay(operation.record().metadata().schema().isPresent());
        return settle(delay, knowledge, settled -> await(isKnown, discoveryTimeout(), settled, next));
    }

    /** Like {@link #sleep}, but continues at once if the delay is zero. */
    public Behavior<Command> settle(Duration delay, RingKnowledge knowledge, Next next) {
        return delay.isZero() ? next.apply(knowledge) : sleep(delay, knowledge, next);
    }

    /**
     * Waits for schema agreement with all live peers, because the node would not fetch the data of tables it does not
     * know (CASSANDRA-10731). Fails after the ring delay or 10 s, whichever is longer.
     */
    public Behavior<Command> awaitSchema(RingKnowledge knowledge, Next next) {
        return await(latest -> disagreeing(latest).isEmpty(), discoveryTimeout(), knowledge, next);
    }

    private Behavior<Command> await(
            Predicate<RingKnowledge> isKnown, Duration timeout, RingKnowledge knowledge, Next next) {
        return await(isKnown, timeout, knowledge, next, latest -> failed(discoveryFailure(latest)));
    }

    /** Continues with {@code next} as soon as the condition holds, or with {@code timedOut} after the timeout. */
    public Behavior<Command> await(
            Predicate<RingKnowledge> isKnown, Duration timeout, RingKnowledge knowledge, Next next, Next timedOut) {
        if (isKnown.test(knowledge)) {
            return next.apply(knowledge);
        }
        wakeAfter(timeout);
        return awaiting(isKnown, knowledge, next, timedOut);
    }

    private Behavior<Command> awaiting(
            Predicate<RingKnowledge> isKnown, RingKnowledge knowledge, Next next, Next timedOut) {
        return Behaviors.receive(Command.class)
                .onMessage(RingChanged.class, change -> {
                    if (!isKnown.test(change.knowledge())) {
                        return awaiting(isKnown, change.knowledge(), next, timedOut);
                    }
                    cancelWakeUp();
                    return next.apply(change.knowledge());
                })
                .onMessageEquals(DelayElapsed.INSTANCE, () -> timedOut.apply(knowledge))
                .onMessage(Cancel.class, cancel -> failed(cancel.reason()))
                .onAnyMessage(unexpected -> Behaviors.unhandled())
                .build();
    }

    private String discoveryFailure(RingKnowledge knowledge) {
        return knowledge.up().isEmpty() || !knowledge.ringDiscovered()
                ? "Unable to contact any seeds!"
                : "no schema agreement with " + disagreeing(knowledge) + " within "
                        + Amounts.duration(discoveryTimeout());
    }

    private static List<NodeId> disagreeing(RingKnowledge knowledge) {
        return knowledge.otherSchema().keySet().stream()
                .filter(peer -> knowledge.up().contains(peer))
                .toList();
    }

    /** Sleeps for the given delay, then continues with the latest ring state. */
    public Behavior<Command> sleep(Duration delay, RingKnowledge knowledge, Next next) {
        wakeAfter(delay);
        return sleeping(knowledge, next);
    }

    private Behavior<Command> sleeping(RingKnowledge knowledge, Next next) {
        return Behaviors.receive(Command.class)
                .onMessage(RingChanged.class, change -> sleeping(change.knowledge(), next))
                .onMessageEquals(DelayElapsed.INSTANCE, () -> next.apply(knowledge))
                .onMessageEquals(Operation.Force.INSTANCE, () -> forced.apply(knowledge))
                .onMessage(Cancel.class, cancel -> failed(cancel.reason()))
                .onAnyMessage(unexpected -> Behaviors.unhandled())
                .build();
    }

    /**
     * Runs a maintenance command on the local store, then continues with the number of bytes written or freed. Fails
     * the operation if the command fails.
     *
     * @param command builds the command from the reply address
     */
    public Behavior<Command> runMaintenance(
            Function<ActorRef<Maintenance.Result>, LocalStore.Command> command, LongFunction<Behavior<Command>> next) {
        return runMaintenance(command, next, failure -> failed(failure.reason()));
    }

    public Behavior<Command> runMaintenance(
            Function<ActorRef<Maintenance.Result>, LocalStore.Command> command,
            LongFunction<Behavior<Command>> next,
            Function<Maintenance.Failed, Behavior<Command>> onFailure) {
        operation.store().tell(command.apply(context.messageAdapter(Maintenance.Result.class, StoreReplied::new)));
        return Behaviors.receive(Command.class)
                .onMessage(
                        StoreReplied.class,
                        reply -> reply.outcome() instanceof Maintenance.Done done
                                ? next.apply(done.bytes())
                                : onFailure.apply((Maintenance.Failed) reply.outcome()))
                .onMessage(Cancel.class, cancel -> failed(cancel.reason()))
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    /** Sends a request to the metadata log, then continues with the latest ring state and the outcome. */
    public Behavior<Command> askMetadata(
            Function<ActorRef<SchemaOutcome>, MetadataRequest> request,
            RingKnowledge knowledge,
            BiFunction<RingKnowledge, SchemaOutcome, Behavior<Command>> next) {
        operation.metadata().tell(request.apply(context.messageAdapter(SchemaOutcome.class, MetadataReplied::new)));
        return awaitReply(MetadataReplied.class, knowledge, (later, reply) -> next.apply(later, reply.outcome()));
    }

    /** Waits for a reply, then continues with it and the latest ring state. */
    <R extends Command> Behavior<Command> awaitReply(
            Class<R> type, RingKnowledge knowledge, BiFunction<RingKnowledge, R, Behavior<Command>> next) {
        return Behaviors.receive(Command.class)
                .onMessage(type, reply -> next.apply(knowledge, reply))
                .onMessage(RingChanged.class, change -> awaitReply(type, change.knowledge(), next))
                .onMessageEquals(Operation.Force.INSTANCE, () -> forced.apply(knowledge))
                .onMessage(Cancel.class, cancel -> failed(cancel.reason()))
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    /** Schedules a {@link DelayElapsed} message after the delay. */
    public void wakeAfter(Duration delay) {
        timers.startSingleTimer(DelayElapsed.INSTANCE, delay);
    }

    public void cancelWakeUp() {
        timers.cancel(DelayElapsed.INSTANCE);
    }

    /**
     * Streams the transfers that earlier attempts did not complete. Fails the operation if any session fails.
     *
     * @param name the stream plan's description, such as {@code Bootstrap}
     * @param stage the stage to persist with the tokens while streaming, in case the node restarts
     * @param remedy a sentence that gives the node's state after a failure and how to resume
     */
    public Behavior<Command> stream(
            String name,
            PlannedChange change,
            Stage stage,
            List<Token> tokens,
            String remedy,
            Function<Completed, Behavior<Command>> next) {
        var movement = change.movement();
        BiFunction<RangeStreamer.Finished, RingKnowledge, Behavior<Command>> onFinished = (finished, later) -> {
            if (finished.succeeded()) {
                return next.apply(new Completed(finished.sessions(), change.withUnplanned(movement.missing(), later)));
            }
            report("Some data streaming failed. " + remedy);
            return ended(new Failed(Failed.describe(finished.sessions()), finished.sessions()));
        };
        if (change.request() instanceof Move && !movement.transfers().isEmpty()) {
            // RangeRelocator neither reads nor writes the streamed ranges.
            return StreamingStep.unsaved(
                    context,
                    operation,
                    change.plannedFrom(),
                    events -> new RangeStreamer.Stream(operation.plan(), name, movement.transfers(), events),
                    onFinished);
        }
        var missing = operation.missing(movement.transfers());
        if (missing.size() < movement.transfers().size()) {
            report(
                    "Skipping " + Amounts.count(movement.transfers().size() - missing.size(), "range")
                            + " that an earlier attempt has streamed. If the receiver was down or no replica since, repair it afterwards");
        }
        if (missing.isEmpty()) {
            return next.apply(new Completed(List.of(), movement.missing()));
        }
        return StreamingStep.begin(
                context,
                operation,
                change.plannedFrom(),
                operation.plan(),
                name,
                missing,
                operation.record().done(),
                stage,
                tokens,
                onFinished);
    }

    /** Fails a bootstrap or rebuild as Cassandra 5.0 does if the node has fetched ranges before (CASSANDRA-17679). */
    public Behavior<Command> abortedFetch(String remedy) {
        var reason = "Discovered existing bootstrap data and cassandra.reset_bootstrap_progress is not configured;"
                + " aborting bootstrap. " + remedy;
        return ended(new Failed(Operation.Cause.RESUME_DISABLED, reason, List.of()));
    }

    /** Persists the node's tokens, in case it restarts before it becomes a member. */
    public void persistJoining(List<Token> tokens) {
        var done = operation.record().done();
        operation.owner().tell(new PersistState(Stage.IN_PROGRESS, tokens, done));
    }

    /** Persists a stage with the node's current tokens, and waits for the write. Cannot be cancelled. */
    public Behavior<Command> persist(
            Stage stage, Function<String, Behavior<Command>> notWritten, Supplier<Behavior<Command>> next) {
        var replyTo = context.messageAdapter(Maintenance.Result.class, StoreReplied::new);
        operation.owner().tell(new PersistState(stage, operation.record().tokens(), List.of(), Optional.of(replyTo)));
        return Behaviors.receive(Command.class)
                .onMessage(
                        StoreReplied.class,
                        reply -> reply.outcome() instanceof Maintenance.Failed failed
                                ? notWritten.apply(failed.reason())
                                : next.get())
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    /** Persists that the node is a member with its current tokens and has no unfinished transfers. */
    public void persistCompleted() {
        operation
                .owner()
                .tell(new PersistState(Stage.COMPLETED, operation.record().tokens(), List.of()));
    }

    /**
     * Persists the node's membership, so that it survives a restart, then announces NORMAL and completes. Retries while
     * the disk write fails. Cannot be cancelled.
     */
    public Behavior<Command> joined(List<Token> tokens, Completed outcome, String done) {

        var replyTo = context.messageAdapter(Maintenance.Result.class, StoreReplied::new);
        operation.owner().tell(new PersistState(Stage.COMPLETED, tokens, List.of(), Optional.of(replyTo)));
        return Behaviors.receive(Command.class)
                .onMessage(StoreReplied.class, reply -> {
                    if (reply.outcome() instanceof Maintenance.Failed failed) {
                        report("Cannot persist the tokens, retrying: " + failed.reason());
                        wakeAfter(WRITE_RETRY_DELAY);
                        return Behaviors.same();
                    }
                    operation.membership().tell(new Announce(Status.NORMAL, tokens, List.of()));
                    return becomingNormal(knowledge -> completed(outcome, done));
                })
                .onMessageEquals(DelayElapsed.INSTANCE, () -> joined(tokens, outcome, done))
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    /** Waits until the node's own ring view shows it as a normal member. Cannot be cancelled. */
    private Behavior<Command> becomingNormal(Next next) {
        return Behaviors.receive(Command.class)
                .onMessage(
                        RingChanged.class,
                        change -> isSettled(change.knowledge().view())
                                ? next.apply(change.knowledge())
                                : Behaviors.same())
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    private boolean isSettled(RingView view) {
        return view.ring().isMember(operation.node()) && !view.moving().containsKey(operation.node());
    }

    /** Waits for an announcement to propagate, then completes with the given message. Cannot be cancelled. */
    public Behavior<Command> completedAfter(Duration delay, Completed outcome, String done) {
        return after(delay, () -> completed(outcome, done));
    }

    private Behavior<Command> after(Duration delay, Supplier<Behavior<Command>> next) {
        wakeAfter(delay);
        return Behaviors.receive(Command.class)
                .onMessageEquals(DelayElapsed.INSTANCE, next::get)
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    /** Completes a decommission after the node has announced LEFT. */
    public Behavior<Command> left(RingKnowledge knowledge, Completed outcome) {
        var delay = operation.settings().leftDelay();
        report("Announcing that I have left the ring for " + Amounts.duration(delay));
        Next complete = later -> completed(outcome, "DECOMMISSIONED");
        var lastHints = new HandoffStep(operation, this, false, outcome.sessions(), complete);
        boolean waits = operation.settings().rules().has(Improvement.AWAITS_LAST_HINTS);
        return after(delay, () -> waits ? lastHints.begin(knowledge) : complete.apply(knowledge));
    }

    /** Reports the final message and completes the operation. */
    public Behavior<Command> completed(Completed outcome, String done) {
        report(done);
        return ended(outcome);
    }

    /** Returns the rules for selecting stream sources. */
    public SourceChoice sources(boolean strict, Predicate<NodeId> alive) {
        return operation.settings().sourceChoice(strict, alive);
    }

    public Behavior<Command> invalid(String reason) {
        return refused(Operation.Cause.INVALID_REQUEST, reason);
    }

    public Behavior<Command> refused(Refusal refusal) {
        return refused(Operation.Cause.valueOf(refusal.kind().name()), refusal.reason());
    }

    public Behavior<Command> refused(Operation.Cause cause, String reason) {
        return ended(new Refused(cause, reason));
    }

    public Behavior<Command> failed(String reason) {
        return ended(new Failed(reason, List.of()));
    }

    public Behavior<Command> ended(Outcome outcome) {
        operation.owner().tell(new Ended(outcome));
        return Behaviors.stopped();
    }
}
