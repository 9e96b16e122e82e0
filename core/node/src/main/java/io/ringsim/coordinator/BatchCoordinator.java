package io.ringsim.coordinator;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.WriteOutcome;
import io.ringsim.client.WriteOutcome.WriteTimedOut;
import io.ringsim.client.WriteOutcome.Written;
import io.ringsim.client.WriteType;
import io.ringsim.coordinator.Replicas.Answered;
import io.ringsim.coordinator.Replicas.TimedOut;
import io.ringsim.coordinator.StorageMessage.RemoveBatch;
import io.ringsim.coordinator.StorageMessage.StoreBatch;
import io.ringsim.data.Mutation;
import io.ringsim.data.Rejection;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Coordinates one multi-partition batch. A logged batch is first stored in the batchlog of other nodes, which replay
 * the batch if the coordinator fails. Either all of its mutations are eventually applied, or none.
 * [service/StorageProxy.mutateAtomically]
 *
 * <p>The batchlog nodes are two random live peers in the local datacenter, in other racks where possible. The
 * coordinator waits for both, or for one in profile 2.1. A node that rejects the entry counts as down.
 */
final class BatchCoordinator {
    /**
     * The parameters of one batch.
     *
     * @param batchlogNodes the nodes that store the batchlog entry; empty for an unlogged batch
     * @param batchlogResponses the number of those nodes to wait for
     * @param coordinator the actor that executes the writes and is notified when the batch ends
     */
    record Setup(
            long id,
            List<Mutation> writes,
            List<NodeId> batchlogNodes,
            int batchlogResponses,
            ConsistencyLevel level,
            RingSnapshot ring,
            Replicas replicas,
            Duration timeout,
            WaitingClient<WriteOutcome> client,
            ActorRef<Coordinator.Command> coordinator) {
        private WriteType type() {
            return batchlogNodes.isEmpty() ? WriteType.UNLOGGED_BATCH : WriteType.BATCH;
        }
    }

    private record WriteFinished(WriteOutcome outcome) implements Replicas.Event {}

    private final ActorContext<Replicas.Event> context;
    private final Setup setup;
    private final TreeSet<NodeId> acknowledgedReplicas = new TreeSet<>();
    private final SortedMap<NodeId, Rejection> rejections = new TreeMap<>();
    private final TreeSet<NodeId> storedOn = new TreeSet<>();
    private final List<NodeId> contactedBatchlogNodes;
    private int completedWrites;

    private BatchCoordinator(ActorContext<Replicas.Event> context, Setup setup) {
        this.context = context;
        this.setup = setup;
        this.contactedBatchlogNodes = new ArrayList<>(setup.batchlogNodes());
    }

