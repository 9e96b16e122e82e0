package io.ringsim.server;

import io.ringsim.host.LiveRing;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.schema.Schema;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The cluster metadata as one host knows it, for {@code ringsim info} and the metrics. The components are the JSON fields.
 *
 * @param ring the identity of the ring
 * @param entry the epoch and the hash; hosts with one epoch and different hashes have different histories
 * @param changing the nodes that are joining, leaving or moving
 * @param majority the number of voters that a change needs
 */
record MetadataSummary(
        String ring,
        long epoch,
        String entry,
        String schemaVersion,
        List<NodeId> members,
        SortedMap<NodeId, Status> changing,
        int majority,
        List<VoterRow> voters) {
    record VoterRow(NodeId node, String host, String datacenter, String rack, boolean up) {}

    /** Returns the summary, or empty if no node of the host takes part in a ring. */
    static Optional<MetadataSummary> of(LiveRing ring) {
        return ring.metadata().map(metadata -> of(metadata, ring));
    }

    private static MetadataSummary of(ClusterMetadata metadata, LiveRing ring) {
        var changing = new TreeMap<NodeId, Status>();
        for (var placement : metadata.topology().placements()) {
            if (placement.status() != Status.NORMAL) {
                changing.put(placement.node(), placement.status());
            }
        }
        var voters = metadata.voters().stream()
                .map(voter -> new VoterRow(
                        voter.node(),
                        voter.host(),
                        voter.location().datacenter(),
                        voter.location().rack(),
                        ring.isUp(voter.node())));
        return new MetadataSummary(
                metadata.history().ring(),
                metadata.epoch(),
                metadata.history().newest().toString(),
                Schema.uuid(metadata.schema().version()).toString(),
                List.copyOf(ring.members().nodes()),
                changing,
                metadata.majority(),
                voters.toList());
    }

    long votersUp() {
        return voters.stream().filter(VoterRow::up).count();
    }
}
