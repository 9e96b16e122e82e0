package io.ringsim.coordinator;

import io.ringsim.network.MemoryBudget;
import io.ringsim.ring.NodeId;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The limits on the heap that a node's requests retain, beyond the frames that its CQL server counts.
 *
 * @param hints the hints that are not on disk yet; at the limit, clients' writes are rejected
 * @param lateWrites the writes that wait for replicas after the reply; at the limit, hints are stored without waiting
 * @param responses the large responses that reads have collected; at the limit, such reads fail
 * @param batches the batchlog entries; at the limit, new ones are rejected
 * @param partitionTasks the Paxos requests and counter updates; at the limit, new ones are rejected
 * @param fullOfHints the replicas whose stored hints have reached their size limit
 */
public record Budgets(
        MemoryBudget hints,
        MemoryBudget lateWrites,
        MemoryBudget responses,
        MemoryBudget batches,
        MemoryBudget partitionTasks,
        Set<NodeId> fullOfHints) {
    /** Returns empty budgets for the given {@linkplain MemoryBudget#share share} of the heap. */
    public static Budgets of(long share) {
        return new Budgets(
                new MemoryBudget(share),
                new MemoryBudget(share / 2),
                new MemoryBudget(2 * share),
                new MemoryBudget(share),
                new MemoryBudget(share),
                new ConcurrentSkipListSet<>());
    }
}
