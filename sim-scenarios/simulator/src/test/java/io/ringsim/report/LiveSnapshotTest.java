package io.ringsim.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LiveSnapshotTest {
    private final StoredRun run = Samples.grown(3, 1, 4, 9);

    @Test
    void aHostsSnapshotIsMarkedAsLiveAndHasNoVerdict() {
        var live = Json.parse("live", new LiveSnapshot(run, Optional.empty()).json());
        var stored = Json.parse("stored", PlayJson.of(run));

        assertThat(live.get("live").asBoolean()).isTrue();
        assertThat(live.get("nodes")).isEqualTo(stored.get("nodes"));
        assertThat(live.get("milestones")).hasSize(stored.get("milestones").size() - 1);
    }

    @Test
    void aSimulationsSnapshotAlsoHasItsSpeedAndState() {
        var control = new LiveSnapshot.Control(
                60,
                LiveSnapshot.State.PAUSED,
                false,
                new LiveSnapshot.Playground("n5", List.of(), List.of(), List.of(), List.of(), "", ""));

        assertThat(new LiveSnapshot(run, Optional.of(control)).json())
                .startsWith("{\"live\":true,\"speed\":60,\"pace\":\"paused\",\"idle\":false,\"playground\":");
    }
}
