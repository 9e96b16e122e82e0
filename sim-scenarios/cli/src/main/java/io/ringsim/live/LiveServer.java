package io.ringsim.live;

import io.ringsim.input.BadInputException;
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
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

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
        boolean isLoopbackHost =
                String.valueOf(response.header("Host")).matches("(127\\.0\\.0\\.1|localhost):" + response.port());
        if (!isLoopbackHost) {
            response.send(403, "text/plain", "invalid Host header; use http://127.0.0.1:" + response.port() + "/\n");
        } else if (path.equals("/") && response.method().equals("GET")) {
            response.sendPage(path, () -> HttpPage.html(page.get()));
        } else if (run.isPresent()) {
            handlePlayground(response, run.get());
        } else {
            sendNotFound(response);
        }
    }

    private static void handlePlayground(HttpResponder response, LiveRun run) {
        switch (response.path()) {
            case "/play" -> response.stream(stream -> streamFrames(stream, run));
            case "/do" -> handleCommand(response, run);
            case "/progress" -> response.send(200, "text/plain; charset=utf-8", run.progress());
            case "/scenario.yaml" -> response.send(200, "application/yaml; charset=utf-8", run.scenarioYaml());
            case "/report" -> sendReport(response, run);
            default -> sendNotFound(response);
        }
    }

    private static void sendReport(HttpResponder response, LiveRun run) {
        var report = run.report();
        if (report.isPresent()) {
            response.sendPage(response.path(), () -> HttpPage.html(report.get()));
        } else {
            response.send(404, "text/plain", "the run has no report yet; press End run\n");
        }
    }

    private static void sendNotFound(HttpResponder response) {
        response.send(
                404,
                "text/plain",
                "not found; the paths are / and, in the playground, /play, /do, /progress, /scenario.yaml and /report\n");
    }

    /** Streams frames as server-sent events until the client disconnects. */
    private static void streamFrames(HttpResponder response, LiveRun run) throws IOException {
        response.startStream("text/event-stream");
        response.sendChunk(RETRY_FIELD);
        long lastVersion = 0;
        try {
            while (true) {
                var frame = run.awaitFrame(lastVersion, KEEP_ALIVE_INTERVAL);
                lastVersion = frame.version();
                response.sendChunk("data: " + frame.json() + "\n\n");
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private static void handleCommand(HttpResponder response, LiveRun run) {
        if (!response.method().equals("POST") || response.header("X-Ringsim") == null) {
            response.send(403, "text/plain", "use POST with the header X-Ringsim\n");
            return;
        }
        response.runAuthorized(worker -> execute(worker, run));
    }

    /** Executes the command in the query. Blocks while the simulation catches up. */
    private static void execute(HttpResponder response, LiveRun run) {
        String[] command = Objects.requireNonNullElse(response.query(), "").split("=", 2);
        try {
            execute(run, command[0], command.length > 1 ? URLDecoder.decode(command[1], StandardCharsets.UTF_8) : "");
            response.send(200, "text/plain", "done\n");
        } catch (BadInputException invalid) {
            var problem = invalid.problems().get(0);
            response.send(400, "text/plain; charset=utf-8", problem.what() + "; " + problem.remedy() + "\n");
        }
    }

    private static void execute(LiveRun run, String command, String value) {
        switch (command) {
            case "pause" -> run.pause();
            case "go" -> run.resume();
            case "step" -> run.step();
            case "end" -> run.end();
            case "restart" -> run.restart();
            case "add" -> run.addStep(value);
            case "remove" -> run.removeStep(value);
            case "undo" -> run.undo();
            case "redo" -> run.redo();
            case "speed" -> run.setSpeed(parseSpeed(command, value));
            default ->
                throw BadInputException.in(
                        command,
                        "unknown command",
                        "use pause, go, step, end, restart, undo, redo, speed=60, add=STEP or remove=STEP");
        }
    }

    private static int parseSpeed(String command, String value) {
        if (!value.matches("[1-9]\\d{0,4}")) {
            throw BadInputException.in(command, "invalid speed", "use a number from 1 to 99999");
        }
        return Integer.parseInt(value);
    }

    @Override
    public void close() {
        server.close();
    }
}
