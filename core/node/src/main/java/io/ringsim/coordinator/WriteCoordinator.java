package io.ringsim.coordinator;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.WriteOutcome;
import io.ringsim.client.WriteOutcome.WriteFailed;
import io.ringsim.client.WriteOutcome.WriteTimedOut;
import io.ringsim.client.WriteOutcome.Written;
import io.ringsim.client.WriteType;
import io.ringsim.coordinator.Replicas.Answered;
import io.ringsim.coordinator.Replicas.TimedOut;
import io.ringsim.coordinator.StorageMessage.Mutate;
import io.ringsim.coordinator.StorageMessage.Mutated;
import io.ringsim.coordinator.StorageMessage.Refused;
import io.ringsim.data.Rejection;
import io.ringsim.network.MemoryBudget;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Coordinates one write. Sends the request to all live natural and
 * pending replicas, and replies to the client once the consistency level is met. Stores a hint for each replica that
 * times out, and for each that rejects a successful write.
 *
 * <p>If the topology changes meanwhile, the write goes to the new replicas too, and must meet its level among them.
 *
 * <p>A traced write is applied locally before it is sent to the other replicas, so that its trace events appear in that
 * order.
 */
final class WriteCoordinator {
    /**
     * The parameters of one write.
     *
     * @param plan the replica plan; must not be {@linkplain WritePlan#unavailable unavailable}
     * @param level the level to assert
     * @param client receives the outcome
     * @param storeHint stores a hint for a replica that does not respond
     * @param ended notified after the client
     */
    record Setup(
            long id,
            Mutate request,
            WriteType type,
            WritePlan plan,
            Replanner<WritePlan> replanner,
            ExpectedReplicas.Level level,
            Replicas replicas,
            Duration timeout,
            WaitingClient<WriteOutcome> client,
            Optional<HintSink> storeHint,
            ActorRef<? super Coordinator.Ended> ended) {}

    /** Stores the hints of one write, and remembers their replicas. */
    record HintSink(Consumer<NodeId> store, Set<NodeId> hinted) implements Consumer<NodeId> {
        @Override
        public void accept(NodeId replica) {
            store.accept(replica);
            hinted.add(replica);
        }
    }

    private final ActorContext<Replicas.Event> context;
    private final Setup setup;
    private WritePlan plan;
    private Mutate request;
    private boolean isWritten;

    /** The bytes that this write counts for while it waits for replicas after the reply. */
    private long lateBytes;
    /** The remote replicas of a traced write, which are contacted after the local replica responds. */
    private List<NodeId> deferred = List.of();

    private final SortedSet<NodeId> acknowledged = new TreeSet<>();
    private final SortedMap<NodeId, Rejection> refused = new TreeMap<>();

    /** All responses, and the node's epoch at the last one. Only assertions use them. */
    private final List<Answered> responses = new ArrayList<>();

    private long knownEpoch;

    private WriteCoordinator(ActorContext<Replicas.Event> context, Setup setup) {
        this.context = context;
        this.setup = setup;
        this.plan = setup.plan();
        this.request = setup.request();
    }

