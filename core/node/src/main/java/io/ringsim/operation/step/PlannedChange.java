package io.ringsim.operation.step;

import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.RangeMovement;
import java.util.ArrayList;
import java.util.List;

/** An operation's range movement, together with the ring state from which it was planned. */
public record PlannedChange(Request request, RangeMovement movement, RingKnowledge plannedFrom) {
    /**
     * Returns {@code missing} plus the data that the movement does not cover, either because the ring changed after planning or
     * because a removal skipped a leaving node.
     */
    public List<MissingData> withUnplanned(List<MissingData> missing, RingKnowledge knowledge) {
        var ring = knowledge.view().ring();
        var allMissing = new ArrayList<>(missing);
        boolean hasChanged = !ring.equals(plannedFrom.view().ring());
        // Cassandra's removal streams nothing to a leaving node, whose decommission may yet be aborted.
        var skippedNodes = plannedFrom.view().leaving().stream()
                .filter(node ->
                        request instanceof RemoveNode && plannedFrom.up().contains(node))
                .toList();
        boolean mayHaveGaps = hasChanged || !skippedNodes.isEmpty();
        if (mayHaveGaps && request.deadNode().stream().allMatch(ring::isMember)) {
            for (var data : movement.findUnplannedGaps(
                    plannedFrom.view().ring(), ring, request::ringAfter, plannedFrom.keyspaces())) {
                if (hasChanged || skippedNodes.contains(data.replica())) {
                    allMissing.add(data);
                }
            }
        }
        return allMissing;
    }
}
