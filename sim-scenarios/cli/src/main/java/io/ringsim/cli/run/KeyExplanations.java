package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Shell;
import io.ringsim.explain.HistoryRecorder;
import io.ringsim.explain.Offender;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.report.RunFolder;
import io.ringsim.scenario.Scenario;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Saves the history of the offending key of a run, for its report. */
final class KeyExplanations {
    private KeyExplanations() {}

    /**
     * Replays a run in which a data check has failed, and saves the history of the offending key. This includes a
     * failure that the scenario expects. Does nothing if no data check has failed, or after an interrupt.
     */
    static void maybeSave(
            Shell shell, Scenario scenario, RunResult result, RunFolder folder, BooleanSupplier isInterrupted) {
        if (Offender.first(result).isEmpty() || isInterrupted.getAsBoolean()) {
            return;
        }
        // An empty key and an empty table name select the key and the table of the failed check.
        var recorder = new HistoryRecorder(result, "", "");
        var replay = shell.runner()
                .get()
                .run(
                        scenario,
                        result.seed(),
                        new CompositeRunListener(List.of(recorder, RunListener.stoppingWhen(isInterrupted))));
        if (replay.traceHash().equals(result.traceHash())) {
            folder.saveKeyHistory(recorder.history(replay));
        } else if (!isInterrupted.getAsBoolean()) {
            shell.printErr(
                    "The report does not show the history of the offending key. " + describeDifference(result, replay));
        }
    }

    static String describeDifference(RunResult stored, RunResult replay) {
        return "The replay differs from the run: the trace hash was " + stored.traceHash() + " and is now "
                + replay.traceHash() + ".";
    }
}
