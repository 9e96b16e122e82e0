package io.ringsim.host;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.host.RingHost.Command;
import io.ringsim.host.RingHost.ForceRemoval;
import io.ringsim.host.RingHost.Leave;
import io.ringsim.host.RingHost.Maintain;
import io.ringsim.host.RingHost.Operate;
import io.ringsim.host.topology.HostLeave;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.Snapshots;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Passes admin operations to the nodes of a host and to their stores. The caller named in each command receives the
 * outcome or a refusal. Runs on the host's actor.
 */
final class NodeOperations {
    record LeaveEnded(Operation.Outcome outcome, ActorRef<? super Operation.Outcome> replyTo) implements Command {}

    private final ActorContext<Command> context;
    private final HostWiring wiring;
    private final HostedNodes nodes;
    private boolean isLeaving;

    NodeOperations(HostComponents host) {
        this.context = host.context();
        this.wiring = host.wiring();
        this.nodes = host.nodes();
    }

    /**
     * Passes an operation to the node that executes it, or refuses the operation.
     *
     * @param isScheduled whether this is a scheduled repair, which yields to the operations of callers
     */
    void run(Operate command, boolean isScheduled) {
        var request = command.request();
        if (nodes.isCancelling(request.node())) {
            command.replyTo().tell(new Operation.Refused("the join of " + request.node() + " is being cancelled"));
            return;
        }
        var executor = nodes.executorOf(request);
        if (executor.isEmpty()) {
            command.replyTo()
                    .tell(new Operation.Refused(
                            request.isRunByAnotherNode()
                                    ? "no other node of this host is a member of the ring"
                                    : nodes.unavailableReason(request.node())));
            return;
        }
        context.spawnAnonymous(operationRelay(
                executor.get(), command.replyTo(), replyTo -> toNodeCommand(request, isScheduled, replyTo)));
    }

    private static Node.Command toNodeCommand(
            Request request, boolean isScheduled, ActorRef<Operation.Outcome> replyTo) {
        var operate = new Node.Operate(request, replyTo);
        return request instanceof Repair ? new Node.RunRepair(operate, isScheduled) : operate;
    }

    void cancelRepair(NodeId node, ActorRef<? super Operation.Outcome> replyTo) {
        var actor = nodes.actor(node);
        if (actor.isEmpty()) {
            replyTo.tell(new Operation.Refused(nodes.unavailableReason(node)));
            return;
        }
        context.spawnAnonymous(operationRelay(
                actor.get(), replyTo, relay -> new Node.CancelRepair(/* isScheduledOnly= */ false, relay)));
    }

    /** Runs an operation on a node. The caller receives an outcome even if the node stops first. */
    private static Behavior<Operation.Outcome> operationRelay(
            ActorRef<Node.Command> node,
            ActorRef<? super Operation.Outcome> replyTo,
            Function<ActorRef<Operation.Outcome>, Node.Command> command) {
        return Behaviors.setup(context -> {
            context.watchWith(node, new Operation.Failed(node.path().name() + " stopped", List.of()));
            node.tell(command.apply(context.getSelf()));
            return Behaviors.receiveMessage(outcome -> {
                replyTo.tell(outcome);
                return Behaviors.stopped();
            });
        });
    }

    void setThrottles(RingHost.SetThrottles command) {
        var node = new NodeId(command.node());
        var actor = nodes.actor(node);
        if (actor.isEmpty()) {
            command.replyTo().tell(new Operation.Refused(nodes.unavailableReason(node)));
            return;
        }
        actor.get().tell(wiring.changeTuning(node, command.throttles()).toReconfigure());
        context.getLog().info("{}: changed {} until the node restarts", node, command.throttles());
        command.replyTo().tell(new Operation.Completed(List.of()));
    }

    void forceRemoval(ForceRemoval command) {
        command.replyTo().tell(nodes.forceRemoval());
    }

    /** Starts to take all nodes of the host out of the ring, or refuses the command. */
    void leave(Leave command) {
        var refusal = leaveRejectionReason();
        if (refusal.isPresent()) {
            command.replyTo().tell(new Operation.Refused(refusal.get()));
            return;
        }
        isLeaving = true;
        var ended =
                context.messageAdapter(Operation.Outcome.class, outcome -> new LeaveEnded(outcome, command.replyTo()));
        var leave = HostLeave.create(nodes.actors(), command.force(), ended);
        context.watch(context.spawnAnonymous(leave));
    }

    private Optional<String> leaveRejectionReason() {
        if (isLeaving) {
            return Optional.of("this host is already leaving");
        }
        return nodes.firstUnavailableReason();
    }

    void onLeaveEnded(LeaveEnded ended) {
        isLeaving = false;
        ended.replyTo().tell(ended.outcome());
    }

    void maintain(Maintain command) {
        LocalStore.Command task = switch (command.task()) {
            case FLUSH -> new Maintenance.Flush(command.replyTo());
            case COMPACT -> new Maintenance.Compact(command.replyTo());
        };
        tellStore(command.node(), task, command.replyTo());
    }

    void listSnapshots(RingHost.ListSnapshots command) {
        tellStore(command.node(), new Snapshots.Find(Optional.empty(), command.replyTo()), command.replyTo());
    }

    /** Sends a command to the store of a node, or replies with a failure if the node is not running. */
    private void tellStore(NodeId node, LocalStore.Command command, ActorRef<? super Maintenance.Failed> replyTo) {
        var store = wiring.storeOf(node);
        if (store.isPresent() && nodes.actor(node).isPresent()) {
            store.get().tell(command);
        } else {
            replyTo.tell(new Maintenance.Failed(nodes.unavailableReason(node)));
        }
    }
}
