package io.ringsim.check.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.check.exemption.Exemption;
import io.ringsim.check.exemption.ReplicaOverlap;
import io.ringsim.check.exemption.Rule;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.TableId;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.Attempt;
import io.ringsim.workload.Attempt.Acknowledged;
import io.ringsim.workload.Attempt.Found;
import io.ringsim.workload.Attempt.Indeterminate;
import io.ringsim.workload.Attempt.Open;
import io.ringsim.workload.Attempt.Refused;
import io.ringsim.workload.Attempt.Result;
import io.ringsim.workload.Edn;
import io.ringsim.workload.History;
import io.ringsim.workload.KnownReplicas;
import io.ringsim.workload.Version;
import io.ringsim.workload.Workload;
import io.ringsim.workload.WorkloadRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Two clients write and read one key with three replicas. Each request takes one second. */
class ConsistencyCheckerTest {
    private static final List<NodeId> TWO = List.of(new NodeId("n1"), new NodeId("n2"));
    private static final List<NodeId> REPLICAS = List.of(new NodeId("n1"), new NodeId("n2"), new NodeId("n3"));
    private static final Acknowledged DONE = new Acknowledged(TWO);
    private static final Indeterminate UNSURE = new Indeterminate("timed out");

    private final ConsistencyChecker checker =
            new ConsistencyChecker(List.of("k7"), ConsistencyCheckerTest::overlap, new FakeLosses());
    private final List<Attempt> attempts = new ArrayList<>();

    /** The numbers of the writes that a rule allows reads to miss. */
    private final List<Long> excused = new ArrayList<>();

    private boolean isOnAnyReplica = true;
    private long second;

    private static ReplicaOverlap overlap() {
        var options = new TreeMap<String, String>();
        options.put("replication_factor", "3");
        var member = new TokenRing.Member(
                new NodeId("n1"), new Location("dc1", "r1"), List.<Token>of(new Token.LongToken(1)));
        return new ReplicaOverlap(
                List.of(ReplicationStrategy.of("SimpleStrategy", options)),
                TokenRing.of(Partitioner.MURMUR3, List.of(member)));
    }

    private Attempt begin(int client, WorkloadRequest request) {
        return begin(client, request, new KnownReplicas(0, REPLICAS, List.of()));
    }

    private Attempt begin(int client, WorkloadRequest request, KnownReplicas known) {
        var now = Duration.ofSeconds(second++);
        var attempt = new Attempt(client, request, new NodeId("n3"), "dc1", known, now, now, Open.INSTANCE);
        checker.onStart(attempt);
        return attempt;
    }

    private Optional<Anomaly> end(Attempt attempt, Result result) {
        var ended = new Attempt(
                attempt.client(),
                attempt.request(),
                attempt.coordinator(),
                attempt.datacenter(),
                attempt.known(),
                attempt.began(),
                Duration.ofSeconds(second),
                result);
        attempts.add(ended);
        return checker.onEnd(ended, false).map(ConsistencyChecker.Finding::anomaly);
    }

    private static WorkloadRequest.Write value(long number, long timestamp, ConsistencyLevel level) {
        return new WorkloadRequest.Write(number, 0, level, new Version(timestamp, false, number));
    }

    private static WorkloadRequest.Write deletion(long number, long timestamp) {
        return new WorkloadRequest.Write(number, 0, ConsistencyLevel.QUORUM, new Version(timestamp, true, number));
    }

    private void write(long number, Result result) {
        end(begin(1, value(number, number, ConsistencyLevel.QUORUM)), result);
    }

    private Optional<Anomaly> read(ConsistencyLevel level, long found) {
        return end(begin(2, new WorkloadRequest.Read(1_000 + second, 0, level)), new Found(found, TWO));
    }

    private Optional<ViolationKind> quorumFinds(long found) {
        return read(ConsistencyLevel.QUORUM, found)
                .map(anomaly -> anomaly.violation().kind());
    }

    @Test
    void reportsTheLostWriteAndTheRespondingReplicas() {
        write(1, DONE);
        write(2, DONE);

        assertThat(read(ConsistencyLevel.QUORUM, 1)
                        .map(anomaly -> anomaly.violation().message()))
                .contains("client 2 read k7 at QUORUM through n3 at 2s and found value 1, which client 1 wrote at"
                        + " 0s; n1 and n2 responded. But client 1 had written value 2 at QUORUM through n3 at"
                        + " 1s, acknowledged by n1 and n2 at 2s");
        assertThat(quorumFinds(1)).as("told once").isEmpty();
    }

