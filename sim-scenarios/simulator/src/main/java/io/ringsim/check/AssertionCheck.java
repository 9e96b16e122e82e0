package io.ringsim.check;

import io.ringsim.probe.Assertion;
import io.ringsim.probe.AssertionFailedException;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Counts the evaluations of each {@link Assertion} in a run, and ends the run when one fails. */
public final class AssertionCheck {
    private final Map<Assertion, Long> evaluationCounts = new EnumMap<>(Assertion.class);
    /** Null until {@link #reportTo} is called, because the checks of a run are created after its ring has started. */
    private @Nullable InvariantChecks invariants;

    private Optional<Violation> violation = Optional.empty();

    /** Subscribes to a ring that has no nodes yet. A failure is kept until {@link #reportTo} is called. */
    public void observe(RingInspector ring) {
        ring.probes()
                .observeAssertions(
                        assertion -> evaluationCounts.merge(assertion, 1L, Long::sum),
                        (failure, owner) -> onFailure(ring, failure, owner));
    }

    /** Starts to report failures, including one that happened while the ring started. */
    public void reportTo(InvariantChecks checks) {
        invariants = checks;
        violation = violation.map(early -> early.withPrefix("while the ring started, "));
        maybeReport();
    }

    /** Reports only the first failure, because later ones may be its consequences. */
    private void onFailure(RingInspector ring, AssertionFailedException failure, Optional<NodeId> owner) {
        if (violation.isEmpty()) {
            violation = Optional.of(AssertionFacts.toViolation(ring, failure, owner));
            maybeReport();
        }
    }

    private void maybeReport() {
        if (invariants != null && violation.isPresent()) {
            invariants.reportAlways(Check.ASSERTIONS_HOLD, CheckResult.of(/* examined= */ 0, List.of(violation.get())));
        }
    }

    /** Returns whether an assertion has failed, and the run must end. */
    public boolean endsRun() {
        return violation.isPresent() && invariants != null && invariants.hasFatalViolation();
    }

    /** Returns the number of evaluations, for the end of the run. */
    public CheckResult result() {
        return CheckResult.of(
                evaluationCounts.values().stream().mapToLong(Long::longValue).sum(), List.of());
    }

    /** Returns how often each assertion was evaluated, by name. Omits those that never were. */
    public SortedMap<String, Long> counts() {
        var byName = new TreeMap<String, Long>();
        evaluationCounts.forEach((assertion, count) -> byName.put(assertion.toString(), count));
        return byName;
    }
}
