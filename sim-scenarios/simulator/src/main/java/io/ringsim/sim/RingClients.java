package io.ringsim.sim;

import io.ringsim.workload.History;
import io.ringsim.workload.Workload;

/**
 * A handle to the clients of one workload, returned by {@link SimulatedRing#run(Workload)}. The clients write and read
 * while the ring runs, until the run ends or they are stopped. Not thread-safe. RingSim provides the only implementation.
 *
 * <pre>{@code
 * void noWriteIsLost(SimulatedRing ring) {
 *     RingClients clients = ring.clients(ConsistencyLevel.QUORUM);
 *     ring.node("n1").decommission().await();
 *     Assertions.assertEquals(0, clients.acknowledgedWritesLost());
 * }
 * }</pre>
 */
public interface RingClients {
    /**
     * Makes the clients send their next requests to the nodes of a datacenter, as the step {@code move-clients} does.
     * Returns immediately.
     *
     * @throws IllegalArgumentException if the datacenter is unknown or has no nodes, or the clients have fixed coordinators
     */
    void moveTo(String datacenter);

    /** Stops the clients from sending new requests. Returns immediately; open requests end as the ring runs. */
    void stop();

    /** {@return an immutable snapshot of all requests and responses so far} */
    History history();

    /**
     * Ends all workloads and counts the lost writes of this one, as {@code acknowledged_writes_lost} does in a scenario
     * file. A loss is known only after a read, so this blocks while it runs the simulation until the operations and timed
     * faults have ended, and the clients have read every key a final time.
     *
     * @return the number of writes that a read missed and no replica had, including losses that the invariants tolerate;
     *     a stale read of a write that some replica still has is not counted
     * @throws AssertionError if the number is unknown, because a key could not be read
     */
    long acknowledgedWritesLost();
}
