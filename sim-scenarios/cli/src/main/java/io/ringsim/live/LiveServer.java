package io.ringsim.live;

import io.ringsim.ring.NodeId;
import io.ringsim.runtime.RealWorld;
import io.ringsim.server.HttpListener;
import io.ringsim.server.HttpPage;
import io.ringsim.server.HttpResponder;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP server that shows a run in a browser. It listens on the loopback address only. To prevent cross-site
 * requests, a request that changes the run must be a POST with a custom header, which pages of other origins cannot
 * send.
 */
@RealWorld("serves HTTP")
public final class LiveServer implements Closeable {
    private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(10);

    /** The server-sent events field that sets the browser's reconnection delay, in milliseconds. */
    private static final String RETRY_FIELD = "retry: 1000\n";

    private final HttpListener server;

    private LiveServer(HttpListener server) {
        this.server = server;
    }

    /**
     * Starts the server.
     *
     * @param port the port, or 0 for any free port
     * @param run the live run, or empty if the page shows a stored run
     */
    public static LiveServer start(int port, Supplier<String> page, Optional<LiveRun> run) throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        return new LiveServer(HttpListener.start(address, Optional.empty(), response -> handle(response, page, run)));
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + server.address().getPort() + "/");
    }

    private static void handle(HttpResponder response, Supplier<String> page, Optional<LiveRun> run) {
        String path = response.path();
        if (!String.valueOf(response.header("Host")).matches("(127\\.0\\.0\\.1|localhost):" + response.port())) {
            response.send(403, "text/plain", "invalid Host header; use http://127.0.0.1:" + response.port() + "/\n");
        } else if (path.equals("/") && response.method().equals("GET")) {
            response.sendPage(path, () -> HttpPage.html(page.get()));
        } else if (path.equals("/play") && run.isPresent()) {
            response.stream(stream -> events(stream, run.get()));
        } else if (path.equals("/do") && run.isPresent()) {
            command(response, run.get());
        } else {
            response.send(404, "text/plain", "not found; the paths are / and, during a live run, /play and /do\n");
        }
    }

    /** Streams frames as server-sent events until the run ends or the client disconnects. */
    private static void events(HttpResponder response, LiveRun run) throws IOException {
        response.startStream("text/event-stream");
        response.sendChunk(RETRY_FIELD);
        long last = 0;
        try {
            for (boolean isLast = false; !isLast; ) {
                var frame = run.awaitFrame(last, KEEP_ALIVE_INTERVAL);
                last = frame.version();
                isLast = frame.isLast();
                response.sendChunk("data: " + frame.json() + "\n\n");
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private static void command(HttpResponder response, LiveRun run) {
        if (!response.method().equals("POST") || response.header("X-Ringsim") == null) {
            response.send(403, "text/plain", "use POST with the header X-Ringsim\n");
            return;
        }
        var error = execute(run, parameters(response.query()));
        response.send(error.isEmpty() ? 200 : 400, "text/plain; charset=utf-8", error.isEmpty() ? "done\n" : error);
    }

    /** Parses a query string such as {@code cut=n1%20n2&from=n3}, preserving the order of the parameters. */
    private static Map<String, String> parameters(@Nullable String query) {
        var parameters = new LinkedHashMap<String, String>();
        for (String part : (query == null ? "" : query).split("&", -1)) {
            String[] pair = part.split("=", 2);
            parameters.put(pair[0], pair.length > 1 ? URLDecoder.decode(pair[1], StandardCharsets.UTF_8) : "");
        }
        return parameters;
    }

    /** Executes the command named by the first parameter. Returns an error message, or an empty string on success. */
    private static String execute(LiveRun run, Map<String, String> parameters) {
        var command = parameters.entrySet().iterator().next();
        String value = command.getValue();
        switch (command.getKey()) {
            case "pause", "go" -> run.pause(command.getKey().equals("pause"));
            case "step" -> run.step();
            case "end" -> run.end();
            case "speed" -> {
                if (!value.matches("[1-9]\\d{0,4}")) {
                    return "The speed must be a number from 1 to 99999.";
                }
                run.speed(Integer.parseInt(value));
            }
            default -> {
                return injectFault(run, command.getKey(), value, parameters.getOrDefault("from", ""));
            }
        }
        return "";
    }

    private static String injectFault(LiveRun run, String word, String targets, String from) {
        var all = run.nodes();
        for (String name : (targets + " " + from).strip().split(" +", -1)) {
            if (!word.equals("heal")
                    && all.stream().noneMatch(node -> node.value().equals(name))) {
                return "Unknown node '" + name + "'.";
            }
        }
        var actions = InteractiveFaults.of(word, named(targets, all), from.isBlank() ? all : named(from, all));
        if (actions.isEmpty()) {
            return "Unknown command. Use pause, go, step, end, speed=60, crash=n3, restart=n3, slow=n3, cut=n3, cut=n3&from=n1 or"
                    + " heal.";
        }
        return run.submit(actions) ? "" : "The run has ended.";
    }

    private static List<NodeId> named(String names, List<NodeId> all) {
        var wanted = List.of(names.split(" +", -1));
        return all.stream().filter(node -> wanted.contains(node.value())).toList();
    }

    @Override
    public void close() {
        server.close();
    }
}
