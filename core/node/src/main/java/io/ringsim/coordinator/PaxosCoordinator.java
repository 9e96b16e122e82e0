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
 * <p>If the participants change, a new round begins among the new ones. It completes the client's update if it finds it.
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
    record Plans(Coordinator.RingSnapshot ring, PaxosPlan paxos, WritePlan commit) {}

    /** The client's update, and the rows that it was computed from. */
    private record Update(Mutation write, Partition before) {}

    /** Signals that the contention backoff has elapsed. */
    private enum BackoffElapsed implements Replicas.Event {
        INSTANCE
    }

    private record Read(ReadOutcome outcome) implements Replicas.Event {}

    private interface Next {
        Behavior<Replicas.Event> begin();
    }

    private final ActorContext<Replicas.Event> context;
    private final TimerScheduler<Replicas.Event> timers;
    private final Setup setup;
    private final Randomness random;
    private final PaxosAssertions assertions;
    /** The replicas that have rejected a commit. Their promises are useless, because the next round would need the commit too. */
    private final Set<NodeId> unwritable = new TreeSet<>();

    private Ballot ballot;
    private Plans plans;
    /** The update, while some replicas may have accepted it. */
    private @Nullable Update proposed;
    /** Whether the participants changed while the update was proposed, so that a later round must find out its fate. */
    private boolean isUndecided;

    private PaxosCoordinator(ActorContext<Replicas.Event> context, TimerScheduler<Replicas.Event> timers, Setup setup) {
        this.context = context;
        this.timers = timers;
        this.setup = setup;
        this.plans = setup.plans();
        this.assertions = new PaxosAssertions(setup, () -> plans.ring());
        this.random =
                Randomness.of(context.getSystem(), "paxos " + setup.replicas().self() + " " + setup.id());
        this.ballot = new Ballot(0, setup.replicas().self(), setup.id());
    }

    static Behavior<Replicas.Event> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(Replicas.TimedOut.INSTANCE, setup.timeout());
            var paxos = new PaxosCoordinator(context, timers, setup);
            // The outcome is unknown, because some replicas may have accepted the update.
            return AssertionGuard.around(Replicas.Event.class, paxos.prepare(), reason -> paxos.end(paxos.timedOut(0)));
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
            setup.replicas().sending(request, replica);
            setup.replicas().node().send(replica, request);
        }
    }

    /** Advances the ballot to the current time, or just past the highest ballot seen if that is later. */
    private void nextBallot() {
        long micros = Clock.of(context.getSystem()).timestampMicros();
        ballot = ballot.withMicros(Math.max(micros, ballot.micros() + 1));
    }

    private void observeBallot(Optional<Ballot> other) {
        other.filter(later -> later.micros() > ballot.micros())
                .ifPresent(later -> ballot = ballot.withMicros(later.micros()));
    }

    /** Sends Prepare and waits for a quorum of promises. Backs off if a replica has promised a higher ballot. */
    private Behavior<Replicas.Event> prepare() {
        nextBallot();
        var round = ballot;
        assertions.onPrepare();
        var query = setup.query();
        plans.paxos()
                .alive()
                .forEach(replica -> sendRequest(replica, new Prepare(setup.id(), query.table(), query.key(), round)));
        var promised = new TreeMap<NodeId, PaxosState<Mutation>>();
        var refused = new TreeSet<NodeId>();
        return waiting(promised.keySet(), answered -> {
            if (answered.answer() instanceof Refused || unwritable.contains(answered.replica())) {
                return onRefused(answered.replica(), refused);
            }
            if (answered.answer() instanceof Promised answer && answer.ballot().equals(round)) {
                if (!answer.granted()) {
                    Probe.PAXOS_PREEMPTED.reach();
                    observeBallot(answer.state().promised());
                    return backOff();
                }
                promised.put(answered.replica(), answer.state());
                return plans.paxos().quorum().isMetBy(promised.keySet()) ? onPromised(promised) : Behaviors.same();
            }
            return Behaviors.same();
        });
    }

    private Behavior<Replicas.Event> onPromised(SortedMap<NodeId, PaxosState<Mutation>> promised) {
        assertions.onPromised(promised.values());
        var last = Proposal.latest(promised.values().stream()
                .flatMap(state -> state.committed().stream())
                .toList());
        var unfinished = Proposal.latest(promised.values().stream()
                        .flatMap(state -> state.unfinished().stream())
                        .toList())
                .filter(proposal -> proposal.isLaterThan(last))
                .filter(proposal -> proposal.value().isPresent());
        if (isUndecided) {
            return resolve(requireNonNull(proposed), unfinished.or(() -> last));
        }
        if (unfinished.isPresent()) {
            Probe.PAXOS_ADOPTED.reach();
            var nextProposal = new Proposal<>(ballot, unfinished.get().value());
            return propose(
                    nextProposal,
                    () -> commit(
                            nextProposal, plans.paxos().alive(), plans.paxos().quorum()::isMetBy, this::prepare));
        }
        var behind = promised.entrySet().stream()
                .filter(promise -> last.filter(
                                agreed -> agreed.isLaterThan(promise.getValue().committed()))
                        .isPresent())
                .map(promise -> promise.getKey())
                .toList();
        Probe.PAXOS_COMMIT_REPEATED.reachIf(!behind.isEmpty());
        return behind.isEmpty()
                ? read()
                : commit(last.orElseThrow(), behind, written -> written.containsAll(behind), this::read);
    }

    /** Completes the client's update if it is the latest proposal. Otherwise its outcome is unknown. */
    private Behavior<Replicas.Event> resolve(Update update, Optional<Proposal<Mutation>> latest) {
        var nextProposal = new Proposal<>(ballot, Optional.of(update.write()));
        return latest.flatMap(Proposal::value).equals(nextProposal.value())
                ? propose(nextProposal, () -> committing(nextProposal, update.before()))
                : end(timedOut(0));
    }

    /** Adopts the plans for a newer ring, and returns whether the quorum has changed. */
    private boolean replan() {
        var quorum = plans.paxos().quorum();
        plans = setup.replanner().changedPlan().orElse(plans);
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
                .onMessage(Read.class, read -> {
                    if (read.outcome() instanceof Found found) {
                        return decide(found.partition());
                    }
                    if (read.outcome() instanceof NotCoordinated rejected
                            && rejected.reason() instanceof Rejection.ObsoleteRing) {
                        return replan() ? prepare() : read();
                    }
                    return end((ConditionalOutcome) read.outcome());
                })
                .onMessageEquals(Replicas.TimedOut.INSTANCE, () -> end(timedOut(0)))
                .onMessage(Replicas.Answered.class, late -> Behaviors.same())
                .build();
    }

    private Behavior<Replicas.Event> decide(Partition current) {
        var proposal = new Proposal<>(ballot, setup.casRequest().evaluate(current, ballot.micros()));
        if (proposal.value().isEmpty()) {
            return propose(proposal, () -> end(new Decided(false, current)));
        }
        proposed = new Update(proposal.value().get(), current);
        Probe.PAXOS_PROPOSED.reach();
        return propose(proposal, () -> committing(proposal, current));
    }

    /**
     * Sends the proposal and continues with {@code agreed} once a quorum accepts it. Without a quorum, backs off if every
     * replica declined or the proposal is empty, and otherwise reports a timeout because the outcome is unknown.
     */
    private Behavior<Replicas.Event> propose(Proposal<Mutation> proposal, Next agreed) {
        assertions.onPropose(proposal);
        var query = setup.query();
        plans.paxos()
                .alive()
                .forEach(
                        replica -> sendRequest(replica, new Propose(setup.id(), query.table(), query.key(), proposal)));
        var accepted = new TreeSet<NodeId>();
        var declined = new TreeSet<NodeId>();
        var failed = new TreeSet<NodeId>(); // a replica whose fsync failed may still have the proposal
        return waiting(accepted, answered -> {
            if (answered.answer() instanceof Accepted answer && answer.ballot().equals(proposal.ballot())) {
                observeBallot(answer.promised());
                (answer.granted() ? accepted : declined).add(answered.replica());
            } else if (answered.answer() instanceof Refused) {
                declined.add(answered.replica());
                failed.add(answered.replica());
            }
            if (plans.paxos().quorum().isMetBy(accepted)) {
                return agreed.begin();
            }
            if (accepted.size() + declined.size() < plans.paxos().alive().size()) {
                return Behaviors.same();
            }
            boolean mayBeAccepted = !accepted.isEmpty() || !failed.isEmpty();
            if (mayBeAccepted && proposal.value().isPresent()) {
                Probe.PAXOS_UNDECIDED.reach();
                return end(timedOut(plans.paxos().quorum().received(accepted)));
            }
            proposed = isUndecided ? proposed : null;
            return backOff();
        });
    }

    /** Sends Commit to the replicas and continues with {@code next} after enough acknowledgements. */
    private Behavior<Replicas.Event> commit(
            Proposal<Mutation> agreed, List<NodeId> replicas, Predicate<Set<NodeId>> isEnough, Next next) {
        send(agreed, replicas);
        var written = new TreeSet<NodeId>();
        return waiting(written, answered -> {
            if (answered.answer() instanceof Committed answer
                    && answer.ballot().equals(agreed.ballot())
                    && written.add(answered.replica())
                    && isEnough.test(written)) {
                return next.begin();
            }
            if (answered.answer() instanceof Refused && unwritable.add(answered.replica())) {
                var remaining = new TreeSet<>(replicas);
                remaining.removeAll(unwritable);
                return isEnough.test(remaining) ? Behaviors.same() : prepare();
            }
            return Behaviors.same();
        });
    }

    private void send(Proposal<Mutation> agreed, List<NodeId> replicas) {
        assertions.requireChosen(agreed.ballot());
        var query = setup.query();
        replicas.forEach(replica -> sendRequest(replica, new Commit(setup.id(), query.table(), query.key(), agreed)));
    }

    /** Returns whether the client may learn that its update is applied. */
    private boolean isCommitted(Set<NodeId> written) {
        return (plans.commit().level() == ConsistencyLevel.ANY
                        || plans.commit().requirement().isMetBy(written))
                && plans.paxos().committed().isMetBy(written);
    }

    /** Commits the client's update and replies as soon as the commit consistency level is met. */
    private Behavior<Replicas.Event> committing(Proposal<Mutation> agreed, Partition before) {
        var plan = plans.commit();
        send(agreed, plan.alive());
        var written = new TreeSet<NodeId>();
        if (isCommitted(written)) {
            return end(new Decided(true, before));
        }
        return Behaviors.receive(Replicas.Event.class)
                .onMessage(
                        Replicas.Answered.class,
                        answered -> Incarnations.isObsolete(answered.answer()),
                        this::onObsolete)
                .onMessage(Replicas.Answered.class, answered -> {
                    if (answered.answer() instanceof Committed answer
                            && answer.ballot().equals(agreed.ballot())) {
                        written.add(answered.replica());
                    }
                    assertions.onResponse(answered);
                    replan();
                    if (!plans.commit().equals(plan)) {
                        return committing(agreed, before);
                    }
                    return isCommitted(written) ? end(new Decided(true, before)) : Behaviors.same();
                })
                .onMessageEquals(
                        Replicas.TimedOut.INSTANCE,
                        () -> end(new WriteTimedOut(
                                plan.level(),
                                plan.requirement().received(written),
                                plan.requirement().required(),
                                WriteType.SIMPLE)))
                .build();
    }

    private interface ResponseHandler {
        Behavior<Replicas.Event> on(Replicas.Answered answered);
    }

    private Behavior<Replicas.Event> waiting(Set<NodeId> responders, ResponseHandler handler) {
        return Behaviors.receive(Replicas.Event.class)
                .onMessage(
                        Replicas.Answered.class,
                        answered -> Incarnations.isObsolete(answered.answer()),
                        this::onObsolete)
                .onMessage(Replicas.Answered.class, answered -> {
                    assertions.onResponse(answered);
                    if (!replan()) {
                        return handler.on(answered);
                    }
                    Probe.PAXOS_REPLANNED.reach();
                    isUndecided = proposed != null;
                    return prepare();
                })
                .onMessageEquals(
                        Replicas.TimedOut.INSTANCE,
                        () -> end(timedOut(plans.paxos().quorum().received(responders))))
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
        // Unavailable would tell the client that its update will never be applied.
        return plans.paxos()
                .quorum()
                .unavailable(plans.paxos().level(), remaining)
                .map(unavailable -> end(isUndecided ? timedOut(0) : unavailable))
                .orElseGet(Behaviors::same);
    }

    /** Backs off for a random time after contention with another coordinator, then starts a new round. */
    private Behavior<Replicas.Event> backOff() {
        timers.startSingleTimer(BackoffElapsed.INSTANCE, Duration.ofMillis(1 + random.nextInt(MAX_BACKOFF_MILLIS)));
        return Behaviors.receive(Replicas.Event.class)
                .onMessageEquals(BackoffElapsed.INSTANCE, this::prepare)
                .onMessageEquals(Replicas.TimedOut.INSTANCE, () -> end(timedOut(0)))
                .onMessage(Replicas.Answered.class, late -> Behaviors.same())
                .build();
    }

    private WriteTimedOut timedOut(int received) {
        return new WriteTimedOut(plans.paxos().level(), received, plans.paxos().required(), WriteType.CAS);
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
