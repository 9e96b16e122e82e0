package io.ringsim.bench.simulator;

import io.ringsim.bench.harness.Alternation;
import io.ringsim.bench.harness.Alternation.Load;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.harness.BenchScale;
import io.ringsim.bench.harness.TimeBudget;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.RingRunner;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;

/** Measures a single run of a bootstrap with large rows, in the CPU time of its thread. */
record RowCase(TimeBudget budget) {
    private static final int ROWS = BenchScale.of(700, 7);
    private static final int ROW_BYTES = 100 << 10;
    private static final int NODES = 3;

    private static final String SCENARIO = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: %d } } }
        keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { rows: %d, row: %dB } } } }
        timeline: [{ at: 1s, do: bootstrap, node: new }]
        """;

    BenchResult run() {
        var measured = Alternation.of(
                budget,
                BenchScale.of(1, 0),
                BenchScale.of(3, 1),
                Alternation.Timer.THREAD_CPU,
                bootstrap(),
                () -> RowCase::copyRows);
        return BenchResult.ofRate("rows/copy", "rows/cpu-s", measured, "copying and checksumming each replica's rows");
    }

    private static Load bootstrap() {
        var source = Source.of("data.yaml", SCENARIO.formatted(NODES, ROWS, ROW_BYTES));
        var scenario = ScenarioReader.read(source, Path.of("."), List.of(), new Problems());
        return () -> () -> {
            SweepBench.requirePassed(new RingRunner().run(scenario, /* seed= */ 42, RunListener.SILENT));
            return (long) NODES * ROWS;
        };
    }

    /** Returns the number of intact copies. It depends on every checksum, so that the JIT cannot drop the work. */
    private static long copyRows() {
        var row = new byte[ROW_BYTES];
        long expected = checksumOf(row);
        var copies = new byte[NODES * ROWS][];
        long intact = 0;
        for (int i = 0; i < copies.length; i++) {
            copies[i] = row.clone();
            intact += checksumOf(copies[i]) == expected ? 1 : 0;
        }
        return intact;
    }

    private static long checksumOf(byte[] bytes) {
        var checksum = new CRC32C();
        checksum.update(bytes);
        return checksum.getValue();
    }
}
