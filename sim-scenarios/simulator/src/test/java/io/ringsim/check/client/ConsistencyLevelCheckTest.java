package io.ringsim.check.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.ring.Location;
import io.ringsim.ring.NaiveReplicas;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.Attempt;
import io.ringsim.workload.Attempt.Acknowledged;
import io.ringsim.workload.KnownReplicas;
import io.ringsim.workload.Version;
import io.ringsim.workload.WorkloadRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The key has three replicas in each datacenter, so every node of the ring is a replica. */
class ConsistencyLevelCheckTest {
    private static final TokenRing.Member[] NEAR = {
        member("n1", "dc1", 1), member("n2", "dc1", 2), member("n3", "dc1", 3)
    };
    private static final TokenRing.Member[] FAR = {
        member("n4", "dc2", 4), member("n5", "dc2", 5), member("n6", "dc2", 6)
    };

    private static TokenRing.Member member(String node, String datacenter, long token) {
        return new TokenRing.Member(
                new NodeId(node), new Location(datacenter, "r1"), List.<Token>of(new Token.LongToken(token)));
    }

    private static Optional<Violation> written(ConsistencyLevel level, String... replicas) {
        return written(level, List.of(NEAR), replicas);
    }

    private static Optional<Violation> written(
            ConsistencyLevel level, List<TokenRing.Member> members, String... replicas) {
        var options = new TreeMap<String, String>();
        members.forEach(member -> options.put(member.location().datacenter(), "3"));
        var nodes = Stream.of(replicas).map(NodeId::new).toList();
        var write = new WorkloadRequest.Write(1, 0, level, new Version(1, false, 1));
        var attempt = new Attempt(
                1,
                write,
                new NodeId("n1"),
                "dc1",
                new KnownReplicas(0, nodes, List.of()),
                Duration.ZERO,
                Duration.ofSeconds(1),
                new Acknowledged(nodes));
        return new ConsistencyLevelCheck(
                        ReplicationStrategy.of("NetworkTopologyStrategy", options),
                        view -> NaiveReplicas.ringAfterChanges(view).stream().toList())
                .check(
                        attempt,
                        Key.of(Partitioner.MURMUR3, Bytes.utf8("k7")),
                        RingView.of(TokenRing.of(Partitioner.MURMUR3, members)));
    }

    @Test
    void aQuorumIsMoreThanHalfOfTheReplicas() {
        assertThat(written(ConsistencyLevel.QUORUM, "n1", "n3")).isEmpty();
        assertThat(written(ConsistencyLevel.QUORUM, "n1").map(Violation::kind))
                .contains(ViolationKind.TOO_FEW_REPLICAS);
    }

    @Test
    void nonReplicasDoNotCount() {
        assertThat(written(ConsistencyLevel.QUORUM, "n1", "n9").map(Violation::kind))
                .contains(ViolationKind.TOO_FEW_REPLICAS);
    }

    @Test
    void datacenterAwareLevelsCountPerDatacenter() {
        var all = Stream.of(NEAR, FAR).flatMap(Stream::of).toList();

        assertThat(written(ConsistencyLevel.LOCAL_QUORUM, all, "n1", "n2")).isEmpty();
        assertThat(written(ConsistencyLevel.LOCAL_QUORUM, all, "n1", "n4", "n5"))
                .isPresent();
        assertThat(written(ConsistencyLevel.EACH_QUORUM, all, "n1", "n2", "n4", "n5"))
                .isEmpty();
        assertThat(written(ConsistencyLevel.EACH_QUORUM, all, "n1", "n2", "n3", "n4"))
                .isPresent();
    }
}
