package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.explain.HistoryRecorder;
import io.ringsim.explain.KeyHistory;
import io.ringsim.explain.MetadataRecorder;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the explanation of a planted bug is short, and marks the event at which the bug took effect. */
@Tag("nightly")
class ExplainedBugsTest {
    private static final String RING = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1, tokens: even } } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { orders: { rows: 3, row: 20B } } }
            workload: { clients: 3, rate: 30/s, mix: { %s }, keys: { count: 1 }, for: 20s, equal_timestamps: 1%%, clock_skew: 2s }
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            FORGETS_ITS_PROMISES | writes: 10%, adds: 100%   | cannot both have | answered .* conditional write .* was applied .*
            LOSES_WRITES         | writes: 10%, queues: 100% | of row           | lost .*row \\d+ .* was never logged
            """)
    void theDecisiveEventIsWhereTheBugTookEffect(Bug bug, String mix, String failure, String decisive) {
        var scenario = ScenarioReader.read(
                Source.of("test.yaml", RING.formatted(mix)), Path.of(""), List.of(), new Problems());
        var runner = new RingRunner(parts -> new BuggySubsystems(bug, parts));
        var run = LongStream.rangeClosed(1, 20)
                .mapToObj(seed -> runner.run(scenario, seed, RunListener.SILENT))
                .filter(any -> any.reason().contains(failure))
                .findFirst()
                .orElseThrow();
        var recorder = new HistoryRecorder(run, "", "");

        var events =
                recorder.history(runner.run(scenario, run.seed(), recorder)).events();

        assertThat(events)
                .filteredOn(event -> event.focus().isPresent())
                .hasSizeBetween(5, 18)
                .last()
                .returns(KeyHistory.Kind.FAILED, KeyHistory.Entry::event);
        assertThat(decisive(events)).singleElement().asString().matches(decisive);
    }

    @Test
    void theDecisiveEventOfAForkIsItsSecondEntry() {
        var scenario = (Scenario)
                MetadataChecksTest.plantedBugs().findFirst().orElseThrow().get()[2];
        var runner = new RingRunner(parts -> new BuggySubsystems(Bug.COUNTS_VOTES_THAT_WERE_REQUESTED, parts));
        var recorder = new MetadataRecorder();

        var log = recorder.log(runner.run(scenario, 42, recorder));

        assertThat(decisive(log.events()))
                .singleElement()
                .asString()
                .contains("chosen epoch 1", log.entries().get(2).hash());
    }

    private static List<String> decisive(List<KeyHistory.Entry> events) {
        return events.stream()
                .filter(event -> event.focus().equals(Optional.of(KeyHistory.Focus.DECISIVE)))
                .map(event -> event.event() + " " + event.value() + " " + event.detail())
                .toList();
    }
}
