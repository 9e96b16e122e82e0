package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.report.StoredRun;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.log.RunListener;
import java.util.List;

/** Replays a stored run for a view that needs more than the run folder holds. */
final class Replays {
    private Replays() {}

    /**
     * Blocks until the replay has ended, and warns if it differs from the stored run.
     *
     * @param run the run folder, as the user wrote it
     * @return false if the user interrupted the replay
     */
    static boolean observe(Shell shell, String run, StoredRun stored, Scenario scenario, RunListener view) {
        try (var interrupt = Interrupt.watch();
                var line = new ProgressLine(shell, ProgressStyle.of("auto", shell.terminal()), scenario, interrupt)) {
            var replayed = shell.runner()
                    .get()
                    .run(scenario, stored.result().seed(), new CompositeRunListener(List.of(view, line)));
            line.clear();
            if (interrupt.isRequested()) {
                return false;
            }
            if (!stored.isPartial()
                    && !replayed.traceHash().equals(stored.result().traceHash())) {
                shell.printErr("This output is from a replay that differs from the stored run. To see where, run:"
                        + " ringsim replay " + run + StoredRun.pluginOptions());
            }
            return true;
        }
    }
}
