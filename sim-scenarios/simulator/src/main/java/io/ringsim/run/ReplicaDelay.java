package io.ringsim.run;

import io.ringsim.hardware.NodeResource;
import io.ringsim.process.RunningNode;
import io.ringsim.resource.QueueDelay;
import io.ringsim.setup.ServiceCosts;
import io.ringsim.storage.engine.SyncMode;

/**
 * The time that one node needs for a declared read or write, at one instant. Times are nanoseconds, and draws are those of
 * {@link QueueDelay#nanos}.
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

    /** A smaller change of a node's p99 leaves the latencies of its requests as they are. */
    private static final double TOLERANCE = 0.05;

    private static final long TOLERANCE_NANOS = 50_000;

    static ReplicaDelay ofRead(RunningNode node, int rowBytes, double sstables) {
        long diskNanos =
                node.settings().costs().readNanos(rowBytes, node.settings().storage());
        return of(node, ServiceCosts.readCpuFactor(sstables), diskNanos * sstables, false);
    }

    /** Under periodic sync, a write waits only if the commit log lags ({@code PeriodicCommitLogService#maybeWaitForSync}). */
    static ReplicaDelay ofWrite(RunningNode node) {
        var sync = node.settings().engine().sync();
        boolean awaitsSync = !(sync instanceof SyncMode.Periodic)
                || node.delay(NodeResource.DISK).isFull();
        double window = sync instanceof SyncMode.Group group ? group.window().toNanos() / 2.0 : 0;
        double syncNanos =
                node.settings().storage().syncTime().toNanos() * (1 + node.cpu().syncProbability() / 2);
        boolean rejectsWrites = node.sizedDisk().free() < BLOCK_BYTES
                || node.sizedDisk().faults().isReadOnly();
        return of(node, 1, awaitsSync ? 1 + window + syncNanos : 0, rejectsWrites);
    }

    private static ReplicaDelay of(RunningNode node, double cpuFactor, double diskNanos, boolean rejectsWrites) {
        return new ReplicaDelay(
                node.delay(NodeResource.CPU),
                node.delay(NodeResource.DISK),
                node.delay(NodeResource.NETWORK_IN),
                node.delay(NodeResource.NETWORK_OUT),
                cpuFactor,
                diskNanos,
                rejectsWrites);
    }

    /** Returns the time on the CPU and the disk. */
    long service(long requestNanos, double cpuDraw, double diskDraw) {
        if (rejectsWrites) {
            return RequestConditions.NEVER;
        }
        return cpu.nanos(cpuDraw, requestNanos * cpuFactor) + (diskNanos > 0 ? disk.nanos(diskDraw, diskNanos) : 0);
    }

    /** Returns the wait of one incoming and one outgoing message at the network interface. */
    long network(double draw) {
        return networkIn.nanos(draw, 0) + networkOut.nanos(draw, 0);
    }

    boolean isOverloaded() {
        return cpu.isOverloaded()
                || (diskNanos > 0 && disk.isOverloaded())
                || networkIn.isOverloaded()
                || networkOut.isOverloaded();
    }

    /** Returns whether requests with a timeout have about the same outcomes as with other delays. */
    boolean isCloseTo(ReplicaDelay other, long timeout) {
        return Math.abs(p99() - other.p99()) <= TOLERANCE * p99() + TOLERANCE_NANOS
                && Math.abs(cpuFactor - other.cpuFactor) <= TOLERANCE
                && isOverloaded() == other.isOverloaded()
                && (service(0, 0, 0) > timeout) == (other.service(0, 0, 0) > timeout);
    }

    private long p99() {
        return service(0, P99_DRAW, P99_DRAW) + network(P99_DRAW);
    }
}
