package io.ringsim.server;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.Main;
import io.ringsim.runtime.OtherJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A test fixture for one host of a deployed ring. Its process can be stopped and restarted, and its directory persists.
 */
final class TestHost {
    static final String TOKEN = "0123456789abcdef";
    private static final long TIMEOUT_SECONDS = 120;

    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).build();
    private final Path folder;
    private final String name;
    private final TestLan.Place place;
    private final List<String> options = new ArrayList<>();
    private int lives;
    private @Nullable Process process;
    private @Nullable BufferedReader output;

    private TestHost(Path folder, String name, TestLan.Place place) {
        this.folder = folder;
        this.name = name;
        this.place = place;
    }

    /** Writes the host's configuration file. */
    static TestHost of(Path folder, String name, String rack, TestLan.Place place, List<TestLan.Place> seeds, int nodes)
            throws IOException {
        var host = new TestHost(folder, name, place);
        Files.writeString(folder.resolve("token"), TOKEN);
        folder.resolve("token").toFile().setReadable(false, false);
        folder.resolve("token").toFile().setReadable(true, true);
        var addresses = seeds.stream().map(seed -> "\"" + seed.seed() + "\"").toList();
        Files.writeString(host.config(), """
            ringsim.host {
              name = %s
              listen-address = "%s"
              port = %d
              seeds = %s
              data-directory = "%s"
              rack = %s
              nodes = %d
              keyspaces.shop { replication { class = NetworkTopologyStrategy, dc1 = 3 }, tables = [orders] }
              admin { address = "%s", port = %d, token-file = "%s" }
              commitlog-sync = batch
              ring-delay = 2s
              bootstrap-retry = 1s
            }
            """.formatted(
                        name,
                        place.address(),
                        place.port(),
                        addresses,
                        folder.resolve(name),
                        rack,
                        nodes,
                        place.address(),
                        place.admin(),
                        folder.resolve("token")));
        return host;
    }

    String name() {
        return name;
    }

    Path config() {
        return folder.resolve(name + ".conf");
    }

    Path acknowledged() {
        return folder.resolve(name + ".acknowledged");
    }

    Path data() {
        return folder.resolve(name);
    }

    /** Starts a {@link HostUnderLoad}. */
    void start() throws IOException {
        lives++;
        launch(HostUnderLoad.class, config().toString(), acknowledged().toString(), name + "-" + lives);
    }

    /** Starts {@code ringsim node}, which takes no commands on its standard input. */
    void startCommand() throws IOException {
        launch(Main.class, "node", "--config", config().toString());
    }

    private void launch(Class<?> main, String... arguments) throws IOException {
        var command = new ArrayList<>(place.command());
        command.addAll(List.of(ProcessHandle.current().info().command().orElse("java"), "-Xmx384m"));
        command.addAll(OtherJvm.QUICK);
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        var started = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        folder.resolve(name + ".err").toFile()))
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(started::destroyForcibly)); // if the build is interrupted
        process = started;
        output = new BufferedReader(new InputStreamReader(started.getInputStream(), StandardCharsets.UTF_8));
    }

    /** Adds a JVM option for the processes that are started later. */
    void option(String option) {
        options.add(option);
    }

    /** Returns true if the host has a process, which may be frozen. */
    boolean isAlive() {
        return process != null && process.isAlive();
    }

    private Process running() {
        return requireNonNull(process, name + " was not started");
    }

    void kill() throws InterruptedException {
        running().destroyForcibly().waitFor();
    }

    /** Sends SIGTERM, and returns the exit code. */
    int terminate() throws InterruptedException {
        running().toHandle().destroy();
        return end("").code();
    }

    void signal(String which) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + which, Long.toString(running().pid()))
                .start()
                .waitFor();
    }

    /** Sends a command to the process and returns the reply. */
    String tell(String command) throws IOException {
        var input = running().getOutputStream();
        input.write((command + "\n").getBytes(StandardCharsets.UTF_8));
        input.flush();
        return String.valueOf(requireNonNull(output).readLine());
    }

    /** Stops the host gracefully. */
    End stop() throws IOException, InterruptedException {
        return end(tell("stop"));
    }

    /** Waits until the process exits on its own. */
    End awaitEnd() throws IOException, InterruptedException {
        return end(String.valueOf(requireNonNull(output).readLine()));
    }

    private End end(String last) throws InterruptedException {
        boolean ended = running().waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        return new End(last, ended ? running().exitValue() : -1);
    }

    /** The last output line and the exit code of a process. */
    record End(String last, int code) {}

    /** Returns the deleted files in the host's directory that the process still has open. Works on Linux only. */
    List<String> deletedAndOpen() throws IOException {
        var handles = Path.of("/proc", Long.toString(running().pid()), "fd");
        var found = new ArrayList<String>();
        if (Files.isDirectory(handles)) {
            try (var all = Files.newDirectoryStream(handles)) {
                for (var handle : all) {
                    var file = target(handle);
                    if (file.startsWith(data().toString()) && file.endsWith(" (deleted)")) {
                        found.add(file);
                    }
                }
            }
        }
        return found;
    }

    private static String target(Path handle) {
        try {
            return Files.readSymbolicLink(handle).toString();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }

    void end() {
        if (process != null) {
            process.destroyForcibly();
        }
    }

    boolean isReady() {
        try {
            return get("/ready").statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        }
    }

    String page(String path) {
        try {
            return get(path).body();
        } catch (IOException failed) {
            return "";
        }
    }

    private HttpResponse<String> get(String path) throws IOException {
        return send(HttpRequest.newBuilder(uri(path))
                .timeout(Duration.ofSeconds(10))
                .build());
    }

    String post(String path) throws IOException {
        return send(HttpRequest.newBuilder(uri(path))
                        .header("Authorization", "Bearer " + TOKEN)
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build())
                .body();
    }

    private URI uri(String path) {
        return URI.create("http://" + place.address() + ":" + place.admin() + path);
    }

    private HttpResponse<String> send(HttpRequest request) throws IOException {
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException stopped) {
            throw new UncheckedIOException(new IOException(stopped));
        }
    }

    /** Returns the number of nodes that the host sees as up. */
    long nodesUp() {
        return page("/status").lines().filter(line -> line.contains("\"Up\"")).count();
    }

    /** Starts an operation, such as {@code repair?node=h1-1}, and waits until it completes. */
    void operate(String request) throws IOException {
        assertThat(post("/admin/" + request).lines().reduce("", (before, last) -> last))
                .as(request)
                .contains("\"completed\"");
    }

    static void awaitUp(List<TestHost> hosts, int nodes) {
        for (var host : hosts) {
            await(
                    host.name() + " is ready and sees " + nodes + " nodes up",
                    () -> host.isReady() && host.nodesUp() == nodes);
        }
    }

    /** Waits until a condition is true. */
    static void await(String what, BooleanSupplier condition) {
        await(what, Duration.ofSeconds(TIMEOUT_SECONDS), condition);
    }

    static void await(String what, Duration timeout, BooleanSupplier condition) {
        long end = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new AssertionError("timed out waiting until " + what);
            }
            LockSupport.parkNanos(50_000_000);
        }
    }
}
