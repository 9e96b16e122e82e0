package io.ringsim.server;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.Main;
import io.ringsim.runtime.PrivateFiles;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A test fixture for one host of a deployed ring. Its process can be stopped and restarted, and its directory persists.
 */
final class TestHost {
    static final String TOKEN = "0123456789abcdef";

    /** A host that has failed must be marked down, and the requests to it must expire. */
    private static final List<String> SHORT_TIMEOUTS = List.of(
            TestHosts.DETECT_FAILURES,
            "-Dringsim.host.write-request-timeout=2s",
            "-Dringsim.host.read-request-timeout=5s");

    private final HttpClient http = HttpClient.newHttpClient();
    private final Path folder;
    private final String name;
    private final TestLan.Place place;
    private final List<String> options = new ArrayList<>(TestHosts.OPTIONS);
    private UnaryOperator<String> classPath = UnaryOperator.identity();
    private int lives;
    private @Nullable ChildProcess process;

    private TestHost(Path folder, String name, TestLan.Place place) {
        this.folder = folder;
        this.name = name;
        this.place = place;
        options.addAll(List.of(
                "-Xmx384m",
                "-Dlogback.configurationFile=logback.xml",
                "-Dringsim.log=WARN",
                "-Dringsim.log.own=INFO",
                "-Dringsim.log.time=%date{HH:mm:ss.SSS} "));
        options.addAll(SHORT_TIMEOUTS);
    }

    /** Writes the host's configuration file. */
    static TestHost of(Path folder, String name, String rack, TestLan.Place place, List<TestLan.Place> seeds, int nodes)
            throws IOException {
        var host = new TestHost(folder, name, place);
        PrivateFiles.write(folder.resolve("token"), TOKEN);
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
              ring-delay = 2s
              internode-tls.secret-file = ${ringsim.host.admin.token-file}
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
        if (!InetAddress.ofLiteral(place.address()).isLoopbackAddress()) {
            Files.writeString(host.config(), "ringsim.host.admin.tls-required = off\n", StandardOpenOption.APPEND);
        }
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

    String log() throws IOException {
        return Files.readString(folder.resolve(name + ".log"));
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
        command.addAll(ChildProcess.java(options, main, arguments));
        int index = command.indexOf("-cp") + 1;
        command.set(index, classPath.apply(command.get(index)));
        var builder = new ProcessBuilder(command)
                .redirectOutput(replies().toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        folder.resolve(name + ".log").toFile()));
        process = ChildProcess.start(name, builder);
    }

    private Path replies() {
        return folder.resolve(name + ".replies");
    }

    /** Adds a JVM option for the processes that are started later. */
    void option(String option) {
        options.add(option);
    }

    /** Gives the processes that are started later the timeouts of {@link TestHosts}, for a test in which no host fails. */
    void useLongTimeouts() {
        options.removeAll(SHORT_TIMEOUTS);
    }

    /** Opens the CQL port for a {@link RoundsClient}, which does not log in. */
    void serveRoundsClient() {
        option("-Dringsim.host.cql-port=" + RoundsClient.PORT);
        option("-Dringsim.host.cql-login-required=off");
    }

    /** Makes the processes that are started later prefer the classes in a directory, or those of this build if it is empty. */
    void useClasses(Optional<Path> directory) {
        var first = directory.map(path -> path + File.pathSeparator).orElse("");
        classPath = own -> first + own;
    }

    /** Makes the processes that are started later run the jar of another build, without any class of this one. */
    void useOnly(Path jar) {
        classPath = own -> jar.toString();
    }

    private ChildProcess running() {
        return requireNonNull(process, name + " was not started");
    }

    void kill() {
        running().kill();
    }

    /** Sends SIGTERM, and returns the exit code. */
    int terminate() {
        return running().terminate();
    }

    void signal(String which) throws IOException {
        running().signal(which);
    }

    /** Sends a command to the process and returns the reply. */
    String tell(String command) throws IOException {
        int before = Files.readString(replies()).length();
        running().send(command);
        Wait.until(
                name + " replies to " + command,
                () -> Files.readString(replies()).indexOf('\n', before) >= 0);
        return lastLine(Files.readString(replies()));
    }

    /** Starts the writes of a {@link HostUnderLoad}, and waits until the first is acknowledged. */
    void startWriting() throws IOException {
        long before = acknowledged().toFile().length();
        assertThat(tell("write")).isEqualTo("writing");
        Wait.until(
                name + " has acknowledged a write",
                () -> acknowledged().toFile().length() > before);
    }

    /** Stops the host gracefully. */
    End stop() throws IOException {
        running().send("stop");
        return awaitEnd();
    }

    /** Waits until the process exits on its own. */
    End awaitEnd() throws IOException {
        int code = running().awaitExit();
        return new End(lastLine(Files.readString(replies())), code);
    }

    private static String lastLine(String text) {
        return text.lines().reduce("", (before, last) -> last);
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

    /** Returns the bytes on the heap of the process after a full garbage collection. */
    long liveHeap() throws IOException {
        var jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        var command = new ProcessBuilder(jcmd, Long.toString(running().pid()), "GC.class_histogram").start();
        var total = lastLine(new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        assertThat(total).startsWith("Total");
        return Long.parseLong(total.substring(total.lastIndexOf(' ') + 1));
    }

    private static String target(Path handle) {
        try {
            return Files.readSymbolicLink(handle).toString();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }

    /** Repeats a GET request until it succeeds, and returns the body. */
    String page(String path) {
        var body = new AtomicReference<>("");
        Wait.untilAsserted(name + " serves " + path, () -> body.set(get(path)));
        return requireNonNull(body.get());
    }

    /** The timeout is short, because a request that a partition has swallowed must be repeated. */
    private String get(String path) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(uri(path))
                .timeout(Duration.ofSeconds(10))
                .build();
        var response = http.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private URI uri(String path) {
        return URI.create("http://" + place.address() + ":" + place.admin() + path);
    }

    /** Returns the number of nodes that the host sees as up. */
    long nodesUp() {
        return page("/status").lines().filter(line -> line.contains("\"Up\"")).count();
    }

    /** Starts an operation, such as {@code repair?node=h1-1}, waits until it completes, and returns its steps. */
    String operate(String operation) {
        var request = HttpRequest.newBuilder(uri("/admin/" + operation))
                .header("Authorization", "Bearer " + TOKEN)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        var steps = http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .orTimeout(Wait.LIMIT.toSeconds(), TimeUnit.SECONDS)
                .join()
                .body();
        assertThat(lastLine(steps)).as("%s: %s", operation, steps).contains("\"completed\"");
        return steps;
    }

    /** Waits until all hosts are ready at the same time, and each sees exactly that many nodes up, all of them NORMAL. */
    static void awaitUp(List<TestHost> hosts, int nodes) {
        Wait.untilAsserted("all hosts are ready, and see " + nodes + " nodes up", () -> {
            for (var host : hosts) {
                host.get("/ready");
                assertThat(host.get("/status?format=text").lines().filter(line -> line.matches("U[A-Z] .*")))
                        .as("the nodes that %s sees up", host.name)
                        .hasSize(nodes)
                        .allMatch(line -> line.startsWith("UN"));
            }
        });
    }
}
