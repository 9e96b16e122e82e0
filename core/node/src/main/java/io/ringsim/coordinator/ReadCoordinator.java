package io.ringsim.coordinator;

import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.BehaviorBuilder;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.ReadOutcome.ReadFailed;
import io.ringsim.client.ReadOutcome.ReadTimedOut;
import io.ringsim.client.RequestListener;
import io.ringsim.coordinator.Replicas.Answered;
import io.ringsim.coordinator.StorageMessage.Mutate;
import io.ringsim.coordinator.StorageMessage.Mutated;
import io.ringsim.coordinator.StorageMessage.Refused;
import io.ringsim.data.Mutation;
import io.ringsim.data.Rejection;
import io.ringsim.data.TableId;
import io.ringsim.network.MemoryBudget;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates one read from a single set of replicas. Queries as many replicas as the consistency level requires and
 * merges their responses. Read repair is blocking: stale replicas must acknowledge the repair before the client gets
 * the result. Reads whose replica sets overlap are therefore monotonic. The client receives exactly one outcome, within
 * the read timeout.
 *
 * <p>A pending replica may have streamed its range before a failed write arrived. If the responders are too few for a
 * {@linkplain ReadPlan#pending pending ring}, the result is therefore written to that ring's other replicas as well.
 *
 * <p>If the replicas have not responded within the table's speculation delay, one more replica is queried, and the first
 * responses that satisfy the level count. [service/reads/AbstractReadExecutor] If a replica rejects the read, for
 * example because its table is corrupt, the next closest replica is queried instead, as long as enough replicas remain.
 *
 * <p>As in Cassandra, each message to a peer has its own id, and only the first response to it counts. A late or
 * duplicate response is therefore never mistaken for that of a later round or repair.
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
     * @param level the level to assert
     * @param speculation empty if the read never speculates
     * @param client receives the outcome
     * @param ended notified after the client
     */
    record Setup(
            long id,
            ReadRound firstRound,
            ReadPlan plan,
            Coordinator.RingSnapshot ring,
            ExpectedReplicas.Level level,
            Replicas replicas,
            Duration timeout,
            Optional<Speculation> speculation,
            WaitingClient<ReadOutcome> client,
            ActorRef<? super Coordinator.ReadEnded> ended) {}

    /** The time after which a read of a table asks one more replica, and the listener that counts when it does. */
    record Speculation(TableId table, Duration delay, RequestListener listener) {
        /** Returns a speculation that leaves the additional replica at least half of the given time. */
        Speculation within(Duration time) {
            return new Speculation(table, Collections.min(List.of(delay, time.dividedBy(2))), listener);
        }
    }

    /** The time that a replica took to respond to a read request, or for which it has not responded. */
    record Timing(NodeId replica, long nanos, boolean hasResponded) {}

    /** The current replica plan, and the replicas that rejected the read with their reasons. */
    private record Progress(ReadPlan plan, SortedMap<NodeId, Rejection> refused) {
        private Progress with(ReadPlan other) {
            return new Progress(other, refused);
        }

        private Optional<Progress> without(NodeId replica, Refused rejection) {
            if (Incarnations.isObsolete(rejection)) {
                return Optional.empty(); // a replica that still has the incarnation would return deleted rows
            }
            var refusals = new TreeMap<>(refused);
            refusals.put(replica, rejection.reason());
            return plan.without(replica).map(remaining -> new Progress(remaining, refusals));
        }
    }

    /** A read request or a repair that a replica has not responded to yet. Only those of the current phase count. */
    private record Awaited(NodeId replica, long id, boolean isRead, int phase, long sentAt) {}

    /**
     * Signals that the speculation delay or the timeout has passed. The delay often ends just as the read does, and Akka's own
     * timer message would then be logged as a dead letter.
     *
     * @param timer the number of the timer; only the latest one counts
     */
    private record Elapsed(int timer, boolean isSpeculation) implements Replicas.Event {}

    /** A repair is late after this fraction of the timeout. It may wait for an fsync, so the latency of reads is no guide. */
    private static final int REPAIR_DELAY_DIVISOR = 10;

    /** After a late read repair, the spare is the late replica. It is asked only after this part of the timeout, or it could respond first again. */
    private static final int RESTART_DELAY_DIVISOR = 4;

    private final ActorContext<Replicas.Event> context;
    private final Setup setup;
    private final Clock clock;
    private final long started;
    private final List<Awaited> awaited = new ArrayList<>();
    private final List<Timing> timings = new ArrayList<>();
    private @Nullable Cancellable timer;
    private int timersStarted;
    private int phase;
    private Duration speculationDelayMin = Duration.ZERO;
    private int sent;

    /** The replicas whose responses make up the last result. All of them must apply their repairs. */
    private Set<NodeId> contributors = new TreeSet<>();

    /** The size of the large responses that this read has collected. */
    private long heldBytes;

    /** The node's epoch at the last response that counted. Only an assertion uses it. */
    private long knownEpoch;

    /** The number of repairs of the last result that have not been applied. Only an assertion uses it. */
    private int repairsDue;

    private ReadCoordinator(ActorContext<Replicas.Event> context, Setup setup) {
        this.context = context;
        this.setup = setup;
        this.clock = setup.client().clock();
        this.started = clock.nanos();
    }

    static Behavior<Replicas.Event> create(Setup setup) {
        var progress = new Progress(setup.plan(), Collections.emptySortedMap());
        return Behaviors.setup(context -> {
            var read = new ReadCoordinator(context, setup);
            var first = read.ask(setup.firstRound(), progress);
            return AssertionGuard.around(Replicas.Event.class, first, reason -> read.end(new NotCoordinated(reason)));
        });
    }

    private Behavior<Replicas.Event> ask(ReadRound round, Progress before) {
        phase++;
        var progress = before.plan().contacts().stream().anyMatch(this::isLateStore)
                ? before.plan()
                        .without(setup.replicas().self())
                        .map(before::with)
                        .orElse(before)
                : before;
        var contacts = progress.plan().contacts();
        contacts.forEach(replica -> ask(replica, round));
        if (contacts.isEmpty()) {
            return resolve(round, progress);
        }
        var delay = speculationDelay(progress);
        if (delay.filter(Duration::isZero).isPresent()) {
            return speculate(round, progress);
        }
        startTimer(delay);
        return waiting(round, progress);
    }

    private void ask(NodeId replica, ReadRound round) {
        setup.replicas().sendRequest(context, replica, round.request(nextId(replica, true)));
    }

    private Optional<Duration> speculationDelay(Progress progress) {
        return setup.speculation()
                .filter(any -> !progress.plan().spares().isEmpty())
                .map(speculation -> Collections.max(List.of(speculation.delay(), speculationDelayMin)));
    }

    /** Starts the timer for the speculation, unless the timeout expires first. */
    private void startTimer(Optional<Duration> speculationDelay) {
        var remaining = Duration.ofNanos(Math.max(0, setup.timeout().toNanos() - (clock.nanos() - started)));
        var delay = speculationDelay.filter(time -> time.compareTo(remaining) < 0);
        cancelTimer();
        var elapsed = new Elapsed(++timersStarted, delay.isPresent());
        timer = context.scheduleOnce(delay.orElse(remaining), context.getSelf(), elapsed);
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
        }
    }

    /** Starts a state with the handlers of the timer. */
    private BehaviorBuilder<Replicas.Event> timed(
            Supplier<Behavior<Replicas.Event>> onSpeculation, Supplier<Behavior<Replicas.Event>> onTimeout) {
        return Behaviors.receive(Replicas.Event.class)
                .onMessage(Elapsed.class, stale -> stale.timer() != timersStarted, stale -> Behaviors.same())
                .onMessage(Elapsed.class, elapsed -> elapsed.isSpeculation() ? onSpeculation.get() : onTimeout.get())
                .onSignal(PostStop.class, stop -> {
                    cancelTimer();
                    return Behaviors.same();
                });
    }

    /** Returns the id of the next message to the replica, and awaits the response. */
    private long nextId(NodeId replica, boolean isRead) {
        // The local store responds exactly once, through one adapter for reads and one for writes.
        int localOffset = isRead ? 0 : 1;
        long id = setup.id() + (isLocal(replica) ? localOffset : sent++ % ClientRequests.IDS_PER_REQUEST);
        awaited.add(new Awaited(replica, id, isRead, phase, clock.nanos()));
        return id;
    }

    /** Records a response, and returns whether it is the first one to a message of the current phase. */
    private boolean accept(Answered answered) {
        for (int i = 0; i < awaited.size(); i++) {
            var message = awaited.get(i);
            if (message.id() == answered.answer().id() && message.replica().equals(answered.replica())) {
                awaited.remove(i);
                time(message, true);
                boolean isDue = message.phase() == phase && contributors.contains(message.replica());
                repairsDue -= isDue && answered.answer() instanceof Mutated ? 1 : 0;
                return message.phase() == phase;
            }
        }
        return false;
    }

    private void time(Awaited message, boolean hasResponded) {
        if (message.isRead()) {
            timings.add(new Timing(message.replica(), clock.nanos() - message.sentAt(), hasResponded));
        }
    }

    private boolean isLocal(NodeId replica) {
        return replica.equals(setup.replicas().self());
    }

    /** The responses of the local store have no ids, so it gets no second read request while it is late with one. */
    private boolean isLateStore(NodeId replica) {
        return isLocal(replica) && awaited.stream().anyMatch(late -> late.isRead() && isLocal(late.replica()));
    }

    /** Waits for the responses to the current round. */
    private Behavior<Replicas.Event> waiting(ReadRound round, Progress progress) {
        return timed(() -> speculate(round, progress), () -> timedOut(round.responders()))
                .onMessage(Answered.class, answered -> onAnswered(answered, round, progress))
                .build();
    }

    private Behavior<Replicas.Event> speculate(ReadRound round, Progress progress) {
        startTimer(Optional.empty());
        // There is none if it has replaced a replica that rejected the read.
        var spares = progress.plan().spares().stream()
                .filter(replica -> !isLateStore(replica))
                .toList();
        spares.forEach(replica -> {
            Probe.READ_SPECULATED.reach();
            onSpeculation("speculating read retry on " + replica);
            ask(replica, round);
        });
        return waiting(round, progress.with(progress.plan().with(spares)));
    }

    private void onSpeculation(String traceEvent) {
        setup.replicas().tracing().step(traceEvent);
        setup.speculation().orElseThrow().listener().onSpeculated();
    }

    private Behavior<Replicas.Event> onAnswered(Answered answered, ReadRound before, Progress progress) {
        if (!accept(answered)) {
            return Behaviors.same();
        }
        knownEpoch = setup.replicas().epoch();
        if (setup.replicas().epoch() != setup.ring().epoch()) {
            Probe.READ_EPOCH_STALE.reach();
            // The response may come from a former replica, whose rows must be neither returned nor repaired from.
            return end(new NotCoordinated(new Rejection.ObsoleteRing()));
        }
        if (answered.answer() instanceof Refused rejection) {
            return onRefused(answered.replica(), rejection, before, progress);
        }
        long bytes = answered.answer().wireBytes();
        if (bytes > MemoryBudget.REQUEST_BYTES) {
            if (responses().isFull()) {
                return end(new NotCoordinated(new Rejection.Overloaded("Too many large read responses in progress on "
                        + setup.replicas().self())));
            }
            heldBytes += bytes;
            responses().add(bytes);
        }
        return next(before.with(answered.replica(), answered.answer()), progress);
    }

    private MemoryBudget responses() {
        return setup.replicas().node().budgets().responses();
    }

    private void releaseResponses() {
        responses().release(heldBytes);
        heldBytes = 0;
    }

    private Behavior<Replicas.Event> next(ReadRound round, Progress progress) {
        var responders = round.responders();
        var plan = progress.plan();
        if (!plan.requirement().isMetBy(responders)) {
            return waiting(round, progress);
        }
        boolean isAnyLate = responders.size() < plan.contacts().size();
        return resolve(round, isAnyLate ? progress.with(plan.preferring(responders)) : progress);
    }

    private Behavior<Replicas.Event> onRefused(NodeId replica, Refused rejection, ReadRound round, Progress progress) {
        Probe.READ_REJECTED.reach();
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
        long nowSeconds = round.nowSeconds().orElseGet(() -> clock.instant().getEpochSecond());
        var retry = round.shortReadRetry(nowSeconds);
        if (retry.isPresent()) {
            Probe.SHORT_READ.reachIf(round instanceof PartitionRound);
            return ask(retry.get(), progress);
        }
        var merged = round.merge(nowSeconds, progress.plan().contacts());
        requireLevel(round, merged.outcome());
        repairsDue = merged.repairs().values().stream().mapToInt(List::size).sum();
        var repairs = new TreeMap<>(merged.repairs());
        contributors = round.responders();
        if (!repairs.isEmpty() || !setup.plan().pending().isMetBy(contributors)) {
            repairs.putAll(repairsOfPendingRings(round, nowSeconds));
        }
        if (repairs.isEmpty()) {
            return end(merged.outcome());
        }
        var unavailable = setup.plan().pending().unavailable(setup.plan().level(), livePending());
        if (unavailable.isPresent()) {
            return end(unavailable.get());
        }
        Probe.READ_REPAIR_SENT.reach();
        phase++;
        var pendingRepairs = new TreeMap<NodeId, Integer>();
        repairs.forEach((replica, missing) -> {
            if (isUp(replica)) {
                missing.forEach(mutation ->
                        setup.replicas().sendRequest(context, replica, new Mutate(nextId(replica, false), mutation)));
            }
            pendingRepairs.put(replica, missing.size());
        });
        startTimer(speculationDelay(progress)
                .filter(delay -> delay.compareTo(setup.timeout()) < 0)
                .map(any -> setup.timeout().dividedBy(REPAIR_DELAY_DIVISOR)));
        return repairing(pendingRepairs, merged.outcome(), progress);
    }

    /** Returns the whole result for each replica of a pending ring that has not responded; nothing if the result is empty. */
    private SortedMap<NodeId, List<Mutation>> repairsOfPendingRings(ReadRound round, long nowSeconds) {
        var repairs = new TreeMap<NodeId, List<Mutation>>();
        for (var replica : setup.plan().pending().nodes()) {
            var result = contributors.contains(replica)
                    ? null
                    : round.withEmpty(replica)
                            .merge(nowSeconds, List.of())
                            .repairs()
                            .get(replica);
            if (result != null) {
                Probe.PENDING_REPLICA_REPAIRED.reach();
                repairs.put(replica, result);
            }
        }
        return repairs;
    }

    private boolean isUp(NodeId replica) {
        return isLocal(replica) || setup.ring().up().contains(replica);
    }

    private List<NodeId> livePending() {
        return setup.plan().pending().nodes().stream().filter(this::isUp).toList();
    }

    /** Returns whether enough replicas of each pending ring have the result, if the given ones do not. */
    private boolean isOnPendingRingsWithout(Set<NodeId> lacking) {
        var holders = new ArrayList<>(livePending());
        holders.removeAll(lacking);
        return setup.plan().pending().isMetBy(holders);
    }

    /** A subrange is planned for its right bound, so its first key is the most likely to have other replicas. */
    private void requireLevel(ReadRound round, ReadOutcome outcome) {
        var result = outcome instanceof ReadOutcome.Found found
                ? List.of(found.partition())
                : ((ReadOutcome.Page) outcome).partitions();
        if (!result.isEmpty()) {
            new ExpectedReplicas(setup.ring(), round.table().id(), result.get(0).key())
                    .require(Assertion.READ_MEETS_ITS_LEVEL, setup.level(), true, knownEpoch, round.responders());
        }
    }

    /**
     * Waits for the stale replicas to acknowledge their repairs. If a replica rejects a repair or is late, restarts the
     * read with another replica.
     *
     * @param pendingRepairs the number of unacknowledged repairs for each replica
     */
    private Behavior<Replicas.Event> repairing(
            SortedMap<NodeId, Integer> pendingRepairs, ReadOutcome outcome, Progress progress) {
        if (Collections.disjoint(pendingRepairs.keySet(), contributors)
                && isOnPendingRingsWithout(pendingRepairs.keySet())) {
            return end(outcome);
        }
        return timed(
                        () -> onRepairsLate(pendingRepairs.keySet(), progress),
                        () -> timedOut(upToDate(pendingRepairs, progress)))
                .onMessage(Answered.class, answered -> onRepaired(answered, pendingRepairs, outcome, progress))
                .build();
    }

    private Behavior<Replicas.Event> onRepairsLate(Set<NodeId> late, Progress progress) {
        var others = new ArrayList<>(progress.plan().alive());
        others.removeAll(late);
        awaited.stream().filter(Awaited::isRead).forEach(silent -> others.remove(silent.replica()));
        if (Collections.disjoint(late, contributors)
                || !progress.plan().requirement().isMetBy(others)) {
            startTimer(Optional.of(setup.timeout().dividedBy(REPAIR_DELAY_DIVISOR)));
            return Behaviors.same(); // a replica that has not even responded to the read is no better
        }
        Probe.READ_REPAIR_LATE.reach();
        onSpeculation("speculating read retry, because the read repair of " + late + " is late");
        speculationDelayMin = setup.timeout().dividedBy(RESTART_DELAY_DIVISOR);
        return ask(setup.firstRound(), progress.with(progress.plan().preferring(others)));
    }

    private Behavior<Replicas.Event> onRepaired(
            Answered answered, SortedMap<NodeId, Integer> pendingRepairs, ReadOutcome outcome, Progress progress) {
        if (!accept(answered)) {
            return Behaviors.same();
        }
        if (setup.replicas().epoch() != setup.ring().epoch()) {
            // The replica may have streamed its range before it applied the repair.
            return end(new NotCoordinated(new Rejection.ObsoleteRing()));
        }
        if (answered.answer() instanceof Refused rejection && !contributors.contains(answered.replica())) {
            var refused = new TreeMap<>(progress.refused());
            refused.put(answered.replica(), rejection.reason());
            return isOnPendingRingsWithout(refused.keySet())
                    ? repairing(pendingRepairs, outcome, new Progress(progress.plan(), refused))
                    : failed(answered.replica(), rejection, upToDate(pendingRepairs, progress), progress);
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
        setup.client()
                .tell(new ReadTimedOut(setup.plan().level(), requirement.received(answered), requirement.required()));
        return stop(clock.nanos() - started);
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
        boolean isFailure = outcome.result() != RequestListener.Result.OK;
        Assertion.READ_WAITS_FOR_REPAIRS.require(isFailure || repairsDue == 0, "%s repairs are due", repairsDue);
        setup.client().tell(outcome);
        releaseResponses();
        awaited.removeIf(message -> !message.isRead());
        if (!awaited.isEmpty()) {
            startTimer(Optional.empty());
        }
        return timingLateReplicas(clock.nanos() - started);
    }

    /** Waits for the replicas that have not responded in time for the outcome. */
    private Behavior<Replicas.Event> timingLateReplicas(long latency) {
        if (awaited.isEmpty()) {
            return stop(latency);
        }
        return timed(Behaviors::same, () -> stop(latency))
                .onMessage(Answered.class, answered -> {
                    accept(answered);
                    return timingLateReplicas(latency);
                })
                .build();
    }

    private Behavior<Replicas.Event> stop(long latency) {
        releaseResponses();
        awaited.forEach(message -> time(message, false));
        setup.ended()
                .tell(new Coordinator.ReadEnded(
                        setup.id(), setup.speculation().map(Speculation::table), latency, List.copyOf(timings)));
        return Behaviors.stopped();
    }
}
