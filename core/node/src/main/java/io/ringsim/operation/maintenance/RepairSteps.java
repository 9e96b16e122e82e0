package io.ringsim.operation.maintenance;

import akka.actor.typed.Behavior;
import io.ringsim.data.Amounts;
import io.ringsim.data.MerkleTree;
import io.ringsim.data.TableId;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.operation.Operation.Trees;
import io.ringsim.operation.Repair;
import io.ringsim.operation.RepairSession;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.maintenance.RepairRequests.Call;
import io.ringsim.operation.maintenance.RepairRequests.Participants;
import io.ringsim.operation.service.RepairMessage;
import io.ringsim.operation.service.RepairMessage.Sync;
import io.ringsim.operation.service.RepairMessage.Validate;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.topology.TopologyOperations;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.Recovery;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps of Cassandra's {@code RepairSession}. For each set of ranges with the same replicas: collect Merkle trees
 * from all replicas, compare them pairwise, and sync the mismatching ranges of each pair. If a replica dies or fails,
 * its session is skipped, the remaining sessions still run, and the repair fails at the end.
 *
 * <p>In profile {@code ringsim}, a session also fills the incomplete ranges of its replicas ({@link FillSteps}). If it
 * fails on a corrupt file, it is repeated after a scrub of that replica. If it still fails, it is repeated for one table
 * after another, so that the healthy tables are repaired.
 */
public final class RepairSteps {
    /** The causes that can be confined to one table. The others concern a node, and would fail each table again. */
    private static final Set<Cause> TABLE_CAUSES = EnumSet.of(
            Cause.CORRUPT_REPLICA,
            Cause.NO_HEALTHY_REPLICA,
            Cause.DISK_FULL,
            Cause.DISK_FAILED,
            Cause.CORRUPT_TRANSFER,
            Cause.OTHER);

    private final OperationContext operation;
    private final Steps steps;
    private final Repair request;
    private final RepairRequests requests;
    private final List<Failure> failures = new ArrayList<>();

    private final List<MissingData> missing = new ArrayList<>();

    /** The plans whose ranges at risk have stayed incomplete. */
    private final List<FillPlan> unfilled = new ArrayList<>();

    /** The replicas that each session has scrubbed. A scrub finds all corrupt files, so one is enough. */
    private final Set<Map.Entry<RepairSession, NodeId>> scrubs = new HashSet<>();

    private int mismatchedRangeCount;

    private RepairSteps(OperationContext operation, Steps steps, Repair request) {
        this.operation = operation;
        this.steps = steps;
        this.request = request;
        this.requests = new RepairRequests(operation, steps);
    }

    public static Behavior<Command> begin(
            OperationContext operation,
            Steps steps,
            TopologyOperations topology,
            Repair request,
            RingKnowledge knowledge) {
        var repair = new RepairSteps(operation, steps, request);
        return topology.awaitReplicas(knowledge, repair::start, (later, failure) -> {
            repair.failures.add(failure);
            return repair.finish();
        });
    }

    private Behavior<Command> start(RingKnowledge knowledge) {
        var sources = steps.anyLiveSource(knowledge.alive(operation.node()));
        if (request.movement(knowledge.view(), knowledge.keyspaces(), sources) instanceof Refusal refusal) {
            return steps.refuse(refusal);
        }
        if (request.options().isForced() && !fillsRanges()) {
            return steps.refuse(
                    Refusal.invalid(
                            "force completes incomplete ranges, which neither a preview nor a Cassandra profile does; omit force"));
        }
        // Cassandra skips the ranges of a single replica, and so would complete although their only copy is corrupt.
        var sessions = RepairSession.of(request, knowledge.view().ring(), knowledge.keyspaces()).stream()
                .filter(session -> session.replicas().size() > 1 || fillsRanges())
                .toList();
        steps.report("Starting repair command, repairing "
                + sessions.stream().mapToInt(session -> session.ranges().size()).sum() + " ranges");
        return runSessions(knowledge, knowledge, sessions);
    }

    private boolean fillsRanges() {
        return operation.settings().rules().has(Improvement.SALVAGES_CORRUPT_TABLES)
                && !request.options().isPreview();
    }

