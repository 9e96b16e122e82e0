package io.ringsim.host.topology;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Proximity;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.SourceChoice;
import io.ringsim.spi.NodeRecord;
import io.ringsim.spi.RangeStreamer.SessionResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Decommissions all nodes of a host, one at a time. The request is rejected unless all of them can leave the current
 * ring. If one decommission fails, the earlier nodes have left and the failed node stays LEAVING; repeating the request
 * resumes with that node.
 */
public final class HostLeave {
    /** The replies and notifications that this actor receives. It accepts no requests. */
    public interface Command {}

    private record StateReceived(Node.State state) implements Command {}

    private record Ended(Operation.Outcome outcome) implements Command {}

    private record NodeTerminated(NodeId node) implements Command {}

    private final ActorContext<Command> context;
    private final SortedMap<NodeId, ActorRef<Node.Command>> nodes;
    private final boolean force;
    private final ActorRef<? super Operation.Outcome> replyTo;

    private HostLeave(
            ActorContext<Command> context,
            SortedMap<NodeId, ActorRef<Node.Command>> nodes,
            boolean force,
            ActorRef<? super Operation.Outcome> replyTo) {
        this.context = context;
        this.nodes = nodes;
        this.force = force;
        this.replyTo = replyTo;
    }

    /**
     * Returns the actor, which first asks every node for its state.
     *
     * @param nodes the nodes of the host, all running
     * @param force whether to continue if fewer nodes than a keyspace's replication factor would remain
     */
    public static Behavior<Command> create(
            SortedMap<NodeId, ActorRef<Node.Command>> nodes,
            boolean force,
            ActorRef<? super Operation.Outcome> replyTo) {
        return Behaviors.setup(context -> {
            var leave = new HostLeave(context, nodes, force, replyTo);
            var stateAdapter = context.messageAdapter(Node.State.class, StateReceived::new);
            nodes.forEach((node, actor) -> {
                context.watchWith(actor, new NodeTerminated(node));
                actor.tell(new Node.GetState(stateAdapter));
            });
            return leave.collectingStates(List.of());
        });
    }

    /** Collects the states of the nodes. Then decommissions the first node, or rejects the request. */
    private Behavior<Command> collectingStates(List<Node.State> states) {
        if (states.size() == nodes.size()) {
            var refusal = rejectionReason(states);
            return refusal.isPresent()
                    ? finish(new Operation.Refused(refusal.get()))
                    : decommissionNext(members(states), List.of(), List.of());
        }
        return Behaviors.receive(Command.class)
                .onMessage(StateReceived.class, received -> {
                    var collected = new ArrayList<>(states);
                    collected.add(received.state());
                    return collectingStates(collected);
                })
                .onMessage(
                        NodeTerminated.class,
                        terminated -> finish(new Operation.Refused(terminated.node() + " stopped")))
                .build();
    }

    private static List<NodeId> members(List<Node.State> states) {
        return states.stream()
                .filter(state -> !state.mode().hasLeft())
                .map(Node.State::node)
                .sorted()
                .toList();
    }

    /**
     * Returns why the nodes cannot all leave. Checks each decommission against the ring that the previous ones leave
     * behind.
     */
    private Optional<String> rejectionReason(List<Node.State> states) {
        for (var state : states) {
            if (state.mode() == Mode.STARTING || state.mode() == Mode.JOINING) {
                return Optional.of(state.node() + " is " + state.mode() + ", and can only leave once it is a member");
            }
            if (state.mode() == Mode.DRAINED && state.record().stage() != NodeRecord.Stage.REMOVED) {
                return Optional.of(
                        state.node() + " is drained, but still owns data: restart the host," + " then make it leave");
            }
        }
        var members = members(states);
        if (members.isEmpty()) {
            return Optional.of("all nodes of this host have already left");
        }
        var knowledge = states.stream()
                .filter(state -> !state.mode().hasLeft())
                .findFirst()
                .orElseThrow()
                .knowledge();
        var view = knowledge.view();
        for (var node : members) {
            var movement = decommissionOf(node)
                    .movement(view, knowledge.keyspaces(), SourceChoice.relaxed(Proximity.BY_LOCATION));
            if (movement instanceof Refusal refusal) {
                return Optional.of(refusal.reason());
            }
            view = view.without(node);
        }
        return Optional.empty();
    }

    private Behavior<Command> decommissionNext(
            List<NodeId> waiting, List<NodeId> leftNodes, List<SessionResult> sessions) {
        if (waiting.isEmpty()) {
            return finish(new Operation.Completed(sessions));
        }
        var node = waiting.get(0);
        var actor = nodes.get(node);
        if (actor == null) {
            throw new IllegalStateException(node + " is not one of " + nodes.keySet());
        }
        actor.tell(new Node.Operate(decommissionOf(node), context.messageAdapter(Operation.Outcome.class, Ended::new)));
        return leaving(waiting, leftNodes, sessions);
    }

    private Request decommissionOf(NodeId node) {
        return new Decommission(node, force);
    }

    /** Waits for the decommission of the first waiting node. */
    private Behavior<Command> leaving(List<NodeId> waiting, List<NodeId> leftNodes, List<SessionResult> sessions) {
        return Behaviors.receive(Command.class)
                .onMessage(Ended.class, ended -> onEnded(ended.outcome(), waiting, leftNodes, sessions))
                .onMessage(
                        NodeTerminated.class,
                        terminated -> waiting.contains(terminated.node())
                                ? fail(terminated.node() + " stopped", leftNodes, sessions)
                                : Behaviors.same())
                .build();
    }

    private Behavior<Command> onEnded(
            Operation.Outcome outcome, List<NodeId> waiting, List<NodeId> leftNodes, List<SessionResult> sessions) {
        var node = waiting.get(0);
        var allSessions = new ArrayList<>(sessions);
        allSessions.addAll(outcome.sessions());
        if (!(outcome instanceof Operation.Completed)) {
            return fail(node + ": " + outcome.reason(), leftNodes, allSessions);
        }
        var allLeftNodes = new ArrayList<>(leftNodes);
        allLeftNodes.add(node);
        return decommissionNext(waiting.subList(1, waiting.size()), allLeftNodes, allSessions);
    }

    private Behavior<Command> fail(String reason, List<NodeId> leftNodes, List<SessionResult> sessions) {
        return finish(new Operation.Failed(
                leftNodes.isEmpty() ? reason : "after " + leftNodes + " left, " + reason, sessions));
    }

    private Behavior<Command> finish(Operation.Outcome outcome) {
        replyTo.tell(outcome);
        return Behaviors.stopped();
    }
}
