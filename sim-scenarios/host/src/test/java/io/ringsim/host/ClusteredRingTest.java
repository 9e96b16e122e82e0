package io.ringsim.host;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static io.ringsim.client.ConsistencyLevel.LOCAL_QUORUM;
import static io.ringsim.client.ConsistencyLevel.ONE;
import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static io.ringsim.host.Members.orders;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.cluster.typed.Cluster;
import akka.stream.javadsl.Source;
import io.ringsim.data.Bytes;
import io.ringsim.host.RingException.Kind;
import io.ringsim.ring.Location;
import io.ringsim.ring.RingEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The extension in an application's cluster without downing, whose oldest member and only seed stores no data. */
@Tag("agent")
class ClusteredRingTest {
    private static final String CLUSTER = """
        akka.actor.provider = cluster
        akka.cluster.seed-nodes = ["akka://shop@10.0.0.1:25520"]
        akka.cluster.distributed-data.role = web
        ringsim.host { role = store, initial-hosts = 3 }
        ringsim.host.stream-throughput-outbound = 16KiB/s # so that a join lasts a while
        """;

    private final Members members = new Members();
    private final ActorSystem<Void> web = members.start(CLUSTER + "akka.cluster.roles = [web]");
    private final List<ActorSystem<Void>> stores = new ArrayList<>();

    private ActorSystem<Void> store(String configuration) {
        var member = members.start(CLUSTER + "akka.cluster.roles = [store]\n" + configuration);
        stores.add(member);
        Ring.get(member).init();
        return member;
    }

    private void startRing() {
        List.of("a", "b", "c").forEach(name -> store("ringsim.host.name = " + name));
        members.await(Ring.get(web).ready());
        members.await(orders(web).put("alice", "tea", QUORUM));
        stores.forEach(member -> members.await(Ring.get(member).ready()));
    }

    @AfterEach
    void theApplicationIsStillRunning() {
        assertThat(stores).allMatch(members.simulation::isRunning);
        assertThat(members.simulation.isRunning(web)).isTrue();
        members.close();
    }

    @Tag("full")
    @Test
    void aMemberWithoutTheRoleServesValuesLargerThanAFrame() {
        startRing();
        var large = "x".repeat(600_000);
        members.await(orders(web).put("bob", large, ALL));

        assertThat(members.all(orders(web).scan(QUORUM), web))
                .containsOnly(Map.entry("alice", "tea"), Map.entry("bob", large));
        assertThat(members.await(Ring.get(web)
                        .execute(
                                "SELECT ttl(value) AS t FROM shop.orders WHERE key IN ?",
                                ONE,
                                List.of(Bytes.utf8("bob").toArray()))))
                .hasToString("[{t=null}]");
        var host = Ring.get(web).init(HostSettings.create(web).withLocation(new Location("west", "r1")));
        members.assertFails(host.bootstrap("web-1").result(), Kind.REFUSED, "lack 'store'");
        members.assertFails(orders(web).get("bob", LOCAL_QUORUM), Kind.UNAVAILABLE, "west");
        assertThat(Members.disks(web).byName()).isEmpty();
    }

    @Test
    void allMembersReportWhatTheRingWaitsFor() {
        var first = store("");
        Ring.get(web).init();
        members.runFor(20);
        assertThat(List.of(first, web))
                .allSatisfy(
                        member -> assertThat(Ring.get(member).notReadyReason().orElseThrow())
                                .contains("1 of 3 hosts have met"));

        store("");
        members.runFor(10);
        members.await(Ring.get(first).init().foundRing().result());
        members.await(Ring.get(web).ready());
    }

    @Test
    void aHostNeverJoinsAClusterForItsApplication() {
        var alone = store("akka.cluster.seed-nodes = [], ringsim.host.initial-hosts = 1");
        members.runFor(60);

        assertThat(Cluster.get(alone).state().getMembers()).isEmpty();
        assertThat(Ring.get(alone).notReadyReason().orElseThrow()).contains("the application must join");
    }

