package io.ringsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.run.CountingRunner;
import io.ringsim.fixtures.Golden;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bounds the events and the steps of the event loop, which include the timers that send no message. */
@Tag("nightly")
class SlowdownGuardTest {
    private final CountingRunner runner = new CountingRunner();

    @Test
    void tenTimesTheDataNeedsAtMostTwiceTheEvents(@TempDir Path out) {
        long events = run("bootstrap", out);
        long eventsOfMoreData = run(
                "bootstrap",
                out,
                "--set=keyspaces.shop.tables.orders.data_per_node=600GiB",
                "--set=keyspaces.shop.tables.customers.data_per_node=40GiB",
                "--set=expect.0.within=20h");

        assertThat(events).isLessThanOrEqualTo(40_000);
        assertThat(eventsOfMoreData).isLessThanOrEqualTo(2 * events);
    }

    @Test
    void twoDaysOfStreamingNeedFewEvents(@TempDir Path out) {
        assertThat(run(Golden.resource("guard/two-days.yaml").toString(), out)).isLessThanOrEqualTo(200_000);
    }

    @Test
    void daysUnderLoadNeedFewLoopSteps(@TempDir Path out) {
        run(Golden.resource("guard/grow-under-load.yaml").toString(), out);

        assertThat(runner.steps()).isBetween(1L, 1_000_000L);
    }

    /** Executes {@code ringsim run}, and returns the number of events. */
    private long run(String scenario, Path out, String... options) {
        var command = new ArrayList<>(List.of("run", scenario, "--out=" + out, "--format=json", "--progress=none"));
        command.addAll(List.of(options));
        var result = CommandResult.with(runner, "", command.toArray(String[]::new));

        assertThat(result.exitCode()).as("%s", result).isZero();
        return result.json().required("events").asLong();
    }
}
