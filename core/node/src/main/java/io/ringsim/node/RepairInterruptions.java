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

/** Takes the {@link OperationSlot} from a repair that is cancelled, or that {@linkplain Node.RunRepair yields}. */
final class RepairInterruptions {
    private final OperationSlot slot;
    private final ActorRef<Repairs.Command> repairs;
    private final Consumer<Node.Operate> begin;

    /** The repairs that have yielded, the latest first. */
    private final Deque<Node.RunRepair> suspended = new ArrayDeque<>();

    /** The actions that wait for the end of the interrupted repair. */
    private final List<Runnable> waiting = new ArrayList<>();

    private Node.@Nullable RunRepair running;
    private boolean isCancelled;

    /** Creates the state of a node, with the function that starts or refuses an operation. */
    RepairInterruptions(OperationSlot slot, ActorRef<Repairs.Command> repairs, Consumer<Node.Operate> begin) {
        this.slot = slot;
        this.repairs = repairs;
        this.begin = begin;
    }

    void operate(Node.Operate command) {
        if (yieldsTo(command.request())) {
            interrupt("the repair yields to " + command.request().nodetoolName(), () -> operate(command));
        } else {
            begin.accept(command);
        }
    }

    void run(Node.RunRepair repair) {
        if (yieldsTo(repair.operate().request())) {
            interrupt("the repair yields to another one", () -> run(repair));
            return;
        }
        boolean wasFree = slot.running().isEmpty();
        begin.accept(repair.operate());
        if (wasFree && slot.running().isPresent()) {
            running = repair;
        }
    }

    private boolean yieldsTo(Request request) {
        return running != null
                && !request.kind().has(OperationKind.Effect.CONCURRENT)
                && (running.isScheduled() || request instanceof Cleanup);
    }

    void cancel(Node.CancelRepair command) {
        var completed = new Operation.Completed(List.of());
        var dropped = suspended.stream()
                .filter(repair -> repair.isScheduled() || !command.isScheduledOnly())
                .toList();
        boolean isSelected = !command.isScheduledOnly() || (running != null && running.isScheduled());
        if (isSelected && slot.running().filter(Repair.class::isInstance).isPresent()) {
            isCancelled = true;
            interrupt(
                    Node.CancelRepair.OUTCOME.reason(), () -> command.replyTo().tell(completed));
        } else {
            command.replyTo()
                    .tell(dropped.isEmpty() ? new Operation.Refused("the node coordinates no repair") : completed);
        }
        dropped.forEach(repair -> repair.operate().replyTo().tell(Node.CancelRepair.OUTCOME));
        suspended.removeAll(dropped);
    }

    private void interrupt(String reason, Runnable next) {
        if (waiting.isEmpty()) {
            repairs.tell(Repairs.Abort.INSTANCE); // First, because the cancelled repair forgets its requests.
            slot.tell(new Operation.Cancel(reason));
        }
        waiting.add(next);
    }

    /** Frees the slot after any operation, and passes it to a waiting operation, or else to a suspended repair. */
    void end(Operation.Outcome outcome) {
        boolean isInterrupted = !waiting.isEmpty() && outcome instanceof Operation.Failed;
        if (isInterrupted && !isCancelled && running != null) {
            suspended.push(running);
            slot.suspend();
        } else {
            slot.end(isInterrupted ? Node.CancelRepair.OUTCOME : outcome);
        }
        running = null;
        isCancelled = false;
        var actions = List.copyOf(waiting);
        waiting.clear();
        actions.forEach(Runnable::run);
        while (slot.running().isEmpty() && !suspended.isEmpty()) {
            run(suspended.pop());
        }
    }
}
