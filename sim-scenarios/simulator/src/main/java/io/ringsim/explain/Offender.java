package io.ringsim.explain;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.ringsim.history.RunResult;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.Violation;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The key or range that a data check of a run complained about.
 *
 * @param check the name of the invariant or expectation
 */
public record Offender(String check, @JsonUnwrapped DataLocation location) {
    /** Returns the offender of the check that failed the run, or else of the first check that names one. */
    public static Optional<Offender> first(RunResult run) {
        return all(run).findFirst();
    }

    /** Returns whether {@code explain} shows the cause of a failure: a check has named data, or an assertion has failed. */
    public static boolean hasExplanation(RunResult run) {
        return first(run).isPresent()
                || run.failure().filter(Violation::isOfAssertion).isPresent();
    }

    /** Returns whether the run failed because of something that names no data. */
    public static boolean hasFailedWithoutOffender(RunResult run) {
        boolean failedFirstWithoutData = run.invariants().stream()
                .anyMatch(check ->
                        check.failedFirst() && locations(check).findAny().isEmpty());
        return run.outcome() == RunResult.Verdict.FAILED && (first(run).isEmpty() || failedFirstWithoutData);
    }

    /** Returns the offenders of all checks: of the invariants, then of the expectations, and failed ones first. */
    static Stream<Offender> all(RunResult run) {
        var invariants = run.invariants().stream()
                .sorted(Comparator.comparing(RunResult.InvariantRun::expected)
                        .thenComparing(check -> !check.failedFirst()))
                .flatMap(check -> locations(check).map(location -> new Offender(check.name(), location)));
        var expectations = run.expectations().stream()
                .sorted(Comparator.comparing(RunResult.ExpectationRun::passed))
                .flatMap(check -> check.location().stream().map(location -> new Offender(check.name(), location)));
        return Stream.concat(invariants, expectations);
    }

    private static Stream<DataLocation> locations(RunResult.InvariantRun check) {
        return check.findings().stream().flatMap(violation -> violation.location().stream());
    }
}
