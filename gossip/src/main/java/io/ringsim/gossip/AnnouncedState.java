package io.ringsim.gossip;

import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The latest state that a node has announced. Only the node itself writes its state, until a peer removes the node
 * under a higher generation. The newer of two states therefore always wins.
 *
 * @param number the node's index in the membership layer
 * @param version increases with every change within a generation, including changes that the endpoint does not show
 * @param unreachable the peers from which this node receives no heartbeats
 * @param expires when the state of a node that {@linkplain Status#hasLeft() has left} is evicted, in nanoseconds of
 *     virtual time; {@link Long#MAX_VALUE} for other nodes
 */
public record AnnouncedState(
        int number, Endpoint endpoint, int version, List<UnreachablePeer> unreachable, long expires) {
    /** The size of the fields whose length does not vary. */
    private static final long FIXED_BYTES = 32;

    /** The size of the length that precedes a list or a token. */
    private static final long LENGTH_BYTES = Integer.BYTES;

    /** A node's report that a specific generation of a peer is unreachable. */
    public record UnreachablePeer(int number, NodeId peer, int generation) {}

    public AnnouncedState {
        unreachable = List.copyOf(unreachable);
    }

    public NodeId node() {
        return endpoint.node();
    }

    public int generation() {
        return endpoint.generation();
    }

    /**
     * Returns whether this state supersedes {@code previous}, comparing first the generation and then the version.
     * Returns true if there is no previous state.
     */
    public boolean isNewerThan(@Nullable AnnouncedState previous) {
        if (previous == null) {
            return true;
        }
        return generation() != previous.generation()
                ? generation() > previous.generation()
                : version > previous.version;
    }

    /**
     * Returns whether this state differs from {@code previous} in generation, status or unreachable peers. Returns true
     * if there is no previous state.
     */
    public boolean changesMembers(@Nullable AnnouncedState previous) {
        return previous == null
                || previous.generation() != generation()
                || previous.endpoint().status() != endpoint.status()
                || !previous.unreachable().equals(unreachable);
    }

    /**
     * Returns whether the node is a cluster member according to its own status. A hibernating node is a member,
     * although it is marked down.
     */
    public boolean isActiveMember() {
        return endpoint.status().canBeMarkedUp() || endpoint.status() == Status.HIBERNATE;
    }

    /** Returns a hash of the node index, generation and version, mixed as in SplitMix64. */
    long fingerprint() {
        long hash = ((long) generation() << 32 | (version & 0xFFFF_FFFFL)) + number * 0x9E3779B97F4A7C15L;
        hash = (hash ^ (hash >>> 30)) * 0xBF58476D1CE4E5B9L;
        hash = (hash ^ (hash >>> 27)) * 0x94D049BB133111EBL;
        return hash ^ (hash >>> 31);
    }

    /** Returns the serialized size in bytes. */
    public long bytes() {
        long bytes = FIXED_BYTES + textBytes(node().value()) + textBytes(endpoint.schema());
        bytes += textBytes(endpoint.location().datacenter())
                + textBytes(endpoint.location().rack());
        bytes += tokenBytes(endpoint.tokens()) + tokenBytes(endpoint.movingTo());
        for (var replaced : endpoint.replaces()) {
            bytes += textBytes(replaced.value());
        }
        for (var report : unreachable) {
            bytes += Integer.BYTES + textBytes(report.peer().value());
        }
        return bytes;
    }

    private static long tokenBytes(List<Token> tokens) {
        if (tokens.isEmpty() || tokens.get(0) instanceof Token.LongToken) {
            return LENGTH_BYTES + (LENGTH_BYTES + Long.BYTES) * tokens.size();
        }
        long bytes = LENGTH_BYTES;
        for (var token : tokens) {
            bytes += LENGTH_BYTES + token.toString().length();
        }
        return bytes;
    }

    private static long textBytes(String text) {
        return (long) Short.BYTES + text.length();
    }
}
