package io.ringsim.storage.disk;

/**
 * The capacity and speed of a simulated disk.
 *
 * @param capacity the capacity in bytes; files occupy whole 4 KiB pages
 * @param readBytesPerSecond the read throughput without faults
 * @param writeBytesPerSecond the write throughput without faults
 * @param nanosPerOperation the base latency of every operation
 * @param nanosPerForce the additional latency of an fsync of a file or directory
 */
public record SimulatedDiskSettings(
        long capacity, long readBytesPerSecond, long writeBytesPerSecond, long nanosPerOperation, long nanosPerForce) {
    public SimulatedDiskSettings {
        boolean hasThroughput = readBytesPerSecond > 0 && writeBytesPerSecond > 0;
        boolean hasNegativeLatency = nanosPerOperation < 0 || nanosPerForce < 0;
        if (capacity < 0 || !hasThroughput || hasNegativeLatency) {
            throw new IllegalArgumentException(
                    "disk capacity and latencies must not be negative, and throughput must be positive");
        }
    }

    /** Returns the settings of a typical 1 TiB cloud SSD. */
    public static SimulatedDiskSettings defaults() {
        return new SimulatedDiskSettings(1L << 40, 500_000_000, 400_000_000, 20_000, 200_000);
    }

    public SimulatedDiskSettings withCapacity(long bytes) {
        return new SimulatedDiskSettings(
                bytes, readBytesPerSecond, writeBytesPerSecond, nanosPerOperation, nanosPerForce);
    }
}
