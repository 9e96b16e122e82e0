package io.ringsim.experiment;

import io.ringsim.file.Variant;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problem;
import io.ringsim.report.InputWarnings;
import io.ringsim.report.RunFolder;
import io.ringsim.report.StoredRun;
import io.ringsim.runtime.commandline.SeedRange;
import io.ringsim.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;

/**
 * A variant and the directory that holds its runs.
 *
 * @param file the path of the scenario file, or the name of a built-in scenario
 * @param command the shell command that runs the variant, without a seed
 * @param inputWarnings the warnings that were printed when the file was read
 */
public record VariantFolder(
        String file, Variant variant, SeedRange seeds, Path path, String command, List<Problem> inputWarnings) {
    /** Returns the scenario's name, which is unique within one command. */
    public String name() {
        return scenario().name();
    }

    public Scenario scenario() {
        return variant.scenario();
    }

    /** Returns the name and the varied values. */
    public String label() {
        return variant.label(name());
    }

    /** Returns the run folder of a seed, which may not exist. */
    public Path runFolder(long seed) {
        return path.resolve(Long.toString(seed));
    }

    /** Returns a result that also has the warnings about its input, except those that the run has repeated. */
    public RunResult withInputWarnings(RunResult result) {
        return InputWarnings.addTo(result, inputWarnings);
    }

    /** Returns whether the run has a run folder with a report. */
    public boolean hasReportOf(RunResult result) {
        return RunFolder.hasReportOf(runFolder(result.seed()), scenario(), result);
    }

    /** Returns the shell command that repeats a run: from its lock file if it has a run folder. */
    public String replayCommand(RunResult result) {
        return hasReportOf(result)
                ? StoredRun.replayCommand(runFolder(result.seed()), result.seed())
                : command + " --seed " + result.seed();
    }
}