    /** Runs the sessions, which were computed from the {@code planned} knowledge, one after another. */
    private Behavior<Command> runSessions(
            RingKnowledge knowledge, RingKnowledge planned, List<RepairSession> sessions) {
        if (sessions.isEmpty()) {
            return finish();
        }
        Steps.Next nextSession = later -> runSessions(later, planned, sessions.subList(1, sessions.size()));
        return runSession(knowledge, planned, sessions.get(0), List.of(), nextSession);
    }

    /**
     * Runs a session, and then continues with the next one.
     *
     * @param separateTables the tables to repair one after another; empty to repair all tables at once
     */
    private Behavior<Command> runSession(
            RingKnowledge knowledge,
            RingKnowledge planned,
            RepairSession session,
            List<TableId> separateTables,
            Steps.Next nextSession) {
        var only = separateTables.stream().limit(1).toList();
        // The tables that remain after a failure. Those of a whole session are known once its replicas have listed
        // them.
        var remaining = new ArrayList<>(separateTables.stream().skip(1).toList());
        Steps.Next nextTable = later -> remaining.isEmpty()
                ? nextSession.apply(later)
                : runSession(later, planned, session, remaining, nextSession);
        Steps.Next next = only.isEmpty() ? nextSession : nextTable;
        Steps.OnFailure onFailure = (later, failure) -> {
            Probe.REPAIR_FAILED.reach();
            steps.report(
                    "Repair session" + (only.isEmpty() ? "" : " of " + only.get(0)) + " failed: " + failure.reason());
            return recover(
                    later,
                    session,
                    failure,
                    scrubbed -> runSession(scrubbed, planned, session, separateTables, nextSession),
                    TABLE_CAUSES.contains(failure.cause()) ? nextTable : nextSession);
        };
        for (var replica : session.replicas()) {
            if (!knowledge.view().ring().isMember(replica)) {
                return onFailure.apply(
                        knowledge,
                        Failure.of(Cause.CONCURRENT_CHANGE, "Endpoint " + replica + " has left the ring", replica));
            }
        }
        var groups = session.validationGroups(
                request.options().parallelism(), knowledge.view().ring());
        var replicas = Participants.of(session.replicas(), knowledge, onFailure);
        var recorder = new RepairRecorder(steps, requests, session, only, replicas);
        var fill = new FillSteps(
                operation, steps, requests, session, replicas, request.options().isForced());
        Steps.Next afterSync = synced -> {
            if (only.isEmpty()) {
                reportFilled(session, fill.unfilled());
            }
            return fill.end(synced, missing, filled -> {
                unfilled.addAll(fill.unfilled());
                return recorder.end(filled, planned, fill.unfilled(), next);
            });
        };
        Steps.Next afterValidation = later -> {
            var exchanges = compareTrees(session, replicas);
            return request.options().isPreview()
                    ? next.apply(later)
                    : sync(later, only, replicas, exchanges, afterSync);
        };
        var ranges = new KeyspaceRanges(session.keyspace(), session.ranges());
        Steps.Next validation = later -> validate(
                later, replicas, groups, id -> new Validate(id, ranges, only, recorder.gcBefore()), afterValidation);
        Steps.Next afterStates = later -> {
            if (recorder.tables().size() > 1
                    && operation.settings().rules().has(Improvement.REPAIRS_TABLES_SEPARATELY)) {
                remaining.addAll(tablesNamed(session.keyspace(), recorder.tables()));
            }
            return fillsRanges() ? fill.begin(later, only, validation) : validation.apply(later);
        };
        // A host with a storage-conf.xml has no metadata log, and purges by time.
        return operation.settings().rules().has(Improvement.PURGES_AFTER_REPAIR)
                        && planned.topology().isPresent()
                ? recorder.begin(knowledge, afterStates)
                : validation.apply(knowledge);
    }

    private List<TableId> tablesNamed(String keyspace, List<String> uniqueNames) {
        return operation.schema().tables().stream()
                .map(table -> table.metadata().id())
                .filter(table -> table.keyspace().equals(keyspace) && uniqueNames.contains(table.uniqueName()))
                .toList();
    }

