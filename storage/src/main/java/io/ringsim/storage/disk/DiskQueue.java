package io.ringsim.storage.disk;

import io.ringsim.resource.ResourceQueue;
import io.ringsim.runtime.BusyTime;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import java.util.function.LongUnaryOperator;

/** The queue of a simulated disk, which all tables of a node share. Times are virtual nanoseconds. Not thread-safe. */
public final class DiskQueue {
    private final ResourceQueue resource;
    private final long slice;
    private BusyTime busy = new BusyTime();
    private double sstablesPerRead = 1;

    /** Creates the queue of a disk with the given read throughput in bytes per second, or 0 for no limit. */
    public DiskQueue(long bytesPerSecond, Randomness random) {
        this.slice = nanosFor(ResourceQueue.SLICE_BYTES, bytesPerSecond);
        this.resource = new ResourceQueue(1, slice, random);
    }

    /** Returns the time to transfer the bytes at the given throughput, which is 0 for no limit. */
    public static long nanosFor(long bytes, long bytesPerSecond) {
        return bytesPerSecond == 0 ? 0 : (long) (bytes * 1e9 / bytesPerSecond);
    }

    /** Returns the underlying queue, for faults, background load and utilization. */
    public ResourceQueue resource() {
        return resource;
    }

    /** Multiplies the cost of each partition read by the mean number of SSTables that it visits. */
    public void setSSTablesPerRead(double sstables) {
        sstablesPerRead = sstables;
    }

    /** Returns the service time of a read that costs so much for one SSTable on a healthy disk. */
    public long readNanos(long now, long cost) {
        return resource.endOf(now, (long) (cost * sstablesPerRead)) - now;
    }

    /** Queues sequential I/O, and returns the time from now until it completes. */
    public long transfer(long now, long cost) {
        return pendingUntil(now, resource.bulk(now, cost));
    }

    private long pendingUntil(long now, long end) {
        busy.add(now, end);
        return end - now;
    }

    /** Returns the total time since the last {@link #clear} during which an operation was pending, including stalls. */
    public long busyNanos(long now) {
        return busy.totalAt(now);
    }

    /** Discards the work of a process that has ended. */
    public void clear(long now) {
        resource.clear(now);
        busy = new BusyTime();
    }

    /**
     * Returns the time source for a store on a simulated disk.
     *
     * @param readCost maps the bytes that a partition read returns to its service time. That time replaces the cost of
     *     the read's own operations, because a simulated table is so small that it often fits into a memtable.
     */
    public DiskTime timeOf(SimulatedDisk disk, Clock clock, LongUnaryOperator readCost) {
        return new DiskTime() {
            private long readBytes = -1;
            private long writeBack;

            @Override
            public void beginRead() {
                // Commit log writes are written back asynchronously. A read must not pay for them.
                writeBack += disk.takeTransferCost();
            }

            @Override
            public void endRead(long bytes) {
                readBytes = bytes;
            }

            @Override
            public long pendingNanos() {
                return disk.pendingCost();
            }

            @Override
            public long takeNanos() {
                boolean isRead = readBytes >= 0;
                long transfers = Math.max(1, disk.transfers());
                long measured = disk.takeTransferCost();
                long cost = isRead ? (long) (readCost.applyAsLong(readBytes) * sstablesPerRead) : measured;

                long sync = disk.takeCost();
                readBytes = -1;
                if (sync == Long.MAX_VALUE || (cost == 0 && sync == 0)) {
                    return sync;
                }
                long now = clock.nanos();
                long end = isRead ? resource.requestOrShed(now, cost) : request(now, cost, transfers);
                if (writeBack > 0) {
                    resource.bulk(now, writeBack);
                    writeBack = 0;
                }
                // An fsync makes its caller wait, while the device serves other requests.
                return pendingUntil(now, resource.endOf(end, sync));
            }
        };
    }

    private long request(long now, long cost, long transfers) {
        return cost <= slice ? resource.request(now, cost) : resource.bulk(now, cost, cost / transfers);
    }
}
