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
            Coordinator.RingSnapshot ring,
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
    private final TreeSet<NodeId> replicas = new TreeSet<>();
    private final SortedMap<NodeId, Rejection> rejections = new TreeMap<>();
    private final TreeSet<NodeId> stored = new TreeSet<>();
    private final List<NodeId> contacted;
    private int written;

    private BatchCoordinator(ActorContext<Replicas.Event> context, Setup setup) {
        this.context = context;
        this.setup = setup;
        this.contacted = new ArrayList<>(setup.batchlogNodes());
    }

    static Behavior<Replicas.Event> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startSingleTimer(TimedOut.INSTANCE, setup.timeout());
            var batch = new BatchCoordinator(context, setup);
            return setup.batchlogNodes().isEmpty() ? batch.writing() : batch.storingBatchlog();
        }));
    }

    private void sendToBatchlogNodes(StorageMessage message) {
        int open = setup.writes().size() - written;
        if (message instanceof RemoveBatch
                && !Assertion.BATCH_IS_REMOVED_LAST.check(open == 0, "%s writes are open", open)) {
            return;
        }
        var self = setup.replicas().self();
        for (var batchlogNode : contacted) {
            if (batchlogNode.equals(self)) {
                setup.coordinator().tell(new Coordinator.FromPeer(self, message));
            } else {
                setup.replicas().node().send(batchlogNode, message);
            }
        }
    }

    /**
     * Waits for the batchlog nodes, then starts the writes. [StorageProxy#syncWriteToBatchlog] A node that rejects the entry,
     * as with a full disk, counts as down: Cassandra would have stopped it.
     */
    private Behavior<Replicas.Event> storingBatchlog() {
        sendToBatchlogNodes(new StoreBatch(setup.id(), setup.writes()));
        return Behaviors.receive(Replicas.Event.class)
                .onMessage(Answered.class, this::onBatchlogResponse)
                .onMessageEquals(
                        TimedOut.INSTANCE,
                        () -> end(new WriteTimedOut(
                                batchlogLevel(), stored.size(), setup.batchlogResponses(), WriteType.BATCH_LOG)))
                .build();
    }

    private Behavior<Replicas.Event> onBatchlogResponse(Answered answered) {
        if (answered.answer() instanceof StorageMessage.Refused refused) {
            rejections.put(answered.replica(), refused.reason());
        } else {
            stored.add(answered.replica());
        }
        if (rejections.size() == contacted.size()) {
            askOtherPeers();
        }
        int able = contacted.size() - rejections.size();
        if (able == 0) {
            return end(new WriteOutcome.WriteFailed(
                    batchlogLevel(), 0, setup.batchlogResponses(), WriteType.BATCH_LOG, rejections));
        }
        if (stored.size() < Math.min(able, setup.batchlogResponses())) {
            return Behaviors.same();
        }
        Probe.BATCH_LOGGED.reach();
        return writing();
    }

    /** Sends the entry to further live peers of the same datacenter, if there are any. */
    private void askOtherPeers() {
        var view = setup.ring().view();
        var datacenter = view.location(contacted.get(0)).datacenter();
        var others = view.ring().nodes().stream()
                .filter(node ->
                        setup.ring().up().contains(node) && !setup.ring().hasHandedOver(node))
                .filter(node -> !contacted.contains(node)
                        && view.location(node).datacenter().equals(datacenter))
                .limit(setup.batchlogNodes().size())
                .toList();
        contacted.addAll(others);
        others.forEach(node -> setup.replicas().node().send(node, new StoreBatch(setup.id(), setup.writes())));
    }

    private ConsistencyLevel batchlogLevel() {
        return setup.batchlogResponses() == 1 ? ConsistencyLevel.ONE : ConsistencyLevel.TWO;
    }

    /** Starts all writes of the batch and waits for their outcomes. */
    private Behavior<Replicas.Event> writing() {
        var outcomes = context.messageAdapter(WriteOutcome.class, WriteFinished::new);
        setup.writes()
                .forEach(write -> setup.coordinator()
                        .tell(setup.replicas()
                                .traced(new Coordinator.Substep(
                                        new Coordinator.Write(write, setup.level(), setup.ring(), outcomes)))));
        return Behaviors.receive(Replicas.Event.class)
                .onMessage(WriteFinished.class, finished -> onOutcome(finished.outcome()))
                .onMessage(Answered.class, stored -> Behaviors.same())
                .onMessageEquals(TimedOut.INSTANCE, () -> end(new WriteTimedOut(setup.level(), 0, 1, setup.type())))
                .build();
    }

    private Behavior<Replicas.Event> onOutcome(WriteOutcome outcome) {
        if (outcome instanceof WriteTimedOut timedOut) {
            return end(new WriteTimedOut(timedOut.level(), timedOut.received(), timedOut.required(), setup.type()));
        }
        if (!(outcome instanceof Written done)) {
            return end(outcome);
        }
        replicas.addAll(done.replicas());
        written++;
        if (written < setup.writes().size()) {
            return Behaviors.same();
        }
        sendToBatchlogNodes(new RemoveBatch(setup.id()));
        return end(new Written(List.copyOf(replicas)));
    }

    private Behavior<Replicas.Event> end(WriteOutcome outcome) {
        setup.client().tell(outcome);
        setup.coordinator().tell(new Coordinator.Ended(setup.id()));
        return Behaviors.stopped();
    }
}