    static Behavior<Replicas.Event> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(TimedOut.INSTANCE, setup.timeout());
            var write = new WriteCoordinator(context, setup);
            return AssertionGuard.around(Replicas.Event.class, write.begin(), write::onAssertionFailed);
        }));
    }

    private Behavior<Replicas.Event> begin() {
        var alive = plan.alive();
        var self = setup.replicas().self();
        if (setup.replicas().trace().isPresent() && alive.contains(self)) {
            deferred = alive.stream().filter(replica -> !replica.equals(self)).toList();
            sendTo(self);
        } else {
            alive.forEach(this::sendTo);
        }
        return next();
    }

    private void sendTo(NodeId replica) {
        setup.replicas().sendRequest(context, replica, request);
    }

    /**
     * Returns whether a response counts. If the ring has changed, the write is sent again under a new id instead: a replica
     * that has acknowledged it may have lost and regained the range since, and set it aside.
     */
    private boolean counts(Answered answered) {
        responses.add(answered);
        knownEpoch = setup.replicas().epoch();
        setup.replanner().changedPlan().ifPresent(next -> {
            setup.storeHint()
                    .ifPresent(next.down().stream()
                            .filter(node -> !plan.down().contains(node))
                            .toList()::forEach);
            Probe.WRITE_REPLANNED.reach();
            plan = next;
            request = new Mutate(setup.id() + (request.id() + 1) % ClientRequests.IDS_PER_REQUEST, request.mutation());
            acknowledged.clear();
            refused.clear();
            deferred = List.of();
            plan.alive().forEach(this::sendTo);
        });
        return answered.answer().id() == request.id();
    }

    private Behavior<Replicas.Event> next() {
        var requirement = plan.requirement();
        if (requirement.isMetBy(acknowledged)) {
            expected().require(Assertion.WRITE_MEETS_ITS_LEVEL, setup.level(), false, knownEpoch, confirmed());
            return end(new Written(List.copyOf(acknowledged)));
        }
        var remaining = new ArrayList<>(plan.alive());
        remaining.removeAll(refused.keySet());
        // Replicas that are behind must not complete a write to an incarnation that another replica has deleted.
        return (requirement.isMetBy(remaining) || refused.isEmpty())
                        && refused.values().stream().noneMatch(Rejection.ObsoleteTable.class::isInstance)
                ? waiting()
                : end(new WriteFailed(plan.level(), received(), requirement.required(), type(), refused));
    }

    private ExpectedReplicas expected() {
        return ExpectedReplicas.of(setup.replanner().planned(), request.mutation());
    }

    /** Returns the replicas that have acknowledged the request of the current plan. */
    private List<NodeId> confirmed() {
        var acknowledgement = new Mutated(request.id());
        return responses.stream()
                .filter(response -> acknowledgement.equals(response.answer()))
                .map(Answered::replica)
                .toList();
    }

    private Behavior<Replicas.Event> onAssertionFailed(String reason) {
        refused.put(setup.replicas().self(), new Rejection.Other(reason));
        return end(new WriteFailed(plan.level(), received(), plan.requirement().required(), type(), refused));
    }

    /** Runs after the reply, so a failure is only reported. */
    private void checkHints(HintSink hints) {
        var missed = expected().all();
        missed.removeAll(confirmed());
        missed.removeAll(hints.hinted());
        boolean mayReject =
                !isWritten || !setup.replicas().node().settings().hints().coversRejections();
        missed.removeIf(replica -> mayReject && refused.containsKey(replica));
        Assertion.REPLICA_HAS_WRITE_OR_HINT.check(
                missed.isEmpty(),
                "%s missed a write of %s",
                missed,
                request.mutation().key());
    }

    private Behavior<Replicas.Event> waiting() {
        return Behaviors.receive(Replicas.Event.class)
                .onMessage(Answered.class, this::onAnswered)
                .onMessageEquals(TimedOut.INSTANCE, this::onTimedOut)
                .build();
    }

    private Behavior<Replicas.Event> onAnswered(Answered answered) {
        if (!counts(answered)) {
            return Behaviors.same();
        }
        deferred.forEach(this::sendTo);
        deferred = List.of();
        if (answered.answer() instanceof Mutated) {
            acknowledged.add(answered.replica());
        } else if (answered.answer() instanceof Refused rejection) {
            refused.put(answered.replica(), rejection.reason());
        } else {
            throw new IllegalStateException(
                    answered.replica() + " sent an unexpected response to a write: " + answered.answer());
        }
        return next();
    }

    /** At ANY, the hints satisfy the level, as in Cassandra's {@code StorageProxy.mutate}. */
    private Behavior<Replicas.Event> onTimedOut() {
        isWritten = plan.level() == ConsistencyLevel.ANY && setup.storeHint().isPresent();
        var timeout =
                new WriteTimedOut(plan.level(), received(), plan.requirement().required(), type());
        setup.client().tell(isWritten ? new Written(List.copyOf(acknowledged)) : timeout);
        return hint();
    }

    private int received() {
        return plan.requirement().received(acknowledged);
    }

    private WriteType type() {
        return setup.type();
    }

    private Behavior<Replicas.Event> end(WriteOutcome outcome) {
        setup.client().tell(outcome);
        isWritten = outcome instanceof Written;
        if (lateWrites().isFull()) {
            return hint();
        }
        lateBytes = MemoryBudget.REQUEST_BYTES + request.wireBytes();
        lateWrites().add(lateBytes);
        return awaitingRemainingReplicas();
    }

    private MemoryBudget lateWrites() {
        return setup.replicas().node().budgets().lateWrites();
    }

    /** Waits for the remaining replicas after the client has its reply, and stores hints for those that time out. */
    private Behavior<Replicas.Event> awaitingRemainingReplicas() {
        if (setup.storeHint().isEmpty() || unresponsive().isEmpty()) {
            return hint();
        }
        return Behaviors.receive(Replicas.Event.class)
                .onMessage(Answered.class, answered -> {
                    if (!counts(answered) || Incarnations.isObsolete(answered.answer())) {
                        return Behaviors.same(); // a hint delivers the updates to the mutation's other tables
                    }
                    if (answered.answer() instanceof Refused rejection) {
                        refused.put(answered.replica(), rejection.reason());
                    } else {
                        acknowledged.add(answered.replica());
                    }
                    return awaitingRemainingReplicas();
                })
                .onMessageEquals(TimedOut.INSTANCE, this::hint)
                .build();
    }

    private List<NodeId> unresponsive() {
        return plan.alive().stream()
                .filter(replica -> !acknowledged.contains(replica) && !refused.containsKey(replica))
                .toList();
    }

    private Behavior<Replicas.Event> hint() {
        setup.storeHint().ifPresent(unresponsive()::forEach);
        if (isWritten && setup.replicas().node().settings().hints().coversRejections()) {
            setup.storeHint().ifPresent(refused.keySet()::forEach);
        }
        return finish();
    }

    private Behavior<Replicas.Event> finish() {
        setup.storeHint().ifPresent(this::checkHints);
        lateWrites().release(lateBytes);
        setup.ended().tell(new Coordinator.Ended(setup.id()));
        return Behaviors.stopped();
    }
}
