package io.ringsim.check;

import io.ringsim.check.exemption.ReadRules;
import io.ringsim.history.RunLog;
import io.ringsim.history.RunResult;
import io.ringsim.process.RingInspector;
import io.ringsim.scenario.CustomInvariant;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Scenario;
import io.ringsim.sim.Invariant;
import io.ringsim.sim.SimulatedRing;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Collects the results of all checks of a run. A check may report any number of times, and its results add up. */
public final class InvariantChecks {
    private final RingInspector ring;
    private final RunLog log;
    private final Scenario scenario;
    private final Map<Check, CheckTally> tallies = new EnumMap<>(Check.class);
    private final Map<Check, Long> evaluationCounts = new EnumMap<>(Check.class);
    private final Map<CustomInvariant, Invariant> customInvariants = new LinkedHashMap<>();
    private final Map<String, CheckTally> customTallies = new LinkedHashMap<>();
    private Optional<Violation> firstViolation = Optional.empty();
    private Optional<String> firstFailedCheck = Optional.empty();
    private Duration firstViolationAt = Duration.ZERO;
    private boolean hasFatalViolation;
    private boolean hasClients;
    private boolean hasStatements;

    public InvariantChecks(RingInspector ring, RunLog log, Scenario scenario) {
        this.scenario = scenario;
        this.ring = ring;
        this.log = log;
    }

    /** Evaluates a built-in invariant, if it applies to the scenario. */
    public void check(Check check, Supplier<CheckResult> invariant) {
        if (applies(check)) {
            report(check, invariant.get());
        }
    }

    /**
     * Checks the membership of a settled ring. An {@link UnheardChange} is found only now, and becomes the {@link
     * #firstViolation} if it has preceded that violation. It never fails a run that would otherwise pass.
     */
    public void checkMembership() {
        var check = Check.MEMBERSHIP_MATCHES_OPERATIONS;
        var result = RingInvariants.membershipMatchesOperations(ring);
        var cause = firstViolation
                .filter(any -> !hasFatalViolation && !isExpectedToFail(check.title()))
                .flatMap(any -> UnheardChange.findIn(ring))
                .filter(change -> change.endedAt().compareTo(firstViolationAt) < 0)
                .map(UnheardChange::toViolation);
        if (cause.isPresent()) {
            var violations = new ArrayList<>(result.violations());
            violations.removeIf(same -> same.kind() == cause.get().kind()
                    && same.nodes().equals(cause.get().nodes()));
            violations.addFirst(cause.get());
            result = CheckResult.of(result.examined(), violations);
            firstViolation = Optional.empty();
        }
        report(check, result);
    }

    /** Evaluates a built-in invariant that must hold at all times. A violation ends the run. */
    public void checkAlways(Check check, Supplier<CheckResult> invariant) {
        if (applies(check)) {
            reportAlways(check, invariant.get());
        }
    }

    /**
     * Records a preliminary result of a check that will be evaluated again at the end of the run. A result without violations
     * is discarded, so that it is not counted twice. A violation ends the run.
     */
    public void reportEarly(Check check, CheckResult result) {
        if (!result.violations().isEmpty()) {
            reportAlways(check, result);
        }
    }

    /** Records one evaluation of a check. A violation fails the run, which continues to its end. */
    public void report(Check check, CheckResult result) {
        report(check, result, ring.now());
    }

    /** Like {@link #report(Check, CheckResult)}, for a result that belongs to the given time. */
    public void report(Check check, CheckResult result, Duration at) {
        tallies.computeIfAbsent(check, any -> new CheckTally()).add(result);
        if (result.examined() > 0 || !result.violations().isEmpty()) {
            evaluationCounts.merge(check, 1L, Long::sum);
        }
        recordViolations(at, check.title(), result);
    }

    /** Evaluates a custom invariant, unless it has already failed. A violation fails the run, which continues. */
    public void check(CustomInvariant entry, SimulatedRing readOnlyRing) {
        var tally = customTallies.computeIfAbsent(entry.name(), any -> new CheckTally());
        if (!tally.result().violations().isEmpty()) {
            return;
        }
        Invariant invariant =
                customInvariants.computeIfAbsent(entry, any -> entry.plugin().get());
        var violations = invariant.violations(readOnlyRing).stream()
                .map(message ->
                        Violation.of(ViolationKind.CUSTOM_INVARIANT, message).withSubject(entry.name()))
                .toList();
        var result = CheckResult.of(/* examined= */ 1, violations);
        tally.add(result);
        recordViolations(ring.now(), entry.name(), result);
    }

    /** Logs the violations of a result, and remembers the run's first unexpected violation. */
    private void recordViolations(Duration at, String title, CheckResult result) {
        for (var violation : result.violations()) {
            log.logViolation(at, title, violation);
            if (firstViolation.isEmpty() && !isExpectedToFail(title)) {
                firstViolation = Optional.of(violation);
                firstViolationAt = at;
                firstFailedCheck = Optional.of(title);
            }
        }
    }

