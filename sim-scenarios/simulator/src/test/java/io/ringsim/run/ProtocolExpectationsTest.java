package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A scenario can bound its sessions and files, and expect the cause of a step's failure and the order of messages. */
class ProtocolExpectationsTest {
    private static final String RING = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
            keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { data_per_node: 2MiB, sstables: 2 } } } }
            """;

    private static final String SEND = "do: stream-ranges, node: n1, target: n2, keyspace: shop";
    private static final String ONE_RETRY = "{ at: 1s, fault: corrupt-file, node: n1 }, { at: 1s, " + SEND + " }";

    /** Both steps fail, the first because its content is corrupt, and the second because its peer is down. */
    private static final String TWO_FAILURES = "{ at: 1s, fault: corrupt-message, rate: 100%, for: 20s }, "
            + "{ at: 1s, name: first, " + SEND
            + " }, { at: 30s, fault: bandwidth, node: n1, rate: 1MiB/s, for: 5s }, { at: 30s, name: second, " + SEND
            + " }, "
            + "{ at: 30s10ms, fault: kill, node: n2, restart_after: 5m }";

    private static Source source(String timeline, String expectations) {
        return Source.of("s.yaml", RING + "timeline: [" + timeline + "]\nexpect: [" + expectations + "]\n");
    }

    private static RunResult run(String timeline, String expectations) {
        var scenario = ScenarioReader.read(source(timeline, expectations), Path.of("."), List.of(), new Problems());
        return new RingRunner().run(scenario, 1, RunListener.SILENT);
    }

    @Test
    void theMetricsCountWhatTheListOfSessionsHas() {
        var run = run(ONE_RETRY, "{ metric: sessions, min: 1, max: 1 }, { metric: failed_sessions, max: 0 }");

        var session = run.operations().get(0).sessions().get(0);
        assertThat(run.reason()).isEmpty();
        assertThat(run.metrics())
                .containsEntry("files", (double) session.filesSent())
                .containsEntry("entire_files", (double) session.filesSent());
        assertThat(run(ONE_RETRY, "{ metric: files, max: 1 }").reason()).contains("files");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[PREPARE, FILE from n1, RETRY from n2, FILE, COMPLETE] | true",
                "[RETRY, PREPARE]                                       | false",
                "[RETRY from n1]                                        | false",
                "[RETRY, RECEIVED, RECEIVED], exactly: true             | true",
                "[RETRY, RECEIVED], exactly: true                       | false"
            })
    void messagesMustComeInTheirOrder(String messages, boolean holds) {
        var run = run(ONE_RETRY, "{ messages: " + messages + ", between: [n1, n2] }");

        assertThat(run.expectations()).singleElement().matches(result -> result.passed() == holds);
    }

    @Test
    void eachNamedStepHasItsOwnOutcomeAndCause() {
        var first = "{ operation: first, outcome: failed, cause: corrupt_transfer, at_fault: n2 }";
        var second = "{ operation: second, outcome: failed, cause: %s }";

        assertThat(run(TWO_FAILURES, first + ", " + second.formatted("node_down"))
                        .reason())
                .isEmpty();
        assertThat(run(TWO_FAILURES, first + ", " + second.formatted("corrupt_transfer"))
                        .reason())
                .contains("with node_down");
        assertThat(run(TWO_FAILURES, first).summary()).contains("ended the process of n2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "operation: frist, outcome: failed                   | use first",
                "operation: first n2, outcome: failed                | use first n1",
                "operation: first, outcome: completed, cause: other  | has no cause",
                "messages: [FILE to n1], between: [n1, n2]           | use FILE, or FILE from n1",
                "messages: [], between: [n1, n2]                     | the list is empty",
                "messages: [FILE], between: [n1]                     | two nodes"
            })
    void anExpectationThatCannotHoldIsRejected(String keys, String error) {
        assertThatThrownBy(() -> run(TWO_FAILURES, "{ " + keys + " }")).hasMessageContaining(error);
    }
}
