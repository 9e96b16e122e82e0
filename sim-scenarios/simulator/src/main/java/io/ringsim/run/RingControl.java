package io.ringsim.run;

import io.ringsim.data.Amounts;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Executes the waits and changes that are requested from a {@link RingHandle}. They pass through this interface so that
 * the run can record them, because the checks must know which faults and operations have occurred.
 *
 * <p>A test uses a {@link ScriptedRun}, which allows every request. A plug-in uses a {@link PluginControl}, which
 * allows at most faults or waits.
 */
sealed interface RingControl permits ScriptedRun, PluginControl {
    RunParts parts();

    /** Returns the nodes that have been added, and have not started yet. */
    default Map<NodeId, AddedNode> addedNodes() {
        return Collections.emptySortedMap();
    }

    /**
     * Runs the ring until the condition is true. Returns false on timeout.
     *
     * @param within the timeout; without one, an operation that hangs fails the run
     */
    boolean runUntil(BooleanSupplier condition, Optional<Duration> within);

    /** Injects a fault. Returns the action that ends it after a delay, or immediately if the delay is zero. */
    Consumer<Duration> inject(Fault fault);

    /** Injects the faults of a step, given as the keys of a timeline entry without {@code at}. */
    Consumer<Duration> inject(String keys);

    /** Runs a step {@code do: set}, given as the keys of a timeline entry without {@code at}. */
    void changeSettings(String keys);

    /** Returns the injector, for a fault that no step of a timeline can express. */
    FaultInjector injector();

    /** Ends the active faults that match. */
    void clear(Predicate<Fault> filter);

    /**
     * Returns the run, for a request that only a test may make.
     *
     * @param action a description of the request for the error message, such as {@code add a node}
     * @throws IllegalStateException if the caller is a plug-in
     */
    ScriptedRun requireScriptedRun(String action);

    /**
     * Records that the caller has seen the outcome of an operation.
     *
     * @param error the error that reported the outcome, if any
     */
    default void onOutcomeSeen(TrackedOperation operation, Optional<Throwable> error) {}

    /** Returns an error that also says what each running operation waits for, and which nodes and faults are involved. */
    default AssertionError createFailure(String problem) {
        var ring = parts().ring;
        var lines = new ArrayList<String>();
        lines.add(problem + " (at " + Amounts.timestamp(ring.now()) + ", seed " + ring.seed() + ")");
        ring.unfinishedOperations().forEach(operation -> lines.add(operation.describeWait()));
        for (var node : ring.nodes()) {
            if (!node.isRunning() || node.isPaused()) {
                lines.add(node + (node.isPaused() ? " is paused" : " is down"));
            }
        }
        parts().faults.activeFaults().forEach(fault -> lines.add("active fault: " + fault));
        return new AssertionError(String.join("\n  ", lines));
    }
}
