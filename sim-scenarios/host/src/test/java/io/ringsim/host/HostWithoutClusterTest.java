package io.ringsim.host;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static io.ringsim.client.ConsistencyLevel.ONE;
import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static io.ringsim.host.Members.orders;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.ringsim.host.RingException.Kind;
import io.ringsim.host.setting.SettingTable;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.RingEvent;
import io.ringsim.runtime.PrivateFiles;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The extension in an actor system without a cluster. */
@Tag("agent")
@Tag("full")
class HostWithoutClusterTest {
    private final Members members = new Members();
    private final ActorSystem<Void> system =
            members.start("ringsim.host { nodes = 3, stream-throughput-outbound = 16KiB/s }");
    private final Ring ring = Ring.get(system);
    private final RingHost host = ring.init();

    @AfterEach
    void close() {
        members.close();
    }

    /** Adds a node that has to stream for several seconds. */
    private RingOperation bootstrapSlowly() {
        IntStream.range(0, 100).forEach(i -> members.await(orders(system).put("key " + i, Members.noise(i), ALL)));
        return host.bootstrap("shop-4");
    }

    private List<CqlRow> cql(String statement, @Nullable Object... values) {
        return members.await(ring.execute(statement, QUORUM, values));
    }

    @Test
    void keysCanBeOverriddenInCodeUnlessTheyApplyToTheWholeSystem() {
        var settings = HostSettings.create(system, ConfigFactory.parseString("ring-delay = 7s"));

        assertThat(SettingTable.RING_DELAY.get(settings.tuning())).hasSeconds(7);
        assertThat(settings.nodes()).hasSize(3);
        assertThatThrownBy(() ->
                        HostSettings.create(system, ConfigFactory.parseString("ring-dilay = 7s, request-timeout = 5s")))
                .hasMessageContainingAll("did you mean ring-delay?", "request-timeout: cannot be overridden");
    }

    @Test
    void requestsWaitForTheHostAndApplyInTheOrderOfTheirCalls() {
        var orders = orders(system);
        IntStream.range(0, 600).forEach(i -> orders.put("key " + i % 300, "value " + i, ALL));
        orders.put("empty", "", ALL);
        members.await(orders.delete("key 7", ALL));
        members.runFor(1);

        assertThat(members.await(orders.get("key 8", QUORUM))).contains("value 308");
        assertThat(members.await(orders.get("key 7", QUORUM))).isEmpty();
        assertThat(members.all(orders.scan(QUORUM), system))
                .hasSize(300)
                .doesNotHaveDuplicates()
                .contains(Map.entry("empty", ""));
        assertThat(cql("SELECT * FROM shop.orders")).hasSize(300);
        assertThat(members.all(ring.select("SELECT * FROM shop.orders LIMIT ?", ONE, 250), system))
                .hasSize(250);
    }

    @Test
    void valuesOfAllCqlTypesAreReadAsTheyWereBound() {
        var values = new LinkedHashMap<String, Object>();
        values.put("ascii", "a");
        values.put("text", "\u8336");
        values.put("blob", ByteBuffer.wrap(new byte[] {1, 2}));
        values.put("boolean", true);
        values.put("tinyint", (byte) -1);
        values.put("smallint", (short) 300);
        values.put("int", 7);
        values.put("bigint", 1L << 40);
        values.put("varint", BigInteger.TEN.pow(30));
        values.put("float", 1.5f);
        values.put("double", -2.5);
        values.put("decimal", new BigDecimal("1.10"));
        values.put("uuid", new UUID(1, 2));
        values.put("timeuuid", new UUID(0x1000, Long.MIN_VALUE));
        values.put("timestamp", Instant.ofEpochMilli(5));
        values.put("date", LocalDate.of(1960, 2, 3));
        values.put("time", LocalTime.NOON);
        values.put("inet", InetAddress.getLoopbackAddress());
        values.put("duration", "1h30m");
        values.put("list<int>", List.of(2, 1));
        values.put("frozen<set<text>>", Set.of("b", "a"));
        values.put("map<text, frozen<list<bigint>>>", Map.of("a", List.of(1L)));
        values.put("tuple<int, text>", Arrays.asList(1, null));
        values.put("vector<float, 2>", List.of(1f, 2f));
        values.put("address", Map.of("city", "Oslo", "zip", 1));
        cql("CREATE TYPE shop.address (city text, zip int)");

        values.forEach((type, value) -> {
            cql("CREATE TABLE shop.t (k bigint PRIMARY KEY, v " + type + ")");
            cql("INSERT INTO shop.t (k, v) VALUES (?, ?)", 1, value);
            assertThat(cql("SELECT v FROM shop.t").get(0).get("v", Object.class))
                    .as(type)
                    .isEqualTo(value);
            cql("DROP TABLE shop.t");
        });
    }

