package io.ringsim.operation.maintenance;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Cancel;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.operation.Operation.RepairFailure;
import io.ringsim.operation.Operation.RepairResponded;
import io.ringsim.operation.Operation.RepairResponse;
import io.ringsim.operation.Operation.RingChanged;
import io.ringsim.operation.RepairSession;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.service.RepairMessage;
import io.ringsim.operation.service.Repairs;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Maintenance.RepairState;
import io.ringsim.spi.Recovery;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;

/** Sends the requests of one repair in batches, and waits for the responses to each batch. */
public final class RepairRequests {
    /** A request to a replica, which is built from its id. */
    record Call(NodeId replica, LongFunction<RepairMessage.Request> request) {}

    /**
     * The nodes that must stay up for a series of batches.
     *
     * @param generations the generation of each node at the start, to detect a restart
     * @param responses the latest response of each node
     * @param onFailure the next step if a request fails, or a node goes down or restarts
     */
    record Participants(
            SortedMap<NodeId, Integer> generations,
            SortedMap<NodeId, RepairResponse> responses,
            Steps.OnFailure onFailure) {
        static Participants of(Collection<NodeId> nodes, RingKnowledge knowledge, Steps.OnFailure onFailure) {
            var generations = new TreeMap<NodeId, Integer>();
            nodes.forEach(node -> generations.put(node, knowledge.view().generation(node)));
            return new Participants(generations, new TreeMap<>(), onFailure);
        }

        /** Returns the responses to the latest {@link #fetchStates}, which must be the latest batch. */
        SortedMap<NodeId, RepairState> states() {
            var states = new TreeMap<NodeId, RepairState>();
            responses.forEach((replica, response) -> states.put(replica, ((Operation.ReplicaState) response).state()));
            return states;
        }
    }

    private final OperationContext operation;
    private final Steps steps;

    /** The sequence number of the latest batch. Responses with another number are stale. */
    private int sequence;

    public RepairRequests(OperationContext operation, Steps steps) {
        this.operation = operation;
        this.steps = steps;
    }

    /** Sends the requests, and continues with {@code next} once each has its response. */
    Behavior<Command> send(RingKnowledge knowledge, Participants participants, List<Call> calls, Steps.Next next) {
        sequence++;
        for (var call : calls) {
            operation
                    .actors()
                    .repairs()
                    .tell(new Repairs.SendRequest(call.replica(), sequence, call.request(), steps.self()));
        }
        return awaiting(
                knowledge, participants, calls.stream().map(Call::replica).toList(), next);
    }

    /** Runs each step of a recovery on each of the nodes, and continues with {@code next} once all are durable. */
    public Behavior<Command> recover(
            RingKnowledge knowledge,
            List<NodeId> nodes,
            List<? extends Recovery> recovery,
            Steps.Next next,
            Steps.OnFailure onFailure) {
        var calls = nodes.stream()
                .flatMap(node ->
                        recovery.stream().map(step -> new Call(node, id -> new RepairMessage.Recover(id, step))))
                .toList();
        return send(knowledge, Participants.of(nodes, knowledge, onFailure), calls, next);
    }

    /** Asks each replica of a session for its state: see {@link Participants#states}. */
    Behavior<Command> fetchStates(
            RingKnowledge knowledge, RepairSession session, Participants replicas, Steps.Next next) {
        var ranges = new KeyspaceRanges(session.keyspace(), session.ranges());
        var calls = session.replicas().stream()
                .map(replica -> new Call(replica, id -> new RepairMessage.GetState(id, ranges)))
                .toList();
        return send(knowledge, replicas, calls, next);
    }

    /** Waits for one response for each entry of {@code pending}. */
    private Behavior<Command> awaiting(
            RingKnowledge knowledge, Participants participants, List<NodeId> pending, Steps.Next next) {
        if (pending.isEmpty()) {
            return next.apply(knowledge);
        }
        return Behaviors.receive(Command.class)
                .onMessage(RepairResponded.class, reply -> onResponse(reply, knowledge, participants, pending, next))
                .onMessage(RingChanged.class, change -> onRingChanged(change.knowledge(), participants, pending, next))
                .onMessageEquals(Operation.Force.INSTANCE, () -> steps.force(knowledge))
                .onMessage(Cancel.class, cancel -> {
                    operation.actors().repairs().tell(Repairs.Abandon.INSTANCE);
                    return steps.fail(cancel.why());
                })
                .onAnyMessage(any -> Behaviors.same())
                .build();
    }

    private Behavior<Command> onResponse(
            RepairResponded reply,
            RingKnowledge knowledge,
            Participants participants,
            List<NodeId> pending,
            Steps.Next next) {
        if (reply.sequence() != sequence) {
            return Behaviors.same(); // stale response from a batch that has already failed
        }
        if (reply.response() instanceof RepairFailure failure) {
            var reason = reply.replica() + ": " + failure.why().reason();
            return fail(knowledge, participants, failure.why().withReason(reason));
        }
        participants.responses().put(reply.replica(), reply.response());
        var stillPending = new ArrayList<>(pending);
        stillPending.remove(reply.replica());
        return awaiting(knowledge, participants, stillPending, next);
    }

    private Behavior<Command> onRingChanged(
            RingKnowledge knowledge, Participants participants, List<NodeId> pending, Steps.Next next) {
        for (var entry : participants.generations().entrySet()) {
            var node = entry.getKey();
            if (!knowledge.alive(operation.node()).test(node)
                    || knowledge.view().generation(node) != entry.getValue()) {
                return fail(
                        knowledge,
                        participants,
                        Failure.of(Cause.NODE_DOWN, "Endpoint " + node + " died", node, operation.node()));
            }
        }
        return awaiting(knowledge, participants, pending, next);
    }

    private Behavior<Command> fail(RingKnowledge knowledge, Participants participants, Failure failure) {
        operation.actors().repairs().tell(Repairs.Abandon.INSTANCE);
        return participants.onFailure().apply(knowledge, failure);
    }
}
