package io.ringsim.operation.step;

import akka.actor.typed.Behavior;
import io.ringsim.metadata.ReplicationChange;
import io.ringsim.operation.Failures;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.step.Steps.Next;
import io.ringsim.operation.step.Steps.OnFailure;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The step that waits for changes of replication to end. It has no timeout while their streams run, which have their own.
 *
 * @param isAwaited selects the changes
 */
public record ReplicationWait(OperationContext operation, Steps steps, Predicate<ReplicationChange> isAwaited) {
    /** How long a change may need to get past an obstacle, such as the restart of a replica. */
    public static final Duration GRACE_PERIOD = Duration.ofMinutes(2);

    /** The causes that get no grace period, because their remedy is another operation, perhaps of this node. */
    private static final Set<Cause> LASTING_CAUSES = EnumSet.of(Cause.CORRUPT_REPLICA, Cause.DISK_FULL);

    /**
     * Continues with {@code next} once the changes have ended.
     *
     * @param onBlocked the next step if a change is blocked later than {@code gracePeriod} after its first obstacle
     */
    public Behavior<Command> begin(RingKnowledge knowledge, Duration gracePeriod, Next next, OnFailure onBlocked) {
        if (pending(knowledge).isEmpty()) {
            return next.apply(knowledge);
        }
        steps.report("Waiting while " + pending(knowledge).getFirst());
        Next giveUp = later -> untilBlocked(later, next, onBlocked);
        return untilBlocked(
                knowledge,
                next,
                (later, why) -> LASTING_CAUSES.contains(why.cause())
                        ? onBlocked.apply(later, why)
                        : steps.await(latest -> pending(latest).isEmpty(), gracePeriod, later, next, giveUp));
    }

    private Behavior<Command> untilBlocked(RingKnowledge knowledge, Next next, OnFailure onBlocked) {
        return steps.awaitIndefinitely(
                latest -> pending(latest).isEmpty() || findObstacle(latest).isPresent(),
                knowledge,
                later -> findObstacle(later)
                        .map(why -> onBlocked.apply(later, why))
                        .orElseGet(() -> next.apply(later)));
    }

    private List<ReplicationChange> pending(RingKnowledge knowledge) {
        return knowledge.replicationChanges().stream().filter(isAwaited).toList();
    }

    /** Returns the obstacle that the log has recorded, or the reason why this node would not hear of one. */
    private Optional<Failure> findObstacle(RingKnowledge knowledge) {
        for (var change : pending(knowledge)) {
            var failure = change.obstacle().map(Failures::ofObstacle).or(() -> findSilence(knowledge, change.driver()));
            if (failure.isPresent()) {
                var blocked = change.withObstacle(failure.map(Failures::toObstacle));
                return Optional.of(failure.get().withReason(blocked + ". The change continues by itself afterwards"));
            }
        }
        return Optional.empty();
    }

    private Optional<Failure> findSilence(RingKnowledge knowledge, NodeId driver) {
        Predicate<NodeId> isDown = node -> knowledge.view().knows(node)
                && !knowledge.alive(operation.node()).test(node);
        var entry = operation.record().metadata().committed().orElseThrow();
        var down = entry.hasMajority(isDown.negate())
                ? Optional.of(driver).filter(isDown).stream().toList()
                : entry.voterNames().stream().filter(isDown).toList();
        return down.isEmpty()
                ? Optional.empty()
                : Optional.of(new Failure(Cause.NODE_DOWN, down, down + " must record its steps. Start them"));
    }
}
