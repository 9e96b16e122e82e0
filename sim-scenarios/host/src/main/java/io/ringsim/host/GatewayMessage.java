package io.ringsim.host;

import io.ringsim.cql.server.DirectSession;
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

    /**
     * The state of a member's host, and the ring as its coordinator sees it.
     *
     * @param isServing whether the host coordinates requests
     * @param notReady why requests at QUORUM may be unavailable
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
            return new HostStatus("", "", false, Optional.of(reason), List.of(), List.of());
        }
    }

    /** The kinds of request. All but CQL statements are idempotent, because the client has chosen their timestamp. */
    enum Action {
        CQL,
        PUT,
        GET,
        DELETE,
        SCAN
    }

    /**
     * A request to coordinate.
     *
     * @param text the CQL statement, or else the name of the table as {@code keyspace.table}
     */
    record Execute(long id, Action action, String text, DirectSession.Parameters parameters)
            implements GatewayMessage {}

    sealed interface Reply extends GatewayMessage {
        long id();
    }

    record Succeeded(long id, DirectSession.Page page) implements Reply {}

    record Failed(long id, RingException.Kind type, String reason) implements Reply {}

    /** The host has no coordinator, or the coordinator stopped after it had {@code started} the request. */
    record Abandoned(long id, boolean started) implements Reply {}
}
