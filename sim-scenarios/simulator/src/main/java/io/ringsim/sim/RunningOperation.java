package io.ringsim.sim;

import io.ringsim.operation.Operation;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.Optional;

/**
 * A handle to an operation requested from a node. It is updated as the simulation runs, and remains valid after the
 * operation has ended. The methods that wait block, and run the simulation on the calling thread. Not thread-safe. RingSim
 * provides the only implementation.
 *
 * <p>An operation that does not complete fails the run, unless the test has seen that outcome through
 * {@link #awaitFailure}, {@link #outcome}, {@link #isCompleted}, or an error of {@link #await} that it caught.
 */
public interface RunningOperation {
    /**
     * Runs the simulation until the operation has completed. Waits for as long as the operation makes progress.
     *
     * @throws AssertionError if the operation fails, is refused, leaves data missing, or hangs
     */
    void await();

    /**
     * Runs the simulation until the operation has completed.
     *
     * @param within the timeout, in virtual time from now
     * @throws AssertionError if the operation fails, is refused, leaves data missing, or does not end in time
     */
    void await(Duration within);

    /**
     * Runs the simulation until the operation has streamed at least a share of the bytes of its prepared sessions.
     *
     * @param percent the share, from 1 to 100
     * @throws AssertionError if the operation fails, hangs, or completes without streaming
     * @throws IllegalArgumentException if the share is out of range
     */
    void awaitPercent(int percent);

    /**
     * Runs the simulation until the operation has failed, has been refused, or has ended with data missing.
     *
     * @return the reason
     * @throws AssertionError if the operation completes with all its data, or hangs
     */
    String awaitFailure();

    /** {@return the operation's name, as in {@link Request#name}} */
    String name();

    /** {@return whether the operation's request is of the given type} */
    boolean is(Class<? extends Request> kind);

    /** {@return the node that the operation applies to} For a removal this is the dead node, not the coordinator. */
    NodeId node();

    /** {@return the dead member that the operation replaces or removes, if any} */
    Optional<NodeId> dead();

    /** {@return the virtual time at which the operation was requested} */
    Duration started();

    /** {@return the virtual time at which the operation ended, or empty while it is running} */
    Optional<Duration> ended();

    /** {@return whether the operation has ended, with any outcome} */
    default boolean isDone() {
        return ended().isPresent();
    }

    /** {@return whether the operation has not been refused, and so may have changed the ring} */
    boolean isBegun();

    /** {@return whether the operation has ended successfully} */
    boolean isCompleted();

    /**
     * {@return whether the node that ran the operation stopped before the operation ended} Such an operation counts as
     * failed, although it may already have changed the ring.
     */
    boolean wasInterrupted();

    /** {@return the outcome, or empty while the operation is running} */
    Optional<Operation.Outcome> outcome();

    /** {@return the description of the last step reached, or an empty string before the first step} */
    String step();

    /** {@return the live progress of the operation's streams} */
    StreamProgress progress();

    /** {@return the bytes that the operation's stream sessions have received so far} */
    long bytesReceived();

    /** {@return the bytes that the operation's stream sessions have sent so far} */
    default long bytesSent() {
        return progress().bytes() - bytesReceived();
    }
}
