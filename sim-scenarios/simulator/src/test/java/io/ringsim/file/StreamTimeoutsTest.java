package io.ringsim.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.RingRunner;
import io.ringsim.verdict.FailedOperation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A session fails when its reason says, and the reason names a key of scenario files. */
class StreamTimeoutsTest {
    private static final String RING = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 2, num_tokens: 1 } } }
            keyspaces:
              ks:
                replication: { class: SimpleStrategy, replication_factor: 2 }
                tables: { t: { data_per_node: 10MiB, sstables: 1 } }
            timeline:
              - { at: 1s, do: stream-ranges, node: n1, target: n2, keyspace: ks }
              - { at: 0s, %s }
            """;

    private static RunResult.OperationRun run(String fault, String... settings) {
        var source = Source.of("s.yaml", RING.formatted(fault));
        var scenario = ScenarioReader.read(source, Path.of("."), List.of(settings), new Problems());
        return new RingRunner()
                .run(scenario, 42, RunListener.SILENT)
                .operations()
                .getFirst();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10m | 10 | no content transferred for 10m (streaming_socket_timeout)
            17m | 17 | no content transferred for 17m (streaming_socket_timeout)
            1m  | 10 | for 10m (streaming_socket_timeout is 1m, but a live peer gets at least 10m)
            """)
    void aStuckReceiverFailsTheSessionOnTime(String timeout, int minutes, String reason) {
        var operation = run("fault: stuck-disk, node: n2, for: 1h", "model.streaming_socket_timeout=" + timeout);

        assertFailsAfter(operation, minutes, reason);
    }

    @Test
    void withoutNumberedMessagesALostAcknowledgementFailsTheSessionOnTime() {
        var operation =
                run("fault: loss, message: RECEIVED, next: 1", "profile=2.1", "model.streaming_socket_timeout=7m");

        assertFailsAfter(operation, 7, "no message received for 7m (streaming_socket_timeout)");
    }

    @ParameterizedTest
    @CsvSource({"ringsim", "3.11", "4.1"})
    void aSilentPeerFailsTheSessionOnTime(String profile) {
        var operation = run(
                String.join(
                        " }\n  - { at: 0s, fault: loss, message: ",
                        "fault: loss, message: RECEIVED",
                        "COMPLETE",
                        "KEEP_ALIVE"),
                "profile=" + profile,
                "model.streaming_socket_timeout=7m");

        assertFailsAfter(operation, 7, "no message received for 7m (streaming_socket_timeout)");
    }

    private static void assertFailsAfter(RunResult.OperationRun operation, int minutes, String reason) {
        var session = operation.sessions().getFirst();
        var timeout = Duration.ofMinutes(minutes);
        assertThat(operation.reason()).contains(reason);
        assertThat(session.ended().minus(session.started())).isBetween(timeout, timeout.plusSeconds(2));
    }

    @Test
    void oneLostMessageIsNotDescribedAsAMissingConnection() {
        var failure = run("fault: loss, message: FILE, next: 1", "model.stream_resume_timeout=0s")
                .failure()
                .orElseThrow();

        assertThat(FailedOperation.describe(failure)).isEqualTo("communication failed between n2 and n1");
        assertThat(failure.reason()).contains("a message from n1 was lost");
    }
}
