package io.ringsim.sweep;

import io.ringsim.file.ScenarioWriter;
import io.ringsim.input.BadInputException;
import io.ringsim.plugin.PluginException;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioRing;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Selects the smaller scenarios that the {@link Shrinker} runs. A scenario is selected at most once, and not at all if it
 * could fail without the bug; see {@link SameFailure}, {@link Redundancy} and {@link Recoveries}. Not thread-safe.
 */
final class ShrinkCandidates {
    /**
     * The number of seeds tried in addition to the failing one. A smaller scenario consumes random numbers differently,
     * so it may need another seed to fail. More seeds find smaller reproductions of rare failures, but take longer.
     */
    private static final int EXTRA_SEEDS = 3;

    private final SameFailure sameFailure;

    /** The YAML text, including the seed, of every scenario that has been selected. */
    private final Set<String> selectedScenarios = new HashSet<>();

    private final Set<String> exclusionReasons = new TreeSet<>();

    ShrinkCandidates(SameFailure sameFailure) {
        this.sameFailure = sameFailure;
    }

    /**
     * Returns the scenarios to run, in order of preference: all results of the reduction with the failing seed, then all
     * of them with each extra seed. Later calls do not return these scenarios again.
     */
    List<Scenario> select(Reduction reduction, Scenario scenario) {
        List<Scenario> reducedScenarios = reduce(reduction, scenario);
        var redundancy = new Redundancy(scenario);

        var candidates = new ArrayList<Scenario>();
        for (int seedOffset = 0; seedOffset <= EXTRA_SEEDS; seedOffset++) {
            for (Scenario reduced : reducedScenarios) {
                Scenario candidate = reduced.withSeed(scenario.seed() + seedOffset);
                Optional<String> problem = findRingProblem(candidate, redundancy);
                if (problem.isPresent()) {
                    exclusionReasons.add(problem.get());
                } else if (selectedScenarios.add(ScenarioWriter.write(candidate))) {
                    candidates.add(candidate);
                }
            }
        }
        return candidates;
    }

    /** Returns why scenarios have been excluded since {@link #clearExclusionReasons}, in alphabetical order. */
    List<String> exclusionReasons() {
        return List.copyOf(exclusionReasons);
    }

    void clearExclusionReasons() {
        exclusionReasons.clear();
    }

    /** Returns the valid results of a reduction that differ from the scenario, and keep the premise of its failure. */
    private List<Scenario> reduce(Reduction reduction, Scenario scenario) {
        var reducedScenarios = new ArrayList<Scenario>();
        for (Scenario reduced : reduction.applyTo(scenario)) {
            Optional<Scenario> valid = reduced.equals(scenario) ? Optional.empty() : dropDependents(reduced, scenario);
            if (valid.isEmpty() || valid.get().equals(scenario)) {
                continue;
            }

            Optional<String> rejection = sameFailure.rejectionReason(valid.get(), scenario);
            if (rejection.isPresent()) {
                exclusionReasons.add(rejection.get());
            } else {
                reducedScenarios.add(valid.get());
            }
        }
        return reducedScenarios;
    }

    /**
     * Drops the steps and expectations that depend on the parts that a reduction has dropped, until none is left. Returns
     * empty if the scenario remains invalid.
     */
    private static Optional<Scenario> dropDependents(Scenario reduced, Scenario original) {
        Optional<Scenario> valid = ValidScenario.of(reduced);
        if (valid.isEmpty()) {
            return valid;
        }
        Scenario recoverable = Recoveries.withoutUnrecovered(valid.get(), original);
        return recoverable.equals(valid.get()) ? valid : dropDependents(recoverable, original);
    }

    /** Returns why the candidate's ring is unsuitable, if it is. That depends on its tokens, and therefore on its seed. */
    private static Optional<String> findRingProblem(Scenario candidate, Redundancy originalRedundancy) {
        try {
            ScenarioRing.of(candidate, candidate.seed()).requireDataFits(candidate);
        } catch (PluginException failure) {
            return Optional.of("a plug-in fails on the smaller ring");
        } catch (BadInputException failure) {
            return Optional.of("the data does not fit the disks of the smaller ring");
        }
        return new Redundancy(candidate).findShortageWorseThan(originalRedundancy);
    }
}
