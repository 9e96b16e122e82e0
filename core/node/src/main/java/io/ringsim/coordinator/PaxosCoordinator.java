package io.ringsim.coordinator;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.client.CasRequest;
import io.ringsim.client.ConditionalOutcome;
import io.ringsim.client.ConditionalOutcome.Decided;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.ReadOutcome.Found;
import io.ringsim.client.WriteOutcome.WriteTimedOut;
import io.ringsim.client.WriteType;
import io.ringsim.coordinator.StorageMessage.Accepted;
import io.ringsim.coordinator.StorageMessage.Commit;
import io.ringsim.coordinator.StorageMessage.Committed;
import io.ringsim.coordinator.StorageMessage.PaxosRequest;
import io.ringsim.coordinator.StorageMessage.Prepare;
import io.ringsim.coordinator.StorageMessage.Promised;
import io.ringsim.coordinator.StorageMessage.Propose;
import io.ringsim.coordinator.StorageMessage.Refused;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Rejection;
import io.ringsim.paxos.Ballot;
import io.ringsim.paxos.PaxosState;
import io.ringsim.paxos.Proposal;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates one conditional write or serial read, using the phases of Cassandra's Paxos. [service/StorageProxy.cas]
 * <ol>
 *   <li><em>Prepare.</em> A quorum of replicas promises to reject lower ballots. An in-progress proposal from an
 *       earlier round may already have been chosen, so it is completed first. Replicas that lack the most recent commit
 *       are sent that commit.
 *   <li><em>Read</em> the rows that the conditions refer to.
 *   <li><em>Propose</em> the update, or an empty proposal. The proposal is chosen once a quorum accepts it.
 *   <li><em>Commit.</em> The replicas apply the update.
 * </ol>
 *
 * <p>A coordinator that sees a higher ballot backs off for a random time and starts a new round. A proposal that only
 * some replicas accepted may still be completed by another coordinator, so the client gets a timeout: the outcome is
 * unknown.
 *
 * <p>If a topology change alters the participants, a new round begins among the new participants. If the client's update
 * was already proposed and the promises report it as the latest proposal, the new round completes it.
 */
final class PaxosCoordinator {
    private static final int MAX_BACKOFF_MILLIS = 100;

    /**
     * The parameters of one request.
     *
     * @param plans the first plans; must not be {@linkplain PaxosPlan#unavailable unavailable}
     * @param client receives the outcome
     * @param coordinator the actor that serves the local replica, executes the read, and is notified when the request
     *     ends
     */
    record Setup(
            long id,
            PartitionQuery query,
            CasRequest casRequest,
            Plans plans,
            Replanner<Plans> replanner,
            Replicas replicas,
            Duration timeout,
            Consumer<ConditionalOutcome> client,
            ActorRef<Coordinator.Command> coordinator) {}

    /** The Paxos participants in one ring, and the replicas that must acknowledge the commit before the client's reply. */
    record Plans(RingSnapshot ring, PaxosPlan paxos, WritePlan commit) {}

    /** The client's update, and the rows that it was computed from. */
    private record Update(Mutation write, Partition before) {}

    /** Signals that the contention backoff has elapsed. */
    private enum BackoffElapsed implements Replicas.Event {
        INSTANCE
    }

    /** The outcome of the read of the rows that the conditions refer to. */
    private record Read(ReadOutcome outcome) implements Replicas.Event {}

    /** The phase that follows once the current one has enough responses. */
    private interface Next {
        Behavior<Replicas.Event> begin();
    }

    /** Handles a replica's response in one phase. */
    private interface ResponseHandler {
        Behavior<Replicas.Event> handle(Replicas.Answered answered);
    }

    /**
     * The responses to one proposal.
     *
     * @param failed the declining replicas whose fsync failed, and that may still have the proposal
     */
    private record Votes(Set<NodeId> accepted, Set<NodeId> declined, Set<NodeId> failed) {}

    private final ActorContext<Replicas.Event> context;
    private final TimerScheduler<Replicas.Event> timers;
    private final Setup setup;
    private final Randomness random;
    private final PaxosAssertions assertions;
    /**
     * The replicas that have rejected a commit. Their promises are ignored from then on, because a round can continue
     * only with replicas that have applied the previous commit.
     */
    private final Set<NodeId> unwritable = new TreeSet<>();

