package io.ringsim.operation.maintenance;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Cancel;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.Operation.RingChanged;
import io.ringsim.operation.Operation.StoreReplied;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.topology.TopologyOperations;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.spi.Maintenance;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * The steps of a {@link Cleanup}. Cleanup deletes data based on the local view of the ring, so profile
 * {@code ringsim} confirms that this view is current. See {@link TopologyOperations#confirmView}.
 * Cleanup stops if the node's ranges change.
 */
public record CleanupSteps(OperationContext operation, Steps steps, TopologyOperations topology, Cleanup request) {
    public Behavior<Command> begin(RingKnowledge knowledge) {
        if (!operation.settings().rules().has(Improvement.CLEANUP_CONFIRMS_VIEW)) {
            return clean(knowledge);
        }
        return unsafeReason(knowledge)
                .map(reason -> steps.refuse(Operation.Cause.CONCURRENT_CHANGE, reason))
                .orElseGet(() -> topology.confirmView(knowledge, this::clean));
    }

    private Behavior<Command> clean(RingKnowledge knowledge) {
        var refusal = unsafeReason(knowledge);
        if (refusal.isPresent()) {
            return steps.refuse(Operation.Cause.CONCURRENT_CHANGE, refusal.get());
        }
        boolean gainsNothing = knowledge.keyspaces().stream()
                .allMatch(keyspace -> knowledge
                        .view()
                        .futureRangesOf(operation.node(), keyspace)
                        .isEmpty());
        if (operation.settings().rules().checksPendingRangesForCleanup()
                && !Assertion.CLEANUP_KEEPS_GAINED_RANGES.check(
                        gainsNothing, "%s would delete streamed rows", operation.node())) {
            return steps.fail("the node is about to gain ranges. Run cleanup again afterwards.");
        }
        var ownedRanges = ownedRanges(knowledge);
        return Behaviors.setup(context -> {
            var replyTo = context.messageAdapter(Maintenance.Result.class, StoreReplied::new);
            operation.actors().store().tell(new Maintenance.Cleanup(ownedRanges, replyTo));
            return cleaning(ownedRanges);
        });
    }

    /** Waits for the store to finish the cleanup, and aborts if the node's ranges change. */
    private Behavior<Command> cleaning(List<KeyspaceRanges> ownedRanges) {
        return Behaviors.receive(Command.class)
                .onMessage(StoreReplied.class, reply -> onCleanupEnded(reply.outcome()))
                .onMessage(
                        RingChanged.class,
                        change -> mustStop(change.knowledge(), ownedRanges),
                        change -> stop(
                                "The ranges of " + operation.node() + " are changing. Run cleanup again afterwards."))
                .onMessage(Cancel.class, cancel -> stop(cancel.reason()))
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    private Behavior<Command> onCleanupEnded(Maintenance.Result result) {
        return result instanceof Maintenance.Done done
                ? steps.complete(new Completed(List.of()), "cleanup freed " + done.bytes() + " bytes")
                : steps.fail((Maintenance.Failed) result);
    }

    private boolean mustStop(RingKnowledge knowledge, List<KeyspaceRanges> rangesAtStart) {
        return unsafeReason(knowledge).isPresent() || !new HashSet<>(ownedRanges(knowledge)).containsAll(rangesAtStart);
    }

    private Behavior<Command> stop(String reason) {
        operation.actors().store().tell(Maintenance.StopCleanup.INSTANCE);
        return steps.fail(reason);
    }

    private Optional<String> unsafeReason(RingKnowledge knowledge) {
        var plan = request.movement(
                knowledge.view(), knowledge.keyspaces(), steps.anyLiveSource(knowledge.alive(operation.node())));
        return plan instanceof Refusal refusal ? Optional.of(refusal.reason()) : Optional.empty();
    }

    private List<KeyspaceRanges> ownedRanges(RingKnowledge knowledge) {
        return KeyspaceRanges.replicatedBy(
                knowledge.keyspaces(), knowledge.view().ring(), operation.node());
    }
}
