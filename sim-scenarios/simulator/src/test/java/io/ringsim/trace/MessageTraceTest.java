package io.ringsim.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.data.Bytes;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.intercept.Verb;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.run.RingRunner;
import io.ringsim.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageTraceTest {
    private static final String TEXT = """
        ringsim: 1
        profile: "%s"
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { orders: { rows: 10, row: 20B } } }
          spare: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: {} }
        model: { ring_delay: 5s }
        workload:
          rate: 10/s
          mix: { writes: 50%%, deletes: 10%%, batches: 20%%, scans: 30%%, adds: 50%%, queues: 20%% }
          keys: { count: 3, spread: %s }
          for: 8s
        timeline:
          - { at: 1s, do: bootstrap, node: n4 }
          - { at: 30s, do: repair, node: n1 }
          - { at: 35s, do: alter, node: n1, keyspace: spare, replication_factor: 1 }
        """;

    /** Matches the default text of a record or an object, and a class name. */
    private static final String RAW = ".*([A-Z]\\w+\\[|@\\p{XDigit}{7,8}\\b|io\\.ringsim).*";

    private static final Scenario SCENARIO = read("ringsim");
    private static final RunResult RUN = new RingRunner().run(SCENARIO, 1, RunListener.SILENT);

    @Test
    void everyMessageIsPrintedWithItsVerbAndContent() {
        var lines = lines(SCENARIO);

        assertThat(lines).noneMatch(line -> line.matches(RAW));
        assertThat(lines).allMatch(line -> Verb.names().contains(line.split(" ", -1)[0]));
        assertThat(List.of(
                        "MUTATION shop.orders key 0x\\w+: rows a, b, c \\{value=\\d+ @-?\\d+\\.\\d{6}s}; row 'write.*",
                        "MUTATION_RSP shop.orders key 0x\\w+: applied",
                        "READ_RSP shop.orders key 0x\\w+: rows a, b, c \\{value=\\d+ @.*",
                        "RANGE_SLICE shop.orders range \\(-?\\d+, -?\\d+]: rows \\[a, c], limit \\d+",
                        "PAXOS_PROPOSE shop.orders key \\w+: ballot [\\d.]+s/n\\d with row .*",
                        "PAXOS_PREPARE_RSP shop.orders key \\w+: promised ballot .* \\| last committed ballot .*",
                        "FILE n4-\\S+ of n4: shop.orders file 0, SSTable \\w+, .*B in \\d ranges? \\(.*",
                        "VALIDATION_REQ shop \\d ranges? \\(.*",
                        "METADATA_COMMIT entry epoch 4\\S* \\(schema .*, voters \\[n1, n2, n3, n4].*",
                        "CLUSTER_DELTA states n4 BOOT \\(generation \\d+, version \\d+, 1 token.*"))
                .allSatisfy(pattern -> assertThat(lines).as(pattern).anyMatch(line -> line.matches(pattern)));
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"0.6", "4.1"})
    void noMessageOfACassandraProfileIsPrintedAsAJavaObject(String profile) {
        assertThat(lines(read(profile))).isNotEmpty().noneMatch(line -> line.matches(RAW));
    }

    @Tag("full")
    @Test
    void gossipNamesNodesAndStates() {
        assertThat(lines(read("2.1"), "GOSSIP_DIGEST_ACK", "Ack2"))
                .allMatch(line -> line.startsWith("GOSSIP_DIGEST_ACK"))
                .anyMatch(line ->
                        line.matches(".* states .*n4 \\(generation \\d+, heartbeat \\d+\\).* STATUS:\\d+:BOOT,.*"));
    }

    @Tag("full")
    @Test
    void aKeyAsPrintedSelectsItsRequestsAndTheirResponses() {
        var key = lines(SCENARIO, "MUTATION").stream()
                .filter(line -> line.contains("key 0x"))
                .findFirst()
                .orElseThrow()
                .replaceAll(".* key (0x\\w+):.*", "$1");

        var lines = lines(SCENARIO, key, "MUTATION", "MUTATION_RSP", "READ_RSP");

        assertThat(lines)
                .allMatch(line -> line.contains(key))
                .anyMatch(line -> line.startsWith("MUTATION_RSP"))
                .anyMatch(line -> line.startsWith("READ_RSP"));
    }

    @Tag("full")
    @Test
    void everyKeyInAMessageIsAKeyOfTheRun() {
        new RingRunner().run(SCENARIO, 1, new RunListener() {
            @Override
            public void onRing(RingInspector ring) {
                var keys = ring.keys();
                ring.network().observe(new NetworkObserver() {
                    @Override
                    public void onSent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
                        if (Verb.MUTATION.matches(message) || Verb.PAXOS_PREPARE.matches(message)) {
                            assertThat(keys).anyMatch(key -> Components.concerns(message, key));
                        }
                    }
                });
            }
        });
    }

    @Test
    void anUnknownSubjectIsAnErrorWithASuggestion() {
        assertThatThrownBy(() -> lines(SCENARIO, "PAXOS_PROPOS"))
                .isInstanceOf(BadInputException.class)
                .hasMessageEndingWith("did you mean PAXOS_PROPOSE?");
        assertThatThrownBy(() -> lines(SCENARIO, "n9")).hasMessageContaining("use a node (n1, n2, n3, n4)");
        assertThatThrownBy(() -> lines(SCENARIO, "0xffffff")).hasMessageContaining("a key (such as 0x");
    }

    @Test
    void anAbbreviationStatesWhatItLeavesOut() {
        record Future(List<Integer> items, Bytes payload, boolean isUrgent) {}
        var message = new Future(IntStream.range(0, 10).boxed().toList(), Bytes.hex("ff".repeat(20)), true);
        var brief = new Abbreviations(false);
        var full = new Abbreviations(true);

        assertThat(new WireMessageText(Instant.EPOCH, brief, Optional.empty()).formatMessage(message, Optional.empty()))
                .matches("items 0, 1, 2, and 7 more; payload 0xf{16}\\.{3} \\(20 B, CRC \\w+\\); urgent");
        assertThat(new WireMessageText(Instant.EPOCH, full, Optional.empty()).formatMessage(message, Optional.empty()))
                .matches("items 0, .*, 9; payload 0xf{40}; urgent");
        assertThat(brief.wasUsed()).isTrue();
        assertThat(full.wasUsed()).isFalse();
    }

    @Tag("full")
    @Test
    void aTraceIsIncompleteWhileAMessageThatItShowsHasNotArrived() {
        var query =
                new MessageTrace.Query(List.of("MUTATION"), Duration.ofSeconds(3), 100_000, true, false, false, false);
        var lossy = ScenarioReader.read(
                Source.of(
                        "lossy.yaml",
                        TEXT.formatted("ringsim", "uniform")
                                + "  - { at: 2s, fault: loss, message: MUTATION, next: 1 }"),
                Path.of("."),
                List.of(),
                new Problems());
        var whole = new MessageTrace(SCENARIO, RUN, query);
        var lacking = new MessageTrace(lossy, RUN, query);
        new RingRunner().run(SCENARIO, 1, whole);
        new RingRunner().run(lossy, 1, lacking);

        assertThat(whole.isComplete(Duration.ofSeconds(4))).isTrue();
        assertThat(lacking.isComplete(Duration.ofSeconds(4))).isFalse();
    }

    private static List<String> lines(Scenario scenario, String... subjects) {
        var query = new MessageTrace.Query(List.of(subjects), Duration.ofDays(1), 100_000, true, false, false, false);
        var trace = new MessageTrace(scenario, RUN, query);
        new RingRunner().run(scenario, 1, trace);
        return trace.rows().stream()
                .map(TracedMessage.class::cast)
                .map(message -> message.verb() + " " + message.text())
                .toList();
    }

    private static Scenario read(String profile) {
        var spread = profile.equals("0.6") ? "uniform" : "on-tokens"; // RandomPartitioner has no key for a token
        return ScenarioReader.read(
                Source.of("traced.yaml", TEXT.formatted(profile, spread)), Path.of("."), List.of(), new Problems());
    }
}
