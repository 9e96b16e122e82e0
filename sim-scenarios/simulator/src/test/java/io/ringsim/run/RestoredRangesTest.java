package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.verdict.Check;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestoredRangesTest {
    /** The neighbours n1 and n2 hold both replicas of one range, so their removal reports missing data. */
    private static final String DATA_LOSS = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 6, num_tokens: 1, tokens: even } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { orders: { data_per_node: 1MiB } } }
        timeline:
          - { at: 10s, fault: crash, node: n1 }
          - { at: 10s, fault: crash, node: n2 }
          - { at: 1m, do: remove, node: n2, force: true }
        """;

    private static final String LATER_REMOVAL = """
          - { at: 5m, do: remove, node: n1, by: n4 }
          - { at: 10m, fault: crash, node: n5 }
          - { at: 11m, do: remove, node: n5, by: n4 }
        """;

    private static long examinedRanges(String text) {
        var scenario = ScenarioReader.read(Source.of("test.yaml", text), Path.of(""), List.of(), new Problems());
        var result = new RingRunner().run(scenario, 1, RunListener.SILENT);
        return result.invariants().stream()
                .filter(check -> check.name().equals(Check.SOURCES_ARE_ENOUGH.title()))
                .mapToLong(check -> check.examined())
                .sum();
    }

    @Test
    void missingDataOfOneDeadNodeDoesNotExemptTheRemovalOfAnother() {
        assertThat(examinedRanges(DATA_LOSS)).isZero();
        assertThat(examinedRanges(DATA_LOSS + LATER_REMOVAL)).isPositive();
    }
}