    /** As in Cassandra, quorums need not overlap until gossip has spread the change. */
    @Test
    void aCoordinatorWithAStaleViewMayMissWritesToNewReplicas() {
        var changed = new KnownReplicas(1, List.of(new NodeId("n2"), new NodeId("n3"), new NodeId("n6")), List.of());
        end(begin(1, value(1, 1, ConsistencyLevel.QUORUM), changed), DONE);

        var late = begin(2, new WorkloadRequest.Read(2, 0, ConsistencyLevel.QUORUM));
        assertThat(end(late, new Found(Found.NOTHING, TWO))
                        .flatMap(Anomaly::exemption)
                        .map(Exemption::evidence))
                .contains("n3 had not yet learned that the replicas changed");

        end(begin(1, value(3, 3, ConsistencyLevel.QUORUM), changed), DONE);
        var currentRead = begin(2, new WorkloadRequest.Read(4, 0, ConsistencyLevel.QUORUM), changed);
        assertThat(end(currentRead, new Found(Found.NOTHING, TWO))
                        .map(anomaly -> anomaly.exemption().isPresent()))
                .contains(false);
    }

    @Test
    void aWriteThatWasNotAcknowledgedMayBeThereOrNot() {
        write(1, DONE);
        write(2, UNSURE);

        assertThat(quorumFinds(1)).isEmpty();
        assertThat(quorumFinds(2)).isEmpty();
        assertThat(quorumFinds(1)).as("after a read has found it").contains(ViolationKind.STALE_READ);
    }

    @Test
    void aReadMayMissAConcurrentWrite() {
        write(1, DONE);
        var read = begin(2, new WorkloadRequest.Read(99, 0, ConsistencyLevel.QUORUM));
        write(2, DONE);

        assertThat(end(read, new Found(1, TWO))).isEmpty();
    }

    @Test
    void deletedDataStaysDeleted() {
        write(1, DONE);
        end(begin(1, deletion(2, 2)), DONE);

        assertThat(quorumFinds(Found.NOTHING)).isEmpty();
        assertThat(quorumFinds(1)).contains(ViolationKind.DELETED_VALUE_RETURNED);
    }

    @Test
    void nothingIsFoundOnlyAfterADeletion() {
        write(1, DONE);
        var deletion = begin(1, deletion(2, 2));
        assertThat(quorumFinds(Found.NOTHING)).isEmpty();
        end(deletion, UNSURE);
        write(3, DONE);

        assertThat(quorumFinds(Found.NOTHING)).contains(ViolationKind.STALE_READ);
    }

    @Test
    void noReadReturnsAnUnwrittenOrUnsentValue() {
        write(1, new Refused("too few are alive"));

        assertThat(quorumFinds(1)).contains(ViolationKind.REJECTED_WRITE_READ);
        assertThat(quorumFinds(5)).contains(ViolationKind.UNWRITTEN_VALUE_READ);
        assertThat(quorumFinds(Found.UNKNOWN)).contains(ViolationKind.UNWRITTEN_VALUE_READ);
    }

    @Test
    void aWriteThatWasRefusedOnceAndThenRepeatedMayBeRead() {
        write(1, new Refused("too few are alive"));
        write(1, UNSURE);

        assertThat(quorumFinds(1)).isEmpty();
    }

    @Test
    void timestampTiesFavourTheDeletionThenTheGreaterValue() {
        end(begin(1, value(1, 5, ConsistencyLevel.QUORUM)), DONE);
        end(begin(1, value(2, 5, ConsistencyLevel.QUORUM)), DONE);
        assertThat(quorumFinds(2)).isEmpty();
        end(begin(1, deletion(3, 5)), DONE);
        end(begin(1, value(4, 5, ConsistencyLevel.QUORUM)), DONE);

        assertThat(quorumFinds(Found.NOTHING)).isEmpty();
        assertThat(quorumFinds(4)).contains(ViolationKind.DELETED_VALUE_RETURNED);
    }

