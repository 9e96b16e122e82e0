package io.ringsim.operation.logged;

import akka.actor.typed.Behavior;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.RingTopology;
import io.ringsim.metadata.RingTopology.Departure;
import io.ringsim.metadata.RingTopology.NodePlacement;
import io.ringsim.metadata.Voter;
import io.ringsim.operation.ChangeProgress;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Failures;
import io.ringsim.operation.Join;
import io.ringsim.operation.Move;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.Operation.Failed;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.operation.Operation.PersistState;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.logged.ChangeProposer.Edit;
import io.ringsim.operation.logged.ChangeProposer.Proposal;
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
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.ProgressBarrier;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.Membership.Announce;
import io.ringsim.spi.NodeRecord.Stage;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.RangeStreamer.SessionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs a topology change that is recorded in the metadata log. A change consists of three log entries, which are separated by
 * <em>barriers</em>: waits until enough replicas have confirmed that they know the newest entry. The page
 * {@code docs/design/topology.md} explains why. Each state is one method, in this order:
 * <ol>
 *   <li>{@link #preparing}: the new replicas set aside any old data that they have in the ranges that they will gain.
 *   <li>{@link #starting}: the first entry makes the new replicas pending. From then on, a write must meet its consistency
 *       level among both the old and the new replicas.
 *   <li>{@link #planning} chooses the transfers. The barrier of {@link #fencingWrites} then ensures that no write succeeds on an
 *       older ring.
 *   <li>{@link #streaming} moves the data, and {@link #handingOff} moves the hints of a leaving node.
 *   <li>{@link #switching}: after the second entry, a read must also meet its consistency level among both sets of replicas.
 *   <li>{@link #fencingReads}: a barrier ensures that no read succeeds on the old replicas alone.
 *   <li>{@link #finishing}: the last entry changes the ring.
 * </ol>
 *
 * <p>Changes may run concurrently. Each change is planned as if it were the only one, and can finish only on the ring for which
 * it was planned. If another change finishes first, this change returns to planning, and streams the ranges whose replicas have
 * changed. Until its last entry is chosen, a change can be undone by {@link #aborting}.
 *
 * <p>The {@link ChangeProposer} retries each entry. An {@link UnstreamedChange} skips the streams.
 */
public final class LoggedChange {
    private static final Duration VOLUNTEER_DELAY = Duration.ofSeconds(1);
    private static final int VOLUNTEER_ATTEMPTS_MAX = 12;
    static final Duration MARK_UP_TIMEOUT = Duration.ofSeconds(5);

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
         * @param doneMessage the message to report once the node is a member
         */
        static Streams forJoin(Steps steps, List<Token> tokens, String resumeAction, String doneMessage) {
            return new Streams(
                    "Bootstrap",
                    Stage.IN_PROGRESS,
                    tokens,
                    "JOINING: Starting to bootstrap...",
                    "The node stays JOINING; " + resumeAction + Steps.RESUME_HINT,
                    outcome -> steps.complete(outcome, doneMessage));
        }
    }

    /**
     * One attempt to end the change, after its data has been streamed.
     *
     * @param planned the ring state for which the transfers were planned
     * @param replan the next step if the ring has changed since the transfers were planned
     * @param complete the next step once the last entry is chosen
     * @param incomplete the new replicas that have not fetched the ranges of a removed node
     */
    record Round(RingKnowledge planned, Next replan, Next complete, List<NodeId> incomplete) {
        Round(RingKnowledge planned, Next replan, Next complete) {
            this(planned, replan, complete, List.of());
        }
    }

    private final OperationContext operation;
    private final Steps steps;
    private final Request request;
    private final NodeId node;
    private final ChangePlanner planner;
    private final ChangeProposer proposer;
    private final List<SessionResult> sessions = new ArrayList<>();

    private final DamagedSources damagedSources;

    /** The ranges that this node has recorded as incomplete, because their sources lack data. */
    private final Set<MissingData> incomplete = new LinkedHashSet<>();

    private int streamPlanCount;

    LoggedChange(OperationContext operation, Steps steps, Request request) {
        this.operation = operation;
        this.steps = steps;
        this.request = request;
        this.node = request.node();
        this.planner = new ChangePlanner(operation.settings(), request);
        this.proposer = new ChangeProposer(operation.node(), steps, request, this::fail);
        this.damagedSources = new DamagedSources(operation, steps);
    }

    DamagedSources damagedSources() {
        return damagedSources;
    }

    ChangePlanner planner() {
        return planner;
    }

    ChangeProposer proposer() {
        return proposer;
    }

    /** Returns why an operation fails after the ring has aborted its change. */
    public static Failure abortedIn(RingTopology topology, NodeId node) {
        var aborted = "the ring has aborted the change of " + node;
        for (var lost : topology.lostJoiners()) {
            if (lost.node().equals(node)) {
                var reason = aborted + ", because " + lost.voter() + " could not reach it; run it again";
                return Failure.of(Cause.UNREACHABLE, reason, node, lost.voter());
            }
        }
        return Failure.of(Cause.OTHER, aborted + ", on request or after a removal; run it again");
    }

    /**
     * Returns whether the placement in the log belongs to this change. The change must have been started in the node's current
     * generation, unless it is a removal, which any node may continue.
     */
    private boolean isOwnChange(NodePlacement placement) {
        boolean hasMatchingStatus = request.isRunByAnotherNode()
                ? placement.status() == Status.REMOVING
                : placement.status() != Status.NORMAL && isOfCurrentGeneration(placement);
        var replacedNodes =
                request.deadNode().filter(dead -> !dead.equals(node)).stream().toList();
        return hasMatchingStatus && replacedNodes.equals(placement.state().replaces());
    }

    private boolean isOfCurrentGeneration(NodePlacement placement) {
        return placement.state().generation() == operation.record().generation();
    }

    boolean isStarted(RingKnowledge knowledge) {
        return knowledge.placementOf(node).filter(this::isOwnChange).isPresent();
    }

    /** Returns the state that the log records for the changing node, with the status and tokens of the announcement. */
    Endpoint endpointFor(Location location, Announce announce) {
        var blank = new Endpoint(
                node,
                location,
                operation.record().generation(),
                /* version= */ 0,
                Status.NORMAL,
                List.of(),
                List.of(),
                /* schema= */ "",
                /* load= */ 0);
        return announce.applyTo(blank, /* version= */ 0);
    }

    /** Returns the state that the log records for the dead node while this node removes it. */
    Endpoint removing(RingKnowledge knowledge, int generation) {
        var normal = new Announce(Status.NORMAL, knowledge.view().ring().tokensOf(node), List.of());
        return endpointFor(knowledge.view().location(node), normal)
                .removedBy(generation, Status.REMOVING, operation.node());
    }

    /**
     * Takes a change whose data this node streams through all states.
     *
     * @param revalidate the next step if the topology changes before the first entry is chosen; must validate the request again
     */
    Behavior<Command> run(
            RingKnowledge knowledge, Location location, Announce announce, Streams streams, Next revalidate) {
        var impossible = planner.refusal(knowledge);
        if (impossible.isPresent()) {
            return steps.refuse(impossible.get());
        }
        return preparing(knowledge, endpointFor(location, announce), revalidate, started -> {
            Probe.CHANGE_RECORDED.reach();
            steps.setProgress(new ChangeProgress(started, List.of(), List.of()));
            return awaitingLiveness(started, later -> planning(later, streams, List.of()));
        });
    }

    /** Continues a started change whose operation has failed. */
    Behavior<Command> resume(RingKnowledge knowledge, Streams streams) {
        Probe.CHANGE_RESUMED.reach();
        var earlier = operation
                .progress()
                .filter(any -> operation.isResumable())
                .orElse(new ChangeProgress(knowledge, List.of(), List.of()));
        incomplete.addAll(earlier.incomplete());
        return awaitingLiveness(
                knowledge,
                later -> planning(later, streams, reusableTransfers(earlier.done(), earlier.planned(), later)));
    }

    /**
     * Waits for the new replicas to set aside their old data of the ranges that they will gain, then starts the change. This
     * step comes first because the new replicas receive no writes for these ranges yet.
     */
    Behavior<Command> preparing(RingKnowledge knowledge, Endpoint state, Next revalidate, Next onStarted) {
        var ring = knowledge.view().ring();
        var gaining = ProgressBarrier.ofGaining(ring, request.ringAfter(ring), knowledge.keyspaces());
        steps.report("Waiting for the new replicas to set aside old copies of their ranges");
        return steps.awaitBarrier(
                gaining,
                Optional.of(state),
                knowledge,
                later -> starting(later, knowledge, state, revalidate, onStarted),
                (later, failure) -> fail(failure));
    }

    /** Proposes the first entry. Continues with {@code revalidate} if the topology has changed since the request was validated. */
    private Behavior<Command> starting(
            RingKnowledge knowledge, RingKnowledge validated, Endpoint state, Next revalidate, Next onStarted) {
        Edit start = (entry, self) -> entry.with(
                entry.topology().with(new NodePlacement(state, self.incarnation(), /* isSwitching= */ false)));
        return proposer.propose(
                new Proposal(
                        ChangeProposer.ifUnchanged(validated, start),
                        this::isStarted,
                        onStarted,
                        revalidate,
                        /* isFirst= */ true),
                knowledge);
    }

    /**
     * Waits briefly for the affected replicas to be marked up, and continues even if some are not. This node or a replica may
     * just have started, so the failure detector needs a moment before stream sources are chosen.
     */
    Behavior<Command> awaitingLiveness(RingKnowledge knowledge, Next next) {
        var replicas =
                planner.liveReplicasBarrier(knowledge.view().ring(), knowledge).nodes();
        request.deadNode().ifPresent(dead -> replicas.remove(dead));
        return steps.await(
                latest -> replicas.stream().allMatch(latest.alive(operation.node())),
                MARK_UP_TIMEOUT,
                knowledge,
                next,
                /* onTimeout= */ next);
    }

    /**
     * Plans the change for the newest ring, then continues with the first barrier. Aborts the change if it would be impossible
     * even with all nodes up.
     *
     * @param completed the transfers that need not be repeated
     */
    private Behavior<Command> planning(RingKnowledge knowledge, Streams streams, List<Transfer> completed) {
        if (!isStarted(knowledge)) {
            // The last entry of an earlier attempt may have been chosen after all.
            return isInEffect(knowledge) ? complete(knowledge, streams, List.of()) : failAsAborted(knowledge);
        }
        var impossible = planner.refusal(knowledge);
        if (impossible.isPresent()) {
            return aborting(
                    knowledge,
                    Failure.of(
                            Cause.CONCURRENT_CHANGE,
                            "the ring has changed, so the change of " + node + " is aborted: "
                                    + impossible.get().reason()));
        }
        var isSource = knowledge.alive(operation.node()).and(peer -> !damagedSources.isSkipped(peer));
        var plan = missingSources(knowledge)
                .map(MovementPlan.class::cast)
                .orElseGet(() -> planner.plan(knowledge, isSource));
        if (plan instanceof Refusal refusal) {
            return failOrUndo(knowledge, Failures.ofRefusal(refusal, operation.node()));
        }
        var change = new PlannedChange(request, (RangeMovement) plan, knowledge);
        var remaining = planner.remainingTransfers(change.movement().transfers(), completed);
        change.movement().warnings().forEach(steps::report);
        steps.reportMissing(change.movement().missing());
        Next stream = marked -> streaming(marked, change, streams, remaining, completed);
        return fencingWrites(
                knowledge,
                remaining,
                later -> planning(later, streams, reusableTransfers(completed, knowledge, later)),
                fenced -> damagedSources.markUnstreamed(
                        fenced, change.movement().missing(), stream, (later, why) -> fail(why)));
    }

    /** Returns why the change needs replicas that are down. */
    Optional<Refusal> missingSources(RingKnowledge knowledge) {
        return planner.awaitedReplicas(knowledge, operation.node()).flatMap(AwaitedReplicas::sources);
    }

    /** Waits for the first barrier. The source and the receiver of each transfer must be among the nodes that confirm it. */
    Behavior<Command> fencingWrites(RingKnowledge knowledge, List<Transfer> transfers, Next replan, Next stream) {
        return awaitBarrier(knowledge, knowledge, transfers, replan, stream);
    }

    /** Streams the remaining transfers. If streaming fails, the change stays pending in the log, except that a move is undone. */
    private Behavior<Command> streaming(
            RingKnowledge knowledge,
            PlannedChange change,
            Streams streams,
            List<Transfer> remaining,
            List<Transfer> completed) {
        steps.report(streams.step());
        if (remaining.isEmpty()) {
            return handingOff(knowledge, newRound(change, streams, completed));
        }
        streamPlanCount++;
        var planId = operation.planId() + (streamPlanCount == 1 ? "" : "-" + streamPlanCount);
        return StreamingStep.begin(
                steps,
                operation,
                knowledge,
                events -> new RangeStreamer.Stream(planId, streams.name(), remaining, events)
                        .withAcceptsIncomplete(request instanceof Replace)
                        .withRingVersion(change.plannedFrom().loggedRingVersion()),
                completed,
                streams.stage(),
                streams.tokens(),
                (outcome, later) -> onStreamed(later, change, streams, completed, outcome));
    }

    private Behavior<Command> onStreamed(
            RingKnowledge knowledge,
            PlannedChange change,
            Streams streams,
            List<Transfer> completedBefore,
            RangeStreamer.Finished outcome) {
        var completed = new ArrayList<>(completedBefore);
        outcome.sessions().forEach(session -> completed.addAll(session.done()));
        incomplete.addAll(outcome.missing());
        steps.reportMissing(outcome.missing());
        steps.setProgress(new ChangeProgress(change.plannedFrom(), completed, List.copyOf(incomplete)));
        boolean isCancelled =
                outcome.sessions().stream().anyMatch(session -> session.cause() == FailureCause.CANCELLED);
        // A changed ring can make sessions fail. The switch then finds the plan outdated, and plans again.
        boolean willReplan = !outcome.succeeded() && hasRingChanged(change.plannedFrom(), knowledge) && !isCancelled;
        if (outcome.succeeded() || willReplan) {
            sessions.addAll(
                    outcome.sessions().stream().filter(SessionResult::completed).toList());
            Probe.CHANGE_STREAMED.reachIf(outcome.succeeded());
            return handingOff(knowledge, newRound(change, streams, completed));
        }
        sessions.addAll(outcome.sessions());
        Next giveUp = later -> {
            steps.report("Some data streaming failed. " + streams.remedy());
            return failOrUndo(later, steps.failureOf(outcome));
        };
        if (!(request instanceof Replace replace) || isCancelled) {
            return giveUp.apply(knowledge);
        }
        Next retry = later -> planning(later, streams, reusableTransfers(completed, change.plannedFrom(), later));
        return damagedSources.scrubOrElse(
                knowledge,
                Optional.of(steps.failureOf(outcome)),
                change.movement().transfers(),
                retry,
                later -> (replace.force() && damagedSources.skip(outcome.sessions()) ? retry : giveUp).apply(later));
    }

    /** Waits until a leaving node has handed over its hints and batchlog entries. Other changes skip this step. */
    private Behavior<Command> handingOff(RingKnowledge knowledge, Round round) {
        Next next = later -> switching(later, round);
        return request instanceof Decommission
                ? new HandoffStep(operation, steps, /* isMember= */ true, sessions, next).begin(knowledge)
                : next.apply(knowledge);
    }

    private Round newRound(PlannedChange change, Streams streams, List<Transfer> completed) {
        var planned = change.plannedFrom();
        return new Round(
                planned,
                later -> planning(later, streams, reusableTransfers(completed, planned, later)),
                later -> complete(later, streams, change.movement().missing()));
    }

    /** Proposes the second entry, after which reads need the new replicas too. */
    Behavior<Command> switching(RingKnowledge knowledge, Round round) {
        Predicate<RingKnowledge> isSwitched = later -> !hasRingChanged(round.planned(), later)
                && later.placementOf(node)
                        .filter(this::isOwnChange)
                        .filter(NodePlacement::isSwitching)
                        .isPresent();
        var edit = ifPlannedFor(round.planned(), (entry, self) -> withSwitch(entry));
        return proposer.propose(
                new Proposal(
                        edit, isSwitched, later -> fencingReads(later, round), round.replan(), /* isFirst= */ false),
                knowledge);
    }

    /** Waits for the second barrier. */
    private Behavior<Command> fencingReads(RingKnowledge knowledge, Round round) {
        return awaitBarrier(
                knowledge,
                round.planned(),
                List.of(),
                round.replan(),
                fenced -> finishing(fenced, round, /* attempt= */ 1));
    }

    /** Proposes the last entry, which changes the ring. */
    private Behavior<Command> finishing(RingKnowledge knowledge, Round round, int attempt) {
        Probe.READS_SWITCHED.reach();
        Next onImpossible = later -> hasRingChanged(round.planned(), later) || !isStarted(later)
                ? round.replan().apply(later)
                : awaitingVolunteer(later, round, attempt);
        var edit = ifPlannedFor(round.planned(), (entry, self) -> withNewRing(entry, self, round));
        return proposer.propose(
                new Proposal(edit, this::isInEffect, round.complete(), onImpossible, /* isFirst= */ false), knowledge);
    }

    /** Retries the last entry after a delay. The only voter of the log cannot leave until another member has become a voter. */
    private Behavior<Command> awaitingVolunteer(RingKnowledge knowledge, Round round, int attempt) {
        return attempt < VOLUNTEER_ATTEMPTS_MAX
                ? steps.sleep(VOLUNTEER_DELAY, knowledge, later -> finishing(later, round, attempt + 1))
                : fail(Failure.of(
                        Cause.OTHER,
                        node + " is the only voter of the cluster metadata; start another member, and run it again"));
    }

    /** Proposes an entry that undoes the change, then fails the operation. */
    private Behavior<Command> aborting(RingKnowledge knowledge, Failure why) {
        Probe.CHANGE_ABORTED.reach();
        Edit abort = (entry, self) -> entry.with(entry.topology().withAborted(node));
        Next end = later -> fail(why);
        return proposer.propose(
                new Proposal(abort, later -> !isStarted(later), end, end, /* isFirst= */ false), knowledge);
    }

    // Entries

    /** Restricts an edit to entries that have the ring for which this change was planned, and still contain this change. */
    private Edit ifPlannedFor(RingKnowledge planned, Edit edit) {
        return (entry, self) -> entry.topology().version() == planned.ringVersion()
                        && entry.topology()
                                .placementOf(node)
                                .filter(this::isOwnChange)
                                .isPresent()
                ? edit.apply(entry, self)
                : entry;
    }

    private ClusterMetadata withSwitch(ClusterMetadata entry) {
        var placement = entry.topology().placementOf(node).orElseThrow();
        return placement.isSwitching()
                ? entry
                : entry.with(entry.topology()
                        .with(new NodePlacement(
                                placement.state(),
                                placement.incarnation(),
                                /* isSwitching= */ true,
                                planner.skipsStreaming())));
    }

    /**
     * Returns the last entry of the change, or the given entry if the only voter would leave. A new member fills a vacancy among
     * the voters in the same entry, so that the log tolerates the loss of a node as soon as the data does.
     */
    private ClusterMetadata withNewRing(ClusterMetadata entry, Voter self, Round round) {
        var placement = entry.topology().placementOf(node).orElseThrow();
        return switch (placement.status()) {
            case LEAVING ->
                entry.voterNames().equals(List.of(node))
                        ? entry
                        : entry.withDeparture(node, Departure.Reason.DECOMMISSIONED);
            case REMOVING -> entry.withRemoval(node, round.incomplete());
            case BOOT_REPLACE ->
                entry.with(entry.topology().withArrival(placement))
                        .withDeparture(placement.state().replaces().get(0), Departure.Reason.REPLACED)
                        .withCandidate(self, List.of());
            default -> entry.with(entry.topology().withArrival(placement)).withCandidate(self, List.of());
        };
    }

    /** Returns whether the ring has the result of the change. */
    boolean isInEffect(RingKnowledge knowledge) {
        var finalStatus = request.statuses().get(request.statuses().size() - 1);
        if (finalStatus.hasLeft()) {
            return !knowledge.view().knows(node);
        }
        return knowledge
                .placementOf(node)
                .filter(placement -> placement.status() == Status.NORMAL && isOfCurrentGeneration(placement))
                .isPresent();
    }

    private static boolean hasRingChanged(RingKnowledge planned, RingKnowledge knowledge) {
        return planned.ringVersion() != knowledge.ringVersion();
    }

    /** Returns the parts of the completed transfers that need not be repeated on the newest ring. */
    List<Transfer> reusableTransfers(List<Transfer> completed, RingKnowledge planned, RingKnowledge knowledge) {
        Probe.CHANGE_REPLANNED.reachIf(hasRingChanged(planned, knowledge));
        return isStarted(knowledge) ? planner.reusableTransfers(completed, planned, knowledge) : List.of();
    }

    // Barriers

    /** Waits until enough replicas have confirmed the newest topology. */
    private Behavior<Command> awaitBarrier(
            RingKnowledge knowledge, RingKnowledge planned, List<Transfer> transfers, Next replan, Next next) {
        var barrier = planner.barrier(planned.view().ring(), knowledge).withRequiredEnds(transfers);
        steps.report("Waiting for the replicas to confirm epoch " + knowledge.topologyEpoch());
        return steps.awaitBarrier(
                barrier,
                Optional.empty(),
                knowledge,
                later -> hasRingChanged(planned, later) ? replan.apply(later) : next.apply(later),
                (later, failure) -> hasRingChanged(planned, later) ? replan.apply(later) : failOrUndo(later, failure));
    }

    // Outcomes

    /** Persists the node's new tokens, unless the node has left the ring, and completes the operation. */
    private Behavior<Command> complete(RingKnowledge knowledge, Streams streams, List<MissingData> missing) {
        if (knowledge.view().knows(node)) {
            operation
                    .owner()
                    .tell(new PersistState(
                            Stage.COMPLETED, knowledge.view().ring().tokensOf(node), List.of()));
        }
        return streams.onCompleted()
                .apply(new Completed(
                        sessions,
                        Stream.concat(missing.stream(), incomplete.stream()).toList()));
    }

    /** Fails the operation. A move and a join without streaming cannot be resumed, so they are undone. */
    private Behavior<Command> failOrUndo(RingKnowledge knowledge, Failure why) {
        return request instanceof Move || request instanceof Join ? aborting(knowledge, why) : fail(why);
    }

    Behavior<Command> failAsAborted(RingKnowledge knowledge) {
        return fail(abortedIn(knowledge.topology().orElseThrow(), node));
    }

    private Behavior<Command> fail(Failure why) {
        return steps.end(new Failed(why, sessions));
    }
}
