package io.ringsim.node;

import java.util.function.Supplier;
import org.apiguardian.api.API;

/** Direct access to the state of a node. Unlike {@link Node.Watch}, it sends no message, so it cannot change a simulation. */
@API(status = API.Status.INTERNAL)
public interface ExposedState extends Supplier<Node.State> {
    /** Registers a task that runs on the node's actor whenever its watchers are notified. Call this on that actor. */
    void onChange(Runnable observer);
}
