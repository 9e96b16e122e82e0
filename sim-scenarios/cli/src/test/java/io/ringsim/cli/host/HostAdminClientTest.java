package io.ringsim.cli.host;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.AskPattern;
import io.ringsim.cli.CommandResult;
import io.ringsim.host.RingHost;
import io.ringsim.node.Node;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.server.HostLogs;
import io.ringsim.server.HostProcess;
import io.ringsim.server.TestHosts;
import io.ringsim.server.TestPorts;
import io.ringsim.server.Wait;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Queries and operates a running host through the commands and over HTTP. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(HostLogs.class)
class HostAdminClientTest {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    private static Path folder;

    private static HostProcess process;
    private static String live;

    @BeforeAll
    static void start() throws IOException {
        int port = TestPorts.reserve();
        token("token", "0123456789abcdef");
        token("other", "fedcba9876543210");
        Files.writeString(config(), """
                ringsim.host {
                  name = h1
                  port = %d
                  seeds = ["127.0.0.1:%d"]
                  data-directory = "%s"
                  nodes = 2
                  num-tokens = 4
                  ring-delay = 100ms
                  disk-warnings.sync = 1h # /ready would mention a slow fsync
                  keyspaces.shop { replication { class = SimpleStrategy, replication_factor = 1 }, tables = [orders] }
                  admin { port = 0, token-file = "%s" }
                }
                """.formatted(port, port, folder.resolve("data"), folder.resolve("token")));
        process = TestHosts.start(config());
        live = "127.0.0.1:" + process.admin().getPort();
        Wait.untilAsserted("the host is ready, and sees both nodes up", () -> {
            assertThat(get("/ready").body()).isEqualTo("ready\n");
            assertThat(get("/status?format=text").body()).contains("UN  h1-1", "UN  h1-2");
        });
    }

    private static void token(String file, String token) throws IOException {
        Files.writeString(folder.resolve(file), token);
        Files.setPosixFilePermissions(folder.resolve(file), PosixFilePermissions.fromString("rw-------"));
    }

    private static Path config() {
        return folder.resolve("h1.conf");
    }

    @AfterAll
    static void stop() throws IOException {
        process.close();
    }

