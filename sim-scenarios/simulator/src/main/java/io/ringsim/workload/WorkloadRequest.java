package io.ringsim.workload;

import io.ringsim.client.ConsistencyLevel;
import java.util.List;
import java.util.OptionalInt;
import org.apiguardian.api.API;

/** A request of a workload client. A retry reuses the same request. All implementations are immutable. */
@API(status = API.Status.EXPERIMENTAL)
public sealed interface WorkloadRequest {
    /** {@return the request's number, unique within a workload} */
    @API(status = API.Status.INTERNAL)
    long number();

    /** {@return the index of the key in {@link History#keys}} */
    @API(status = API.Status.INTERNAL)
    int key();

    /** {@return the consistency level} */
    @API(status = API.Status.INTERNAL)
    ConsistencyLevel level();

    /**
     * A write or deletion of a key.
     *
     * @param number the request's number, unique within a workload
     * @param key the index of the key
     * @param together the writes to other keys in the same logged batch; empty if this is not a batch
     */
    @API(status = API.Status.INTERNAL)
    record Write(long number, int key, ConsistencyLevel level, Version version, List<Write> together)
            implements WorkloadRequest {
        /** Creates a write with an immutable copy of the batch. */
        public Write {
            together = List.copyOf(together);
        }

        /**
         * Creates a write that is not part of a batch.
         *
         * @param number the request's number, unique within a workload
         * @param key the index of the key
         */
        public Write(long number, int key, ConsistencyLevel level, Version version) {
            this(number, key, level, version, List.of());
        }
    }

    /**
     * A read of a key.
     *
     * @param number the request's number, unique within a workload
     * @param key the index of the key
     * @param from for a range read, the index of the key after whose token the range starts; the range ends at
     *     {@code key}
     */
    @API(status = API.Status.INTERNAL)
    record Read(long number, int key, ConsistencyLevel level, OptionalInt from) implements WorkloadRequest {
        /**
         * Creates a single-key read.
         *
         * @param number the request's number, unique within a workload
         * @param key the index of the key
         */
        public Read(long number, int key, ConsistencyLevel level) {
            this(number, key, level, OptionalInt.empty());
        }
    }
}