    @Test
    void aCqlTableOfTwoColumnsIsATypedTable() {
        cql("CREATE TABLE shop.stock (item text PRIMARY KEY, amount bigint)");
        var stock = ring.table("shop.stock", Codec.utf8(), Codec.longs());
        members.await(stock.put("tea", 5L, QUORUM));

        var update = "UPDATE shop.stock SET amount = ? WHERE item = ? IF amount = ?";
        assertThat(cql(update, 4, "tea", 5).get(0).get("[applied]", Boolean.class))
                .isTrue();
        assertThat(cql(update, 4, "tea", 5).get(0)).hasToString("{[applied]=false, amount=4}");
        assertThat(members.await(stock.get("tea", QUORUM))).contains(4L);
    }

    @Test
    void invalidRequestsFailWithTheirReason() {
        cql("CREATE TABLE shop.wide (k int PRIMARY KEY, a int, b int)");
        var select = "SELECT * FROM shop.wide WHERE k = ?";

        members.assertFails(ring.execute("SELEC", ONE), Kind.INVALID, "SELEC");
        members.assertFails(ring.execute("USE shop", ONE), Kind.INVALID, "qualify table names");
        members.assertFails(ring.execute(select, ONE), Kind.INVALID, "1 bind markers, but 0 values");
        members.assertFails(ring.execute(select, ONE, "four"), Kind.INVALID, "k: expected int, but got text");
        members.assertFails(ring.execute(select, ONE, 1L << 40), Kind.INVALID, "invalid value for k");
        members.assertFails(ring.execute(select, ONE, new Object()), Kind.INVALID, "no CQL type");
        members.assertFails(orders(system).put("", "tea", ONE), Kind.INVALID, "empty");
        members.assertFails(
                ring.table("shop.wide", Codec.utf8(), Codec.utf8()).get("a", ONE), Kind.INVALID, "one value column");
        members.assertFails(
                ring.table("shop.none", Codec.utf8(), Codec.utf8()).get("a", ONE), Kind.INVALID, "does not exist");
        members.assertFails(
                ring.table("shop.orders", Codec.utf8(), Codec.serialized(Object.class))
                        .put("a", new Object(), ONE),
                Kind.INVALID,
                "serialization-bindings");
    }

    @Test
    void anAddedNodeReportsItsProgressAndStartsWithTheHost() {
        var events = new ArrayList<RingEvent>();
        ring.events().runForeach(events::add, system);
        IntStream.range(0, 200).forEach(i -> orders(system).put("key " + i, "value", ALL));

        var progress = members.all(host.bootstrap("shop-4").progress(), system);
        members.await(host.node("shop-1").decommission().result());
        members.await(host.stop());
        var restarted = ring.init();
        members.await(restarted.bootstrap("shop-5").result());

        assertThat(progress)
                .extracting(RingOperation.Progress::percent)
                .isSorted()
                .startsWith(0)
                .endsWith(100)
                .anyMatch(percent -> percent > 0 && percent < 100);
        assertThat(events)
                .containsOnlyOnce(
                        new RingEvent.NodeJoined(new NodeId("shop-4")), new RingEvent.NodeLeft(new NodeId("shop-1")));
        assertThat(members.all(orders(system).scan(ALL), system)).hasSize(200);
    }

    @Test
    void anOperationFailsIfItIsRefusedOrItsHostStops() {
        members.assertFails(host.node("shop-1").decommission().result(), Kind.REFUSED, "replication factor");
        members.assertFails(host.node("other-1").repair().progress().run(system), Kind.REFUSED, "no node other-1");
        var joining = bootstrapSlowly();
        members.runFor(1);
        members.await(host.stop());

        members.assertFails(joining.result(), Kind.FAILED, "stopped");
        members.assertFails(host.bootstrap("shop-5").result(), Kind.FAILED, "Ring.init starts it again");
        members.assertFails(orders(system).get("a", ONE), Kind.UNAVAILABLE, "call Ring.init");
    }

    @Test
    void aBootstrapThatWasRejectedCanBeRequestedAgain() {
        var first = bootstrapSlowly();
        members.runFor(2);
        members.assertFails(host.bootstrap("shop-5").result(), Kind.REFUSED, "bootstrapping");
        members.await(first.result());

        members.await(host.bootstrap("shop-5").result());
    }

