package io.ringsim.storage.engine;

import io.ringsim.data.Mutation;
import io.ringsim.spi.Tracing;
import java.io.IOException;

/** The callback for the result of a write. It is completed exactly once, on any thread. */
public interface PendingWrite {
    /**
     * Throws if the write must be rejected. Called before the write is logged and within its {@code OpOrder} group, so a
     * barrier waits for every write that has passed this check.
     */
    default void check(Mutation mutation) throws IOException {}

    /** Called when the write is applied and is as durable as the {@link SyncMode} guarantees. */
    void onAcknowledged();

    /**
     * Called when the write was rejected, or its durability is unknown. The write may still be present after a restart.
     */
    void onRefused(IOException reason);

    /** Returns the trace that records the steps of this write. */
    default Tracing tracing() {
        return Tracing.NONE;
    }
}
