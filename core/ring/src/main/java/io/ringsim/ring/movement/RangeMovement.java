package io.ringsim.ring.movement;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The transfers that one node's topology change requires.
 *
 * @param node the node that joins, leaves or moves
 * @param transfers the source and target of each range of each keyspace; ranges are split as in the ring and may wrap
 *     around
 * @param missing the data that cannot be streamed; the change proceeds without it
 * @param warnings the warnings to show the operator before the change
 */
public record RangeMovement(
        NodeId node, List<Transfer> transfers, List<MissingData> missing, List<MovementWarning> warnings)
        implements MovementPlan {
    public RangeMovement {
        transfers = List.copyOf(transfers);
        missing = List.copyOf(missing);
        warnings = List.copyOf(warnings);
    }

    /**
     * Plans the bootstrap of a node at the given tokens. With consistent range movement, no other node may be joining,
     * leaving or moving, and each range is fetched from the replica that loses it.
     */
    public static MovementPlan bootstrap(
            RingView view,
            List<Keyspace> keyspaces,
            NodeId node,
            Location location,
            List<Token> tokens,
            SourceChoice choice) {
        return SystemKeyspaceChecks.fetch(
                keyspaces, choice, subset -> BootstrapPlanner.bootstrap(view, subset, node, location, tokens, choice));
    }

    /**
     * Plans the replacement of a dead member by a node that takes over its tokens, and possibly its name.
     *
     * @param choice if strict, no other node may be joining, leaving or moving; the nearest sources are always used,
     *     because the replica that loses the ranges is dead
     */
    public static MovementPlan replace(
            RingView view, List<Keyspace> keyspaces, NodeId dead, NodeId node, Location location, SourceChoice choice) {
        return SystemKeyspaceChecks.fetch(
                keyspaces, choice, subset -> BootstrapPlanner.replace(view, subset, dead, node, location, choice));
    }

    /** {@return how a replacement at the location would change the replicas of ranges; empty if it only takes the member's place} */
    public static Optional<String> displacement(
            TokenRing ring, List<Keyspace> keyspaces, NodeId dead, Location location) {
        if (!ring.isMember(dead) || ring.location(dead).equals(location)) {
            return Optional.empty();
        }
        var after = ring.without(dead).with(dead, location, ring.tokensOf(dead));
        for (var keyspace : keyspaces) {
            for (var token : ring.tokens()) {
                var replicas = new TreeSet<>(keyspace.replication().replicas(ring, token));
                if (!replicas.equals(new TreeSet<>(keyspace.replication().replicas(after, token)))) {
                    return Optional.of("a replacement of " + dead + " in " + location
                            + " would change the replicas of other nodes' ranges in keyspace " + keyspace.name()
                            + ", without streaming their data. Start the node in " + ring.location(dead)
                            + ", or remove " + dead + " and bootstrap the node");
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Plans a decommission. The node sends each of its ranges to every node that gains it, even if that node is down.
     *
     * @param force whether to proceed even if a keyspace will have fewer replicas than its replication factor
     * @param choice provides the rules and liveness, also of the leaving node
     */
    public static MovementPlan decommission(
            RingView view, List<Keyspace> keyspaces, NodeId node, boolean force, SourceChoice choice) {
        boolean skipsFactorCheck = force || !choice.rules().checksReplicationFactor();
        return SystemKeyspaceChecks.send(
                keyspaces,
                choice,
                subset -> DecommissionPlanner.decommission(view, subset, node, skipsFactorCheck, choice.alive()));
    }

    /**
     * Plans the transfers among the remaining members when a dead member is removed.
     *
     * @param choice provides liveness and proximity; its strictness is ignored
     */
    public static MovementPlan remove(RingView view, List<Keyspace> keyspaces, NodeId dead, SourceChoice choice) {
        return SystemKeyspaceChecks.fetch(
                keyspaces, choice, subset -> DecommissionPlanner.remove(view, subset, dead, choice));
    }

    /** Plans the move of a single-token member to another token. */
    public static MovementPlan move(
            RingView view, List<Keyspace> keyspaces, NodeId node, Token token, SourceChoice choice) {
        return SystemKeyspaceChecks.fetch(
                keyspaces, choice, subset -> TokenMovePlanner.plan(view, subset, node, token, choice));
    }

    /** Plans a rebuild, in which a member fetches all of its ranges again. */
    public static MovementPlan rebuild(RingView view, List<Keyspace> keyspaces, NodeId node, SourceChoice choice) {
        return SystemKeyspaceChecks.fetch(
                keyspaces, choice, subset -> RebuildPlanner.fromAnywhere(view, subset, node, choice));
    }

    /** Plans the rebuild of one keyspace, which the system keyspaces cannot prevent. */
    public static MovementPlan rebuildKeyspace(
            RingView view, Keyspace keyspace, NodeId node, Optional<String> fromDatacenter, SourceChoice choice) {
        return fromDatacenter.isPresent()
                ? RebuildPlanner.fromDatacenter(view, List.of(keyspace), node, fromDatacenter.get(), choice)
                : RebuildPlanner.fromAnywhere(view, List.of(keyspace), node, choice);
    }

    /** Plans a rebuild of some ranges of a keyspace from the eligible nodes. */
    public static MovementPlan rebuildRanges(
            RingView view,
            Keyspace keyspace,
            NodeId node,
            List<TokenRange> ranges,
            Predicate<NodeId> eligible,
            SourceChoice choice) {
        return RebuildPlanner.ofRanges(view, keyspace, node, ranges, eligible, choice);
    }

    /** Plans a rebuild from the nodes of one datacenter. */
    public static MovementPlan rebuild(
            RingView view, List<Keyspace> keyspaces, NodeId node, String fromDatacenter, SourceChoice choice) {
        return SystemKeyspaceChecks.fetch(
                keyspaces, choice, subset -> RebuildPlanner.fromDatacenter(view, subset, node, fromDatacenter, choice));
    }

    /**
     * Plans the transfers to the nodes that become replicas when the replication of keyspaces changes.
     *
     * @param coordinator the node that coordinates the change
     * @param after the same keyspaces with their new replication, in the same order
     */
    public static MovementPlan replicate(
            RingView view, NodeId coordinator, List<Keyspace> before, List<Keyspace> after, SourceChoice choice) {
        return ReplicationChangePlanner.plan(view, coordinator, before, after, choice);
    }

    /**
     * Returns the data that this movement misses because other operations changed the ring after it was planned.
     * Cassandra plans only once and does not detect this (CASSANDRA-2434).
     *
     * @param planned the ring at planning time
     * @param current the ring just before the node's change takes effect
     * @param change applies the node's change to a ring
     */
    public List<MissingData> findUnplannedGaps(
            TokenRing planned, TokenRing current, UnaryOperator<TokenRing> change, List<Keyspace> keyspaces) {
        if (!current.tokensOf(node).equals(planned.tokensOf(node))) {
            return List.of();
        }
        var after = change.apply(current);
        var unplanned = new ArrayList<MissingData>();
        for (var keyspace : keyspaces) {
            for (var replica : after.nodes()) {
                var coveredRanges = new ArrayList<>(keyspace.replication().rangesOf(current, replica));
                coveredRanges.addAll(plannedRanges(replica, keyspace.name()));
                var uncovered = keyspace.replication().rangesOf(after, replica).stream()
                        .flatMap(range -> range.subtract(coveredRanges).stream())
                        .toList();
                if (!uncovered.isEmpty()) {
                    unplanned.add(new MissingData(
                            replica, keyspace.name(), uncovered, "a concurrent operation changed the ring"));
                }
            }
        }
        return Collections.unmodifiableList(unplanned);
    }

    /** Returns the ranges that the plan either sends to the node or already reports as missing. */
    private List<TokenRange> plannedRanges(NodeId replica, String keyspace) {
        var ranges = new ArrayList<TokenRange>();
        for (var transfer : transfers) {
            if (transfer.to().equals(replica) && transfer.keyspace().equals(keyspace)) {
                ranges.add(transfer.range());
            }
        }
        for (var gap : missing) {
            if (gap.replica().equals(replica) && gap.keyspace().equals(keyspace)) {
                ranges.addAll(gap.ranges());
            }
        }
        return ranges;
    }

    /** Adds a warning for each receiver that is down. Cassandra streams to such a node anyway, and fails. */
    RangeMovement withDownReceiverWarnings(Predicate<NodeId> alive) {
        var rangesByDownReceiver = new TreeMap<NodeId, Integer>();
        for (var transfer : transfers) {
            if (!alive.test(transfer.to())) {
                rangesByDownReceiver.merge(transfer.to(), 1, Integer::sum);
            }
        }
        var allWarnings = new ArrayList<>(warnings);
        rangesByDownReceiver.forEach(
                (receiver, ranges) -> allWarnings.add(new MovementWarning.DownReceiver(receiver, ranges)));
        return new RangeMovement(node, transfers, missing, allWarnings);
    }

    /** Combines the plans of all keyspaces, or returns the first rejection among them. */
    static MovementPlan combine(NodeId node, List<MovementPlan> plans) {
        var transfers = new ArrayList<Transfer>();
        var missing = new ArrayList<MissingData>();
        var warnings = new ArrayList<MovementWarning>();
        for (var plan : plans) {
            if (plan instanceof RangeMovement movement) {
                transfers.addAll(movement.transfers());
                missing.addAll(movement.missing());
                warnings.addAll(movement.warnings());
            } else {
                return plan;
            }
        }
        return new RangeMovement(node, transfers, missing, warnings);
    }

    /** {@return why consistent range movement rejects a join with any tokens; empty if no other change is in progress} */
    public static Optional<Refusal> refusalOfConcurrentJoin(RingView view, NodeId node, SourceChoice choice) {
        return choice.strict() && BootstrapPlanner.isChanging(view, node)
                ? Optional.of(BootstrapPlanner.refuseConcurrentChange(view, node, choice))
                : Optional.empty();
    }
}
