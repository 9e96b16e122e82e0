package io.ringsim.operation.maintenance;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.Behavior;
import io.ringsim.data.Amounts;
import io.ringsim.data.TableId;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.operation.RepairOptions;
import io.ringsim.operation.RepairSession;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.maintenance.RepairRequests.Call;
import io.ringsim.operation.maintenance.RepairRequests.Participants;
import io.ringsim.operation.service.RepairMessage;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.MovementWarning;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Recovery;
import io.ringsim.spi.Recovery.TableState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The steps around one repair session that fill the incomplete ranges of its replicas: see {@link Recovery}.
 *
 * <ol>
 *   <li>Before the validation, each incomplete replica sets aside its old data. The session then waits until the writes
 *       that the replica had acknowledged have reached their other replicas, or have timed out.
 *   <li>After the sync, the other participants stream their Paxos state of the ranges to it.
 *   <li>If no participant has lost data meanwhile, and the ring still gives the same plan, the ranges become complete.
 *       Those that too few replicas hold completely are only merged, unless the repair is forced.
 * </ol>
 *
 * <p>After a failure or a crash, the ranges stay incomplete, and the next repair repeats the steps.
 */
final class FillSteps {
    private final OperationContext operation;
    private final Steps steps;
    private final RepairRequests requests;
    private final RepairSession session;
    private final Participants replicas;
    private final boolean isForced;

    /** The state of each participant before the validation, for the tables that some participant must fill. */
    private final SortedMap<TableId, SortedMap<NodeId, TableState>> statesByTable = new TreeMap<>();

    private List<FillPlan> plans = List.of();

    FillSteps(
            OperationContext operation,
            Steps steps,
            RepairRequests requests,
            RepairSession session,
            Participants replicas,
            boolean isForced) {
        this.isForced = isForced;
        this.operation = operation;
        this.steps = steps;
        this.requests = requests;
        this.session = session;
        this.replicas = replicas;
    }

    /**
     * Prepares the incomplete replicas, if there are any. The latest response of each participant must be its state.
     *
     * @param only the only tables of the session; empty for all
     */
    Behavior<Command> begin(RingKnowledge knowledge, List<TableId> only, Steps.Next next) {
        statesByTable.putAll(latestStatesByTable());
        statesByTable.keySet().removeIf(table -> !only.isEmpty() && !only.contains(table));
        statesByTable
                .values()
                .removeIf(states -> states.values().stream()
                        .allMatch(state -> state.incomplete().isEmpty()));
        if (statesByTable.isEmpty()) {
            return next.apply(knowledge);
        }
        if (!statesByTable.values().stream().allMatch(states -> states.keySet().containsAll(session.replicas()))) {
            return failOnChange(knowledge, "the replicas do not agree on the schema or the format yet");
        }
        plans = plan(knowledge);
        for (var plan : plans) {
            if (!plan.absent().isEmpty()) {
                var reason = plan.replica() + " has lost data of " + plan.table() + ", and too few of the participants "
                        + session.replicas() + " hold it completely. Repair with " + plan.absent()
                        + " too, or first replace or remove a node that will not return";
                return replicas.onFailure()
                        .apply(knowledge, Failure.of(Cause.NO_HEALTHY_REPLICA, reason, plan.replica()));
            }
        }
        var calls = plans.stream().map(plan -> call(plan, beginning(plan))).toList();
        return requests.send(
                knowledge,
                replicas,
                calls,
                later -> steps.sleep(operation.settings().batchlogTimeout(), later, next));
    }

    private SortedMap<TableId, SortedMap<NodeId, TableState>> latestStatesByTable() {
        var byTable = new TreeMap<TableId, SortedMap<NodeId, TableState>>();
        replicas.states()
                .forEach((replica, state) -> state.tables()
                        .forEach(table -> byTable.computeIfAbsent(table.table(), any -> new TreeMap<>())
                                .put(replica, table)));
        return byTable;
    }

    private List<FillPlan> plan(RingKnowledge knowledge) {
        var planned = new ArrayList<FillPlan>();
        for (var keyspace : findKeyspace(knowledge).stream().toList()) {
            statesByTable
                    .values()
                    .forEach(states -> states.keySet()
                            .forEach(replica -> planned.add(FillPlan.of(
                                    replica, states, knowledge.view().ring(), keyspace))));
        }
        return planned.stream().filter(plan -> !plan.ranges().isEmpty()).toList();
    }

    private Optional<Keyspace> findKeyspace(RingKnowledge knowledge) {
        return knowledge.keyspaces().stream()
                .filter(known -> known.name().equals(session.keyspace()))
                .findFirst();
    }

    private Recovery beginning(FillPlan plan) {
        steps.report("Filling " + Amounts.count(plan.ranges().size(), "incomplete range") + " of " + plan.table()
                + " on " + plan.replica());
        var repaired = statesOf(plan).values().stream()
                .flatMap(state -> state.repaired().stream())
                .distinct()
                .toList();
        // Old data may be deleted rows, so it leaves a replica without a complete source only if a person accepts that.
        var setAside = isForced ? plan.supplied() : plan.ranges();
        return new Recovery.BeginFill(plan.table(), plan.state().lossId(), plan.ranges(), setAside, repaired);
    }

    /** Returns the ranges of a plan that this repair makes complete. */
    private List<TokenRange> rangesToComplete(FillPlan plan) {
        return isForced ? plan.ranges() : TokenRange.difference(plan.ranges(), plan.atRisk());
    }

