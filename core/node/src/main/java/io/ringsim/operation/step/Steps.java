package io.ringsim.operation.step;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.data.Amounts;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.operation.ChangeProgress;
import io.ringsim.operation.Failures;
import io.ringsim.operation.Move;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Cancel;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.Operation.DelayElapsed;
import io.ringsim.operation.Operation.Ended;
import io.ringsim.operation.Operation.EndedWithProgress;
import io.ringsim.operation.Operation.Failed;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.operation.Operation.MetadataReplied;
import io.ringsim.operation.Operation.Outcome;
import io.ringsim.operation.Operation.PersistState;
import io.ringsim.operation.Operation.Refused;
import io.ringsim.operation.Operation.RingChanged;
import io.ringsim.operation.Operation.Step;
import io.ringsim.operation.Operation.StoreReplied;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.MovementWarning;
import io.ringsim.ring.movement.ProgressBarrier;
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
 * argument, so an operation's code reads from top to bottom. A step that takes a {@link Next} tracks the ring changes
 * that arrive while it waits, and passes on the latest {@link RingKnowledge}. An instance serves one operation, on that
 * operation's actor.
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

    /** The step that follows a failure, with the latest ring state. */
    public interface OnFailure extends BiFunction<RingKnowledge, Failure, Behavior<Command>> {}

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final OperationContext operation;
    /** The step that follows an {@link Operation.Force} message. By default, the message is ignored. */
    private Next forcedStep = knowledge -> Behaviors.same();

    /** The cancellation that has arrived while the operation streamed. */
    private Optional<Failure> cancellation = Optional.empty();

    /** The progress that the operation hands back to its node when it ends. An exception loses it. */
    private Optional<ChangeProgress> progress;

    private Steps(ActorContext<Command> context, TimerScheduler<Command> timers, OperationContext operation) {
        this.context = context;
        this.timers = timers;
        this.operation = operation;
        this.progress = operation.progress();
    }

    /** Creates an operation's behavior, starting with the given step. */
    public static Behavior<Command> begin(OperationContext operation, Function<Steps, Behavior<Command>> firstStep) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> firstStep.apply(new Steps(context, timers, operation))));
    }

    /** Sets the step that follows if the operation is forced while it sleeps or waits for the metadata log. */
    public void onForce(Next next) {
        forcedStep = next;
    }

    /** Runs the step that {@link #onForce} has set. */
    public Behavior<Command> force(RingKnowledge knowledge) {
        return forcedStep.apply(knowledge);
    }

    /** Replaces the progress from which a later operation may resume the logged change. */
    public void setProgress(ChangeProgress latest) {
        progress = Optional.of(latest);
    }

    /** Reports the current step to the operator. */
    public void report(String text) {
        operation.owner().tell(new Step(text));
    }

    public void report(MovementWarning warning) {
        operation.owner().tell(new Step(warning.toString(), List.of(), /* isWarning= */ true));
    }

    /** Warns that the change will leave data missing, while the operator can still stop it. */
    public void reportMissing(List<MissingData> missing) {
        missing.forEach(data ->
                operation.owner().tell(new Step("After this change, " + data, List.of(data), /* isWarning= */ false)));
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
     * of this node. If that member is this node with its current disk, an interrupted join has taken effect, and the operation
     * completes instead.
     */
    public Behavior<Command> checkForCollision(RingKnowledge knowledge, Next next) {
        if (hasJoined(knowledge)) {
            return complete(new Completed(List.of()), "NORMAL: the interrupted join had completed");
        }
        return knowledge.view().ring().isMember(operation.node())
                ? end(new Refused(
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
     * Waits for gossip to settle, and then for a live peer and for schema agreement. The wait for the peer and the schema fails after the
     * ring delay or 10 s, whichever is longer.
     */
    public Behavior<Command> awaitRing(RingKnowledge knowledge, Next next) {
        report("JOINING: waiting for ring information");
        Predicate<RingKnowledge> isRingKnown =
                latest -> !latest.up().isEmpty() && peersWithOtherSchema(latest).isEmpty();
        var delay = operation
                .settings()
                .schemaDelay(operation.record().metadata().schema().isPresent());
        return sleepIfPositive(delay, knowledge, settled -> await(isRingKnown, discoveryTimeout(), settled, next));
    }

    /** Like {@link #sleep}, but continues at once if the delay is zero. */
    public Behavior<Command> sleepIfPositive(Duration delay, RingKnowledge knowledge, Next next) {
        return delay.isZero() ? next.apply(knowledge) : sleep(delay, knowledge, next);
    }

    /**
     * Waits for schema agreement with all live peers, because the node would not fetch the data of tables it does not
     * know (CASSANDRA-10731). Fails after the ring delay or 10 s, whichever is longer.
     */
    public Behavior<Command> awaitSchema(RingKnowledge knowledge, Next next) {
        return await(latest -> peersWithOtherSchema(latest).isEmpty(), discoveryTimeout(), knowledge, next);
    }

    private Behavior<Command> await(
            Predicate<RingKnowledge> condition, Duration timeout, RingKnowledge knowledge, Next next) {
        return await(condition, timeout, knowledge, next, latest -> fail(discoveryFailure(latest)));
    }

    /** Continues with {@code next} as soon as the condition holds, or with {@code onTimeout} after the timeout. */
    public Behavior<Command> await(
            Predicate<RingKnowledge> condition, Duration timeout, RingKnowledge knowledge, Next next, Next onTimeout) {
        if (condition.test(knowledge)) {
            return next.apply(knowledge);
        }
        wakeAfter(timeout);
        return awaiting(condition, knowledge, next, onTimeout);
    }

    /** Continues as soon as the condition holds. The caller must know why that wait ends. */
    public Behavior<Command> awaitIndefinitely(Predicate<RingKnowledge> condition, RingKnowledge knowledge, Next next) {
        return condition.test(knowledge)
                ? next.apply(knowledge)
                : awaiting(condition, knowledge, next, /* onTimeout= */ any -> Behaviors.same());
    }

    private Behavior<Command> awaiting(
            Predicate<RingKnowledge> condition, RingKnowledge knowledge, Next next, Next onTimeout) {
        return Behaviors.receive(Command.class)
                .onMessage(RingChanged.class, change -> {
                    if (!condition.test(change.knowledge())) {
                        return awaiting(condition, change.knowledge(), next, onTimeout);
                    }
                    cancelWakeUp();
                    return next.apply(change.knowledge());
                })
                .onMessageEquals(DelayElapsed.INSTANCE, () -> onTimeout.apply(knowledge))
                .onMessage(Cancel.class, cancel -> fail(cancel.why()))
                .onAnyMessage(unexpected -> Behaviors.unhandled())
                .build();
    }

    private Failure discoveryFailure(RingKnowledge knowledge) {
        return knowledge.up().isEmpty() || !knowledge.ringDiscovered()
                ? Failure.of(Operation.Cause.UNREACHABLE, "Unable to contact any seeds!", operation.node())
                : new Failure(
                        Operation.Cause.OTHER,
                        peersWithOtherSchema(knowledge),
                        "no schema agreement with " + peersWithOtherSchema(knowledge) + " within "
                                + Amounts.duration(discoveryTimeout()));
    }

    private static List<NodeId> peersWithOtherSchema(RingKnowledge knowledge) {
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
                .onMessageEquals(Operation.Force.INSTANCE, () -> forcedStep.apply(knowledge))
                .onMessage(Cancel.class, cancel -> fail(cancel.why()))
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
        return runMaintenance(command, next, this::fail);
    }

    public Behavior<Command> runMaintenance(
            Function<ActorRef<Maintenance.Result>, LocalStore.Command> command,
            LongFunction<Behavior<Command>> next,
            Function<Maintenance.Failed, Behavior<Command>> onFailure) {
        operation
                .actors()
                .store()
                .tell(command.apply(context.messageAdapter(Maintenance.Result.class, StoreReplied::new)));
        return Behaviors.receive(Command.class)
                .onMessage(
                        StoreReplied.class,
                        reply -> reply.outcome() instanceof Maintenance.Done result
                                ? next.apply(result.bytes())
                                : onFailure.apply((Maintenance.Failed) reply.outcome()))
                .onMessage(Cancel.class, cancel -> fail(cancel.why()))
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    /** Sends a request to the metadata log, then continues with the latest ring state and the outcome. */
    public Behavior<Command> askMetadata(
            Function<ActorRef<SchemaOutcome>, MetadataRequest> request,
            RingKnowledge knowledge,
            BiFunction<RingKnowledge, SchemaOutcome, Behavior<Command>> next) {
        operation
                .actors()
                .metadata()
                .tell(request.apply(context.messageAdapter(SchemaOutcome.class, MetadataReplied::new)));
        return awaitReply(MetadataReplied.class, knowledge, (later, reply) -> next.apply(later, reply.outcome()));
    }

    /**
     * Waits at a progress barrier, then continues with the latest ring state.
     *
     * @param planned the state that a node is about to take in a topology change, if any
     */
    public Behavior<Command> awaitBarrier(
            ProgressBarrier barrier,
            Optional<Endpoint> planned,
            RingKnowledge knowledge,
            Next next,
            OnFailure onFailure) {
        return askMetadata(
                replyTo -> new MetadataRequest.PassBarrier(barrier, planned, replyTo),
                knowledge,
                (later, outcome) -> outcome instanceof SchemaOutcome.Failure failure
                        ? onFailure.apply(later, Failures.ofMetadata(failure, operation.node()))
                        : next.apply(later));
    }

    /** Waits for a reply, then continues with it and the latest ring state. */
    public <R extends Command> Behavior<Command> awaitReply(
            Class<R> type, RingKnowledge knowledge, BiFunction<RingKnowledge, R, Behavior<Command>> next) {
        return Behaviors.receive(Command.class)
                .onMessage(type, reply -> next.apply(knowledge, reply))
                .onMessage(RingChanged.class, change -> awaitReply(type, change.knowledge(), next))
                .onMessageEquals(Operation.Force.INSTANCE, () -> forcedStep.apply(knowledge))
                .onMessage(Cancel.class, cancel -> fail(cancel.why()))
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    /** Schedules a {@link DelayElapsed} message after the delay. */
    public void wakeAfter(Duration delay) {
        timers.startSingleTimer(DelayElapsed.INSTANCE, delay);
    }

    /** Like {@link #wakeAfter}, but keeps a message that is already scheduled. */
    public void ensureWakeUp(Duration delay) {
        if (!timers.isTimerActive(DelayElapsed.INSTANCE)) {
            wakeAfter(delay);
        }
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
        BiFunction<RangeStreamer.Finished, RingKnowledge, Behavior<Command>> onFinished =
                (finished, later) -> finished.succeeded()
                        ? next.apply(
                                new Completed(finished.sessions(), change.withUnplanned(movement.missing(), later)))
                        : failStreaming(finished, remedy);
        if (change.request() instanceof Move && !movement.transfers().isEmpty()) {
            // A move is not resumable: Cassandra's RangeRelocator neither skips nor records the ranges that were
            // streamed.
            return StreamingStep.beginUnsaved(
                    this,
                    operation,
                    change.plannedFrom(),
                    events -> new RangeStreamer.Stream(operation.planId(), name, movement.transfers(), events),
                    onFinished);
        }
        return streamRemaining(name, change, stage, tokens, next, onFinished);
    }

    private Behavior<Command> streamRemaining(
            String name,
            PlannedChange change,
            Stage stage,
            List<Token> tokens,
            Function<Completed, Behavior<Command>> onNothingToStream,
            BiFunction<RangeStreamer.Finished, RingKnowledge, Behavior<Command>> onFinished) {
        var movement = change.movement();
        var remaining = operation.remainingTransfers(movement.transfers());
        int skippedCount = movement.transfers().size() - remaining.size();
        if (skippedCount > 0) {
            report(
                    "Skipping " + Amounts.count(skippedCount, "range")
                            + " that an earlier attempt has streamed. If the receiver was down or no replica since, repair it afterwards");
        }
        if (remaining.isEmpty()) {
            return onNothingToStream.apply(new Completed(List.of(), movement.missing()));
        }
        return StreamingStep.begin(
                this,
                operation,
                change.plannedFrom(),
                events -> new RangeStreamer.Stream(operation.planId(), name, remaining, events)
                        .withRingVersion(change.plannedFrom().loggedRingVersion()),
                operation.record().done(),
                stage,
                tokens,
                onFinished);
    }

    private Behavior<Command> failStreaming(RangeStreamer.Finished finished, String remedy) {
        report("Some data streaming failed. " + remedy);
        return end(new Failed(failureOf(finished), finished.sessions()));
    }

    void recordCancellation(Failure why) {
        cancellation = Optional.of(why);
    }

    /** Returns why a stream plan has failed. The sessions of a cancelled plan do not know the cause of the cancellation. */
    public Failure failureOf(RangeStreamer.Finished finished) {
        var failure = Failures.ofSessions(finished.sessions());
        return cancellation.orElse(failure).withReason(failure.reason());
    }

    /** Fails a bootstrap or rebuild as Cassandra 5.0 does if the node has fetched ranges before (CASSANDRA-17679). */
    public Behavior<Command> abortFetch(String remedy) {
        var reason = "Discovered existing bootstrap data and cassandra.reset_bootstrap_progress is not configured;"
                + " aborting bootstrap. " + remedy;
        return end(new Failed(Operation.Cause.RESUME_DISABLED, reason, List.of()));
    }

    /** Persists the node's tokens, in case it restarts before it becomes a member. */
    public void persistJoining(List<Token> tokens) {
        operation
                .owner()
                .tell(new PersistState(
                        Stage.IN_PROGRESS, tokens, operation.record().done()));
    }

    /** Persists a stage with the node's current tokens, and waits for the write. Cannot be cancelled. */
    public Behavior<Command> persist(
            Stage stage, Function<Maintenance.Failed, Behavior<Command>> onFailure, Supplier<Behavior<Command>> next) {
        var replyTo = context.messageAdapter(Maintenance.Result.class, StoreReplied::new);
        operation.owner().tell(new PersistState(stage, operation.record().tokens(), List.of(), Optional.of(replyTo)));
        return Behaviors.receive(Command.class)
                .onMessage(
                        StoreReplied.class,
                        reply -> reply.outcome() instanceof Maintenance.Failed failed
                                ? onFailure.apply(failed)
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
    public Behavior<Command> completeJoin(List<Token> tokens, Completed outcome, String doneMessage) {
        var replyTo = context.messageAdapter(Maintenance.Result.class, StoreReplied::new);
        operation.owner().tell(new PersistState(Stage.COMPLETED, tokens, List.of(), Optional.of(replyTo)));
        return Behaviors.receive(Command.class)
                .onMessage(StoreReplied.class, reply -> {
                    if (reply.outcome() instanceof Maintenance.Failed failed) {
                        report("Cannot persist the tokens, retrying: " + failed.reason());
                        wakeAfter(WRITE_RETRY_DELAY);
                        return Behaviors.same();
                    }
                    operation.actors().membership().tell(new Announce(Status.NORMAL, tokens, List.of()));
                    return completeOnceNormal(outcome, doneMessage);
                })
                .onMessageEquals(DelayElapsed.INSTANCE, () -> completeJoin(tokens, outcome, doneMessage))
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    /** Completes once the node's own ring view shows it as a normal member. Cannot be cancelled. */
    private Behavior<Command> completeOnceNormal(Completed outcome, String doneMessage) {
        return Behaviors.receive(Command.class)
                .onMessage(
                        RingChanged.class,
                        change -> isNormalMember(change.knowledge().view())
                                ? complete(outcome, doneMessage)
                                : Behaviors.same())
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    private boolean isNormalMember(RingView view) {
        return view.ring().isMember(operation.node()) && !view.moving().containsKey(operation.node());
    }

    /** Waits for an announcement to propagate, then completes with the given message. Cannot be cancelled. */
    public Behavior<Command> completeAfter(Duration delay, Completed outcome, String doneMessage) {
        return runAfter(delay, () -> complete(outcome, doneMessage));
    }

    private Behavior<Command> runAfter(Duration delay, Supplier<Behavior<Command>> next) {
        wakeAfter(delay);
        return Behaviors.receive(Command.class)
                .onMessageEquals(DelayElapsed.INSTANCE, next::get)
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    /** Waits for the announcement of LEFT to propagate and, if the rules require it, for the last hints. Then completes. */
    public Behavior<Command> completeDecommission(RingKnowledge knowledge, Completed outcome) {
        var delay = operation.settings().leftDelay();
        report("Announcing that I have left the ring for " + Amounts.duration(delay));
        Next complete = later -> complete(outcome, "DECOMMISSIONED");
        var lastHints = new HandoffStep(operation, this, /* isMember= */ false, outcome.sessions(), complete);
        boolean awaitsLastHints = operation.settings().rules().has(Improvement.AWAITS_LAST_HINTS);
        return runAfter(delay, () -> awaitsLastHints ? lastHints.begin(knowledge) : complete.apply(knowledge));
    }

    /** Reports the final message and completes the operation. */
    public Behavior<Command> complete(Completed outcome, String doneMessage) {
        report(doneMessage);
        return end(outcome);
    }

    /** Returns the rules for streaming from any live replica. */
    public SourceChoice anyLiveSource(Predicate<NodeId> alive) {
        return sourceChoice(/* strict= */ false, alive);
    }

    /**
     * Returns the rules for selecting stream sources.
     *
     * @param strict whether each range is streamed from the replica that loses it
     */
    public SourceChoice sourceChoice(boolean strict, Predicate<NodeId> alive) {
        return operation.settings().sourceChoice(strict, alive);
    }

    public Behavior<Command> refuseAsInvalid(String reason) {
        return refuse(Operation.Cause.INVALID_REQUEST, reason);
    }

    /** Rejects the operation with the {@link Operation.Cause} that has the same name as the kind of the refusal. */
    public Behavior<Command> refuse(Refusal refusal) {
        return end(new Refused(Failures.ofRefusal(refusal, operation.node())));
    }

    public Behavior<Command> refuse(SchemaOutcome.Failure outcome) {
        return end(new Refused(Failures.ofMetadata(outcome, operation.node())));
    }

    public Behavior<Command> refuse(Operation.Cause cause, String reason) {
        return end(new Refused(cause, reason));
    }

    public Behavior<Command> fail(String reason) {
        return fail(Failure.of(Operation.Cause.OTHER, reason));
    }

    public Behavior<Command> fail(Refusal refusal) {
        return fail(Failures.ofRefusal(refusal, operation.node()));
    }

    public Behavior<Command> fail(SchemaOutcome.Failure outcome) {
        return fail(Failures.ofMetadata(outcome, operation.node()));
    }

    public Behavior<Command> fail(Maintenance.Failed failed) {
        return fail(Failures.ofStore(failed, operation.node()));
    }

    public Behavior<Command> fail(Failure why) {
        return end(new Failed(why, List.of()));
    }

    public Behavior<Command> end(Outcome outcome) {
        operation
                .owner()
                .tell(progress.isEmpty() ? new Ended(outcome) : new EndedWithProgress(outcome, progress.get()));
        return Behaviors.stopped();
    }
}
