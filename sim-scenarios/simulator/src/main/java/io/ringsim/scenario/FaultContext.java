package io.ringsim.scenario;

import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RunningRing;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/** The context in which a fault is injected: the running ring and the record of active faults. Not thread-safe. */
@API(status = API.Status.EXPERIMENTAL)
public interface FaultContext {
    /**
     * {@return the running ring} A plug-in may query it and inject faults. Calls that wait, or that add nodes, operations
     * or clients, throw {@link IllegalStateException}.
     */
    RunningRing ring();

    /** {@return the random numbers for custom faults, generated from the seed} */
    Randomness random();

    /**
     * Schedules a built-in or custom fault. The fault appears in reports, and the checks allow for its effects.
     *
     * @param delay the virtual time from now; zero or more
     * @param step a step of the timeline without {@code at}, such as {@code { fault: pause, node: n3, for: 5s }}
     * @throws IllegalArgumentException if the delay is negative or the step is invalid
     * @throws IllegalStateException if the run has already scheduled 10,000 faults in this way
     */
    void inject(Duration delay, String step);

    /** Calls a plug-in, and records the faults that it injects through {@link #ring}. */
    @API(status = API.Status.INTERNAL)
    void run(FaultPlugin plugin);

    /** Returns a node's normal disk settings, which apply when no fault is active. */
    @API(status = API.Status.INTERNAL)
    Model.Disk disk(RingNode node);

    /**
     * Records the start of a fault that has a duration.
     *
     * @param detail the target and severity, for reports: {@code n2 | n6}
     * @param duration the duration; if empty, the fault lasts until it is healed or the run ends
     * @param end the action that clears the fault
     */
    @API(status = API.Status.INTERNAL)
    void recordStart(Fault fault, String detail, Optional<Duration> duration, Runnable end);

    /** Returns the target node. If the node has not been added to the ring yet, records that fact and returns empty. */
    @API(status = API.Status.INTERNAL)
    default Optional<RingNode> find(Fault fault, NodeId node) {
        var found = ring().find(node);
        if (found.isEmpty()) {
            recordInstant(fault, node + " did not exist yet", Fault.Injection.NO_TARGET);
        }
        return found;
    }

    /** Records an impact that begins later than its fault, and returns the action that ends it. */
    @API(status = API.Status.INTERNAL)
    Runnable recordImpact(Impact impact, FaultTarget target);

    /**
     * Records that a fault has dropped or delayed a message of a client request.
     *
     * @param lasting the time during which the message can also disturb requests that begin later
     */
    @API(status = API.Status.INTERNAL)
    void recordDisturbedMessage(NodeId from, NodeId to, Duration lasting);

    /** Records a fault that is instantaneous or had no effect. */
    @API(status = API.Status.INTERNAL)
    void recordInstant(Fault fault, String detail, Fault.Injection injection);

    /** Clears the active faults that match the predicate, and returns whether there were any. */
    @API(status = API.Status.INTERNAL)
    boolean end(Predicate<Fault> filter);
}
