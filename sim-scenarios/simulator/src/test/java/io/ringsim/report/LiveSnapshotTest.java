package io.ringsim.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LiveSnapshotTest {
    private final StoredRun run = Samples.grown(3, 1, 4, 9);

    @Test
    void aHostsSnapshotIsTheStoredRunMarkedAsLive() {
        assertThat(new LiveSnapshot(run, Optional.empty()).json())
                .isEqualTo("{\"live\":true," + PlayJson.of(run).substring(1));
    }

    @Test
    void aSimulationsSnapshotAlsoHasItsSpeedAndState() {
        var control = new LiveSnapshot.Control(
                60, LiveSnapshot.State.PAUSED, false, new LiveSnapshot.Playground("n5", List.of(), List.of()));

        assertThat(new LiveSnapshot(run, Optional.of(control)).json())
                .startsWith("{\"live\":true,\"speed\":60,\"pace\":\"paused\",\"idle\":false,\"playground\":");
    }
}
