package io.ringsim.coordinator;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.ReadOutcome.ReadFailed;
import io.ringsim.client.ReadOutcome.ReadTimedOut;
import io.ringsim.client.RequestListener;
import io.ringsim.coordinator.Replicas.Answered;
import io.ringsim.coordinator.StorageMessage.Mutated;
import io.ringsim.coordinator.StorageMessage.Refused;
import io.ringsim.data.Mutation;
import io.ringsim.data.Rejection;
import io.ringsim.data.TableId;
import io.ringsim.network.MemoryBudget;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Coordinates one read from a single set of replicas. Queries as many replicas as the consistency level requires and
 * merges their responses. Read repair is blocking: stale replicas must acknowledge the repair before the client gets
 * the result. Reads whose replica sets overlap are therefore monotonic. The client receives exactly one outcome, within
 * the read timeout. {@link ReadRepairs} describes the additional repairs during a range movement.
 *
 * <p>If the replicas have not responded within the table's speculation delay, one more replica is queried, and the first
 * responses that satisfy the level count (Cassandra's {@code AbstractReadExecutor}). If a replica rejects the read, for
 * example because its table is corrupt, the next closest replica is queried instead, as long as enough replicas remain.
 *
 * <p>After the outcome, the actor waits for the replicas that are late, because the dynamic snitch needs their latency.
 */
final class ReadCoordinator {
    /**
     * The parameters of one read.
     *
     * @param firstRound the first round, without any responses
     * @param plan the replica plan; must not be {@linkplain ReadPlan#unavailable unavailable}
     * @param ring the ring on which the read was planned
     * @param level the consistency level that assertions check the responses against
     * @param speculation empty if the read never speculates
     * @param client receives the outcome
     * @param ended notified after the client
     */
    record Setup(
            long id,
            ReadRound firstRound,
            ReadPlan plan,
            RingSnapshot ring,
            ExpectedReplicas.Level level,
            Replicas replicas,
            Duration timeout,
            Optional<Speculation> speculation,
            WaitingClient<ReadOutcome> client,
            ActorRef<? super Coordinator.ReadEnded> ended) {}

    /** The time after which a read of a table asks one more replica, and the listener that counts when it does. */
    record Speculation(TableId table, Duration delay, RequestListener listener) {
        /** Returns a speculation that leaves the additional replica at least half of the given time. */
        Speculation cappedAtHalfOf(Duration time) {
            return new Speculation(table, Collections.min(List.of(delay, time.dividedBy(2))), listener);
        }
    }

    /** The time that a replica took to respond to a read request, or for which it has not responded. */
    record Timing(NodeId replica, long nanos, boolean hasResponded) {}

    /**
     * The state that a read carries from one round to the next.
     *
     * @param plan the current replica plan
     * @param refused the replicas that rejected the read or a repair, with their reasons
     * @param minSpeculationDelay the lower bound of the speculation delay; zero until a late repair restarts the read
     */
    private record Progress(ReadPlan plan, SortedMap<NodeId, Rejection> refused, Duration minSpeculationDelay) {
        private Progress withPlan(ReadPlan other) {
            return new Progress(other, refused, minSpeculationDelay);
        }

        private Progress withRefusal(NodeId replica, Refused rejection) {
            var refusals = new TreeMap<>(refused);
            refusals.put(replica, rejection.reason());
            return new Progress(plan, refusals, minSpeculationDelay);
        }

        /** Drops a replica that rejected a request from the plan. Returns empty if the read must fail instead. */
        private Optional<Progress> withoutReplica(NodeId replica, Refused rejection) {
            if (Incarnations.isObsolete(rejection)) {
                return Optional.empty(); // a replica that still has the incarnation would return deleted rows
            }
            return plan.withoutReplica(replica).map(withRefusal(replica, rejection)::withPlan);
        }
    }

    /**
     * Signals that the speculation delay or the timeout has passed. The read schedules this message itself instead of
     * using a {@code TimerScheduler}: the delay often ends just as the actor stops, and Akka would log its own timer
     * message as a dead letter.
     *
     * @param timer the number of the timer; only the latest one counts
     */
    record Elapsed(int timer, boolean isSpeculation) implements Replicas.Event {}

    /** Signals that the node has marked peers down. */
    record PeersDown(Predicate<NodeId> isDown) implements Replicas.Event {}

    /**
     * A repair counts as late after the timeout divided by this number. The table's read latencies cannot provide the
     * delay, because a repair may have to wait for an fsync.
     */
    private static final int REPAIR_DELAY_DIVISOR = 10;

    /**
     * After a late repair has restarted the read, speculation waits for at least the timeout divided by this number.
     * The slow replica is now the spare, and an early speculation could make it a part of the result again.
     */
    private static final int RESTART_DELAY_DIVISOR = 4;

    private static final Optional<Duration> NO_SPECULATION = Optional.empty();

    private final Setup setup;
    private final ReplicaRequests requests;
    private final ReadTimer timer;
    private final ReadCoordinatorAssertions assertions;

    /** The size of the large responses that this read has collected. */
    private long reservedBytes;

    /** The round from which the read restarts with other replicas: the first of the current window. */
    private ReadRound restartRound;

    /** The round that follows the repairs of the last result, if that result is not complete. */
    private Optional<ReadRound> nextRound = Optional.empty();

    private ReadCoordinator(ActorContext<Replicas.Event> context, Setup setup) {
        this.setup = setup;
        this.restartRound = setup.firstRound();
        this.requests = new ReplicaRequests(context, setup);
        this.timer = new ReadTimer(context, setup.client().clock(), setup.timeout());
        this.assertions = new ReadCoordinatorAssertions(setup);
    }

    static Behavior<Replicas.Event> create(Setup setup) {
        var progress =
                new Progress(setup.plan(), Collections.emptySortedMap(), /* minSpeculationDelay= */ Duration.ZERO);
        return Behaviors.setup(context -> {
            var read = new ReadCoordinator(context, setup);
            var first = read.startRound(setup.firstRound(), progress);
            return AssertionGuard.around(first, reason -> read.end(new NotCoordinated(reason)));
        });
    }

    /** Sends the request of a round to the contacts, as a new phase. */
    private Behavior<Replicas.Event> startRound(ReadRound round, Progress before) {
        requests.startPhase();
        var progress = withoutBusyLocalReplica(before);
        var contacts = progress.plan().contacts();
        contacts.forEach(replica -> requests.sendRead(replica, round));
        if (contacts.isEmpty()) {
            return resolve(round, progress);
        }
        var delay = speculationDelay(progress);
        if (delay.filter(Duration::isZero).isPresent()) {
            return speculate(round, progress);
        }
        timer.restart(delay);
        return waiting(round, progress);
    }

    /** Replaces the local replica if it is late with an earlier read, and enough other replicas remain. */
    private Progress withoutBusyLocalReplica(Progress progress) {
        var self = setup.replicas().self();
        if (!requests.isLocalReadPending(self) || !progress.plan().contacts().contains(self)) {
            return progress;
        }
        return progress.plan().withoutReplica(self).map(progress::withPlan).orElse(progress);
    }

    /** Returns the time after which a spare replica is queried, or empty if the read cannot speculate. */
    private Optional<Duration> speculationDelay(Progress progress) {
        return setup.speculation()
                .filter(any -> !progress.plan().spares().isEmpty())
                .map(speculation -> Collections.max(List.of(speculation.delay(), progress.minSpeculationDelay())));
    }

    /** Waits for the responses to the current round. */
    private Behavior<Replicas.Event> waiting(ReadRound round, Progress progress) {
        return timer.receive(
                () -> speculate(round, progress),
                () -> endWithTimeout(round.responders()),
                event -> event instanceof Answered answered
                        ? onAnswered(answered, round, progress)
                        : onPeersDown((PeersDown) event, round, progress));
    }

    private Behavior<Replicas.Event> speculate(ReadRound round, Progress progress) {
        timer.restart(NO_SPECULATION);
        // The list is empty if the spare has already replaced a replica that rejected the read.
        var spares = progress.plan().spares().stream()
                .filter(replica -> !requests.isLocalReadPending(replica))
                .toList();
        for (var replica : spares) {
            Probe.READ_SPECULATED.reach();
            recordSpeculation("speculating read retry on " + replica);
            requests.sendRead(replica, round);
        }
        return waiting(round, progress.withPlan(progress.plan().withSpares(spares)));
    }

    private void recordSpeculation(String traceEvent) {
        setup.replicas().tracing().step(traceEvent);
        setup.speculation().orElseThrow().listener().onSpeculated();
    }

    private Behavior<Replicas.Event> onAnswered(Answered answered, ReadRound before, Progress progress) {
        // A replica that was marked down may still respond. The plan has another one in its place.
        if (!requests.acceptResponse(answered) || !progress.plan().alive().contains(answered.replica())) {
            return Behaviors.same();
        }
        assertions.onReadResponse();
        if (setup.replicas().epoch() != setup.ring().epoch()) {
            Probe.READ_EPOCH_STALE.reach();
            // The response may come from a former replica, whose rows must be neither returned nor repaired from.
            return end(new NotCoordinated(new Rejection.ObsoleteRing()));
        }
        if (answered.answer() instanceof Refused rejection) {
            return before.withRejection(answered.replica(), rejection.reason())
                    .map(round -> resolveIfComplete(round, progress))
                    .orElseGet(() -> onRefused(answered.replica(), rejection, before, progress));
        }
        long bytes = answered.answer().wireBytes();
        if (bytes > MemoryBudget.REQUEST_BYTES) {
            if (responseBudget().isFull()) {
                return end(new NotCoordinated(new Rejection.Overloaded("Too many large read responses in progress on "
                        + setup.replicas().self())));
            }
            reservedBytes += bytes;
            responseBudget().add(bytes);
        }
        return resolveIfComplete(before.withResponse(answered.replica(), answered.answer()), progress);
    }

    private MemoryBudget responseBudget() {
        return setup.replicas().node().budgets().responses();
    }

    private void releaseResponses() {
        responseBudget().release(reservedBytes);
        reservedBytes = 0;
    }

    private Behavior<Replicas.Event> resolveIfComplete(ReadRound round, Progress progress) {
        var responders = round.responders();
        var plan = progress.plan();
        if (!plan.requirement().isMetBy(responders)) {
            return waiting(round, progress);
        }
        boolean isAnyLate = responders.size() < plan.contacts().size();
        return resolve(round, isAnyLate ? progress.withPlan(plan.withPreferred(responders)) : progress);
    }

    private Behavior<Replicas.Event> onRefused(NodeId replica, Refused rejection, ReadRound round, Progress progress) {
        Probe.READ_REJECTED.reach();
        var remaining = progress.withoutReplica(replica, rejection);
        if (remaining.isEmpty()) {
            return endWithFailure(replica, rejection, round.responders(), progress);
        }
        return contactOthers(round, progress, remaining.get());
    }

    /** Drops the replicas that are down and have not responded, as far as others can take their place. */
    private Behavior<Replicas.Event> onPeersDown(PeersDown down, ReadRound round, Progress progress) {
        var plan = progress.plan();
        for (var replica : progress.plan().alive()) {
            if (down.isDown().test(replica) && !round.responders().contains(replica)) {
                plan = plan.withoutReplica(replica).orElse(plan);
            }
        }
        boolean needsBusyReplica = plan.contacts().stream()
                .anyMatch(replica -> requests.isLocalReadPending(replica)
                        && !progress.plan().contacts().contains(replica));
        if (plan.equals(progress.plan()) || needsBusyReplica) {
            return Behaviors.same();
        }
        Probe.READ_LEFT_DOWN_REPLICA.reachIf(!progress.plan().contacts().containsAll(plan.contacts()));
        return contactOthers(round, progress, progress.withPlan(plan));
    }

    private Behavior<Replicas.Event> contactOthers(ReadRound round, Progress before, Progress remaining) {
        for (var contact : remaining.plan().contacts()) {
            if (!before.plan().contacts().contains(contact)) {
                requests.sendRead(contact, round);
            }
        }
        return resolveIfComplete(round, remaining);
    }

    /** Retries a short read. Otherwise merges the responses, and replies unless replicas need a repair first. */
    private Behavior<Replicas.Event> resolve(ReadRound round, Progress progress) {
        long nowSeconds = round.nowSeconds()
                .orElseGet(() -> setup.client().clock().instant().getEpochSecond());
        var retry = round.shortReadRetry(nowSeconds);
        if (retry.isPresent()) {
            Probe.SHORT_READ.reachIf(round instanceof PartitionRound partition
                    && partition.cuts().isEmpty());
            releaseResponses();
            return startRound(retry.get(), progress);
        }

        var merged = round.merge(nowSeconds, progress.plan().contacts());
        assertions.requireLevel(round, merged.outcome());
        nextRound = merged.next();
        var mutations = split(merged.repairs());
        assertions.onMerged(mutations);
        var contributors = round.responders();
        if (!mutations.isEmpty() || !setup.plan().pending().isMetBy(contributors)) {
            mutations.putAll(split(ReadRepairs.forPendingRings(setup.plan(), round, contributors, nowSeconds)));
        }
        return mutations.isEmpty()
                ? endOrContinue(merged.outcome(), progress)
                : startRepairs(new ReadRepairs(setup, contributors, merged.outcome()), mutations, progress);
    }

    private static SortedMap<NodeId, List<Mutation>> split(SortedMap<NodeId, List<Mutation>> repairs) {
        var pieces = new TreeMap<>(repairs);
        pieces.replaceAll((replica, whole) ->
                whole.stream().flatMap(ReadRepairDiff::split).toList());
        return pieces;
    }

    private Behavior<Replicas.Event> endOrContinue(ReadOutcome outcome, Progress progress) {
        if (nextRound.isEmpty()) {
            return end(outcome);
        }
        assertions.requireRepairsApplied(outcome);
        releaseResponses();
        restartRound = nextRound.get();
        return startRound(restartRound, progress);
    }

    /** Sends the repairs as a new phase, or ends the read if a pending ring has too few live replicas. */
    private Behavior<Replicas.Event> startRepairs(
            ReadRepairs repairs, SortedMap<NodeId, List<Mutation>> mutations, Progress progress) {
        var unavailable = setup.plan().pending().unavailable(setup.plan().level(), repairs.livePendingRingReplicas());
        if (unavailable.isPresent()) {
            return end(unavailable.get());
        }
        Probe.READ_REPAIR_SENT.reach();
        requests.startPhase();
        repairs.send(mutations, requests);

        var delay = speculationDelay(progress);
        boolean maySpeculate = delay.isPresent() && delay.get().compareTo(setup.timeout()) < 0;
        timer.restart(maySpeculate ? Optional.of(setup.timeout().dividedBy(REPAIR_DELAY_DIVISOR)) : NO_SPECULATION);
        return repairing(repairs, progress);
    }

    /**
     * Waits for the stale replicas to acknowledge their repairs. If a replica rejects a repair or is late, restarts the
     * read with another replica.
     */
    private Behavior<Replicas.Event> repairing(ReadRepairs repairs, Progress progress) {
        if (repairs.isComplete()) {
            return endOrContinue(repairs.outcome(), progress);
        }
        return timer.receive(
                () -> onRepairsLate(repairs, progress),
                () -> endWithTimeout(repairs.upToDateContacts(progress.plan())),
                event -> event instanceof Answered answered
                        ? onRepairResponse(answered, repairs, progress)
                        : Behaviors.same());
    }

    /** Restarts the read, preferring the other replicas, if they can meet the level. Otherwise keeps waiting. */
    private Behavior<Replicas.Event> onRepairsLate(ReadRepairs repairs, Progress progress) {
        var late = repairs.awaitedReplicas();
        var otherReplicas = new ArrayList<>(progress.plan().alive());
        otherReplicas.removeAll(late);
        // A replica that has not even responded to the read would be no faster than the late ones.
        requests.replicasWithPendingRead().forEach(otherReplicas::remove);
        if (!repairs.isAwaitingContributor() || !progress.plan().requirement().isMetBy(otherReplicas)) {
            timer.restart(Optional.of(setup.timeout().dividedBy(REPAIR_DELAY_DIVISOR)));
            return Behaviors.same(); // checks again after another delay
        }
        Probe.READ_REPAIR_LATE.reach();
        recordSpeculation("speculating read retry, because the read repair of " + late + " is late");
        var minSpeculationDelay = setup.timeout().dividedBy(RESTART_DELAY_DIVISOR);
        var plan = progress.plan().withPreferred(otherReplicas);
        return startRound(restartRound, new Progress(plan, progress.refused(), minSpeculationDelay));
    }

    private Behavior<Replicas.Event> onRepairResponse(Answered answered, ReadRepairs repairs, Progress progress) {
        if (!requests.acceptResponse(answered)) {
            return Behaviors.same();
        }
        if (setup.replicas().epoch() != setup.ring().epoch()) {
            // The replica may have streamed its range before it applied the repair.
            return end(new NotCoordinated(new Rejection.ObsoleteRing()));
        }
        if (answered.answer() instanceof Refused rejection) {
            return onRepairRefused(answered.replica(), rejection, repairs, progress);
        }
        if (!(answered.answer() instanceof Mutated)) {
            throw new IllegalStateException(
                    answered.replica() + " sent an unexpected response to a read repair: " + answered.answer());
        }
        if (repairs.isContributor(answered.replica())) {
            assertions.onContributorRepaired();
        }
        repairs.onAcknowledged(answered.replica());
        return repairing(repairs, progress);
    }

    /**
     * Restarts the read without a contributor that has rejected its repair. A rejection by a replica of a pending ring
     * is tolerated. In both cases, the read fails if too few replicas remain.
     */
    private Behavior<Replicas.Event> onRepairRefused(
            NodeId replica, Refused rejection, ReadRepairs repairs, Progress progress) {
        if (repairs.isContributor(replica)) {
            var remaining = progress.withoutReplica(replica, rejection);
            if (remaining.isPresent()) {
                return startRound(restartRound, remaining.get());
            }
        } else {
            var updated = progress.withRefusal(replica, rejection);
            if (repairs.isOnPendingRingsWithout(updated.refused().keySet())) {
                return repairing(repairs, updated);
            }
        }
        return endWithFailure(replica, rejection, repairs.upToDateContacts(progress.plan()), progress);
    }

    private Behavior<Replicas.Event> endWithTimeout(Collection<NodeId> answered) {
        var requirement = setup.plan().requirement();
        setup.client()
                .tell(new ReadTimedOut(setup.plan().level(), requirement.received(answered), requirement.required()));
        return stop(timer.elapsedNanos());
    }

    private Behavior<Replicas.Event> endWithFailure(
            NodeId replica, Refused rejection, Collection<NodeId> answered, Progress progress) {
        var requirement = setup.plan().requirement();
        var refused = progress.withRefusal(replica, rejection).refused();
        return end(
                new ReadFailed(setup.plan().level(), requirement.received(answered), requirement.required(), refused));
    }

    /** Sends the outcome to the client. The actor stops once the late replicas have responded or timed out. */
    private Behavior<Replicas.Event> end(ReadOutcome outcome) {
        assertions.requireRepairsApplied(outcome);
        setup.client().tell(outcome);
        releaseResponses();
        requests.stopAwaitingRepairs();
        if (requests.isAwaitingResponse()) {
            timer.restart(NO_SPECULATION);
        }
        return timingLateReplicas(timer.elapsedNanos());
    }

    /** Waits for the replicas that have not responded in time for the outcome. */
    private Behavior<Replicas.Event> timingLateReplicas(long latencyNanos) {
        if (!requests.isAwaitingResponse()) {
            return stop(latencyNanos);
        }
        return timer.receive(Behaviors::same, () -> stop(latencyNanos), event -> {
            if (event instanceof Answered answered) {
                requests.acceptResponse(answered);
            }
            return timingLateReplicas(latencyNanos);
        });
    }

    private Behavior<Replicas.Event> stop(long latencyNanos) {
        releaseResponses();
        var timings = requests.finishTimings();
        setup.ended()
                .tell(new Coordinator.ReadEnded(
                        setup.id(), setup.speculation().map(Speculation::table), latencyNanos, timings));
        return Behaviors.stopped();
    }
}
