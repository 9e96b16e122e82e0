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
     * Returns {@code missing} plus the data that the movement does not cover because the ring changed after planning.
     */
    public List<MissingData> withUnplanned(List<MissingData> missing, RingKnowledge knowledge) {
        var ring = knowledge.view().ring();
        var allMissing = new ArrayList<>(missing);
        boolean hasChanged = !ring.equals(plannedFrom.view().ring());
        // Cassandra's removal streams nothing to a leaving node, whose decommission may yet be aborted.
        var skipped = plannedFrom.view().leaving().stream()
                .filter(node ->
                        request instanceof RemoveNode && plannedFrom.up().contains(node))
                .toList();
        if ((hasChanged || !skipped.isEmpty()) && request.dead().stream().allMatch(ring::isMember)) {
            movement.unplanned(plannedFrom.view().ring(), ring, request::after, plannedFrom.keyspaces()).stream()
                    .filter(data -> hasChanged || skipped.contains(data.replica()))
                    .forEach(allMissing::add);
        }
        return allMissing;
    }
}
