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
import java.util.function.Function;

/**
 * The steps of Cassandra's {@code RepairSession}. For each set of ranges with the same replicas: collect Merkle trees
 * from all replicas, compare them pairwise, and sync the mismatching ranges of each pair. If a replica dies or fails,
 * its session is skipped, the remaining sessions still run, and the repair fails at the end.
 */
public final class RepairSteps {
    private final OperationContext operation;
    private final Steps steps;
    private final Repair request;
    private final List<String> failures = new ArrayList<>();
    private final SortedMap<NodeId, Integer> generations = new TreeMap<>();
    private final List<MissingData> omitted = new ArrayList<>();
    private int mismatchedRanges;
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
        var sources = steps.sources(false, knowledge.alive(operation.node()));
        if (request.movement(knowledge.view(), knowledge.keyspaces(), sources) instanceof Refusal refusal) {
            return steps.refused(refusal);
        }
        var sessions = RepairSession.of(request, knowledge.view().ring(), knowledge.keyspaces());
        steps.report("Starting repair command, repairing "
                + sessions.stream().mapToInt(session -> session.ranges().size()).sum() + " ranges");
        return next(knowledge, sessions);
    }

    private Behavior<Command> next(RingKnowledge knowledge, List<RepairSession> sessions) {
        if (!sessions.isEmpty()) {
            var session = sessions.get(0);
            var rest = sessions.subList(1, sessions.size());
            var departed = session.replicas().stream()
                    .filter(replica -> !knowledge.view().ring().isMember(replica))
                    .findFirst();
            if (departed.isPresent()) {
                return fail(knowledge, "Endpoint " + departed.get() + " has left the ring", later -> next(later, rest));
            }
            generations.clear();
            session.replicas()
                    .forEach(
                            replica -> generations.put(replica, knowledge.view().generation(replica)));
            var groups = session.validationGroups(
                    request.options().parallelism(), knowledge.view().ring());
            return validate(knowledge, session, groups, new TreeMap<>(), later -> next(later, rest));
        }
        if (!failures.isEmpty()) {
            return steps.failed("Some repair failed: " + String.join("; ", new TreeSet<>(failures)));
        }
        var done = request.options().isPreview()
                ? "Repair preview completed: " + mismatchedRanges + " ranges differ"
                : "Repair command finished: " + mismatchedRanges + " ranges differed";
        return steps.completed(new Completed(List.of(), omitted), done);
    }

    /** Requests Merkle trees from the next group of replicas. After the last group, compares the trees. */
    private Behavior<Command> validate(
            RingKnowledge knowledge,
            RepairSession session,
            List<List<NodeId>> groups,
            SortedMap<NodeId, Trees> treesByReplica,
            Function<RingKnowledge, Behavior<Command>> next) {
        if (groups.isEmpty()) {
            return exchange(knowledge, session, treesByReplica, next);
        }
        var ranges = new KeyspaceRanges(session.keyspace(), session.ranges());
        sequence++;
        for (var replica : groups.get(0)) {
            operation
                    .repairs()
                    .tell(new Repairs.SendRequest(replica, sequence, id -> new Validate(id, ranges), steps.self()));
        }
        return awaiting(knowledge, groups.get(0), next, responses -> {
            treesByReplica.putAll(responses.trees());
            return validate(responses.knowledge(), session, groups.subList(1, groups.size()), treesByReplica, next);
        });
    }

    /** The Merkle trees received so far, with the current ring state. */
    private record Responses(RingKnowledge knowledge, SortedMap<NodeId, Trees> trees) {}

    /**
     * Waits for one response for each entry of {@code pending}, then continues with {@code next}. If a replica of the session
     * fails, continues with {@code after} instead.
     */
    private Behavior<Command> awaiting(
            RingKnowledge knowledge,
            List<NodeId> pending,
            Function<RingKnowledge, Behavior<Command>> after,
            Function<Responses, Behavior<Command>> next) {
        return awaiting(new Responses(knowledge, new TreeMap<>()), pending, after, next);
    }

    private Behavior<Command> awaiting(
            Responses responses,
            List<NodeId> pending,
            Function<RingKnowledge, Behavior<Command>> after,
            Function<Responses, Behavior<Command>> next) {
        if (pending.isEmpty()) {
            return next.apply(responses);
        }
        return Behaviors.receive(Command.class)
                .onMessage(RepairResponded.class, answered -> {
                    if (answered.sequence() != sequence) {
                        return Behaviors.same(); // stale response from a session that has already failed
                    }
                    if (answered.response() instanceof RepairFailure failure) {
                        return fail(responses.knowledge(), answered.replica() + ": " + failure.reason(), after);
                    }
                    if (answered.response() instanceof Trees trees) {
                        responses.trees().put(answered.replica(), trees);
                    }
                    var rest = new ArrayList<>(pending);
                    rest.remove(answered.replica());
                    return awaiting(responses, rest, after, next);
                })
                .onMessage(RingChanged.class, change -> {
                    var dead = generations.keySet().stream()
                            .filter(replica -> isGone(replica, change.knowledge()))
                            .findFirst();
                    return dead.isPresent()
                            ? fail(change.knowledge(), "Endpoint " + dead.get() + " died", after)
                            : awaiting(new Responses(change.knowledge(), responses.trees()), pending, after, next);
                })
                .onMessage(Cancel.class, cancel -> {
                    operation.repairs().tell(Repairs.Abandon.INSTANCE);
                    return steps.failed(cancel.reason());
                })
                .onAnyMessage(other -> Behaviors.same())
                .build();
    }

    /** Returns true if the replica is down, or has restarted and thus lost the request. */
    private boolean isGone(NodeId replica, RingKnowledge knowledge) {
        return !knowledge.alive(operation.node()).test(replica)
                || !Integer.valueOf(knowledge.view().generation(replica)).equals(generations.get(replica));
    }

    private Behavior<Command> fail(
            RingKnowledge knowledge, String reason, Function<RingKnowledge, Behavior<Command>> after) {
        Probe.REPAIR_FAILED.reach();
        operation.repairs().tell(Repairs.Abandon.INSTANCE);
        steps.report("Repair session failed: " + reason);
        failures.add(reason);
        return after.apply(knowledge);
    }

    /** Compares the trees pairwise and syncs the mismatching ranges, unless the repair is a preview. */
    private Behavior<Command> exchange(
            RingKnowledge knowledge,
            RepairSession session,
            SortedMap<NodeId, Trees> treesByReplica,
            Function<RingKnowledge, Behavior<Command>> next) {
        treesByReplica.forEach((replica, response) -> response.trees().forEach((table, trees) -> {
            if (trees.isEmpty()) {
                var reason = "it withholds " + table + " after a long absence; replace or accept the node";
                omitted.add(new MissingData(replica, session.keyspace(), session.ranges(), reason));
            }
        }));
        var exchanges = new ArrayList<List<Transfer>>();
        var replicas = session.replicas();
        for (int i = 0; i < replicas.size(); i++) {
            for (int j = i + 1; j < replicas.size(); j++) {
                var differing = differing(treesByReplica, replicas.get(i), replicas.get(j));
                if (!differing.isEmpty()) {
                    steps.report(replicas.get(i) + " and " + replicas.get(j) + " differ in "
                            + Amounts.count(differing.size(), "range") + " of keyspace " + session.keyspace());
                    Probe.REPAIR_MISMATCH.reach();
                    mismatchedRanges += differing.size();
                    exchanges.add(bothWays(session.keyspace(), differing, replicas.get(i), replicas.get(j)));
                }
            }
        }
        return request.options().isPreview() ? next.apply(knowledge) : sync(knowledge, session, exchanges, next);
    }

    /** Syncs all pairs concurrently, as {@code RepairJob#executeTasks} does. The first replica of a pair runs its plan. */
    private Behavior<Command> sync(
            RingKnowledge knowledge,
            RepairSession session,
            List<List<Transfer>> exchanges,
            Function<RingKnowledge, Behavior<Command>> next) {
        var pending = new ArrayList<NodeId>();
        sequence++;
        for (var transfers : exchanges) {
            var first = transfers.get(0).from();
            pending.add(first);
            operation
                    .repairs()
                    .tell(new Repairs.SendRequest(
                            first, sequence, id -> new Sync(id, request.options(), transfers), steps.self()));
        }
        return awaiting(knowledge, pending, next, responses -> {
            var ranges = new KeyspaceRanges(session.keyspace(), session.ranges());
            var sources = new ArrayList<>(session.replicas());
            omitted.stream()
                    .filter(data -> data.keyspace().equals(session.keyspace()))
                    .map(MissingData::replica)
                    .forEach(sources::remove);
            operation.owner().tell(new Operation.Filled(ranges, sources, sources));
            return next.apply(responses.knowledge());
        });
    }

    private static List<Transfer> bothWays(String keyspace, List<TokenRange> ranges, NodeId one, NodeId other) {
        var transfers = new ArrayList<Transfer>();
        ranges.forEach(range -> transfers.add(new Transfer(keyspace, range, one, other)));
        ranges.forEach(range -> transfers.add(new Transfer(keyspace, range, other, one)));
        return transfers;
    }

    /** Returns the ranges in which the two replicas differ in any table. */
    private static List<TokenRange> differing(SortedMap<NodeId, Trees> treesByReplica, NodeId one, NodeId other) {
        var differing = new ArrayList<TokenRange>();
        SortedMap<TableId, List<MerkleTree>> otherTrees = trees(treesByReplica, other);
        trees(treesByReplica, one).forEach((table, ownTrees) -> {
            var others = otherTrees.getOrDefault(table, List.of());
            for (int i = 0; i < Math.min(ownTrees.size(), others.size()); i++) {
                differing.addAll(ownTrees.get(i).difference(others.get(i)));
            }
        });
        return TokenRange.normalise(differing);
    }

    private static SortedMap<TableId, List<MerkleTree>> trees(SortedMap<NodeId, Trees> treesByReplica, NodeId replica) {
        var trees = treesByReplica.get(replica);
        return trees == null ? new TreeMap<>() : trees.trees();
    }
}
