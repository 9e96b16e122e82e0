package io.ringsim.coordinator;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.ReadOutcome.ReadFailed;
import io.ringsim.client.ReadOutcome.ReadTimedOut;
import io.ringsim.coordinator.Replicas.Answered;
import io.ringsim.coordinator.Replicas.TimedOut;
import io.ringsim.coordinator.StorageMessage.Mutate;
import io.ringsim.coordinator.StorageMessage.Mutated;
import io.ringsim.coordinator.StorageMessage.Refused;
import io.ringsim.data.Rejection;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Coordinates one read from a single set of replicas. Queries as many replicas as the consistency level requires and
 * merges their responses. Read repair is blocking: stale replicas must acknowledge the repair before the client gets
 * the result. Reads whose replica sets overlap are therefore monotonic. The client receives exactly one outcome, within
 * the read timeout.
 *
 * <p>If a replica rejects the read, for example because its table is corrupt, the next closest replica is queried
 * instead, as long as enough replicas remain.
 *
 * <p>As in Cassandra, each message to a peer has its own id, and only the first response to it counts. A late or
 * duplicate response is therefore never mistaken for that of a later round or repair.
 */
final class ReadCoordinator {
    /**
     * The parameters of one read.
     *
     * @param firstRound the first round, without any responses
     * @param plan the replica plan; must not be {@linkplain ReadPlan#unavailable unavailable}
     * @param client receives the outcome
     * @param ended notified after the client
     */
    record Setup(
            long id,
            ReadRound firstRound,
            ReadPlan plan,
            Replicas replicas,
            Duration timeout,
            WaitingClient<ReadOutcome> client,
            ActorRef<? super Coordinator.Ended> ended) {}

    /** The current replica plan, and the replicas that rejected the read with their reasons. */
    private record Progress(ReadPlan plan, SortedMap<NodeId, Rejection> refused) {
        private Optional<Progress> without(NodeId replica, Refused rejection) {
            if (Incarnations.isObsolete(rejection)) {
                return Optional.empty(); // a replica that still has the incarnation would return deleted rows
            }
            var more = new TreeMap<>(refused);
            more.put(replica, rejection.reason());
            return plan.without(replica).map(remaining -> new Progress(remaining, more));
        }
    }

    /** A message that a peer has not responded to yet. */
    private record Awaited(NodeId replica, long id) {}

    private final ActorContext<Replicas.Event> context;
    private final Setup setup;
    private final Deque<Awaited> awaited = new ArrayDeque<>();
    private int sent;

    private ReadCoordinator(ActorContext<Replicas.Event> context, Setup setup) {
        this.context = context;
        this.setup = setup;
    }