    @Test
    void aLateHostJoinsTheExistingRingAlthoughItCouldFoundOne() {
        startRing();
        var late = store("ringsim.host.initial-hosts = 1");
        members.await(Ring.get(late).ready());
        members.await(Ring.get(stores.get(0)).init().leave().result());

        assertThat(stores)
                .allSatisfy(member -> assertThat(members.await(orders(member).get("alice", ALL)))
                        .contains("tea"));
    }

    @Tag("full")
    @Test
    void aHostKeepsItsDefaultNameAtAnotherAddress() {
        var first = store("ringsim.host { initial-hosts = 1, nodes = 2 }");
        members.await(orders(web).put("alice", "tea", QUORUM));
        members.simulation.stop(stores.remove(0));
        store("ringsim.host.nodes = 2, akka.remote.artery.canonical { port = 1234, hostname = "
                + members.simulation.host(first) + " }");
        members.await(Ring.get(web).ready());

        assertThat(members.await(orders(web).get("alice", QUORUM))).contains("tea");
    }

    @Tag("full")
    @Test
    void aDirectoryOfAnotherRingStopsOnlyItsHost() {
        startRing();
        var address =
                "ringsim.host { name = d, nodes = 2, rack = d }, akka.remote.artery.canonical.hostname = 10.0.0.9";
        var other = members.start(address);
        Ring.get(other).init();
        members.await(Ring.get(other).ready());
        members.simulation.stop(other);

        var foreign = store(address);

        members.assertFails(Ring.get(foreign).ready(), Kind.FAILED, "the directory of this host belongs to the ring");
        assertThat(members.await(orders(foreign).get("alice", ALL))).contains("tea");
    }

    @Tag("full")
    @Test
    void aFullDiskFailsOnlyTheWritesThatNeedIt() {
        startRing();
        var disks = Members.disks(stores.get(0)).byName().values();
        disks.forEach(disk -> disk.faults().noSpaceFrom(0));
        var large = "x".repeat(2 << 20);

        members.assertFails(orders(stores.get(0)).put("bob", large, ALL), Kind.FAILED, "space");
        members.await(orders(stores.get(0)).put("carol", "tea", QUORUM));
        members.await(Ring.get(stores.get(0)).init().stop());
        disks.forEach(disk -> disk.faults().clearNoSpace());
        Ring.get(stores.get(0)).init();
        members.await(Ring.get(stores.get(0)).ready());
        members.await(orders(stores.get(0)).put("bob", "tea", ALL));
    }

    @Tag("full")
    @Test
    void aRunningHostStopsWhenTheDirectoryOfItsNodeDisappears() {
        startRing();
        var disks = Members.disks(stores.get(0));
        var terminated = Ring.get(stores.get(0)).init().whenTerminated();

        disks.byName().remove(disks.nodes().get(0));

        members.assertFails(terminated, Kind.FAILED, "missing, empty or not mounted");
    }

    @Tag("full")
    @Test
    void aMinorityIsUnavailableUntilThePartitionHeals() {
        startRing();
        var events = new ArrayList<RingEvent>();
        Ring.get(web)
                .events()
                .filter(event -> event.node().value().equals("c-1"))
                .runForeach(events::add, web);
        var minority = stores.get(2);

        members.simulation.network().partition(List.of("10.0.0.4"), List.of("10.0.0.1", "10.0.0.2", "10.0.0.3"));
        Stream.of("bob", "carol", "dave")
                .map(name -> orders(web).put(name, "tea", QUORUM))
                .toList()
                .forEach(members::await);
        members.runFor(90);
        members.assertFails(orders(minority).put("erin", "tea", QUORUM), Kind.UNAVAILABLE, "QUORUM");
        assertThat(Ring.get(minority).notReadyReason().orElseThrow()).contains("[a-1, b-1]");
        members.simulation.network().heal();
        members.await(Ring.get(minority).ready());
        members.runFor(30);

        assertThat(members.all(orders(minority).scan(QUORUM), minority)).hasSize(4);
        assertThat(events)
                .extracting(event -> event.getClass().getSimpleName())
                .containsExactly("NodeJoined", "NodeUp", "NodeDown", "NodeUp");
    }

