package io.ringsim.operation.maintenance;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.Amounts;
import io.ringsim.data.MerkleTree;
import io.ringsim.data.TableId;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Cancel;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.Operation.RepairFailure;
import io.ringsim.operation.Operation.RepairResponded;
import io.ringsim.operation.Operation.RingChanged;
import io.ringsim.operation.Operation.Trees;
import io.ringsim.operation.Repair;
import io.ringsim.operation.RepairSession;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.service.RepairMessage.Sync;
import io.ringsim.operation.service.RepairMessage.Validate;
import io.ringsim.operation.service.Repairs;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.topology.TopologyOperations;
import io.ringsim.probe.Probe;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.Transfer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The steps of Cassandra's {@code RepairSession}. For each set of ranges with the same replicas: collect Merkle trees
 * from all replicas, compare them pairwise, and sync the mismatching ranges of each pair. If a replica dies or fails,
 * its session is skipped, the remaining sessions still run, and the repair fails at the end.
 */
public final class RepairSteps {
    /**
     * The state of the session that is running.
     *
     * @param generations the generation of each replica at the start of the session, to detect a restart
     * @param treesByReplica the Merkle trees that have been received so far; grows as the replicas respond
     * @param nextSession the step that follows this session, whether the session succeeds or fails
     */
    private record SessionRun(
            RepairSession session,
            SortedMap<NodeId, Integer> generations,
            SortedMap<NodeId, Trees> treesByReplica,
            Steps.Next nextSession) {}

    private final OperationContext operation;
    private final Steps steps;
    private final Repair request;
    private final List<String> failures = new ArrayList<>();

    /** The data that was not repaired, because a replica withholds its table from repairs after a long absence. */
    private final List<MissingData> withheldData = new ArrayList<>();

    private int mismatchedRangeCount;

    /** The sequence number of the latest batch of requests. Responses with another number are stale. */
    private int sequence;

    private RepairSteps(OperationContext operation, Steps steps, Repair request) {
        this.operation = operation;
        this.steps = steps;
        this.request = request;
    }

    public static Behavior<Command> begin(
            OperationContext operation,
            Steps steps,
            TopologyOperations topology,
            Repair request,
            RingKnowledge knowledge) {
        return topology.awaitReplicas(knowledge, new RepairSteps(operation, steps, request)::start);
    }

    private Behavior<Command> start(RingKnowledge knowledge) {
        var sources = steps.anyLiveSource(knowledge.alive(operation.node()));
        if (request.movement(knowledge.view(), knowledge.keyspaces(), sources) instanceof Refusal refusal) {
            return steps.refuse(refusal);
        }
        var sessions = RepairSession.of(request, knowledge.view().ring(), knowledge.keyspaces());
        steps.report("Starting repair command, repairing "
                + sessions.stream().mapToInt(session -> session.ranges().size()).sum() + " ranges");
        return runSessions(knowledge, sessions);
    }

    private Behavior<Command> runSessions(RingKnowledge knowledge, List<RepairSession> sessions) {
        if (sessions.isEmpty()) {
            return finish();
        }
        var session = sessions.get(0);
        Steps.Next nextSession = later -> runSessions(later, sessions.subList(1, sessions.size()));
        for (var replica : session.replicas()) {
            if (!knowledge.view().ring().isMember(replica)) {
                return failSession(knowledge, "Endpoint " + replica + " has left the ring", nextSession);
            }
        }

        var generations = new TreeMap<NodeId, Integer>();
        for (var replica : session.replicas()) {
            generations.put(replica, knowledge.view().generation(replica));
        }
        var groups = session.validationGroups(
                request.options().parallelism(), knowledge.view().ring());
        return validate(knowledge, new SessionRun(session, generations, new TreeMap<>(), nextSession), groups);
    }

    private Behavior<Command> finish() {
        if (!failures.isEmpty()) {
            return steps.fail("Some repair failed: " + String.join("; ", new TreeSet<>(failures)));
        }
        var message = request.options().isPreview()
                ? "Repair preview completed: " + mismatchedRangeCount + " ranges differ"
                : "Repair command finished: " + mismatchedRangeCount + " ranges differed";
        return steps.complete(new Completed(List.of(), withheldData), message);
    }

