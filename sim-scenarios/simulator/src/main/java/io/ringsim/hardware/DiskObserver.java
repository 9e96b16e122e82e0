package io.ringsim.hardware;

import io.ringsim.ring.NodeId;
import io.ringsim.storage.ReceiveId;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.sized.SizedStore;
import java.util.Optional;

/** Observes the disks of a simulated ring, on the thread that runs the ring. It must not change the simulation. */
public interface DiskObserver {
    /** Called with the storage engine of a node that stores rows: at once if it is open, and after each start. */
    void onOpened(NodeId node, StorageEngine engine, SimulatedDisk disk);

    /** Called with the tables of a size-only disk, when the observation starts. */
    void onLoaded(NodeId node, SizedStore store);

    /**
     * Called when the tables of a size-only disk have changed.
     *
     * @param received the files that were added, or empty after a cleanup
     */
    void onResized(NodeId node, SizedStore store, Optional<ReceiveId> received);

    /** Called when a node's process is killed. Its storage engine may still run, but no longer reaches the disk. */
    void onCrashed(NodeId node);

    /** Called when a node's disk is replaced with an empty one. */
    void onErased(NodeId node);
}
