package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.intercept.Verb;
import java.nio.file.Path;
import java.util.Collections;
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

    private static RunResult run(String timeline, String expectations, String... settings) {
        var scenario =
                ScenarioReader.read(source(timeline, expectations), Path.of("."), List.of(settings), new Problems());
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5.0 | [STREAM_INIT from n2, PREPARE_SYN from n2, PREPARE_SYNACK from n1, PREPARE_ACK from n2, FILE from n1, FILE, RECEIVED from n2, RECEIVED, COMPLETE from n1], exactly: true | true
            5.0 | [PREPARE from n2, PREPARE from n1], exactly: true | true
            5.0 | [PREPARE_SYNACK, PREPARE]                         | false
            5.0 | [PREPARE_ACK from n1]                             | false
            5.0 | [GOSSIP_DIGEST_SYN, GOSSIP_DIGEST_ACK]            | true
            2.1 | [PREPARE_SYN]                                     | false
            2.1 | [CREDIT from n2, CHUNK from n1, SESSION_COMPLETED] | true
            """)
    void messagesHaveTheNamesByWhichFaultsSelectThem(String profile, String messages, boolean holds) {
        var run = run(
                "{ at: 5s, do: rebuild, node: n2, keyspace: shop }",
                "{ messages: " + messages + ", between: [n1, n2] }",
                "profile=" + profile,
                "ring.datacenters.dc1.nodes=2",
                "keyspaces.shop.replication.replication_factor=2");

        assertThat(run.expectations()).singleElement().matches(result -> result.passed() == holds);
    }

    @Test
    void everyVerbCanBeExpected() {
        var source = source("", "{ messages: " + Verb.names() + ", between: [n1, n2] }");

        var scenario = ScenarioReader.read(source, Path.of("."), List.of(), new Problems());

        assertThat(scenario.expect().getFirst().messageTypes()).isEqualTo(Verb.names());
    }

    @Test
    void theAcknowledgementOfCassandra06IsAlsoAReceived() {
        var run = run(
                "{ at: 1s, " + SEND + " }",
                "{ messages: [STREAM_INITIATE, FILE, STREAM_FINISHED, FILE, RECEIVED], exactly: true, between: [n1, n2] }",
                "profile=0.6");

        assertThat(run.reason()).isEmpty();
    }

    @Test
    void noShortcutHidesAnExpectedMessage() {
        var chunks = Collections.nCopies(1000, "CHUNK");

        var run = run(
                "{ at: 1s, " + SEND + " }",
                "{ messages: " + chunks + ", between: [n1, n2] }",
                "keyspaces.shop.tables.t.data_per_node=2GiB");

        assertThat(run.reason()).isEmpty();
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
