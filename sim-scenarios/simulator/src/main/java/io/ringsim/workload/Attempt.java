package io.ringsim.workload;

import io.ringsim.ring.NodeId;
import io.ringsim.verdict.RequestRef;
import java.time.Duration;
import java.util.List;

/**
 * One attempt of a client request on one coordinator, and its result. Each retry is a separate attempt. Immutable.
 *
 * @param client the client's number, starting at 1
 * @param datacenter the coordinator's datacenter
 * @param known the key's replicas according to the coordinator's ring view
 * @param began the virtual time at which the attempt was sent
 * @param ended the virtual time of the response or timeout; equal to {@code began} while the attempt is open
 * @param result the result, as seen by the client
 */
public record Attempt(
        int client,
        WorkloadRequest request,
        NodeId coordinator,
        String datacenter,
        KnownReplicas known,
        Duration began,
        Duration ended,
        Result result) {
    /** The result of an attempt, as seen by the client. */
    public sealed interface Result permits Open, Success, Failure {
        /** {@return whether the attempt succeeded} */
        default boolean isSuccess() {
            return this instanceof Success;
        }
    }

    /** A successful result. */
    public sealed interface Success extends Result permits Acknowledged, Found {
        /** {@return the replicas that responded, as an immutable list} */
        List<NodeId> replicas();
    }

    /** A failed result: a rejection, an error or a client timeout. */
    public sealed interface Failure extends Result permits Refused, Indeterminate, ClientTimeout {
        /** {@return a description of the failure} */
        String reason();
    }

    /** The result of an attempt that is still waiting for its response. */
    public enum Open implements Result {
        /** The only instance. */
        INSTANCE
    }

    /**
     * A successful write.
     *
     * @param replicas the replicas that acknowledged the write
     */
    public record Acknowledged(List<NodeId> replicas) implements Success {
        /** Creates the result with an immutable copy of the replicas. */
        public Acknowledged {
            replicas = List.copyOf(replicas);
        }
    }

    /**
     * A successful read.
     *
     * @param value the number of the write whose value was read, or {@link #NOTHING} or {@link #UNKNOWN}
     * @param replicas the replicas that responded
     */
    public record Found(long value, List<NodeId> replicas) implements Success {
        /** The value of a read that found no live data. */
        public static final long NOTHING = 0;

        /** The value of a read that found data that no client writes. */
        public static final long UNKNOWN = -1;

        /** Creates the result with an immutable copy of the replicas. */
        public Found {
            replicas = List.copyOf(replicas);
        }
    }

    /**
     * A request that the coordinator rejected without contacting any replica, so it had no effect.
     *
     * @param reason the coordinator's error
     */
    public record Refused(String reason) implements Failure {}

    /**
     * A request that failed with an unknown effect: a write may have been applied, or may still be applied later.
     *
     * @param reason the coordinator's error
     */
    public record Indeterminate(String reason) implements Failure {}

    /** The result of an attempt on which the client timed out. Its effect is unknown. */
    public enum ClientTimeout implements Failure {
        /** The only instance. */
        INSTANCE;

        @Override
        public String reason() {
            return "no response";
        }
    }

    public Attempt withResult(Duration now, Result newResult) {
        return new Attempt(client, request, coordinator, datacenter, known, began, now, newResult);
    }

    /** {@return the identity by which a violation names this attempt} */
    public RequestRef ref() {
        return new RequestRef(coordinator, began);
    }

    /** {@return the replicas that responded, or an empty list unless the attempt succeeded} */
    public List<NodeId> replicas() {
        return result instanceof Success success ? success.replicas() : List.of();
    }

    /** {@return whether the coordinator considered the node a replica of the key or, for a write, a pending replica} */
    public boolean wasKnownReplica(NodeId replica) {
        return known.nodes().contains(replica);
    }
}
