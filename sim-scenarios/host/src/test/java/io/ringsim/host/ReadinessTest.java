package io.ringsim.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.TableId;
import io.ringsim.host.metrics.HostMetrics;
import io.ringsim.host.metrics.HostStreams;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.schema.Schema;
import io.ringsim.spi.NodeRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReadinessTest {
    private static final List<Keyspace> SHOP = List.of(new Keyspace(
            "shop", ReplicationStrategy.of("SimpleStrategy", new TreeMap<>(Map.of("replication_factor", "3")))));

    @Test
    void aHostIsReadyWhenAQuorumOfTheMembersIsUp() {
        assertThat(Readiness.notReadyReason(ring(5, List.of("n2", "n3", "n4", "n5"))))
                .isEmpty();
        assertThat(Readiness.notReadyReason(ring(3, List.of("n2")))).isEmpty();
    }

    @Test
    void aHostThatIsAloneAfterARestartNamesTheMissingNodes() {
        var alone = ring(3, List.of());

        assertThat(Readiness.notReadyReason(alone).orElseThrow()).contains("shop", "n2", "n3");
        assertThat(alone.lines()).extracting(LiveRing.Line::code).containsExactly("UN", "DN", "DN");
    }

    @Test
    void aHostThatReachesAMajorityStaysReadyWhenSomeRangesHaveNoQuorum() {
        var majority = ring(5, List.of("n2", "n3"));

        assertThat(Readiness.notReadyReason(majority)).isEmpty();
        assertThat(Readiness.keyspacesWithoutQuorum(majority)).isEqualTo(1);
        assertThat(Readiness.notReadyReason(ring(6, List.of("n2", "n3")))).isPresent();
    }

    @Test
    void aDatacenterThatIsCutOffIsReadyWhileItHasALocalQuorum() {
        var shop =
                List.of(new Keyspace("shop", new NetworkTopologyStrategy(new TreeMap<>(Map.of("dc1", 3, "dc2", 3)))));

        assertThat(Readiness.notReadyReason(ring(3, 3, shop, List.of("n2")))).isEmpty();
        assertThat(Readiness.notReadyReason(ring(3, 3, shop, List.of("n4")))).isPresent();
    }

    @Test
    void keysThatAreIncompleteOnMostReplicasLeaveTheHostReady() {
        var stores = Map.of(new NodeId("n1"), incomplete("orders", 10), new NodeId("n2"), incomplete("orders", 15));

        var readiness = new Readiness(ring(3, List.of()).from().orElseThrow(), any -> true, stores);

        assertThat(readiness.cutOffReason()).isEmpty();
    }

    /** Returns a store in which a table lacks the ten tokens after {@code left}. */
    private static HostMetrics.Store incomplete(String table, int left) {
        var range = new TokenRange(new Token.LongToken(left), new Token.LongToken(left + 10L));
        var ranges = new TreeMap<>(Map.of(new TableId("shop", table), List.of(range)));
        return new HostMetrics.Store(
                Long.MAX_VALUE,
                0,
                0,
                0,
                0,
                0,
                Duration.ZERO,
                Duration.ZERO,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                Optional.empty(),
                new TreeMap<>(),
                ranges,
                0,
                List.of(),
                new TreeMap<>());
    }

    @Test
    void theOnlyNodeOfANewRingIsReady() {
        assertThat(Readiness.notReadyReason(ring(1, List.of()))).isEmpty();
    }

    @Test
    void theRingIsDescribedByAMemberAndNeverByANodeThatLeft() {
        assertThat(LiveRing.source(host(Mode.DECOMMISSIONED, Mode.JOINING, Mode.LEAVING)))
                .contains(new NodeId("n3"));
        assertThat(LiveRing.source(host(Mode.DRAINED, Mode.JOINING))).contains(new NodeId("n2"));
        assertThat(LiveRing.source(host(Mode.DRAINED, Mode.DECOMMISSIONED))).isEmpty();
    }

    @Test
    void aLineHasTheModeOfItsNodeAndNodetoolsWordForIt() {
        var line = ring(3, List.of()).lines().getFirst();

        assertThat(line.mode()).isEqualTo(Mode.NORMAL);
        assertThat(line.stateText()).isEqualTo("Normal");
    }

    @Test
    void aDrainedMemberIsDownAndItsHostIsNotReady() {
        var ring = new LiveRing(
                Partitioner.MURMUR3,
                host(Mode.NORMAL, Mode.DRAINED),
                ring(3, List.of("n3")).from());

        assertThat(Readiness.notReadyReason(ring)).contains("n2 is DRAINED");
        assertThat(ring.lines()).extracting(LiveRing.Line::code).containsExactly("UN", "DN", "UN");
    }

    @Test
    void aHostOfAnotherHistorySaysWhyItIsNotReady() {
        var node = new NodeId("n1");
        var nodes = new HostedNodes(List.of(node), false);
        nodes.onEvent(new Node.Diverged(node, "it has another history"));
        var drained = List.of(nodes.all().get(0).withRunning(true).withMode(Mode.DRAINED));
        var host = new RingHost.State(
                RingHost.Phase.RUNNING, drained, new TreeMap<>(), List.of(), List.of(), host().metrics());

        assertThat(Readiness.notReadyReason(new LiveRing(Partitioner.MURMUR3, host, Optional.empty())))
                .contains("n1 is DRAINED: it has another history");
    }

    private static RingHost.State host(Mode... modes) {
        var nodes = new ArrayList<HostedNode>();
        for (var mode : modes) {
            nodes.add(HostedNode.of(new NodeId("n" + (nodes.size() + 1)))
                    .withRunning(true)
                    .withMode(mode));
        }
        return new RingHost.State(
                RingHost.Phase.RUNNING,
                nodes,
                new TreeMap<>(),
                List.of(),
                List.of(),
                HostMetrics.of(new HostStreams().metrics()));
    }

    /** Returns the view of n1, which has received no state from a peer since it started. */
    private static LiveRing ring(int nodes, List<String> up) {
        return ring(nodes, 0, SHOP, up);
    }

    private static LiveRing ring(int nodes, int remote, List<Keyspace> keyspaces, List<String> up) {
        var members = new ArrayList<TokenRing.Member>();
        for (int i = 1; i <= nodes + remote; i++) {
            members.add(new TokenRing.Member(
                    new NodeId("n" + i),
                    new Location(i <= nodes ? "dc1" : "dc2", "r1"),
                    List.<Token>of(Partitioner.MURMUR3.parse(i + "000"))));
        }
        var view = RingView.of(TokenRing.of(Partitioner.MURMUR3, members));
        var knowledge = RingKnowledge.initial(view)
                .withKeyspaces(keyspaces)
                .withUp(up.stream().map(NodeId::new).toList());
        var n1 = new NodeId("n1");
        var host = host(Mode.NORMAL);
        return new LiveRing(
                Partitioner.MURMUR3,
                host,
                Optional.of(new Node.State(
                        n1, Mode.NORMAL, knowledge, NodeRecord.NEW, Schema.configured("", List.of(), List.of()))));
    }
}
