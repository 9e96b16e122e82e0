package io.ringsim.gossip.cluster;

import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;

/**
 * The replicated state of one node. Only the node's own host writes it, until another host removes the dead node under
 * a higher generation. If two hosts do that concurrently, their entries have different versions.
 *
 * <p>When two entries conflict, the higher generation wins, then the higher version. At the same version, evicted beats
 * stopped, and stopped beats running. Hosts that have received the same entries therefore agree, regardless of the
 * order of arrival.
 */
sealed interface Entry {
    /** The expiry time of an entry that never expires. */
    long NEVER = Long.MAX_VALUE;

    NodeId node();

    int generation();

    int version();

    /**
     * The state of a known node, as announced by its own host or by a node that is removing it.
     *
     * @param isRunning whether the node's membership actor is running, as far as its host knows
     * @param host the last host that the node ran on
     * @param expires when the entry is evicted, in epoch milliseconds; {@link #NEVER} unless the node
     *     {@linkplain Status#hasLeft() has left}
     */
    record Present(Endpoint endpoint, Incarnation host, boolean isRunning, long expires) implements Entry {
        @Override
        public NodeId node() {
            return endpoint.node();
        }

        @Override
        public int generation() {
            return endpoint.generation();
        }

        @Override
        public int version() {
            return endpoint.version();
        }

        /**
         * Returns whether {@link #host} is a host on which the node has run. That is not the case for an entry of
         * version 0, which a peer restored from its saved members: such an entry names the host of that peer.
         */
        boolean hasHost() {
            return version() > 0;
        }

        Present asStopped() {
            return new Present(endpoint, host, /* isRunning= */ false, expires);
        }

        /** Returns whether the node is up, provided that its host is. */
        boolean isActive() {
            return isRunning && endpoint.status().canBeMarkedUp();
        }

        /** Returns the entry that a peer's host writes to remove this dead node. */
        Present withRemoval(Endpoint dead, long expiresAt) {
            return new Present(dead, host, /* isRunning= */ false, expiresAt);
        }

        /** Returns the tombstone that evicts this entry. */
        Removed tombstone() {
            return new Removed(node(), generation(), version());
        }
    }

    /**
     * The tombstone of an evicted node, which any host may write. It takes about 20 bytes and is kept for the lifetime
     * of the cluster, so that a host that missed the eviction cannot resurrect the node.
     */
    record Removed(NodeId node, int generation, int version) implements Entry {}

    /** Returns whether this entry wins over the other. */
    default boolean isNewerThan(Entry other) {
        if (generation() != other.generation()) {
            return generation() > other.generation();
        } else if (version() != other.version()) {
            return version() > other.version();
        } else if (rank() != other.rank()) {
            return rank() > other.rank();
        }
        // Two hosts claim one node. That is an error, but all hosts must still pick the same winner.
        return this instanceof Present local
                && other instanceof Present remote
                && local.host().compareTo(remote.host()) > 0;
    }

    /** Returns the precedence among entries of the same version: running, then stopped, then evicted. */
    private int rank() {
        if (this instanceof Present present) {
            return present.isRunning() ? 0 : 1;
        }
        return 2;
    }
}
