package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ringsim.operation.StreamRanges;
import io.ringsim.process.StreamLedger;
import io.ringsim.sim.RingBuilder;
import io.ringsim.sim.SimulatedRing;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.SessionRecord;
import io.ringsim.spi.SessionRecord.Outcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the records of a session in which n1 sends three files to n2. */
class SessionRecordsTest {
    private static SimulatedRing start(String profile) {
        return builder(profile).start();
    }

    private static RingBuilder builder(String profile) {
        return SimulatedRing.ofNodes(3)
                .profile(profile)
                .replicationFactor(3)
                .set("keyspaces.ks.tables.t", "{ data_per_node: 30MiB, sstables: 3 }")
                .set("model.stream_throughput_outbound", "5MiB/s");
    }

    private static StreamRanges stream() {
        return StreamRanges.of("n1", "n2", "ks");
    }

    private static StreamLedger ledger(SimulatedRing ring) {
        return ((RingHandle) ring).control().parts().ring.streams();
    }

    private static SessionRecord record(SimulatedRing ring, String node) {
        return ledger(ring).records().stream()
                .filter(session -> session.id().node().value().equals(node))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aRepeatedFileCountsTwiceAsSentAndOnceAsVisible() {
        try (var ring = start("ringsim")) {
            ring.inject("corrupt-file", "node: n1, files: 3");
            var operation = ring.operate(stream());
            var result = operation.await().sessions().get(0);

            var sent = record(ring, "n1").sent();
            var received = record(ring, "n2").received();
            assertThat(sent.files())
                    .extracting(SessionRecord.File::attempts, SessionRecord.File::outcome)
                    .containsOnly(tuple(2, Outcome.DURABLE))
                    .hasSize(3);
            assertThat(received.files())
                    .map(SessionRecord.File::sstable)
                    .isEqualTo(sent.files().stream()
                            .map(SessionRecord.File::sstable)
                            .toList());
            assertThat(received.visibleBytes()).isEqualTo(sent.totalBytes()).isPositive();
            assertThat(List.of(sent.bytes(), received.bytes(), result.bytesSent(), operation.bytesSent()))
                    .containsOnly(2 * sent.totalBytes());
        }
    }

    @Test
    void aSessionThatRunsOutOfRetriesKeepsItsBytes() {
        try (var ring = builder("2.1").set("model.max_streaming_retries", "2").start()) {
            ring.inject("corrupt-file", "node: n1, files: 3");
            var result = ring.operate(stream()).awaitFailure().sessions().get(0);

            var received = record(ring, "n2").received();
            assertThat(received.files())
                    .map(SessionRecord.File::outcome)
                    .containsExactly(Outcome.RETRY_REQUESTED, Outcome.RETRY_REQUESTED, Outcome.CORRUPT);
            assertThat(received.visibleBytes()).isZero();
            assertThat(result.filesSent()).isZero();
            assertThat(result.bytesSent()).isGreaterThanOrEqualTo(received.totalBytes());
        }
    }

    @Test
    void aKilledEndKeepsItsFilesAndBytes() {
        try (var ring = start("ringsim")) {
            var operation = ring.operate(stream());
            operation.awaitPercent(50);
            ring.inject("kill", "node: n1");
            operation.awaitFailure();

            var killed = record(ring, "n1");
            assertThat(killed.failure().orElseThrow().cause()).isEqualTo(RangeStreamer.FailureCause.SHUTDOWN);
            assertThat(killed.sent().files())
                    .map(SessionRecord.File::outcome)
                    .containsExactly(Outcome.DURABLE, Outcome.IN_TRANSIT);
            assertThat(operation.bytesSent()).isEqualTo(killed.sent().bytes()).isGreaterThan(killed.totalBytes() / 3);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "RETRY, n2, an answer to its Retry of file 0 of ks.t",
        "RETRY, n1, the acknowledgement of file 0 of ks.t",
        "COMPLETE, n1, the Complete of n2",
        "PREPARE, n2, the handshake of n1"
    })
    void anOpenEndSaysWhatItWaitsForAndUntilWhen(String lostMessage, String node, String waitsFor) {
        // Profile ringsim would notice the loss within seconds.
        try (var ring =
                builder("2.1").set("model.streaming_socket_timeout", "10m").start()) {
            ring.inject("corrupt-file", "node: n1");
            ring.inject("loss", "message: " + lostMessage);
            ring.operate(stream());
            ring.runFor(Duration.ofMinutes(1));

            var session = record(ring, node);
            assertThat(session.waitsFor()).isEqualTo(waitsFor);
            var timeout = ledger(ring).end(session.id()).orElseThrow().nextTimeout();
            assertThat(timeout.orElseThrow().remaining()).isBetween(Duration.ofMinutes(9), Duration.ofMinutes(10));
        }
    }

    @ParameterizedTest
    @CsvSource({"0.6", "2.1"})
    void withoutKeepAlivesASilentSessionFailsAfterTheSocketTimeout(String profile) {
        try (var ring =
                builder(profile).set("model.streaming_socket_timeout", "1h").start()) {
            var operation = ring.operate(stream());
            operation.awaitPercent(80);
            ring.inject("loss", "message: CHUNK");

            assertThat(operation.awaitFailure().reason()).contains("no message received for 1h");
            assertThat(ring.now()).isBetween(Duration.ofMinutes(60), Duration.ofMinutes(61));
        }
    }
}
