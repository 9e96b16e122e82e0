package io.ringsim.scenario.log;

import io.ringsim.ring.NodeId;
import io.ringsim.sim.SimulatedRing;
import io.ringsim.workload.History;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Observes a run while it executes. All methods are called on the runner's thread. */
public interface RunListener {
    RunListener SILENT = new RunListener() {};

    Duration NO_PACE = Duration.ofDays(100_000);

    /** Returns a listener that stops the run as soon as the condition is true. */
    static RunListener until(BooleanSupplier isOver) {
        return new RunListener() {
            @Override
            public boolean onProgress(Progress progress) {
                return !isOver.getAsBoolean();
            }
        };
    }

    /** Receives the simulated ring before its first nodes start. Called once, before all other methods. */
    default void beforeStart(SimulatedRing ring) {}

    /** Receives the simulated ring, for listeners that need more than events. Called once, before the first event. */
    default void onRing(SimulatedRing ring) {}

    /** Receives the initial state of the nodes. Called once. */
    default void onStart(List<RunResult.NodeRun> nodes) {}

    /**
     * Receives an event, such as a state change, a stream session or an injected fault. Events arrive in time order.
     */
    default void onEvent(RunEvent event) {}

    /**
     * Receives the history of each workload. Called once, at the end of a run that has a workload.
     */
    default void onHistory(List<History> history) {}

    /**
     * Receives the run's progress every few thousand events. Returning false stops the run as soon as possible, without
     * a verdict.
     */
    default boolean onProgress(Progress progress) {
        return true;
    }

    /** Returns the virtual time after which the next progress report is due. Reports do not affect the run. */
    default Duration pace() {
        return NO_PACE;
    }

    /** A snapshot of a run's progress. */
    record Progress(Duration virtualTime, long events, List<Underway> operations, List<Stream> streams) {
        public Progress {
            operations = List.copyOf(operations);
            streams = List.copyOf(streams);
        }
    }

    /**
     * The active stream sessions of one plan between a node and one peer.
     *
     * @param bytes the bytes transferred so far
     */
    record Stream(String plan, NodeId node, NodeId peer, long bytes) {}

    /**
     * The progress of a running operation.
     *
     * @param phase the current step, such as {@code waiting for ring delay} or {@code streaming}
     * @param total the bytes to transfer; 0 until known
     * @param remaining the estimated virtual time left at the current rate; zero until known
     */
    record Underway(String operation, NodeId node, String phase, long bytes, long total, Duration remaining) {}
}
