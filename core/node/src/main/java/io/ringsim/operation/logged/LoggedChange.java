package io.ringsim.operation.logged;

import akka.actor.typed.Behavior;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.metadata.RingTopology.Departure;
import io.ringsim.metadata.RingTopology.NodePlacement;
import io.ringsim.metadata.Voter;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Move;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.Operation.Failed;
import io.ringsim.operation.Operation.PersistState;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.step.ChangeProgress;
import io.ringsim.operation.step.HandoffStep;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.PlannedChange;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.step.Steps.Next;
import io.ringsim.operation.step.StreamingStep;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.ProgressBarrier;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.spi.Membership.Announce;
import io.ringsim.spi.NodeRecord.Stage;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.RangeStreamer.SessionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A topology change in the metadata log. Each state of {@code docs/design/topology.md} is one method, in this order:
 * <ol>
 *   <li>{@link #preparing}: the new replicas set their old copies aside.
 *   <li>{@link #starting}: an entry makes the new replicas pending. Writes need their level among the old and the new replicas.
 *   <li>{@link #planning} chooses the transfers, and {@link #fencingWrites} ensures that no write succeeds on an older ring.
 *   <li>{@link #streaming}: the data moves, and in {@link #handingOff} the hints of a leaving node.
 *   <li>{@link #switching}: an entry makes reads need their level among the old and the new replicas too.
 *   <li>{@link #fencingReads}: a second barrier ensures that no read succeeds on the old replicas alone.
 *   <li>{@link #finishing}: an entry changes the ring.
 * </ol>
 *
 * <p>Changes may run concurrently. Each is planned as if it were the only one, and can finish only on the ring for which it
 * was planned. If another one finishes first, it returns to planning, and streams the ranges whose replicas have changed.
 * Until it finishes, a change can be undone by {@link #aborting}.
 */
public final class LoggedChange {
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);
    private static final Duration VOLUNTEER_DELAY = Duration.ofSeconds(1);
    private static final Duration MARK_UP_TIMEOUT = Duration.ofSeconds(5);
    private static final int ATTEMPTS_MAX = 12;
    /** An operation whose entry may have been chosen tries longer, to tell the operator what happened. */
    private static final int UNDECIDED_ATTEMPTS_MAX = 60;

    /** Computes the next entry from the newest one. Returns its argument if the step is no longer possible. */
    private interface Edit extends BiFunction<ClusterMetadata, Voter, ClusterMetadata> {}

    /**
     * An entry to propose.
     *
     * @param isFirst whether nothing has changed yet, so that the operation can be rejected
     */
    private record Proposal(
            Edit edit, Predicate<RingKnowledge> isChosen, Next onChosen, Next onImpossible, boolean isFirst) {}

    /**
     * The description of a change whose data this node streams.
     *
     * @param name the stream plan's description, such as {@code Bootstrap}
     * @param step the step to report when streaming begins
     * @param remedy a sentence that gives the node's state after a failure, and how to resume
     */
    record Streams(
            String name,
            Stage stage,
            List<Token> tokens,
            String step,
            String remedy,
            Function<Completed, Behavior<Command>> onCompleted) {
        /**
         * Describes the streams of a joining node.
         *
         * @param resumeAction the action that resumes a failed attempt, such as {@code bootstrap it}
         * @param done the message to report once the node is a member
         */
        static Streams joining(Steps steps, List<Token> tokens, String resumeAction, String done) {
            return new Streams(
                    "Bootstrap",
                    Stage.IN_PROGRESS,
                    tokens,
                    "JOINING: Starting to bootstrap...",
                    "The node stays JOINING; " + resumeAction + Steps.RESUME_HINT,
                    outcome -> steps.completed(outcome, done));
        }
    }

    /**
     * One attempt to end the change, after its data has been streamed.
     *
     * @param planned the state for which the transfers were planned
     * @param replan continues if the ring has changed since
     * @param complete continues once the last entry is chosen
     */
    record Round(RingKnowledge planned, Next replan, Next complete) {}

    private final OperationContext operation;
    private final Steps steps;
    private final Request request;
    private final NodeId node;
    private final ChangePlanner planner;
    private final List<SessionResult> sessions = new ArrayList<>();
    private int streamPlans;

    LoggedChange(OperationContext operation, Steps steps, Request request) {
        this.operation = operation;
        this.steps = steps;
        this.request = request;
        this.node = request.node();
        this.planner = new ChangePlanner(operation.settings(), request);
    }

    ChangePlanner planner() {
        return planner;
    }

    /** Returns the reason why an operation fails after the ring has aborted its change. */
    public static String abortedMessage(NodeId node) {
        return "the ring has aborted the change of " + node + ", because " + node
                + " was down or the replaced node was removed; run it again";
    }

    /** Returns the node's placement if this process has started the change. Any node may continue a removal. */
    private Optional<NodePlacement> own(Optional<NodePlacement> placement) {
        return placement
                .filter(recorded -> request.isRunByAnotherNode()
                        ? recorded.status() == Status.REMOVING
                        : recorded.status() != Status.NORMAL
                                && recorded.state().generation()
                                        == operation.record().generation())
                .filter(recorded -> request.dead().filter(dead -> !dead.equals(node)).stream()
                        .toList()
                        .equals(recorded.state().replaces()));
    }

    boolean isStarted(RingKnowledge knowledge) {
        return own(knowledge.placementOf(node)).isPresent();
    }

    /** Returns the node's state for an announcement. */
    Endpoint state(Location location, Announce announce) {
        var blank = new Endpoint(
                node, location, operation.record().generation(), 0, Status.NORMAL, List.of(), List.of(), "", 0);
        return announce.after(blank, 0);
    }

    /**
     * Takes a change whose data this node streams through all states.
     *
     * @param revalidate continues if the topology changes before the start
     */
    Behavior<Command> run(
            RingKnowledge knowledge, Location location, Announce announce, Streams streams, Next revalidate) {
        return preparing(knowledge, state(location, announce), revalidate, started -> {
            Probe.CHANGE_RECORDED.reach();
            operation.progress().set(new ChangeProgress(started, List.of()));
            return awaitingLiveness(started, later -> planning(later, streams, List.of()));
        });
    }

    /** Continues a started change whose operation has failed. */
    Behavior<Command> resume(RingKnowledge knowledge, Streams streams) {
        Probe.CHANGE_RESUMED.reach();
        var saved = operation.progress().get();
        var earlier = saved != null && operation.isResumable() ? saved : new ChangeProgress(knowledge, List.of());
        return awaitingLiveness(
                knowledge, later -> planning(later, streams, stillValid(earlier.done(), earlier.planned(), later)));
    }

    /** Waits for the new replicas to set their old copies aside, while no write needs them. Then starts the change. */
    Behavior<Command> preparing(RingKnowledge knowledge, Endpoint state, Next revalidate, Next onStarted) {
        var ring = knowledge.view().ring();
        var gaining = ProgressBarrier.ofGaining(ring, request.after(ring), knowledge.keyspaces());
        steps.report("Waiting for the new replicas to set aside old copies of their ranges");
        return steps.askMetadata(
                replyTo -> new MetadataRequest.PassBarrier(gaining, Optional.of(state), replyTo),
                knowledge,
                (later, outcome) -> outcome instanceof SchemaOutcome.Failure failure
                        ? steps.refused(Operation.Cause.METADATA_REJECTED, failure.reason())
                        : starting(later, knowledge, state, revalidate, onStarted));
    }

    /** Waits for the first entry, which is impossible if the topology has changed since the request was validated. */
    private Behavior<Command> starting(
            RingKnowledge knowledge, RingKnowledge validated, Endpoint state, Next revalidate, Next onStarted) {
        Edit start =
                (entry, self) -> entry.with(entry.topology().with(new NodePlacement(state, self.incarnation(), false)));
        return propose(
                new Proposal(ifUnchanged(validated, start), this::isStarted, onStarted, revalidate, true), knowledge);
    }

    /** This node or a replica may just have started, so the failure detector gets a moment before sources are chosen. */
    private Behavior<Command> awaitingLiveness(RingKnowledge knowledge, Next next) {
        var replicas = planner.liveReplicas(knowledge.view().ring(), knowledge).nodes();
        request.dead().ifPresent(dead -> replicas.remove(dead));
        return steps.await(
                latest -> replicas.stream().allMatch(latest.alive(operation.node())),
                MARK_UP_TIMEOUT,
                knowledge,
                next,
                next);
    }

    /**
     * Plans the change for the newest ring. Then come the first barrier and streaming.
     *
     * @param done the transfers that need not be repeated
     */
    private Behavior<Command> planning(RingKnowledge knowledge, Streams streams, List<Transfer> done) {
        if (!isStarted(knowledge)) {
            // The last entry of an earlier attempt may have been chosen after all.
            return isInEffect(knowledge) ? complete(knowledge, streams, List.of()) : fail(abortedMessage(node));
        }
        if (planner.plan(knowledge, any -> true) instanceof Refusal impossible) {
            return aborting(
                    knowledge,
                    "the ring has changed, so the change of " + node + " is aborted: " + impossible.reason());
        }
        var plan = planner.plan(knowledge, knowledge.alive(operation.node()));
        if (plan instanceof Refusal refusal) {
            return failOrUndo(knowledge, refusal.reason());
        }
        var change = new PlannedChange(request, (RangeMovement) plan, knowledge);
        var missing = planner.remaining(change.movement().transfers(), done);
        change.movement().warnings().forEach(steps::report);
        steps.reportMissing(change.movement().missing());
        return fencingWrites(
                knowledge,
                missing,
                later -> planning(later, streams, stillValid(done, knowledge, later)),
                fenced -> streaming(fenced, change, streams, missing, done));
    }

    /** Waits for the first barrier, which both ends of the transfers must pass too. */
    Behavior<Command> fencingWrites(RingKnowledge knowledge, List<Transfer> transfers, Next replan, Next stream) {
        return awaitBarrier(knowledge, knowledge, transfers, replan, stream);
    }

    /** Waits for the missing transfers. Then switches, or fails and leaves the change pending. */
    private Behavior<Command> streaming(
            RingKnowledge knowledge,
            PlannedChange change,
            Streams streams,
            List<Transfer> missing,
            List<Transfer> done) {
        steps.report(streams.step());
        if (missing.isEmpty()) {
            return handingOff(knowledge, round(change, streams, done));
        }
        return StreamingStep.begin(
                steps.context(),
                operation,
                knowledge,
                operation.plan() + (streamPlans++ == 0 ? "" : "-" + streamPlans),
                streams.name(),
                missing,
                done,
                streams.stage(),
                streams.tokens(),
                (outcome, later) -> onStreamed(later, change, streams, done, outcome));
    }

    private Behavior<Command> onStreamed(
            RingKnowledge knowledge,
            PlannedChange change,
            Streams streams,
            List<Transfer> before,
            RangeStreamer.Finished outcome) {
        var done = new ArrayList<>(before);
        outcome.sessions().forEach(session -> done.addAll(session.done()));
        operation.progress().set(new ChangeProgress(change.plannedFrom(), done));
        boolean isCancelled =
                outcome.sessions().stream().anyMatch(session -> session.cause() == FailureCause.CANCELLED);
        if (outcome.succeeded() || (hasRingChanged(change.plannedFrom(), knowledge) && !isCancelled)) {
            outcome.sessions().stream().filter(SessionResult::completed).forEach(sessions::add);
            Probe.CHANGE_STREAMED.reachIf(outcome.succeeded());
            return handingOff(knowledge, round(change, streams, done));
        }
        sessions.addAll(outcome.sessions());
        steps.report("Some data streaming failed. " + streams.remedy());
        return failOrUndo(knowledge, Failed.describe(outcome.sessions()));
    }

    /** Waits for the hints and batchlog entries of a leaving node, while a failure can still be resumed. */
    private Behavior<Command> handingOff(RingKnowledge knowledge, Round round) {
        Next next = later -> switching(later, round);
        return request instanceof Decommission
                ? new HandoffStep(operation, steps, true, sessions, next).begin(knowledge)
                : next.apply(knowledge);
    }

    private Round round(PlannedChange change, Streams streams, List<Transfer> done) {
        var planned = change.plannedFrom();
        return new Round(
                planned,
                later -> planning(later, streams, stillValid(done, planned, later)),
                later -> complete(later, streams, change.movement().missing()));
    }

    /** Waits for the second entry, after which reads need the new replicas too. */
    Behavior<Command> switching(RingKnowledge knowledge, Round round) {
        Predicate<RingKnowledge> isSwitched = later -> !hasRingChanged(round.planned(), later)
                && own(later.placementOf(node))
                        .filter(NodePlacement::isSwitching)
                        .isPresent();
        var edit = ifPlannedFor(round.planned(), (entry, self) -> withSwitch(entry));
        return propose(
                new Proposal(edit, isSwitched, later -> fencingReads(later, round), round.replan(), false), knowledge);
    }

    /** Waits for the second barrier. */
    private Behavior<Command> fencingReads(RingKnowledge knowledge, Round round) {
        return awaitBarrier(
                knowledge, round.planned(), List.of(), round.replan(), fenced -> finishing(fenced, round, 1));
    }

    /** Waits for the last entry, which changes the ring. */
    private Behavior<Command> finishing(RingKnowledge knowledge, Round round, int attempt) {
        Probe.READS_SWITCHED.reach();
        Next onImpossible = later -> hasRingChanged(round.planned(), later) || !isStarted(later)
                ? round.replan().apply(later)
                : awaitingVolunteer(later, round, attempt);
        var edit = ifPlannedFor(round.planned(), this::withNewRing);
        return propose(new Proposal(edit, this::isInEffect, round.complete(), onImpossible, false), knowledge);
    }

    /** The only voter cannot leave until another member has volunteered. */
    private Behavior<Command> awaitingVolunteer(RingKnowledge knowledge, Round round, int attempt) {
        return attempt < ATTEMPTS_MAX
                ? steps.sleep(VOLUNTEER_DELAY, knowledge, later -> finishing(later, round, attempt + 1))
                : fail(node + " is the only voter of the cluster metadata; start another member, and run it again");
    }

    /** Waits for the entry that undoes the change. Then fails the operation. */
    private Behavior<Command> aborting(RingKnowledge knowledge, String reason) {
        Probe.CHANGE_ABORTED.reach();
        Edit abort = (entry, self) -> entry.with(entry.topology().withAborted(node));
        Next end = later -> fail(reason);
        return propose(new Proposal(abort, later -> !isStarted(later), end, end, false), knowledge);
    }

    // Changes of one entry

    /** Makes the node a member without streaming. */
    Behavior<Command> joinAtOnce(RingKnowledge knowledge, Endpoint state, Next revalidate, Next next) {
        Edit join = (entry, self) -> entry.with(
                        entry.topology().withArrival(new NodePlacement(state, self.incarnation(), false)))
                .withCandidate(self, List.of());
        return propose(new Proposal(ifUnchanged(knowledge, join), this::isInEffect, next, revalidate, true), knowledge);
    }

    /** Removes the node without streaming. */
    Behavior<Command> removeAtOnce(RingKnowledge knowledge, Next revalidate, Next next) {
        var edit = ifUnchanged(knowledge, (entry, self) -> entry.withDeparture(node, Departure.Reason.REMOVED));
        return propose(new Proposal(edit, later -> !later.view().knows(node), next, revalidate, false), knowledge);
    }

    // Entries

    private static Edit ifUnchanged(RingKnowledge validated, Edit edit) {
        return (entry, self) -> entry.topology().epoch() == validated.topologyEpoch() ? edit.apply(entry, self) : entry;
    }

    private Edit ifPlannedFor(RingKnowledge planned, Edit edit) {
        return (entry, self) -> entry.topology().version() == planned.ringVersion()
                        && own(entry.topology().placementOf(node)).isPresent()
                ? edit.apply(entry, self)
                : entry;
    }

    private ClusterMetadata withSwitch(ClusterMetadata entry) {
        var placement = entry.topology().placementOf(node).orElseThrow();
        return placement.isSwitching()
                ? entry
                : entry.with(
                        entry.topology().with(new NodePlacement(placement.state(), placement.incarnation(), true)));
    }

    /** A new member takes a vacant seat in the same entry, so that the voters survive a loss as soon as the data does. */
    private ClusterMetadata withNewRing(ClusterMetadata entry, Voter self) {
        var placement = entry.topology().placementOf(node).orElseThrow();
        return switch (placement.status()) {
            case LEAVING ->
                entry.voterNames().equals(List.of(node))
                        ? entry
                        : entry.withDeparture(node, Departure.Reason.DECOMMISSIONED);
            case REMOVING -> entry.withDeparture(node, Departure.Reason.REMOVED);
            case BOOT_REPLACE ->
                entry.with(entry.topology().withArrival(placement))
                        .withDeparture(placement.state().replaces().get(0), Departure.Reason.REPLACED)
                        .withCandidate(self, List.of());
            default -> entry.with(entry.topology().withArrival(placement)).withCandidate(self, List.of());
        };
    }

    /** Returns whether the ring has the result of the change. */
    private boolean isInEffect(RingKnowledge knowledge) {
        var last = request.statuses().get(request.statuses().size() - 1);
        return last.hasLeft()
                ? !knowledge.view().knows(node)
                : knowledge
                        .placementOf(node)
                        .filter(placement -> placement.status() == Status.NORMAL
                                && placement.state().generation()
                                        == operation.record().generation())
                        .isPresent();
    }

    private static boolean hasRingChanged(RingKnowledge planned, RingKnowledge knowledge) {
        return planned.ringVersion() != knowledge.ringVersion();
    }

    /** Returns the parts of the completed transfers that need not be repeated on the newest ring. */
    List<Transfer> stillValid(List<Transfer> done, RingKnowledge planned, RingKnowledge knowledge) {
        Probe.CHANGE_REPLANNED.reachIf(hasRingChanged(planned, knowledge));
        return isStarted(knowledge) ? planner.unaltered(done, planned, knowledge) : List.of();
    }

    // Requests to the log

    private Behavior<Command> propose(Proposal proposal, RingKnowledge knowledge) {
        return propose(proposal, knowledge, 1, false);
    }

    private Behavior<Command> propose(Proposal proposal, RingKnowledge knowledge, int attempt, boolean wasUndecided) {
        return steps.askMetadata(
                replyTo -> new MetadataRequest.ChangeTopology(proposal.edit(), replyTo),
                knowledge,
                (later, outcome) -> {
                    if (proposal.isChosen().test(later)) {
                        return proposal.onChosen().apply(later);
                    }
                    if (!(outcome instanceof SchemaOutcome.Failure failure)) {
                        return proposal.onImpossible().apply(later);
                    }
                    boolean isUndecided = wasUndecided || failure instanceof SchemaOutcome.TimedOut;
                    if (proposal.isFirst() && !isUndecided) {
                        return steps.refused(Operation.Cause.METADATA_REJECTED, failure.reason());
                    }
                    if (attempt >= (isUndecided ? UNDECIDED_ATTEMPTS_MAX : ATTEMPTS_MAX)) {
                        return fail(giveUpMessage(isUndecided, failure.reason()));
                    }
                    Probe.CHANGE_RETRIED.reach();
                    steps.report("Waiting for a majority to record the change of " + node);
                    return steps.sleep(
                            RETRY_DELAY, later, latest -> propose(proposal, latest, attempt + 1, isUndecided));
                });
    }

    private String giveUpMessage(boolean isUndecided, String reason) {
        var status = isUndecided ? "may still take effect" : "is not complete";
        var remedy = request instanceof Move ? "restart the node" : "run it again";
        return "the change of " + node + " " + status + "; " + remedy + ". Cause: " + reason;
    }

    /** Waits until enough replicas have confirmed the newest topology. */
    private Behavior<Command> awaitBarrier(
            RingKnowledge knowledge, RingKnowledge planned, List<Transfer> transfers, Next replan, Next next) {
        var barrier = planner.barrier(planned.view().ring(), knowledge).requiring(transfers);
        steps.report("Waiting for the replicas to confirm epoch " + knowledge.topologyEpoch());
        return steps.askMetadata(
                replyTo -> new MetadataRequest.PassBarrier(barrier, Optional.empty(), replyTo),
                knowledge,
                (later, outcome) -> {
                    if (hasRingChanged(planned, later)) {
                        return replan.apply(later);
                    }
                    return outcome instanceof SchemaOutcome.Failure failure
                            ? failOrUndo(later, failure.reason())
                            : next.apply(later);
                });
    }

    // Outcomes

    private Behavior<Command> complete(RingKnowledge knowledge, Streams streams, List<MissingData> missing) {
        if (knowledge.view().knows(node)) {
            operation
                    .owner()
                    .tell(new PersistState(
                            Stage.COMPLETED, knowledge.view().ring().tokensOf(node), List.of()));
        }
        return streams.onCompleted().apply(new Completed(sessions, missing));
    }

    /** Fails the operation. A move cannot be resumed, so it is undone. */
    private Behavior<Command> failOrUndo(RingKnowledge knowledge, String reason) {
        return request instanceof Move ? aborting(knowledge, reason) : fail(reason);
    }

    private Behavior<Command> fail(String reason) {
        return steps.ended(new Failed(reason, sessions));
    }
}
