package io.ringsim.operation.maintenance;

import akka.actor.typed.Behavior;
import io.ringsim.data.TableId;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.RepairSession;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.maintenance.RepairRequests.Call;
import io.ringsim.operation.maintenance.RepairRequests.Participants;
import io.ringsim.operation.service.RepairMessage;
import io.ringsim.operation.step.Steps;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRange;
import io.ringsim.schema.SchemaOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps around one repair session that release its tombstones: see {@link Improvement#PURGES_AFTER_REPAIR}.
 *
 * <ol>
 *   <li>Before the validation, the replicas report their clocks and purge bounds. The earliest of each applies to all.
 *   <li>After the sync, they report their topology. If none knows of a change, no new replica can have streamed from a
 *       replica that was not repaired yet. The voters then confirm that topology.
 *   <li>Each replica then records the start of the session, except where a replica is still incomplete. That replica's
 *       files may return with tombstones that the others have never had.
 * </ol>
 */
final class RepairRecorder {
    private final Steps steps;
    private final RepairRequests requests;
    private final RepairSession session;
    /** The only tables of the session; empty for all. */
    private final List<TableId> only;

    private final Participants replicas;
    private final SortedMap<String, Long> gcBefore = new TreeMap<>();
    /** The tables that all replicas had before the validation. */
    private final List<String> tables = new ArrayList<>();

    private long startSeconds = Long.MAX_VALUE;

    RepairRecorder(
            Steps steps, RepairRequests requests, RepairSession session, List<TableId> only, Participants replicas) {
        this.steps = steps;
        this.requests = requests;
        this.session = session;
        this.only = only;
        this.replicas = replicas;
    }

    /** Returns the bounds for the validation, which are empty unless {@link #begin} has run. */
    SortedMap<String, Long> gcBefore() {
        return Collections.unmodifiableSortedMap(gcBefore);
    }

    /** Returns the unique names of the tables that the session repairs, which are unknown until {@link #begin} has run. */
    List<String> tables() {
        return List.copyOf(tables);
    }

    Behavior<Command> begin(RingKnowledge knowledge, Steps.Next next) {
        return requests.fetchStates(knowledge, session, replicas, later -> {
            for (var state : replicas.states().values()) {
                startSeconds = Math.min(startSeconds, state.nowSeconds());
                state.gcBefore().forEach((table, bound) -> gcBefore.merge(table, bound, Math::min));
            }
            tables.addAll(gcBefore.keySet());
            replicas.states()
                    .values()
                    .forEach(state -> tables.retainAll(state.gcBefore().keySet()));
            if (!only.isEmpty()) {
                tables.retainAll(only.stream().map(TableId::uniqueName).toList());
            }
            return next.apply(later);
        });
    }

    /**
     * Records the session on its replicas, for the ranges that have no other replica.
     *
     * @param planned the knowledge from which the sessions were computed
     */
    Behavior<Command> end(RingKnowledge knowledge, RingKnowledge planned, List<FillPlan> unfilled, Steps.Next next) {
        if (tables.isEmpty()) {
            return next.apply(knowledge);
        }
        var strategy = planned.keyspaces().stream()
                .filter(keyspace -> keyspace.name().equals(session.keyspace()))
                .findFirst()
                .orElseThrow()
                .replication();
        var ranges = session.ranges().stream()
                .filter(range -> session.replicas()
                        .containsAll(strategy.replicas(planned.view().ring(), range.right())))
                .toList();
        if (ranges.isEmpty()) {
            return skip(knowledge, "it did not include all replicas", next);
        }
        Steps.Next record = later -> record(later, planned, strategy, ranges, unfilled, next);
        return requests.fetchStates(knowledge, session, replicas, later -> {
            boolean isTopologyUnchanged = !planned.topology().orElseThrow().hasPendingChange()
                    && replicas.states().values().stream()
                            .allMatch(state -> state.topologyEpoch() <= planned.topologyEpoch());
            if (!isTopologyUnchanged) {
                return skip(later, "the topology is changing", next);
            }
            return confirmTopology(later, planned, record, next);
        });
    }

    /** Asks the voters, because all replicas of the session may be cut off from a change that has added a replica. */
    private Behavior<Command> confirmTopology(
            RingKnowledge knowledge, RingKnowledge planned, Steps.Next record, Steps.Next next) {
        return steps.askMetadata(
                MetadataRequest.Confirm::new,
                knowledge,
                (later, outcome) ->
                        outcome instanceof SchemaOutcome.Failure || later.topologyEpoch() != planned.topologyEpoch()
                                ? skip(later, "no majority of the voters confirms its topology", next)
                                : record.apply(later));
    }

    private Behavior<Command> skip(RingKnowledge knowledge, String reason, Steps.Next next) {
        Probe.REPAIR_NOT_RECORDED.reach();
        steps.report("Repair session of keyspace " + session.keyspace() + " releases no tombstones: " + reason);
        return next.apply(knowledge);
    }

    private Behavior<Command> record(
            RingKnowledge knowledge,
            RingKnowledge planned,
            ReplicationStrategy strategy,
            List<TokenRange> ranges,
            List<FillPlan> unfilled,
            Steps.Next next) {
        for (var range : ranges) {
            var targets = planned.view().writeTargets(new Keyspace(session.keyspace(), strategy), range.right());
            Assertion.RECORDED_REPAIR_HAD_ALL_REPLICAS.require(
                    replicas.responses().keySet().containsAll(targets), "%s has the replicas %s", range, targets);
        }
        var calls = new ArrayList<Call>();
        tables.stream()
                .collect(Collectors.groupingBy(
                        table -> completeParts(table, ranges, unfilled), LinkedHashMap::new, Collectors.toList()))
                .forEach((complete, names) -> {
                    var repaired = new KeyspaceRanges(session.keyspace(), complete);
                    for (var replica : session.replicas()) {
                        calls.add(new Call(
                                replica, id -> new RepairMessage.RecordRepair(id, repaired, names, startSeconds)));
                    }
                });
        return requests.send(knowledge, replicas, calls, next);
    }

    /** Returns the parts of the ranges that the session has not merely merged, and that all replicas have just reported as complete. */
    private List<TokenRange> completeParts(String table, List<TokenRange> ranges, List<FillPlan> unfilled) {
        var reported = replicas.states().values().stream()
                .flatMap(state -> state.tables().stream())
                .filter(state -> state.table().uniqueName().equals(table))
                .flatMap(state -> state.incomplete().stream());
        var merged = unfilled.stream()
                .filter(plan -> plan.table().uniqueName().equals(table))
                .flatMap(plan -> plan.atRisk().stream());
        var incomplete = Stream.concat(reported, merged).toList();
        return incomplete.isEmpty() ? ranges : TokenRange.difference(ranges, incomplete);
    }
}
