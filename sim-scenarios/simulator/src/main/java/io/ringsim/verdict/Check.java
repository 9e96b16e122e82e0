package io.ringsim.verdict;

import java.util.List;
import java.util.stream.Stream;

/** The built-in checks, in the order of reports. The result of a run lists each of them, whether or not it ran. */
public enum Check {
    OPERATIONS_COMPLETE("operations complete or end as expected", "operation", "no operation ended"),

    OPERATIONS_END("every operation ends", "operation", "no operation was requested"),
    VIEWS_AGREE("all nodes have the same ring view", "view", "the ring has no running member"),
    LIVENESS_IS_KNOWN("failure detection is accurate", "node pair", "the ring has only one member"),
    REACHABLE_PEERS_ARE_UP("reachable peers are marked up", "DOWN mark", "no node marked a peer down"),
    UNREACHABLE_PEERS_ARE_DOWN(
            "unreachable peers are marked down", "detection", "no peer was unreachable for long enough"),
    HEALTHY_NODES_ARE_KEPT("healthy nodes are not evicted", "eviction", "no node evicted a peer"),
    STATE_NEVER_GOES_BACK("membership state never goes backwards", "state update", "no node's state changed"),
    MEMBERSHIP_MATCHES_OPERATIONS("membership matches operation outcomes", "node", "the ring has no member"),
    PENDING_RANGES_ARE_KNOWN(
            "pending ranges are known before data moves", "view", "no joining, leaving or moving node streamed"),

    RANGES_ARE_HELD("every replica holds its ranges", "table replica", "no table has initial data"),
    LAST_COPIES_ARE_KEPT(
            "no topology change deletes a last copy",
            "row",
            "no ring with rows and the metadata log lost a node or skipped streaming"),
    BYTES_ARE_CONSERVED("bytes are conserved", "table replica", "no size-only table has data"),
    ONLY_REPLICAS_HOLD_DATA(
            "only replicas hold data", "table replica", "no member was cleaned up after the last range movement"),
    INDEXES_ARE_COMPLETE("indexes list every row", "indexed table replica", "no table has an index"),
    FILES_ARE_INTACT("only faults corrupt files", "disk", "size-only tables have no files"),
    FILES_ARE_READABLE("nodes can read their files", "disk", "size-only tables have no files"),

    SESSIONS_AGREE("both ends of a stream session agree", "session", "no stream session completed at both ends"),
    STREAMS_FAIL_ONLY_AFTER_FAULTS("streams fail only after a fault", "session", "no operation streamed"),
    STREAMS_TIME_OUT("stream sessions time out on silent peers", "session", "no operation streamed"),
    THROUGHPUT_IS_LIMITED("streaming respects the throughput limit", "session", "no operation streamed"),
    WINDOW_IS_RESPECTED(
            "the bytes in flight stay within the window", "chunk", "no operation streamed, or only over data channels"),
    SOURCES_ARE_STRICT(
            "bootstrap streams from the displaced replica", "range", "no bootstrap took a range from a replica"),

