package io.ringsim.client;

import io.ringsim.data.Partition;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Rejection;
import io.ringsim.ring.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The outcome of a read. The client receives exactly one. Immutable. */
public sealed interface ReadOutcome extends RequestListener.Outcome
        permits ReadOutcome.Found,
                ReadOutcome.Page,
                ReadOutcome.ReadTimedOut,
                ReadOutcome.ReadFailed,
                Unavailable,
                NotCoordinated {
    /**
     * Converts the outcome of the Paxos round of a serial read.
     *
     * @return the equivalent read outcome, in which a write timeout becomes a read timeout
     */
    static ReadOutcome of(ConditionalOutcome outcome) {
        if (outcome instanceof ConditionalOutcome.Decided decided) {
            return new Found(decided.current(), List.of());
        }
        return outcome instanceof WriteOutcome.WriteTimedOut timedOut
                ? new ReadTimedOut(timedOut.level(), timedOut.received(), timedOut.required())
                : (ReadOutcome) outcome;
    }

    /**
     * The result of a single-partition read, merged from as many replicas as the consistency level requires.
     *
     * @param partition the live rows up to the limit, and the tombstones
     * @param replicas the replicas that responded, nearest first; after read repair, all of them store this result
     * @param skippedTombstones the number of tombstones that the read has passed and that {@code partition} omits. It is 0
     *     unless the tombstones exceeded the size limit of one response
     */
    record Found(Partition partition, List<NodeId> replicas, int skippedTombstones) implements ReadOutcome {
        /**
         * Creates an outcome that omits no tombstones.
         *
         * @param partition the live rows up to the limit, and the tombstones
         * @param replicas the replicas that responded, nearest first
         */
        public Found(Partition partition, List<NodeId> replicas) {
            this(partition, replicas, /* skippedTombstones= */ 0);
        }

        /** Creates the outcome with an immutable copy of the list. */
        public Found {
            replicas = List.copyOf(replicas);
        }

        @Override
        public RequestListener.Result result() {
            return RequestListener.Result.OK;
        }
    }

    /**
     * One page of a range read, merged from the responses of the replicas.
     *
     * @param partitions the partitions, in token order
     * @param rows the number of live rows that count toward the limit
     * @param next the query for the next page, or empty if the range is exhausted
     * @param replicas the replicas that responded for any part of the page
     */
    record Page(List<Partition> partitions, int rows, Optional<RangeQuery> next, List<NodeId> replicas)
            implements ReadOutcome {
        /** Creates the outcome with immutable copies of the lists. */
        public Page {
            partitions = List.copyOf(partitions);
            replicas = List.copyOf(replicas);
        }

        @Override
        public RequestListener.Result result() {
            return RequestListener.Result.OK;
        }
    }

    /**
     * Too few replicas responded before the timeout. A stale replica counts only after it has acknowledged its read
     * repair. There are no digest requests, so every response contains data.
     */
    record ReadTimedOut(ConsistencyLevel level, int received, int required) implements ReadOutcome, ConditionalOutcome {
        @Override
        public RequestListener.Result result() {
            return RequestListener.Result.TIMEOUT;
        }

        @Override
        public String toString() {
            return "Operation timed out - received only " + received + " of " + required + " responses: read at "
                    + level;
        }
    }

    /**
     * The read failed because a replica responded with an error.
     *
     * @param received the number of successful responses
     * @param reasons the error message of each failed replica
     */
    record ReadFailed(ConsistencyLevel level, int received, int required, SortedMap<NodeId, Rejection> reasons)
            implements ReadOutcome, ConditionalOutcome {
        /** Creates the outcome with an immutable copy of the map. */
        public ReadFailed {
            reasons = Collections.unmodifiableSortedMap(new TreeMap<>(reasons));
        }

        @Override
        public RequestListener.Result result() {
            return RequestListener.Result.FAILURE;
        }

        @Override
        public String toString() {
            return "Operation failed - received " + received + " of " + required + " responses: read at " + level
                    + "; failures: " + reasons;
        }
    }
}
