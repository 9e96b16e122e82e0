package io.ringsim.process;

import io.ringsim.ring.NodeId;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import java.util.List;
import java.util.Map;

/**
 * The data of one table that replicas lack. The map must not be modified.
 *
 * @param byReplica the initial data and the declared writes that each replica lacks
 */
public record MissingData(Map<NodeId, SizedData> byReplica) {
    /** Returns the ranges with some data that every one of the replicas lacks, or no range if there is no replica. */
    public Coverage rangesMissedBy(List<NodeId> replicas) {
        if (replicas.isEmpty() || !byReplica.keySet().containsAll(replicas)) {
            return Coverage.NONE;
        }
        var common = byReplica.getOrDefault(replicas.get(0), SizedData.NONE);
        for (var replica : replicas.subList(1, replicas.size())) {
            common = common.minus(common.minus(byReplica.getOrDefault(replica, SizedData.NONE)));
        }
        return common.coverage();
    }
}