    private Ballot ballot;
    private Plans plans;
    /**
     * The client's update while some replicas may have accepted it; null if it is not proposed or was declined by all.
     */
    private @Nullable Update proposedUpdate;
    /** Whether the participants changed while the update was proposed, so that a later round must determine whether it was chosen. */
    private boolean isUndecided;

    private PaxosCoordinator(ActorContext<Replicas.Event> context, TimerScheduler<Replicas.Event> timers, Setup setup) {
        this.context = context;
        this.timers = timers;
        this.setup = setup;
        this.plans = setup.plans();
        this.assertions = new PaxosAssertions(setup, () -> plans.ring());
        this.random =
                Randomness.of(context.getSystem(), "paxos " + setup.replicas().self() + " " + setup.id());
        this.ballot = new Ballot(/* micros= */ 0, setup.replicas().self(), setup.id());
    }

    static Behavior<Replicas.Event> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(Replicas.TimedOut.INSTANCE, setup.timeout());
            var paxos = new PaxosCoordinator(context, timers, setup);
            // The outcome is unknown, because some replicas may have accepted the update.
            return AssertionGuard.around(paxos.prepare(), reason -> paxos.end(paxos.casTimeout(/* received= */ 0)));
        }));
    }

    private void sendRequest(NodeId replica, PaxosRequest request) {
        var self = setup.replicas().self();
        if (replica.equals(self)) {
            var replyTo = context.getSelf();
            setup.coordinator()
                    .tell(new Coordinator.LocalPaxosRequest(new PaxosTask.Invocation(
                            request, answer -> replyTo.tell(new Replicas.Answered(self, answer)))));
        } else {
            setup.replicas().traceSending(request, replica);
            setup.replicas().node().send(replica, request);
        }
    }

    /** Advances the ballot to the current time, or just past the highest ballot seen if that is later. */
    private void advanceBallot() {
        long micros = Clock.of(context.getSystem()).timestampMicros();
        ballot = ballot.withMicros(Math.max(micros, ballot.micros() + 1));
    }

    private void observeBallot(Optional<Ballot> other) {
        if (other.isPresent() && other.get().micros() > ballot.micros()) {
            ballot = ballot.withMicros(other.get().micros());
        }
    }

    /** Sends Prepare and waits for a quorum of promises. Backs off if a replica has promised a higher ballot. */
    private Behavior<Replicas.Event> prepare() {
        advanceBallot();
        assertions.onPrepare();
        var preparedBallot = ballot;
        var query = setup.query();
        for (var replica : plans.paxos().alive()) {
            sendRequest(replica, new Prepare(setup.id(), query.table(), query.key(), preparedBallot));
        }

        var promises = new TreeMap<NodeId, PaxosState<Mutation>>();
        var refused = new TreeSet<NodeId>();
        return waiting(promises.keySet(), answered -> onPrepareResponse(answered, preparedBallot, promises, refused));
    }

    private Behavior<Replicas.Event> onPrepareResponse(
            Replicas.Answered answered,
            Ballot preparedBallot,
            SortedMap<NodeId, PaxosState<Mutation>> promises,
            NavigableSet<NodeId> refused) {
        if (answered.answer() instanceof Refused || unwritable.contains(answered.replica())) {
            return onRefused(answered.replica(), refused);
        }
        if (!(answered.answer() instanceof Promised promise)
                || !promise.ballot().equals(preparedBallot)) {
            return Behaviors.same();
        }
        if (!promise.granted()) {
            Probe.PAXOS_PREEMPTED.reach();
            observeBallot(promise.state().promised());
            return backOff();
        }
        promises.put(answered.replica(), promise.state());
        return plans.paxos().quorum().isMetBy(promises.keySet()) ? onPromised(promises) : Behaviors.same();
    }

    /** Completes the work of earlier rounds that the promises reveal, before this round may read. */
    private Behavior<Replicas.Event> onPromised(SortedMap<NodeId, PaxosState<Mutation>> promises) {
        assertions.onPromised(promises.values());
        var commits = new ArrayList<Proposal<Mutation>>();
        var inProgress = new ArrayList<Proposal<Mutation>>();
        for (var state : promises.values()) {
            state.committed().ifPresent(commits::add);
            state.unfinished().ifPresent(inProgress::add);
        }
        var lastCommit = Proposal.latest(commits);
        var unfinished = Proposal.latest(inProgress)
                .filter(proposal ->
                        proposal.isLaterThan(lastCommit) && proposal.value().isPresent());

        if (isUndecided) {
            return resolveUndecided(requireNonNull(proposedUpdate), unfinished.or(() -> lastCommit));
        }
        if (unfinished.isPresent()) {
            Probe.PAXOS_ADOPTED.reach();
            var adopted = new Proposal<>(ballot, unfinished.get().value());
            return propose(
                    adopted,
                    () -> commit(adopted, plans.paxos().alive(), plans.paxos().quorum()::isMetBy, this::prepare));
        }
        return lastCommit.isPresent() ? repeatCommit(lastCommit.get(), promises) : read();
    }

    /** Sends the last commit to the replicas whose promises lack it, so that the read sees its update. */
    private Behavior<Replicas.Event> repeatCommit(
            Proposal<Mutation> lastCommit, SortedMap<NodeId, PaxosState<Mutation>> promises) {
        var lagging = promises.entrySet().stream()
                .filter(promise -> lastCommit.isLaterThan(promise.getValue().committed()))
                .map(Map.Entry::getKey)
                .toList();
        if (lagging.isEmpty()) {
            return read();
        }
        Probe.PAXOS_COMMIT_REPEATED.reach();
        return commit(lastCommit, lagging, committedOn -> committedOn.containsAll(lagging), this::read);
    }

    /** Completes the client's update if it is the latest proposal. Otherwise its outcome is unknown. */
    private Behavior<Replicas.Event> resolveUndecided(Update update, Optional<Proposal<Mutation>> latest) {
        var nextProposal = new Proposal<>(ballot, Optional.of(update.write()));
        return latest.flatMap(Proposal::value).equals(nextProposal.value())
                ? propose(nextProposal, () -> commitAndReply(nextProposal, update.before()))
                : end(casTimeout(/* received= */ 0));
    }

    /** Replaces the plans if the ring has changed, and returns whether the new plans have a different quorum. */
    private boolean maybeReplan() {
        var quorum = plans.paxos().quorum();
        plans = setup.replanner().replanIfChanged().orElse(plans);
        return !plans.paxos().quorum().equals(quorum);
    }

    /** Reads the rows that the conditions refer to, then makes the proposal. */
    private Behavior<Replicas.Event> read() {
        assertions.onRead(ballot);
        setup.coordinator()
                .tell(new Coordinator.Substep(new Coordinator.Read(
                        setup.query(),
                        plans.paxos().readLevel(),
                        plans.ring(),
                        context.messageAdapter(ReadOutcome.class, Read::new))));
        return Behaviors.receive(Replicas.Event.class)
                .onMessage(Read.class, finished -> onRead(finished.outcome()))
                .onMessageEquals(Replicas.TimedOut.INSTANCE, () -> end(casTimeout(/* received= */ 0)))
                .onMessage(Replicas.Answered.class, late -> Behaviors.same())
                .build();
    }

    private Behavior<Replicas.Event> onRead(ReadOutcome outcome) {
        if (outcome instanceof Found found) {
            return decide(found.partition());
        }
        if (outcome instanceof NotCoordinated rejected && rejected.reason() instanceof Rejection.ObsoleteRing) {
            return maybeReplan() ? prepare() : read();
        }
        return end((ConditionalOutcome) outcome);
    }

    /** Evaluates the conditions, and proposes the update, or an empty proposal if they are not met. */
    private Behavior<Replicas.Event> decide(Partition current) {
        var proposal = new Proposal<>(ballot, setup.casRequest().evaluate(current, ballot.micros()));
        if (proposal.value().isEmpty()) {
            return propose(proposal, () -> end(new Decided(/* applied= */ false, current)));
        }
        proposedUpdate = new Update(proposal.value().get(), current);
        Probe.PAXOS_PROPOSED.reach();
        return propose(proposal, () -> commitAndReply(proposal, current));
    }

    /**
     * Sends the proposal and continues with {@code next} once a quorum accepts it. Without a quorum, backs off if every
     * replica declined or the proposal is empty, and otherwise reports a timeout because the outcome is unknown.
     */
    private Behavior<Replicas.Event> propose(Proposal<Mutation> proposal, Next next) {
        assertions.onPropose(proposal);
        var query = setup.query();
        plans.paxos()
                .alive()
                .forEach(
                        replica -> sendRequest(replica, new Propose(setup.id(), query.table(), query.key(), proposal)));
        var votes = new Votes(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        return waiting(votes.accepted(), answered -> onProposeResponse(answered, proposal, votes, next));
    }

    private Behavior<Replicas.Event> onProposeResponse(
            Replicas.Answered answered, Proposal<Mutation> proposal, Votes votes, Next next) {
        if (answered.answer() instanceof Accepted vote && vote.ballot().equals(proposal.ballot())) {
            observeBallot(vote.promised());
            var voters = vote.granted() ? votes.accepted() : votes.declined();
            voters.add(answered.replica());
        } else if (answered.answer() instanceof Refused) {
            votes.declined().add(answered.replica());
            votes.failed().add(answered.replica());
        }

        var quorum = plans.paxos().quorum();
        if (quorum.isMetBy(votes.accepted())) {
            return next.begin();
        }
        if (votes.accepted().size() + votes.declined().size()
                < plans.paxos().alive().size()) {
            return Behaviors.same();
        }

        boolean mayBeAccepted = !votes.accepted().isEmpty() || !votes.failed().isEmpty();
        if (mayBeAccepted && proposal.value().isPresent()) {
            Probe.PAXOS_UNDECIDED.reach();
            return end(casTimeout(quorum.received(votes.accepted())));
        }
        if (!isUndecided) {
            proposedUpdate = null;
        }
        return backOff();
    }

    /** Sends Commit to the replicas and continues with {@code next} after enough acknowledgements. */
    private Behavior<Replicas.Event> commit(
            Proposal<Mutation> agreed, List<NodeId> replicas, Predicate<Set<NodeId>> isEnough, Next next) {
        sendCommit(agreed, replicas);
        var committedOn = new TreeSet<NodeId>();
        return waiting(committedOn, answered -> {
            if (acknowledgesCommit(answered, agreed)) {
                boolean isNew = committedOn.add(answered.replica());
                return isNew && isEnough.test(committedOn) ? next.begin() : Behaviors.same();
            }
            return answered.answer() instanceof Refused
                    ? onCommitRefused(answered.replica(), replicas, isEnough)
                    : Behaviors.same();
        });
    }

    private static boolean acknowledgesCommit(Replicas.Answered answered, Proposal<Mutation> agreed) {
        return answered.answer() instanceof Committed committed
                && committed.ballot().equals(agreed.ballot());
    }

    /**
     * Marks a replica that rejected a commit as unwritable, and starts a new round if too few other replicas remain.
     */
    private Behavior<Replicas.Event> onCommitRefused(
            NodeId replica, List<NodeId> replicas, Predicate<Set<NodeId>> isEnough) {
        if (!unwritable.add(replica)) {
            return Behaviors.same();
        }
        var remaining = new TreeSet<>(replicas);
        remaining.removeAll(unwritable);
        return isEnough.test(remaining) ? Behaviors.same() : prepare();
    }

    private void sendCommit(Proposal<Mutation> agreed, List<NodeId> replicas) {
        assertions.requireChosen(agreed.ballot());
        var query = setup.query();
        replicas.forEach(replica -> sendRequest(replica, new Commit(setup.id(), query.table(), query.key(), agreed)));
    }

    /** Returns whether the client may learn that its update is applied. */
    private boolean isCommitted(Set<NodeId> committedOn) {
        var commitPlan = plans.commit();
        boolean meetsCommitLevel = commitPlan.level() == ConsistencyLevel.ANY
                || commitPlan.requirement().isMetBy(committedOn);
        return meetsCommitLevel && plans.paxos().committed().isMetBy(committedOn);
    }

    /** Commits the client's update and replies as soon as the commit consistency level is met. */
    private Behavior<Replicas.Event> commitAndReply(Proposal<Mutation> agreed, Partition before) {
        var plan = plans.commit();
        sendCommit(agreed, plan.alive());
        var committedOn = new TreeSet<NodeId>();
        if (isCommitted(committedOn)) {
            return endApplied(before);
        }
        return Behaviors.receive(Replicas.Event.class)
                .onMessage(
                        Replicas.Answered.class,
                        answered -> Incarnations.isObsolete(answered.answer()),
                        this::onObsolete)
                .onMessage(Replicas.Answered.class, answered -> onCommitResponse(answered, agreed, before, committedOn))
                .onMessageEquals(
                        Replicas.TimedOut.INSTANCE,
                        () -> end(new WriteTimedOut(
                                plan.level(),
                                plan.requirement().received(committedOn),
                                plan.requirement().required(),
                                WriteType.SIMPLE)))
                .build();
    }

    /** Replies once the commit level is met. Sends the commit again if a topology change has altered its plan. */
    private Behavior<Replicas.Event> onCommitResponse(
            Replicas.Answered answered, Proposal<Mutation> agreed, Partition before, Set<NodeId> committedOn) {
        if (acknowledgesCommit(answered, agreed) && ((Committed) answered.answer()).isApplied()) {
            committedOn.add(answered.replica());
        }
        assertions.onResponse(answered);

        var previousPlan = plans.commit();
        maybeReplan();
        if (!plans.commit().equals(previousPlan)) {
            return commitAndReply(agreed, before);
        }
        return isCommitted(committedOn) ? endApplied(before) : Behaviors.same();
    }

    /**
     * Passes each response to the handler. Starts a new round instead if the participants have changed.
     *
     * @param responders a live view of the replicas that a timeout reports as having responded
     */
    private Behavior<Replicas.Event> waiting(Set<NodeId> responders, ResponseHandler handler) {
        return Behaviors.receive(Replicas.Event.class)
                .onMessage(
                        Replicas.Answered.class,
                        answered -> Incarnations.isObsolete(answered.answer()),
                        this::onObsolete)
                .onMessage(Replicas.Answered.class, answered -> {
                    assertions.onResponse(answered);
                    if (!maybeReplan()) {
                        return handler.handle(answered);
                    }
                    Probe.PAXOS_REPLANNED.reach();
                    isUndecided = proposedUpdate != null;
                    return prepare();
                })
                .onMessageEquals(
                        Replicas.TimedOut.INSTANCE,
                        () -> end(casTimeout(plans.paxos().quorum().received(responders))))
                .build();
    }

    private Behavior<Replicas.Event> onObsolete(Replicas.Answered answered) {
        return end(new NotCoordinated(((Refused) answered.answer()).reason()));
    }

    /** Counts a replica whose store rejected the request as unavailable. */
    private Behavior<Replicas.Event> onRefused(NodeId replica, NavigableSet<NodeId> refused) {
        refused.add(replica);
        var remaining = new ArrayList<>(plans.paxos().alive());
        remaining.removeAll(refused);
        // Unavailable promises the client that its update will never be applied, so an undecided update reports a
        // timeout.
        return plans.paxos()
                .quorum()
                .unavailable(plans.paxos().level(), remaining)
                .map(unavailable -> end(isUndecided ? casTimeout(/* received= */ 0) : unavailable))
                .orElseGet(Behaviors::same);
    }

    /** Backs off for a random time after contention with another coordinator, then starts a new round. */
    private Behavior<Replicas.Event> backOff() {
        setup.casRequest().onContention();
        timers.startSingleTimer(BackoffElapsed.INSTANCE, Duration.ofMillis(1 + random.nextInt(MAX_BACKOFF_MILLIS)));
        return Behaviors.receive(Replicas.Event.class)
                .onMessageEquals(BackoffElapsed.INSTANCE, this::prepare)
                .onMessageEquals(Replicas.TimedOut.INSTANCE, () -> end(casTimeout(/* received= */ 0)))
                .onMessage(Replicas.Answered.class, late -> Behaviors.same())
                .build();
    }

    private WriteTimedOut casTimeout(int received) {
        return new WriteTimedOut(plans.paxos().level(), received, plans.paxos().required(), WriteType.CAS);
    }

    private Behavior<Replicas.Event> endApplied(Partition before) {
        return end(new Decided(/* applied= */ true, before));
    }

    private Behavior<Replicas.Event> end(ConditionalOutcome outcome) {
        if (outcome instanceof Decided decided) {
            assertions.onDecided(decided.applied());
        }
        setup.client().accept(outcome);
        setup.coordinator().tell(new Coordinator.Ended(setup.id()));
        return Behaviors.stopped();
    }
}
