package io.ringsim.storage.disk;

import io.ringsim.resource.ResourceQueue;
import io.ringsim.runtime.BusyTime;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import java.util.function.LongUnaryOperator;

/**
 * The queue of a simulated disk, which all tables of a node share. Times are virtual nanoseconds. The cost of an operation
 * is its service time on an idle, healthy disk. Not thread-safe.
 */
public final class DiskQueue {
    private final ResourceQueue resource;
    private final long sliceNanos;
    private BusyTime busy = new BusyTime();
    private double sstablesPerRead = 1;

    /** Creates the queue of a disk with the given read throughput in bytes per second, or 0 for no limit. */
    public DiskQueue(long bytesPerSecond, Randomness random) {
        this.sliceNanos = nanosFor(ResourceQueue.SLICE_BYTES, bytesPerSecond);
        this.resource = new ResourceQueue(/* serverCount= */ 1, sliceNanos, random);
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

    /**
     * Returns the service time of a partition read that starts now, including any slowdown. Queues nothing.
     *
     * @param costNanos the cost of reading the partition from one SSTable
     */
    public long readNanos(long now, long costNanos) {
        return resource.endOf(now, (long) (costNanos * sstablesPerRead)) - now;
    }

    /** Queues sequential I/O, and returns the time from now until it completes. */
    public long transfer(long now, long costNanos) {
        return recordBusyUntil(now, resource.submitBulk(now, costNanos));
    }

    /** Counts the disk as busy from now until the end, and returns that duration. */
    private long recordBusyUntil(long now, long end) {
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
        return new QueuedDiskTime(disk, clock, readCost);
    }

    /** Turns the cost that a simulated disk has accumulated into requests of this queue. */
    private final class QueuedDiskTime implements DiskTime {
        private static final long NO_READ = -1;

        private final SimulatedDisk disk;
        private final Clock clock;
        private final LongUnaryOperator readCost;

        /** The size of the partition that the current task has read, or {@link #NO_READ} if the task is not a read. */
        private long readBytes = NO_READ;

        /** The cost of the writes that preceded a read, which is queued after that read. */
        private long writeBackCost;

        QueuedDiskTime(SimulatedDisk disk, Clock clock, LongUnaryOperator readCost) {
            this.disk = disk;
            this.clock = clock;
            this.readCost = readCost;
        }

        @Override
        public void beginRead() {
            // Commit log writes are written back asynchronously. A read must not pay for them.
            writeBackCost += disk.takeTransferCost();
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
            // The order matters: takeTransferCost resets the count, and leaves only the cost of fsyncs for takeCost.
            long transferCount = Math.max(1, disk.transfers());
            long transferCost = disk.takeTransferCost();
            long costNanos = isRead ? (long) (readCost.applyAsLong(readBytes) * sstablesPerRead) : transferCost;
            long syncCost = disk.takeCost();
            readBytes = NO_READ;

            boolean isHung = syncCost == Long.MAX_VALUE;
            boolean isFree = costNanos == 0 && syncCost == 0;
            if (isHung || isFree) {
                return syncCost;
            }

            long now = clock.nanos();
            long end = isRead ? resource.requestOrShed(now, costNanos) : queueTransfers(now, costNanos, transferCount);
            if (writeBackCost > 0) {
                resource.submitBulk(now, writeBackCost);
                writeBackCost = 0;
            }
            // An fsync makes its caller wait, while the device serves other requests.
            return recordBusyUntil(now, resource.endOf(end, syncCost));
        }
    }

    /** Queues a task's reads and writes, as one request if they are short and else as bulk work. Returns their end time. */
    private long queueTransfers(long now, long costNanos, long transferCount) {
        return costNanos <= sliceNanos
                ? resource.request(now, costNanos)
                : resource.submitBulk(now, costNanos, costNanos / transferCount);
    }
}
