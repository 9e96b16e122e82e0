package io.ringsim.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormerSpellingsTest {
    private static final String RING = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 3 } } }
        keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { rows: 1, row: 9B } } } }
        """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            do: decommission, node: n1, resume: true           | use do: resume
            do: rolling-restart, pause: 5s                     | did you mean gap?
            fault: delay, delay: 1s                            | did you mean latency?
            fault: drop-message, message: READ                 | did you mean loss?
            fault: delay-message, message: READ, latency: 1s   | did you mean delay?
            fault: duplicate-message, message: READ            | did you mean duplicate?
            fault: hung-disk, node: n1, for: 1s                | did you mean stuck-disk-crash?
            fault: corrupt-transfer, node: n1                  | did you mean corrupt-message?
            """)
    void aFormerStepIsOneErrorThatShowsTheNewSpelling(String keys, String remedy) {
        assertOneError("timeline: [{ at: 1s, " + keys + " }]", remedy);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            timeline: [{ when: n1 is streaming, fault: heal }]          | "n7 streams"
            timeline: [{ when: n1 is up again, fault: heal }]           | "n7 is up"
            faults: { mix: drop-message, until: 1m }                    | did you mean message-loss?
            model: { storage: drawn }                                   | drawn: storage
            model: { network: { latency: { min: 1ms, max: 2ms } } }     | uniform(min=1ms, max=2ms)
            workload: { datacenter: dc1 }                               | did you mean dc?
            hosts: { count: 3 }                                         | ring
            """)
    void aFormerKeyOrValueIsOneErrorThatShowsTheNewSpelling(String line, String remedy) {
        assertOneError(line, remedy);
    }

    @ParameterizedTest
    @CsvSource({"level: QUORUM, consistency", "datacenter: dc1, dc"})
    void aFormerSelectorIsOneErrorThatShowsTheNewKey(String selector, String key) {
        assertOneError("expect: [{ p99: 1s, " + selector + " }]\nworkload: {}", "did you mean " + key + "?");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fault: partition, groups: [[n1], [n2]] | did you mean between?
            fault: partition, host: n1             | did you mean between?
            fault: pause, host: n1                 | did you mean node?
            do: flush, via: n1                     | did you mean node?
            do: replace, host: n1                  | did you mean dead?
            fault: restart, node: n1               | do: start
            """)
    void aFormerWayToNameNodesIsOneErrorThatShowsTheNewSpelling(String keys, String remedy) {
        assertOneError("timeline: [{ at: 0s, fault: crash, node: n1 }, { at: 1s, " + keys + " }]", remedy);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            operation: flush n1, outcome: completed, duration: 5m         | did you mean within?
            operation: flush n1, outcome: completed, operaton: flush n2   | remove it, because operation is already set
            operation: flush n1, outcome: completed, result: failed       | remove it, because outcome is already set
            operation: flush n1, outcome: completed, relation: x          | expected one of
            """)
    void aKeyThatIsPresentOrFarIsNotSuggested(String keys, String remedy) {
        assertOneError("expect: [{ " + keys + " }]\ntimeline: [{ at: 1s, do: flush, node: n1 }]", remedy);
    }

    private static void assertOneError(String line, String remedy) {
        var source = Source.of("old.yaml", RING + line);

        assertThatThrownBy(() -> ScenarioReader.read(source, Path.of("."), List.of(), new Problems()))
                .isInstanceOfSatisfying(
                        BadInputException.class,
                        bad -> assertThat(bad.problems())
                                .singleElement()
                                .asString()
                                .contains("old.yaml:4:", remedy));
    }
}
