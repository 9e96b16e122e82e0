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
    private static final int EVENT_STREAM_ID = -1;
    private static final List<String> EVENT_TYPES =
            List.of(EventType.TOPOLOGY_CHANGE, EventType.STATUS_CHANGE, EventType.SCHEMA_CHANGE);

    private record Registration(List<String> eventTypes, int protocolVersion, BooleanSupplier hasAccess) {
        static final Registration NONE = new Registration(List.of(), /* protocolVersion= */ 0, () -> false);
    }

    private final BoundedSourceQueue<ByteString> out;
    private final ConnectionCodec codec;
    private volatile Registration registration = Registration.NONE;

    EventSubscription(BoundedSourceQueue<ByteString> out, ConnectionCodec codec) {
        this.out = out;
        this.codec = codec;
    }

    /** Adds event types to the subscription. Events are sent only while {@code access} returns true. */
    void register(List<String> eventTypes, int protocolVersion, BooleanSupplier access) {
        for (var type : eventTypes) {
            if (!EVENT_TYPES.contains(type.toUpperCase(Locale.ROOT))) {
                throw CqlError.protocol("Invalid value '" + type + "' for Type");
            }
        }
        var allTypes = Stream.concat(registration.eventTypes().stream(), eventTypes.stream())
                .map(type -> type.toUpperCase(Locale.ROOT))
                .distinct()
                .toList();
        registration = new Registration(allTypes, protocolVersion, access);
    }

    void publish(Event event) {
        var current = registration;
        if (current.eventTypes().contains(event.type) && current.hasAccess().getAsBoolean()) {
            out.offer(codec.encode(current.protocolVersion(), EVENT_STREAM_ID, CqlResponse.of(event)));
        }
    }
}
