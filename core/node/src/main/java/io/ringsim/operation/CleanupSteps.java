package io.ringsim.operation;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.Amounts;
import io.ringsim.operation.Operation.Cancel;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.Operation.RingChanged;
import io.ringsim.operation.Operation.StoreReplied;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.spi.Maintenance;
import java.util.List;
import java.util.Optional;

/**
 * The steps of a {@link Cleanup}. Cleanup deletes data based on the local view of the ring, so it checks more strictly
 * than Cassandra that this view is current. A majority of the metadata log's voters must confirm its topology. If that comes
 * from gossip, a member that appears down may have left since, so cleanup then waits one ring delay for gossip, and
 * is rejected if no peer is up by then. Cleanup stops if the node's ranges change.
 */
final class CleanupSteps {
    private final OperationContext operation;
    private final Steps steps;
    private final Cleanup request;

    private CleanupSteps(OperationContext operation, Steps steps, Cleanup request) {
        this.operation = operation;
        this.steps = steps;
        this.request = request;
    }

    static Behavior<Command> create(OperationContext operation, Cleanup request, RingKnowledge now) {
        return Steps.begin(operation, steps -> new CleanupSteps(operation, steps, request).begin(now));
    }

    private Behavior<Command> begin(RingKnowledge now) {
        if (operation.settings().isTopologyLogged() && unsafeReason(now).isEmpty()) {
            return steps.requireMajority(now, this::clean);
        }
        var down = now.view().ring().nodes().stream()
                .filter(now.alive(operation.node()).negate())
                .toList();
        if (down.isEmpty() || unsafeReason(now).isPresent()) {
            return clean(now);
        }
        var delay = operation.settings().ringDelay();
        steps.report("Sleeping for " + Amounts.duration(delay) + " to check whether " + down + " have left the ring");
        return steps.sleep(delay, now, this::cleanUnlessAlone);
    }

    private Behavior<Command> cleanUnlessAlone(RingKnowledge now) {
        return now.up().isEmpty() && now.view().ring().nodes().size() > 1
                ? steps.refused("No peer of " + operation.node()
                        + " is up, so its view of the ring may be stale. Start a peer first.")
                : clean(now);
    }

    private Behavior<Command> clean(RingKnowledge now) {
        var refusal = unsafeReason(now);
        if (refusal.isPresent()) {
            return steps.refused(refusal.get());
        }
        var owned = owned(now);
        return Behaviors.setup(context -> {
            var replyTo = context.messageAdapter(Maintenance.Result.class, StoreReplied::new);
            operation.store().tell(new Maintenance.Cleanup(owned, replyTo));
            return cleaning(owned);
        });
    }

    /** Waits for the store to finish the cleanup, and aborts if the node's ranges change. */
    private Behavior<Command> cleaning(List<KeyspaceRanges> owned) {
        return Behaviors.receive(Command.class)
                .onMessage(
                        StoreReplied.class,
                        result -> result.outcome() instanceof Maintenance.Done done
                                ? steps.completed(new Completed(List.of()), "cleanup freed " + done.bytes() + " bytes")
                                : steps.failed(((Maintenance.Failed) result.outcome()).reason()))
                .onMessage(
                        RingChanged.class,
                        change -> unsafeReason(change.now()).isPresent()
                                || !owned(change.now()).containsAll(owned),
                        change -> stop(
                                "The ranges of " + operation.node() + " are changing. Run cleanup again afterwards."))
                .onMessage(Cancel.class, cancel -> stop(cancel.reason()))
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    private Behavior<Command> stop(String reason) {
        operation.store().tell(Maintenance.StopCleanup.INSTANCE);
        return steps.failed(reason);
    }

    private Optional<String> unsafeReason(RingKnowledge now) {
        var plan = request.movement(now.view(), now.keyspaces(), steps.sources(false, now.alive(operation.node())));
        return plan instanceof Refusal refusal ? Optional.of(refusal.reason()) : Optional.empty();
    }

    private List<KeyspaceRanges> owned(RingKnowledge now) {
        return KeyspaceRanges.owned(now.keyspaces(), now.view().ring(), operation.node());
    }
}
