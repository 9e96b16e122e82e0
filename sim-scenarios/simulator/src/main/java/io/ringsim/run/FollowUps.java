package io.ringsim.run;

import io.ringsim.node.Mode;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Repair;
import io.ringsim.operation.RepairOptions;
import io.ringsim.operation.Request;
import io.ringsim.process.RunningRing;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The remedial operations that a Cassandra operator would run after a retried operation, depending on its outcome:
 * repairs, and removals of nodes that are still listed as members.
 */
final class FollowUps {
    /** A step that is not in the timeline, and the reason for it, worded to follow "because" in the log. */
    record Added(Step step, OperatorAction action, String reason) {}

    private final RunningRing ring;

    /**
     * The nodes that left or were removed during a fault, each with its step. Their peers may still list them, because
     * the change may have reached no node, or only nodes that crashed afterwards.
     */
    private final SortedMap<NodeId, Step> unconfirmedDepartures = new TreeMap<>();

    /**
     * The last step after which replicas may lack data. Later operations can propagate such a gap to other nodes, so
     * the final repairs run on all members.
     */
    private Optional<Step> lastStepWithGaps = Optional.empty();

    private String repairReason = "";
    private final List<TrackedOperation> operationsWithGaps = new ArrayList<>();
    /** Whether hints can expire in this run, so that the final repairs must include all keyspaces. */
    private boolean awaitsExpiredHints;

    FollowUps(RunningRing ring) {
        this.ring = ring;
    }

    /**
     * Records the end of an operation.
     *
     * @param wasFaultFree whether no fault was active since the operation started
     * @return a repair step for each replica that the operation reports as missing data
     */
    List<Added> onOperationEnded(TrackedOperation operation, Step step, boolean wasFaultFree) {
        boolean removesNode = operation.hasEffect(Effect.LEAVES) && operation.hasEffect(Effect.STREAMS_GAINED_RANGES);
        if (removesNode && !wasFaultFree) {
            unconfirmedDepartures.put(operation.node(), step);
        }
        var missing = operation.outcome().orElseThrow() instanceof Operation.Completed completed
                ? completed.missing()
                : List.<MissingData>of();
        boolean isInterruptedRemoval = operation.wasInterrupted() && removesNode;
        if (isInterruptedRemoval || !missing.isEmpty() || operation.hasEffect(Effect.SKIPS_STREAMING)) {
            addGaps(
                    operation,
                    step,
                    (isInterruptedRemoval ? "the interrupted " : "") + operation + " may not have streamed");
        }
        if (operation.kind() == OperationKind.REPAIR && !awaitsExpiredHints && hasOutlastedGcGrace()) {
            awaitsExpiredHints = true;
            lastStepWithGaps = Optional.of(step);
            repairReason = "a repair with retry makes up for the hints that expire after gc_grace";
        }
        return missing.stream()
                .map(MissingData::replica)
                .distinct()
                .map(replica -> followUpOf(
                        step,
                        new Repair(replica, RepairOptions.ALL),
                        "the retried " + operation + " reported missing data"))
                .toList();
    }

    /**
     * Asks for final repairs of the keyspaces of an operation.
     *
     * @param gaps what replicas may lack, worded to follow "the data that"
     */
    void addGaps(TrackedOperation operation, Step step, String gaps) {
        lastStepWithGaps = Optional.of(step);
        repairReason = "a step with retry makes up for the data that " + gaps;
        operationsWithGaps.add(operation);
    }

    private boolean hasOutlastedGcGrace() {
        return ring.design().rowTables().stream()
                .anyMatch(table -> table.gcGrace().compareTo(ring.now()) < 0);
    }

    /**
     * Returns a removal step for each node that has left but is still a member in its peers' views. Each step is
     * returned only once.
     */
    List<Added> takeRemovals() {
        var steps = unconfirmedDepartures.entrySet().stream()
                .filter(departure -> isStillListed(departure.getKey()))
                .map(departure -> followUpOf(
                        departure.getValue(),
                        new RemoveNode(departure.getKey()),
                        departure.getKey() + " has left but its peers still list it"))
                .toList();
        steps.forEach(added -> unconfirmedDepartures.remove(added.action().node()));
        return steps;
    }

    private boolean isStillListed(NodeId node) {
        if (!ring.node(node).mode().hasLeft() && !wasRemoved(node)) {
            return false;
        }
        ring.deliverPending();
        var members = ring.nodeStates().stream()
                .filter(state -> state.mode() == Mode.NORMAL)
                .toList();
        return !members.isEmpty()
                && members.stream()
                        .allMatch(state -> state.knowledge().view().ring().isMember(node));
    }

    private boolean wasRemoved(NodeId node) {
        return !ring.node(node).isRunning()
                && !ring.node(node).isPresent()
                && ring.operations().stream()
                        .anyMatch(removal -> removal.hasRequestType(RemoveNode.class)
                                && removal.node().equals(node)
                                && removal.isCompleted());
    }

    /**
     * Returns a repair step for every member if replicas may lack data. Call this after the last topology change. The
     * steps are returned only once.
     */
    List<Added> takeFinalRepairs() {
        var keyspaces = ring.design().keyspaces().stream().map(Keyspace::name).toList();
        // A repair of the other keyspaces would hide their losses from the checks.
        var affected = keyspaces.stream()
                .filter(name -> awaitsExpiredHints
                        || operationsWithGaps.stream().anyMatch(operation -> operation.affectsKeyspace(name)))
                .toList();
        var keyspaceFilter = affected.equals(keyspaces) ? new String[0] : affected.toArray(String[]::new);
        var steps = lastStepWithGaps.stream()
                .flatMap(step -> ring.nodes().stream()
                        .filter(node -> node.isRunning() && node.mode() == Mode.NORMAL)
                        .map(node -> followUpOf(
                                step, Repair.of(node.id().value()).withKeyspaces(keyspaceFilter), repairReason)))
                .toList();
        lastStepWithGaps = Optional.empty();
        return steps;
    }

    private Added followUpOf(Step retriedStep, Request request, String reason) {
        var action = new OperatorAction.Requested(request);
        return new Added(new Step(new Step.At(ring.now()), action, retriedStep.retry()), action, reason);
    }
}
