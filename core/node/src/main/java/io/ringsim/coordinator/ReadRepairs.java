package io.ringsim.coordinator;

import io.ringsim.client.ReadOutcome;
import io.ringsim.data.Mutation;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The repairs that one result of a {@link ReadCoordinator} waits for. Not thread-safe.
 *
 * <p>The <em>contributors</em> are the replicas whose responses make up the result. All of them must apply their
 * repairs.
 *
 * <p>A read can return a write that reached only some replicas, and that a pending replica missed because it had
 * already streamed the range. If too few of the contributors are replicas in a {@linkplain ReadPlan#pending pending
 * ring}, the result is therefore also written to the other replicas of that ring, so that reads stay monotonic after
 * the change. Of these replicas, only as many as the consistency level requires must apply the repair.
 */
final class ReadRepairs {
    private final ReadCoordinator.Setup setup;
    private final Set<NodeId> contributors;
    private final ReadOutcome outcome;

    /** The number of unacknowledged repairs of each replica. A replica without any has no entry. */
    private final SortedMap<NodeId, Integer> unacknowledged = new TreeMap<>();

    ReadRepairs(ReadCoordinator.Setup setup, Set<NodeId> contributors, ReadOutcome outcome) {
        this.setup = setup;
        this.contributors = contributors;
        this.outcome = outcome;
    }

    /**
     * Returns repairs that write the whole result to each replica of a pending ring that has not responded to the read.
     * There are no such repairs if the result is empty.
     */
    static SortedMap<NodeId, List<Mutation>> forPendingRings(
            ReadPlan plan, ReadRound round, Set<NodeId> contributors, long nowSeconds) {
        var repairs = new TreeMap<NodeId, List<Mutation>>();
        for (var replica : plan.pending().nodes()) {
            if (contributors.contains(replica)) {
                continue;
            }
            var result = round.withEmptyResponse(replica)
                    .merge(nowSeconds, List.of())
                    .repairs()
                    .get(replica);
            if (result != null) {
                Probe.PENDING_REPLICA_REPAIRED.reach();
                repairs.put(replica, result);
            }
        }
        return repairs;
    }

    /** Returns the outcome that the client receives once the repairs are complete. */
    ReadOutcome outcome() {
        return outcome;
    }

    /** Sends the repairs to the live replicas. The repairs of a replica that is down remain unacknowledged. */
    void send(SortedMap<NodeId, List<Mutation>> mutations, ReplicaRequests requests) {
        for (var repair : mutations.entrySet()) {
            var replica = repair.getKey();
            if (isUp(replica)) {
                repair.getValue().forEach(mutation -> requests.sendRepair(replica, mutation));
            }
            unacknowledged.put(replica, repair.getValue().size());
        }
    }

    void onAcknowledged(NodeId replica) {
        unacknowledged.computeIfPresent(replica, (node, count) -> count == 1 ? null : count - 1);
    }

    /** Returns whether all contributors, and enough replicas of each pending ring, have the result. */
    boolean isComplete() {
        return !isAwaitingContributor() && isOnPendingRingsWithout(awaitedReplicas());
    }

    boolean isContributor(NodeId replica) {
        return contributors.contains(replica);
    }

    boolean isAwaitingContributor() {
        return !Collections.disjoint(awaitedReplicas(), contributors);
    }

    /** Returns the replicas that have not acknowledged all their repairs. */
    Set<NodeId> awaitedReplicas() {
        return unacknowledged.keySet();
    }

    /** Returns the contacts of the plan that needed no repair, or have acknowledged their repairs. */
    SortedSet<NodeId> upToDateContacts(ReadPlan plan) {
        var contacts = new TreeSet<>(plan.contacts());
        contacts.removeAll(awaitedReplicas());
        return contacts;
    }

    /** Returns whether each pending ring has enough live replicas for the result, not counting the given replicas. */
    boolean isOnPendingRingsWithout(Set<NodeId> lacking) {
        var holders = new ArrayList<>(livePendingRingReplicas());
        holders.removeAll(lacking);
        return setup.plan().pending().isMetBy(holders);
    }

    List<NodeId> livePendingRingReplicas() {
        return setup.plan().pending().nodes().stream().filter(this::isUp).toList();
    }

    private boolean isUp(NodeId replica) {
        return replica.equals(setup.replicas().self()) || setup.ring().up().contains(replica);
    }
}
