package io.ringsim.setup;

import io.ringsim.network.simulated.Latency;
import io.ringsim.storage.disk.DiskQueue;
import io.ringsim.storage.sized.StorageSettings;
import io.ringsim.storage.sized.TableShape;
import java.time.Duration;

/**
 * The CPU of a simulated node, and the CPU and disk time that its work takes. The page
 * {@code docs/design/models.md} explains how to fit the defaults. Immutable and thread-safe.
 *
 * @param cores the number of cores
 * @param request the CPU time of a read or write on each replica, including its share of the coordinator's work
 * @param perMebibyte the CPU time to send one MiB, or to receive one MiB of an entire SSTable
 * @param perRewrittenMebibyte the CPU time to rewrite one MiB row by row: to receive sections of an SSTable, or to compact
 * @param iops the random reads per second that the disk can start; the transfer of each takes additional time
 * @param readBytes the minimum bytes that a partition read fetches from disk, or 0 if all reads hit the page cache
 */
public record ServiceCosts(
        int cores, Latency request, Duration perMebibyte, Duration perRewrittenMebibyte, long iops, long readBytes) {
    /** The defaults: 8 cores, 200 us per request, 500 us per streamed MiB, 25 ms per rewritten MiB, 50,000 IOPS, and 16 KiB per read. */
    public static final ServiceCosts DEFAULTS = new ServiceCosts(
            /* cores= */ 8,
            new Latency.Constant(Duration.ofNanos(200_000)),
            Duration.ofNanos(500_000),
            TableShape.USUAL_REWRITE,
            /* iops= */ 50_000,
            /* readBytes= */ 16 << 10);

    private static final int MEBIBYTE = 1 << 20;

    /** The part of a request's CPU time that a read needs again for each additional SSTable. */
    private static final double CPU_PER_SSTABLE = 0.25;

    /**
     * Validates the components.
     *
     * @throws IllegalArgumentException if {@code cores} or {@code iops} is not positive, or another value is negative
     */
    public ServiceCosts {
        boolean hasNegativeCost = perMebibyte.isNegative() || perRewrittenMebibyte.isNegative() || readBytes < 0;
        if (cores < 1 || iops < 1 || hasNegativeCost) {
            throw new IllegalArgumentException("cores and iops must be positive, and no cost may be negative");
        }
    }

    /** Returns the CPU time in nanoseconds to stream the bytes unchanged. */
    public long cpuNanos(long bytes) {
        return (long) ((double) perMebibyte.toNanos() * bytes / MEBIBYTE);
    }

    /** Returns the CPU time in nanoseconds to rewrite the bytes row by row. */
    public long rewriteNanos(long bytes) {
        return (long) ((double) perRewrittenMebibyte.toNanos() * bytes / MEBIBYTE);
    }

    /**
     * Returns the CPU time of a stream's receiver. It deserializes and writes the rows of sections (CassandraStreamReader#read).
     *
     * @param rewriteCost the table's {@link TableShape#rewriteCost}
     */
    public long receiveNanos(long bytes, boolean isEntire, double rewriteCost) {
        return isEntire ? cpuNanos(bytes) : (long) (rewriteCost * rewriteNanos(bytes));
    }

    /** Returns a copy in which sections cost as little as entire SSTables. */
    ServiceCosts withoutRewriting() {
        return new ServiceCosts(cores, request, perMebibyte, perMebibyte, iops, readBytes);
    }

    /** Returns the factor by which the CPU time of a read grows if it visits the given number of SSTables. */
    public static double readCpuFactor(double sstables) {
        return 1 + (sstables - 1) * CPU_PER_SSTABLE;
    }

    /** Returns the disk time in nanoseconds of a partition read that returns the bytes. */
    public long readNanos(long bytes, StorageSettings disk) {
        return readBytes == 0
                ? 0
                : DiskQueue.nanosFor(1, iops)
                        + DiskQueue.nanosFor(Math.max(bytes, readBytes), disk.readBytesPerSecond());
    }
}
