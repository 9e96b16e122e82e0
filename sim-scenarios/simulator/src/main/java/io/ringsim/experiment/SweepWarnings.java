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

    private final Map<Warning.Group, WorstCase> worstCases = new LinkedHashMap<>();
    private int runs;

    public void add(RunResult run, Scenario scenario) {
        runs++;
        for (var warning : run.warnings()) {
            if (isReported(warning, scenario)) {
                worstCases.merge(warning.group(), new WorstCase(warning, run.seed(), 1), WorstCase::plus);
            }
        }
    }

    /**
     * Returns whether a warning is worth reporting. Problems that randomly generated steps are meant to cause are not:
     * random operations make requests fail, and random faults also overload nodes, fill disks, and often match no
     * message. Idle plug-ins are omitted because they were reported when the scenario was read.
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

    /** Returns the warnings by rank. If there were several runs, each warning names its seed. */
    public List<Warning> rankedWarnings() {
        return worstCases.values().stream()
                .map(this::withSeed)
                .sorted(Warning.BY_RANK)
                .toList();
    }

    private Warning withSeed(WorstCase worst) {
        var seeds = " (seed " + worst.seed + "; " + worst.runs + " of " + runs + " seeds have such a warning)";
        return runs == 1 ? worst.warning : worst.warning.withMessage(worst.warning.message() + seeds);
    }
}
