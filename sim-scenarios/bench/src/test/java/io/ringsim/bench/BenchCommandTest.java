package io.ringsim.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.bench.harness.BenchResult;
import io.ringsim.cli.CommandResult;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.report.Csv;
import io.ringsim.workload.Percentiles;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BenchCommandTest {
    private static final List<BenchResult> RESULTS = List.of(
            BenchResult.withoutBaseline("nodes-10/bytes", "per node and second", Percentiles.exactly(1_500)),
            new BenchResult(
                    "full-1k",
                    "CPU s/simulated s",
                    Percentiles.exactly(0.05),
                    Percentiles.exactly(0.1),
                    "target",
                    false));

    @Test
    void anUnknownBenchmarkIsRejectedWithTheListOfBenchmarks() {
        CommandResult ran = CommandResult.with("bench", "everything");

        assertThat(ran.exitCode()).isEqualTo(2);
        assertThat(ran.err()).contains("unknown benchmark everything", "streaming");
    }

    @Tag("full")
    @Test
    void benchIsListedIfTheBenchmarksArePresent() {
        assertThat(CommandResult.with("help").out()).contains("  bench ");
        assertThat(CommandResult.with("completion").out()).contains("_picocli_ringsim_bench");
        assertThat(CommandResult.with("bench", "--help").out()).contains("Usage: ringsim bench", "Example");
    }

    @Test
    void aResultWithoutABaselineHasNoRatio() {
        assertThat(Csv.of(BenchTable.table(RESULTS)))
                .contains("nodes-10/bytes,per node and second,1500.0,,,\n")
                .contains("full-1k,CPU s/simulated s,0.05,0.1,target,2.0\n");
        assertThat(TextTable.of(BenchTable.table(RESULTS))).contains("1,500").doesNotContain("NaN");
    }
}
