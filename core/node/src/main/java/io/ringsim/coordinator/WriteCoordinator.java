package io.ringsim.coordinator;

import akka.actor.Cancellable;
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
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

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
     * @param level the consistency level that assertions check the acknowledgements against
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
    private final Cancellable timeout;
    private WritePlan plan;
    private Mutate request;
    /** Whether the client has received a successful reply. */
    private boolean hasReportedSuccess;

    /** The bytes that this write has charged to the budget for writes that still wait for replicas after the reply. */
    private long lateBytes;
    /** The remote replicas of a traced write, which are contacted after the local replica responds. */
    private List<NodeId> deferredReplicas = List.of();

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
        this.timeout = context.scheduleOnce(setup.timeout(), context.getSelf(), TimedOut.INSTANCE);
    }

    static Behavior<Replicas.Event> create(Setup setup) {
        return Behaviors.setup(context -> {
            var write = new WriteCoordinator(context, setup);
            return AssertionGuard.around(write.begin(), write::onAssertionFailed);
        });
    }

    private Behavior<Replicas.Event> begin() {
        var alive = plan.alive();
        var self = setup.replicas().self();
        if (setup.replicas().trace().isPresent() && alive.contains(self)) {
            deferredReplicas =
                    alive.stream().filter(replica -> !replica.equals(self)).toList();
            sendTo(self);
        } else {
            alive.forEach(this::sendTo);
        }
        return replyIfDecided();
    }

    private void sendTo(NodeId replica) {
        setup.replicas().sendRequest(context, replica, request);
    }

    /** Records a response, replans if the ring has changed, and returns whether the response is for the current plan. */
    private boolean acceptResponse(Answered answered) {
        responses.add(answered);
        knownEpoch = setup.replicas().epoch();
        setup.replanner().replanIfChanged().ifPresent(this::restartWith);
        return answered.answer().id() == request.id();
    }

    /**
     * Sends the write again under a new id, to the replicas of a new plan. Earlier acknowledgements no longer count,
     * because a replica may since have lost the range, discarded its data, and become a replica again.
     */
    private void restartWith(WritePlan newPlan) {
        var newlyDown = new ArrayList<>(newPlan.downReplicas());
        newlyDown.removeAll(plan.downReplicas());
        storeHints(newlyDown);
        Probe.WRITE_REPLANNED.reach();

        plan = newPlan;
        request = new Mutate(setup.id() + (request.id() + 1) % ClientRequests.IDS_PER_REQUEST, request.mutation());
        acknowledged.clear();
        refused.clear();
        deferredReplicas = List.of();
        plan.alive().forEach(this::sendTo);
    }

    private Behavior<Replicas.Event> replyIfDecided() {
        var requirement = plan.requirement();
        if (requirement.isMetBy(acknowledged)) {
            expectedReplicas()
                    .require(
                            Assertion.WRITE_MEETS_ITS_LEVEL,
                            setup.level(),
                            ExpectedReplicas.Access.WRITE,
                            knownEpoch,
                            confirmedReplicas());
            return replyToClient(new Written(List.copyOf(acknowledged)));
        }
        return refused.isEmpty() || canStillSucceed()
                ? waiting(this::onAnswered, this::onTimedOut)
                : replyToClient(new WriteFailed(plan.level(), received(), requirement.required(), type(), refused));
    }

    private boolean canStillSucceed() {
        var remaining = new ArrayList<>(plan.alive());
        remaining.removeAll(refused.keySet());
        // If one replica reports that the table was dropped or truncated, the write fails at once. Otherwise replicas
        // with an older schema could acknowledge a write that is about to be deleted.
        boolean isTableObsolete = refused.values().stream().anyMatch(Rejection.ObsoleteTable.class::isInstance);
        return !isTableObsolete && plan.requirement().isMetBy(remaining);
    }

    private ExpectedReplicas expectedReplicas() {
        return ExpectedReplicas.of(setup.replanner().plannedRing(), request.mutation());
    }

    /** Returns the replicas that have acknowledged the request of the current plan. */
    private List<NodeId> confirmedReplicas() {
        var confirmed = new ArrayList<NodeId>(responses.size());
        for (var response : responses) {
            if (response.answer() instanceof Mutated mutated && mutated.id() == request.id()) {
                confirmed.add(response.replica());
            }
        }
        return confirmed;
    }

    private Behavior<Replicas.Event> onAssertionFailed(String reason) {
        refused.put(setup.replicas().self(), new Rejection.Other(reason));
        return replyToClient(
                new WriteFailed(plan.level(), received(), plan.requirement().required(), type(), refused));
    }

    /** Asserts that each replica has the write or a hint. Runs after the reply, so a failure is only reported. */
    private void checkHints(HintSink hints) {
        var missed = expectedReplicas().allReplicas();
        missed.removeAll(confirmedReplicas());
        missed.removeAll(hints.hinted());
        if (!mustHintRejections()) {
            missed.removeIf(replica -> refused.containsKey(replica));
        }
        Assertion.REPLICA_HAS_WRITE_OR_HINT.check(
                missed.isEmpty(),
                "%s missed a write of %s",
                missed,
                request.mutation().key());
    }

    /** Waits for a response or the timeout. The only signal is that of the actor's stop. */
    private Behavior<Replicas.Event> waiting(
            Function<Answered, Behavior<Replicas.Event>> onAnswered, Supplier<Behavior<Replicas.Event>> onTimedOut) {
        return Behaviors.receive(
                (_, event) -> switch (event) {
                    case Answered answered -> onAnswered.apply(answered);
                    case TimedOut _ -> onTimedOut.get();
                    default -> Behaviors.unhandled();
                },
                (_, _) -> {
                    timeout.cancel();
                    return Behaviors.same();
                });
    }

    private Behavior<Replicas.Event> onAnswered(Answered answered) {
        if (!acceptResponse(answered)) {
            return Behaviors.same();
        }
        deferredReplicas.forEach(this::sendTo);
        deferredReplicas = List.of();
        if (answered.answer() instanceof Mutated) {
            acknowledged.add(answered.replica());
        } else if (answered.answer() instanceof Refused rejection) {
            refused.put(answered.replica(), rejection.reason());
        } else {
            throw new IllegalStateException(
                    answered.replica() + " sent an unexpected response to a write: " + answered.answer());
        }
        return replyIfDecided();
    }

    /**
     * Reports a timeout to the client, and stores hints for the replicas that have not responded. At ANY, the hints
     * satisfy the level and the write succeeds, as in Cassandra's {@code StorageProxy.mutate}.
     */
    private Behavior<Replicas.Event> onTimedOut() {
        hasReportedSuccess =
                plan.level() == ConsistencyLevel.ANY && setup.storeHint().isPresent();
        var timeout =
                new WriteTimedOut(plan.level(), received(), plan.requirement().required(), type());
        setup.client().tell(hasReportedSuccess ? new Written(List.copyOf(acknowledged)) : timeout);
        return storeHintsAndStop();
    }

    private int received() {
        return plan.requirement().received(acknowledged);
    }

    private WriteType type() {
        return setup.type();
    }

    /**
     * Replies to the client, and then waits for the remaining replicas. If too many writes are already waiting in this
     * way, stores hints for those replicas at once instead.
     */
    private Behavior<Replicas.Event> replyToClient(WriteOutcome outcome) {
        setup.client().tell(outcome);
        hasReportedSuccess = outcome instanceof Written;
        if (lateWrites().isFull()) {
            return storeHintsAndStop();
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
        if (setup.storeHint().isEmpty() || unresponsiveReplicas().isEmpty()) {
            return storeHintsAndStop();
        }
        return waiting(this::onLateResponse, this::storeHintsAndStop);
    }

    private Behavior<Replicas.Event> onLateResponse(Answered answered) {
        if (!acceptResponse(answered) || Incarnations.isObsolete(answered.answer())) {
            return Behaviors.same(); // a hint delivers the updates to the mutation's other tables
        }
        if (answered.answer() instanceof Refused rejection) {
            refused.put(answered.replica(), rejection.reason());
        } else {
            acknowledged.add(answered.replica());
        }
        return awaitingRemainingReplicas();
    }

    private List<NodeId> unresponsiveReplicas() {
        var unresponsive = new ArrayList<>(plan.alive());
        unresponsive.removeIf(replica -> acknowledged.contains(replica) || refused.containsKey(replica));
        return unresponsive;
    }

    private boolean mustHintRejections() {
        return hasReportedSuccess && setup.replicas().node().settings().hints().coversRejections();
    }

    private void storeHints(Collection<NodeId> replicas) {
        setup.storeHint().ifPresent(replicas::forEach);
    }

    private Behavior<Replicas.Event> storeHintsAndStop() {
        storeHints(unresponsiveReplicas());
        if (mustHintRejections()) {
            storeHints(refused.keySet());
        }
        setup.storeHint().ifPresent(this::checkHints);
        timeout.cancel();
        lateWrites().release(lateBytes);
        setup.ended().tell(new Coordinator.Ended(setup.id()));
        return Behaviors.stopped();
    }
}
