package io.ringsim.gossip.cassandra;

import io.ringsim.gossip.ListenerState;
import io.ringsim.ring.Endpoint;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Batches changes to the endpoints and reachability of a node's peers, and sends them to the node's listener. */
final class PeerChangeNotifier {
    private final Directory directory;
    private final PeerVersions view;
    private final Quarantine quarantine;
    private final BitSet reachablePeers = new BitSet();
    private @Nullable ListenerState listener;
    private boolean hasReachabilityChanged;

    PeerChangeNotifier(Directory directory, PeerVersions view, Quarantine quarantine) {
        this.directory = directory;
        this.view = view;
        this.quarantine = quarantine;
    }

    void setListener(ListenerState listener) {
        this.listener = listener;
    }

    /** Reports all nodes of a preloaded ring as known and reachable. */
    void preload(Gossip.PreloadedRing ring) {
        reachablePeers.or(ring.numbers());
        reachablePeers.clear(view.self);
        if (listener != null) {
            listener.publishAll(ring.numbers(), ring.endpoints());
        }
        hasReachabilityChanged = true;
        flush();
    }

    /** Marks a node as changed, for the next notification. */
    void markChanged(int node) {
        if (listener != null && state(node).endpoint() != null) {
            listener.markChanged(node);
        }
        updateReachability(node);
    }

    /** Updates a node's reachability, for the next notification. */
    void updateReachability(int node) {
        var endpoint = view.isLive(node) ? state(node).endpoint() : null;
        boolean isReachable = endpoint != null && endpoint.status().canBeMarkedUp();
        if (isReachable != reachablePeers.get(node)) {
            reachablePeers.set(node, isReachable);
            hasReachabilityChanged = true;
        }
    }

    /** Sends the pending changes to the listener. */
    void flush() {
        if (listener == null) {
            return;
        }
        if (listener.hasChanges()) {
            listener.publishChanges(this::endpoint);
        }
        if (hasReachabilityChanged) {
            hasReachabilityChanged = false;
            listener.publishReachability(reachablePeers, /* down= */ new BitSet());
        }
    }

    void publishRemoved(int node) {
        flush();
        if (listener != null) {
            listener.publishRemoved(node);
        }
    }

    /**
     * Returns the endpoint to report, or null if the node is unknown or has not announced a status. If an evicted node
     * returns with only a newer heartbeat, its endpoint takes the heartbeat's version, so that it is newer than the
     * endpoint that was reported before the eviction.
     */
    private @Nullable Endpoint endpoint(int node) {
        if (!view.knows(node)) {
            return null;
        }
        var endpoint = state(node).endpoint();
        var incarnation = directory.incarnation(node, view.codes[node]);
        if (endpoint == null || incarnation.base + endpoint.version() > quarantine.codeAtEviction(node)) {
            return endpoint;
        }
        return endpoint.withLoad(incarnation.versionOf(view.codes[node]), endpoint.load());
    }

    private EndpointState state(int node) {
        return directory.stateAt(node, view.codes[node]);
    }
}