    private static HttpResponse<String> get(String path) throws IOException {
        return send(request(path), HttpResponse.BodyHandlers.ofString());
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + process.admin().getPort() + path));
    }

    private static <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> handler)
            throws IOException {
        try {
            return HTTP.send(request.build(), handler);
        } catch (InterruptedException stopped) {
            throw new IOException(stopped);
        }
    }

    private static CommandResult admin(String token, String... arguments) {
        var all = new ArrayList<>(List.of(arguments));
        all.add(0, "admin");
        all.addAll(List.of("--live", live, "--token-file", folder.resolve(token).toString()));
        return CommandResult.with(all.toArray(String[]::new));
    }

    @Test
    @Order(1)
    void eachPageIsAvailableAsTextAndAsJson() {
        var status = CommandResult.with("status", "--live", live);
        assertThat(status.exitCode()).isZero();
        assertThat(status.out()).contains("Datacenter: dc1", "UN  h1-1", "UN  h1-2");
        assertThat(CommandResult.with("status", "--live", live, "-F", "json")
                        .json()
                        .get("nodes"))
                .hasSize(2);
        assertThat(CommandResult.with("ring", "--live", live, "-F", "json")
                        .json()
                        .get("tokens"))
                .hasSize(8);
        assertThat(CommandResult.with("info", "--live", live).out()).containsPattern("Generation No  : \\d{10}");
        assertThat(CommandResult.with("netstats", "--live", live).out())
                .contains("Mode: NORMAL", "Not sending any streams.");
        assertThat(CommandResult.with("gossipinfo", "--live", live, "-F", "json")
                        .json()
                        .get("endpoints"))
                .hasSize(2);
    }

    @Test
    @Order(1)
    void metricsAreInThePrometheusFormat() throws IOException {
        assertThat(get("/metrics").body().lines())
                .contains("# TYPE ringsim_nodes_running gauge", "ringsim_nodes_running 2.0", "ringsim_ready 1.0")
                .anyMatch(line -> line.startsWith("ringsim_disk_free_bytes{node=\"h1-1\"} "));
    }

    @Test
    @Order(1)
    void operationsRequireTheAdminToken() throws IOException {
        var guessed = admin("other", "flush", "--node", "h1-1");
        assertThat(guessed.exitCode()).isEqualTo(1);
        assertThat(guessed.err()).contains("invalid admin token");
        assertThat(send(
                                request("/admin/stop").POST(HttpRequest.BodyPublishers.noBody()),
                                HttpResponse.BodyHandlers.ofString())
                        .statusCode())
                .isEqualTo(401);
        assertThat(get("/admin/stop").statusCode()).isEqualTo(405);
        assertThat(get("/nothing").statusCode()).isEqualTo(404);
    }

    @Test
    @Order(1)
    void aMalformedNodeNameIsABadRequest() throws IOException {
        var flush = request("/admin/flush?node=two+words")
                .header("Authorization", "Bearer 0123456789abcdef")
                .POST(HttpRequest.BodyPublishers.noBody());

        assertThat(send(flush, HttpResponse.BodyHandlers.ofString()).statusCode())
                .isEqualTo(400);
    }

    @ParameterizedTest
    @Order(1)
    @CsvSource(delimiter = '|', textBlock = """
            clear-snapshot?tag=a&keyspace=shop | clear-snapshot has no parameter 'keyspace'; use only node, tag
            snapshot?tag=a&keyspce=shop        | snapshot has no parameter 'keyspce'; use only keyspace, node, table, tag, ttl
            leave?node=h1-1                    | leave has no parameter 'node'; use only force
            remove?force=true&nod=h2-1         | remove has no parameter 'nod'
            init?force=true                    | init has no parameter 'force'; omit it
            """)
    void aParameterThatTheOperationWouldIgnoreIsABadRequest(String operation, String error) throws IOException {
        var post = request("/admin/" + operation)
                .header("Authorization", "Bearer 0123456789abcdef")
                .POST(HttpRequest.BodyPublishers.noBody());

        var response = send(post, HttpResponse.BodyHandlers.ofString());

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains(error);
    }

    @Test
    @Order(1)
    void crossSiteRequestsAreRejected() throws IOException {
        assertThat(raw("GET /status HTTP/1.1\r\nHost: evil.example\r\n\r\n")).startsWith("HTTP/1.1 403");
        assertThat(raw("GET /status HTTP/1.1\r\nHost: 127.0.0.1\r\nOrigin: http://evil.example\r\n\r\n"))
                .startsWith("HTTP/1.1 403");
        assertThat(raw("GET /alive HTTP/1.1\r\nHost: localhost:80\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 200");
    }

    @Tag("full")
    @Test
    @Order(1)
    void anIncompleteRequestTimesOut() throws IOException {
        assertThat(raw("GET /status HT")).isEmpty();
    }

    /** Returns the first line of the response, or the data received before the host closed the connection. */
    private static String raw(String request) throws IOException {
        try (var socket =
                new Socket(process.admin().getAddress(), process.admin().getPort())) {
            socket.setSoTimeout((int) Wait.LIMIT.toMillis());
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            var line = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                    .readLine();
            return line == null ? "" : line;
        }
    }

    @Test
    @Order(2)
    void maintenanceRunsAndInvalidOperationsAreRejectedWithAReason() {
        assertThat(admin("token", "flush", "--node", "h1-1", "--format", "json")
                        .json()
                        .get("outcome")
                        .asText())
                .isEqualTo("completed");
        assertThat(admin("token", "cleanup", "--node", "h1-1").exitCode()).isZero();
        var unknown = admin("token", "compact", "--node", "h9-9");
        assertThat(unknown.exitCode()).isEqualTo(1);
        assertThat(unknown.err()).contains("this host has no node h9-9; it has [h1-1, h1-2]");
        assertThat(admin("token", "explode").exitCode()).isEqualTo(2);
    }

    @ParameterizedTest
    @Order(2)
    @ValueSource(strings = {"flush", "compact"})
    void maintenanceWithoutANodeAppliesToTheHost(String operation) {
        assertThat(admin("token", operation).out()).isEqualTo(operation + " completed\n");
    }

    @Test
    @Order(2)
    void anUnsupportedFormatIsRejectedBeforeTheOperationRuns() throws IOException {
        assertThat(admin("token", "stop", "--format", "csv").exitCode()).isEqualTo(2);
        assertThat(get("/alive").statusCode()).isEqualTo(200);
    }

    @Test
    @Order(2)
    void operationsKnowTheKeyspacesOfTheLiveSchema() {
        assertThat(admin("token", "repair", "--node", "h1-1", "--keyspace", "app")
                        .err())
                .contains("not a known keyspace");
        var found = HostAdminClientTest.<RingHost.Command, RingHost.Found>ask(
                process.host().ref(), replyTo -> new RingHost.FindNode(new NodeId("h1-1"), replyTo));
        var node = found.node().orElseThrow();
        var schema = HostAdminClientTest.<Node.Command, Node.State>ask(node, Node.GetState::new)
                .schema();
        var shop = schema.keyspace("shop").orElseThrow();
        var app = new KeyspaceDefinition(new Keyspace("app", shop.keyspace().replication()), true, shop.replication());

        SchemaOutcome created =
                ask(node, replyTo -> new Node.ChangeSchema(schema, schema.withDefinition(app), replyTo));

        assertThat(created).isInstanceOf(SchemaOutcome.Changed.class);
        var repair = admin("token", "repair", "--node", "h1-1", "--keyspace", "app");
        assertThat(repair.exitCode()).as(repair.err()).isZero();
    }

    private static <C, R> R ask(ActorRef<C> actor, Function<ActorRef<R>, C> message) {
        return AskPattern.<C, R>ask(
                        actor, message::apply, Wait.LIMIT, process.system().scheduler())
                .toCompletableFuture()
                .join();
    }

    @Test
    @Order(2)
    void anOptionThatTheOperationWouldIgnoreIsRejected() {
        var cleanup = admin("token", "cleanup", "--node", "h1-1", "--keyspace", "shop");

        assertThat(cleanup.exitCode()).isEqualTo(2);
        assertThat(cleanup.err()).contains("--keyspace", "cleanup does not have this option");
        assertThat(admin("token", "stop", "--node", "h1-1").exitCode()).isEqualTo(2);
    }

    @Test
    void aDeployedHostRejectsTheOperationsForTests() {
        var crash = admin("token", "crash", "h1-1");

        assertThat(crash.err()).contains("crash is for tests, and this is a deployed host");
        assertThat(crash.exitCode()).isEqualTo(2);
        assertThat(admin("token", "decommission").err()).contains("no node was given");
    }

    @Test
    @Order(2)
    void onlyAJoinIsCancelledOrResumed() {
        assertThat(admin("token", "cancel").err()).contains("cancel refused: no node of this host is joining");
        assertThat(admin("token", "cancel", "--node", "h1-1").err()).contains("h1-1 is NORMAL, and is not joining");
        assertThat(admin("token", "resume", "--node", "h1-1").exitCode()).isEqualTo(1);
    }

    @Test
    @Order(2)
    void aHostDoesNotLeaveIfTooFewNodesWouldRemain() {
        var alone = admin("token", "leave");

        assertThat(alone.exitCode()).isEqualTo(1);
        assertThat(alone.err()).contains("leave refused: no other normal nodes in the ring");
        assertThat(admin("token", "flush", "--node", "h1-2").exitCode()).isZero();
    }

    @Test
    @Order(2)
    void onlyADeadMemberIsRemoved() {
        var alive = admin("token", "remove", "h1-1");
        assertThat(alive.exitCode()).isEqualTo(1);
        assertThat(alive.err()).contains("remove refused: Node h1-1 is alive and owns this ID.");
        assertThat(admin("token", "remove", "h9-9").err()).contains("not a member of the token ring: h9-9");
        assertThat(admin("token", "remove", "h1-1", "--force").err()).contains("Node h1-1 is alive");
        assertThat(admin("token", "remove", "--force").err()).contains("No nodes to force removal on");
        assertThat(admin("token", "remove").exitCode()).isEqualTo(2);
    }

    @Tag("full")
    @Test
    @Order(3)
    void aDecommissionReportsItsStepsToTheCallerAndToEventSubscribers() throws IOException {
        var events = send(request("/events"), HttpResponse.BodyHandlers.ofInputStream());
        try (InputStream stream = events.body()) {
            var done = admin("token", "decommission", "--node", "h1-2", "--force");

            assertThat(done.exitCode()).as(done.err()).isZero();
            assertThat(done.err()).contains("h1-2: LEAVING: streaming data to other nodes", "DECOMMISSIONED");
            assertThat(done.out()).startsWith("decommission completed");
            var received = new StringBuilder();
            while (!received.toString().contains("\"event\":\"ended\"")) {
                int next = stream.read();
                assertThat(next).as("the byte after %s", received).isNotNegative();
                received.append((char) next);
            }
            assertThat(received).contains("data: {\"event\":\"mode\",\"node\":\"h1-2\",\"mode\":\"LEAVING\"}\n\n");
        }
        assertThat(admin("token", "decommission", "--node", "h1-2").err()).contains("refused", "already");
    }

    @Test
    @Order(4)
    void aSecondHostOnTheSameDirectoryIsRejected() {
        var second = CommandResult.with("node", "--config", config().toString());

        assertThat(second.exitCode()).isEqualTo(5);
        assertThat(second.err()).contains("the data directory is already locked by this process");
    }

    @Test
    @Order(5)
    void anUnreachableHostIsReported() throws IOException {
        var nobody = CommandResult.with("status", "--live", "127.0.0.1:" + TestPorts.reserve());

        assertThat(nobody.exitCode()).isEqualTo(5);
        assertThat(nobody.err()).contains("check that the host is running");
        assertThat(CommandResult.with("status", "--live", "nonsense").exitCode())
                .isEqualTo(2);
    }
}
