package io.ringsim.experiment;

import io.ringsim.history.RunResult;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The most severe warning of each group among the runs of one scenario. Not thread-safe. */
public final class SweepWarnings {
    /** The worst case of a group, and the number of runs that have the group. */
    private record WorstCase(Warning warning, long seed, int runs) {
        WorstCase plus(WorstCase other) {
            var worst = other.warning.severity() > warning.severity() ? other : this;
            return new WorstCase(worst.warning, worst.seed, runs + other.runs);
        }
    }

    private final Map<Warning.Group, WorstCase> groups = new LinkedHashMap<>();
    private int runs;

    public void add(RunResult run, Scenario scenario) {
        runs++;
        for (var warning : run.warnings()) {
            if (isReported(warning, scenario)) {
                groups.merge(warning.group(), new WorstCase(warning, run.seed(), 1), WorstCase::plus);
            }
        }
    }

    /**
     * Omits the trouble that the generators intend. Random operations make requests fail. Random faults also overload nodes
     * and fill disks, and many of them match no message. The validation has reported idle plug-ins.
     */
    private static boolean isReported(Warning warning, Scenario scenario) {
        if (warning.kind() == WarningKind.UNMATCHED_FAULT && scenario.faults().isPresent()) {
            return scenario.timeline().stream()
                    .anyMatch(step -> step.action().name().equals(warning.subject()));
        }
        return switch (warning.kind().origin()) {
            case DATA, SETUP -> warning.kind() != WarningKind.IDLE_PLUGIN;
            case LOAD -> scenario.faults().isEmpty();
            case CHANGE, OUTAGE ->
                scenario.faults().isEmpty() && scenario.operations().isEmpty();
        };
    }

    /** Returns the warnings by rank. Of several runs, each names its seed. */
    public List<Warning> ranked() {
        return groups.values().stream()
                .map(this::withSeed)
                .sorted(Warning.BY_RANK)
                .toList();
    }

    private Warning withSeed(WorstCase worst) {
        var seeds = " (seed " + worst.seed + "; " + worst.runs + " of " + runs + " seeds have such a warning)";
        return runs == 1 ? worst.warning : worst.warning.withMessage(worst.warning.message() + seeds);
    }
}
