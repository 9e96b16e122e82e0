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
    /** The final reads may use every node. The driver does not retry them, because {@link FinalReads} does. */
    private static final ClientPolicy FINAL_READS =
            new ClientPolicy(ClientPolicy.Routing.RANDOM, List.of(), /* retries= */ 0, /* applicationRetries= */ 0);

    /** The coordinator of an attempt, which is the first node of the plan. */
    record Route(Contact coordinator, QueryPlan plan) {}

    private final Clients.Setup setup;
    private final ClientPolicy policy;
    private final boolean isForFinalReads;
    private final Randomness firstNodeRandom;
    private final Randomness shuffleRandom;
    private final Map<NodeId, Integer> inFlightCounts = new HashMap<>();

    ClientSession(Clients.Setup setup, boolean isForFinalReads, Randomness random) {
        this.setup = setup;
        this.policy = isForFinalReads ? FINAL_READS : setup.workload().policy();
        this.isForFinalReads = isForFinalReads;
        this.firstNodeRandom = random;
        this.shuffleRandom = random.fork("query plans");
    }

    private Map<NodeId, Contact> connectedNodes(Optional<String> localDatacenter) {
        var connectedNodes = new LinkedHashMap<NodeId, Contact>();
        for (var contact : setup.running().contacts()) {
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
     * Draws a random order of a client's coordinators for one new request, and returns a function that maps the request's
     * routing key to its first route. The route is empty if no node is connected.
     *
     * <p>The function draws no further random numbers. A caller can therefore look up the coordinator of a key, take a
     * write timestamp from that node's clock, and then route the write to the same node.
     */
    Function<Optional<Key>, Optional<Route>> newRouter(int client) {
        var datacenters = setup.running().datacenters();
        var localNodes =
                connectedNodes(isForFinalReads ? Optional.empty() : Optional.of(datacenters.datacenterOf(client)));
        boolean failsOver = localNodes.isEmpty() && datacenters.mayFailOver();
        var connectedNodes = failsOver ? connectedNodes(Optional.empty()) : localNodes;
        if (connectedNodes.isEmpty()) {
            return key -> Optional.empty();
        }

        var shuffled = new ArrayList<>(connectedNodes.keySet());
        // firstNodeRandom is shared with the caller, so it supplies exactly one number, whatever the size of the ring.
        Collections.swap(shuffled, 0, firstNodeRandom.nextInt(shuffled.size()));
        shuffleRandom.shuffle(shuffled.subList(1, shuffled.size()));

        // The driver takes its token map from one control connection.
        var controlNode = connectedNodes.values().iterator().next();
        return key -> {
            var replicas = key.map(Key::token)
                    .map(token -> controlNode
                            .replication()
                            .replicas(controlNode.view().ring(), token));
            return route(QueryPlan.of(policy, shuffled, replicas.orElse(List.of()), inFlightCounts), connectedNodes);
        };
    }

    /** Returns the route of the attempt after a response, or empty if the request is not retried. */
    Optional<Route> retry(Route last, RequestListener.Outcome outcome, RequestType type) {
        boolean isIdempotent = type != RequestType.COUNTER && type != RequestType.CONDITIONAL;
        return last.plan()
                .retryAfter(outcome, isIdempotent)
                .flatMap(next -> route(next, connectedNodes(Optional.empty())));
    }

    private static Optional<Route> route(QueryPlan plan, Map<NodeId, Contact> connectedNodes) {
        var remainingPlan = plan.skipClosed(node -> !connectedNodes.containsKey(node));
        return remainingPlan.nodes().stream()
                .findFirst()
                .map(connectedNodes::get)
                .map(first -> new Route(first, remainingPlan));
    }

    /** Counts a request as in flight at its coordinator. Token routing prefers replicas with fewer such requests. */
    void incrementInFlight(Route route) {
        inFlightCounts.merge(route.coordinator().node(), 1, Integer::sum);
    }

    void decrementInFlight(Route route) {
        inFlightCounts.merge(route.coordinator().node(), -1, Integer::sum);
    }
}
