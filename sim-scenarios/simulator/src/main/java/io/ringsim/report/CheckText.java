package io.ringsim.report;

import io.ringsim.data.Amounts;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.ExpectationRun;
import io.ringsim.history.RunResult.InvariantRun;
import io.ringsim.verdict.CheckResult.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The wording of check results, which the command and all reports share. */
public final class CheckText {
    /** The number of skipped checks that the summary names. */
    private static final int NAMED_MAX = 3;

    private CheckText() {}

    /** Returns the status of a check, such as {@code passed} or {@code failed as expected}. */
    static String describeStatus(InvariantRun check) {
        return check.status() + (check.status() == Status.FAILED && check.expected() ? " as expected" : "");
    }

    /**
     * Returns the first violation of a failed check, the number of items that a passed check examined, or the reason why
     * the check did not run.
     */
    static String describeDetail(InvariantRun check) {
        return switch (check.status()) {
            case FAILED ->
                check.violations().get(0)
                        + (check.violations().size() > 1
                                ? " (and " + (check.violations().size() - 1) + " more)"
                                : "");
            case PASSED ->
                describeExamined(check) + (check.reason().isEmpty() ? "" : "; not examined: " + check.reason());
            case SKIPPED, NOT_APPLICABLE -> check.reason();
        };
    }

    private static String describeExamined(InvariantRun check) {
        return Amounts.count(check.examined()) + " " + pluralize(check.unit(), check.examined());
    }

    /** Returns the unit that a check counts, in the singular if {@code count} is 1 and otherwise in the plural. */
    public static String pluralize(String unit, long count) {
        String suffix = unit.endsWith("ch") || unit.endsWith("s") ? "es" : "s";
        return count == 1 ? unit : unit + suffix;
    }

    /** Returns one line for each anomaly that a check tolerated, with the reason. */
    public static List<String> describeTolerated(InvariantRun check) {
        return check.tolerated().stream()
                .map(tolerated -> tolerated.anomaly() + " (tolerated: " + tolerated.reason() + ")")
                .toList();
    }

    /** Returns one line that counts the checks by status, names the skipped ones, and counts tolerated anomalies. */
    public static String summary(RunResult run) {
        long passedExpectations =
                run.expectations().stream().filter(ExpectationRun::passed).count();
        long failedExpectations =
                run.expectations().stream().filter(ExpectationRun::failsRun).count();
        long failedInvariants =
                run.invariants().stream().filter(InvariantRun::failsRun).count();
        long expectedFailures = expectedViolations(run).size();
        List<String> skipped = skippedNames(run);
        long exemptedChecks = invariantsWith(run, Status.PASSED).stream()
                .filter(check -> !check.reason().isEmpty())
                .count();
        long anomalies = run.invariants().stream()
                .mapToLong(check -> check.tolerated().size())
                .sum();

        var parts = new ArrayList<String>();
        parts.add(passedExpectations + invariantsWith(run, Status.PASSED).size() + " passed"
                + (exemptedChecks == 0 ? "" : " (" + exemptedChecks + " with exemptions)"));
        addUnlessZero(parts, failedExpectations + failedInvariants, "failed");
        addUnlessZero(parts, expectedFailures, "failed as expected");
        addUnlessZero(
                parts,
                skipped.size(),
                skipped.size() > NAMED_MAX ? "skipped" : "skipped (" + String.join("; ", skipped) + ")");
        addUnlessZero(parts, invariantsWith(run, Status.NOT_APPLICABLE).size(), "not applicable");
        addUnlessZero(parts, anomalies, anomalies == 1 ? "anomaly tolerated" : "anomalies tolerated");
        return String.join(", ", parts);
    }

    /** Returns the names of the invariants that were violated as the scenario expects. */
    static List<String> expectedViolations(RunResult run) {
        return invariantsWith(run, Status.FAILED).stream()
                .filter(InvariantRun::expected)
                .map(InvariantRun::name)
                .toList();
    }

    private static List<String> skippedNames(RunResult run) {
        var expectations = run.expectations().stream()
                .filter(check -> check.status() == Status.SKIPPED)
                .map(ExpectationRun::name);
        var invariants = invariantsWith(run, Status.SKIPPED).stream().map(InvariantRun::name);
        return Stream.concat(expectations, invariants).toList();
    }

    private static List<InvariantRun> invariantsWith(RunResult run, Status status) {
        return run.invariants().stream()
                .filter(check -> check.status() == status)
                .toList();
    }

    private static void addUnlessZero(List<String> parts, long count, String words) {
        if (count > 0) {
            parts.add(Amounts.count(count) + " " + words);
        }
    }
}
