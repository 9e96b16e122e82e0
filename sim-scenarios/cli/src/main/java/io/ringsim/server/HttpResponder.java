package io.ringsim.server;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.ringsim.runtime.RealWorld;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request and its response, which is sent whole or streamed. Use it from one thread at a time.
 *
 * <p>A handler must not block. It responds at once with {@link #send}, or passes blocking work to another thread with
 * {@link #sendPage}, {@link #stream} or {@link #runAuthorized}.
 */
@RealWorld("writes to a socket")
public final class HttpResponder {
    /** How long a client may leave a response unread before it is disconnected. */
    static final Duration WRITE_TIMEOUT = Duration.ofSeconds(30);

    private final HttpListener.Connection connection;
    private final HttpRequest request;
    private final URI uri;
    private boolean isStreaming;

    HttpResponder(HttpListener.Connection connection, HttpRequest request, URI uri) {
        this.connection = connection;
        this.request = request;
        this.uri = uri;
    }

    /** Returns the request method, such as {@code GET}. */
    public String method() {
        return request.method().name();
    }

    /** Returns the decoded path of the request. */
    public String path() {
        return uri.getPath();
    }

    /** Returns the query string, still URL-encoded, or null if there is none. */
    public @Nullable String query() {
        return uri.getRawQuery();
    }

    /** Returns the first value of a request header, or null if there is none. */
    public @Nullable String header(String name) {
        return request.headers().get(name);
    }

    /** Returns whether the request declares a body that is not empty. */
    boolean hasBody() {
        return HttpUtil.getContentLength(request, 0L) > 0;
    }

    /** Returns the port on which the request arrived. */
    public int port() {
        return connection.channel().parent().localAddress().getPort();
    }

    /** Returns the client's IP address. */
    String client() {
        return connection.client();
    }

    /**
     * Renders a page on another thread and sends it. Concurrent requests with the same key share one thread and one
     * rendering, so requests for one page cannot delay another page.
     *
     * @param key identifies the page; a client must not be able to choose arbitrary keys
     */
    public void sendPage(String key, Supplier<HttpPage> page) {
        connection.sendPage(this, key, page);
    }

    /** Runs an endless response on another thread, which is interrupted when the connection is closed or evicted. */
    public void stream(HttpListener.Handler body) {
        connection.stream(this, body);
    }

    /** Runs the request of an authenticated client on another thread. The connection is never evicted. */
    public void runAuthorized(HttpListener.Handler body) {
        connection.runAuthorized(this, body);
    }

    /** Sends the whole response, with the given status code and content type. Does not block. */
    public void send(int code, String type, String body) {
        if (isStreaming) {
            abort(); // the client can tell from the missing last chunk that the response is incomplete
            return;
        }
        var content = Unpooled.wrappedBuffer(body.getBytes(StandardCharsets.UTF_8));
        var response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(code),
                method().equals("HEAD") ? Unpooled.EMPTY_BUFFER : content);
        HttpUtil.setContentLength(response, content.readableBytes());
        connection.finish(withHeaders(response, type));
    }

    void send(HttpPage page) {
        send(page.code(), page.type(), page.body());
    }

    /** Sends one line of plain text as the whole response. */
    void sendText(int code, String line) {
        send(HttpPage.text(code, line));
    }

    void sendJson(int code, String body) {
        send(code, "application/json", body);
    }

    /** Starts a streamed response with status 200 and the given content type. Blocks while it writes. */
    public void startStream(String type) throws IOException {
        var response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        HttpUtil.setTransferEncodingChunked(response, !request.protocolVersion().equals(HttpVersion.HTTP_1_0));
        isStreaming = true;
        write(withHeaders(response, type));
    }

    /** Sends the next part of a streamed response. Blocks while it writes. */
    public void sendChunk(String text) throws IOException {
        write(new DefaultHttpContent(Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_8))));
    }

    /** Completes the response if it is streamed. */
    void endStream() {
        if (isStreaming) {
            connection.finish(LastHttpContent.EMPTY_LAST_CONTENT);
        }
    }

    void abort() {
        isStreaming = false;
        if (connection.channel().isActive()) {
            connection.close();
        }
    }

    private static HttpResponse withHeaders(HttpResponse response, String type) {
        response.headers().set("Content-Type", type).set("Connection", "close");
        return response;
    }

    private void write(HttpObject part) throws IOException {
        if (!connection.channel().isActive()) {
            throw new IOException("the client has disconnected");
        }
        try {
            var writeFuture = connection.channel().writeAndFlush(part);
            if (!writeFuture.await(WRITE_TIMEOUT.toMillis()) || !writeFuture.isSuccess()) {
                throw new IOException("the client has disconnected or stopped reading");
            }
        } catch (InterruptedException closed) {
            throw new IOException("the connection was closed", closed);
        }
    }
}