    @Test
    void nonOverlappingLevelsGuaranteeNothing() {
        end(begin(1, value(1, 1, ConsistencyLevel.ONE)), DONE);

        assertThat(quorumFinds(Found.NOTHING)).isEmpty();
        assertThat(read(ConsistencyLevel.ALL, Found.NOTHING))
                .map(anomaly -> anomaly.violation().kind())
                .contains(ViolationKind.STALE_READ);
    }

    @Test
    void aPermittedLossIsToleratedUntilTheKeyIsWrittenAgain() {
        write(1, DONE);
        excused.add(1L);
        assertThat(read(ConsistencyLevel.QUORUM, Found.NOTHING).flatMap(Anomaly::exemption))
                .isPresent();

        write(2, DONE);
        assertThat(read(ConsistencyLevel.QUORUM, 1))
                .get()
                .matches(anomaly -> anomaly.exemption().isEmpty());
    }

    @Test
    void aMissedWriteIsLostOnlyOnceNoReplicaHasIt() {
        write(1, DONE);
        var stale = read(ConsistencyLevel.QUORUM, Found.NOTHING).orElseThrow();
        assertThat(stale.violation().kind()).isEqualTo(ViolationKind.STALE_READ);
        assertThat(stale.isLoss()).isFalse();

        isOnAnyReplica = false;
        var lost = read(ConsistencyLevel.QUORUM, Found.NOTHING).orElseThrow();
        assertThat(lost.violation().kind()).isEqualTo(ViolationKind.LOST_WRITE);
        assertThat(lost.isLoss()).isTrue();
        assertThat(quorumFinds(Found.NOTHING)).as("counted once").isEmpty();
    }

    @Test
    void isExportedAsJepsenReadsIt() {
        write(1, UNSURE);
        write(1, DONE);
        write(2, UNSURE);
        quorumFinds(1);

        assertThat(Edn.formatLines(List.of(history())).collect(Collectors.joining("\n", "", "\n")))
                .isEqualTo("""
            {:index 0, :time 0, :type :invoke, :process 0, :f :write, :value [0 1]}
            {:index 1, :time 2000000000, :type :ok, :process 0, :f :write, :value [0 1], :level :quorum, :node "n3", :replicas ["n1" "n2"]}
            {:index 2, :time 2000000000, :type :invoke, :process 0, :f :write, :value [0 2]}
            {:index 3, :time 3000000000, :type :info, :process 0, :f :write, :value [0 2], :level :quorum, :node "n3", :error "timed out"}
            {:index 4, :time 3000000000, :type :invoke, :process 1, :f :read, :value [0 nil]}
            {:index 5, :time 4000000000, :type :ok, :process 1, :f :read, :value [0 1], :level :quorum, :node "n3", :replicas ["n1" "n2"]}
            """);
    }

    @Test
    void aReadRepairsContactedReplicasBeforeItReturns() {
        write(1, UNSURE);
        write(2, UNSURE);
        var second = TWO.get(1);
        var read = begin(2, new WorkloadRequest.Read(9, 0, ConsistencyLevel.QUORUM))
                .withResult(Duration.ofSeconds(9), new Found(2, TWO));

        assertThat(checker.checkReadRepair(read, replica -> OptionalLong.of(2))).isEmpty();
        assertThat(checker.checkReadRepair(read, replica -> OptionalLong.empty()))
                .isEmpty();
        assertThat(checker.checkReadRepair(read, replica -> OptionalLong.of(replica.equals(second) ? 1 : 2)))
                .hasValueSatisfying(
                        anomaly -> assertThat(anomaly.message()).contains(second + " does not have that value"));
    }

    private History history() {
        return new History(Workload.on(new TableId("shop", "orders")), List.of(), List.of("k7"), attempts, List.of());
    }

    private final class FakeLosses implements Register.Losses {
        @Override
        public boolean mayHaveLostCopy(Register.Guaranteed known) {
            return excused.contains(known.version().number());
        }

        @Override
        public Optional<Exemption> excuseMiss(Register.Guaranteed known, Attempt read) {
            return mayHaveLostCopy(known) ? Optional.of(Rule.LOST_DISK.because("n1 lost its disk")) : Optional.empty();
        }

        @Override
        public boolean isOnAnyReplica(Register.Guaranteed known) {
            return isOnAnyReplica;
        }
    }
}
