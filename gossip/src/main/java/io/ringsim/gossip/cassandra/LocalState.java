package io.ringsim.gossip.cassandra;

import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Status;
import java.util.SortedMap;
import java.util.TreeMap;

/** The local node's own gossip state. Translates its ring endpoint into application states. */
final class LocalState {
    private final Generation incarnation;
    private final GossipSettings.Rules rules;
    private final GossipSettings.Timeouts timeouts;
    private Endpoint endpoint;
    private boolean isAnnounced;

    LocalState(
            Generation incarnation, Endpoint endpoint, GossipSettings.Rules rules, GossipSettings.Timeouts timeouts) {
        this.incarnation = incarnation;
        this.endpoint = endpoint;
        this.rules = rules;
        this.timeouts = timeouts;
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /**
     * Returns whether the node has announced a STATUS. Until then, peers know the node but it is not part of the ring.
     */
    boolean isAnnounced() {
        return isAnnounced;
    }

    /** Creates the local state of a preloaded node from its existing history. */
    static LocalState ofPreloadedNode(Generation incarnation, Endpoint endpoint, GossipSettings settings) {
        var latestEndpoint = incarnation.latestState().endpoint();
        var state = new LocalState(
                incarnation, latestEndpoint == null ? endpoint : latestEndpoint, settings.rules(), settings.timeouts());
        state.isAnnounced = latestEndpoint != null;
        return state;
    }

    /** Adds the application states that every node has at startup. */
    void addInitialStates() {
        var states = new TreeMap<ApplicationState, String>();
        states.put(ApplicationState.DC, endpoint.location().datacenter());
        states.put(ApplicationState.RACK, endpoint.location().rack());
        states.put(ApplicationState.HOST_ID, StateText.hostId(endpoint.node()));
        states.put(ApplicationState.NET_VERSION, messagingVersion());
        states.put(ApplicationState.RELEASE_VERSION, rules.release());
        states.put(ApplicationState.RPC_ADDRESS, "127.0.0.1");
        states.put(ApplicationState.SCHEMA, StateText.uuid(endpoint.schema()));
        addStates(states);
    }

    /** Returns Cassandra's {@code MessagingService.current_version} for the release. */
    private String messagingVersion() {
        if (rules.wire() == WireFormat.V4_1) {
            return "12";
        }
        return rules.release().startsWith("3.") ? "11" : "8";
    }

    /** Announces a new ring endpoint: TOKENS first, then STATUS. */
    void announce(Endpoint newEndpoint, long nowMillis) {
        isAnnounced = true;
        endpoint = newEndpoint;
        var tokens = new TreeMap<ApplicationState, String>();
        tokens.put(ApplicationState.TOKENS, StateText.tokens(newEndpoint.tokens()));
        if (newEndpoint.load() > 0) {
            tokens.put(ApplicationState.LOAD, StateText.load(newEndpoint.load()));
        }
        addStates(tokens);

        var status = new TreeMap<ApplicationState, String>();
        long expiresAtMillis = nowMillis + timeouts.leftExpiry().toMillis();
        status.put(ApplicationState.STATUS, StateText.status(newEndpoint, expiresAtMillis));
        if (newEndpoint.status() == Status.SHUTDOWN) {
            status.put(ApplicationState.RPC_READY, "false");
        }
        addStates(status);
    }

    /** Returns the application states that this node announces on behalf of a dead node. */
    SortedMap<ApplicationState, String> removalStates(Endpoint dead, long nowMillis) {
        var states = new TreeMap<ApplicationState, String>();
        states.put(
                ApplicationState.STATUS,
                StateText.status(dead, nowMillis + timeouts.leftExpiry().toMillis()));
        dead.remover()
                .forEach(coordinator ->
                        states.put(ApplicationState.REMOVAL_COORDINATOR, StateText.remover(coordinator)));
        return states;
    }

    void updateLoad(long load) {
        endpoint = endpoint.withLoad(endpoint.version(), load);
        var states = new TreeMap<ApplicationState, String>();
        states.put(ApplicationState.LOAD, StateText.load(load));
        addStates(states);
    }

    void updateSchema(String schema) {
        endpoint = endpoint.withSchema(endpoint.version(), schema);
        var states = new TreeMap<ApplicationState, String>();
        states.put(ApplicationState.SCHEMA, StateText.uuid(schema));
        addStates(states);
    }

    /** Adds application states to the history, and gives the ring endpoint the resulting version once it is announced. */
    private void addStates(SortedMap<ApplicationState, String> states) {
        var last = endpoint;
        var newState = incarnation.addStates(states, version -> isAnnounced ? withVersion(last, version) : null);
        if (newState.endpoint() != null) {
            endpoint = newState.endpoint();
        }
    }

    private static Endpoint withVersion(Endpoint endpoint, int version) {
        return new Endpoint(
                endpoint.node(),
                endpoint.location(),
                endpoint.generation(),
                version,
                endpoint.status(),
                endpoint.tokens(),
                endpoint.movingTo(),
                endpoint.replaces(),
                endpoint.schema(),
                endpoint.load());
    }
}
