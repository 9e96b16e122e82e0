package io.ringsim.node;

import akka.actor.typed.ActorRef;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.Repair;
import io.ringsim.operation.Request;
import io.ringsim.operation.service.Repairs;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts a node's operations, and interrupts a repair that occupies the {@link OperationSlot} if necessary. A repair is
 * interrupted when it is cancelled, or when it {@linkplain Node.RunRepair yields} to another operation. A repair that has
 * yielded starts again once the slot is free. Runs on the node's actor.
 */
final class RepairInterruptions {
    private final OperationSlot slot;
    private final ActorRef<Repairs.Command> repairs;
    private final Consumer<Node.Operate> beginOperation;

    /** The repairs that have yielded, the latest first. */
    private final Deque<Node.RunRepair> suspendedRepairs = new ArrayDeque<>();

    /** The actions that wait for the end of the interrupted repair. */
    private final List<Runnable> waitingActions = new ArrayList<>();

    /** The repair in the slot, if it is one that yields. */
    private Node.@Nullable RunRepair yieldingRepair;

    /** Whether the interrupted repair was cancelled, so that it must not start again. */
    private boolean isCancelled;

    /** Creates an instance that starts or refuses each operation by calling {@code beginOperation}. */
    RepairInterruptions(OperationSlot slot, ActorRef<Repairs.Command> repairs, Consumer<Node.Operate> beginOperation) {
        this.slot = slot;
        this.repairs = repairs;
        this.beginOperation = beginOperation;
    }

    void operate(Node.Operate command) {
        if (yieldsTo(command.request())) {
            interrupt("the repair yields to " + command.request().nodetoolName(), () -> operate(command));
        } else {
            beginOperation.accept(command);
        }
    }

    void run(Node.RunRepair repair) {
        if (yieldsTo(repair.operate().request())) {
            interrupt("the repair yields to another one", () -> run(repair));
            return;
        }
        boolean wasFree = slot.runningRequest().isEmpty();
        beginOperation.accept(repair.operate());
        if (wasFree && slot.runningRequest().isPresent()) {
            yieldingRepair = repair;
        }
    }

    private boolean yieldsTo(Request request) {
        return yieldingRepair != null
                && !request.kind().has(OperationKind.Effect.CONCURRENT)
                && (yieldingRepair.isScheduled() || request instanceof Cleanup);
    }

    /** Cancels the running and the suspended repairs that the command selects. */
    void cancel(Node.CancelRepair command) {
        var completed = new Operation.Completed(List.of());
        var droppedRepairs = suspendedRepairs.stream()
                .filter(repair -> repair.isScheduled() || !command.isScheduledOnly())
                .toList();
        boolean selectsRunningRepair =
                !command.isScheduledOnly() || (yieldingRepair != null && yieldingRepair.isScheduled());
        if (selectsRunningRepair
                && slot.runningRequest().filter(Repair.class::isInstance).isPresent()) {
            isCancelled = true;
            interrupt(
                    Node.CancelRepair.OUTCOME.reason(), () -> command.replyTo().tell(completed));
        } else {
            command.replyTo()
                    .tell(
                            droppedRepairs.isEmpty()
                                    ? new Operation.Refused("the node coordinates no repair")
                                    : completed);
        }
        droppedRepairs.forEach(repair -> repair.operate().replyTo().tell(Node.CancelRepair.OUTCOME));
        suspendedRepairs.removeAll(droppedRepairs);
    }

    private void interrupt(String reason, Runnable next) {
        if (waitingActions.isEmpty()) {
            // The abort must come first, because a cancelled repair forgets the requests that have to be aborted.
            repairs.tell(Repairs.Abort.INSTANCE);
            slot.tell(new Operation.Cancel(reason));
        }
        waitingActions.add(next);
    }

    /** Frees the slot after any operation, and passes it to a waiting operation, or else to a suspended repair. */
    void end(Operation.Outcome outcome) {
        boolean isInterrupted = !waitingActions.isEmpty() && outcome instanceof Operation.Failed;
        boolean hasYielded = isInterrupted && !isCancelled;
        if (hasYielded && yieldingRepair != null) {
            suspendedRepairs.push(yieldingRepair);
            slot.suspend();
        } else {
            slot.end(isInterrupted ? Node.CancelRepair.OUTCOME : outcome);
        }
        yieldingRepair = null;
        isCancelled = false;
        var actions = List.copyOf(waitingActions);
        waitingActions.clear();
        actions.forEach(Runnable::run);
        while (slot.runningRequest().isEmpty() && !suspendedRepairs.isEmpty()) {
            run(suspendedRepairs.pop());
        }
    }
}
