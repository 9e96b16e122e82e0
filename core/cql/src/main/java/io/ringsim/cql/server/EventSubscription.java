package io.ringsim.cql.server;

import akka.stream.BoundedSourceQueue;
import akka.util.ByteString;
import com.datastax.oss.protocol.internal.ProtocolConstants.EventType;
import com.datastax.oss.protocol.internal.response.Event;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.CqlResponse;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Pushes the server events that one client registered for. Events are dropped if the client does not read them and the
 * queue is full.
 */
final class EventSubscription {
    private static final int STREAM = -1;
    private static final List<String> KINDS =
            List.of(EventType.TOPOLOGY_CHANGE, EventType.STATUS_CHANGE, EventType.SCHEMA_CHANGE);

    private final BoundedSourceQueue<ByteString> out;
    private final ConnectionCodec framing;
    private volatile List<String> kinds = List.of();
    private volatile int version;
    private volatile BooleanSupplier hasAccess = () -> false;

    EventSubscription(BoundedSourceQueue<ByteString> out, ConnectionCodec framing) {
        this.out = out;
        this.framing = framing;
    }

    /** Adds event types to the subscription. Events are sent only while {@code access} returns true. */
    void register(List<String> eventTypes, int protocolVersion, BooleanSupplier access) {
        for (var kind : eventTypes) {
            if (!KINDS.contains(kind.toUpperCase(Locale.ROOT))) {
                throw CqlError.protocol("Invalid value '" + kind + "' for Type");
            }
        }
        version = protocolVersion;
        hasAccess = access;
        kinds = Stream.concat(kinds.stream(), eventTypes.stream())
                .map(kind -> kind.toUpperCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    void publish(Event event) {
        if (kinds.contains(event.type) && hasAccess.getAsBoolean()) {
            out.offer(framing.encode(version, STREAM, CqlResponse.of(event)));
        }
    }
}
