package io.ringsim.ring.movement;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicaChange;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRing;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplicaHandoverTest {
    private static final NodeId DRIVER = new NodeId("n0");
    private static final TokenRing RING = ring();
    private static final Predicate<NodeId> IN_DC1 =
            node -> RING.location(node).datacenter().equals("dc1");

    /** Five nodes in each of two datacenters, which alternate on the ring. */
    private static TokenRing ring() {
        var ring = TokenRing.empty(Partitioner.MURMUR3);
        for (int i = 0; i < 10; i++) {
            var location = new Location("dc" + (1 + i % 2), "r1");
            ring = ring.with(new NodeId("n" + i), location, List.of(Partitioner.MURMUR3.parse(i + "000")));
        }
        return ring;
    }

    private static ReplicationStrategy perDatacenter(int first, int second) {
        var options = new TreeMap<String, String>();
        options.put("dc1", Integer.toString(first));
        options.put("dc2", Integer.toString(second));
        return ReplicationStrategy.of("NetworkTopologyStrategy", options);
    }

    private static ReplicationStrategy simple(int factor) {
        var options = new TreeMap<>(Collections.singletonMap("replication_factor", Integer.toString(factor)));
        return ReplicationStrategy.of("SimpleStrategy", options);
    }

    private static MovementPlan plan(ReplicationStrategy before, ReplicationStrategy after, Predicate<NodeId> alive) {
        return new ReplicaHandover(RING, new Keyspace("shop", before), after, alive).plan(DRIVER);
    }

    @Test
    void aWriteOnOneReplicaOnAQuorumOrOnAllKeepsThatShareInTheRingAndInEachDatacenter() {
        var random = new Random(1);
        for (int sample = 0; sample < 150; sample++) {
            var before = randomStrategy(random);
            var after = randomStrategy(random);
            var transfers = ((RangeMovement) plan(before, after, any -> true)).transfers();

            for (var change :
                    ReplicaChange.between(RING, before, after).stream().limit(2).toList()) {
                for (var group : List.of(change, restrict(change, IN_DC1), restrict(change, IN_DC1.negate()))) {
                    assertKeepsShares(group, transfers);
                }
            }
        }
    }

    private static ReplicaChange restrict(ReplicaChange change, Predicate<NodeId> isIncluded) {
        return new ReplicaChange(
                change.range(),
                change.before().stream().filter(isIncluded).toList(),
                change.after().stream().filter(isIncluded).toList());
    }

    private static ReplicationStrategy randomStrategy(Random random) {
        return random.nextInt(4) == 0
                ? simple(1 + random.nextInt(7))
                : perDatacenter(1 + random.nextInt(4), random.nextInt(5));
    }

    private static void assertKeepsShares(ReplicaChange group, List<Transfer> transfers) {
        int oldCount = group.before().size();
        int newCount = group.after().size();
        for (int holders = 1; holders < 1 << oldCount && newCount > 0; holders++) {
            long reached = countReached(group, holders, transfers);
            int held = Integer.bitCount(holders);
            int quorumOrOne = held > oldCount / 2 ? newCount / 2 + 1 : 1;
            assertThat(reached)
                    .as("%s from %s", group, holders)
                    .isGreaterThanOrEqualTo(held == oldCount ? newCount : quorumOrOne);
        }
    }

    /** Counts the new replicas that get a write which the old replicas in the bit mask have. */
    private static long countReached(ReplicaChange group, int mask, List<Transfer> transfers) {
        var holders = IntStream.range(0, group.before().size())
                .filter(index -> (mask >> index & 1) == 1)
                .mapToObj(group.before()::get)
                .toList();
        var receivers = transfers.stream()
                .filter(transfer -> transfer.range().equals(group.range()) && holders.contains(transfer.from()))
                .map(Transfer::to)
                .toList();
        return group.after().stream()
                .filter(replica -> holders.contains(replica) || receivers.contains(replica))
                .count();
    }

    @Test
    void eachReplicaOfANewDatacenterReceivesItsDataOnce() {
        var movement = (RangeMovement) plan(perDatacenter(3, 0), perDatacenter(3, 3), any -> true);

        assertThat(movement.transfers()).hasSize(3 * RING.size());
    }

    @Test
    void aDroppedDatacenterThatIsDownIsReportedAndTheOthersSpreadItsQuorumWrites() {
        var before = perDatacenter(3, 3);
        var after = perDatacenter(3, 0);

        var movement = (RangeMovement) plan(before, after, IN_DC1);

        assertThat(movement.missing()).hasSize(5).allMatch(data -> IN_DC1.test(data.replica()));
        for (var change : ReplicaChange.between(RING, before, after)) {
            assertThat(countReached(restrict(change, IN_DC1), 1, movement.transfers()))
                    .isEqualTo(3);
        }
    }

    @Test
    void aKeyspaceDoesNotLeaveItsOnlyDatacenterWhileThatIsDown() {
        assertThat(plan(perDatacenter(0, 3), perDatacenter(3, 0), IN_DC1))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.down()).hasSize(5).noneMatch(IN_DC1));
    }

    @Test
    void aReplicaThatGainsOrLosesARangeIsNeeded() {
        var down = new NodeId("n3");
        for (var plan : List.of(
                plan(simple(2), simple(3), node -> !node.equals(down)),
                plan(simple(3), simple(2), node -> !node.equals(down)))) {
            assertThat(plan)
                    .isInstanceOfSatisfying(
                            Refusal.class, refusal -> assertThat(refusal.down()).containsExactly(down));
        }
    }
}
