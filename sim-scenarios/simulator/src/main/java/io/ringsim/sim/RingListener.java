package io.ringsim.sim;

import io.ringsim.node.Node;
import java.time.Duration;

/**
 * A receiver of the events of a simulated ring's nodes. It is called as the events occur, on the thread that runs the
 * ring. A listener may read the ring, but must not change it or wait.
 *
 * <pre>{@code
 * void printEvents(SimulatedRing ring) {
 *     ring.listen((now, event) -> System.out.println(now + " " + event));
 * }
 * }</pre>
 */
@FunctionalInterface
public interface RingListener {
    /**
     * Called when a node emits an event.
     *
     * @param now the ring's virtual time
     */
    void onEvent(Duration now, Node.Event event);
}
