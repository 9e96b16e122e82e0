package io.ringsim.bench.storage;

import io.ringsim.storage.commitlog.CommitLogPosition;
import io.ringsim.storage.memtable.Memtable;
import io.ringsim.workload.Percentiles;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/** Measures the heap footprint of rows in a memtable, including their keys and values. */
record MemtableMemory(int rows) {
    /** Returns the heap bytes per million rows. */
    Percentiles<Double> perMillion(int rounds) {
        List<Double> samples = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            long before = measureUsedHeap();
            var memtable = fillMemtable();
            long after = measureUsedHeap();
            if (memtable.partitionCount() != rows) {
                throw new IllegalStateException(
                        memtable.partitionCount() + " of " + rows + " rows are in the memtable");
            }
            samples.add((after - before) * 1e6 / rows);
        }
        return new Percentiles<>(samples);
    }

    private Memtable fillMemtable() {
        var memtable = new Memtable(SampleRows.TABLE, CommitLogPosition.NONE, /* createdNanos= */ 0);
        var sample = SampleRows.of(rows, /* seed= */ 1);
        for (int i = 0; i < rows; i++) {
            memtable.put(sample.partition(i));
        }
        return memtable;
    }

    private static long measureUsedHeap() {
        for (int i = 0; i < 3; i++) {
            System.gc();
        }
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
