package io.ringsim.coordinator;

import io.ringsim.data.Key;
import io.ringsim.data.TableId;
import java.util.Comparator;

/** A table and a partition key, which together identify a partition. */
public record PartitionId(TableId table, Key key) implements Comparable<PartitionId> {
    private static final Comparator<PartitionId> ORDER =
            Comparator.comparing(PartitionId::key).thenComparing(PartitionId::table);

    @Override
    public int compareTo(PartitionId other) {
        return ORDER.compare(this, other);
    }
}
