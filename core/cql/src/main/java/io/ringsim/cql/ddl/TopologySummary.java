package io.ringsim.cql.ddl;

import java.util.Collections;
import java.util.List;

/** The datacenter of each node, against which a keyspace's replication settings are validated. */
public record TopologySummary(List<String> datacenterOfNodes) {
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
