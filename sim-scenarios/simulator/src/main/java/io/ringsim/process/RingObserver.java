package io.ringsim.process;

import io.ringsim.metadata.MetadataStep;
import io.ringsim.metadata.SavedMetadata;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Membership;
import io.ringsim.spi.Recovery;
import io.ringsim.spi.StartupLog;
import io.ringsim.streaming.Pacer;
import java.time.Duration;

/**
 * Receives the events of a simulated ring's nodes as they occur, on the thread that runs the ring. A listener may
 * inspect the ring, but must not advance the simulation.
 */
@FunctionalInterface
public interface RingObserver {
    /**
     * Called when a node emits an event.
     *
     * @param now the ring's virtual time
     */
    void onEvent(Duration now, Node.Event event);

    /**
     * Called when a node receives a membership event about its peers. Does nothing by default.
     *
     * @param now the ring's virtual time
     * @param node the node that received the event
     */
    default void onMembershipEvent(Duration now, NodeId node, Membership.Event event) {}

    /**
     * Called after a node's process has started, ended, been paused or resumed. Does nothing by default.
     *
     * @param now the ring's virtual time
     */
    default void onProcessChanged(Duration now, NodeInspector node) {}

    /**
     * Called when a node has ended a start-up step. Does nothing by default.
     *
     * @param step the step, whose time is that of the simulation's clock
     */
    default void onStartupStep(StartupLog.Entry step) {}

    /**
     * Called when an orderly restart reaches its next {@linkplain TrackedOperation#step step}.
     *
     * @param now the virtual time
     */
    default void onRestartStep(Duration now, TrackedOperation restart) {}

    /** Called when a node begins an attempt to join that no caller has requested. */
    default void onAutomaticOperation(Duration now, TrackedOperation operation) {}

    /** Called before the process of a node ends by itself. It is started again. */
    default void onProcessExit(Duration now, NodeInspector node, String reason) {}

    /** Called when a coordinator stops waiting for a replica that has not responded to a read request. */
    default void onReadExpired(NodeId coordinator, NodeId replica, Duration waited) {}

    /** Called when a node has loaded, learned or fsynced an entry of the metadata log. */
    default void onMetadata(Duration now, NodeId node, MetadataStep step, SavedMetadata state) {}

    /** Called when a process ends, while its disk is as the process left it. Returns the action to run afterwards. */
    default Runnable beforeStop(NodeInspector node, Shutdown shutdown) {
        return () -> {};
    }

    /** Called before the disk of a stopped node is replaced with an empty one. */
    default void beforeDiskLoss(NodeInspector node) {}

    /** Called before a node begins to fill its incomplete ranges from the other replicas. */
    default void beforeFill(NodeId node, Recovery.BeginFill fill) {}

    /** Called when a sender gets the credit for which it has waited for the given time. */
    default void onCreditWait(Duration now, Pacer.Flow flow, Duration time) {}
}
