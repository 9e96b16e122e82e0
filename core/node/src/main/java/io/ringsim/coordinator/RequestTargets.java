package io.ringsim.coordinator;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Proximity;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/** The replicas to which a coordinator sends one request, and the responses that it needs. Immutable. */
@API(status = API.Status.INTERNAL)
public final class RequestTargets {

    private static final RequestTargets UNAVAILABLE =
            new RequestTargets(List.of(), List.of(), ConsistencyRequirement.NONE);

    private final List<NodeId> contacts;
    private final List<NodeId> replicas;
    private final ConsistencyRequirement requirement;

    private RequestTargets(List<NodeId> contacts, List<NodeId> spares, ConsistencyRequirement requirement) {
        this.contacts = contacts;
        this.replicas = new ArrayList<>(contacts);
        replicas.addAll(spares);
        this.requirement = requirement;
    }

    /** Plans a read as a coordinator does. */
    public static RequestTargets ofRead(
            RingView view,
            Keyspace keyspace,
            Token token,
            ConsistencyLevel level,
            NodeId coordinator,
            Proximity proximity,
            Predicate<NodeId> isAlive) {
        var plan = ReadPlan.of(view, keyspace, token, level, coordinator, proximity, isAlive);
        return plan.unavailable().isPresent()
                ? UNAVAILABLE
                : new RequestTargets(plan.contacts(), plan.spares(), plan.requirement());
    }

    /**
     * Plans a write as a coordinator does.
     *
     * @param rule how pending replicas count; empty if the topology comes from the metadata log
     */
    public static RequestTargets ofWrite(
            RingView view,
            Keyspace keyspace,
            Token token,
            ConsistencyLevel level,
            NodeId coordinator,
            Optional<AcknowledgementRule> rule,
            Predicate<NodeId> isAlive) {
        var coordinatorLocation = view.location(coordinator);
        var plan = rule.isPresent()
                ? WritePlan.of(view, keyspace, token, level, coordinatorLocation, isAlive)
                        .withRule(rule.get())
                : WritePlan.inAllRings(view, keyspace, token, level, coordinatorLocation, isAlive);
        return plan.unavailable().isPresent()
                ? UNAVAILABLE
                : new RequestTargets(plan.alive(), List.of(), plan.requirement());
    }

    /** Returns the replicas that get the request at once; none if it is unavailable. */
    public List<NodeId> contacts() {
        return contacts;
    }

    /** Returns the contacts, followed by the replicas that a speculative retry adds. */
    public List<NodeId> replicas() {
        return Collections.unmodifiableList(replicas);
    }

    /** Returns whether responses from the given replicas meet the consistency level. */
    public boolean isMetBy(List<NodeId> responders) {
        return requirement.isMetBy(responders);
    }

    /** Returns the nodes that receive a write if the topology comes from the metadata log, and all nodes are up. */
    public static List<NodeId> writeTargetsInAllRings(RingView view, Keyspace keyspace, Token token) {
        var ownerLocation = view.location(view.ring().owner(token));
        return WritePlan.inAllRings(view, keyspace, token, ConsistencyLevel.ONE, ownerLocation, any -> true)
                .alive();
    }
}
