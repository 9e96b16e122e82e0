package io.ringsim.intercept;

import io.ringsim.coordinator.StorageMessage;
import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.network.WireMessage;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A type of internode message. Requests have the names of Cassandra's {@code MessagingService.Verb}, and responses the
 * names that Cassandra 4.0 introduced. Stream messages have the names of {@code StreamMessage.Type}.
 */
@API(status = API.Status.INTERNAL)
public enum Verb {
    MUTATION(Use.REQUESTS),
    MUTATION_RSP(Use.REQUESTS, StorageMessage.Mutated.class),
    READ(Use.REQUESTS),
    READ_RSP(Use.REQUESTS, StorageMessage.Rows.class),
    RANGE_SLICE(Use.SCANS),
    RANGE_RSP(Use.SCANS, StorageMessage.Page.class),
    BATCH_STORE(Use.BATCHES),
    BATCH_STORE_RSP(Use.BATCHES, StorageMessage.BatchStored.class),
    BATCH_REMOVE(Use.BATCHES),
    COUNTER_MUTATION(Use.ADDS),
    COUNTER_MUTATION_RSP(Use.ADDS, StorageMessage.CounterResponse.class),
    PAXOS_PREPARE(Use.ADDS),
    PAXOS_PREPARE_RSP(Use.ADDS, StorageMessage.Promised.class),
    PAXOS_PROPOSE(Use.ADDS),
    PAXOS_PROPOSE_RSP(Use.ADDS, StorageMessage.Accepted.class),
    PAXOS_COMMIT(Use.ADDS),
    PAXOS_COMMIT_RSP(Use.ADDS, StorageMessage.Committed.class),
    /** Every response of a replica, as before Cassandra 4.0. */
    REQUEST_RESPONSE(Use.REQUESTS),
    /** A hint that a leaving node hands to a peer. A hint that is replayed to its replica is a {@link #MUTATION}. */
    HINT(Use.DEPARTURES),
    HINT_RSP(Use.DEPARTURES),
    TRACE(Use.TRACING),
    /** The messages of the metadata log, which replaces DEFINITIONS_UPDATE and MIGRATION_REQUEST in all profiles. */
    METADATA_PREPARE(Use.METADATA),
    METADATA_PROMISE(Use.METADATA),
    METADATA_PROPOSE(Use.METADATA),
    METADATA_ACCEPT(Use.METADATA),
    METADATA_REJECT(Use.METADATA),
    METADATA_CONFIRM(Use.METADATA),
    METADATA_CONFIRMED(Use.METADATA),
    METADATA_COMMIT(Use.METADATA),
    METADATA_APPLIED(Use.METADATA),
    METADATA_AGREED(Use.METADATA),
    METADATA_FETCH(Use.METADATA),
    METADATA_FETCHED(Use.METADATA),
    METADATA_AWAIT(Use.METADATA),
    METADATA_REACHED(Use.METADATA),
    METADATA_FILLED(Use.REPAIRS),
    METADATA_RESTORED(Use.REMOVALS),
    REPLICATION_DONE(Use.REMOVALS),
    BOOTSTRAP_TOKEN(Use.TOKENS),
    BOOTSTRAP_TOKEN_RSP(Use.TOKENS, "RESPONSE"),
    VALIDATION_REQ(Use.REPAIRS),
    VALIDATION_RSP(Use.REPAIRS),
    SYNC_REQ(Use.REPAIRS),
    SYNC_RSP(Use.REPAIRS),
    FAILURE_RSP(Use.REPAIRS),
    REPAIR_STATE_REQ(Use.REPAIR_RECORDS),
    REPAIR_STATE_RSP(Use.REPAIR_RECORDS),
    REPAIR_RECORD_REQ(Use.REPAIR_RECORDS),
    GOSSIP_DIGEST_SYN(Use.GOSSIP, "Syn"),
    GOSSIP_DIGEST_ACK(Use.GOSSIP, "Ack"),
    GOSSIP_DIGEST_ACK2(Use.GOSSIP, "Ack2"),
    GOSSIP_SHUTDOWN(Use.GOSSIP, "Shutdown"),
    ECHO(Use.GOSSIP, "Echo"),
    ECHO_RSP(Use.GOSSIP, "EchoReply"),
    CLUSTER_HEARTBEAT(Use.CLUSTER, "Heartbeat"),
    CLUSTER_HEARTBEAT_RSP(Use.CLUSTER, "HeartbeatReply"),
    CLUSTER_JOIN(Use.CLUSTER, "Join"),
    CLUSTER_WELCOME(Use.CLUSTER, "Welcome"),
    CLUSTER_DELTA(Use.CLUSTER, "Delta"),
    CLUSTER_STATUS(Use.CLUSTER, "Status"),
    CLUSTER_GOSSIP(Use.CLUSTER, "Gossip"),
    CLUSTER_FORGOTTEN(Use.CLUSTER, "Forgotten"),
    STREAM_INIT(Use.STREAMING, "StreamInit"),
    KEPT(Use.STREAMING, "Kept"),
    PREPARE(Use.STREAMING, "Prepare"),
    PREPARE_SYN(Use.STREAMING, "PrepareSyn"),
    PREPARE_SYNACK(Use.STREAMING, "PrepareSynAck"),
    PREPARE_ACK(Use.STREAMING, "PrepareAck"),
    FILE(Use.STREAMING, "File"),
    CHUNK(Use.STREAMING, "Chunk"),
    CREDIT(Use.STREAMING, "Credit"),
    LISTENING(Use.STREAMING, "Listening"),
    RECEIVED(Use.STREAMING, "Received"),
    RETRY(Use.STREAMING, "Retry"),
    COMPLETE(Use.STREAMING, "Complete"),
    SESSION_FAILED(Use.STREAMING, "SessionFailed"),
    KEEP_ALIVE(Use.STREAMING, "KeepAlive"),
    DISCARD_KEPT(Use.STREAMING, "DiscardKept"),
    STREAM_REQUEST(Use.STREAMING_0_6),
    STREAM_INITIATE(Use.STREAMING_0_6),
    STREAM_INITIATE_DONE(Use.STREAMING_0_6),
    STREAM_FINISHED(Use.STREAMING_0_6);

