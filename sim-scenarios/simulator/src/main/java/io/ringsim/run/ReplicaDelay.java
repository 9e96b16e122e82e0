package io.ringsim.run;

import io.ringsim.hardware.NodeResource;
import io.ringsim.process.RunningNode;
import io.ringsim.resource.QueueDelay;
import io.ringsim.setup.ServiceCosts;
import io.ringsim.storage.engine.SyncMode;

/**
 * The time that one node needs for a declared read or write, at one instant. Times are nanoseconds. A draw is an
 * exponentially distributed random number with mean 1, which selects the waiting time in a queue; see {@link
 * QueueDelay#nanos}.
 *
 * @param cpuFactor the CPU time, as a multiple of that of a request
 * @param diskNanos the service time on the disk; 0 if the request does not wait for the disk
 * @param rejectsWrites whether the node cannot store writes
 */
record ReplicaDelay(
        QueueDelay cpu,
        QueueDelay disk,
        QueueDelay networkIn,
        QueueDelay networkOut,
        double cpuFactor,
        double diskNanos,
        boolean rejectsWrites) {

    private static final int BLOCK_BYTES = 4096;

    /** The 99th percentile of an exponential distribution with a mean of 1. */
    private static final double P99_DRAW = StrictMath.log(100);

    /** The relative change of a node's delays up to which the latencies of its requests are not recomputed. */
    private static final double TOLERANCE = 0.05;

    private static final long TOLERANCE_NANOS = 50_000;

    static ReplicaDelay ofRead(RunningNode node, int rowBytes, double sstablesPerRead) {
        long diskNanos =
                node.settings().costs().readNanos(rowBytes, node.settings().storage());
        return of(
                node,
                ServiceCosts.readCpuFactor(sstablesPerRead),
                diskNanos * sstablesPerRead,
                /* rejectsWrites= */ false);
    }

    /** Under periodic sync, a write waits only if the commit log lags ({@code PeriodicCommitLogService#maybeWaitForSync}). */
    static ReplicaDelay ofWrite(RunningNode node) {
        var sync = node.settings().engine().sync();
        boolean awaitsSync = !(sync instanceof SyncMode.Periodic)
                || node.queueDelay(NodeResource.DISK).isFull();
        double meanWindowWaitNanos =
                sync instanceof SyncMode.Group group ? group.window().toNanos() / 2.0 : 0;
        double syncNanos =
                node.settings().storage().syncTime().toNanos() * (1 + node.cpu().syncProbability() / 2);
        boolean rejectsWrites = node.sizedDisk().freeBytes() < BLOCK_BYTES
                || node.sizedDisk().faults().isReadOnly();
        // The extra nanosecond keeps the time positive, because 0 means that the write does not wait for the disk.
        double diskNanos = awaitsSync ? 1 + meanWindowWaitNanos + syncNanos : 0;
        return of(node, /* cpuFactor= */ 1, diskNanos, rejectsWrites);
    }

    private static ReplicaDelay of(RunningNode node, double cpuFactor, double diskNanos, boolean rejectsWrites) {
        return new ReplicaDelay(
                node.queueDelay(NodeResource.CPU),
                node.queueDelay(NodeResource.DISK),
                node.queueDelay(NodeResource.NETWORK_IN),
                node.queueDelay(NodeResource.NETWORK_OUT),
                cpuFactor,
                diskNanos,
                rejectsWrites);
    }

    /** Returns the time on the CPU and the disk. */
    long serviceNanos(long requestNanos, double cpuDraw, double diskDraw) {
        if (rejectsWrites) {
            return RequestConditions.NEVER;
        }
        return cpu.nanos(cpuDraw, requestNanos * cpuFactor) + (diskNanos > 0 ? disk.nanos(diskDraw, diskNanos) : 0);
    }

    /** Returns the wait of one incoming and one outgoing message at the network interface. */
    long networkNanos(double draw) {
        return networkIn.nanos(draw, /* cost= */ 0) + networkOut.nanos(draw, /* cost= */ 0);
    }

    boolean isOverloaded() {
        return cpu.isOverloaded()
                || (diskNanos > 0 && disk.isOverloaded())
                || networkIn.isOverloaded()
                || networkOut.isOverloaded();
    }

    /**
     * Returns whether the other delays are so similar that requests with the given timeout have about the same
     * outcomes.
     */
    boolean isCloseTo(ReplicaDelay other, long timeoutNanos) {
        return Math.abs(p99Nanos() - other.p99Nanos()) <= TOLERANCE * p99Nanos() + TOLERANCE_NANOS
                && Math.abs(cpuFactor - other.cpuFactor) <= TOLERANCE
                && isOverloaded() == other.isOverloaded()
                && (minServiceNanos() > timeoutNanos) == (other.minServiceNanos() > timeoutNanos);
    }

    /** Returns the time on the CPU and the disk in the best case. */
    long minServiceNanos() {
        return serviceNanos(/* requestNanos= */ 0, /* cpuDraw= */ 0, /* diskDraw= */ 0);
    }

    /** Returns the wait at the network interface in the best case. */
    long minNetworkNanos() {
        return networkNanos(/* draw= */ 0);
    }

    private long p99Nanos() {
        return serviceNanos(/* requestNanos= */ 0, P99_DRAW, P99_DRAW) + networkNanos(P99_DRAW);
    }
}
