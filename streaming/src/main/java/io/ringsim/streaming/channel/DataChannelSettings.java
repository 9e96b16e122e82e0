package io.ringsim.streaming.channel;

import io.ringsim.data.Amounts;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.apiguardian.api.API;

/**
 * The settings of a host's data channels, the dedicated TCP connections that carry streamed file content. Immutable.
 *
 * @param bind the local address to listen on
 * @param port the port to listen on, or 0 for an ephemeral port (the default)
 * @param advertised the host name or address that peers connect to
 * @param advertisedPort the port that peers connect to, for a host behind a proxy or NAT; 0 for the listening port (the
 *     default)
 * @param tls the context for mutual TLS; if empty (the default), connections are unencrypted and authenticated only by
 *     the one-time key sent over the messaging network
 * @param handshakeTimeout the timeout for connecting and for the handshake; at least 1 ms (default 10 s)
 * @param maxHandshakes the maximum number of concurrent inbound handshakes; a further connection evicts the
 *     oldest handshake of the address that has the most (default 256)
 */
@API(status = API.Status.EXPERIMENTAL)
public record DataChannelSettings(
        String bind,
        int port,
        String advertised,
        int advertisedPort,
        Optional<SSLContext> tls,
        Duration handshakeTimeout,
        int maxHandshakes) {
    private static final Duration DEFAULT_HANDSHAKE_TIMEOUT = Duration.ofSeconds(10);
    private static final int DEFAULT_MAX_HANDSHAKES = 256;

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException if a port is outside 0 to 65535, the timeout is less than 1 ms, or the handshake
     *     limit is less than 1
     */
    public DataChannelSettings {
        boolean arePortsValid = isPort(port) && isPort(advertisedPort);
        boolean areLimitsValid = handshakeTimeout.toMillis() >= 1 && maxHandshakes >= 1;
        if (!arePortsValid || !areLimitsValid) {
            throw new IllegalArgumentException("invalid data channel settings: port " + port + ", advertised port "
                    + advertisedPort + ", handshake timeout " + Amounts.duration(handshakeTimeout) + ", at most "
                    + maxHandshakes + " handshakes");
        }
    }

    private static boolean isPort(int number) {
        return number >= 0 && number <= 0xFFFF;
    }

    /**
     * {@return the default settings for an address: an ephemeral port and no TLS}
     *
     * @param host the address to listen on and to advertise
     */
    public static DataChannelSettings at(String host) {
        return new DataChannelSettings(
                host,
                /* port= */ 0,
                host,
                /* advertisedPort= */ 0,
                Optional.empty(),
                DEFAULT_HANDSHAKE_TIMEOUT,
                DEFAULT_MAX_HANDSHAKES);
    }

    /**
     * {@return a copy that listens on the given port}
     *
     * @param newPort the port, or 0 for an ephemeral port
     * @throws IllegalArgumentException if the port is outside 0 to 65535
     */
    public DataChannelSettings withPort(int newPort) {
        return new DataChannelSettings(bind, newPort, advertised, advertisedPort, tls, handshakeTimeout, maxHandshakes);
    }

    /**
     * {@return a copy that advertises the given address to peers}
     *
     * @param host the host name or address that peers connect to
     */
    public DataChannelSettings advertising(String host) {
        return new DataChannelSettings(bind, port, host, advertisedPort, tls, handshakeTimeout, maxHandshakes);
    }

    /**
     * {@return a copy that requires mutual TLS}
     *
     * @param context the context with this host's key and the trusted certificates
     */
    public DataChannelSettings withTls(SSLContext context) {
        return new DataChannelSettings(
                bind, port, advertised, advertisedPort, Optional.of(context), handshakeTimeout, maxHandshakes);
    }

    int handshakeTimeoutMillis() {
        return (int) handshakeTimeout.toMillis();
    }
}
