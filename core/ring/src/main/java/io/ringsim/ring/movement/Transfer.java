package io.ringsim.ring.movement;

import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import java.util.Collection;
import java.util.List;
import org.apiguardian.api.API;

/**
 * One token range of one keyspace to be streamed from one node to another. Immutable.
 *
 * @param from the sender
 * @param to the receiver
 */
@API(status = API.Status.EXPERIMENTAL)
public record Transfer(String keyspace, TokenRange range, NodeId from, NodeId to) {
    @Override
    public String toString() {
        return keyspace + " " + range + " " + from + " -> " + to;
    }

    /** Returns the parts of this transfer that are outside the given ranges. */
    @API(status = API.Status.INTERNAL)
    public List<Transfer> without(Collection<TokenRange> ranges) {
        return range.subtract(ranges).stream()
                .map(part -> new Transfer(keyspace, part, from, to))
                .toList();
    }
}
