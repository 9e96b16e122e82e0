package io.ringsim.host;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import io.ringsim.ring.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The racks of hosts that have none configured. */
@Tag("agent")
@Tag("full")
class DefaultRackTest {
    private static final String RING = """
        akka.actor.provider = cluster
        akka.cluster.seed-nodes = ["akka://shop@10.0.0.1:25520"]
        akka.cluster.downing-provider-class = "akka.cluster.sbr.SplitBrainResolverProvider"
        ringsim.host { initial-hosts = 3, ring-delay = 3s, replace-delay = 3s, num-tokens = 4 }
        ringsim.host.keyspaces.shop.replication = null
        ringsim.host.keyspaces.shop.replication { class = NetworkTopologyStrategy, dc1 = 3 }
        """;

    private final Members members = new Members();

    @AfterEach
    void close() {
        members.close();
    }

    @Test
    void foundersAndJoinersWithSeveralNodesUseTheirNames() {
        var first = found("nodes = 2", "nodes = 2", "nodes = 2").get(0);

        awaitReady(host("d", "nodes = 2"));

        assertThat(racks(first)).hasToString("{a-1=a, a-2=a, b-1=b, b-2=b, c-1=c, c-2=c, d-1=d, d-2=d}");
    }

    @Test
    void aHostWithSeveralNodesJoinsADatacenterOfOneDefaultRackInThatRack() {
        var first = found("", "", "").get(0);

        awaitReady(host("d", "nodes = 2"));
        awaitReady(host("e", "nodes = 2, datacenter = dc2"));

        assertThat(racks(first)).hasToString("{a-1=r1, b-1=r1, c-1=r1, d-1=r1, d-2=r1, e-1=e, e-2=e}");
    }

    @Test
    void aConfiguredRackAppliesEvenIfItIsTheDefaultOne() {
        var first = found("nodes = 2, rack = r1", "nodes = 2, rack = r2", "nodes = 2")
                .get(0);

        assertThat(racks(first)).hasToString("{a-1=r1, a-2=r1, b-1=r2, b-2=r2, c-1=c, c-2=c}");
    }

    @Test
    void aMemberKeepsItsStoredRackAndGivesItToItsNewNodes() {
        var hosts = found("rack = x", "rack = y", "rack = z");
        var address = members.simulation.host(hosts.get(2));
        members.simulation.stop(hosts.get(2));

        var restarted = host("c", "nodes = 2 }, akka.remote.artery.canonical { hostname = " + address);
        awaitReady(restarted);
        members.await(Ring.get(restarted).init().bootstrap("c-7").result());
        awaitReady(restarted);

        assertThat(racks(restarted)).hasToString("{a-1=x, b-1=y, c-1=z, c-2=z, c-7=z}");
    }

    @Test
    void aReplacementTakesTheRackOfTheDeadNode() {
        var hosts = found("nodes = 2", "nodes = 2", "nodes = 2");
        members.await(Members.orders(hosts.get(0)).put("alice", "tea"));
        members.simulation.crash(hosts.get(2));
        members.runFor(60);

        var replacement = host("d", "nodes = 2, replace { d-1 = c-1, d-2 = c-2 }");
        awaitReady(replacement);

        assertThat(racks(replacement)).hasToString("{a-1=a, a-2=a, b-1=b, b-2=b, d-1=c, d-2=c}");
        assertThat(members.await(Members.orders(replacement).get("alice"))).contains("tea");
    }

    @Test
    void aMemberThatLostItsDirectoryTakesTheRackOfItsFormerNode() {
        var follows = "follow-cluster = persistent-volumes, successor-timeout = 0s";
        var hosts = found(follows + ", rack = x", follows + ", rack = y", follows + ", rack = z");
        members.simulation.crash(hosts.get(2));
        members.runFor(60);

        var successor = host("c", follows);
        awaitReady(successor);

        assertThat(racks(successor)).hasToString("{a-1=x, b-1=y, c-1=z}");
    }

    private List<ActorSystem<Void>> found(String a, String b, String c) {
        var hosts = List.of(host("a", a), host("b", b), host("c", c));
        hosts.forEach(this::awaitReady);
        return hosts;
    }

    private ActorSystem<Void> host(String name, String keys) {
        return members.host(RING + "ringsim.host { name = " + name + "\n" + keys + " }");
    }

    private void awaitReady(ActorSystem<Void> member) {
        members.simulation.await(Ring.get(member).ready(), Duration.ofMinutes(10));
        members.runFor(30); // a host can be ready while its second node joins
    }

    private Map<String, String> racks(ActorSystem<Void> member) {
        var racks = new TreeMap<String, String>();
        for (var endpoint : members.await(Ring.get(member).init().state()).endpoints()) {
            if (endpoint.status() == Status.NORMAL) {
                racks.put(endpoint.node().value(), endpoint.location().rack());
            }
        }
        return racks;
    }
}
