package io.ringsim.operation.topology;

import io.ringsim.operation.Operation;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.step.PlannedChange;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.MissingData;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The progress of a removal at its coordinator: the replicas that have not confirmed, and the data known to be missing.
 *
 * @param unconfirmed the replicas that have not confirmed, each with the data that it may lack
 * @param missing the data that the other replicas are known to lack
 * @param failure the first reason that a replica has given for its missing data
 * @param incomplete the ranges that replicas have fetched and recorded as incomplete, because their sources lack data
 */
public record RemovalProgress(
        PlannedChange change,
        SortedMap<NodeId, List<MissingData>> unconfirmed,
        List<MissingData> missing,
        Optional<Operation.Failure> failure,
        List<MissingData> incomplete) {
    public RemovalProgress {
        var copy = new TreeMap<>(unconfirmed);
        copy.replaceAll((replica, data) -> List.copyOf(data));
        unconfirmed = Collections.unmodifiableSortedMap(copy);
        missing = List.copyOf(missing);
    }

    public static RemovalProgress of(PlannedChange change) {
        var movement = change.movement();
        var unconfirmed = new TreeMap<NodeId, List<MissingData>>();
        for (var data : MissingData.of(movement.transfers(), "the replica did not confirm receiving them")) {
            unconfirmed
                    .computeIfAbsent(data.replica(), any -> new ArrayList<>())
                    .add(data);
        }
        // A replica that fetches data reports its own missing data when it confirms, so that data is listed with the
        // replica until then. The missing data of any other replica is final.
        var missing = new ArrayList<MissingData>();
        for (var data : movement.missing()) {
            unconfirmed.getOrDefault(data.replica(), missing).add(data);
        }
        return new RemovalProgress(change, unconfirmed, missing, Optional.empty(), List.of());
    }

    RemovalProgress withConfirmation(Operation.Confirmed confirmed) {
        var rest = new TreeMap<>(unconfirmed);
        rest.remove(confirmed.peer());
        var allMissing = new ArrayList<>(missing);
        allMissing.addAll(confirmed.missing());
        var allIncomplete = new ArrayList<>(incomplete);
        allIncomplete.addAll(confirmed.incomplete());
        return new RemovalProgress(change, rest, allMissing, failure.or(confirmed::failure), allIncomplete);
    }

    /** Returns the progress if some replicas will not confirm, so that they lack all that they were to fetch. */
    public RemovalProgress without(List<NodeId> replicas) {
        var rest = new TreeMap<>(unconfirmed);
        var allMissing = new ArrayList<>(missing);
        replicas.forEach(replica -> allMissing.addAll(rest.remove(replica)));
        return new RemovalProgress(change, rest, allMissing, failure, incomplete);
    }

    /** Returns the data that is missing if the removal completes without further confirmations. */
    public List<MissingData> missingIfCompletedNow(RingKnowledge knowledge) {
        var allMissing = new ArrayList<>(missing);
        unconfirmed.values().forEach(allMissing::addAll);
        allMissing.addAll(incomplete);
        return change.withUnplanned(allMissing, knowledge);
    }

    /** Returns the replicas that are down, and have yet to confirm. */
    public List<NodeId> unconfirmedAndDown(Predicate<NodeId> alive) {
        return unconfirmed.keySet().stream().filter(alive.negate()).toList();
    }
}
