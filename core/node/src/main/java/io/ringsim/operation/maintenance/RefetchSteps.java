package io.ringsim.operation.maintenance;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.Behavior;
import io.ringsim.data.TableId;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.CorruptTables;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.operation.Operation.Trees;
import io.ringsim.operation.RepairOptions;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.maintenance.RepairRequests.Call;
import io.ringsim.operation.maintenance.RepairRequests.Participants;
import io.ringsim.operation.service.RepairMessage;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.ProgressBarrier;
import io.ringsim.ring.movement.QuorumSources;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.Maintenance.CorruptTable;
import io.ringsim.spi.Maintenance.Refetch.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * The steps by which a repair replaces one corrupt table of a replica with the data of the other replicas.
 *
 * <ol>
 *   <li>{@link #choosingSources}: the sources validate the table, so that nothing is changed if too few are healthy.
 *   <li>{@link #settingAside}: the replica empties the table. From then on, it accepts writes and rejects reads.
 *   <li>{@link #fetching}: the sources stream all ranges of the replica.
 *   <li>{@link #ending}: the replica serves reads again.
 * </ol>
 *
 * <p>After a failure or a crash, the replica continues to reject reads, and the next repair repeats the steps.
 */
final class RefetchSteps {
    private final OperationContext operation;
    private final Steps steps;
    private final RepairRequests requests;
    private final NodeId replica;
    private final TableId table;
    private final Steps.Next onCompleted;
    private final Steps.OnFailure onFailure;

    /** The ranges to fetch from each source, all of which the source has validated. */
    private SortedMap<NodeId, List<TokenRange>> sources = new TreeMap<>();

    /** The replicas whose validation has failed. */
    private final SortedSet<NodeId> unhealthy = new TreeSet<>();

    RefetchSteps(
            OperationContext operation,
            Steps steps,
            RepairRequests requests,
            NodeId replica,
            TableId table,
            Steps.Next onCompleted,
            Steps.OnFailure onFailure) {
        this.operation = operation;
        this.steps = steps;
        this.requests = requests;
        this.replica = replica;
        this.table = table;
        this.onCompleted = onCompleted;
        this.onFailure = onFailure;
    }

    /** Runs one phase on a replica, and continues with the tables that it still cannot read. */
    static Behavior<Command> runPhase(
            RepairRequests requests,
            RingKnowledge knowledge,
            NodeId replica,
            Phase phase,
            Optional<CorruptTable> table,
            BiFunction<RingKnowledge, List<CorruptTable>, Behavior<Command>> next,
            Steps.OnFailure onFailure) {
        var participants = Participants.of(List.of(replica), knowledge, onFailure);
        var call = new Call(replica, id -> new RepairMessage.Refetch(id, phase, table));
        return requests.send(
                knowledge,
                participants,
                List.of(call),
                later -> next.apply(
                        later,
                        ((CorruptTables) requireNonNull(participants.responses().get(replica))).tables()));
    }

    Behavior<Command> begin(RingKnowledge knowledge) {
        return choosingSources(knowledge, this::settingAside);
    }

    /** Plans the transfers, and continues once each source has read its ranges without an error. */
    private Behavior<Command> choosingSources(RingKnowledge knowledge, Steps.Next next) {
        var keyspace = findKeyspace(knowledge);
        if (keyspace.isEmpty()) {
            return onFailure.apply(
                    knowledge, Failure.of(Cause.OTHER, "Keyspace " + table.keyspace() + " does not exist"));
        }
        var plan = new TreeMap<NodeId, List<TokenRange>>();
        var view = knowledge.view();
        var strategy = keyspace.get().replication();
        for (var range : rangesToFetch(knowledge, strategy)) {
            var replicas = strategy.replicas(view.ring(), range.right());
            var chosen = sourcesAmong(replicas, keyspace.get(), knowledge);
            if (chosen.isEmpty()) {
                return onFailure.apply(knowledge, tooFewSources(replicas, knowledge));
            }
            chosen.forEach(source ->
                    plan.computeIfAbsent(source, any -> new ArrayList<>()).addAll(range.unwrap()));
        }
        return plan.equals(sources) ? next.apply(knowledge) : validating(knowledge, plan, next);
    }

    private Optional<Keyspace> findKeyspace(RingKnowledge knowledge) {
        return knowledge.keyspaces().stream()
                .filter(known -> known.name().equals(table.keyspace()))
                .findFirst();
    }

    /** Returns the pending and the current ranges of the replica. */
    private List<TokenRange> rangesToFetch(RingKnowledge knowledge, ReplicationStrategy strategy) {
        var view = knowledge.view();
        var ranges = new ArrayList<>(
                view.futureRangesOf(replica, findKeyspace(knowledge).orElseThrow()));
        if (view.ring().isMember(replica)) {
            ranges.addAll(strategy.rangesOf(view.ring(), replica));
        }
        return ranges;
    }

    /**
     * Returns the sources of a range, or none if too few are healthy. A pending range comes from all healthy replicas,
     * because a stream of its topology change may already have brought the writes that only one of them has.
     */
    private List<NodeId> sourcesAmong(List<NodeId> replicas, Keyspace keyspace, RingKnowledge knowledge) {
        Predicate<NodeId> isHealthy = knowledge.alive(operation.node()).and(node -> !unhealthy.contains(node));
        if (replicas.contains(replica)) {
            return new QuorumSources(knowledge.view().ring(), List.of(keyspace), replica, isHealthy)
                    .sourcesForOwnRange(replicas, keyspace.replication());
        }
        var healthy = replicas.stream().filter(isHealthy).toList();
        return 2 * healthy.size() >= replicas.size() ? healthy : List.of();
    }

    private Failure tooFewSources(List<NodeId> replicas, RingKnowledge knowledge) {
        var down = replicas.stream()
                .filter(knowledge.alive(operation.node()).negate())
                .toList();
        var corrupt = replicas.stream()
                .filter(node -> node.equals(replica) || unhealthy.contains(node))
                .toList();
        var reason = "the corrupt table " + table + " of " + replica
                + " cannot be fetched, because too few of the replicas " + replicas + " are healthy. ";
        return down.isEmpty()
                ? new Failure(
                        Cause.NO_HEALTHY_REPLICA,
                        corrupt,
                        reason + "Restore the corrupt file or the table from a snapshot")
                : new Failure(Cause.NODE_DOWN, down, reason + "Start " + down + ", and repair again");
    }

    /** Waits for the planned sources to validate the table. Plans again without each source that cannot. */
    private Behavior<Command> validating(
            RingKnowledge knowledge, SortedMap<NodeId, List<TokenRange>> plan, Steps.Next next) {
        var calls = new ArrayList<Call>();
        plan.forEach((source, ranges) -> calls.add(new Call(
                source,
                id -> new RepairMessage.Validate(id, new KeyspaceRanges(table.keyspace(), ranges), List.of(table)))));
        var participants = Participants.of(plan.keySet(), knowledge, (later, failure) -> {
            boolean isExcluded = failure.cause() == Cause.CORRUPT_REPLICA && unhealthy.addAll(failure.nodes());
            return isExcluded ? choosingSources(later, next) : onFailure.apply(later, failure);
        });
        return requests.send(knowledge, participants, calls, later -> {
            // A source sends no trees for a table that it does not have.
            participants.responses().forEach((source, response) -> {
                if (((Trees) response).trees().getOrDefault(table, List.of()).isEmpty()) {
                    unhealthy.add(source);
                }
            });
            sources = plan;
            return choosingSources(later, next);
        });
    }

    private Behavior<Command> settingAside(RingKnowledge knowledge) {
        steps.report("Setting aside the SSTables of the corrupt table " + table + " on " + replica);
        return runPhase(
                requests,
                knowledge,
                replica,
                Phase.BEGIN,
                Optional.of(new CorruptTable(table, /* refetchId= */ 0)),
                (later, corrupt) -> find(corrupt)
                        .map(begun -> awaitingWrites(later, begun))
                        .orElseGet(() -> onCompleted.apply(later)),
                onFailure);
    }

    private Optional<CorruptTable> find(List<CorruptTable> tables) {
        return tables.stream().filter(corrupt -> corrupt.id().equals(table)).findFirst();
    }

    /**
     * Waits until each write that the replica had acknowledged has reached its other replicas, or has timed out. Then
     * waits until this node knows every range that the replica knows to be its own.
     */
    private Behavior<Command> awaitingWrites(RingKnowledge knowledge, CorruptTable begun) {
        Steps.Next fetch = known -> choosingSources(known, validated -> fetching(validated, begun));
        return steps.sleep(
                operation.settings().batchlogTimeout(),
                knowledge,
                later -> later.topology().isEmpty()
                        ? fetch.apply(later)
                        : steps.awaitBarrier(
                                ProgressBarrier.ofNode(replica), Optional.empty(), later, fetch, onFailure));
    }

    /** Waits for the streams. Repeats them if the ring has changed meanwhile, because a source may have lost its range. */
    private Behavior<Command> fetching(RingKnowledge knowledge, CorruptTable begun) {
        Assertion.REFETCH_INTERSECTS_QUORUMS.require(
                intersectsQuorums(knowledge), "%s has only %s", replica, sources.keySet());
        steps.report("Fetching " + table + " for " + replica + " from " + sources.keySet());
        var calls = new ArrayList<Call>();
        sources.forEach((source, ranges) -> {
            var transfers = ranges.stream()
                    .map(range -> new Transfer(table.keyspace(), range, source, replica))
                    .toList();
            calls.add(new Call(
                    source,
                    id -> new RepairMessage.Sync(
                            id, RepairOptions.ALL, transfers, List.of(table.withoutIncarnation()))));
        });
        var nodes = new TreeSet<>(sources.keySet());
        nodes.add(replica);
        return requests.send(
                knowledge,
                Participants.of(nodes, knowledge, onFailure),
                calls,
                later -> later.ringVersion() == knowledge.ringVersion()
                        ? ending(later, begun)
                        : choosingSources(later, validated -> fetching(validated, begun)));
    }

    /** Returns whether no quorum of a range of the replica consists of nodes that are not its sources. */
    private boolean intersectsQuorums(RingKnowledge knowledge) {
        var ring = knowledge.view().ring();
        var strategy = findKeyspace(knowledge).orElseThrow().replication();
        for (var range : rangesToFetch(knowledge, strategy)) {
            var others = new ArrayList<>(strategy.replicas(ring, range.right()));
            int quorum = others.size() / 2 + 1;
            others.removeIf(node -> sources.getOrDefault(node, List.of()).containsAll(range.unwrap()));
            if (others.size() >= quorum) {
                return false;
            }
        }
        return true;
    }

    private Behavior<Command> ending(RingKnowledge knowledge, CorruptTable begun) {
        return runPhase(
                requests,
                knowledge,
                replica,
                Phase.END,
                Optional.of(begun),
                (later, corrupt) -> {
                    if (find(corrupt).isPresent()) {
                        var reason =
                                table + " of " + replica + " became corrupt again; check its disk, and repair again";
                        return onFailure.apply(later, Failure.of(Cause.CORRUPT_REPLICA, reason, replica));
                    }
                    steps.report("Restored " + table + " on " + replica + "; a cleanup deletes its corrupt SSTables");
                    return onCompleted.apply(later);
                },
                onFailure);
    }
}
