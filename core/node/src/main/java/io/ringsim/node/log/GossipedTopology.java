package io.ringsim.node.log;

import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.spi.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The topology source of the profiles that emulate Cassandra. The node's view of the ring follows the statuses in
 * gossip, and the entries of the metadata log do not change it.
 */
final class GossipedTopology implements TopologySource {
    /** The dead node that each node in BOOT_REPLACE replaces. The dead node has departed once its replacement is NORMAL. */
    private final SortedMap<NodeId, NodeId> replacedByNode = new TreeMap<>();

    @Override
    public boolean hasFollowed(long epoch) {
        return true;
    }

    @Override
    public boolean letsOperationsSetStage() {
        return true;
    }

    @Override
    public List<NodeId> trackUnrecordedDepartures(Membership.Event event) {
        return switch (event) {
            case Membership.EndpointsChanged changed -> trackDepartures(changed.endpoints());
            // A member is evicted if another node has taken its tokens.
            case Membership.EndpointRemoved evicted -> List.of(evicted.node());
            default -> List.of();
        };
    }

    /** The saved peers of a member are all that is left of a departure once every node has restarted. */
    @Override
    public List<NodeId> findUnrecordedDepartures(MetadataLog.Local local) {
        if (!local.record().isMember()) {
            return List.of();
        }
        return local.metadata().committed().stream()
                .flatMap(entry -> entry.voterNames().stream())
                .filter(voter -> !local.knowledge().view().knows(voter))
                .toList();
    }

    private List<NodeId> trackDepartures(List<Endpoint> updates) {
        var departed = new ArrayList<NodeId>();
        for (var state : updates) {
            if (state.status().hasLeft()) {
                departed.add(state.node());
            } else if (state.status() == Status.BOOT_REPLACE) {
                replacedByNode.put(state.node(), state.replaces().get(0));
            } else if (state.status() == Status.NORMAL && replacedByNode.containsKey(state.node())) {
                departed.add(replacedByNode.remove(state.node()));
            }
        }
        return departed;
    }
}
