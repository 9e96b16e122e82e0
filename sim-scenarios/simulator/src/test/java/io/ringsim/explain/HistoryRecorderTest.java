package io.ringsim.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.ring.Partitioner;
import io.ringsim.run.RingRunner;
import io.ringsim.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class HistoryRecorderTest {
    private static final String RING = """
            ringsim: 1
            profile: "4.1"
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1, tokens: even } } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 3, row: 20B } } }
            """;

    /** A run whose replays must have the same trace. */
    private record Run(Scenario scenario, RunResult result) {
        static Run of(String yaml) {
            var scenario = ScenarioReader.read(Source.of("test.yaml", yaml), Path.of("."), List.of(), new Problems());
            return new Run(scenario, new RingRunner().run(scenario, 1, RunListener.SILENT));
        }

        /** Returns each event as {@code node event value / holds / detail}. */
        List<String> explain(String key, String table) {
            var recorder = new HistoryRecorder(result, key, table);
            var replay = new RingRunner().run(scenario, 1, recorder);

            assertThat(replay.traceHash()).isEqualTo(result.traceHash());
            var events = recorder.history(replay).events();
            assertThat(events).map(KeyHistory.Entry::at).isSorted();
            return events.stream()
                    .map(event -> event.node().map(node -> node + " ").orElse("") + event.event() + " " + event.value()
                            + " / " + event.holds().orElse("") + " / " + event.detail())
                    .toList();
        }
    }

    private static void assertHas(List<String> events, String... patterns) {
        for (String pattern : patterns) {
            assertThat(events).as(pattern).anyMatch(event -> event.matches(pattern));
        }
    }

    @Test
    void followsEveryKindOfKeyThroughAnOutage() {
        var run = Run.of(RING + """
                model: { commitlog_sync: batch, storage: { memtable: 1KiB, min_threshold: 2 } }
                workload: { clients: 1, rate: 3/s, mix: { writes: 50%, adds: 100%, queues: 100% }, keys: { count: 1 }, for: 12s }
                timeline: [{ at: 4s, fault: crash, node: n3, restart_after: 4s }]
                """);

        assertHas(
                run.explain("k0", ""),
                "n. requested value \\d+ .* write at QUORUM; replicas n., n., n.",
                "n. sent value \\d+ .* write to n3, never delivered.*",
                "n1 logged (value \\d+) / \\1 / write from n.",
                "n1 synced value .*",
                "n1 flushed value .* to SSTable \\d+",
                "n1 compacted value .*",
                "fault .* crash n3",
                "n. hinted value .* for n3",
                "n3 restarted .*",
                "n3 logged value .* hint from n.",
                "n1 read value .*",
                "n. answered value .* read at ALL succeeded, from .*");
        assertHas(
                run.explain("number", "orders"),
                "n1 promised .* Paxos ballot of n.",
                "n1 accepted \\w+ \\d+ .*",
                "n1 logged \\w+ \\d+ .* Paxos commit from n.",
                "(n.) logged counter \\1@\\d+=\\d+ .* counter shard from \\1");
        assertHas(run.explain("queue1", "shop.orders"), "n1 logged row 1 / row 1 / write from n.");
    }

    @Test
    void aKillIsNotBlamedForATombstoneThatIsPurgedAtTheRestart() {
        var run = Run.of(RING + """
                model: { commitlog_sync: periodic, max_hint_window: 0s, storage: { gc_grace: 5s } }
                workload: { clients: 1, rate: 4/s, mix: { deletes: 100% }, keys: { count: 1 }, for: 4s }
                timeline: [{ at: 5s, fault: kill, node: n2, restart_after: 30s }]
                """);

        assertHas(
                run.explain("k0", ""),
                "n2 compacted tombstone .* tombstone purged or lost before the node had started");
    }

    @Test
    void showsWhatACrashLoses() {
        var run = Run.of(RING + """
                model: { commitlog_sync: periodic, max_hint_window: 0s }
                workload: { clients: 1, rate: 4/s, mix: { writes: 100% }, keys: { count: 1 }, for: 4s }
                timeline: [{ at: 5s, fault: crash, node: n2, restart_after: 1s }]
                """);

        assertHas(
                run.explain("k0", ""),
                "n2 lost value .* in the crash: the commit log was not synced; writes \\d+-\\d+");
    }

    @Test
    void showsTheCompactionThatPurgesATombstone() {
        var run = Run.of(RING + """
                model: { commitlog_sync: batch, storage: { memtable: 1KiB, min_threshold: 2, gc_grace: 1s } }
                workload: { clients: 1, rate: 5/s, mix: { writes: 50%, deletes: 50% }, keys: { count: 8 }, for: 20s }
                timeline: []
                """);

        assertHas(run.explain("k0", ""), "n. compacted tombstone / nothing / tombstone purged.*");
    }

    @Test
    void followsAKeyThroughABootstrapAndACleanup() {
        var run = Run.of(RING.replace("replication_factor: 3", "replication_factor: 1")
                + """
                model: { ring_delay: 5s }
                workload: { clients: 1, rate: 2/s, mix: { writes: 100% }, keys: { count: 1 }, for: 3s }
                timeline:
                  - { at: 4s, do: bootstrap, node: n4, tokens: ["TOKEN"] }
                  - { at: 40s, do: cleanup, node: n1 }
                  - { at: 40s, do: cleanup, node: n2 }
                  - { at: 40s, do: cleanup, node: n3 }
                """.replace(
                                "TOKEN",
                                Partitioner.MURMUR3.token(new byte[] {'k', '0'}).toString()));

        assertHas(
                run.explain("k0", ""),
                "n4 operation .* bootstrap",
                "n4 planned .* Bootstrap stream from n., range .*",
                "n4 streamed value .* Bootstrap stream from n. to SSTable 1; writes 1-\\d+",
                "n. cleaned value \\d+ / nothing / .*");
        assertThatThrownBy(() -> run.explain("", ""))
                .isInstanceOf(BadInputException.class)
                .hasMessageContaining("nothing to explain");
        assertThatThrownBy(() -> run.explain("k9", ""))
                .isInstanceOf(BadInputException.class)
                .hasMessageContaining("no such key");
        assertThatThrownBy(() -> run.explain("k0", "order"))
                .isInstanceOf(BadInputException.class)
                .hasMessageContaining("shop.orders");
    }

    @Test
    void aMissingRangeIsNamedWithItsSizeAndItsSenderAndHasAHistory() {
        var run = Run.of("""
                ringsim: 1
                profile: "4.1"
                ring: { datacenters: { dc1: { nodes: 4, num_tokens: 1, tokens: even } } }
                keyspaces:
                  shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { orders: { data_per_node: 1GiB } } }
                timeline:
                  - { at: 1s, fault: crash, node: n2 }
                  - { at: 30s, do: assassinate, node: n2 }
                expect: [{ operation: assassinate n2, outcome: incomplete }]
                """);

        assertThat(run.result().reason())
                .matches("every replica holds its ranges: n3 lacks data of shop.orders \\(about 512 MiB in .*\\)"
                        + " \\[table shop.orders, token .*, replicas n1, n3; n1 should have sent it to n3]");
        var location = Offender.first(run.result()).orElseThrow().location();
        assertThat(run.result().reason()).endsWith(location.toString());
        assertHas(
                run.explain("", ""),
                "n1 loaded 512 MiB / 512 MiB / initial data",
                "n2 loaded 512 MiB .*",
                "n2 operation .* assassinate",
                "failed .* n3 lacks data .*");
    }

    @Test
    void aCoordinatorThatRepairsItsOwnReplicaIsShownAsAReadRepair() {
        var run = Run.of(RING + """
                model: { commitlog_sync: batch, ring_delay: 5s }
                workload: { clients: 1, rate: 10/s, mix: { writes: 50%, reads: 50% }, keys: { count: 1 }, for: 5s }
                timeline: [{ at: 1s, fault: delay, message: MUTATION, to: n3, latency: 1s, for: 3s }]
                """);

        assertHas(run.explain("k0", ""), "n3 repaired .* / read repair from n3");
    }

    @Test
    void theDefaultKeyIsThatOfTheViolationThatFailedTheRun() {
        var run = Run.of(RING + """
        model: { commitlog_sync: batch, max_hint_window: 1s, ring_delay: 5s }
        workload: { clients: 1, rate: 5/s, mix: { writes: 100% }, keys: { count: 9 }, for: 30s }
        timeline: [{ at: 1s, fault: crash, node: n3, restart_after: 29s }]
        """).result();

        assertThat(run.invariants())
                .filteredOn(RunResult.InvariantRun::failedFirst)
                .hasSize(1);
        assertThat(run.reason()).startsWith(Offender.first(run).orElseThrow().check());
    }

    @Test
    void aMissedWriteIsNamedWithItsKeyAndItsCoordinator() throws UnreadableException {
        var run = Run.of(RING + """
                model: { commitlog_sync: batch, max_hint_window: 1s, ring_delay: 5s }
                workload: { clients: 1, rate: 1/s, mix: { writes: 100% }, keys: { count: 1 }, for: 30s }
                timeline: [{ at: 1s, fault: crash, node: n3, restart_after: 29s }]
                expect: [{ violated: every replica gets every write }, { replicas_agree: true }]
                """);

        assertThat(Offender.all(run.result())
                        .map(offender -> offender.location().describe()))
                .hasSizeGreaterThan(1)
                .allMatch(text ->
                        text.matches("key k0 of shop.orders, token .*; (n1 or )?n[12] should have sent it to n3"));
        assertHas(run.explain("", ""), "n. unhinted value .* the hint for n3 was neither stored nor sent");
        var codec = new WireCodec(1 << 20);
        assertThat(codec.read(RunResult.class, codec.write(run.result()))).isEqualTo(run.result());
    }

    @Test
    void aStaleReadDoesNotBlameAnEarlierStreamForAWriteThatANodeMissed() {
        var run = Run.of(RING.replace("nodes: 3", "nodes: 4") + """
                model: { max_hint_window: 0s, ring_delay: 5s, storage: { gc_grace: 1s } }
                workload: { clients: 1, rate: 2/s, mix: { writes: 30%, deletes: 30% }, keys: { count: 30 } }
                timeline:
                  - { at: 1s, do: decommission, node: n4 }
                  - { at: 60s, fault: crash, node: n3, restart_after: 60s }
                  - { at: 3m, do: flush, node: n1 }
                """);

        assertThat(run.result().reason()).contains("had deleted it").matches(".*, replicas n\\d, n\\d, n\\d]");
    }
}
