package io.ringsim.report;

import io.ringsim.history.RunResult;
import io.ringsim.input.Problem;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.util.ArrayList;
import java.util.List;

/** Adds the warnings that a command printed when it read its input to a result, so that pages and JSON have them too. */
public final class InputWarnings {
    private InputWarnings() {}

    /** Returns the result with a warning for each problem that the run has not repeated. */
    public static RunResult addTo(RunResult result, List<Problem> problems) {
        var warnings = new ArrayList<>(result.warnings());
        warnings.addAll(missingFrom(warnings, problems));
        return result.withWarnings(warnings);
    }

    /** Returns a warning for each problem that is not among the known warnings. */
    public static List<Warning> missingFrom(List<Warning> known, List<Problem> problems) {
        var missing = new ArrayList<Warning>();
        for (var problem : problems) {
            var message = problem.file() + (problem.line() == 0 ? "" : ":" + problem.line()) + ": " + problem.what();
            if (known.stream().noneMatch(warning -> message.contains(warning.message()))) {
                // A baseline compares the subjects, which must not change when a line moves.
                missing.add(Warning.of(WarningKind.UNCERTAIN_INPUT, message, problem.remedy())
                        .withSubject(problem.file() + ": " + problem.what()));
            }
        }
        return missing.stream().distinct().toList();
    }
}
