package io.ringsim.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestListener.Discard;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Rejection;
import io.ringsim.data.Row;
import io.ringsim.node.Node;
import io.ringsim.node.SmallRing;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.RangeStreamer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hinted handoff among members n1 to n3, which all replicate all data. Node n3 misses writes. */
class HintsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int WRITES = 20;

    private static Key key(int number) {
        return Key.of(Partitioner.MURMUR3, Bytes.utf8("key" + number));
    }

    private static void write(SmallRing ring) {
        for (int i = 0; i < WRITES; i++) {
            ring.write("n1", mutation(i), ConsistencyLevel.ONE);
        }
    }

    private static Mutation mutation(int number) {
        var row = Row.of(Bytes.utf8("row"), Cell.live(Bytes.utf8("value"), number, Bytes.ofLong(number)));
        return Mutation.of(SmallRing.TABLE.id(), Partition.of(key(number), row));
    }

    private static long heldBy(SmallRing ring, String node) {
        long held = 0;
        for (int i = 0; i < WRITES; i++) {
            var query = PartitionQuery.all(SmallRing.TABLE.id(), key(i));
            held += ring.disk(node).read(query).rowCount();
        }
        return held;
    }

    private static SmallRing ring() {
        var ring = new SmallRing(1, 3);
        ring.members(3);
        return ring;
    }

    @Test
    void aReplicaThatWasDownReceivesTheWritesItMissed() {
        try (var ring = ring()) {
            ring.crash("n3");
            ring.runFor(MINUTE);
            write(ring);
            ring.start("n3");
            assertThat(heldBy(ring, "n3")).isZero();

            ring.runFor(MINUTE);
            assertThat(heldBy(ring, "n3")).isEqualTo(WRITES);
        }
    }

    @Test
    void hintsSurviveARestart() {
        try (var ring = ring()) {
            ring.crash("n3");
            ring.runFor(MINUTE);
            write(ring);
            ring.crash("n1");
            ring.crash("n2");
            ring.start("n1");
            ring.start("n3");
            ring.runFor(MINUTE);

            assertThat(heldBy(ring, "n3")).isEqualTo(WRITES);
        }
    }

    @Test
    void hintsSurviveARestartAfterTheClockWasSetBack() {
        try (var ring = withoutN3(Long.MAX_VALUE)) {
            ring.setClock("n1", Duration.ofHours(1));
            write(ring);
            ring.crash("n1");
            ring.crash("n2");
            ring.start("n1");
            ring.start("n3");
            ring.runFor(MINUTE);

            assertThat(heldBy(ring, "n3")).isEqualTo(WRITES);
        }
    }

    @Test
    void aLeavingNodeTransfersItsHints() {
        try (var ring = new SmallRing(1, 3).withTopologyByGossip()) {
            ring.members(4);
            ring.crash("n3");
            ring.runFor(MINUTE);
            write(ring);
            ring.decommission("n1", true);
            ring.runFor(Duration.ofMinutes(2));
            ring.crash("n1");
            ring.start("n3");
            ring.runFor(MINUTE);

            assertThat(heldBy(ring, "n3")).isPositive();
        }
    }

    @Test
    void aLeavingNodeKeepsItsHintsUntilAPeerHasStoredThem() {
        try (var ring = new SmallRing(1, 3).withTopologyByGossip()) {
            ring.members(4);
            ring.crash("n3");
            ring.runFor(MINUTE);
            write(ring);

            ring.network.partition(List.of(new NodeId("n2")));
            ring.decommission("n1", true);
            ring.runFor(Duration.ofMinutes(2));
            ring.crash("n1");
            ring.network.partition(List.of());
            ring.start("n3");
            ring.runFor(MINUTE);

            assertThat(heldBy(ring, "n3")).isPositive();
        }
    }

    @Test
    void atAnyAHintIsEnough() {
        try (var ring = new SmallRing(1, 1)) {
            ring.members(2);
            ring.crash("n1");
            ring.runFor(MINUTE);
            for (var level : List.of(ConsistencyLevel.ONE, ConsistencyLevel.ANY)) {
                var written = IntStream.range(0, WRITES)
                        .filter(i -> ring.write("n2", mutation(i), level).get(0) instanceof WriteOutcome.Written)
                        .count();
                assertThat(written == WRITES).as("%s", level).isEqualTo(level == ConsistencyLevel.ANY);
            }
            ring.start("n1");
            ring.runFor(MINUTE);

            assertThat(heldBy(ring, "n1")).isEqualTo(WRITES);
        }
    }

    @Test
    void atAnyAHintIsEnoughForAReplicaThatTimesOut() {
        try (var ring = new SmallRing(1, 1)) {
            ring.members(2);
            ring.network.partition(List.of(new NodeId("n1")));
            var outcomes = IntStream.range(0, WRITES)
                    .mapToObj(i -> ring.write("n2", mutation(i), ConsistencyLevel.ANY))
                    .toList();
            ring.runFor(MINUTE);
            assertThat(heldBy(ring, "n1")).isZero();
            assertThat(outcomes).allMatch(outcome -> outcome.get(0) instanceof WriteOutcome.Written);

            ring.network.partition(List.of());
            ring.runFor(MINUTE);

            assertThat(heldBy(ring, "n1")).isPositive().isEqualTo(WRITES - heldBy(ring, "n2"));
        }
    }

    @Test
    void noHintsAreStoredAfterTheHintWindow() {
        try (var ring = new SmallRing(1, 3)) {
            ring.requests = ring.requests.withHints(HintSettings.defaults().withWindow(Duration.ofMinutes(3)));
            ring.members(3);
            ring.crash("n3");
            ring.runFor(Duration.ofMinutes(4));
            write(ring);
            ring.start("n3");
            ring.runFor(MINUTE);

            assertThat(heldBy(ring, "n3")).isZero();
        }
    }

    @Test
    void aHintOlderThanTheGracePeriodIsNotDeliveredAfterARestart() {
        try (var ring = ring()) {
            ring.crash("n3");
            ring.runFor(MINUTE);
            write(ring);
            ring.crash("n1");
            ring.crash("n2");

            ring.runFor(SmallRing.TABLE.gcGrace());
            ring.start("n1");
            ring.start("n3");
            ring.runFor(MINUTE);

            assertThat(heldBy(ring, "n3")).isZero();
        }
    }

    @Test
    void hintDeliveryIsThrottled() {
        try (var ring = new SmallRing(1, 3)) {
            ring.requests = ring.requests.withHints(
                    new HintSettings(Duration.ofHours(3), 100, Duration.ofSeconds(10), 1 << 20, true));
            ring.members(3);
            ring.crash("n3");
            ring.runFor(MINUTE);
            write(ring);
            ring.start("n3");
            ring.runFor(Duration.ofSeconds(20));

            assertThat(heldBy(ring, "n3")).isBetween(1L, WRITES / 2L);
        }
    }

    @Test
    void aRaisedThrottleEndsThePauseAfterALargeHint() {
        try (var ring = new SmallRing(1, 3)) {
            ring.requests = ring.requests.withHints(HintSettings.defaults().withThrottle(100));
            ring.members(3);
            ring.crash("n3");
            ring.runFor(MINUTE);
            writeLarge(ring, 100_000);
            ring.start("n3");
            ring.runFor(Duration.ofSeconds(20));
            assertThat(heldBy(ring, "n3")).isLessThan(WRITES);

            var raised = ring.requests.withHints(HintSettings.defaults().withThrottle(0));
            ring.tell("n1", new Node.Reconfigure(raised, new RangeStreamer.Extension() {}, 0));
            ring.runFor(Duration.ofSeconds(1));

            assertThat(heldBy(ring, "n3")).isEqualTo(WRITES);
        }
    }

    @Tag("full")
    @Test
    void aBacklogOfSmallHintsIsDeliveredAtTheThrottle() {
        int hints = 2_000;
        long throttle = 2 * 200 * WireSizes.of(mutation(1_000)); // 200 hints per second from each of two nodes
        try (var ring = new SmallRing(1, 3)) {
            ring.requests = ring.requests.withHints(HintSettings.defaults().withThrottle(throttle));
            ring.members(3);
            ring.crash("n3");
            ring.runFor(MINUTE);
            IntStream.range(1_000, 1_000 + hints).forEach(i -> ring.write("n1", mutation(i), ConsistencyLevel.ONE));
            ring.start("n3");
            IntSupplier delivered = () -> IntStream.range(1_000, 1_000 + hints)
                    .map(i -> ring.disk("n3")
                            .read(PartitionQuery.all(SmallRing.TABLE.id(), key(i)))
                            .rowCount())
                    .sum();
            for (int second = 0; second < 30 && delivered.getAsInt() == 0; second++) {
                ring.runFor(Duration.ofSeconds(1));
            }
            int before = delivered.getAsInt();

            ring.runFor(Duration.ofSeconds(5));

            assertThat(delivered.getAsInt() - before).isBetween(970, 1_030);
        }
    }

    @Test
    void aThrottleOfZeroIsNoLimit() {
        try (var ring = new SmallRing(1, 3)) {
            ring.requests = ring.requests.withHints(HintSettings.defaults().withThrottle(0));
            ring.members(3);
            ring.crash("n3");
            ring.runFor(MINUTE);
            write(ring);
            ring.start("n3");
            ring.runFor(Duration.ofSeconds(20));

            assertThat(heldBy(ring, "n3")).isEqualTo(WRITES);
        }
    }

    private static Mutation large(int number, int bytes) {
        var row = Row.of(Bytes.utf8("row"), Cell.live(Bytes.utf8("value"), number, Bytes.wrap(new byte[bytes])));
        return Mutation.of(SmallRing.TABLE.id(), Partition.of(key(number), row));
    }

    /** Returns a ring without a throttle, in which n3 is marked down. */
    private static SmallRing withoutN3(long maxBytes) {
        var ring = new SmallRing(1, 3);
        ring.requests = ring.requests.withHints(
                new HintSettings(Duration.ofHours(3), 0, Duration.ofSeconds(10), maxBytes, true));
        ring.members(3);
        ring.crash("n3");
        ring.runFor(MINUTE);
        return ring;
    }

    /** Returns a ring in which n1 has been alone for longer than the hint window. */
    private static SmallRing cutOff(SmallRing ring, long maxBytes) {
        ring.requests = ring.requests.withHints(new HintSettings(MINUTE, 0, Duration.ofSeconds(10), maxBytes, true));
        ring.members(3);
        ring.crash("n2");
        ring.crash("n3");
        ring.runFor(MINUTE.multipliedBy(3));
        return ring;
    }

    private static void reconnect(SmallRing ring) {
        ring.start("n2");
        ring.start("n3");
        ring.runFor(MINUTE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeWithoutAMajorityStoresHintsBeyondTheWindowUnlessItFollowsCassandra(boolean isCassandra) {
        var nodes = new SmallRing(1, 3);
        try (var ring = cutOff(isCassandra ? nodes.withTopologyByGossip() : nodes, Long.MAX_VALUE)) {
            write(ring);
            reconnect(ring);

            assertThat(List.of(heldBy(ring, "n2"), heldBy(ring, "n3"))).containsOnly(isCassandra ? 0L : WRITES);
        }
    }

    @Test
    void theWindowStartsAgainWhenTheMajorityReturns() {
        try (var ring = cutOff(new SmallRing(1, 3), Long.MAX_VALUE)) {
            ring.start("n2");
            ring.write("n1", mutation(0), ConsistencyLevel.ONE);
            ring.runFor(MINUTE.multipliedBy(2));
            ring.write("n1", mutation(1), ConsistencyLevel.ONE);

            assertThat(ring.discarded).containsExactly(Discard.EXPIRED);
        }
    }

    @Test
    void aNodeWithoutAMajorityRejectsTheWritesThatItCannotHint() {
        try (var ring = cutOff(new SmallRing(1, 3), 300)) {
            var outcomes = new ArrayList<WriteOutcome>();
            for (int i = 0; i < WRITES; i++) {
                outcomes.addAll(ring.write("n1", mutation(i), ConsistencyLevel.ONE));
            }
            long written = outcomes.stream()
                    .filter(WriteOutcome.Written.class::isInstance)
                    .count();
            reconnect(ring);

            assertThat(written).isBetween(1L, WRITES - 1L);
            assertThat(outcomes.getLast()).asString().contains("no majority of the voters", "size limit");
            assertThat(List.of(heldBy(ring, "n1"), heldBy(ring, "n2"), heldBy(ring, "n3")))
                    .containsOnly(written);
            assertThat(ring.discarded).isEmpty();
        }
    }

    private static void writeLarge(SmallRing ring, int bytes) {
        for (int i = 0; i < WRITES; i++) {
            ring.write("n1", large(i, bytes), ConsistencyLevel.ONE);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hintsAreReadFromDiskInPieces(boolean restarts) {
        try (var ring = withoutN3(Long.MAX_VALUE)) {
            writeLarge(ring, 400_000);
            ring.runFor(MINUTE);
            if (restarts) {
                ring.crash("n1");
                ring.start("n1");
            }

            ring.start("n3");
            ring.runFor(MINUTE);

            assertThat(heldBy(ring, "n3")).isEqualTo(WRITES);
            assertThat(ring.disk("n1").largestRead()).isBetween(1_000_000L, 1_500_000L);
            assertThat(ring.discarded).isEmpty();
        }
    }

    @Test
    void aRestartedNodeReportsNoCountUntilItHasCountedAllHints() {
        try (var ring = withoutN3(Long.MAX_VALUE)) {
            writeLarge(ring, 400_000);
            ring.crash("n1");
            ring.pendingHints.clear();

            ring.start("n1");
            ring.runFor(MINUTE);
            var counts = ring.pendingHints.get(new NodeId("n1"));
            assertThat(counts).containsOnly(WRITES);

            ring.start("n3");
            ring.runFor(MINUTE);
            assertThat(counts).isSortedAccordingTo(Comparator.reverseOrder()).endsWith(0);
        }
    }

    @Test
    void anUnreadableSegmentCountsAsOneHintAndDoesNotHideTheOthers() {
        try (var ring = withoutN3(Long.MAX_VALUE)) {
            writeLarge(ring, 1 << 20); // one hint per segment
            ring.crash("n1");
            ring.disk("n1").rejectFirstPartition(LocalStore.HINTS.id());
            ring.pendingHints.clear();

            ring.start("n1");
            ring.runFor(MINUTE);
            var counts = ring.pendingHints.get(new NodeId("n1"));
            assertThat(counts).containsOnly(WRITES);

            ring.start("n3");
            ring.runFor(MINUTE);
            assertThat(counts).endsWith(1);

            ring.disk("n1").acceptAll();
            ring.runFor(MINUTE);
            assertThat(counts).endsWith(0);
            assertThat(heldBy(ring, "n3")).isEqualTo(WRITES);
        }
    }

    @Test
    void hintsAreDeliveredAlthoughTheirTableWasUnreadableAtTheStart() {
        try (var ring = withoutN3(Long.MAX_VALUE)) {
            write(ring);
            ring.crash("n1");
            ring.disk("n1").reject(LocalStore.HINTS.id());
            ring.pendingHints.clear();
            ring.start("n1");
            ring.start("n3");
            ring.runFor(MINUTE);
            assertThat(heldBy(ring, "n3")).isZero();
            assertThat(ring.pendingHints).doesNotContainKey(new NodeId("n1"));

            ring.disk("n1").acceptAll();
            ring.runFor(MINUTE.multipliedBy(2));

            assertThat(heldBy(ring, "n3")).isEqualTo(WRITES);
        }
    }

    @Test
    void hintsBeyondTheLimitOfAReplicaAreDiscarded() {
        try (var ring = withoutN3(50_000)) {
            writeLarge(ring, 10_000);

            ring.start("n3");
            ring.runFor(MINUTE);

            assertThat(heldBy(ring, "n3")).isEqualTo(5);
            assertThat(ring.discarded).hasSize(WRITES - 5).containsOnly(Discard.OVERFLOW);
        }
    }

    @Test
    void hintsThatTheStoreRejectsAreDeliveredFromTheHeapUpToALimit() {
        try (var ring = withoutN3(Long.MAX_VALUE)) {
            ring.disk("n1").reject(LocalStore.HINTS.id());
            writeLarge(ring, 1 << 20);
            ring.runFor(MINUTE);

            ring.start("n3");
            ring.runFor(MINUTE);

            assertThat(heldBy(ring, "n3")).isEqualTo(16);
            assertThat(ring.discarded).hasSize(WRITES - 16).containsOnly(Discard.OVERFLOW);
        }
    }

    @Test
    void rejectedHintsAreSavedOnceTheStoreAcceptsThem() {
        try (var ring = withoutN3(Long.MAX_VALUE)) {
            ring.disk("n1").reject(LocalStore.HINTS.id());
            write(ring);
            ring.disk("n1").acceptAll();
            ring.runFor(MINUTE);

            ring.crash("n1");
            ring.start("n1");
            ring.start("n3");
            ring.runFor(MINUTE);

            assertThat(heldBy(ring, "n3")).isEqualTo(WRITES);
        }
    }

    @Test
    void writesAreRejectedWhileTooManyHintsWaitForTheDisk() {
        try (var ring = withoutN3(Long.MAX_VALUE)) {
            ring.disk("n1").stall(LocalStore.HINTS.id());
            writeLarge(ring, 3 << 20);

            assertThat(ring.write("n1", mutation(0), ConsistencyLevel.ONE))
                    .containsExactly(new NotCoordinated(new Rejection.Overloaded("Too many in flight hints on n1")));
            assertThat(ring.read("n1", PartitionQuery.all(SmallRing.TABLE.id(), key(0)), ConsistencyLevel.ONE))
                    .hasOnlyElementsOfType(ReadOutcome.Found.class);
            assertThat(ring.discarded).isEmpty();
        }
    }
}
