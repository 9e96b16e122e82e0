package io.ringsim.cql.server;

import java.time.Duration;

/**
 * The resource limits of a CQL server, which keep its memory use bounded regardless of what clients send.
 *
 * @param connections the maximum number of open connections; further clients receive an OVERLOADED error and are
 *     disconnected
 * @param requests the maximum number of requests in flight per connection; at the limit, the server stops reading from
 *     the connection
 * @param frame the maximum size of a request frame, in bytes; a larger request is discarded and rejected with an error
 * @param bytes the maximum total size of in-flight requests and unread responses over all connections; above it,
 *     requests are rejected with OVERLOADED. The server stops reading from a connection that holds a quarter of this
 *     amount. Incomplete frames count too, and may use half of it.
 * @param stallTimeout how long a client may stall in the middle of a frame, or leave responses unread, before it is
 *     disconnected
 */
public record CqlServerLimits(int connections, int requests, int frame, long bytes, Duration stallTimeout) {
    /** The maximum body length of a frame before the client has completed STARTUP and the login, in bytes. */
    static final int LOGIN_FRAME_BYTES = 16 << 10;

    /** The maximum number of requests of a connection before its login. A driver sends three. */
    static final int LOGIN_REQUESTS = 64;

    /** The maximum number of connections that have not logged in. A further connection evicts one of them. */
    static final int LOGIN_CONNECTIONS = 512;

    /** The time that a client has to log in after it connects. It exceeds the longest wait for a password check. */
    static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(30);

    private static final int DEFAULT_CONNECTIONS = 4_096;
    private static final int DEFAULT_REQUESTS = 1_024;
    private static final int MAX_FRAME_SIZE = 16 << 20;

    /** Returns the default limits. As in Cassandra, requests in flight may use a tenth of the JVM's maximum heap. */
    public static CqlServerLimits defaults() {
        long heap = Runtime.getRuntime().maxMemory();
        return new CqlServerLimits(
                DEFAULT_CONNECTIONS,
                DEFAULT_REQUESTS,
                MAX_FRAME_SIZE,
                Math.max(heap / 10, 2L * MAX_FRAME_SIZE),
                Duration.ofMinutes(1));
    }

    long bytesPerConnection() {
        return bytes / 4;
    }
}
