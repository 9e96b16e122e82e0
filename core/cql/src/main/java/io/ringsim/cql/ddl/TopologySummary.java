package io.ringsim.cql.ddl;

import java.util.Collections;
import java.util.List;

/**
 * The datacenter of each node, against which a keyspace's replication settings are validated.
 *
 * @param streamsToNewReplicas whether a change of replication streams its data, so that it needs no repair
 */
public record TopologySummary(List<String> datacenterOfNodes, boolean streamsToNewReplicas) {
    public TopologySummary {
        datacenterOfNodes = List.copyOf(datacenterOfNodes);
    }

    int nodeCount() {
        return datacenterOfNodes.size();
    }

    int nodeCount(String datacenter) {
        return Collections.frequency(datacenterOfNodes, datacenter);
    }

    List<String> datacenters() {
        return datacenterOfNodes.stream().distinct().toList();
    }
}
