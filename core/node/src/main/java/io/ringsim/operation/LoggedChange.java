package io.ringsim.operation;

import akka.actor.typed.Behavior;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.metadata.RingTopology;
import io.ringsim.metadata.RingTopology.Departure;
import io.ringsim.metadata.RingTopology.NodePlacement;
import io.ringsim.metadata.Voter;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.Operation.Failed;
import io.ringsim.operation.Operation.PersistState;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicaChange;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.ProgressBarrier;
import io.ringsim.ring.movement.QuorumSources;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps that all topology changes share if the metadata log holds the topology. They replace the ring delay.
 * <ol>
 *   <li><em>Start.</em> An entry makes the new replicas pending. Writes need their level among the old and the new replicas.
 *   <li>A progress barrier ensures that no write succeeds on an older ring. Then the data is streamed.
 *   <li><em>Switch.</em> An entry makes reads need their level among the old and the new replicas too.
 *   <li>A second barrier ensures that no read succeeds on the old replicas alone.
 *   <li><em>Finish.</em> An entry changes the ring.
 * </ol>
 *
 * <p>Changes may run concurrently. Each is planned as if it were the only one, and can finish only on the ring for which it
 * was planned. If another one finishes first, it is planned again, and streams the ranges whose replicas have changed.
 */
