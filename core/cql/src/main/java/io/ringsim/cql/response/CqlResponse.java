package io.ringsim.cql.response;

import com.datastax.oss.protocol.internal.Message;
import com.datastax.oss.protocol.internal.response.result.Void;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A response to a CQL client: a native protocol message and its client warnings.
 *
 * @param trace the tracing session id, if the client requested tracing
 */
public record CqlResponse(Message message, List<String> warnings, Optional<UUID> trace) {
    public static final CqlResponse VOID = of(Void.INSTANCE);

    public CqlResponse {
        warnings = List.copyOf(warnings);
    }

    public CqlResponse(Message message, List<String> warnings) {
        this(message, warnings, Optional.empty());
    }

    /** Returns a copy of this response with the given tracing session id. */
    public CqlResponse withTrace(UUID session) {
        return new CqlResponse(message, warnings, Optional.of(session));
    }

    public static CqlResponse of(Message message) {
        return new CqlResponse(message, List.of());
    }

    /** Returns a copy of this response with further warnings. */
    public CqlResponse withWarnings(List<String> addedWarnings) {
        return addedWarnings.isEmpty()
                ? this
                : new CqlResponse(
                        message,
                        Stream.concat(warnings.stream(), addedWarnings.stream()).toList(),
                        trace);
    }
}
