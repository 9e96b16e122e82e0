package io.ringsim.gossip.cassandra;

import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Status;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All application states of a node at one version. Immutable, and shared by every gossiper that knows this version.
 *
 * <p>Within a generation all versions come from one counter, and a delta contains everything newer than the requested
 * version. A peer's copy is therefore always a prefix of the node's own history.
 *
 * @param version the version of the latest application state
 * @param heartbeat the heartbeat version at that time
 * @param endpoint the same state as a ring endpoint; null until the node has announced a STATUS
 */
record EndpointState(
        int version,
        int heartbeat,
        SortedMap<ApplicationState, VersionedValue> states,
        @Nullable Endpoint endpoint) {
    static final EndpointState EMPTY = new EndpointState(0, 0, new TreeMap<>(), null);

    EndpointState {
        states = Collections.unmodifiableSortedMap(new TreeMap<>(states));
    }

    /** Returns whether the node owns tokens in the ring. */
    boolean isMember() {
        return endpoint != null
                && switch (endpoint.status()) {
                    case NORMAL, LEAVING, MOVING, SHUTDOWN, HIBERNATE, REMOVING -> true;
                    case BOOT, BOOT_REPLACE, LEFT, REMOVED -> false;
                };
    }

    /**
     * Returns whether the status is one of Cassandra's dead states, in which the node is down regardless of heartbeats.
     */
    boolean isDeadState() {
        return endpoint != null && endpoint.status().isDead();
    }

    /** Returns whether another node has removed this node or is removing it. */
    boolean isRemoval() {
        return endpoint != null && endpoint.status().isRemoval();
    }

    /** Returns whether the node has left the ring or was removed from it. */
    boolean hasLeft() {
        return endpoint != null && endpoint.status().hasLeft();
    }

    boolean isShutdown() {
        return endpoint != null && endpoint.status() == Status.SHUTDOWN;
    }

    boolean isBootstrapping() {
        return endpoint != null && endpoint.status().isBootstrapping();
    }

    /** Returns the heartbeat version in a peer's copy of this state, given that copy's highest version. */
    int heartbeatAt(int maxVersion) {
        return maxVersion > version ? maxVersion : heartbeat;
    }

    /**
     * Returns when the state of a node that has left may be evicted, in epoch milliseconds, or {@link Long#MAX_VALUE}
     * for other nodes.
     */
    long expiresAtMillis() {
        if (!hasLeft()) {
            return Long.MAX_VALUE;
        }
        // The value is "LEFT,<token>,<expiry>" or "removed,<host ID>,<expiry>".
        var status = states.get(ApplicationState.STATUS);
        var parts = status == null ? new String[0] : status.value().split(",", -1);
        return parts.length == 3 ? Long.parseLong(parts[2]) : Long.MAX_VALUE;
    }
}
