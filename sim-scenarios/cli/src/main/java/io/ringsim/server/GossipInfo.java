package io.ringsim.server;

import io.ringsim.gossip.GossipState;
import io.ringsim.host.LiveRing;
import io.ringsim.report.Json;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Renders the status page {@code gossipinfo} for both kinds of membership. With Cassandra's gossip, an endpoint has a
 * heartbeat, and each of its application states has a version. With the cluster layer (Akka Cluster), an endpoint has no
 * heartbeat, and a single version covers its whole state.
 */
final class GossipInfo {
    private GossipInfo() {}

    static String text(LiveRing ring) {
        var text = new StringBuilder();
        for (var state : ring.gossip()) {
            text.append("/" + state.node() + "\n  generation:" + state.generation() + "\n");
            text.append("  heartbeat:" + state.heartbeat() + "\n");
            for (var value : state.states()) {
                text.append("  " + value.name() + ":" + value.version() + ":" + value.value() + "\n");
            }
        }
        for (var endpoint : clusterLayerStates(ring)) {
            text.append("/" + endpoint.node() + "\n  generation:" + endpoint.generation() + "\n");
            text.append("  version:" + endpoint.version() + "\n");
            applicationStates(endpoint).forEach((name, value) -> text.append("  " + name + ":" + value + "\n"));
        }
        return text.toString();
    }

    /** Returns the same fields for both kinds of membership. Gossip adds {@code heartbeat} and {@code states}. */
    static String json(LiveRing ring) {
        record Page(String schema, List<Map<String, Object>> endpoints) {}
        var rows = new ArrayList<Map<String, Object>>();
        for (var state : ring.gossip()) {
            rows.add(row(state));
        }
        for (var endpoint : clusterLayerStates(ring)) {
            rows.add(row(endpoint.node(), endpoint.generation(), endpoint.version(), Optional.of(endpoint)));
        }
        return Json.pretty(new Page("ringsim/live-gossipinfo/1", rows));
    }

    /** Returns the endpoints of the cluster layer, or an empty list if the ring uses Cassandra's gossip. */
    private static List<Endpoint> clusterLayerStates(LiveRing ring) {
        return ring.gossip().isEmpty() ? ring.host().endpoints() : List.of();
    }

    private static Map<String, Object> row(GossipState state) {
        var row = row(state.node(), state.generation(), state.version(), state.endpoint());
        row.put("heartbeat", state.heartbeat());
        row.put("states", state.states());
        return row;
    }

    private static Map<String, Object> row(NodeId node, int generation, int version, Optional<Endpoint> endpoint) {
        var row = new LinkedHashMap<String, Object>();
        row.put("node", node);
        row.put("generation", generation);
        row.put("version", version);
        endpoint.map(GossipInfo::applicationStates).ifPresent(row::putAll);
        return row;
    }

    private static Map<String, Object> applicationStates(Endpoint endpoint) {
        var tokens = endpoint.tokens();
        var values = new LinkedHashMap<String, Object>();
        values.put("STATUS", endpoint.status().name() + (tokens.isEmpty() ? "" : "," + tokens.get(0)));
        values.put("LOAD", endpoint.load());
        values.put("SCHEMA", endpoint.schemaVersion());
        values.put("DC", endpoint.location().datacenter());
        values.put("RACK", endpoint.location().rack());
        values.put("TOKENS", tokens.stream().map(Token::toString).collect(Collectors.joining(",")));
        return values;
    }
}