    /** Records one evaluation of a check that must hold at all times. A violation ends the run. */
    public void reportAlways(Check check, CheckResult result) {
        report(check, result);
        hasFatalViolation |= !result.violations().isEmpty() && !isExpectedToFail(check.title());
    }

    /** Records the acknowledged writes that no replica has any more. They fail the run, unless the scenario expects losses. */
    public void reportLostWrites(List<Violation> lost) {
        boolean isExpected = isExpectedToFail(Check.READS_ARE_CONSISTENT.title())
                || scenario.expect().stream().anyMatch(Expectation::allowsDocumentedLoss);
        var tally = new CheckTally();
        for (var write : lost) {
            tally.add(
                    write.withKind(ViolationKind.LOST_WRITE),
                    isExpected ? Optional.of(ReadRules.EXPECTED_LOSS) : Optional.empty());
        }
        if (!lost.isEmpty()) {
            report(Check.WRITES_ARE_DURABLE, tally.result());
        }
    }

    /** Records that a check was due, but could not be evaluated. */
    public void skip(Check check, String reason) {
        report(check, CheckResult.skipped(reason));
    }

    private boolean applies(Check check) {
        boolean hasRequestsToCheck = hasClients || (hasStatements && check == Check.REQUESTS_END);
        return check.scope() != Check.Scope.CLIENTS || hasRequestsToCheck;
    }

    /** Enables the checks that need clients. */
    public void onClientsStarted() {
        hasClients = true;
    }

    /** Enables the check for requests that stay in flight. */
    public void onStatementsStarted() {
        hasStatements = true;
    }

    /** Returns whether the scenario expects a violation. That expectation then decides the verdict. */
    private boolean isExpectedToFail(String title) {
        return scenario.expect().stream().anyMatch(expected -> expected.allowsViolationOf(title));
    }

    /** Returns the results so far, keyed by the title of the check. */
    public Map<String, CheckResult> currentResults() {
        var results = new LinkedHashMap<String, CheckResult>();
        tallies.forEach((check, tally) -> results.put(check.title(), tally.result()));
        customTallies.forEach((name, tally) -> results.put(name, tally.result()));
        return results;
    }

    /** Returns whether an invariant that must hold at all times has been violated. */
    public boolean hasFatalViolation() {
        return hasFatalViolation;
    }

    /** Returns the earliest unexpected violation. */
    public Optional<Violation> firstViolation() {
        return firstViolation;
    }

    /** Returns the title of the check that found the {@link #firstViolation}. */
    public Optional<String> firstFailedCheck() {
        return firstFailedCheck;
    }

    /** Returns the {@link #firstViolation}, if a violation has ended the run. */
    public Optional<Violation> fatalViolation() {
        return hasFatalViolation ? firstViolation : Optional.empty();
    }

    /**
     * Returns the result of every check, including those that never reported.
     *
     * @param earlyEnd why the run ended before the ring had settled; empty if it did not
     */
    public List<RunResult.InvariantRun> results(Optional<String> earlyEnd) {
        var runs = new ArrayList<RunResult.InvariantRun>();
        for (var check : Check.values()) {
            long evaluationCount = evaluationCounts.getOrDefault(check, 0L);
            runs.add(RunResult.InvariantRun.of(
                    check, evaluationCount, result(check, earlyEnd), isExpectedToFail(check.title())));
        }
        var customNames = scenario.invariants().stream()
                .map(CustomInvariant::name)
                .distinct()
                .toList();
        for (var name : customNames) {
            runs.add(RunResult.InvariantRun.ofCustom(name, customResult(name, earlyEnd), isExpectedToFail(name)));
        }
        return runs.stream()
                .map(run -> firstFailedCheck.equals(Optional.of(run.name())) ? run.asFailedFirst() : run)
                .toList();
    }

    private CheckResult customResult(String name, Optional<String> earlyEnd) {
        var result = customTallies.getOrDefault(name, new CheckTally()).result();
        return result.examined() > 0 ? result : CheckResult.skipped("the run ended early: " + earlyEnd.orElse(""));
    }

    /** Returns the accumulated result of a check. If the check examined nothing and gave no reason, supplies a reason. */
    private CheckResult result(Check check, Optional<String> earlyEnd) {
        var result = tallies.getOrDefault(check, new CheckTally()).result();
        if (result.status() != CheckResult.Status.NOT_APPLICABLE
                || !result.inapplicable().isEmpty()) {
            return result;
        }
        if (check.scope() == Check.Scope.HOSTS && !ring.hasHosts()) {
            return CheckResult.notApplicable("only membership akka-cluster runs whole hosts");
        }
        if (!applies(check)) {
            return CheckResult.notApplicable("the scenario has no workload");
        }
        return earlyEnd.map(reason -> CheckResult.skipped("the run ended early: " + reason))
                .orElse(result);
    }
}
