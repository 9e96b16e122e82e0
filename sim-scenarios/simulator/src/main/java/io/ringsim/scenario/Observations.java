package io.ringsim.scenario;

import io.ringsim.metric.Measurements;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.probe.Probe;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.FailedOperation;
import io.ringsim.verdict.Violation;
import io.ringsim.workload.RunningWorkload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A read-only view of a run so far, against which conditions and expectations are evaluated. */
public interface Observations {
    /** A change of a node's operation mode, and its virtual time. */
    record ModeSince(Duration at, Mode mode) {}

    RingInspector ring();

    /** Returns the node, or empty if it does not exist yet. */
    default Optional<? extends NodeInspector> find(NodeId node) {
        return ring().find(node);
    }

    /** Returns the clients of each workload. */
    List<RunningWorkload> clients();

    /** Returns whether the run has workloads, and all of them have finished. The steps end before the workloads. */
    default boolean hasEndedRequests() {
        return !clients().isEmpty() && clients().stream().allMatch(RunningWorkload::isDone);
    }

    /** Returns the earliest arrival that a request without a final outcome can have; empty if there is no such request. */
    Optional<Duration> requestsOpenSince();

    /** Returns the steps that have not started. */
    List<Step> pendingSteps();

    /** Returns one violation for each acknowledged write that a read has missed, and that no replica had. */
    List<Violation> lostWrites();

    /** Names the keys and tables whose writes the checks no longer judge, if there are any. */
    Optional<String> unjudgedData();

    /** Returns what has been recorded for the metrics so far. */
    Measurements measurements();

    /** Returns the time since which no fault has been active and no step pending, or empty if either still is. */
    Optional<Duration> faultFreeSince();

    /** Returns one message for each unfinished activity, or an empty list if the ring has settled. */
    List<String> unsettledActivities();

    /** Returns the token ring as seen by the first running member, or empty if no member is running. */
    Optional<TokenRing> members();

    /** Returns the node's mode changes, oldest first. */
    List<ModeSince> modesOf(NodeId node);

    /** Returns whether the node has sent or received any streamed data. */
    boolean hasStreamed(NodeId node);

    /** Returns whether the node has reached the probe at the current instant. */
    boolean isAt(NodeId node, Probe probe);

    /** Returns the operation that removes the node from the ring, if there is one. */
    Optional<TrackedOperation> removalOf(NodeId node);

    /** Returns the operations with the given name that have started on the node, oldest first. */
    List<TrackedOperation> startedOperations(String operation, NodeId node);

    /** Returns the names of the steps that have requested the operation. */
    List<String> stepNamesOf(TrackedOperation operation);

    /** Returns the messages that have one of the {@link Expectation#messageTypes}, in the order in which they were sent. */
    List<SentMessage> sentMessages();

    /** Returns whether the operation has made no progress for longer than any timeout that could end it. */
    boolean hangs(TrackedOperation operation);

    /** Returns what has caused an operation to fail, if the simulation knows more than the operation's node. */
    Optional<FailedOperation.Origin> originOfFailure(TrackedOperation operation);

    /** Returns the number of timeline steps that run the given operation on the node. */
    long plannedCount(String operation, NodeId node);

    /** Returns whether a step retries the operation until it completes. */
    boolean isRetried(String operation, NodeId node);

    /**
     * Returns the differences between the running nodes' ring views at the given time. The list is empty unless an
     * expectation requested a comparison at that time.
     */
    List<String> disagreementsAt(Duration time);

    /** Returns the result of every check that has reported so far, keyed by its title. */
    Map<String, CheckResult> checks();

    /** Returns true if no bytes are missing. Otherwise asks the node to report once it has streamed that many more. */
    boolean hasStreamedOrRequestReport(NodeId node, double missingBytes);

    /** Lets the running nodes process the messages that have arrived, and returns their states. */
    List<Node.State> nodeStates();

    /** Returns the time that was added after the timeline to measure declared traffic. */
    Duration extension();
}
