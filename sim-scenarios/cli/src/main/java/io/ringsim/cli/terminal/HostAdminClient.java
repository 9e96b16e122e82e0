package io.ringsim.cli.terminal;

import io.ringsim.input.BadInputException;
import io.ringsim.runtime.RealWorld;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * An HTTP client for the admin server of a running host. Queries use {@link HttpURLConnection}, which starts much
 * faster than {@link HttpClient}. Operations use {@code HttpClient}, because {@code HttpURLConnection} may silently
 * retry a POST request, which would run the operation twice.
 */
@RealWorld("connects to another process")
public final class HostAdminClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int OK = 200;
    private static final int FIRST_ERROR_STATUS = 400;

    private static final int MAX_PORT = 65_535;

    static final String HTTPS = "https://";

    private final String address;
    private final boolean isTls;
    private final Optional<SSLContext> trust;

    /**
     * Creates a client.
     *
     * @param hostAddress {@code HOST:PORT}, or {@code https://HOST:PORT} for TLS
     * @param trust the context for TLS; if empty, the JDK's default context is used
     */
    HostAdminClient(String hostAddress, Optional<SSLContext> trust) {
        this.isTls = hostAddress.startsWith(HTTPS);
        this.address = isTls ? hostAddress.substring(HTTPS.length()) : hostAddress;
        this.trust = trust;
        if (!address.matches("[^\\s/:]+:\\d{1,5}") || port(address) > MAX_PORT) {
            throw BadInputException.in(
                    "--live",
                    "'" + address + "' is not a valid HOST:PORT",
                    "use for example 127.0.0.1:7180; only IPv4 is supported");
        }
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.indexOf(':') + 1));
    }

    /** Throws {@link BadInputException} unless the format is text or JSON, the only formats that a host serves. */
    public static void requireTextOrJson(Format format) {
        if (format.hasOnlyRows()) {
            throw BadInputException.in("--format", "a running host supports only text and json", "use --format json");
        }
    }

    /** Fetches a status page from the host, prints it unchanged, and returns the exit code. */
    public int show(String page, Format format, Shell shell) {
        requireTextOrJson(format);
        var connection = connect("/" + page + (format == Format.TEXT ? "?format=text" : ""));
        connection.setReadTimeout((int) TIMEOUT.toMillis());
        try (var body = body(connection)) {
            var text = new String(body.readAllBytes(), StandardCharsets.UTF_8);
            if (connection.getResponseCode() != OK) {
                shell.printErr(address + ": " + text.strip());
                return ExitCode.ENVIRONMENT;
            }
            shell.out().print(text);
            return ExitCode.OK;
        } catch (IOException failure) {
            throw noResponse(failure);
        }
    }

    /** Returns the URL of the host's web page, after checking that the host responds. */
    public URI page() {
        var connection = connect("/alive");
        connection.setReadTimeout((int) TIMEOUT.toMillis());
        try (var body = body(connection)) {
            body.readAllBytes();
            return uri("/");
        } catch (IOException failure) {
            throw noResponse(failure);
        }
    }

    /** Starts an admin operation on the host. The response body streams each line as it arrives. */
    public HttpResponse<Stream<String>> operate(String operation, String query, String token) {
        if (!token.matches("[ -~]+")) { // the JDK's error for an invalid header would quote the token
            throw BadInputException.in(
                    "--token-file",
                    "the token is empty, or not one line of ASCII text",
                    "specify the host's admin token file");
        }
        var client = HttpClient.newBuilder().connectTimeout(TIMEOUT);
        trust.ifPresent(client::sslContext);
        var request = HttpRequest.newBuilder(uri("/admin/" + operation + query))
                .header("Authorization", "Bearer " + token)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            return client.build().send(request, HttpResponse.BodyHandlers.ofLines());
        } catch (IOException failure) {
            throw noResponse(failure);
        } catch (InterruptedException stopped) {
            var interrupted = new InterruptedIOException("interrupted while waiting");
            interrupted.initCause(stopped);
            throw noResponse(interrupted);
        }
    }

    private URI uri(String path) {
        return URI.create((isTls ? HTTPS : "http://") + address + path);
    }

    private HttpURLConnection connect(String path) {
        try {
            var connection = (HttpURLConnection) uri(path).toURL().openConnection();
            if (connection instanceof HttpsURLConnection https) {
                trust.ifPresent(context -> https.setSSLSocketFactory(context.getSocketFactory()));
            }
            connection.setConnectTimeout((int) TIMEOUT.toMillis());
            return connection;
        } catch (IOException failure) {
            throw noResponse(failure);
        }
    }

    private static InputStream body(HttpURLConnection connection) throws IOException {
        return connection.getResponseCode() < FIRST_ERROR_STATUS
                ? connection.getInputStream()
                : Objects.requireNonNullElseGet(connection.getErrorStream(), InputStream::nullInputStream);
    }

    private UncheckedIOException noResponse(IOException failure) {
        var reason = failure.getMessage() == null ? "connection refused" : failure.getMessage();
        return new UncheckedIOException(
                "no response from " + address + " (" + reason + "); " + remedy(failure), failure);
    }

    private String remedy(IOException failure) {
        if (failure instanceof SSLException) {
            return "check that the host has admin.tls, with a certificate for this address that --trust covers";
        }
        return isTls || failure instanceof ConnectException
                ? "check that the host is running"
                : "check that the host is running and that this is its admin port, and use --trust if it has admin.tls";
    }

    public static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
