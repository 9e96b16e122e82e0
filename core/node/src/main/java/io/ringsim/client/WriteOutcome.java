package io.ringsim.client;

import io.ringsim.data.Rejection;
import io.ringsim.ring.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/** The outcome of a write. The client receives exactly one. Immutable. */
public sealed interface WriteOutcome extends RequestListener.Outcome
        permits WriteOutcome.Written,
                WriteOutcome.WriteTimedOut,
                WriteOutcome.WriteFailed,
                Unavailable,
                NotCoordinated {
    /** {@return whether the write failed only because replicas rejected it with {@link Rejection.WriteTooOld}} */
    @API(status = API.Status.INTERNAL)
    default boolean isTooOld() {
        return false;
    }

    /**
     * The write achieved its consistency level.
     *
     * @param replicas the replicas that had acknowledged the write at that point, sorted by name
     * @param warnings the replicas' warnings about the snapshot before a truncation; empty for other writes
     */
    record Written(List<NodeId> replicas, List<String> warnings) implements WriteOutcome {
        /** Creates the outcome with immutable copies of the lists. */
        public Written {
            replicas = List.copyOf(replicas);
            warnings = List.copyOf(warnings);
        }

        /** Creates an outcome without warnings. */
        public Written(List<NodeId> replicas) {
            this(replicas, List.of());
        }

        @Override
        public RequestListener.Result result() {
            return RequestListener.Result.OK;
        }
    }

    /**
     * Too few replicas acknowledged the write before the timeout. The write is not rolled back, and may still reach
     * further replicas.
     */
    record WriteTimedOut(ConsistencyLevel level, int received, int required, WriteType type)
            implements WriteOutcome, ConditionalOutcome {
        @Override
        public RequestListener.Result result() {
            return RequestListener.Result.TIMEOUT;
        }

        @Override
        public String toString() {
            return "Operation timed out - received only " + received + " of " + required + " responses: " + type
                    + " write at " + level;
        }
    }

    /**
     * So many replicas rejected the write that the consistency level cannot be achieved. The other replicas may have
     * applied it.
     *
     * @param reasons the error message of each failed replica
     */
    record WriteFailed(
            ConsistencyLevel level, int received, int required, WriteType type, SortedMap<NodeId, Rejection> reasons)
            implements WriteOutcome {
        /** Creates the outcome with an immutable copy of the map. */
        public WriteFailed {
            reasons = Collections.unmodifiableSortedMap(new TreeMap<>(reasons));
        }

        @Override
        public boolean isTooOld() {
            return reasons.values().stream().allMatch(Rejection.WriteTooOld.class::isInstance);
        }

        @Override
        public RequestListener.Result result() {
            return RequestListener.Result.FAILURE;
        }

        @Override
        public String toString() {
            return "Operation failed - received " + received + " of " + required + " responses: " + type + " write at "
                    + level + "; failures: " + reasons;
        }
    }
}
