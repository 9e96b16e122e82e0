package io.ringsim.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.coordinator.HintSettings;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.node.SmallRing;
import io.ringsim.operation.RepairOptions.Parallelism;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.spi.RangeStreamer;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Members n1 to n3, which all replicate all data. Node n3 was down for half of the writes. */
class RepairTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final NodeId N1 = new NodeId("n1");

    private static SmallRing ring() {
        var ring = new SmallRing(1, 3);
        ring.requests = ring.requests.withHints(HintSettings.defaults().withWindow(Duration.ZERO));
        ring.members(3);
        write(ring, 0, 40);
        ring.crash("n3");
        ring.runFor(MINUTE);
        write(ring, 40, 42);
        ring.start("n3");
        ring.runFor(MINUTE);
        return ring;
    }

    private static void write(SmallRing ring, int from, int to) {
        for (int i = from; i < to; i++) {
            var key = Key.of(Partitioner.MURMUR3, Bytes.utf8("key" + i));
            var row = Row.of(Bytes.utf8("row"), Cell.live(Bytes.utf8("value"), i, Bytes.ofLong(i)));
            ring.write("n1", Mutation.of(SmallRing.TABLE.id(), Partition.of(key, row)), ConsistencyLevel.ONE);
        }
    }

    private static Repair repair(Parallelism parallelism, boolean isPreview) {
        var repair = Repair.of("n1").withParallelism(parallelism);
        return isPreview ? repair.withPreview() : repair;
    }

    @ParameterizedTest
    @EnumSource(Parallelism.class)
    void eachPairOfReplicasSyncsItsMismatchingRanges(Parallelism parallelism) {
        try (var ring = ring()) {
            var outcomes = ring.operate("n1", repair(parallelism, false));
            ring.runFor(MINUTE);

            assertThat(outcomes).singleElement().isInstanceOf(Operation.Completed.class);
            assertThat(ring.streams.asked())
                    .hasSize(2)
                    .allMatch(stream -> stream.operation().equals("Repair"))
                    .flatExtracting(RangeStreamer.Stream::transfers)
                    .extracting(transfer -> transfer.from() + " -> " + transfer.to())
                    .contains("n1 -> n3", "n3 -> n1", "n2 -> n3", "n3 -> n2")
                    .doesNotContain("n1 -> n2");
            assertThat(ring.streams.asked().get(0).transfers())
                    .as("two of 24 leaves, both ways")
                    .hasSizeLessThanOrEqualTo(4);
        }
    }

    @Test
    void aPreviewMovesNothing() {
        try (var ring = ring()) {
            ring.received.clear();
            var outcomes = ring.operate("n1", repair(Parallelism.PARALLEL, true));
            ring.runFor(MINUTE);

            assertThat(outcomes).singleElement().isInstanceOf(Operation.Completed.class);
            assertThat(ring.streams.asked()).isEmpty();
            assertThat(ring.received)
                    .anyMatch(step -> step.matches("n1 Repair preview completed: [1-9] ranges differ"));
        }
    }

    @Test
    void onlyTheRequestedReplicasAndRangesAreRepaired() {
        try (var ring = ring()) {
            var asked = filled(Map.of("hosts", "n1,n3", "start_token", "120", "end_token", "0"));
            var outcomes = ring.operate("n1", asked);
            assertThat(outcomes)
                    .containsExactly(new Operation.Refused(
                            Operation.Cause.INVALID_REQUEST,
                            "Requested range (120, 0] is not fully contained in one of the"
                                    + " node's ranges; this would lead to imprecise repair"));

            outcomes = ring.operate("n1", filled(Map.of("hosts", "n1,n3", "start_token", "200", "end_token", "0")));
            ring.runFor(MINUTE);

            assertThat(outcomes).singleElement().isInstanceOf(Operation.Completed.class);
            assertThat(ring.streams.asked())
                    .flatExtracting(RangeStreamer.Stream::transfers)
                    .isNotEmpty()
                    .allMatch(transfer -> !transfer.from().value().equals("n2")
                            && !transfer.to().value().equals("n2"));
        }
    }

    private static Request filled(Map<String, String> values) {
        return Repair.FORM.request(new RequestForm.Arguments(N1, Partitioner.MURMUR3, new TreeMap<>(values)));
    }

    @Test
    void invalidOptionsAreRejectedWithCassandrasMessages() {
        try (var ring = ring()) {
            assertThat(ring.operate("n1", filled(Map.of("hosts", "n2,n3"))))
                    .containsExactly(new Operation.Refused(
                            Operation.Cause.INVALID_REQUEST, "The current host must be part of the repair"));
            assertThat(ring.operate("n1", filled(Map.of("hosts", "n1,n3", "dc", "dc1"))))
                    .containsExactly(new Operation.Refused(
                            Operation.Cause.INVALID_REQUEST, "Cannot combine -dc and -hosts options."));
            assertThat(ring.operate("n1", filled(Map.of("start_token", "7", "end_token", "7"))))
                    .containsExactly(new Operation.Refused(
                            Operation.Cause.INVALID_REQUEST, "Start and end tokens must be different."));
            assertThat(ring.operate("n1", filled(Map.of("incremental", "true"))))
                    .singleElement()
                    .extracting(Operation.Outcome::reason)
                    .asString()
                    .startsWith("incremental repair is not supported");
        }
    }

    @Test
    void aRepairIsRejectedIfAReplicaIsDownAndFailsIfAReplicaFails() {
        try (var ring = ring()) {
            ring.streams.failing().add(new NodeId("n3"));
            var failed = ring.operate("n1", repair(Parallelism.PARALLEL, false));
            ring.runFor(MINUTE);
            assertThat(failed).singleElement().isInstanceOf(Operation.Failed.class);

            ring.crash("n3");
            ring.runFor(MINUTE);
            assertThat(ring.operate("n1", repair(Parallelism.PARALLEL, false)))
                    .containsExactly(new Operation.Refused(Operation.Failure.of(
                            Operation.Cause.NODE_DOWN,
                            "Endpoint not alive: n3. Start it, or first replace or remove it",
                            new NodeId("n3"),
                            new NodeId("n1"))));
        }
    }
}
