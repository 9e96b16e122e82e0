package io.ringsim.check.availability;

import io.ringsim.check.exemption.Assessment;
import io.ringsim.check.exemption.Assessment.Standing;
import io.ringsim.data.TableId;
import io.ringsim.history.NodeTimelines;
import io.ringsim.node.Node;
import io.ringsim.process.NodeRole;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NaiveReplicas;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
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
 * <p>What a coordinator knows about its peers can only add to its obligations. A replica that has recovered counts as
 * soon as the coordinator marks it up, and after the detection time in any case. The same applies to a replica that has
 * failed.
 */
final class Assessor {
    private static final int CACHED_VIEWS_MAX = 64;

    private final RingInspector ring;
    private final RingHealth health;
    private final NodeTimelines timelines;
    private final Speculations speculations;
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
                && standing(timelines.statesSince(coordinator, since), replica, false, since) == Standing.HEALTHY;
    }

    /** Returns whether all running replicas have known the same incarnation of a table from the given time until now. */
    boolean isKnown(TableId table, Duration since) {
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
     * Assesses a request to a healthy coordinator.
     *
     * @param isSlow tests whether a replica, the second node, was too slow for the first node
     */
    Assessment assess(ObservedRequest call, NodeId coordinator, Duration began, BiPredicate<NodeId, NodeId> isSlow) {
        var assessment = new Assessment();
        addNeeds(assessment, call, coordinator, began, isSlow);
        if (isForwarded(call, coordinator, began)) {
            for (var leader : assessment.nodes(Standing.HEALTHY)) {
                if (isHealthy(leader, began)) {
                    addNeeds(assessment, call, leader, began, isSlow);
                }
            }
        }
        return assessment;
    }

    /**
     * Returns the majority that a coordinator needs now to change the schema, or to confirm that a table is missing. A
     * voter that has lost its disk counts again only after a majority has admitted it.
     */
    List<Need> votes(NodeId coordinator) {
        var entry = ring.peek(ring.node(coordinator))
                .flatMap(state -> state.record().metadata().committed());
        if (entry.isEmpty()) {
            return List.of();
        }
        var ableVoters = new ArrayList<NodeId>();
        for (var voter : entry.get().voterNames()) {
            var state = ring.peek(ring.node(voter));
            if (state.isEmpty() || state.get().record().metadata().isVoter(voter)) {
                ableVoters.add(voter);
            }
        }
        return List.of(Need.ofVoters(entry.get().voters().size(), ableVoters));
    }

    /** Returns whether the request is a counter update that the coordinator passes to a replica, which leads it. */
    boolean isForwarded(ObservedRequest call, NodeId coordinator, Duration began) {
        return call.kind() == RequestType.COUNTER
                && timelines.statesSince(coordinator, began).stream()
                        .anyMatch(state -> !placement(call, state)
                                .natural(call.keys().get(0).token())
                                .contains(coordinator));
    }

    /** Returns the number of ring ranges that a request reads one after another. */
    int steps(ObservedRequest call, NodeId coordinator, Duration began) {
        var view = timelines.statesSince(coordinator, began).get(0).knowledge().view();
        return call.kind() == RequestType.SCAN ? call.tokens(view.ring()).size() : 1;
    }

    /** Returns how often the topology of two nodes has changed since the given time, or has differed between them. */
    long topologyChanges(NodeId coordinator, NodeId replica, Duration since) {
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
            ObservedRequest call,
            NodeId coordinator,
            Duration began,
            BiPredicate<NodeId, NodeId> isSlow) {
        var states = timelines.statesSince(coordinator, began);
        for (var need : needsOf(call, coordinator, states, began)) {
            assessment.add(need.count(), need.nodes(), need.spare(), replica -> {
                var standing = standing(states, replica, need.pending().contains(replica), began);
                return standing == Standing.HEALTHY
                        ? standingOfHealthy(call, coordinator, replica, began, isSlow)
                        : standing;
            });
        }
    }

    /** Downgrades a healthy replica whose votes may have been lost, or that was too slow. */
    private Standing standingOfHealthy(
            ObservedRequest call,
            NodeId coordinator,
            NodeId replica,
            Duration began,
            BiPredicate<NodeId, NodeId> isSlow) {
        if (!call.votes().isEmpty() && health.mayLoseVotes(coordinator, replica, began)) {
            return Standing.SUSPECT;
        }
        if (!isSlow.test(coordinator, replica)) {
            return Standing.HEALTHY;
        }
        // After a fault, TCP may still be backing off, or may find that its connection is gone.
        return isDetected(coordinator, replica, began) ? Standing.OVERLOADED : Standing.SUSPECT;
    }

    private Set<Need> needsOf(ObservedRequest call, NodeId coordinator, List<Node.State> states, Duration began) {
        var datacenter = ring.node(coordinator).location().datacenter();
        var needs = new LinkedHashSet<Need>();
        for (var state : states) {
            if (call.kind() == RequestType.SCHEMA) {
                needs.add(Need.ofSchemaChange(call, state.knowledge().view()));
            } else if (state.schema().keyspace(call.keyspace()).isPresent()) {
                boolean speculates = speculations.delay(call, state, began).isPresent();
                needs.addAll(Need.of(call, placement(call, state), coordinator, datacenter, speculates));
            }
        }
        needs.addAll(call.votes());
        return needs;
    }

    private Need.Placement placement(ObservedRequest call, Node.State state) {
        if (ringsAfter.size() > CACHED_VIEWS_MAX) {
            ringsAfter.clear();
        }
        var view = state.knowledge().view();
        var keyspace = state.schema().keyspace(call.keyspace()).orElseThrow().keyspace();
        return new Need.Placement(
                view,
                ringsAfter.computeIfAbsent(view, NaiveReplicas::after),
                keyspace.replication(),
                state.knowledge().placements());
    }

    private Standing standing(List<Node.State> states, NodeId replica, boolean isPending, Duration began) {
        var coordinator = states.get(0).node();
        long markedUp = states.stream()
                .filter(state -> state.knowledge().alive(coordinator).test(replica))
                .count();
        boolean isAble =
                (hasRole(replica, NodeRole.SERVING, began) || (isPending && hasRole(replica, NodeRole.JOINING, began)))
                        && !health.isAffected(replica, began)
                        && !health.isAffected(coordinator, replica, began);
        if (isAble && (markedUp == states.size() || isDetected(coordinator, replica, began))) {
            return Standing.HEALTHY;
        }
        var since = began.minus(health.detectionTime());
        if (isAble && haveKeptRoles(coordinator, replica, since) && !wereDisturbed(coordinator, replica, since)) {
            return Standing.CONVICTED;
        }
        boolean isGone = hasRole(replica, NodeRole.STOPPED, since) || health.areSeparated(coordinator, replica, since);
        return markedUp == 0 || (isGone && isDetected(coordinator, replica, began)) ? Standing.DOWN : Standing.SUSPECT;
    }

    /** Returns whether the coordinator has had the time and the evidence to find out whether the replica is up. */
    private boolean isDetected(NodeId coordinator, NodeId replica, Duration began) {
        var since = began.minus(health.detectionTime());
        return haveKeptRoles(coordinator, replica, since) && health.isSteady(coordinator, replica, since);
    }

    private boolean haveKeptRoles(NodeId one, NodeId other, Duration since) {
        return timelines.roleSince(one, since).isPresent()
                && timelines.roleSince(other, since).isPresent();
    }

    private boolean wereDisturbed(NodeId one, NodeId other, Duration since) {
        return health.isAffected(one, since) || health.isAffected(other, since) || health.isAffected(one, other, since);
    }
}
