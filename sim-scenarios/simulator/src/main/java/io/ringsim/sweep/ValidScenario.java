package io.ringsim.sweep;

import io.ringsim.file.ScenarioReader;
import io.ringsim.file.ScenarioWriter;
import io.ringsim.input.BadInput;
import io.ringsim.input.Problem;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.StepOrder;
import java.nio.file.Path;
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

    private static final String TIMELINE = "timeline:";
    private static final String EXPECT = "expect:";
    private static final String ITEM = "  - ";

    private ValidScenario() {}

    /**
     * Returns the scenario as parsed from its own file, or empty if it has errors outside its steps and expectations.
     */
    static Optional<Scenario> of(Scenario candidate) {
        var left = candidate;
        for (int round = 0; round < ROUNDS_MAX; round++) {
            var text = ScenarioWriter.write(left);
            try {
                return Optional.of(ScenarioReader.read(
                        Source.of(candidate.name() + ".yaml", text), Path.of("."), List.of(), new Problems()));
            } catch (BadInput invalid) {
                var lines = text.lines().toList();
                var steps = new TreeSet<Integer>();
                var expectations = new TreeSet<Integer>();
                for (var problem : invalid.problems()) {
                    var step = itemAt(problem, lines, TIMELINE);
                    var expectation = itemAt(problem, lines, EXPECT);
                    if (step.isEmpty() && expectation.isEmpty()) {
                        return Optional.empty();
                    }
                    step.ifPresent(steps::add);
                    expectation.ifPresent(expectations::add);
                }
                var indexes = IntStream.range(0, left.timeline().size()).boxed().toList();
                left = left.withTimeline(new StepOrder(left.timeline()).only(without(indexes, steps)))
                        .withExpect(without(left.expect(), expectations));
            }
        }
        return Optional.empty();
    }

    /** Returns the index of the item in the given section that contains the problem. */
    private static Optional<Integer> itemAt(Problem problem, List<String> lines, String section) {
        int begin = lines.indexOf(section);
        if (begin < 0 || problem.line() <= begin + 1) {
            return Optional.empty();
        }
        int item = -1;
        for (int line = begin + 1; line < problem.line(); line++) {
            if (!lines.get(line).startsWith("  ")) {
                return Optional.empty();
            }
            item += lines.get(line).startsWith(ITEM) ? 1 : 0;
        }
        return item < 0 ? Optional.empty() : Optional.of(item);
    }

    private static <T> List<T> without(List<T> items, Set<Integer> dropped) {
        var left = new ArrayList<T>();
        for (int i = 0; i < items.size(); i++) {
            if (!dropped.contains(i)) {
                left.add(items.get(i));
            }
        }
        return left;
    }
}
