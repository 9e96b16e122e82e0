package io.ringsim.workload;

import io.ringsim.client.RequestListener;
import io.ringsim.data.Key;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A client's view of its connections, which routes its requests by their {@link QueryPlan}s. Not thread-safe. */
final class ClientSession {
    /** The final reads may use every node, and {@link FinalReads} retries them. */
    private static final ClientPolicy FINAL_READS = new ClientPolicy(ClientPolicy.Routing.RANDOM, List.of(), 0, 0);

    /** The coordinator of an attempt, which is the first node of the plan. */
    record Route(Contact coordinator, QueryPlan plan) {}

    private final Clients.Setup setup;
    private final ClientPolicy policy;
    private final boolean isForFinalReads;
    private final Randomness firstNodeRandom;
    private final Randomness shuffleRandom;
    private final Map<NodeId, Integer> inFlight = new HashMap<>();

    ClientSession(Clients.Setup setup, boolean isForFinalReads, Randomness random) {
        this.setup = setup;
        this.policy = isForFinalReads ? FINAL_READS : setup.workload().policy();
        this.isForFinalReads = isForFinalReads;
        this.firstNodeRandom = random;
        this.shuffleRandom = random.fork("query plans");
    }

    private Map<NodeId, Contact> connectedNodes(Optional<String> localDatacenter) {
        var connectedNodes = new LinkedHashMap<NodeId, Contact>();
        for (var contact : setup.handle().contacts()) {
            boolean isLocal = localDatacenter.map(contact.datacenter()::equals).orElse(true);
            boolean isAllowed =
                    policy.coordinators().isEmpty() || policy.coordinators().contains(contact.node());
            if (contact.isConnected() && isLocal && isAllowed) {
                connectedNodes.put(contact.node(), contact);
            }
        }
        return connectedNodes;
    }

    /**
     * Returns the function from the routing key of a new request to its first route, which is empty if no node is
     * connected. Equal keys give equal routes, so a write can take its timestamp from the clock of its coordinator.
     */
    Function<Optional<Key>, Optional<Route>> router() {
        var connectedNodes = connectedNodes(
                isForFinalReads ? Optional.empty() : setup.handle().datacenter());
        if (connectedNodes.isEmpty()) {
            return key -> Optional.empty();
        }

        var shuffled = new ArrayList<>(connectedNodes.keySet());
        // The caller's random numbers advance by one, whatever the size of the ring.
        Collections.swap(shuffled, 0, firstNodeRandom.nextInt(shuffled.size()));
        shuffleRandom.shuffle(shuffled.subList(1, shuffled.size()));

        // The driver takes its token map from one control connection.
        var controlNode = connectedNodes.values().iterator().next();
        return key -> {
            var replicas = key.map(Key::token)
                    .map(token -> controlNode
                            .replication()
                            .replicas(controlNode.view().ring(), token));
            return route(QueryPlan.of(policy, shuffled, replicas.orElse(List.of()), inFlight), connectedNodes);
        };
    }

    /** Returns the route of the attempt after a response, or empty if the request is not retried. */
    Optional<Route> retry(Route last, RequestListener.Outcome outcome, RequestType type) {
        boolean isIdempotent = type != RequestType.COUNTER && type != RequestType.CONDITIONAL;
        return last.plan().after(outcome, isIdempotent).flatMap(next -> route(next, connectedNodes(Optional.empty())));
    }

    private static Optional<Route> route(QueryPlan plan, Map<NodeId, Contact> connectedNodes) {
        var remainingPlan = plan.skipping(node -> !connectedNodes.containsKey(node));
        return remainingPlan.nodes().stream()
                .findFirst()
                .map(connectedNodes::get)
                .map(first -> new Route(first, remainingPlan));
    }

    /** Changes the number of requests that a coordinator has not answered. */
    void addInFlight(Route route, int requests) {
        inFlight.merge(route.coordinator().node(), requests, Integer::sum);
    }
}
