package io.ringsim.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.SettingChange;
import io.ringsim.scenario.Step;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StepReaderTest {
    private static List<Step.Action> read(String step) {
        var source = Source.of("s.yaml", """
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 3 } } }
                keyspaces: { ks: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { rows: 1, row: 1KiB } } } }
                """);
        var scenario = ScenarioReader.read(source, Path.of("."), List.of(), new Problems());
        return StepReader.read(
                step, scenario, scenario.ring().datacenters().getFirst().nodes());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ do: set, stream_throughput_outbound: 1MiB/s }",
                "{ stream_throughput_outbound: 1MiB/s, do: 'set' }",
                "do: set\nstream_throughput_outbound: 1MiB/s"
            })
    void aSettingChangeIsReadInEveryStyleOfYaml(String step) {
        assertThat(StepReader.isSettingChange(step)).isTrue();
        assertThat(read(step)).isNotEmpty().hasOnlyElementsOfType(SettingChange.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{ fault: mine, note: 'first, do: set, then wait' }", "{ do: stop, node: n1 }", "set", "{"})
    void anyOtherTextIsNoSettingChange(String step) {
        assertThat(StepReader.isSettingChange(step)).isFalse();
    }

    @Test
    void aSingleStepCannotHaveATime() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read("{ at: 5s, do: set, stream_throughput_outbound: 1MiB/s }"))
                .withMessageContaining("at is available only in a timeline");
    }
}
