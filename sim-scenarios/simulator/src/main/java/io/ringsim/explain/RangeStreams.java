package io.ringsim.explain;

import io.ringsim.check.client.StoredValues;
import io.ringsim.explain.KeyHistory.Kind;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.RangeStreamer;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Records the planned transfers of the observed data, and the sessions that end without delivering it. */
final class RangeStreams {
    private record PlannedTransfer(String plan, NodeId from, NodeId to) {}

    private final HistoryDraft draft;
    private final Predicate<Transfer> isObserved;
    private final Map<String, String> operationsByPlan = new TreeMap<>();
    private final Set<PlannedTransfer> undeliveredTransfers = new LinkedHashSet<>();

    RangeStreams(HistoryDraft draft, Predicate<Transfer> isObserved) {
        this.draft = draft;
        this.isObserved = isObserved;
    }

    void onPlan(RangeStreamer.Stream plan) {
        operationsByPlan.put(plan.plan(), plan.operation());
        for (var transfer : plan.transfers()) {
            if (!isObserved.test(transfer)) {
                continue;
            }
            boolean isNew = undeliveredTransfers.add(new PlannedTransfer(plan.plan(), transfer.from(), transfer.to()));
            if (isNew) {
                draft.add(
                        transfer.to(),
                        Kind.PLANNED,
                        describe(plan.plan(), transfer.from()) + ", range " + transfer.range());
            }
        }
    }

    /** Records that a session has delivered the data, and returns the kind of that event. */
    Kind recordDelivery(String plan, NodeId from, NodeId to) {
        undeliveredTransfers.remove(new PlannedTransfer(plan, from, to));
        return RangeStreamer.REPAIR.equals(operationsByPlan.get(plan)) ? Kind.REPAIRED : Kind.STREAMED;
    }

    /** Returns the operation and the source of a session: {@code Bootstrap stream from n2}. */
    String describe(String plan, NodeId from) {
        return operationsByPlan.getOrDefault(plan, plan) + " stream from " + from;
    }

    void onEnded(NodeId node, RangeStreamer.SessionEnded session) {
        var result = session.result();
        if (undeliveredTransfers.remove(new PlannedTransfer(session.plan(), result.peer(), node))) {
            String end = result.completed() ? " completed without this data" : " failed: " + result.failure();
            var event = draft.add(node, Kind.STREAMED, describe(session.plan(), result.peer()) + end);
            event.value = StoredValues.NOTHING;
            event.hasNoData = true;
        }
    }
}
