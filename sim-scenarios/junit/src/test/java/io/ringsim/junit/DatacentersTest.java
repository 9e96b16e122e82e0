package io.ringsim.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A ring with datacenters, racks and vnodes, as the Java driver sees it. */
@Tag("full")
class DatacentersTest {
    @RegisterExtension
    static final TestRing RING = TestRing.ofDatacenter("east", 2)
            .datacenter("west", 2)
            .racks(2)
            .numTokens(8)
            .schema("orders.cql");

    private static SimpleStatement order(String who, DefaultConsistencyLevel level) {
        return SimpleStatement.newInstance("INSERT INTO orders (who, at, what) VALUES (?, 1, 'tea')", who)
                .setConsistencyLevel(level);
    }

    @Test
    void theDriverSeesEachNodesDatacenterRackAndTokens(CqlSession session) {
        var metadata = session.getMetadata();
        var nodes = RING.contactPoints().stream()
                .map(address -> metadata.getNodes().values().stream()
                        .filter(node -> node.getEndPoint().resolve().equals(address))
                        .findFirst()
                        .orElseThrow())
                .toList();

        assertThat(nodes)
                .extracting(node -> node.getDatacenter() + "/" + node.getRack())
                .containsExactly("east/rack1", "east/rack2", "west/rack1", "west/rack2");
        assertThat(nodes)
                .allSatisfy(
                        node -> assertThat(metadata.getTokenMap().orElseThrow().getTokens(node))
                                .hasSize(8));
        assertThat(metadata.getKeyspace("test").orElseThrow().getReplication())
                .containsAllEntriesOf(Map.of("east", "2", "west", "2"));
    }

    @Test
    void aDatacenterThatIsCutOffServesLocalQuorumButNotEachQuorum(CqlSession session) {
        RING.isolate("n3", "n4");

        session.execute(order("alice", DefaultConsistencyLevel.LOCAL_QUORUM));
        assertThatThrownBy(() -> session.execute(order("alice", DefaultConsistencyLevel.EACH_QUORUM)))
                .hasMessageContaining("2 required but only 0 alive");

        RING.heal();
        session.execute(order("alice", DefaultConsistencyLevel.EACH_QUORUM));
    }

    @Test
    void theOtherDatacenterServesWhileOneIsStopped(CqlSession session) {
        session.execute(order("bob", DefaultConsistencyLevel.EACH_QUORUM));
        RING.node("n1").stop();
        RING.node("n2").stop();

        try (var west = RING.session("west")) {
            var read = SimpleStatement.newInstance("SELECT * FROM orders WHERE who = 'bob'")
                    .setConsistencyLevel(DefaultConsistencyLevel.LOCAL_QUORUM);
            assertThat(west.execute(read).all()).hasSize(1);
        }
    }

    @Test
    void anAddedNodeJoinsTheNextDatacenterWithoutLosingRows(CqlSession session) {
        IntStream.range(0, 50).forEach(i -> session.execute(order("carol" + i, DefaultConsistencyLevel.ALL)));

        var fifth = RING.bootstrap();
        assertThat(RING.contactPoints("east")).hasSize(3);
        assertThat(RING.contactPoints("west")).hasSize(2);
        assertThatThrownBy(() -> RING.contactPoints("north"))
                .hasMessage("the ring has no datacenter 'north'; use one of east, west");
        assertThat(session.execute("SELECT who FROM orders").all())
                .filteredOn(row -> String.valueOf(row.getString("who")).startsWith("carol"))
                .hasSize(50);

        fifth.decommission();
        assertThat(RING.contactPoints("east")).hasSize(2);
    }

    @Test
    void nodesAreNamedAcrossTheDatacenters() {
        assertThat(RING.nodes("west")).extracting(TestNode::name).containsExactly("n3", "n4");
        assertThatThrownBy(() -> RING.node("3")).hasMessage("the ring has no node 3; its nodes are [n1, n2, n3, n4]");
    }

    @Test
    void aLayoutWithAnEmptyDatacenterOrWithoutTokensIsRejected() {
        assertThatThrownBy(() -> TestRing.ofNodes(1).datacenter("west", 0))
                .hasMessageContaining("nodes (0) must be at least 1");
        assertThatThrownBy(() -> TestRing.ofDatacenter("east", 1).datacenter("east", 1))
                .hasMessageContaining("distinct");
        assertThatThrownBy(() -> TestRing.ofNodes(2).numTokens(0)).hasMessageContaining("numTokens (0)");
    }
}
