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
    static String status(InvariantRun check) {
        return check.status() + (check.status() == Status.FAILED && check.expected() ? " as expected" : "");
    }

    /** Returns the first violation of a check, or what it examined, or why it examined nothing. */
    static String detail(InvariantRun check) {
        return switch (check.status()) {
            case FAILED ->
                check.violations().get(0)
                        + (check.violations().size() > 1
                                ? " (and " + (check.violations().size() - 1) + " more)"
                                : "");
            case PASSED -> examined(check) + (check.reason().isEmpty() ? "" : "; not examined: " + check.reason());
            case SKIPPED, NOT_APPLICABLE -> check.reason();
        };
    }

    private static String examined(InvariantRun check) {
        return Amounts.count(check.examined()) + " " + plural(check.unit(), check.examined());
    }

    /** Returns the unit of a check in the form that follows the given number. */
    public static String plural(String unit, long count) {
        String suffix = unit.endsWith("ch") || unit.endsWith("s") ? "es" : "s";
        return count == 1 ? unit : unit + suffix;
    }

    /** Returns one line for each anomaly that a check tolerated, with the reason. */
    public static List<String> tolerated(InvariantRun check) {
        return check.tolerated().stream()
                .map(tolerated -> tolerated.anomaly() + " (tolerated: " + tolerated.reason() + ")")
                .toList();
    }

    /** Returns one line that counts the checks by status, names the skipped ones, and counts tolerated anomalies. */
    public static String summary(RunResult run) {
        long met = run.expectations().stream().filter(ExpectationRun::passed).count();
        long failed = run.expectations().stream()
                        .filter(ExpectationRun::failsRun)
                        .count()
                + run.invariants().stream().filter(InvariantRun::failsRun).count();
        long expected = run.invariants().stream()
                .filter(check -> check.status() == Status.FAILED && check.expected())
                .count();
        var skipped = Stream.concat(
                        run.expectations().stream()
                                .filter(check -> check.status() == Status.SKIPPED)
                                .map(ExpectationRun::name),
                        with(run, Status.SKIPPED).stream().map(InvariantRun::name))
                .toList();
        long partial = with(run, Status.PASSED).stream()
                .filter(check -> !check.reason().isEmpty())
                .count();
        long tolerated = run.invariants().stream()
                .mapToLong(check -> check.tolerated().size())
                .sum();
        var parts = new ArrayList<String>();
        parts.add(met + with(run, Status.PASSED).size() + " passed"
                + (partial == 0 ? "" : " (" + partial + " with exemptions)"));
        add(parts, failed, "failed");
        add(parts, expected, "failed as expected");
        add(
                parts,
                skipped.size(),
                skipped.size() > NAMED_MAX ? "skipped" : "skipped (" + String.join("; ", skipped) + ")");
        add(parts, with(run, Status.NOT_APPLICABLE).size(), "not applicable");
        add(parts, tolerated, tolerated == 1 ? "anomaly tolerated" : "anomalies tolerated");
        return String.join(", ", parts);
    }

    private static List<InvariantRun> with(RunResult run, Status status) {
        return run.invariants().stream()
                .filter(check -> check.status() == status)
                .toList();
    }

    private static void add(List<String> parts, long count, String words) {
        if (count > 0) {
            parts.add(Amounts.count(count) + " " + words);
        }
    }
}
