package io.ringsim.run;

import io.ringsim.hardware.NodeResource;
import io.ringsim.process.RunningNode;
import io.ringsim.storage.engine.SyncMode;

/**
 * The least time that one node needs for a declared read or write, at one instant. Times are nanoseconds.
 *
 * @param serviceNanos the backlogs of the CPU and the disk, and the service time on the disk
 * @param networkNanos the backlogs of both directions of the network interface
 * @param isOverloaded whether requests arrive faster than one of those resources serves them
 */
record ReplicaDelay(long serviceNanos, long networkNanos, boolean isOverloaded) {

    private static final int BLOCK_BYTES = 4096;

    static ReplicaDelay ofRead(RunningNode node, int rowBytes) {
        long diskNanos =
                node.settings().costs().readNanos(rowBytes, node.settings().storage());
        return of(node, /* awaitsDisk= */ true, diskNanos);
    }

    /** Under periodic sync, a write waits only if the commit log lags ({@code PeriodicCommitLogService#maybeWaitForSync}). */
    static ReplicaDelay ofWrite(RunningNode node) {
        boolean awaitsSync = !(node.settings().engine().sync() instanceof SyncMode.Periodic)
                || node.queueDelay(NodeResource.DISK).isFull();
        var delay = of(node, awaitsSync, node.settings().storage().syncTime().toNanos());
        boolean rejectsWrites = node.sizedDisk().freeBytes() < BLOCK_BYTES
                || node.sizedDisk().faults().isReadOnly();
        return rejectsWrites
                ? new ReplicaDelay(RequestConditions.NEVER, delay.networkNanos, delay.isOverloaded)
                : delay;
    }

    private static ReplicaDelay of(RunningNode node, boolean awaitsDisk, long diskNanos) {
        var cpu = node.queueDelay(NodeResource.CPU);
        var disk = node.queueDelay(NodeResource.DISK);
        var in = node.queueDelay(NodeResource.NETWORK_IN);
        var out = node.queueDelay(NodeResource.NETWORK_OUT);
        return new ReplicaDelay(
                cpu.backlog() + (awaitsDisk ? disk.backlog() + (long) (diskNanos * disk.slowdown()) : 0),
                in.backlog() + out.backlog(),
                cpu.isOverloaded() || (awaitsDisk && disk.isOverloaded()) || in.isOverloaded() || out.isOverloaded());
    }
}