    static Behavior<Replicas.Event> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(TimedOut.INSTANCE, setup.timeout());
            var progress = new Progress(setup.plan(), Collections.emptySortedMap());
            return new ReadCoordinator(context, setup).ask(setup.firstRound(), progress);
        }));
    }

    private Behavior<Replicas.Event> ask(ReadRound round, Progress progress) {
        awaited.clear();
        var contacts = progress.plan().contacts();
        contacts.forEach(replica -> ask(replica, round));
        return contacts.isEmpty() ? resolve(round, progress) : waiting(round, progress);
    }

    private void ask(NodeId replica, ReadRound round) {
        setup.replicas().sendRequest(context, replica, round.request(nextId(replica)));
    }

    /** Returns the id of the next message to the replica, and awaits the response. */
    private long nextId(NodeId replica) {
        if (isLocal(replica)) {
            return setup.id();
        }
        long id = setup.id() + sent++ % ClientRequests.IDS_PER_REQUEST;
        awaited.add(new Awaited(replica, id));
        return id;
    }

    /** Returns whether the response is the first to an awaited message. The local store responds exactly once. */
    private boolean accept(Answered answered) {
        return isLocal(answered.replica())
                || awaited.remove(
                        new Awaited(answered.replica(), answered.answer().id()));
    }

    private boolean isLocal(NodeId replica) {
        return replica.equals(setup.replicas().self());
    }

    /** Waits for the responses to the current round. */
    private Behavior<Replicas.Event> waiting(ReadRound round, Progress progress) {
        return Behaviors.receive(Replicas.Event.class)
                .onMessage(Answered.class, answered -> onAnswered(answered, round, progress))
                .onMessageEquals(TimedOut.INSTANCE, () -> timedOut(round.responders()))
                .build();
    }

    private Behavior<Replicas.Event> onAnswered(Answered answered, ReadRound before, Progress progress) {
        if (!accept(answered)) {
            return Behaviors.same();
        }
        if (answered.answer() instanceof Refused rejection) {
            return onRefused(answered.replica(), rejection, before, progress);
        }
        if (answered.answer() instanceof Mutated) {
            return Behaviors.same(); // late acknowledgement of a local repair from before the read was restarted
        }
        return next(before.with(answered.replica(), answered.answer()), progress);
    }

    private Behavior<Replicas.Event> next(ReadRound round, Progress progress) {
        return round.responders().size() == progress.plan().contacts().size()
                ? resolve(round, progress)
                : waiting(round, progress);
    }

    private Behavior<Replicas.Event> onRefused(NodeId replica, Refused rejection, ReadRound round, Progress progress) {
        var remaining = progress.without(replica, rejection);
        if (remaining.isEmpty()) {
            return failed(replica, rejection, round.responders(), progress);
        }
        remaining.get().plan().contacts().stream()
                .filter(next -> !progress.plan().contacts().contains(next))
                .forEach(next -> ask(next, round));
        return next(round, remaining.get());
    }

    private Behavior<Replicas.Event> resolve(ReadRound round, Progress progress) {
        long nowSeconds = round.nowSeconds()
                .orElseGet(() -> Clock.of(context.getSystem()).instant().getEpochSecond());
        var retry = round.shortReadRetry(nowSeconds);
        if (retry.isPresent()) {
            return ask(retry.get(), progress);
        }
        var merged = round.merge(nowSeconds, progress.plan().contacts());
        var pendingRepairs = new TreeMap<NodeId, Integer>();
        merged.repairs().forEach((replica, missing) -> {
            missing.forEach(each -> setup.replicas().sendRequest(context, replica, new Mutate(nextId(replica), each)));
            pendingRepairs.put(replica, missing.size());
        });
        return repairing(pendingRepairs, merged.outcome(), progress);
    }

    /**
     * Waits for the stale replicas to acknowledge their repairs. If a replica rejects a repair, restarts the read
     * without that replica.
     *
     * @param pendingRepairs the number of unacknowledged repairs for each replica
     */
    private Behavior<Replicas.Event> repairing(
            SortedMap<NodeId, Integer> pendingRepairs, ReadOutcome outcome, Progress progress) {
        if (pendingRepairs.isEmpty()) {
            return end(outcome);
        }
        return Behaviors.receive(Replicas.Event.class)
                .onMessage(Answered.class, answered -> onRepaired(answered, pendingRepairs, outcome, progress))
                .onMessageEquals(TimedOut.INSTANCE, () -> timedOut(upToDate(pendingRepairs, progress)))
                .build();
    }

    private Behavior<Replicas.Event> onRepaired(
            Answered answered, SortedMap<NodeId, Integer> pendingRepairs, ReadOutcome outcome, Progress progress) {
        if (!accept(answered)) {
            return Behaviors.same();
        }
        if (answered.answer() instanceof Refused rejection) {
            var remaining = progress.without(answered.replica(), rejection);
            return remaining.isPresent()
                    ? ask(setup.firstRound(), remaining.get())
                    : failed(answered.replica(), rejection, upToDate(pendingRepairs, progress), progress);
        }
        if (!(answered.answer() instanceof Mutated)) {
            throw new IllegalStateException(
                    answered.replica() + " sent an unexpected response to a read repair: " + answered.answer());
        }
        var stillPending = new TreeMap<>(pendingRepairs);
        stillPending.computeIfPresent(answered.replica(), (replica, repairs) -> repairs == 1 ? null : repairs - 1);
        return repairing(stillPending, outcome, progress);
    }

    private static SortedSet<NodeId> upToDate(SortedMap<NodeId, Integer> pendingRepairs, Progress progress) {
        var others = new TreeSet<>(progress.plan().contacts());
        others.removeAll(pendingRepairs.keySet());
        return others;
    }

    private Behavior<Replicas.Event> timedOut(Collection<NodeId> answered) {
        var requirement = setup.plan().requirement();
        return end(new ReadTimedOut(setup.plan().level(), requirement.received(answered), requirement.required()));
    }

    private Behavior<Replicas.Event> failed(
            NodeId replica, Refused rejection, Collection<NodeId> answered, Progress progress) {
        var requirement = setup.plan().requirement();
        var refused = new TreeMap<>(progress.refused());
        refused.put(replica, rejection.reason());
        return end(
                new ReadFailed(setup.plan().level(), requirement.received(answered), requirement.required(), refused));
    }

    private Behavior<Replicas.Event> end(ReadOutcome outcome) {
        setup.client().tell(outcome);
        setup.ended().tell(new Coordinator.Ended(setup.id()));
        return Behaviors.stopped();
    }
}