    @Test
    void aSnapshotIsTakenDuringABootstrapAndRestoresATruncatedTable() {
        var node = host.node("shop-1");
        var joining = bootstrapSlowly();
        members.runFor(1);
        members.await(node.snapshot("monday", Duration.ZERO).result());
        members.assertFails(node.loadSnapshot("monday").result(), Kind.REFUSED, "joining");
        members.await(joining.result());
        cql("TRUNCATE shop.orders");

        members.await(node.loadSnapshot("monday").result());

        assertThat(cql("SELECT key FROM shop.orders")).hasSize(100);
        members.await(node.clearSnapshot("monday").result());
        members.assertFails(node.loadSnapshot("monday").result(), Kind.REFUSED, "has no snapshot monday");
    }

    @Test
    void aSecondInitReturnsTheRunningHostUnlessItsSettingsDiffer() {
        assertThat(ring.init()).isSameAs(host);
        assertThatThrownBy(() -> ring.init(HostSettings.create(system).withNodes("shop", 4)))
                .hasMessageContaining("other settings");
    }

    @Test
    void aDirectoryOfAnotherClusterNameStopsOnlyTheHost() {
        members.await(orders(system).put("alice", "tea", ALL));
        host.stop();
        var foreign = ring.init(HostSettings.create(system)
                .with(new HostSettings.RingSettings("Other", Partitioner.MURMUR3, List.of(), List.of())));

        members.assertFails(ring.ready(), Kind.FAILED, "belongs to the ring [Test Cluster");
        members.assertFails(foreign.whenTerminated(), Kind.FAILED, "use another data-directory");
        ring.init();
        members.await(ring.ready());
        assertThat(members.await(orders(system).get("alice", ALL))).contains("tea");
    }

    @Test
    void aShutdownFlushesAndAPowerLossLosesNoWrite() throws IOException {
        members.await(orders(system).put("alice", "tea", ALL));
        members.simulation.stop(system);
        members.assertFails(orders(system).get("alice", ONE), Kind.FAILED, "terminated");
        var second = members.simulation.restart(system);
        assertThat(Members.disks(second).of(new NodeId("shop-1")).disk().list("data/shop/orders"))
                .anyMatch(file -> file.contains("Data"));
        Ring.get(second).init();
        IntStream.range(0, 100).forEach(i -> members.await(orders(second).put("key " + i, "x".repeat(2_000), ALL)));
        members.simulation.crash(second);
        var third = members.simulation.restart(second);
        Ring.get(third).init();

        assertThat(members.all(orders(third).scan(ALL), third))
                .contains(Map.entry("alice", "tea"))
                .hasSize(101);
    }

    @Test
    void aSupervisedHostStartsOnceItsDiskHasSpace() {
        var other = members.start("ringsim.host.nodes = 2, akka.remote.artery.canonical.hostname = 10.0.0.9");
        Members.disks(other).ofHost().faults().noSpaceFrom(0);
        var backoff = SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofSeconds(2), 0)
                .withLoggingEnabled(false);
        other.systemActorOf(
                Behaviors.supervise(RingHost.create(HostSettings.create(other))).onFailure(backoff),
                "host",
                Props.empty());
        members.assertFails(Ring.get(other).ready(), Kind.FAILED, "space");

        Members.disks(other).ofHost().faults().clearNoSpace();
        members.await(orders(other).put("alice", "tea", QUORUM));
    }

    @Test
    void aRingWithTooFewNodesForQuorumIsNotReady() {
        var other = members.start("ringsim.host.data-directory = other");
        Ring.get(other).init();
        members.runFor(1);

        assertThat(Ring.get(other).notReadyReason().orElseThrow()).contains("needs 2 replicas", "add nodes");
    }

    @Test
    void keysThatWouldHaveNoEffectAreRejected() {
        var other = members.start(
                "ringsim.host { required-hosts = 2, port = 1, keyspaces.shop.table = [a], cql-tls.kye = a }");

        assertThatThrownBy(Ring.get(other)::init)
                .hasMessageContainingAll(
                        "did you mean initial-hosts", "canonical.port", "did you mean tables", "cql-tls.kye");
    }

    @Test
    void aSimulatedHostNeedsNoTlsBeyondLoopback(@TempDir Path folder) throws IOException {
        var users = PrivateFiles.write(folder.resolve("users"), "alice=tea");

        var settings = settings(Members.CLUSTER + """
            ringsim.host { bind-address = "0.0.0.0", stream-port = 25521, cql-port = 9042, cql-users = %s }
            """.formatted(ConfigUtil.quoteString(users.toString())));

        assertThat(settings.clients()).isPresent();
    }

    private static HostSettings settings(String config) {
        try (var application = new Members()) {
            return HostSettings.create(application.start(config));
        }
    }
}
