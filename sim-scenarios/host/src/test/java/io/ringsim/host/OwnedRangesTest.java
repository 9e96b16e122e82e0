package io.ringsim.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The ranges that a node accepts for streaming. The ring has a at 0, b at 1000 and c at 2000, with RF 1. */
class OwnedRangesTest {
    private final List<Endpoint> ring = new ArrayList<>(
            List.of(is("a", 0, Status.NORMAL), is("b", 1_000, Status.NORMAL), is("c", 2_000, Status.NORMAL)));

    private RingKnowledge knowledge =
            RingKnowledge.initial(RingView.empty(Partitioner.MURMUR3)).withKeyspaces(replicated(1));

    private static Token token(long token) {
        return Partitioner.MURMUR3.parse(Long.toString(token));
    }

    private static Endpoint is(String node, long token, Status status) {
        return new Endpoint(
                new NodeId(node), new Location("dc1", "r1"), 1, 1, status, List.of(token(token)), List.of(), "", 0);
    }

    private static KeyspaceRanges shop(long left, long right) {
        return new KeyspaceRanges("shop", List.of(new TokenRange(token(left), token(right))));
    }

    private static List<Keyspace> replicated(int replicas) {
        var options = new TreeMap<String, String>();
        options.put("replication_factor", Integer.toString(replicas));
        return List.of(new Keyspace("shop", ReplicationStrategy.of("SimpleStrategy", options)));
    }

    private OwnedRanges of(String node) {
        return new OwnedRanges(
                new NodeId(node), () -> knowledge.withView(knowledge.view().withAll(List.copyOf(ring))));
    }

    @Test
    void aReplicaOwnsItsRangesAndPartsOfThem() {
        assertThat(of("b")).accepts(shop(0, 1_000), shop(200, 300)).rejects(shop(900, 1_001), shop(1_000, 2_000));
    }

    @Test
    void rangesOfAKeyspaceThatTheNodeDoesNotKnowYetAreAccepted() {
        assertThat(of("b")).accepts(new KeyspaceRanges("other", List.of(new TokenRange(token(0), token(1_000)))));
    }

    @Test
    void anAlteredReplicationChangesTheOwnedRanges() {
        var owner = of("b");
        assertThat(owner).rejects(shop(-1, 0));

        knowledge = knowledge.withKeyspaces(replicated(2));

        assertThat(owner).accepts(shop(-1, 0)).rejects(shop(1_000, 2_000));
    }

    @Test
    void rangesAreAcceptedWhileALivePeerHasAnotherSchema() {
        var owner = of("b");
        var changed = is("c", 2_000, Status.NORMAL).withSchema(2, "altered");

        knowledge = knowledge.after(new Membership.EndpointsChanged(List.of(changed)), "");
        assertThat(owner).rejects(shop(1_000, 2_000));
        knowledge = knowledge.withUp(List.of(changed.node()));

        assertThat(owner).accepts(shop(1_000, 2_000));
    }

    @Test
    void aJoiningNodeOwnsItsPendingRanges() {
        var joiner = of("d");
        assertThat(joiner).rejects(shop(1_000, 1_500));

        ring.add(is("d", 1_500, Status.BOOT));

        assertThat(joiner).accepts(shop(1_000, 1_500)).rejects(shop(1_000, 1_501));
        assertThat(of("c")).accepts(shop(1_000, 1_500));
    }

    @Test
    void theSuccessorOfALeavingNodeOwnsTheUnionOfBothRanges() {
        var heir = of("c");
        assertThat(heir).rejects(shop(500, 1_500));

        ring.set(1, is("b", 1_000, Status.LEAVING));

        assertThat(heir).accepts(shop(500, 1_500), shop(0, 2_000)).rejects(shop(-1, 1_000));
    }
}