    /** Repeats a session that has failed on a corrupt replica, after a scrub of that replica. Records any other failure. */
    private Behavior<Command> recover(
            RingKnowledge knowledge, RepairSession session, Failure failure, Steps.Next repeat, Steps.Next giveUp) {
        Steps.OnFailure recordFailure = (later, last) -> {
            failures.add(last);
            return giveUp.apply(later);
        };
        boolean isCorrupt = failure.cause() == Cause.CORRUPT_REPLICA && fillsRanges();
        if (!isCorrupt || !scrubs.add(Map.entry(session, failure.nodes().get(0)))) {
            return recordFailure.apply(knowledge, failure);
        }
        var replica = failure.nodes().get(0);
        var corrupt = Participants.of(List.of(replica), knowledge, recordFailure);
        var scrub = new Call(replica, id -> new RepairMessage.Recover(id, new Recovery.Scrub(session.keyspace())));
        return requests.send(knowledge, corrupt, List.of(scrub), repeat);
    }

    /** Ends the repair. The first failure decides the cause, because the later ones often follow from it. */
    private Behavior<Command> finish() {
        if (!unfilled.isEmpty()) {
            failures.add(unfilledFailure()); // last, because it is the only failure that a repetition cannot end
        }
        if (!failures.isEmpty()) {
            var reasons = failures.stream().map(Failure::reason).distinct().toList();
            return steps.fail(failures.get(0).withReason("Some repair failed: " + String.join("; ", reasons)));
        }
        var message = request.options().isPreview()
                ? "Repair preview completed: " + mismatchedRangeCount + " ranges differ"
                : "Repair command finished: " + mismatchedRangeCount + " ranges differed";
        return steps.complete(new Completed(List.of(), missing), message);
    }

    private Failure unfilledFailure() {
        var tables = unfilled.stream().map(FillPlan::table).distinct().sorted().toList();
        var nodes = unfilled.stream().map(FillPlan::replica).distinct().sorted().toList();
        return new Failure(
                Cause.NO_HEALTHY_REPLICA,
                nodes,
                "too few replicas hold some keys of " + tables + " completely, so " + nodes
                        + " still reject their reads. Restore the damaged or missing files, or repair with force,"
                        + " which may lose writes and bring deleted rows back");
    }

    /** Requests Merkle trees from one group of replicas after another. */
    private Behavior<Command> validate(
            RingKnowledge knowledge,
            Participants replicas,
            List<List<NodeId>> groups,
            LongFunction<RepairMessage.Request> validation,
            Steps.Next next) {
        if (groups.isEmpty()) {
            return next.apply(knowledge);
        }
        var calls = groups.get(0).stream()
                .map(replica -> new Call(replica, validation))
                .toList();
        return requests.send(
                knowledge,
                replicas,
                calls,
                later -> validate(later, replicas, groups.subList(1, groups.size()), validation, next));
    }

    /**
     * Compares the trees pairwise, and reports and counts the mismatches.
     *
     * @return for each pair of replicas that differ, the transfers that sync the pair
     */
    private List<List<Transfer>> compareTrees(RepairSession session, Participants participants) {
        var treesByReplica = new TreeMap<NodeId, Trees>();
        participants.responses().forEach((replica, response) -> treesByReplica.put(replica, (Trees) response));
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

    /**
     * Syncs all pairs concurrently, as {@code RepairJob#executeTasks} does. The first replica of a pair runs its plan. A
     * plan restricts only the tables that its own node sends, so for a single table each replica runs one.
     */
    private Behavior<Command> sync(
            RingKnowledge knowledge,
            List<TableId> only,
            Participants replicas,
            List<List<Transfer>> exchanges,
            Steps.Next next) {
        var names = only.stream().map(TableId::withoutIncarnation).toList();
        var calls = exchanges.stream()
                .flatMap(pair -> only.isEmpty() ? Stream.of(pair) : bySender(pair))
                .map(plan -> new Call(plan.get(0).from(), id -> new Sync(id, request.options(), plan, names)))
                .toList();
        return requests.send(knowledge, replicas, calls, next);
    }

    /** Reports the ranges in which the replicas now have all of each other's data. */
    private void reportFilled(RepairSession session, List<FillPlan> merged) {
        var ranges = session.ranges();
        for (var plan : merged) {
            ranges = TokenRange.difference(ranges, plan.atRisk());
        }
        var filled = new KeyspaceRanges(session.keyspace(), ranges);
        operation.owner().tell(new Operation.Filled(filled, session.replicas(), session.replicas()));
    }

    private static Stream<List<Transfer>> bySender(List<Transfer> transfers) {
        return transfers.stream()
                .collect(Collectors.groupingBy(Transfer::from, TreeMap::new, Collectors.toList()))
                .values()
                .stream();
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
