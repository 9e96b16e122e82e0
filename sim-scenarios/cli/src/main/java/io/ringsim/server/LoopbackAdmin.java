package io.ringsim.server;

import static java.util.Objects.requireNonNull;

import io.ringsim.client.RequestListener;
import io.ringsim.host.local.LocalRing;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The admin server of {@code ringsim up}, on 127.0.0.1. It is set up in two steps, because the ring needs the listener
 * from {@link #requests} when it starts, and {@link #serve} needs the running ring. Not thread-safe.
 */
public final class LoopbackAdmin implements Closeable {
    private final RequestMetrics requests = new RequestMetrics();
    private final Optional<Path> configuredTokenFile;
    private final AdminToken token;
    private @Nullable AdminServer server;

    /**
     * Reads the token from a file, or else generates one.
     *
     * @throws IOException if the file cannot be read, or if the token is too short
     * @throws io.ringsim.input.BadInputException if the file is world-readable
     */
    public LoopbackAdmin(Optional<Path> tokenFile) throws IOException {
        this.configuredTokenFile = tokenFile;
        this.token = AdminToken.read(tokenFile).orElseGet(AdminToken::random);
    }

    /** Returns the file that holds the generated token while this user's server listens on a port. */
    public static Path generatedTokenFile(int port) {
        var user = System.getProperty("user.name").replaceAll("\\W", "_");
        return Path.of(System.getProperty("java.io.tmpdir"), "ringsim-" + user + "-" + port + ".token")
                .toAbsolutePath();
    }

    /** Returns the listener that feeds {@code /metrics}. */
    public RequestListener requests() {
        return requests;
    }

    /**
     * Starts the server, and writes a generated token to {@link #tokenFile}.
     *
     * @param port the port, or 0 for any free port
     */
    @SuppressWarnings("AddressSelection") // --live does not accept the IPv6 loopback address
    public void serve(LocalRing ring, int port) throws IOException {
        var subject = new AdminServer.Subject(
                ring.host(),
                ring.system(),
                LocalRing.CLUSTER,
                "ringsim up",
                requests,
                /* certificates= */ TreeMap::new,
                Optional.of(ring));
        server = new AdminServer(
                new InetSocketAddress("127.0.0.1", port),
                /* tls= */ Optional.empty(),
                new AdminGuard(),
                Optional.of(token),
                subject);
        if (configuredTokenFile.isEmpty()) {
            try {
                token.write(tokenFile());
            } catch (IOException failure) {
                throw new UncheckedIOException(
                        "cannot write " + tokenFile() + "; supply a token with --token-file", failure);
            }
        }
    }

    /** Returns the address of the server, after {@link #serve}. */
    public InetSocketAddress address() {
        return requireNonNull(server).address();
    }

    /** Returns the file of the token, after {@link #serve}. */
    public Path tokenFile() {
        return configuredTokenFile.orElseGet(() -> generatedTokenFile(address().getPort()));
    }

    @Override
    public void close() throws IOException {
        try (var runningServer = server) {
            if (runningServer != null && configuredTokenFile.isEmpty()) {
                Files.deleteIfExists(tokenFile());
            }
        }
    }
}
