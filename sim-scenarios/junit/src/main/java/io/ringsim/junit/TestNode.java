package io.ringsim.junit;

import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A node of a {@link TestRing}. {@link #stop}, {@link #crash}, {@link #start} and {@link #decommission} block until all running
 * nodes and the ring's sessions have seen the change. Thread-safe.
 */
public final class TestNode {
    private final TestRing ring;
    final int number;

    TestNode(TestRing ring, int number) {
        this.ring = ring;
        this.number = number;
    }

    /** {@return the name of the node, such as <code>n1</code>} Logs, errors and {@code ringsim up} use the same names. */
    public String name() {
        return "n" + number;
    }

    /** {@return the CQL address of the node, which stays the same across restarts} */
    public InetSocketAddress address() {
        return ring.startedRing().address(number);
    }

    /**
     * Stops the node in an orderly way. It flushes first, and keeps all its data. Clients lose their connections, and
     * peers mark it DOWN. Does nothing if the node is not running.
     */
    public void stop() {
        ring.startedRing().nodes.stop(number);
        ring.startedRing().awaitDisconnected(number);
    }

    /**
     * Stops the node as a power loss does. Its requests in flight fail, and it keeps the writes that it has
     * acknowledged. Does nothing if the node is not running.
     */
    public void crash() {
        ring.startedRing().nodes.crash(number);
        ring.startedRing().awaitDisconnected(number);
    }

    /**
     * Starts the node after {@link #stop} or {@link #crash}, with its data and on its previous port.
     *
     * @throws IllegalStateException if the node is running
     * @throws UncheckedIOException if another process has taken the port
     */
    public void start() {
        ring.startedRing().nodes.restart(number);
        ring.startedRing().awaitConnected(number);
    }

    /**
     * Holds back all messages and client requests to and from the node, so that they time out. Peers do not mark it DOWN.
     *
     * @throws IllegalStateException if the node is not running
     */
    public void pause() {
        ring.startedRing().nodes.pause(number);
    }

    /**
     * Delays every message to and from the node, and every client request to it, until {@link #resume}.
     *
     * @param latency the additional latency, with millisecond precision
     */
    public void delay(Duration latency) {
        ring.startedRing().nodes.slow(number, latency);
    }

    /** Cancels {@link #pause} and {@link #delay}, and delivers the messages that were held back. */
    public void resume() {
        ring.startedRing().nodes.resume(number);
    }

    /**
     * Streams the node's data to the other nodes, and removes it from the ring permanently.
     *
     * @throws IllegalStateException if the decommission is rejected or fails, for example because too few nodes would
     *     remain
     */
    public void decommission() {
        ring.startedRing().nodes.decommission(number);
        ring.startedRing().awaitDisconnected(number);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TestNode node && node.ring.equals(ring) && node.number == number;
    }

    @Override
    public int hashCode() {
        return number;
    }

    @Override
    public String toString() {
        return name();
    }
}