    /** Requests Merkle trees from the next group of replicas. After the last group, compares the trees. */
    private Behavior<Command> validate(RingKnowledge knowledge, SessionRun run, List<List<NodeId>> groups) {
        if (groups.isEmpty()) {
            var exchanges = compareTrees(run.session(), run.treesByReplica());
            return request.options().isPreview() ? run.nextSession().apply(knowledge) : sync(knowledge, run, exchanges);
        }
        var session = run.session();
        var ranges = new KeyspaceRanges(session.keyspace(), session.ranges());
        sequence++;
        for (var replica : groups.get(0)) {
            operation
                    .actors()
                    .repairs()
                    .tell(new Repairs.SendRequest(replica, sequence, id -> new Validate(id, ranges), steps.self()));
        }
        return awaitingResponses(
                knowledge, run, groups.get(0), later -> validate(later, run, groups.subList(1, groups.size())));
    }

    /**
     * Waits for one response for each entry of {@code pending}, then continues with {@code next}. If a replica of the
     * session fails, continues with the next session instead.
     */
    private Behavior<Command> awaitingResponses(
            RingKnowledge knowledge, SessionRun run, List<NodeId> pending, Steps.Next next) {
        if (pending.isEmpty()) {
            return next.apply(knowledge);
        }
        return Behaviors.receive(Command.class)
                .onMessage(RepairResponded.class, reply -> onResponse(reply, knowledge, run, pending, next))
                .onMessage(RingChanged.class, change -> onRingChanged(change.knowledge(), run, pending, next))
                .onMessage(Cancel.class, cancel -> {
                    operation.actors().repairs().tell(Repairs.Abandon.INSTANCE);
                    return steps.fail(cancel.reason());
                })
                .onAnyMessage(any -> Behaviors.same())
                .build();
    }

    private Behavior<Command> onResponse(
            RepairResponded reply, RingKnowledge knowledge, SessionRun run, List<NodeId> pending, Steps.Next next) {
        if (reply.sequence() != sequence) {
            return Behaviors.same(); // stale response from a session that has already failed
        }
        if (reply.response() instanceof RepairFailure failure) {
            return failSession(knowledge, reply.replica() + ": " + failure.reason(), run.nextSession());
        }
        if (reply.response() instanceof Trees trees) {
            run.treesByReplica().put(reply.replica(), trees);
        }
        var stillPending = new ArrayList<>(pending);
        stillPending.remove(reply.replica());
        return awaitingResponses(knowledge, run, stillPending, next);
    }

    private Behavior<Command> onRingChanged(
            RingKnowledge knowledge, SessionRun run, List<NodeId> pending, Steps.Next next) {
        for (var entry : run.generations().entrySet()) {
            var replica = entry.getKey();
            if (isDownOrRestarted(replica, entry.getValue(), knowledge)) {
                return failSession(knowledge, "Endpoint " + replica + " died", run.nextSession());
            }
        }
        return awaitingResponses(knowledge, run, pending, next);
    }

    private boolean isDownOrRestarted(NodeId replica, int generationAtStart, RingKnowledge knowledge) {
        return !knowledge.alive(operation.node()).test(replica)
                || knowledge.view().generation(replica) != generationAtStart;
    }

    private Behavior<Command> failSession(RingKnowledge knowledge, String reason, Steps.Next nextSession) {
        Probe.REPAIR_FAILED.reach();
        operation.actors().repairs().tell(Repairs.Abandon.INSTANCE);
        steps.report("Repair session failed: " + reason);
        failures.add(reason);
        return nextSession.apply(knowledge);
    }

