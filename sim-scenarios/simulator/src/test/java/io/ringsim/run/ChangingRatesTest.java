package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A new throttle applies to the work that is already waiting, and the window limits a stream. */
class ChangingRatesTest {
    private static final String RING = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 1, num_tokens: 1 }, dc2: { nodes: 1, num_tokens: 1 } } }
            keyspaces:
              shop:
                replication: { class: NetworkTopologyStrategy, dc1: 1, dc2: 1 }
                tables: { orders: %s }
            """;
    private static final String COPY = "{ at: 1s, do: stream-ranges, node: n1, target: n2, keyspace: shop }";
    private static final String ROWS = "{ rows: 200, row: 100KiB }";
    private static final String SIZES = "{ data_per_node: 100MiB, sstables: 1 }";
    private static final String DATA_CHANNELS = "membership=akka-cluster";

    /** Returns the duration of the last operation. */
    private static double seconds(String timeline, String... settings) {
        return secondsWith(SIZES, timeline, settings);
    }

    private static double secondsWith(String table, String timeline, String... settings) {
        var source = Source.of("rates.yaml", RING.formatted(table) + "timeline: [" + timeline + "]");
        var scenario = ScenarioReader.read(source, Path.of("."), List.of(settings), new Problems());
        var result = new RingRunner().run(scenario, 42, RunListener.SILENT);
        assertThat(result.outcome()).as(result.reason()).isEqualTo(RunResult.Verdict.PASSED);
        var operation = result.operations().getLast();
        return operation.ended().minus(operation.started()).toMillis() / 1000.0;
    }

    private static String set(String at, String key, String rate) {
        return ", { at: " + at + ", do: set, node: n1, " + key + ": " + rate + " }";
    }

    @ParameterizedTest
    @CsvSource({
        "stream_throughput_outbound, ringsim",
        "inter_dc_stream_throughput_outbound, ringsim",
        "entire_sstable_stream_throughput_outbound, 5.0",
        "entire_sstable_inter_dc_stream_throughput_outbound, 5.0"
    })
    void aDipOfOneSecondCostsOneSecond(String key, String profile) {
        var dip = set("2s", key, "4KiB/s") + set("3s", key, "24MiB/s");

        assertThat(seconds(COPY + dip, "profile=" + profile) - seconds(COPY, "profile=" + profile))
                .isBetween(0.95, 1.05);
    }

    @Tag("agent")
    @Tag("full")
    @Test
    void aDataChannelFollowsARaise() {
        var raise = set("5s", "stream_throughput_outbound", "24MiB/s");

        assertThat(secondsWith(ROWS, COPY + raise, DATA_CHANNELS, "model.stream_throughput_outbound=1KiB/s"))
                .isBetween(4.3, 5.5);
    }

    @Tag("agent")
    @Tag("full")
    @Test
    void aDataChannelKeepsFlowingAfterADeepCut() {
        var key = "stream_throughput_outbound";
        var cut = set("2s", key, "1KiB/s") + set("62s", key, "2MiB/s");

        assertThat(secondsWith(
                        ROWS,
                        COPY + cut,
                        DATA_CHANNELS,
                        "model." + key + "=2MiB/s",
                        "model.streaming_socket_timeout=20s"))
                .isBetween(63.0, 66.0);
    }

    /** A rewrite takes large steps only after ten minutes. */
    @ParameterizedTest
    @ValueSource(ints = {100, 1000})
    void aCleanupFollowsACutAndARaise(int start) {
        var cleanup = "{ at: " + start + "s, do: cleanup, node: n1 }, { at: 1s, do: bootstrap, node: n3, dc: dc1 }";
        var dip = set(start + 40 + "s", "compaction_throughput", "4KiB/s")
                + set(start + 60 + "s", "compaction_throughput", "8MiB/s");
        String[] settings = {"keyspaces.shop.tables.orders.data_per_node=2GiB", "model.compaction_throughput=8MiB/s"};

        assertThat(seconds(cleanup + dip, settings) - seconds(cleanup, settings))
                .isBetween(19.5, 20.5);
    }

    @Test
    void aCompactionOfLargePartitionsFollowsARaise() {
        var compact = "{ at: 1s, do: compact, node: n1 }" + set("5s", "compaction_throughput", "64MiB/s");

        assertThat(secondsWith(ROWS.replace("200", "8"), compact, "model.compaction_throughput=1KiB/s"))
                .isBetween(4.0, 5.5);
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"256KiB", "1MiB"})
    void aStreamSendsOneWindowPerRoundTrip(String chunk) {
        var model = "model={ stream_throughput_outbound: unlimited, inter_dc_stream_throughput_outbound: unlimited, "
                + "cpu: { per_rewritten_mib: 1us }, network: { inter_dc_latency: 500ms }, stream_chunk_size: " + chunk
                + " }";
        var data = "keyspaces.shop.tables.orders.data_per_node=1GiB";

        assertThat(seconds(COPY, model, data, "model.stream_window=4MiB")
                        / seconds(COPY, model, data, "model.stream_window=16MiB"))
                .isCloseTo(4, withinPercentage(12));
    }

    @Test
    void theLargestChunkNeedsNoOtherSetting() {
        assertThat(seconds(COPY, "model.stream_chunk_size=4MiB")).isCloseTo(seconds(COPY), withinPercentage(5));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stream_window: 1MiB                          | fewer than four chunks of 1MiB
            stream_window: 8MiB, stream_chunk_size: 4MiB | fewer than four chunks of 4MiB
            stream_window: 1GiB                          | 128MiB
            stream_chunk_size: 1KiB                      | 4KiB
            """)
    void anUnusableSizeIsRejected(String keys, String problem) {
        assertThatThrownBy(() -> seconds(COPY, "model={ " + keys + " }")).hasMessageContaining(problem);
    }
}
