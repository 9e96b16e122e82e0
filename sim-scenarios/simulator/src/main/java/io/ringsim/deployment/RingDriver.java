package io.ringsim.deployment;

import io.ringsim.operation.Request;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.workload.RunningWorkload;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apiguardian.api.API;

/**
 * The scenario run that executes the calls of a test or a plug-in on a {@link RunningRing}, so that its checks know every operation and
 * fault. While a method of the driver runs, calls on the ring take effect directly.
 */
@API(status = API.Status.INTERNAL)
public interface RingDriver {
    /** Returns whether the calls come from a test, which accepts a failed operation by reading its outcome. */
    boolean isTest();

    /**
     * Runs the ring and its checks until the condition is true. Returns false on timeout.
     *
     * @param within the timeout; without one, an operation that hangs fails the run
     */
    boolean runUntil(BooleanSupplier condition, Optional<Duration> within);

    /** Runs until all steps have ended and the nodes have had time to agree. */
    void settle();

    /** Executes a step, given as the keys of a timeline entry without {@code at}. */
    InjectedFault step(String keys);

    /** Ends the active faults of one kind on a node. */
    void clear(String kind, NodeId node);

    /** Adds a node with the defaults of a bootstrap step. */
    RingNode add(NodeId node, Optional<Location> location);

    RingNode add(NodeId node, Location location, List<Token> tokens);

    RingOperation operate(RingNode node, Request request);

    RunningWorkload startClients(Workload workload, List<Token> joining);

    /** Settles the ring, stops the clients, and reads every key a final time. */
    void finishClients();

    /** Describes the active faults. */
    List<String> activeFaults();

    /** Starts an orderly restart. */
    RingOperation restart(RingNode node, Duration downtime);
}
