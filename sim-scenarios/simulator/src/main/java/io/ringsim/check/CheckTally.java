package io.ringsim.check;

import io.ringsim.check.exemption.Exemption;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Accumulates the {@link CheckResult} of one check. Not thread-safe. */
public final class CheckTally {
    private final List<Violation> violations = new ArrayList<>();
    private final List<CheckResult.Tolerated> tolerated = new ArrayList<>();
    private final Set<String> skipReasons = new LinkedHashSet<>();
    private long examinedCount;
    private String inapplicableReason = "";

    /** Adds to the number of items that the check has examined, whether they passed or failed. Exempt items do not count. */
    public CheckTally addExamined(long count) {
        examinedCount += count;
        return this;
    }

    public CheckTally addViolation(Violation violation) {
        violations.add(violation);
        return this;
    }

    /** Records an anomaly that a rule allows. */
    public CheckTally tolerate(ViolationKind kind, String anomaly, Exemption exemption) {
        tolerated.add(new CheckResult.Tolerated(Optional.of(kind), anomaly, exemption.toString()));
        return this;
    }

    /** Records a violation, unless it has an exemption. */
    public CheckTally add(Violation violation, Optional<Exemption> exemption) {
        return exemption.isPresent()
                ? tolerate(violation.kind(), violation.message(), exemption.get())
                : addViolation(violation);
    }

    /** Records that the check left something out. Each distinct reason is reported once. */
    public CheckTally skip(String reason) {
        skipReasons.add(reason);
        return this;
    }

    /** Adds the result of one more evaluation of the check. */
    public CheckTally add(CheckResult result) {
        examinedCount += result.examined();
        violations.addAll(result.violations());
        tolerated.addAll(result.tolerated());
        skipReasons.addAll(result.skipped());
        if (inapplicableReason.isEmpty()) {
            inapplicableReason = result.inapplicable();
        }
        return this;
    }

    public CheckResult result() {
        return new CheckResult(examinedCount, violations, tolerated, List.copyOf(skipReasons), inapplicableReason);
    }
}
