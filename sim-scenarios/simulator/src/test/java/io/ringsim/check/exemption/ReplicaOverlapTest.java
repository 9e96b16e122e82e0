package io.ringsim.check.exemption;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.check.exemption.ReplicaOverlap.Reach;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRing;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaOverlapTest {
    /** Each strategy is written as its factor in dc1, or its factors in dc1 and dc2. Both coordinators are in dc1. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3       | QUORUM       | QUORUM       | 1
            2 3     | QUORUM       | QUORUM       | 1
            3 2     | QUORUM       | QUORUM       | 1
            1 3     | QUORUM       | QUORUM       | 0
            3 1     | QUORUM       | QUORUM       | 0
            3 2 3   | QUORUM       | QUORUM       | 0
            2 3     | ALL          | ONE          | 0
            3 2     | ALL          | ONE          | 1
            3 2     | ONE          | ALL          | 0
            3 3+3   | QUORUM       | QUORUM       | 0
            3 3+3   | EACH_QUORUM  | LOCAL_QUORUM | 1
            3 3+3   | LOCAL_QUORUM | LOCAL_QUORUM | 1
            3+3 3   | QUORUM       | QUORUM       | 0
            """)
    void anAlterLeavesAWriteOnTheReplicasThatItHad(
            String factors, ConsistencyLevel write, ConsistencyLevel read, int common) {
        var strategies = Stream.of(factors.split(" ", -1))
                .map(ReplicaOverlapTest::strategy)
                .toList();

        var overlap = new ReplicaOverlap(strategies, TokenRing.of(Partitioner.MURMUR3, List.of()));

        assertThat(overlap.commonReplicas(new Reach(write, "dc1"), new Reach(read, "dc1")))
                .isEqualTo(common);
    }

    private static ReplicationStrategy strategy(String factors) {
        var options = new TreeMap<String, String>();
        for (var factor : factors.split("\\+", -1)) {
            options.put("dc" + (options.size() + 1), factor);
        }
        return ReplicationStrategy.of("NetworkTopologyStrategy", options);
    }
}