    @Tag("full")
    @Test
    void hostsRestartUnderLoadWithoutAFailedWrite() {
        startRing();
        var writes = Source.range(1, 400)
                .throttle(10, Duration.ofSeconds(1))
                .mapAsync(8, i -> orders(i % 2 == 0 ? web : stores.get(0)).put("key " + i, "tea", QUORUM))
                .run(web);

        for (int round = 0; round < 10; round++) {
            var ring = Ring.get(stores.get(round % 3));
            ring.init().stop();
            ring.init();
            members.await(ring.ready());
        }

        members.await(writes);
        assertThat(members.all(orders(web).scan(ALL), web)).hasSize(401);
    }

    @Tag("full")
    @Test
    void aHostThatMustRejoinRestartsOnlyItsOwnActors() {
        startRing();
        var host = Ring.get(stores.get(0)).init();
        int before = members.await(host.state()).nodes().get(0).generation();

        host.ref().tell(HostSupervisor.Signal.REJOIN);
        members.runFor(10);

        assertThat(members.await(host.state()).nodes().get(0).generation()).isGreaterThan(before);
        assertThat(members.await(orders(web).get("alice", ALL))).contains("tea");
    }

    @Tag("full")
    @Test
    void emptyHostsFoundNoSecondRingWhileAMemberRemembersTheFirst() {
        startRing();
        stores.forEach(members.simulation::stop);
        stores.clear();
        var empty = store("ringsim.host { initial-hosts = 1, nodes = 3 }");
        members.runFor(30);

        assertThat(Ring.get(empty).notReadyReason().orElseThrow()).contains("the ring exists already");
        members.assertFails(orders(web).put("bob", "tea", ONE), Kind.UNAVAILABLE, "start the hosts that have its data");
    }

    @Tag("full")
    @Test
    void aHostFoundsNoRingWhileHalfOfTheMembersWithTheRoleRunNoHost() {
        var late = members.start(CLUSTER + "akka.cluster.roles = [store]");
        var early = store("ringsim.host.initial-hosts = 1");
        members.runFor(30);
        assertThat(Ring.get(early).notReadyReason().orElseThrow()).contains("run no host: 10.0.0.2");

        Ring.get(late)
                .init(HostSettings.create(late).with(HostSettings.create(early).joining()));
        members.await(Ring.get(web).ready());
    }

    @Tag("full")
    @Test
    void hostsThatLeaveAtOnceKeepTheReplicationFactor() {
        startRing();
        members.await(Ring.get(store("")).ready());
        members.runFor(5);

        var leaving = stores.stream()
                .map(member -> Ring.get(member).init().leave().result())
                .toList();
        members.runFor(60);

        assertThat(leaving)
                .filteredOn(result -> !result.toCompletableFuture().isCompletedExceptionally())
                .hasSize(1)
                .allMatch(result -> result.toCompletableFuture().isDone());
        assertThat(members.await(orders(web).get("alice", ALL))).contains("tea");
    }

    @Tag("full")
    @Test
    void aFailedBootstrapIsReportedAndCanBeCancelled() {
        startRing();
        IntStream.range(0, 100).forEach(i -> members.await(orders(web).put("key " + i, Members.noise(i), ALL)));
        var host = Ring.get(stores.get(0)).init();
        var other = Ring.get(stores.get(1)).init();
        var joining = host.bootstrap("x-1");
        members.runFor(3);
        members.assertFails(other.bootstrap("y-1").result(), Kind.REFUSED, "x-1");
        members.await(Ring.get(stores.get(2)).init().stop());
        members.assertFails(joining.result(), Kind.FAILED, "c-1");
        assertThat(members.await(host.state()).nodes().get(1).problem().orElseThrow())
                .contains("its bootstrap failed");

        members.await(host.node("x-1").cancelJoin().result());
        Ring.get(stores.get(2)).init();
        stores.forEach(member -> members.await(Ring.get(member).ready()));
        members.await(host.bootstrap("x-1").result());
        members.await(other.leave().result());
    }
}
