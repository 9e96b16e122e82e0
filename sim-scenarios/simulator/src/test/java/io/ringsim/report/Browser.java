package io.ringsim.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A headless Chromium with one page, controlled through the Chrome DevTools Protocol. */
public final class Browser implements AutoCloseable {
    private static final Pattern ADDRESS = Pattern.compile("ws://([^/]+)/\\S+");

    /** The limit of a wait. It only ends a test that has failed, so it suits an overloaded machine. */
    private static final long TIMEOUT_SECONDS = 240;

    private static final long PAUSE_MILLIS = 20;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Process process;
    private final WebSocket socket;
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final List<String> errors = new ArrayList<>();
    private int calls;

    private Browser(Process process, String address) throws IOException, InterruptedException {
        this.process = process;
        this.socket = connect(address);
        for (String domain : List.of("Page", "Runtime", "Log")) {
            call(domain + ".enable", node());
        }
    }

    /** Returns the Chromium executable on the {@code PATH}, if there is one. */
    public static Optional<Path> find() {
        return Stream.of("chromium", "chromium-browser", "google-chrome", "google-chrome-stable")
                .flatMap(name -> Stream.of(
                                System.getenv().getOrDefault("PATH", "").split(":", -1))
                        .map(folder -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Starts the browser with its profile in the given empty directory. */
    public static Browser start(Path program, Path profile) throws IOException, InterruptedException {
        return start(program, profile, "--hide-scrollbars");
    }

    /** Starts a browser whose scrollbars take up room, as on most desktops. */
    static Browser startWithScrollbars(Path program, Path profile) throws IOException, InterruptedException {
        return start(program, profile, "--disable-features=OverlayScrollbar");
    }

    private static Browser start(Path program, Path profile, String scrollbarOption)
            throws IOException, InterruptedException {
        var process = new ProcessBuilder(
                        program.toString(),
                        "--headless=new",
                        "--no-sandbox",
                        "--disable-gpu",
                        scrollbarOption,
                        "--no-first-run",
                        "--disable-background-networking",
                        "--remote-debugging-port=0",
                        "--user-data-dir=" + profile,
                        "about:blank")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        var output = new BufferedReader(new InputStreamReader(process.getErrorStream(), StandardCharsets.UTF_8));
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            var address = ADDRESS.matcher(line);
            if (address.find()) {
                return new Browser(process, address.group(1));
            }
        }
        throw new IOException(program + " ended before it could be driven");
    }

    private WebSocket connect(String address) throws IOException, InterruptedException {
        var http = HttpClient.newHttpClient();
        var request = HttpRequest.newBuilder(URI.create("http://" + address + "/json"))
                .build();
        // Chromium prints its address before it opens the first page.
        for (long end = deadline(); System.nanoTime() < end; Thread.sleep(PAUSE_MILLIS)) {
            for (var page : JSON.readTree(
                    http.send(request, HttpResponse.BodyHandlers.ofString()).body())) {
                if (page.path("type").asText().equals("page")) {
                    return http.newWebSocketBuilder()
                            .buildAsync(
                                    URI.create(page.path("webSocketDebuggerUrl").asText()), new SocketListener())
                            .join();
                }
            }
        }
        throw new IOException("no page at " + address);
    }

    private static long deadline() {
        return System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    }

    private final class SocketListener implements WebSocket.Listener {
        private final StringBuilder part = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
            part.append(data);
            if (last) {
                received.add(part.toString());
                part.setLength(0);
            }
            from.request(1);
            return null;
        }
    }

    static ObjectNode node() {
        return JSON.createObjectNode();
    }

    JsonNode call(String method, ObjectNode params) throws IOException, InterruptedException {
        var answer = ask(method, params);
        if (answer.has("error")) {
            throw new IOException(method + ": " + answer.get("error"));
        }
        return answer.path("result");
    }

    private JsonNode ask(String method, ObjectNode params) throws IOException, InterruptedException {
        int id = ++calls;
        socket.sendText(
                        node().put("id", id)
                                .put("method", method)
                                .<ObjectNode>set("params", params)
                                .toString(),
                        true)
                .join();
        while (true) {
            String text = received.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (text == null) {
                throw new IOException("no answer to " + method);
            }
            var answer = JSON.readTree(text);
            if (answer.path("id").asInt() == id) {
                return answer;
            }
            note(answer);
        }
    }

    private void note(JsonNode event) {
        switch (event.path("method").asText()) {
            case "Runtime.exceptionThrown" ->
                errors.add(event.at("/params/exceptionDetails/exception/description")
                        .asText());
            case "Log.entryAdded" -> errors.add(event.at("/params/entry/text").asText());
            default -> {}
        }
    }

    /** Opens a file and blocks until the page has loaded. */
    void open(Path page, String fragment) throws IOException, InterruptedException {
        open(URI.create(page.toUri() + fragment));
    }

    /** Opens a URL and blocks until the page has loaded. */
    public void open(URI page) throws IOException, InterruptedException {
        call("Page.navigate", node().put("url", "about:blank"));
        // The previous page can report errors until it is gone, such as the end of its server.
        await("location.href === 'about:blank'");
        errors.clear();
        call("Page.navigate", node().put("url", page.toString()));
        await("location.href !== 'about:blank' && document.readyState === 'complete'");
    }

    public void resize(int width, int height) throws IOException, InterruptedException {
        call(
                "Emulation.setDeviceMetricsOverride",
                node().put("width", width)
                        .put("height", height)
                        .put("deviceScaleFactor", 1)
                        .put("mobile", false));
    }

    /** Emulates a light or dark colour scheme, and reduced motion so that the player does not start automatically. */
    public void setColourScheme(String scheme) throws IOException, InterruptedException {
        var features = JSON.createArrayNode()
                .add(node().put("name", "prefers-color-scheme").put("value", scheme))
                .add(node().put("name", "prefers-reduced-motion").put("value", "reduce"));
        call("Emulation.setEmulatedMedia", node().set("features", features));
    }

    private static ObjectNode question(String expression) {
        return node().put("expression", expression).put("returnByValue", true).put("awaitPromise", true);
    }

    /** Evaluates a JavaScript expression. If the result is a promise, returns its resolved value. */
    public JsonNode evaluate(String expression) throws IOException, InterruptedException {
        var result = call("Runtime.evaluate", question(expression));
        if (result.has("exceptionDetails")) {
            throw new IOException(expression + ": "
                    + result.at("/exceptionDetails/exception/description").asText());
        }
        return result.at("/result/value");
    }

    /** Blocks until a JavaScript expression is true. The page may reload in the meantime. */
    public void await(String expression) throws IOException, InterruptedException {
        String look = "new Promise(tell => { const look = left => { let is = false; try { is = " + expression
                + "; } catch {} if (is || !left) tell(is); else setTimeout(() => look(left - 1), 10); }; look(20); })";
        long end = deadline();
        while (System.nanoTime() < end) {
            var answer = ask("Runtime.evaluate", question(look));
            if (answer.at("/result/result/value").asBoolean()) {
                return;
            }
        }
        throw new IOException("never so: " + expression);
    }

    /** Moves the mouse to the centre of the element with the given id, and clicks. */
    public void click(String id) throws IOException, InterruptedException {
        click("#" + id, 1);
    }

    /** Moves the mouse to the centre of the first element that matches a CSS selector. Two clicks are a double click. */
    public void click(String selector, int clicks) throws IOException, InterruptedException {
        var place = evaluate("(it => { it.scrollIntoView({ block: 'center' }); const box = it.getBoundingClientRect();"
                + " return [box.x + box.width / 2, box.y + box.height / 2]; })(document.querySelector("
                + JSON.writeValueAsString(selector) + "))");
        clickAt(place.get(0).asDouble(), place.get(1).asDouble(), clicks);
    }

    /** Clicks at a point of the viewport, in CSS pixels. Two clicks are a double click. */
    public void clickAt(double x, double y, int clicks) throws IOException, InterruptedException {
        for (int count = 1; count <= clicks; count++) {
            for (String type : List.of("mousePressed", "mouseReleased")) {
                call(
                        "Input.dispatchMouseEvent",
                        node().put("type", type)
                                .put("x", x)
                                .put("y", y)
                                .put("button", "left")
                                .put("clickCount", count));
            }
        }
    }

    /** Presses a key, named as in {@code KeyboardEvent.key}. Space, Home and End also have their default action. */
    public void press(String key, String text) throws IOException, InterruptedException {
        int code = switch (key) {
            case " " -> 32;
            case "End" -> 35;
            case "Home" -> 36;
            default -> 0;
        };
        var event = node().put("key", key).put("windowsVirtualKeyCode", code);
        call("Input.dispatchKeyEvent", event.deepCopy().put("type", "keyDown").put("text", text));
        call("Input.dispatchKeyEvent", event.put("type", "keyUp"));
    }

    /** Reloads the page, and blocks until it has loaded. */
    public void reload() throws IOException, InterruptedException {
        evaluate("window.isStale = true");
        call("Page.reload", node());
        await("!window.isStale && document.readyState === 'complete'");
    }

    /** Presses Back (-1) or Forward (1). Does not block, so await what the page should then show. */
    public void traverseHistory(int by) throws IOException, InterruptedException {
        var history = call("Page.getNavigationHistory", node());
        var entry = history.path("entries").path(history.path("currentIndex").asInt() + by);
        call("Page.navigateToHistoryEntry", node().set("entryId", entry.path("id")));
    }

    /** Navigates as the address bar does, so a new fragment keeps the page. Does not wait for the page. */
    public void enterAddress(URI address) throws IOException, InterruptedException {
        call("Page.navigate", node().put("url", address.toString()));
    }

    /** Returns the errors that the page has reported since it was opened. */
    public List<String> errors() {
        return List.copyOf(errors);
    }

    /** Kills the browser, and waits until none of its processes can write to the profile, which the caller deletes. */
    @Override
    public void close() {
        socket.abort();
        var helpers = process.descendants().toList();
        process.destroyForcibly().onExit().join(); // first, because it restarts helpers that die
        helpers.forEach(ProcessHandle::destroyForcibly);
        long end = deadline();
        // An orphan counts as alive until it is reaped, but it has no command once it has exited.
        while (helpers.stream().anyMatch(helper -> helper.info().command().isPresent()) && System.nanoTime() < end) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
        }
    }
}
