package io.ringsim.verdict;

/**
 * What went wrong in a {@link Violation}. One {@link Check} can find several kinds, and several checks the same kind. In
 * a headline, {@code %s} stands for the violation's subject.
 */
public enum ViolationKind {
    // What clients see
    /** The write may still be on some replica. */
    STALE_READ("a read missed an acknowledged write"),
    /** No replica has the write any more. */
    LOST_WRITE("an acknowledged write was lost"),
    /** Some replica still has the write, but a read at its own level can miss it. */
    QUORUM_LOST("an acknowledged write is no longer on a quorum"),
    DELETED_VALUE_RETURNED("a deleted value returned"),
    UNWRITTEN_VALUE_READ("a read returned data that no client wrote"),
    REJECTED_WRITE_READ("a rejected write took effect"),
    INCREMENT_MISSED("a counter missed acknowledged increments"),
    INCREMENT_REPEATED("a counter counted more increments than clients sent"),
    /** No order of the conditional writes and serial reads of a key explains their responses. */
    NOT_LINEARIZABLE("conditional writes or serial reads contradicted each other"),
    TOO_FEW_REPLICAS("a request succeeded on fewer replicas than its consistency level requires"),
    REQUEST_FAILED("a request failed although its replicas were healthy"),
    REPLICA_SILENT("a healthy replica did not respond"),
    CONDITIONAL_WRITES_STARVED("contended conditional writes kept timing out"),
    REQUEST_UNANSWERED("a request got no response"),
    REQUEST_LEAKED("a request stayed in flight"),

    // What replicas store
    WRITE_NOT_DELIVERED("a replica never received an acknowledged write"),
    WRITE_NOT_DURABLE("a replica lost a write that it had acknowledged"),
    WRITE_NOT_REPAIRED("a repair left a replica out of date"),
    READ_NOT_REPAIRED("read repair left a replica out of date"),
    BATCH_TORN("a logged batch was only partly applied"),
    SNAPSHOT_LOST("a snapshot disappeared"),
    SNAPSHOT_INCOMPLETE("a snapshot lacks an acknowledged write"),
    LAST_COPY_LOST("a topology change lost the last copy of a row"),
    RANGE_MISSING("a replica lacks data of its ranges"),
    FOREIGN_DATA("a node kept data that it does not replicate"),
    BYTES_CHANGED("data was lost or duplicated as it moved"),
    REPLICAS_DIFFER("replicas have different data"),
    INDEX_INCOMPLETE("an index lacks a row"),
    FILE_CORRUPT("a file was corrupted without a fault"),
    FILE_UNREADABLE("a node cannot read its files"),

    // Operations and streams
    /** The subject is the operation and its outcome: {@code bootstrap failed}. */
    OPERATION_OUTCOME("%s"),
    OPERATION_HUNG("%s stopped making progress"),
    STREAM_FAILED("a stream failed unexpectedly"),
    STREAM_HUNG("a stream kept waiting for a silent peer"),
    STREAM_TOO_FAST("a node streamed faster than its limit"),
    WINDOW_EXCEEDED("a node streamed more than its receiver had allowed"),
    STREAM_BYTES_DIFFER("a stream received other bytes than were sent"),
    WRONG_SOURCE("a bootstrap streamed from the wrong replica"),
    TOO_FEW_SOURCES("a dead node's data was restored from too few replicas"),
    PENDING_RANGES_UNKNOWN("data moved before the replicas knew of the move"),
    WRITE_TARGET_OMITTED("a node does not send writes to all replicas"),
    RESOURCE_LEAKED("a node leaked a session, reference or file"),

    // Membership and metadata
    TOKEN_COLLISION("two nodes own the same tokens"),
    VIEWS_DIFFER("nodes disagree about the ring"),
    RING_UNSTEADY("the ring did not become steady after the last fault"),
    NO_MEMBER_RUNNING("no member of the ring is running"),
    LIVE_NODE_MARKED_DOWN("a reachable node was marked down"),
    DEAD_NODE_MARKED_UP("an unreachable node stayed marked up"),
    HEALTHY_NODE_EVICTED("a healthy node was evicted"),
    STATE_WENT_BACK("a node's membership state went backwards"),
    STUCK_STARTING("a member never finished starting"),
    WRONG_MEMBERSHIP("a node's membership contradicts the outcome of its operation"),
    SCHEMA_CHANGE_LOST("an acknowledged schema change was lost"),
    SCHEMA_CHANGE_INVENTED("a table has a definition that no accepted statement gave it"),
    SCHEMAS_DIFFER("nodes disagree about the schema"),
    METADATA_DIVERGED("two nodes committed different metadata for one epoch"),
    EPOCH_WENT_BACK("a node forgot committed metadata"),
    VOTE_NOT_DURABLE("a node voted before its vote was on disk"),
    VOTER_NOT_A_MEMBER("a node that is not a member still votes"),
    METADATA_NOT_STORED("a full disk blocked a metadata change"),

    // Hosts
    SECOND_RING("the hosts formed more than one ring"),
    HOST_EXITED("a healthy host exited"),
    HOST_NOT_READY("a healthy host is not ready"),
    WRONG_DIRECTORY("a host started on a wrong directory"),

    // Code and scenarios
    /** The subject is the class of the exception, and the cause is its place. */
    EXCEPTION("%s was thrown"),
    /** The cause is the {@linkplain Violation#shapeOf shape} of the message. */
    PLUGIN_BROKE_RULE("a plug-in broke a rule"),
    PLUGIN_HUNG("a plug-in did not return"),
    /** The subject is the name of the assertion. */
    ASSERTION_FAILED("the assertion %s failed"),
    CUSTOM_INVARIANT("the invariant '%s' was violated"),
    EXPECTATION_NOT_MET("an expectation was not met: %s"),
    STEP_NOT_TRIGGERED("a step was never triggered"),
    DISK_FILLED("background writes filled a disk"),
    DISK_MAY_FILL("a disk can be too small"),
    TEST_FAILED("the test failed");

    private final String headline;

    ViolationKind(String headline) {
        this.headline = headline;
    }

    /** Returns what happened, in the user's terms. */
    public String headline(String subject) {
        return headline.replace("%s", subject);
    }
}
