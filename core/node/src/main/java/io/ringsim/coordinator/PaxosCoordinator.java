package io.ringsim.coordinator;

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
import io.ringsim.client.Unavailable;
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
import io.ringsim.paxos.Ballot;
import io.ringsim.paxos.PaxosState;
import io.ringsim.paxos.Proposal;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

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
 */
final class PaxosCoordinator {
    private static final int MAX_BACKOFF_MILLIS = 100;

    /**
     * The parameters of one request.
     *
     * @param plan the Paxos participants; must not be {@linkplain PaxosPlan#unavailable unavailable}
     * @param committing the replicas that must acknowledge the commit before the client gets a reply
     * @param client receives the outcome
     * @param coordinator the actor that serves the local replica, executes the read, and is notified when the request
     *     ends
     */
    record Setup(
            long id,
            PartitionQuery query,
            CasRequest casRequest,
            PaxosPlan plan,
            WritePlan committing,
            Replicas replicas,
            Duration timeout,
            Coordinator.RingSnapshot ring,
            Consumer<ConditionalOutcome> client,
            ActorRef<Coordinator.Command> coordinator) {}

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
    private Ballot ballot;

    private PaxosCoordinator(ActorContext<Replicas.Event> context, TimerScheduler<Replicas.Event> timers, Setup setup) {
        this.context = context;
        this.timers = timers;
        this.setup = setup;
        this.random =
                Randomness.of(context.getSystem(), "paxos " + setup.replicas().self() + " " + setup.id());
        this.ballot = new Ballot(0, setup.replicas().self(), setup.id());
    }

