package io.ringsim.check.exemption;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.coordinator.PartitionId;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.history.Loss;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.verdict.RequestRef;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A write at QUORUM begins at 10 s, and n1 and n2 acknowledge it at 11 s. */
class GapsTest {
    private static final Key KEY = Key.of(Partitioner.MURMUR3, Bytes.utf8("k"));
    private static final Partition WITHOUT = Partition.empty(KEY);
    private static final Partition WITH = counter(1);

    private static final AcknowledgedWrite WRITE = new AcknowledgedWrite(
            new PartitionId(new TableId("shop", "orders"), KEY),
            ConsistencyLevel.QUORUM,
            Optional.empty(),
            Duration.ofSeconds(10),
            Duration.ofSeconds(11),
            List.of(new NodeId("n1"), new NodeId("n2")),
            List.of(),
            WITH::equals);

    private static Partition counter(long value) {
        return Partition.of(KEY, Row.of(Bytes.utf8("c"), Cell.live(Bytes.utf8("v"), 1, Bytes.ofLong(value))));
    }

    private static long valueOf(Partition copy) {
        return copy.rows().get(0).cells().get(0).value().longAt(0);
    }

    /** A power loss under a sync period of 2 s. */
    private static Gaps.Gap powerLoss(
            String node, int millis, Partition before, Partition after, boolean sparesQuorums) {
        var at = Duration.ofMillis(millis);
        var copy = new Loss.Copy(Optional.of(before), Optional.of(after), sparesQuorums);
        return new Gaps.Gap(
                Rule.UNSYNCED_WRITE.because(node),
                new NodeId(node),
                at,
                new Gaps.AffectedPeriod(at.minusSeconds(3), at),
                new NodeId(node)::equals,
                Optional.of(copy),
                new Gaps.Spared(sparesQuorums, true));
    }

    private static List<Gaps.Gap> affecting(Gaps.Gap... gaps) {
        return new Gaps(List.of(gaps)).findAffecting(WRITE, true);
    }

    @Test
    void aPowerLossCountsOnlyOnAReplicaThatAcknowledgedTheWrite() {
        assertThat(affecting(powerLoss("n1", 12_000, WITH, WITHOUT, false))).hasSize(1);
        assertThat(affecting(powerLoss("n3", 12_000, WITH, WITHOUT, false))).isEmpty();
    }

    @Test
    void aPowerLossCountsOnlyIfItDestroyedTheWrite() {
        assertThat(affecting(powerLoss("n1", 12_000, WITH, WITH, false))).isEmpty();
        assertThat(affecting(powerLoss("n1", 12_000, WITHOUT, WITHOUT, false))).isEmpty();
    }

    @Test
    void aWriteThatHadToBeFsyncedIsNotExcusedByItsDestruction() {
        assertThat(affecting(powerLoss("n1", 14_000, WITH, WITHOUT, false))).hasSize(1);
        assertThat(affecting(powerLoss("n1", 14_001, WITH, WITHOUT, false))).isEmpty();
    }

    @Test
    void aReplicaCanLoseAWriteWhileItsAcknowledgementIsOnTheWayToTheClient() {
        assertThat(affecting(powerLoss("n1", 10_500, WITH, WITHOUT, false))).hasSize(1);
        assertThat(affecting(powerLoss("n1", 9_999, WITH, WITHOUT, false))).isEmpty();
    }

    @Test
    void aLossThatSparesTheQuorumsCountsOnlyWithASecondLoss() {
        var spared = powerLoss("n1", 12_000, WITH, WITHOUT, true);

        assertThat(affecting(spared)).isEmpty();
        assertThat(affecting(spared, powerLoss("n3", 13_000, WITH, WITHOUT, false)))
                .hasSize(1);
    }

    @Test
    void aCounterMayLackOnlyTheDestroyedIncrementsThatWereNotFsynced() {
        var gaps = new Gaps(List.of(powerLoss("n1", 12_000, counter(9), counter(6), false)));
        var fourRecent = incrementsAt(10, 10, 11, 11);
        var twoRecent = incrementsAt(1, 10, 11, 13);

        assertThat(gaps.findLosingIncrements(3, fourRecent, GapsTest::valueOf)).isPresent();
        assertThat(gaps.findLosingIncrements(4, fourRecent, GapsTest::valueOf)).isEmpty();
        assertThat(gaps.findLosingIncrements(2, twoRecent, GapsTest::valueOf)).isPresent();
        assertThat(gaps.findLosingIncrements(3, twoRecent, GapsTest::valueOf)).isEmpty();
    }

    private static List<ReadRules.Increment> incrementsAt(int... seconds) {
        return IntStream.of(seconds)
                .mapToObj(Duration::ofSeconds)
                .map(at -> new ReadRules.Increment(new RequestRef(new NodeId("n1"), at), at))
                .toList();
    }

    @Test
    void streamingFromAQuorumSparesOnlyAWriteThatIsStillOnAQuorum() {
        var at = Duration.ofSeconds(20);
        var n2 = new NodeId("n2");
        var removal = new Gaps.Gap(
                Rule.DEAD_REPLICA.because("n2"),
                n2,
                at,
                Gaps.AffectedPeriod.endingAt(at),
                n2::equals,
                Optional.empty(),
                new Gaps.Spared(true, true));

        assertThat(affecting(removal)).isEmpty();
        assertThat(affecting(powerLoss("n1", 12_000, WITH, WITHOUT, false), removal))
                .hasSize(2);
    }

    @Test
    void onlyWholeCopiesCountAsLostAndEachOnlyOnce() {
        var at = Duration.ofSeconds(20);
        var n2 = new NodeId("n2");
        var lostDisk = new Gaps.Gap(
                Rule.LOST_DISK.because("n2"),
                n2,
                at,
                Gaps.AffectedPeriod.endingAt(at),
                n2::equals,
                Optional.empty(),
                new Gaps.Spared(true, true));

        assertThat(new Gaps(List.of(powerLoss("n1", 12_000, WITH, WITHOUT, false), lostDisk, lostDisk))
                        .countLostCopies())
                .isEqualTo(1);
    }
}
