package io.ringsim.ring;

import java.util.List;
import java.util.Objects;

/** The fields of an {@link Endpoint} that affect the ring. */
record RingChange(
        NodeId node,
        Location location,
        int generation,
        Status status,
        List<Token> tokens,
        List<Token> movingTo,
        List<NodeId> replaces) {
    static RingChange of(Endpoint endpoint) {
        return new RingChange(
                endpoint.node(),
                endpoint.location(),
                endpoint.generation(),
                endpoint.status(),
                endpoint.tokens(),
                endpoint.movingTo(),
                endpoint.replaces());
    }

    /** Leaves out the tokens, because every node of a simulation looks up the same change in a cache. */
    @Override
    public int hashCode() {
        return Objects.hash(node, generation, status);
    }
}
