package io.ringsim.experiment;

import io.ringsim.report.RunFolder;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.file.Variant;
import io.ringsim.scenario.log.RunResult;
import java.nio.file.Path;

/**
 * A variant and the directory that holds its runs.
 *
 * @param name the scenario's name, or the path of its file if several scenarios have that name
 * @param command the shell command that runs the variant, without a seed
 */
public record VariantFolder(String name, Variant variant, Path path, String command) {
    public Scenario scenario() {
        return variant.scenario();
    }

    /** Returns the name and the varied values. */
    public String label() {
        return variant.label(name);
    }

    /** Returns the run folder of a seed, which may not exist. */
    public Path run(long seed) {
        return path.resolve(Long.toString(seed));
    }

    /** Returns whether the run has a run folder with a report. */
    public boolean holds(RunResult result) {
        return RunFolder.holds(run(result.seed()), scenario(), result);
    }
}
