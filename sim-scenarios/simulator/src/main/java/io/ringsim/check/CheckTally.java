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
    private final Set<String> skipped = new LinkedHashSet<>();
    private long examined;
    private String inapplicable = "";

    /** Counts things that the check has judged, whatever it found. Things that are exempt do not count. */
    public CheckTally examined(long count) {
        examined += count;
        return this;
    }

    public CheckTally violation(Violation violation) {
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
                : violation(violation);
    }

    /** Records that the check left something out. Each distinct reason is reported once. */
    public CheckTally skip(String reason) {
        skipped.add(reason);
        return this;
    }

    /** Adds the result of one more evaluation of the check. */
    public CheckTally add(CheckResult result) {
        examined += result.examined();
        violations.addAll(result.violations());
        tolerated.addAll(result.tolerated());
        skipped.addAll(result.skipped());
        if (inapplicable.isEmpty()) {
            inapplicable = result.inapplicable();
        }
        return this;
    }

    public CheckResult result() {
        return new CheckResult(examined, violations, tolerated, List.copyOf(skipped), inapplicable);
    }
}
