package com.example.unconfirmed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.example.reports.DocumentedReports;
import io.ringsim.runtime.Delays;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.junit.SimulationTest;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("agent")
@Tag("full")
class UnconfirmedRacesTest {
    private static final Path PAGE =
            Path.of(System.getProperty("ringsim.root", "../..")).resolve("docs/reference/public-bugs.md");

    @BeforeAll
    static void requireTheDocumentedVersion() {
        assumeTrue(DocumentedReports.isDocumentedVersion(), "a seed gives another run on another version");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            entityOnTwoNodes   | 1  | each entity runs on at most one node
            producerNeverAsked | 1  | processed jobs ==> expected: <[first, second]> but was: <[first]>
            droppedChunk       | 50 | delivered letters ==> expected: <[first, second]> but was: <[first]>
            slowChunkWrite     | 1  | StoreMessageSentFailed seqNr [2] failed after [10] attempts
            """)
    void theDocumentedSeedFindsTheRace(String race, String seed, String symptom) {
        var report =
                DocumentedReports.of(UnconfirmedRaces.class, race, Map.of("ringsim.seed", seed, "ringsim.reruns", "0"));

        assertThat(report).contains(symptom);
        assertThat(PAGE).content().contains("| `" + race + "` | " + seed + " |");
    }

    @SimulationTest(seeds = 3, failOnFindings = true)
    void anEntityRunsOnOneNodeIfHostShardIsNotRepeated(Simulation simulation) {
        UnconfirmedRaces.replaceTheOldestNode(simulation, "akka.cluster.sharding.shard-start-timeout = 1h");
    }

    @SimulationTest(seeds = 10, failOnFindings = true)
    void aWorkerCanLeaveWithoutADurableQueue(Simulation simulation) {
        UnconfirmedRaces.replaceTheWorker(simulation, Optional.empty());
    }

    @SimulationTest(seeds = 50, failOnFindings = true)
    void aConsumerCanBeReplacedWithoutChunks(Simulation simulation) {
        UnconfirmedRaces.replaceTheConsumer(simulation, "");
    }

    @SimulationTest(seeds = 10, delays = Delays.NONE)
    void aSlowWriteIsRetriedWithoutChunks(Simulation simulation) {
        UnconfirmedRaces.sendThroughADurableQueue(simulation, "");
    }
}
