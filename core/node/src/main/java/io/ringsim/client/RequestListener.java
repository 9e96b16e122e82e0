package io.ringsim.client;

import io.ringsim.ring.NodeId;
import java.util.Locale;
import org.apiguardian.api.API;

/**
 * A listener for every client request that a node completes or rejects. Called from many threads while the client is
 * waiting, so implementations must be thread-safe and fast.
 */
@FunctionalInterface
@API(status = API.Status.INTERNAL)
public interface RequestListener {
    /** The type of a client request: a single-partition read, a range read, or any write. */
    enum Kind {
        READ,
        RANGE,
        WRITE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The result category of a client request. */
    enum Result {
        /** The request succeeded. */
        OK,
        /** Too few replicas responded in time. */
        TIMEOUT,
        /** Too few replicas were alive. */
        UNAVAILABLE,
        /** Replicas responded with errors. */
        FAILURE,
        /** The request was invalid, or the node is not a ring member. */
        REFUSED;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The final response to a client request. */
    interface Outcome {
        Result result();
    }

    /** The reason why a hint or a batchlog entry was discarded without being delivered. */
    enum Discard {
        /** Its table was dropped or truncated. */
        OBSOLETE,
        /** The replica was down for longer than the hint window, or the write is too old for {@code gc_grace_seconds}. */
        EXPIRED,
        /** The hints for the replica, or those that the disk has rejected, reached their limit in bytes. */
        OVERFLOW,
        /** The replica has left the ring. */
        REPLICA_LEFT,
        /** Every delivery was rejected or timed out. */
        UNDELIVERABLE,
        /** It could not be deserialized. */
        UNREADABLE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** A listener that ignores all requests. */
    RequestListener NONE = (kind, result, nanos) -> {};

    /** Called just before the response is sent to the client, with the latency of the request in nanoseconds. */
    void onCompleted(Kind kind, Result result, long nanos);

    /**
     * Called with the number and the serialized size of a node's hints, whenever they may have changed. The first call
     * after a start follows once the node has counted all hints on its disk.
     */
    default void onPendingHints(NodeId node, int count, long bytes) {}

    /** Called when hints or batchlog entries are discarded without being delivered. */
    default void onDiscarded(Discard reason, int count) {}

    /** Called when a read queries an additional replica, because the replicas that it queried first are late. */
    default void onSpeculated() {}

    /**
     * Returns the total time in nanoseconds during which simulated clients sent no requests, because they simulate only
     * a sample of the workload. The default is 0.
     */
    default long skippedNanos() {
        return 0;
    }

    /**
     * Called when a coordinator stops waiting for a replica's response to a read, even if the read has succeeded without it.
     *
     * @param nanos the time since the request was sent
     */
    default void onReadExpired(NodeId coordinator, NodeId replica, long nanos) {}
}