    /** Returns the plans with ranges that this repair only merges, and that stay incomplete. */
    List<FillPlan> unfilled() {
        return plans.stream()
                .filter(plan -> !isForced && !plan.atRisk().isEmpty())
                .toList();
    }

    private SortedMap<NodeId, TableState> statesOf(FillPlan plan) {
        return requireNonNull(statesByTable.get(plan.table()));
    }

    private static Call call(FillPlan plan, Recovery step) {
        return new Call(plan.replica(), id -> new RepairMessage.Recover(id, step));
    }

    /**
     * Completes the ranges, after the sync.
     *
     * @param missing receives the ranges in which writes may be lost
     */
    Behavior<Command> end(RingKnowledge knowledge, List<MissingData> missing, Steps.Next next) {
        if (plans.isEmpty()) {
            return next.apply(knowledge);
        }
        Steps.Next complete = later -> complete(later, missing, next);
        return requests.send(
                knowledge, replicas, paxosStreams(), later -> requests.fetchStates(later, session, replicas, complete));
    }

    private List<Call> paxosStreams() {
        var calls = new ArrayList<Call>();
        for (var receiver : session.replicas()) {
            var ranges = TokenRange.normalise(plans.stream()
                    .filter(plan -> plan.replica().equals(receiver))
                    .flatMap(plan -> rangesToComplete(plan).stream())
                    .toList());
            for (var source : session.replicas()) {
                var transfers = ranges.stream()
                        .map(range -> new Transfer(session.keyspace(), range, source, receiver))
                        .toList();
                if (!source.equals(receiver) && !transfers.isEmpty()) {
                    calls.add(new Call(
                            source,
                            id -> new RepairMessage.Sync(
                                    id, RepairOptions.ALL, transfers, List.of(LocalStore.PAXOS.id()))));
                }
            }
        }
        return calls;
    }

    private Behavior<Command> complete(RingKnowledge knowledge, List<MissingData> missing, Steps.Next next) {
        var damaged = findNewLoss();
        if (damaged.isPresent()) {
            var reason = damaged.get()
                    + " has lost more data during the repair, or a file has returned; check its disk, and repair again";
            return replicas.onFailure().apply(knowledge, Failure.of(Cause.CORRUPT_REPLICA, reason, damaged.get()));
        }
        boolean isRingKnown = replicas.states().values().stream()
                .allMatch(state -> state.topologyEpoch() <= knowledge.topologyEpoch());
        if (!isRingKnown || !plan(knowledge).equals(plans)) {
            return failOnChange(knowledge, "their replicas have changed");
        }
        var calls = new ArrayList<Call>();
        for (var plan : plans) {
            var strategy = findKeyspace(knowledge).orElseThrow().replication();
            var ring = knowledge.view().ring();
            var ranges = rangesToComplete(plan);
            for (var range : ranges) {
                Assertion.FILL_INTERSECTS_QUORUMS.require(
                        intersectsQuorums(plan, range.right(), strategy.replicas(ring, range.right())),
                        "%s of %s",
                        range,
                        plan.replica());
            }
            Probe.DAMAGED_COPIES_MERGED.reachIf(!plan.atRisk().isEmpty());
            if (!ranges.isEmpty()) {
                reportRisks(plan, missing);
                var owned = strategy.rangesOf(ring, plan.replica());
                calls.add(call(
                        plan, new Recovery.EndFill(plan.table(), plan.state().lossId(), ranges, owned)));
            }
        }
        return requests.send(knowledge, replicas, calls, next);
    }

    /** Returns a participant whose data in the session may not be what the plans assume. */
    private Optional<NodeId> findNewLoss() {
        for (var table : latestStatesByTable().entrySet()) {
            for (var before : statesByTable
                    .getOrDefault(table.getKey(), Collections.emptySortedMap())
                    .entrySet()) {
                if (table.getValue()
                                .getOrDefault(before.getKey(), before.getValue())
                                .lossId()
                        != before.getValue().lossId()) {
                    return Optional.of(before.getKey());
                }
            }
        }
        return Optional.empty();
    }

    /** Returns whether a forced repair has all replicas of a token, or no quorum consists of replicas that were not complete. */
    private boolean intersectsQuorums(FillPlan plan, Token token, List<NodeId> all) {
        var others = new ArrayList<>(all);
        statesOf(plan).forEach((node, state) -> {
            if (state.incomplete().stream().noneMatch(range -> range.contains(token))) {
                others.remove(node);
            }
        });
        return (isForced && session.replicas().containsAll(all)) || others.size() <= all.size() / 2;
    }

    private void reportRisks(FillPlan plan, List<MissingData> missing) {
        if (isForced && !plan.atRisk().isEmpty()) {
            Probe.LOSS_ACCEPTED.reach();
            var reason = "too few replicas held " + plan.table()
                    + " completely there, so writes may be lost, and deleted rows may have returned";
            var data = new MissingData(plan.replica(), session.keyspace(), plan.atRisk(), reason);
            missing.add(data);
            operation.owner().tell(new Operation.Step(data.toString(), List.of(data), /* isWarning= */ false));
        } else if (plan.state().purgesByTime()) {
            steps.report(new MovementWarning.Other(plan.table()
                    + " purges tombstones by time alone, so deleted rows may have returned in the ranges that "
                    + plan.replica() + " had lost"));
        }
    }

    private Behavior<Command> failOnChange(RingKnowledge knowledge, String change) {
        var reason = "the incomplete ranges of " + statesByTable.keySet() + " cannot be filled, because " + change
                + "; repair again";
        return replicas.onFailure().apply(knowledge, Failure.of(Cause.CONCURRENT_CHANGE, reason));
    }
}
