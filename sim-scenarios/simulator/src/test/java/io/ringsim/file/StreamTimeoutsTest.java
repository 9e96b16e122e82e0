package io.ringsim.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.input.Units;
import io.ringsim.run.RingRunner;
import io.ringsim.verdict.FailedOperation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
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
        return runScenario(fault, settings).operations().getFirst();
    }

    private static RunResult runScenario(String fault, String... settings) {
        var source = Source.of("s.yaml", RING.formatted(fault));
        var scenario = ScenarioReader.read(source, Path.of("."), List.of(settings), new Problems());
        return new RingRunner().run(scenario, 42, RunListener.SILENT);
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

    @ParameterizedTest
    @CsvSource({"0.6, 1h", "2.1, 1d", "3.11, 10m", "4.0, 10m", "5.0, 10m"})
    void eachProfileHasItsSocketTimeout(String profile, String timeout) {
        assertThat(Profile.of(profile).orElseThrow().streaming().socketTimeout())
                .isEqualTo(Units.time(timeout));
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"2.1, false", "3.11, false", "4.0, false", "4.1, true"})
    void aStallOfTwelveHoursFailsASessionOnlySince41(String profile, boolean fails) {
        var operation = run("fault: stuck-disk, node: n2, for: 13h", "profile=" + profile);

        assertThat(operation.failure().isPresent()).isEqualTo(fails);
        assertThat(operation.sessions().getFirst().ended()).isGreaterThan(Duration.ofHours(fails ? 12 : 13));
    }

    @Test
    void aSessionThatNoTimeoutEndsIsReportedAsAHang() {
        var run = runScenario("fault: loss, message: CHUNK", "profile=4.0");

        assertThat(run.summary()).contains("hangs").doesNotContain("would time out");
    }

    @ParameterizedTest
    @CsvSource({"4.1, 0s, false", "5.0, 0s, false", "5.0, 5m, true"})
    void aPeriodOfZeroTurnsOffKeepAlivesAndTheSocketTimeout(String profile, String period, boolean sendsKeepAlives) {
        var run = runScenario(
                "fault: stuck-disk, node: n2, for: 30m",
                "profile=" + profile,
                "model.streaming_keep_alive_period=" + period,
                "expect=[{ messages: [KEEP_ALIVE], between: [n1, n2] }]");

        assertThat(run.operations().getFirst().failure()).isEmpty();
        assertThat(run.expectations()).singleElement().matches(result -> result.passed() == sendsKeepAlives);
    }

    @ParameterizedTest
    @CsvSource({"ringsim", "3.11", "4.0"})
    void theOtherProfilesCannotTurnOffKeepAlives(String profile) {
        assertThatThrownBy(() -> run("fault: heal", "profile=" + profile, "model.streaming_keep_alive_period=0s"))
                .hasMessageContaining("cannot turn keep-alive messages off");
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