    SOURCES_ARE_ENOUGH(
            "a dead node's ranges stream from enough replicas",
            "range",
            "no replacement or removal completed with all its sources"),
    READS_ARE_CONSISTENT(Scope.CLIENTS, "client reads are consistent with writes", "response", "no request succeeded"),
    REQUESTS_SUCCEED(
            Scope.CLIENTS, "requests succeed on healthy replicas", "request", "no request was sent to healthy nodes"),
    CONDITIONAL_WRITES_PROGRESS(
            Scope.CLIENTS, "contended conditional writes make progress", "write", "no conditional write was contended"),
    FINAL_READS_SUCCEED(Scope.CLIENTS, "final reads succeed", "key", "the workload has no keys"),
    CONDITIONAL_WRITES_ARE_LINEARIZABLE(
            Scope.CLIENTS,
            "conditional writes are linearizable",
            "response",
            "no conditional write or serial read succeeded"),
    REQUESTS_ARE_ANSWERED(Scope.CLIENTS, "every request gets a response", "request", "no request was sent"),
    REQUESTS_END(Scope.CLIENTS, "no request stays in flight", "node", "no node is running"),
    WRITES_REACH_PENDING_REPLICAS(
            Scope.CLIENTS,
            "writes go to current and pending replicas",
            "view",
            "no joining, leaving or moving node streamed"),
    WRITES_REACH_REPLICAS(
            Scope.CLIENTS, "every replica gets every write", "replica write", "no write was acknowledged"),
    WRITES_ARE_DURABLE(
            Scope.CLIENTS, "acknowledged writes are durable", "replica write", "no single write was acknowledged"),
    SNAPSHOTS_ARE_COMPLETE(
            Scope.CLIENTS,
            "snapshots hold the acknowledged writes",
            "replica write",
            "no snapshot followed an acknowledged write"),
    BATCHES_ARE_ATOMIC(Scope.CLIENTS, "logged batches are atomic", "batch", "no logged batch was written"),
    REPAIR_UPDATES_REPLICAS(
            Scope.CLIENTS,
            "repair brings replicas up to date",
            "replica write",
            "no full repair followed an acknowledged write"),
    READ_REPAIR_UPDATES_REPLICAS(
            Scope.CLIENTS, "read repair brings replicas up to date", "replica read", "no final read at ALL succeeded"),

    SCHEMA_CHANGES_SURVIVE("acknowledged schema changes survive", "schema change", "no schema change was acknowledged"),
    SCHEMAS_AGREE("all nodes have the same schema", "node", "the ring has no running member"),
    ONE_ENTRY_PER_EPOCH("each epoch has one metadata entry", "update", "no node has started"),
    EPOCH_NEVER_GOES_BACK("a node's epoch never goes backwards", "update", "no node has started"),
    VOTES_ARE_DURABLE("metadata votes are fsynced before they are sent", "vote", "no metadata entry was proposed"),
    VOTERS_ARE_MEMBERS("metadata voters are members", "voter", "the ring has no running member"),
    HOSTS_FORM_ONE_RING(Scope.HOSTS, "the hosts form one ring", "host", "no host has joined a ring"),
    HOSTS_ARE_READY(Scope.HOSTS, "healthy hosts are ready", "host", "no host runs"),
    DIRECTORIES_ARE_CHECKED(
            Scope.HOSTS, "hosts do not start on a wrong directory", "start", "no host had a wrong directory"),
    FULL_DISKS_STORE_METADATA(
            Scope.HOSTS, "full disks store the metadata", "update", "no metadata changed while a disk was full"),
    NOTHING_LEAKS("no session, reference or file leaks", "node", "no node is running"),
    ASSERTIONS_HOLD("no protocol assertion fails", "evaluation", "no node reached an assertion"),
    NO_ACTOR_THROWS("no actor throws an exception", "event", "no actor ran");

    /** What a scenario needs for a check to apply. */
    public enum Scope {
        /** Any ring. */
        RING,
        /** A workload. */
        CLIENTS,
        /** Whole hosts. */
        HOSTS
    }

    private final Scope scope;
    private final String title;
    private final String unit;
    private final String idleReason;

    Check(String title, String unit, String idleReason) {
        this(Scope.RING, title, unit, idleReason);
    }

    Check(Scope scope, String title, String unit, String idleReason) {
        this.scope = scope;
        this.title = title;
        this.unit = unit;
        this.idleReason = idleReason;
    }

    /** Returns the titles of all checks. */
    public static List<String> titles() {
        return Stream.of(values()).map(Check::title).toList();
    }

    public Scope scope() {
        return scope;
    }

    /** Returns the name that reports print and {@code violated:} accepts. */
    public String title() {
        return title;
    }

    /** Returns what the check examines, as a singular noun. */
    public String unit() {
        return unit;
    }

    /**
     * Returns the default explanation for the status "not applicable". It is used if the run was complete, and the check
     * examined nothing and gave no explanation itself.
     */
    public String idleReason() {
        return idleReason;
    }
}
