package io.ringsim.sweep;

import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problem;
import io.ringsim.input.Problems;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.StepOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Makes a reduced scenario valid again by dropping the steps and expectations that refer to removed parts. The scenario
 * parser decides what is valid, so the result can always be saved as a file and run.
 */
final class ValidScenario {
    /** The maximum number of rounds. Dropping an item can invalidate other items, which the next round drops. */
    private static final int ROUNDS_MAX = 5;

    private ValidScenario() {}

    /**
     * Returns the scenario as parsed from its own file, or empty if it has errors outside its steps and expectations.
     */
    static Optional<Scenario> of(Scenario candidate) {
        var current = candidate;
        for (int round = 0; round < ROUNDS_MAX; round++) {
            try {
                return Optional.of(ScenarioReader.read(
                        ScenarioWriter.toTree(current), candidate.name(), List.of(), new Problems()));
            } catch (BadInputException invalid) {
                var reduced = withoutInvalidItems(current, invalid.problems());
                if (reduced.isEmpty()) {
                    return Optional.empty();
                }
                current = reduced.get();
            }
        }
        return Optional.empty();
    }

    /** Drops the steps and expectations that have problems. Returns empty if a problem is in another section. */
    private static Optional<Scenario> withoutInvalidItems(Scenario scenario, List<Problem> problems) {
        var invalidSteps = new TreeSet<Integer>();
        var invalidExpectations = new TreeSet<Integer>();
        for (var problem : problems) {
            var step = itemAt(problem, "timeline");
            var expectation = itemAt(problem, "expect");
            if (step.isEmpty() && expectation.isEmpty()) {
                return Optional.empty();
            }
            step.ifPresent(invalidSteps::add);
            expectation.ifPresent(invalidExpectations::add);
        }

        var stepIndexes = IntStream.range(0, scenario.timeline().size()).boxed().toList();
        var validSteps = new StepOrder(scenario.timeline()).retainSteps(without(stepIndexes, invalidSteps));
        return Optional.of(
                scenario.withTimeline(validSteps).withExpect(without(scenario.expect(), invalidExpectations)));
    }

    /** Returns the index of the item in the given section that contains the problem. */
    private static Optional<Integer> itemAt(Problem problem, String section) {
        var path = problem.path();
        return path.size() > 1 && path.get(0).equals(section)
                ? Optional.of(Integer.parseInt(path.get(1)))
                : Optional.empty();
    }

    private static <T> List<T> without(List<T> items, Set<Integer> dropped) {
        var remaining = new ArrayList<T>();
        for (int i = 0; i < items.size(); i++) {
            if (!dropped.contains(i)) {
                remaining.add(items.get(i));
            }
        }
        return remaining;
    }
}
