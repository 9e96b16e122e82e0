package io.ringsim.file;

import io.ringsim.input.Suggestion;
import io.ringsim.scenario.fault.Faults;
import io.ringsim.yaml.Keys;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Matches the value of {@code do} or {@code fault} with the names of both operations and faults. */
final class StepNames {
    private StepNames() {}

    private static List<String> allNames() {
        return Stream.concat(TimelineReader.OPERATIONS.stream(), Faults.names().stream())
                .toList();
    }

    /** Returns the step with the usual spelling of its operation or fault: {@code rolling-restart} for {@code Rolling_Restart}. */
    static Keys normalize(Keys step) {
        var key = step.peek("do").isPresent() ? "do" : "fault";
        return step.peekText(key)
                .flatMap(name -> Suggestion.findSameWord(name, allNames()))
                .map(name -> step.with(key, name))
                .orElse(step);
    }

    /** Returns the operation that the value of {@code fault} probably stands for, if any. */
    static Optional<String> operationFor(String fault) {
        return Suggestion.findClosest(fault, allNames()).filter(TimelineReader.OPERATIONS::contains);
    }

    /** Returns the remedy for an unknown value of {@code do}. */
    static String operationRemedy(String name) {
        return Suggestion.findClosest(name, allNames())
                .filter(suggestion -> !TimelineReader.OPERATIONS.contains(suggestion))
                .map(fault ->
                        "use fault: " + fault + (fault.equals("kill") ? ", or fault: crash for a power loss" : ""))
                .orElseGet(() -> Suggestion.remedy(name, TimelineReader.OPERATIONS));
    }
}
