package io.ringsim.host;

import io.ringsim.cql.server.DirectSession;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.Optional;

/** The messages between the {@link RingGateway}s of two cluster members. */
sealed interface GatewayMessage extends WireMessage {
    Channel<GatewayMessage> CHANNEL = new Channel<>("gateway", GatewayMessage.class, Channel.Guarantee.RELIABLE);

    /** These messages travel only over Artery, which needs no size estimate. */
    @Override
    default long wireBytes() {
        return 0;
    }

    /** Requests the recipient's status, now and whenever it changes, until the connection breaks. */
    record Subscribe() implements GatewayMessage {}

    /** Tells the hosts how far the sender's coordinated shutdown has come. */
    record Stopping(MemberShutdown.Stage stage) implements GatewayMessage {}

    /**
     * The state of a member's host, and the ring as its coordinator sees it.
     *
     * @param isServing whether the host coordinates requests
     * @param notReady why the host is cut off from its data, by the rule of {@link Readiness}
     * @param members the members of the ring in name order; empty unless the host is serving
     */
    record HostStatus(
            String cluster,
            String datacenter,
            boolean isServing,
            Optional<String> notReady,
            List<NodeId> members,
            List<NodeId> down)
            implements GatewayMessage {
        static HostStatus notServing(String reason) {
            return new HostStatus(
                    /* cluster= */ "",
                    /* datacenter= */ "",
                    /* isServing= */ false,
                    Optional.of(reason),
                    List.of(),
                    List.of());
        }
    }

    /** The kinds of request. */
    enum Action {
        CQL,
        PUT,
        GET,
        DELETE,
        SCAN,
        /** Writes a value if the key has another one, or none. */
        PUT_IF,
        /** Reads the highest timestamp of a key, including that of a deletion. */
        GET_TIMESTAMP
    }

    /**
     * What a request does.
     *
     * @param text the CQL statement, or else the name of the table as {@code keyspace.table}
     * @param isIdempotent whether the request may be repeated after an attempt with an unknown outcome
     * @param ttl the time to live of a written value in seconds, or 0 for the table's default
     * @param keyTypes the column types that fit the codec of the keys; empty if all do
     * @param valueTypes the column types that fit the codec of the values; empty if all do
     */
    record Call(
            Action action,
            String text,
            boolean isIdempotent,
            int ttl,
            List<SimpleType> keyTypes,
            List<SimpleType> valueTypes) {
        static Call of(String cql, boolean isIdempotent) {
            return new Call(Action.CQL, cql, isIdempotent, /* ttl= */ 0, List.of(), List.of());
        }

        boolean isRead() {
            boolean isSelect =
                    action == Action.CQL && text.stripLeading().regionMatches(true, 0, "SELECT", 0, "SELECT".length());
            return isSelect || action == Action.GET || action == Action.SCAN || action == Action.GET_TIMESTAMP;
        }
    }

    /** A request to coordinate. */
    record Execute(long id, Call call, DirectSession.Parameters parameters) implements GatewayMessage {}

    /** The response to the {@link Execute} with the same id. */
    sealed interface Reply extends GatewayMessage {
        long id();
    }

    record Succeeded(long id, DirectSession.Page page) implements Reply {}

    record Failed(long id, RingException.Kind type, String reason) implements Reply {}

    /**
     * Reports that the host could not coordinate the request. If {@code started} is true, the coordinator stopped
     * during the request, so the outcome is unknown. Otherwise the request was not executed.
     */
    record Abandoned(long id, boolean started) implements Reply {}
}