    static Behavior<Replicas.Event> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(TimedOut.INSTANCE, setup.timeout());
            var batch = new BatchCoordinator(context, setup);
            return setup.batchlogNodes().isEmpty() ? batch.writing() : batch.storingBatchlog();
        }));
    }

    private void sendToBatchlogNodes(StorageMessage message) {
        var self = setup.replicas().self();
        for (var batchlogNode : contactedBatchlogNodes) {
            if (batchlogNode.equals(self)) {
                setup.coordinator().tell(new Coordinator.FromPeer(self, message));
            } else {
                setup.replicas().node().send(batchlogNode, message);
            }
        }
    }

    /**
     * Sends the entry to the batchlog nodes, waits for their responses, and then starts the writes. A node that rejects
     * the entry, for example because its disk is full, counts as down, because Cassandra would have stopped such a
     * node. [StorageProxy#syncWriteToBatchlog]
     */
    private Behavior<Replicas.Event> storingBatchlog() {
        sendToBatchlogNodes(new StoreBatch(setup.id(), setup.writes()));
        return Behaviors.receive(Replicas.Event.class)
                .onMessage(Answered.class, this::onBatchlogResponse)
                .onMessageEquals(
                        TimedOut.INSTANCE,
                        () -> end(new WriteTimedOut(
                                batchlogLevel(), storedOn.size(), setup.batchlogResponses(), WriteType.BATCH_LOG)))
                .build();
    }

    private Behavior<Replicas.Event> onBatchlogResponse(Answered answered) {
        if (answered.answer() instanceof StorageMessage.Refused refused) {
            rejections.put(answered.replica(), refused.reason());
        } else {
            storedOn.add(answered.replica());
        }
        if (rejections.size() == contactedBatchlogNodes.size()) {
            askOtherPeers();
        }
        int usableNodes = contactedBatchlogNodes.size() - rejections.size();
        if (usableNodes == 0) {
            return end(new WriteOutcome.WriteFailed(
                    batchlogLevel(), /* received= */ 0, setup.batchlogResponses(), WriteType.BATCH_LOG, rejections));
        }
        if (storedOn.size() < Math.min(usableNodes, setup.batchlogResponses())) {
            return Behaviors.same();
        }
        Probe.BATCH_LOGGED.reach();
        return writing();
    }

    /** Sends the entry to further live peers of the same datacenter, if there are any. */
    private void askOtherPeers() {
        var view = setup.ring().view();
        var datacenter = view.location(contactedBatchlogNodes.get(0)).datacenter();
        var others = view.ring().nodes().stream()
                .filter(node ->
                        setup.ring().up().contains(node) && !setup.ring().hasHandedOver(node))
                .filter(node -> !contactedBatchlogNodes.contains(node)
                        && view.location(node).datacenter().equals(datacenter))
                .limit(setup.batchlogNodes().size())
                .toList();
        contactedBatchlogNodes.addAll(others);
        others.forEach(node -> setup.replicas().node().send(node, new StoreBatch(setup.id(), setup.writes())));
    }

    private ConsistencyLevel batchlogLevel() {
        return setup.batchlogResponses() == 1 ? ConsistencyLevel.ONE : ConsistencyLevel.TWO;
    }

    /** Starts all writes of the batch and waits for their outcomes. */
    private Behavior<Replicas.Event> writing() {
        var outcomes = context.messageAdapter(WriteOutcome.class, WriteFinished::new);
        for (var mutation : setup.writes()) {
            var write = new Coordinator.Write(mutation, setup.level(), setup.ring(), outcomes);
            setup.coordinator().tell(setup.replicas().traced(new Coordinator.Substep(write)));
        }
        return Behaviors.receive(Replicas.Event.class)
                .onMessage(WriteFinished.class, finished -> onOutcome(finished.outcome()))
                .onMessage(Answered.class, lateResponse -> Behaviors.same())
                .onMessageEquals(
                        TimedOut.INSTANCE,
                        () -> end(new WriteTimedOut(setup.level(), /* received= */ 0, /* required= */ 1, setup.type())))
                .build();
    }

    private Behavior<Replicas.Event> onOutcome(WriteOutcome outcome) {
        if (outcome instanceof WriteTimedOut timedOut) {
            return end(new WriteTimedOut(timedOut.level(), timedOut.received(), timedOut.required(), setup.type()));
        }
        if (!(outcome instanceof Written written)) {
            return end(outcome);
        }
        acknowledgedReplicas.addAll(written.replicas());
        completedWrites++;
        if (completedWrites < setup.writes().size()) {
            return Behaviors.same();
        }
        removeBatchlogEntry();
        return end(new Written(List.copyOf(acknowledgedReplicas)));
    }

    private void removeBatchlogEntry() {
        int unfinishedWrites = setup.writes().size() - completedWrites;
        if (Assertion.BATCH_IS_REMOVED_LAST.check(unfinishedWrites == 0, "%s writes are open", unfinishedWrites)) {
            sendToBatchlogNodes(new RemoveBatch(setup.id()));
        }
    }

    private Behavior<Replicas.Event> end(WriteOutcome outcome) {
        setup.client().tell(outcome);
        setup.coordinator().tell(new Coordinator.Ended(setup.id()));
        return Behaviors.stopped();
    }
}