    static Behavior<Replicas.Event> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(Replicas.TimedOut.INSTANCE, setup.timeout());
            return new PaxosCoordinator(context, timers, setup).prepare();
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
            setup.replicas().network().send(self, replica, StorageMessage.CHANNEL, request);
        }
    }

    /** Advances the ballot to the current time, or just past the highest ballot seen if that is later. */
    private void nextBallot() {
        var now = Clock.of(context.getSystem()).instant();
        long micros = TimeUnit.SECONDS.toMicros(now.getEpochSecond()) + now.getNano() / 1_000;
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
        var query = setup.query();
        setup.plan()
                .alive()
                .forEach(replica -> sendRequest(replica, new Prepare(setup.id(), query.table(), query.key(), round)));
        var promised = new TreeMap<NodeId, PaxosState<Mutation>>();
        var refused = new TreeSet<NodeId>();
        return waiting(() -> promised.size(), answered -> {
            if (answered.answer() instanceof Promised answer && answer.ballot().equals(round)) {
                if (!answer.granted()) {
                    observeBallot(answer.state().promised());
                    return backOff();
                }
                promised.put(answered.replica(), answer.state());
                return promised.size() == setup.plan().required() ? onPromised(promised) : Behaviors.same();
            }
            return answered.answer() instanceof Refused ? onRefused(answered.replica(), refused) : Behaviors.same();
        });
    }

    private Behavior<Replicas.Event> onPromised(SortedMap<NodeId, PaxosState<Mutation>> promised) {
        var last = Proposal.latest(promised.values().stream()
                .flatMap(state -> state.committed().stream())
                .toList());
        var unfinished = Proposal.latest(promised.values().stream()
                        .flatMap(state -> state.unfinished().stream())
                        .toList())
                .filter(proposal -> proposal.isLaterThan(last))
                .filter(proposal -> proposal.value().isPresent());
        if (unfinished.isPresent()) {
            var again = new Proposal<>(ballot, unfinished.get().value());
            return propose(
                    again,
                    () -> commit(again, setup.plan().alive(), setup.plan().required(), this::prepare));
        }
        var behind = promised.entrySet().stream()
                .filter(each -> last.filter(
                                agreed -> agreed.isLaterThan(each.getValue().committed()))
                        .isPresent())
                .map(each -> each.getKey())
                .toList();
        return behind.isEmpty() ? read() : commit(last.orElseThrow(), behind, behind.size(), this::read);
    }

    /** Reads the rows that the conditions refer to, then makes the proposal. */
    private Behavior<Replicas.Event> read() {
        setup.coordinator()
                .tell(new Coordinator.Substep(new Coordinator.Read(
                        setup.query(),
                        setup.plan().readLevel(),
                        setup.ring(),
                        context.messageAdapter(ReadOutcome.class, Read::new))));
        return Behaviors.receive(Replicas.Event.class)
                .onMessage(Read.class, read -> {
                    if (read.outcome() instanceof Found found) {
                        return decide(found.partition());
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
        return propose(proposal, () -> committing(proposal, current));
    }

    /**
     * Sends the proposal and continues with {@code agreed} once a quorum accepts it. Without a quorum, backs off if no
     * replica accepted or the proposal is empty, and otherwise reports a timeout because the outcome is unknown.
     */
    private Behavior<Replicas.Event> propose(Proposal<Mutation> proposal, Next agreed) {
        var query = setup.query();
        setup.plan()
                .alive()
                .forEach(
                        replica -> sendRequest(replica, new Propose(setup.id(), query.table(), query.key(), proposal)));
        var accepted = new TreeSet<NodeId>();
        var declined = new TreeSet<NodeId>();
        return waiting(() -> accepted.size(), answered -> {
            if (answered.answer() instanceof Accepted answer && answer.ballot().equals(proposal.ballot())) {
                observeBallot(answer.promised());
                (answer.granted() ? accepted : declined).add(answered.replica());
            } else if (answered.answer() instanceof Refused) {
                declined.add(answered.replica());
            }
            if (accepted.size() >= setup.plan().required()) {
                return agreed.begin();
            }
            if (accepted.size() + declined.size() < setup.plan().alive().size()) {
                return Behaviors.same();
            }
            return accepted.isEmpty() || proposal.value().isEmpty() ? backOff() : end(timedOut(accepted.size()));
        });
    }

    /** Sends Commit to the replicas and continues with {@code next} after {@code required} acknowledgements. */
    private Behavior<Replicas.Event> commit(Proposal<Mutation> agreed, List<NodeId> replicas, int required, Next next) {
        send(agreed, replicas);
        var written = new TreeSet<NodeId>();
        return waiting(() -> written.size(), answered -> {
            if (answered.answer() instanceof Committed answer
                    && answer.ballot().equals(agreed.ballot())
                    && written.add(answered.replica())
                    && written.size() == required) {
                return next.begin();
            }
            return Behaviors.same();
        });
    }

    private void send(Proposal<Mutation> agreed, List<NodeId> replicas) {
        var query = setup.query();
        replicas.forEach(replica -> sendRequest(replica, new Commit(setup.id(), query.table(), query.key(), agreed)));
    }

    /** Commits the client's update and replies as soon as the commit consistency level is met. */
    private Behavior<Replicas.Event> committing(Proposal<Mutation> agreed, Partition before) {
        var plan = setup.committing();
        send(agreed, plan.alive());
        var written = new TreeSet<NodeId>();
        if (plan.level() == ConsistencyLevel.ANY) {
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
                    return plan.requirement().isMetBy(written) ? end(new Decided(true, before)) : Behaviors.same();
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

    private interface Count {
        int now();
    }

    private Behavior<Replicas.Event> waiting(Count received, ResponseHandler handler) {
        return Behaviors.receive(Replicas.Event.class)
                .onMessage(
                        Replicas.Answered.class,
                        answered -> Incarnations.isObsolete(answered.answer()),
                        this::onObsolete)
                .onMessage(Replicas.Answered.class, handler::on)
                .onMessageEquals(Replicas.TimedOut.INSTANCE, () -> end(timedOut(received.now())))
                .build();
    }

    private Behavior<Replicas.Event> onObsolete(Replicas.Answered answered) {
        return end(new NotCoordinated(((Refused) answered.answer()).reason()));
    }

    /** Counts a replica whose store rejected the request as unavailable. */
    private Behavior<Replicas.Event> onRefused(NodeId replica, NavigableSet<NodeId> refused) {
        refused.add(replica);
        int remaining = setup.plan().alive().size() - refused.size();
        return remaining < setup.plan().required()
                ? end(new Unavailable(setup.plan().level(), setup.plan().required(), remaining))
                : Behaviors.same();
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
        return new WriteTimedOut(setup.plan().level(), received, setup.plan().required(), WriteType.CAS);
    }

    private Behavior<Replicas.Event> end(ConditionalOutcome outcome) {
        setup.client().accept(outcome);
        setup.coordinator().tell(new Coordinator.Ended(setup.id()));
        return Behaviors.stopped();
    }
}
