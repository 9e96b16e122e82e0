package io.ringsim.plan;

import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.sized.Compaction;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** The size of a table on each member, with the number of SSTables per node. */
public record TableSize(TableId id, SortedMap<NodeId, Long> bytes, int sstables, Compaction compaction) {
    public TableSize {
        bytes = Collections.unmodifiableSortedMap(new TreeMap<>(bytes));
    }

    long on(NodeId node) {
        return bytes.getOrDefault(node, 0L);
    }
}