public final class LoggedChange {
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);
    private static final Duration VOLUNTEER_DELAY = Duration.ofSeconds(1);
    private static final Duration MARK_UP_TIMEOUT = Duration.ofSeconds(5);
    private static final int ATTEMPTS_MAX = 12;
    /** An operation whose entry may have been chosen tries longer, to tell the operator what happened. */
    private static final int UNDECIDED_ATTEMPTS_MAX = 60;

    /** A step that continues with the latest ring state. */
    interface Next extends Function<RingKnowledge, Behavior<Command>> {}

    /**
     * An entry to propose.
     *
     * @param change returns its argument if the entry is no longer possible
     * @param outdated continues if the entry is not possible
     * @param isFirst whether nothing has changed yet, so that the operation can be rejected
     */
    private record Proposal(
            BiFunction<ClusterMetadata, Voter, ClusterMetadata> change,
            Predicate<RingKnowledge> isChosen,
            Next next,
            Next outdated,
            boolean isFirst) {}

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
            Function<Completed, Behavior<Command>> finished) {}

    /** The transfers that a change has completed for a ring. They are kept in memory, because a restart aborts the change. */
    public record Progress(RingKnowledge planned, List<Transfer> done) {}

    private final OperationContext operation;
    private final Steps steps;
    private final Request request;
    private final NodeId node;
    private final List<SessionResult> sessions = new ArrayList<>();
    private int rounds;

    LoggedChange(OperationContext operation, Steps steps, Request request) {
        this.operation = operation;
        this.steps = steps;
        this.request = request;
        this.node = request.node();
    }

    /** Returns the reason why an operation fails after the ring has aborted its change. */
    public static String abortedMessage(NodeId node) {
        return "the ring has aborted the change of " + node + ", because " + node
                + " was down or the replaced node was removed; run it again";
    }

    private static RingTopology topology(RingKnowledge now) {
        return now.topology().orElseThrow();
    }

    /** Returns the placement of the change, if this process has started it. Any node may continue a removal. */
    private Optional<NodePlacement> placement(RingTopology topology) {
        return topology.placementOf(node)
                .filter(own -> request.isRunByAnotherNode()
                        ? own.status() == Status.REMOVING
                        : own.status() != Status.NORMAL
                                && own.state().generation()
                                        == operation.record().generation())
                .filter(own -> request.dead().filter(dead -> !dead.equals(node)).stream()
                        .toList()
                        .equals(own.state().replaces()));
    }

    boolean isStarted(RingKnowledge now) {
        return now.topology().flatMap(this::placement).isPresent();
    }

    /** Returns the node's state for an announcement. */
    Endpoint state(Location location, Announce announce) {
        var blank = new Endpoint(
                node, location, operation.record().generation(), 0, Status.NORMAL, List.of(), List.of(), "", 0);
        return announce.after(blank, 0);
    }

    /**
     * Lets the new replicas discard their old copies, then records the start of the change, unless the topology has changed since the request was validated.
     *
     * @param outdated validates the request again
     */
    Behavior<Command> start(RingKnowledge now, Endpoint state, Next outdated, Next next) {
        var change = unlessChanged(
                now,
                (entry, self) ->
                        entry.with(entry.topology().with(new NodePlacement(state, self.incarnation(), false))));
        var ring = now.view().ring();
        var gaining = ProgressBarrier.ofGaining(ring, request.after(ring), now.keyspaces());
        steps.report("Waiting for the new replicas to discard old copies of their ranges");
        return steps.askMetadata(
                replyTo -> new MetadataRequest.PassBarrier(gaining, Optional.of(state), replyTo),
                now,
                (later, outcome) -> outcome instanceof SchemaOutcome.Failure failure
                        ? steps.refused(failure.reason())
                        : propose(new Proposal(change, this::isStarted, next, outdated, true), later));
    }

    /** Makes the node a member at once, without streaming. */
    Behavior<Command> join(RingKnowledge now, Endpoint state, Next outdated, Next next) {
        var change = unlessChanged(
                now,
                (entry, self) -> entry.with(
                                entry.topology().withArrival(new NodePlacement(state, self.incarnation(), false)))
                        .withCandidate(self, List.of()));
        return propose(new Proposal(change, this::isFinished, next, outdated, true), now);
    }

    /** Removes the node at once, without streaming. */
    Behavior<Command> remove(RingKnowledge now, Next outdated, Next next) {
        var change = unlessChanged(now, (entry, self) -> entry.withDeparture(node, Departure.Reason.REMOVED));
        return propose(new Proposal(change, later -> !later.view().knows(node), next, outdated, false), now);
    }

    private static BiFunction<ClusterMetadata, Voter, ClusterMetadata> unlessChanged(
            RingKnowledge now, BiFunction<ClusterMetadata, Voter, ClusterMetadata> change) {
        long epoch = topology(now).epoch();
        return (entry, self) -> entry.topology().epoch() == epoch ? change.apply(entry, self) : entry;
    }

    private Behavior<Command> propose(Proposal proposal, RingKnowledge now) {
        return propose(proposal, now, 1, false);
    }

    private Behavior<Command> propose(Proposal proposal, RingKnowledge now, int attempt, boolean wasUndecided) {
        return steps.askMetadata(
                replyTo -> new MetadataRequest.ChangeTopology(proposal.change(), replyTo), now, (later, outcome) -> {
                    if (proposal.isChosen().test(later)) {
                        return proposal.next().apply(later);
                    }
                    if (!(outcome instanceof SchemaOutcome.Failure failure)) {
                        return proposal.outdated().apply(later);
                    }
                    boolean isUndecided = wasUndecided || failure instanceof SchemaOutcome.TimedOut;
                    if (proposal.isFirst() && !isUndecided) {
                        return steps.refused(failure.reason());
                    }
                    if (attempt >= (isUndecided ? UNDECIDED_ATTEMPTS_MAX : ATTEMPTS_MAX)) {
                        return failed(
                                "the change of " + node + (isUndecided ? " may still take effect" : " is not complete")
                                        + (request instanceof Move ? "; restart the node" : "; run it again")
                                        + ". Cause: " + failure.reason());
                    }
                    Probe.CHANGE_RETRIED.reach();
                    steps.report("Waiting for a majority to record the change of " + node);
                    return steps.sleep(RETRY_DELAY, later, known -> propose(proposal, known, attempt + 1, isUndecided));
                });
    }

    /** Plans the change as if no other were in progress. */
    MovementPlan plan(RingKnowledge now, Predicate<NodeId> isUp) {
        var ring = now.view().ring();
        var alive = isUp.and(peer -> request.dead().filter(peer::equals).isEmpty());
        var plan = request.movement(RingView.of(ring), now.keyspaces(), steps.sources(isStrict(), alive));
        return request.dead()
                .filter(any -> operation.settings().quorumSources())
                .map(dead -> new QuorumSources(ring, now.keyspaces(), dead, alive).addTo(plan))
                .orElse(plan);
    }

    /** Returns whether each range is streamed from the replica that loses it. */
    private boolean isStrict() {
        return request.dead().isEmpty()
                && (operation.settings().consistentRangeMovement() || request instanceof Decommission);
    }

    /** Streams the data and finishes a change that has just been started. */
    Behavior<Command> run(RingKnowledge now, Streams streams) {
        Probe.CHANGE_RECORDED.reach();
        operation.progress().set(new Progress(now, List.of()));
        return awaitReplicas(now, later -> stream(later, streams, List.of()));
    }

    /** Continues a change whose operation has failed. */
    Behavior<Command> resume(RingKnowledge now, Streams streams) {
        Probe.CHANGE_RESUMED.reach();
        var earlier = Optional.ofNullable(operation.progress().get())
                .filter(any -> operation.isResumable())
                .orElse(new Progress(now, List.of()));
        return awaitReplicas(
                now, later -> stream(later, streams, stillValid(earlier.done(), earlier.planned(), later)));
    }

    /** This node or a replica may just have started, so the failure detector gets a moment before sources are chosen. */
    private Behavior<Command> awaitReplicas(RingKnowledge now, Next next) {
        var replicas = liveReplicas(now.view().ring(), now).nodes();
        request.dead().ifPresent(dead -> replicas.remove(dead));
        return steps.await(
                known -> replicas.stream().allMatch(known.alive(operation.node())), MARK_UP_TIMEOUT, now, next, next);
    }

    private ProgressBarrier liveReplicas(TokenRing before, RingKnowledge now) {
        return ProgressBarrier.ofLiveReplicas(
                List.of(node, request.dead().orElse(node)), List.of(before, request.after(before)), now.keyspaces());
    }

    private Behavior<Command> stream(RingKnowledge now, Streams streams, List<Transfer> done) {
        if (!isStarted(now)) {
            // The last entry of an earlier attempt may have been chosen after all.
            return isFinished(now) ? completed(now, streams, List.of()) : failed(abortedMessage(node));
        }
        if (plan(now, any -> true) instanceof Refusal impossible) {
            return abort(now, "the ring has changed, so the change of " + node + " is aborted: " + impossible.reason());
        }
        var plan = plan(now, now.alive(operation.node()));
        if (plan instanceof Refusal refusal) {
            return failed(now, refusal.reason());
        }
        var change = new PlannedChange(request, (RangeMovement) plan, now);
        var missing = remaining(change.movement().transfers(), done);
        change.movement().warnings().forEach(steps::report);
        steps.reportMissing(change.movement().missing());
        return awaitBarrier(
                now, now, missing, later -> stream(later, streams, stillValid(done, now, later)), confirmed -> {
                    steps.report(streams.step());
                    if (missing.isEmpty()) {
                        return finish(confirmed, change, streams, done);
                    }
                    var id = operation.plan() + (rounds++ == 0 ? "" : "-" + rounds);
                    return StreamingStep.begin(
                            steps.context(),
                            operation,
                            confirmed,
                            id,
                            streams.name(),
                            missing,
                            done,
                            streams.stage(),
                            streams.tokens(),
                            (finished, later) -> onStreamed(later, change, streams, done, finished));
                });
    }

    private Behavior<Command> onStreamed(
            RingKnowledge now,
            PlannedChange change,
            Streams streams,
            List<Transfer> before,
            RangeStreamer.Finished finished) {
        var done = new ArrayList<>(before);
        finished.sessions().forEach(session -> done.addAll(session.done()));
        operation.progress().set(new Progress(change.plannedFrom(), done));
        boolean isCancelled =
                finished.sessions().stream().anyMatch(session -> session.cause() == FailureCause.CANCELLED);
        if (finished.succeeded() || (hasRingChanged(change.plannedFrom(), now) && !isCancelled)) {
            finished.sessions().stream().filter(SessionResult::completed).forEach(sessions::add);
            Probe.CHANGE_STREAMED.reachIf(finished.succeeded());
            return finish(now, change, streams, done);
        }
        sessions.addAll(finished.sessions());

        steps.report("Some data streaming failed. " + streams.remedy());
        return failed(now, Steps.describeFailures(finished.sessions()));
    }

    private Behavior<Command> finish(RingKnowledge now, PlannedChange change, Streams streams, List<Transfer> done) {
        var planned = change.plannedFrom();
        return finish(
                now,
                planned,
                later -> stream(later, streams, stillValid(done, planned, later)),
                later -> completed(later, streams, change.movement().missing()));
    }

    private Behavior<Command> completed(RingKnowledge now, Streams streams, List<MissingData> missing) {
        if (now.view().knows(node)) {
            operation
                    .owner()
                    .tell(new PersistState(Stage.COMPLETED, now.view().ring().tokensOf(node), List.of()));
        }
        return streams.finished().apply(new Completed(sessions, missing));
    }

    /**
     * Switches the reads and finishes the change, whose data has been streamed.
     *
     * @param planned the state for which the transfers were planned
     * @param outdated plans again, because the ring has changed since
     */
    Behavior<Command> finish(RingKnowledge now, RingKnowledge planned, Next outdated, Next next) {

        var switching = new Proposal(
                ifPlannedFor(planned, (entry, self) -> {
                    var own = placement(entry.topology()).orElseThrow();
                    return own.isSwitching()
                            ? entry
                            : entry.with(
                                    entry.topology().with(new NodePlacement(own.state(), own.incarnation(), true)));
                }),
                later -> !hasRingChanged(planned, later)
                        && placement(topology(later))
                                .filter(NodePlacement::isSwitching)
                                .isPresent(),
                later -> awaitBarrier(
                        later,
                        planned,
                        List.of(),
                        outdated,
                        confirmed -> finishing(confirmed, planned, outdated, next, 1)),
                outdated,
                false);
        return propose(switching, now);
    }

    /** The only voter cannot leave until another member has volunteered. */
    private Behavior<Command> finishing(
            RingKnowledge now, RingKnowledge planned, Next outdated, Next next, int attempt) {
        Next notChosen = later -> {
            if (hasRingChanged(planned, later) || !isStarted(later)) {
                return outdated.apply(later);
            }
            return attempt < ATTEMPTS_MAX
                    ? steps.sleep(
                            VOLUNTEER_DELAY, later, known -> finishing(known, planned, outdated, next, attempt + 1))
                    : failed(node
                            + " is the only voter of the cluster metadata; start another member, and run it again");
        };
        Probe.READS_SWITCHED.reach();
        return propose(
                new Proposal(ifPlannedFor(planned, this::finished), this::isFinished, next, notChosen, false), now);
    }

    private BiFunction<ClusterMetadata, Voter, ClusterMetadata> ifPlannedFor(
            RingKnowledge planned, BiFunction<ClusterMetadata, Voter, ClusterMetadata> change) {
        int version = topology(planned).version();
        return (entry, self) -> entry.topology().version() == version
                        && placement(entry.topology()).isPresent()
                ? change.apply(entry, self)
                : entry;
    }

    /** A new member takes a vacant seat in the same entry, so that the voters survive a loss as soon as the data does. */
    private ClusterMetadata finished(ClusterMetadata entry, Voter self) {
        var own = placement(entry.topology()).orElseThrow();
        return switch (own.status()) {
            case LEAVING ->
                entry.voterNames().equals(List.of(node))
                        ? entry
                        : entry.withDeparture(node, Departure.Reason.DECOMMISSIONED);
            case REMOVING -> entry.withDeparture(node, Departure.Reason.REMOVED);
            case BOOT_REPLACE ->
                entry.with(entry.topology().withArrival(own))
                        .withDeparture(own.state().replaces().get(0), Departure.Reason.REPLACED)
                        .withCandidate(self, List.of());
            default -> entry.with(entry.topology().withArrival(own)).withCandidate(self, List.of());
        };
    }

    private boolean isFinished(RingKnowledge now) {
        var last = request.statuses().get(request.statuses().size() - 1);
        return last.hasLeft()
                ? !now.view().knows(node)
                : topology(now)
                        .placementOf(node)
                        .filter(own -> own.status() == Status.NORMAL
                                && own.state().generation()
                                        == operation.record().generation())
                        .isPresent();
    }

    private static boolean hasRingChanged(RingKnowledge planned, RingKnowledge now) {
        return topology(planned).version() != topology(now).version();
    }

    /**
     * Waits until enough replicas have confirmed the newest topology.
     *
     * @param transfers the transfers that follow, both ends of which must confirm
     * @param outdated plans again, because the ring has changed meanwhile
     */
    Behavior<Command> awaitBarrier(
            RingKnowledge now, RingKnowledge planned, List<Transfer> transfers, Next outdated, Next next) {
        var before = planned.view().ring();
        var barrier = isStrict()
                ? ProgressBarrier.of(before, request.after(before), now.keyspaces())
                : liveReplicas(before, now);
        steps.report(
                "Waiting for the replicas to confirm epoch " + topology(now).epoch());
        return steps.askMetadata(
                replyTo -> new MetadataRequest.PassBarrier(barrier.requiring(transfers), Optional.empty(), replyTo),
                now,
                (later, outcome) -> {
                    if (hasRingChanged(planned, later)) {
                        return outdated.apply(later);
                    }
                    return outcome instanceof SchemaOutcome.Failure failure
                            ? failed(later, failure.reason())
                            : next.apply(later);
                });
    }

    /** Returns the parts of the transfers that have not been streamed. Any source will do if the movement is not consistent. */
    List<Transfer> remaining(List<Transfer> transfers, List<Transfer> done) {
        boolean isAnySource = !isStrict() && request.dead().isEmpty();
        Function<Transfer, List<Object>> route =
                each -> List.of(each.keyspace(), each.to(), isAnySource ? each.to() : each.from());
        var streamed = done.stream()
                .collect(Collectors.groupingBy(route, Collectors.mapping(Transfer::range, Collectors.toList())));
        return transfers.stream()
                .flatMap(each -> each.without(streamed.getOrDefault(route.apply(each), List.of())).stream())
                .toList();
    }

    /**
     * Returns the parts of the completed transfers that need not be repeated. A write had its level only in the rings of its
     * time, so a range is streamed again if another change has altered its old or its new replicas. All are if the rings do
     * not show each change, because one was undone or changed the replication.
     */
    List<Transfer> stillValid(List<Transfer> done, RingKnowledge planned, RingKnowledge now) {
        var then = planned.view().ring();
        var ring = now.view().ring();
        int changes = topology(now).version() - topology(planned).version();
        Probe.CHANGE_REPLANNED.reachIf(changes > 0);
        if (!isStarted(now)
                || !now.keyspaces().containsAll(planned.keyspaces())
                || ReplicaChange.differingNodes(then, ring).size() < changes) {
            return List.of();
        }
        if (changes == 0 || (!isStrict() && request.dead().isEmpty())) {
            return done;
        }
        var valid = new ArrayList<Transfer>();
        for (var keyspace : planned.keyspaces()) {
            var altered = Stream.concat(
                            ReplicaChange.between(then, ring, keyspace.replication()).stream(),
                            ReplicaChange.between(request.after(then), request.after(ring), keyspace.replication())
                                    .stream())
                    .map(ReplicaChange::range)
                    .toList();
            done.stream()
                    .filter(each -> each.keyspace().equals(keyspace.name()))
                    .forEach(each -> valid.addAll(each.without(altered)));
        }
        return valid;
    }

    /** Fails the operation. A move cannot be resumed, so it is undone. */
    private Behavior<Command> failed(RingKnowledge now, String reason) {
        return request instanceof Move ? abort(now, reason) : failed(reason);
    }

    /** Undoes the change, and fails the operation. */
    private Behavior<Command> abort(RingKnowledge now, String reason) {
        Probe.CHANGE_ABORTED.reach();
        Next ended = later -> failed(reason);
        return propose(
                new Proposal(
                        (entry, self) -> entry.with(entry.topology().withAborted(node)),
                        later -> !isStarted(later),
                        ended,
                        ended,
                        false),
                now);
    }

    private Behavior<Command> failed(String reason) {
        return steps.ended(new Failed(reason, sessions));
    }
}