    /**
     * Compares the trees pairwise, reports and counts the mismatches, and records the withheld tables.
     *
     * @return for each pair of replicas that differ, the transfers that sync the pair
     */
    private List<List<Transfer>> compareTrees(RepairSession session, SortedMap<NodeId, Trees> treesByReplica) {
        treesByReplica.forEach((replica, response) -> recordWithheldTables(session, replica, response));
        var exchanges = new ArrayList<List<Transfer>>();
        var replicas = session.replicas();
        for (int i = 0; i < replicas.size(); i++) {
            for (int j = i + 1; j < replicas.size(); j++) {
                var differingRanges = differingRanges(treesByReplica, replicas.get(i), replicas.get(j));
                if (!differingRanges.isEmpty()) {
                    steps.report(replicas.get(i) + " and " + replicas.get(j) + " differ in "
                            + Amounts.count(differingRanges.size(), "range") + " of keyspace " + session.keyspace());
                    Probe.REPAIR_MISMATCH.reach();
                    mismatchedRangeCount += differingRanges.size();
                    exchanges.add(transfersInBothDirections(
                            session.keyspace(), differingRanges, replicas.get(i), replicas.get(j)));
                }
            }
        }
        return exchanges;
    }

    /** Records the tables that the replica withholds from the repair, which are those for which it sent no trees. */
    private void recordWithheldTables(RepairSession session, NodeId replica, Trees response) {
        for (var table : response.trees().entrySet()) {
            if (table.getValue().isEmpty()) {
                var reason = "it withholds " + table.getKey() + " after a long absence; replace or accept the node";
                withheldData.add(new MissingData(replica, session.keyspace(), session.ranges(), reason));
            }
        }
    }

    /** Syncs all pairs concurrently, as {@code RepairJob#executeTasks} does. The first replica of a pair runs its plan. */
    private Behavior<Command> sync(RingKnowledge knowledge, SessionRun run, List<List<Transfer>> exchanges) {
        var pending = new ArrayList<NodeId>();
        sequence++;
        for (var transfers : exchanges) {
            var first = transfers.get(0).from();
            pending.add(first);
            operation
                    .actors()
                    .repairs()
                    .tell(new Repairs.SendRequest(
                            first, sequence, id -> new Sync(id, request.options(), transfers), steps.self()));
        }
        return awaitingResponses(knowledge, run, pending, later -> {
            reportFilled(run.session());
            return run.nextSession().apply(later);
        });
    }

    /** Reports that the replicas of the session have each other's data, except for those that withhold a table. */
    private void reportFilled(RepairSession session) {
        var ranges = new KeyspaceRanges(session.keyspace(), session.ranges());
        var sources = new ArrayList<>(session.replicas());
        for (var data : withheldData) {
            if (data.keyspace().equals(session.keyspace())) {
                sources.remove(data.replica());
            }
        }
        operation.owner().tell(new Operation.Filled(ranges, sources, sources));
    }

    private static List<Transfer> transfersInBothDirections(
            String keyspace, List<TokenRange> ranges, NodeId first, NodeId second) {
        var transfers = new ArrayList<Transfer>();
        ranges.forEach(range -> transfers.add(new Transfer(keyspace, range, first, second)));
        ranges.forEach(range -> transfers.add(new Transfer(keyspace, range, second, first)));
        return transfers;
    }

    /** Returns the ranges in which the two replicas differ in any table. */
    private static List<TokenRange> differingRanges(
            SortedMap<NodeId, Trees> treesByReplica, NodeId first, NodeId second) {
        var differingRanges = new ArrayList<TokenRange>();
        SortedMap<TableId, List<MerkleTree>> secondTreesByTable = trees(treesByReplica, second);
        for (var table : trees(treesByReplica, first).entrySet()) {
            var firstTrees = table.getValue();
            var secondTrees = secondTreesByTable.getOrDefault(table.getKey(), List.of());
            for (int i = 0; i < Math.min(firstTrees.size(), secondTrees.size()); i++) {
                differingRanges.addAll(firstTrees.get(i).difference(secondTrees.get(i)));
            }
        }
        return TokenRange.normalise(differingRanges);
    }

    private static SortedMap<TableId, List<MerkleTree>> trees(SortedMap<NodeId, Trees> treesByReplica, NodeId replica) {
        var trees = treesByReplica.get(replica);
        return trees == null ? new TreeMap<>() : trees.trees();
    }
}
