package com.example;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.management.javadsl.AkkaManagement;
import akka.stream.javadsl.Sink;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.host.Ring;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The bank and its projection in real time, with projection.conf, in a cluster of one member. */
class LedgerTest {
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private Path folder;

    private Config config() throws Exception {
        var users = Files.writeString(Files.createTempFile(folder, "users", ""), "bank=tea"); // readable only by its owner
        var keys = createKeyStore().toString();
        var login = ConfigFactory.parseMap(Map.of(
                "RING_USERS", users.toString(),
                "RING_PASSWORD", "tea",
                "RING_KEY_STORE", keys,
                "RING_TRUST_STORE", keys,
                "RING_KEY_PASSWORD", "only-for-this-test"));
        var overrides = ConfigFactory.parseString("""
                ringsim.host { in-memory = on, initial-hosts = 1, bind-address = "127.0.0.1", cql-port = %d }
                ringsim.persistence.replication-factor = 1
                akka.remote.artery { canonical { hostname = "127.0.0.1", port = 0 }, bind.bind-timeout = 60s }
                akka.cluster.seed-nodes = []
                akka.cluster.sharded-daemon-process.keep-alive-interval = 1s
                akka.management.http { hostname = "127.0.0.1", port = 0 }
                akka.management.health-checks.check-timeout = 60s
                akka.persistence.cassandra { query.refresh-interval = 200ms, events-by-tag.eventual-consistency-delay = 1s }
                """.formatted(freePort()));
        return ConfigFactory.load(overrides.withFallback(login).withFallback(ConfigFactory.parseResources("projection.conf")));
    }

    /** Creates a key with a self-signed certificate, in a file that only its owner can read. */
    private Path createKeyStore() throws Exception {
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        var options = "-genkeypair -keyalg EC -dname CN=bank -keystore new.p12 -storepass only-for-this-test";
        command.addAll(List.of(options.split(" ")));
        assertThat(new ProcessBuilder(command).directory(folder.toFile()).start().waitFor()).as("the exit code of keytool").isZero();
        return Files.write(Files.createTempFile(folder, "member", ".p12"), Files.readAllBytes(folder.resolve("new.p12")));
    }

    @Test
    @Timeout(value = 5, unit = MINUTES)
    void theLedgerListsTheTransfersOfAllAccounts() throws Exception {
        var bank = ActorSystem.create(Bank.create(Bank.Version.FIXED), "bank", config());
        try {
            var probe = URI.create(await(AkkaManagement.get(bank).start()) + "/ready");
            assertThat(status(probe)).as("before the cluster has formed").isEqualTo(500);

            Cluster.get(bank).manager().tell(Join.create(bank.address()));
            while (status(probe) != 200) {
                Thread.sleep(50);
            }
            assertThat(tables(bank)).contains("messages", "tag_views", "cassandra_snapshots");

            await(Ledger.start(bank));
            var first = new Account.Transfer(1, "alice", "bob", 70);
            var second = new Account.Transfer(2, "carol", "dave", 30);
            bank.tell(first);
            bank.tell(second);

            while (ledger(bank).size() < 2) {
                Thread.sleep(50);
            }
            assertThat(ledger(bank)).containsExactlyInAnyOrder(first, second);
        } finally {
            bank.terminate();
            await(bank.getWhenTerminated());
        }
    }

    private static List<Account.Transfer> ledger(ActorSystem<?> bank) throws Exception {
        return await(Ledger.transfers(bank).scan().map(Map.Entry::getValue).runWith(Sink.seq(), bank));
    }

    private static List<String> tables(ActorSystem<?> bank) throws Exception {
        var cql = "SELECT table_name FROM system_schema.tables WHERE keyspace_name = 'persistence'";
        return await(Ring.get(bank).execute(cql, ConsistencyLevel.ONE)).stream()
                .map(row -> row.get("table_name", String.class))
                .toList();
    }

    private int status(URI probe) throws Exception {
        return http.send(HttpRequest.newBuilder(probe).build(), HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(2, MINUTES);
    }
}
