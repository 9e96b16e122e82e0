package io.ringsim.file;

import io.ringsim.input.Problems;
import java.util.function.Function;

/** The warnings of a scenario that Java code runs, which has no terminal to print them. */
public final class LoggedWarnings {
    private LoggedWarnings() {}

    /**
     * Reads a scenario, and logs its warnings. Warnings about plug-ins that have no effect are left out here, and are
     * reported after the run, when all steps are known.
     */
    public static Experiment read(Function<Problems, Experiment> reader) {
        var problems = new Problems();
        var experiment = reader.apply(problems);
        var idlePluginWarnings = experiment.variants().stream()
                .flatMap(variant -> PluginChecks.findIdlePlugins(variant.scenario()).stream())
                .map(PluginChecks.Idle::what)
                .toList();
        problems.warnings().stream()
                .filter(warning -> !idlePluginWarnings.contains(warning.what()))
                .forEach(warning -> warn(warning.headline()));
        return experiment;
    }

    /** Logs a warning with the JDK's logger, which prints it even without a logging backend. */
    public static void warn(String warning) {
        System.getLogger("io.ringsim.testkit.RingScenario").log(System.Logger.Level.WARNING, warning);
    }
}
