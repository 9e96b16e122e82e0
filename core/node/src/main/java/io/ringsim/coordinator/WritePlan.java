package io.ringsim.coordinator;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.Unavailable;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The replica plan of a write: the nodes to contact and the acknowledgements required.
 *
 * <p>Pending replicas also receive the write, and the consistency level holds whether the ring change completes or is
 * aborted. The required acknowledgements depend on the source of the ring:
 * <ul>
 *   <li>With the metadata log, as in profile {@code ringsim}, {@link #inAllRings} requires the level among the old
 *       replicas, and also among the new replicas.
 *   <li>With gossip, as in the Cassandra profiles, {@link #of} requires one more acknowledgement for each pending
 *       replica. At LOCAL levels only pending replicas in the coordinator's datacenter count; at EACH_QUORUM each counts
 *       in its own datacenter; at ANY none counts. The acknowledgements may come from any of the nodes. [CASSANDRA-833]
 *       Profile 0.6 has a weaker {@link AcknowledgementRule}.
 * </ul>
 *
 * @param natural the current replicas
 * @param pending the nodes that are about to become replicas
 * @param alive the live nodes to which the write is sent, natural replicas first
 */
record WritePlan(
        ConsistencyLevel level,
        List<NodeId> natural,
        List<NodeId> pending,
        List<NodeId> alive,
        ConsistencyRequirement requirement) {
    WritePlan {
        natural = List.copyOf(natural);
        pending = List.copyOf(pending);
        alive = List.copyOf(alive);
    }

    /**
     * Creates a plan in which each pending replica raises the required number of acknowledgements by one.
     *
     * @param coordinatorLocation the coordinator's datacenter and rack
     * @param isAlive tests whether the coordinator considers a node up, including the coordinator itself
     */
    static WritePlan of(
            RingView view,
            Keyspace keyspace,
            Token token,
            ConsistencyLevel level,
            Location coordinatorLocation,
            Predicate<NodeId> isAlive) {
        var natural = keyspace.replication().replicas(view.ring(), token);
        var targets = view.writeTargets(keyspace.replication(), token);
        var pending = new ArrayList<>(targets);
        pending.removeAll(natural);
        var alive = new ArrayList<>(targets);
        alive.removeIf(isAlive.negate());
        return new WritePlan(
                level,
                natural,
                pending,
                alive,
                ConsistencyRequirement.of(level, view, keyspace, coordinatorLocation.datacenter(), natural, pending));
    }

    /** Creates a plan that requires an acknowledgement from every ring member. */
    static WritePlan ofAllMembers(RingView view, Predicate<NodeId> isAlive) {
        var members = view.ring().nodes();
        return new WritePlan(
                ConsistencyLevel.ALL,
                members,
                List.of(),
                members.stream().filter(isAlive).toList(),
                ConsistencyRequirement.countAmong(members.size(), members));
    }

    /** Creates a plan for a write to a single node. */
    static WritePlan ofSingleNode(NodeId node) {
        var replicas = List.of(node);
        return new WritePlan(
                ConsistencyLevel.ONE, replicas, List.of(), replicas, ConsistencyRequirement.countAmong(1, replicas));
    }

    /** Returns a copy that requires the acknowledgements of the given rule. */
    WritePlan withRule(AcknowledgementRule rule) {
        if (rule != AcknowledgementRule.LEVEL_OF_ALL_TARGETS) {
            return this;
        }
        int targets = natural.size() + pending.size();
        return switch (level) {
            case ONE -> withRequiredCount(1);
            case QUORUM -> withRequiredCount(targets / 2 + 1);
            case ALL -> withRequiredCount(targets);
            default -> this;
        };
    }

    /**
     * Creates a plan that meets the level among the current replicas, and among the replicas after each topology change
     * in progress, as in CEP-21. A pending replica that is down then blocks only the writes that need it.
     */
    static WritePlan inAllRings(
            RingView view,
            Keyspace keyspace,
            Token token,
            ConsistencyLevel level,
            Location coordinatorLocation,
            Predicate<NodeId> isAlive) {
        var rings = view.futureRings(keyspace);
        if (rings.isEmpty()) {
            return of(view, keyspace, token, level, coordinatorLocation, isAlive)
                    .requiringAReplica();
        }
        var natural = keyspace.replication().replicas(view.ring(), token);
        var targets = new LinkedHashSet<>(natural);
        rings.forEach(ring -> targets.addAll(ring.replicas(token)));
        return new WritePlan(
                        level,
                        natural,
                        targets.stream().skip(natural.size()).toList(),
                        targets.stream().filter(isAlive).toList(),
                        ConsistencyRequirement.ofAllRings(
                                level, view, rings, keyspace, token, coordinatorLocation.datacenter(), natural))
                .requiringAReplica();
    }

    /** Makes a write without any replica unavailable. At ALL, it would otherwise succeed without being stored. */
    private WritePlan requiringAReplica() {
        return natural.isEmpty() && pending.isEmpty() ? withRequiredCount(requirement.required()) : this;
    }

    private WritePlan withRequiredCount(int count) {
        var targets = Stream.concat(natural.stream(), pending.stream()).toList();
        return new WritePlan(
                level, natural, pending, alive, ConsistencyRequirement.countAmong(Math.max(1, count), targets));
    }

    /** Returns a copy that requires an acknowledgement from every live node, however few there are. */
    WritePlan requiringAllLive() {
        var allAlive = ConsistencyRequirement.countAmong(alive.size(), alive);
        return new WritePlan(level, natural, pending, alive, allAlive);
    }

    /** Returns the natural and pending replicas that are down. */
    List<NodeId> downReplicas() {
        var down = new ArrayList<>(natural);
        down.addAll(pending);
        down.removeAll(alive);
        return down;
    }

    /** Returns the Unavailable error if fewer nodes are alive than the consistency level requires. */
    Optional<Unavailable> unavailable() {
        return requirement.unavailable(level, alive);
    }
}
