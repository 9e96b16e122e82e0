package io.ringsim.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ringsim.data.Bytes;
import io.ringsim.data.Deletion;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeTombstone;
import io.ringsim.data.Slice;
import io.ringsim.spi.Tracing;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures the work for a partition with many range tombstones by the bytes that it allocates. */
@Tag("full")
class RangeDeletionCostTest extends TableWorld {
    private static long allocatedBytes() {
        return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }

    private void deleteRanges(int partition, int count, int offset) {
        for (int i = 0; i < count; i++) {
            var slice = Slice.of(Bytes.utf8("r" + (100_000 + 2 * i + offset)));
            write(
                    ORDERS.id(),
                    Partition.deleted(key(partition), new RangeTombstone(slice, new Deletion(1, Integer.MAX_VALUE))));
        }
    }

    /** Returns the bytes for writing, flushing, reading and compacting. */
    private List<Long> costs(int partition, int count) throws IOException {
        var marks = new ArrayList<>(List.of(allocatedBytes()));
        deleteRanges(partition, count, 0);
        marks.add(allocatedBytes());
        flush();
        marks.add(allocatedBytes());
        deleteRanges(partition, count, 1);
        marks.add(allocatedBytes());
        var read = orders.read(PartitionQuery.all(ORDERS.id(), key(partition)), Tracing.NONE);
        marks.add(allocatedBytes());
        flush();
        settled(orders::compactAll);
        marks.add(allocatedBytes());

        assertThat(read.rangeTombstones()).hasSize(2 * count);
        var costs = new ArrayList<Long>();
        for (int i = 1; i < marks.size(); i++) {
            costs.add(marks.get(i) - marks.get(i - 1));
        }
        return costs;
    }

    @Test
    void eightTimesTheRangeDeletionsCostAtMostSixteenTimesAsMuchInEachStep() throws IOException {
        var few = costs(1, 1_000);
        var many = costs(2, 8_000);

        for (int step = 0; step < few.size(); step++) {
            assertThat(many.get(step)).as("step %d", step).isLessThan(16 * few.get(step));
        }
    }
}
