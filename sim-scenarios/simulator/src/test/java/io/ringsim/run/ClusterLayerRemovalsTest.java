package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.fixtures.Golden;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the regression scenarios about removals on the cluster layer, which merges states differently from gossip. */
@Tag("agent")
@Tag("full")
class ClusterLayerRemovalsTest {
    @ParameterizedTest
    @CsvSource({
        "two-removals-at-once, cluster",
        "two-removals-at-once, akka-cluster",
        "cluster-forgets-a-dead-member, akka-cluster"
    })
    void everyRemovalCompletes(String name, String membership) {
        var file = Golden.resource("found/" + name + ".yaml");
        var scenario = ScenarioReader.read(
                Source.read(file), file.resolve(".."), List.of("membership=" + membership), new Problems());

        var run = new RingRunner().run(scenario, scenario.seed(), RunListener.SILENT);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }
}
