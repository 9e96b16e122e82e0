package io.ringsim.coordinator;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Proximity;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import java.util.ArrayList;
import java.util.Arrays;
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

    /** For each part of the consistency requirement, the number of responses, and the indexes of the replicas that count. */
    private final int[] required;

    private final int[][] counted;

    private RequestTargets(List<NodeId> contacts, List<NodeId> spares, ConsistencyRequirement requirement) {
        this.contacts = contacts;
        this.replicas = new ArrayList<>(contacts);
        replicas.addAll(spares);
        var parts = requirement.allParts();
        required = new int[parts.size()];
        counted = new int[parts.size()][];
        for (int i = 0; i < required.length; i++) {
            var among = new ArrayList<>(parts.get(i).among());
            among.retainAll(replicas);
            required[i] = parts.get(i).count();
            counted[i] = new int[among.size()];
            Arrays.setAll(counted[i], index -> replicas.indexOf(among.get(index)));
        }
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
        var from = view.location(coordinator);
        var plan = rule.isPresent()
                ? WritePlan.of(view, keyspace, token, level, from, isAlive).withRule(rule.get())
                : WritePlan.inAllRings(view, keyspace, token, level, from, isAlive);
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

    /** Returns the time at which the consistency level is met, given the response time of each of the {@link #replicas}. */
    public long completion(long[] responses) {
        long latest = 0;
        for (int part = 0; part < required.length; part++) {
            for (int replica : counted[part]) {
                int earlier = 0;
                for (int other : counted[part]) {
                    earlier += responses[other] < responses[replica] ? 1 : 0;
                }
                if (earlier < required[part]) {
                    latest = Math.max(latest, responses[replica]);
                }
            }
        }
        return latest;
    }

    /** Returns the nodes that receive a write if the topology comes from the metadata log, and all nodes are up. */
    public static List<NodeId> inAllRings(RingView view, Keyspace keyspace, Token token) {
        var anywhere = view.location(view.ring().owner(token));
        return WritePlan.inAllRings(view, keyspace, token, ConsistencyLevel.ONE, anywhere, any -> true)
                .alive();
    }
}
