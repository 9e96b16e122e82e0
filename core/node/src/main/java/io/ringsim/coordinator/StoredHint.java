package io.ringsim.coordinator;

import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.List;

/** A row of a node's hints table: a write that the node holds for a replica. Immutable. */
public record StoredHint(NodeId replica, Mutation mutation) {
    /**
     * Returns the hints in a partition of the hints table.
     *
     * @throws UnreadableException if a row cannot be deserialized
     */
    public static List<StoredHint> readAll(Partition segment) throws UnreadableException {
        var hints = new ArrayList<StoredHint>();
        for (var row : PeerTable.values(segment).entrySet()) {
            hints.add(new StoredHint(row.getKey().peer(), PeerTable.decode(Mutation.class, row.getValue())));
        }
        return hints;
    }
}
