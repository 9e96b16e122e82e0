package io.ringsim.check.availability;

import io.ringsim.check.exemption.Assessment;
import io.ringsim.check.exemption.Assessment.Standing;
import io.ringsim.data.TableId;
import io.ringsim.history.NodeTimelines;
import io.ringsim.node.Node;
import io.ringsim.operation.Repair;
import io.ringsim.process.NodeRole;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NaiveReplicas;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.ring.TokenRing;
import io.ringsim.workload.RequestType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Determines the health of the nodes that a request needed, at the time when the request ends.
 *
 * <p>A replica that has recovered counts as healthy as soon as the coordinator marks it up, and at the latest after the
 * {@linkplain RingHealth#detectionTime() detection time}. Likewise, a replica that has failed counts as down as soon as
 * the coordinator marks it down, and at the latest after the detection time. A failure detector that is too slow
 * therefore does not excuse a failed request.
 */
final class Assessor {
    private static final int CACHED_VIEWS_MAX = 64;

    private final RingInspector ring;
    private final RingHealth health;
    private final NodeTimelines timelines;
    private final Speculations speculations;
    /** A cache of the ring that each view will have once its pending topology changes have completed. */
    private final IdentityHashMap<RingView, Optional<TokenRing>> ringsAfter = new IdentityHashMap<>();

    Assessor(RingInspector ring, RingHealth health, NodeTimelines timelines, Speculations speculations) {
        this.ring = ring;
        this.health = health;
        this.timelines = timelines;
        this.speculations = speculations;
    }

    /** Returns whether the node has been a running member without a fault from the given time until now. */
    boolean isHealthy(NodeId node, Duration since) {
        return hasRole(node, NodeRole.SERVING, since) && !health.isAffected(node, since);
    }

    /** Returns whether a coordinator and a replica have been healthy and connected from the given time until now. */
    boolean areHealthy(NodeId coordinator, NodeId replica, Duration since) {
        return isHealthy(coordinator, since)
                && standing(timelines.statesSince(coordinator, since), replica, /* isPending= */ false, since)
                        == Standing.HEALTHY;
    }

    /** Returns whether all running replicas have known the same incarnation of a table from the given time until now. */
    boolean isTableKnown(TableId table, Duration since) {
        if (ring.design().hasRows(table)) {
            return true;
        }
        var tableIds = ring.nodes().stream()
                .flatMap(node -> timelines.statesSince(node.id(), since).stream())
                .filter(state -> NodeRole.of(state.mode()) != NodeRole.OUTSIDE)
                .map(state -> state.schema()
                        .table(table)
                        .map(definition -> definition.metadata().id()))
                .distinct()
                .toList();
        return tableIds.size() == 1 && tableIds.get(0).isPresent();
    }

    private boolean hasRole(NodeId node, NodeRole role, Duration since) {
        return timelines.roleSince(node, since).filter(role::equals).isPresent();
    }

    /**
     * Determines the health of the nodes that a request needed. The coordinator must be healthy. For a forwarded
     * counter update, the needs of each replica that may have been the leader are included.
     *
     * @param isSlow tests, given a coordinator and a replica, whether the replica was too slow for that coordinator
     */
    Assessment assess(ObservedRequest request, NodeId coordinator, Duration began, BiPredicate<NodeId, NodeId> isSlow) {
        var assessment = new Assessment();
        addNeeds(assessment, request, coordinator, began, isSlow);
        if (isForwarded(request, coordinator, began)) {
            for (var leader : assessment.nodes(Standing.HEALTHY)) {
                if (isHealthy(leader, began)) {
                    addNeeds(assessment, request, leader, began, isSlow);
                }
            }
        }
        return assessment;
    }

    /**
     * Returns the majority of the metadata log's voters that a coordinator needs now to change the schema, or to
     * confirm that a table is missing. The list is empty if the coordinator knows no committed log entry. A voter that
     * has lost its disk counts again only after a majority has readmitted it.
     */
    List<Need> requiredVotes(NodeId coordinator) {
        var entry = ring.peekState(ring.node(coordinator))
                .flatMap(state -> state.record().metadata().committed());
        if (entry.isEmpty()) {
            return List.of();
        }
        var ableVoters = new ArrayList<NodeId>();
        for (var voter : entry.get().voterNames()) {
            var state = ring.peekState(ring.node(voter));
            if (state.isEmpty() || state.get().record().metadata().isVoter(voter)) {
                ableVoters.add(voter);
            }
        }
        return List.of(Need.ofVoters(entry.get().voters().size(), ableVoters));
    }

    /** Returns whether the request is a counter update that the coordinator passes to a replica, which leads it. */
    boolean isForwarded(ObservedRequest request, NodeId coordinator, Duration began) {
        return request.kind() == RequestType.COUNTER
                && timelines.statesSince(coordinator, began).stream()
                        .anyMatch(state -> !placement(request, state)
                                .naturalReplicas(request.keys().get(0).token())
                                .contains(coordinator));
    }

    /** Returns the number of ring ranges that a request reads one after another. */
    int countSequentialRanges(ObservedRequest request, NodeId coordinator, Duration began) {
        var view = timelines.statesSince(coordinator, began).get(0).knowledge().view();
        return request.kind() == RequestType.SCAN ? request.tokens(view.ring()).size() : 1;
    }

    /**
     * Returns the number of distinct topology epochs that two nodes have had since the given time, minus one. The
     * result is zero if both nodes have had the same topology all the time.
     */
    long countTopologyChanges(NodeId coordinator, NodeId replica, Duration since) {
        return Stream.of(coordinator, replica)
                .flatMap(node -> timelines.statesSince(node, since).stream())
                .filter(state -> state.record().metadata().committed().isPresent())
                .map(state -> state.knowledge().topologyEpoch())
                .distinct()
                .skip(1)
                .count();
    }

    /** Adds the needs according to each ring view that the coordinator had during the request. */
    private void addNeeds(
            Assessment assessment,
            ObservedRequest request,
            NodeId coordinator,
            Duration began,
            BiPredicate<NodeId, NodeId> isSlow) {
        var states = timelines.statesSince(coordinator, began);
        for (var need : needsOf(request, coordinator, states, began)) {
            assessment.add(need.count(), need.nodes(), need.spare(), replica -> {
                var standing = standing(states, replica, need.pending().contains(replica), began);
                return standing == Standing.HEALTHY
                        ? standingOfHealthy(request, coordinator, replica, began, isSlow)
                        : standing;
            });
        }
    }

    /** Downgrades a healthy replica that may lack ranges, whose votes may have been lost, or that was too slow. */
    private Standing standingOfHealthy(
            ObservedRequest request,
            NodeId coordinator,
            NodeId replica,
            Duration began,
            BiPredicate<NodeId, NodeId> isSlow) {
        boolean readsRows = request.kind() != RequestType.WRITE && request.kind() != RequestType.BATCH;
        boolean mayHaveLostVotes = !request.votes().isEmpty() && health.mayLoseVotes(coordinator, replica, began);
        if (mayHaveLostVotes || (readsRows && mayAwaitRepair(replica, began))) {
            return Standing.SUSPECT;
        }
        if (!isSlow.test(coordinator, replica)) {
            return Standing.HEALTHY;
        }
        // After a fault, TCP may still be backing off, or may find that its connection is gone.
        return hadTimeToDetect(coordinator, replica, began) ? Standing.OVERLOADED : Standing.SUSPECT;
    }

    /** Returns whether a removal has left a replica incomplete, and no repair had made up for that when a request began. */
    private boolean mayAwaitRepair(NodeId replica, Duration began) {
        if (!ring.mayLackRemovedRanges(replica, began)) {
            // A removal reports its missing ranges only when it ends, but its receivers record them earlier.
            return health.mayHaveInheritedDamage(replica)
                    && ring.damageOf(ring.node(replica)).isPresent();
        }
        boolean hasRepairEndedSince = ring.operations().stream()
                .filter(operation -> operation.hasRequestType(Repair.class) && operation.hasBegun())
                .anyMatch(repair -> repair.endedAt().orElseGet(ring::now).compareTo(began) >= 0);
        return hasRepairEndedSince || ring.damageOf(ring.node(replica)).isPresent();
    }

    private Set<Need> needsOf(ObservedRequest request, NodeId coordinator, List<Node.State> states, Duration began) {
        var datacenter = ring.node(coordinator).location().datacenter();
        var needs = new LinkedHashSet<Need>();
        for (var state : states) {
            if (request.kind() == RequestType.SCHEMA) {
                needs.add(Need.ofSchemaChange(request, state.knowledge().view()));
            } else if (state.schema().keyspace(request.keyspace()).isPresent()) {
                boolean speculates = speculations.delay(request, state, began).isPresent();
                needs.addAll(Need.of(request, placement(request, state), coordinator, datacenter, speculates));
            }
        }
        needs.addAll(request.votes());
        return needs;
    }

    private Need.Placement placement(ObservedRequest request, Node.State state) {
        if (ringsAfter.size() > CACHED_VIEWS_MAX) {
            ringsAfter.clear();
        }
        var view = state.knowledge().view();
        var keyspace = state.schema().keyspace(request.keyspace()).orElseThrow().keyspace();
        return new Need.Placement(
                view,
                ringsAfter.computeIfAbsent(view, NaiveReplicas::ringAfterChanges),
                keyspace.replication(),
                state.knowledge().placements(),
                state.knowledge().topology().flatMap(topology -> topology.replicationChangeOf(keyspace.name())));
    }

    /**
     * Classifies a replica by its faults and by what the coordinator knew about it during a request.
     *
     * @param states the states that the coordinator had during the request
     * @param isPending whether the replica is pending for the request, and may therefore still be joining
     */
    private Standing standing(List<Node.State> states, NodeId replica, boolean isPending, Duration began) {
        var coordinator = states.get(0).node();
        long statesMarkingUp = states.stream()
                .filter(state -> state.knowledge().alive(coordinator).test(replica))
                .count();
        // A node that replaces itself counts as down, even if the change of another node makes it pending.
        boolean isHibernating = states.get(0)
                .knowledge()
                .placementOf(replica)
                .filter(placement -> placement.status() == Status.HIBERNATE)
                .isPresent();
        boolean acceptsRequests = hasRole(replica, NodeRole.SERVING, began)
                || (isPending && !isHibernating && hasRole(replica, NodeRole.JOINING, began));
        boolean canServe = acceptsRequests
                && !health.isAffected(replica, began)
                && !health.isAffected(coordinator, replica, began);
        if (canServe && (statesMarkingUp == states.size() || hadTimeToDetect(coordinator, replica, began))) {
            return Standing.HEALTHY;
        }
        var since = began.minus(health.detectionTime());
        if (canServe && haveKeptRoles(coordinator, replica, since) && !wereDisturbed(coordinator, replica, since)) {
            return Standing.CONVICTED;
        }
        boolean isGone = hasRole(replica, NodeRole.STOPPED, since) || health.areSeparated(coordinator, replica, since);
        boolean isKnownToBeDown = statesMarkingUp == 0 || (isGone && hadTimeToDetect(coordinator, replica, began));
        return isKnownToBeDown ? Standing.DOWN : Standing.SUSPECT;
    }

    /** Returns whether the coordinator has had the time and the evidence to find out whether the replica is up. */
    private boolean hadTimeToDetect(NodeId coordinator, NodeId replica, Duration began) {
        var since = began.minus(health.detectionTime());
        return haveKeptRoles(coordinator, replica, since) && health.isSteady(coordinator, replica, since);
    }

    private boolean haveKeptRoles(NodeId first, NodeId second, Duration since) {
        return timelines.roleSince(first, since).isPresent()
                && timelines.roleSince(second, since).isPresent();
    }

    private boolean wereDisturbed(NodeId first, NodeId second, Duration since) {
        return health.isAffected(first, since)
                || health.isAffected(second, since)
                || health.isAffected(first, second, since);
    }
}