    /** The feature that sends a verb. */
    public enum Use {
        REQUESTS,
        SCANS,
        BATCHES,
        /** Counter updates and compare-and-set requests. */
        ADDS,
        REMOVALS,
        GOSSIP,
        CLUSTER,
        METADATA,
        REPAIRS,
        /** The steps of a repair that release tombstones. */
        REPAIR_RECORDS,
        /** The transfer of hints during a decommission. */
        DEPARTURES,
        /** The request for a bootstrap token in Cassandra 0.6. */
        TOKENS,
        TRACING,
        STREAMING,
        STREAMING_0_6
    }

    private final Use use;

    /**
     * The {@link WireMessage#kind} by which a message is recognized. Empty for the responses of replicas, which all
     * have the same kind, and are recognized by their {@link #type} instead.
     */
    private final String kind;

    private final Class<? extends WireMessage> type;

    Verb(Use use) {
        this.use = use;
        this.kind = name();
        this.type = WireMessage.class;
    }

    Verb(Use use, String kind) {
        this.use = use;
        this.kind = kind;
        this.type = WireMessage.class;
    }

    Verb(Use use, Class<? extends StorageMessage.Response> response) {
        this.use = use;
        this.kind = "";
        this.type = response;
    }

    /** Returns the names of all verbs. */
    public static List<String> names() {
        return Stream.of(values()).map(Verb::name).toList();
    }

    /**
     * Parses the name of a verb in any case. Also accepts Cassandra 4.0's suffix {@code _REQ}, and the name that
     * traffic statistics print.
     *
     * @throws MalformedTextException if no verb has the name
     */
    public static Verb parse(String text) {
        return named(text)
                .orElseThrow(() -> new MalformedTextException(
                        "message type '" + text + "' is not known", Suggestion.remedy(text, names())));
    }

    /** Returns the verb that {@link #parse} would return, or empty if no verb has the name. */
    public static Optional<Verb> named(String text) {
        var name = text.toUpperCase(Locale.ROOT);
        for (Verb verb : values()) {
            boolean matchesName = name.equals(verb.name()) || name.equals(verb.name() + "_REQ");
            boolean matchesKind = !text.isEmpty() && text.equalsIgnoreCase(verb.kind);
            if (matchesName || matchesKind) {
                return Optional.of(verb);
            }
        }
        return Optional.empty();
    }

    /** Returns the most specific type of a message, or empty if no verb names it. */
    public static Optional<Verb> of(WireMessage message) {
        return Stream.of(values()).filter(verb -> verb.matches(message)).findFirst();
    }

    /** Returns whether the message has this type. */
    public boolean matches(WireMessage wireMessage) {
        var message = StorageMessage.unstamped(wireMessage);
        if (!kind.isEmpty()) {
            return kind.equals(message.kind());
        }
        return type.isInstance(message instanceof StorageMessage.Traced traced ? traced.message() : message);
    }

    /** Returns whether the verb belongs to a membership protocol, so that a fault on it can mark a node down. */
    public boolean isMembership() {
        return use == Use.GOSSIP || use == Use.CLUSTER;
    }

    public Use use() {
        return use;
    }

    /** Returns whether a message of this type names one streamed file. */
    public boolean concernsFile() {
        return this == FILE || this == CHUNK || this == RECEIVED || this == RETRY || this == STREAM_FINISHED;
    }

    /**
     * Returns whether a client request can wait for a message of this type. This includes the messages with which a
     * node catches up with the metadata log.
     */
    public boolean servesRequests() {
        return switch (use) {
            case REQUESTS, SCANS, BATCHES, ADDS -> true;
            default -> this == METADATA_FETCH || this == METADATA_FETCHED || this == METADATA_COMMIT;
        };
    }

    /** Returns whether a delayed message can also disturb client requests that begin after its own request. */
    public boolean competesWithOtherRequests() {
        return this == PAXOS_PREPARE || this == PAXOS_PROPOSE || this == PAXOS_COMMIT || this == COUNTER_MUTATION;
    }

    /** Returns whether the verb belongs to a stream session. */
    public boolean isStreaming() {
        return use == Use.STREAMING || use == Use.STREAMING_0_6;
    }

    /** Returns whether a second delivery is harmless by design. A counter update is applied twice, as in Cassandra. */
    public boolean isIdempotent() {
        return this != COUNTER_MUTATION;
    }
}
