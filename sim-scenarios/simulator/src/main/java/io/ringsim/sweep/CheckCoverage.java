package io.ringsim.sweep;

import io.ringsim.history.RunResult.InvariantRun;
import io.ringsim.verdict.CheckResult.Status;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How often one check really ran in a sweep. The four statuses count seeds, and add up to the number of seeds.
 *
 * @param ran the seeds in which the check passed or failed
 * @param examined the things examined in all seeds
 * @param unit what the check examines, as a singular noun
 * @param tolerated the anomalies tolerated in all seeds
 * @param skipReasons the number of skipped seeds for each reason
 */
public record CheckCoverage(
        String name,
        long ran,
        long passed,
        long failed,
        long skipped,
        long notApplicable,
        long examined,
        String unit,
        long tolerated,
        SortedMap<String, Long> skipReasons) {
    /** Returns the coverage of a check in one run. */
    static CheckCoverage of(InvariantRun check) {
        var reasons = new TreeMap<String, Long>();
        if (check.status() == Status.SKIPPED) {
            reasons.put(check.reason(), 1L);
        }
        long passed = count(check, Status.PASSED);
        long failed = count(check, Status.FAILED);
        return new CheckCoverage(
                check.name(),
                passed + failed,
                passed,
                failed,
                count(check, Status.SKIPPED),
                count(check, Status.NOT_APPLICABLE),
                check.examined(),
                check.unit(),
                check.tolerated().size(),
                reasons);
    }

    CheckCoverage plus(CheckCoverage other) {
        var reasons = new TreeMap<>(skipReasons);
        other.skipReasons.forEach((reason, seeds) -> reasons.merge(reason, seeds, Long::sum));
        return new CheckCoverage(
                name,
                ran + other.ran,
                passed + other.passed,
                failed + other.failed,
                skipped + other.skipped,
                notApplicable + other.notApplicable,
                examined + other.examined,
                unit,
                tolerated + other.tolerated,
                reasons);
    }

    private static long count(InvariantRun check, Status status) {
        return check.status() == status ? 1 : 0;
    }
}
