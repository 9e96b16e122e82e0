package io.ringsim.run;

import io.ringsim.check.ErrorChecks;
import io.ringsim.check.InvariantChecks;
import io.ringsim.hardware.UnreadableDiskException;
import io.ringsim.history.EarlyEnd;
import io.ringsim.history.RequestCounts;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunWarnings;
import io.ringsim.input.BadInputException;
import io.ringsim.plugin.PluginException;
import io.ringsim.process.RunningRing;
import io.ringsim.runtime.ActorFailedException;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.CqlStep;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.Crash;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.RunningWorkload;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last phase of a run, which also follows an early end. Finishes the checks, and decides whether and why the run has failed. */
final class RunVerdict {
    /** The violation that fails a run, with the text for {@link RunResult#reason}. */
    private record Failure(Violation violation, String reason) {
        static Failure of(String source, Violation violation) {
            return new Failure(violation, source + ": " + violation.message());
        }

        static Failure of(Violation violation) {
            return of(violation.headline(), violation);
        }
    }

    private final RunParts parts;
    private final RunningRing ring;
    private final InvariantChecks invariants;
    private final ResultCollector results;

    RunVerdict(RunParts parts) {
        this.parts = parts;
        this.ring = parts.ring;
        this.invariants = parts.invariants;
        this.results = new ResultCollector(parts);
    }

    /**
     * Returns the result of a run that has ended.
     *
     * @param reachedLimit the limit that ended the run early, if any
     * @param testFailure the failure of the Java test that drove the run, if any
     */
    RunResult conclude(Optional<EarlyEnd> reachedLimit, Optional<String> testFailure) {
        var failedTest = testFailure.map(this::failureOfTest);
        // A run that a check has ended is complete: it would never have gone further.
        boolean isCutShort = reachedLimit
                .filter(end -> end.kind() != EarlyEnd.Kind.CHECK_FAILED)
                .isPresent();
        if (isCutShort) {
            skipUndecided();
        }
        finishChecks(isCutShort);

        parts.clients.reportResponses();
        var statementCounts = parts.statements.checks().checkResponses();
        parts.clients.reportLosses(parts.statements.checks().lostWrites());

        var histories =
                parts.history.workloads().stream().map(RunningWorkload::history).toList();
        if (!histories.isEmpty()) {
            parts.listener.onHistory(histories);
        }
        parts.rethrowPluginFailure();
        return buildResult(reachedLimit, failedTest, statementCounts);
    }

    /** Reports as not checked what the rest of the run would have decided. */
    private void skipUndecided() {
        if (parts.checker.requestsOpenSince().isPresent()) {
            Stream.of(Check.READS_ARE_CONSISTENT, Check.REQUESTS_SUCCEED)
                    .forEach(check -> invariants.skip(check, "the requests that were still open"));
        }
        // A fault can hold back the messages and hints of a write.
        var quietAt = parts.faults.lastChange().plus(parts.scenario().clientTimeout());
        boolean mayDeliverWrites =
                ring.now().compareTo(quietAt) < 0 || parts.faults.isActive(fault -> !(fault instanceof Crash));
        if (mayDeliverWrites
                || parts.timeline.hasOperationsLeft()
                || parts.timeline.hasUnfinished(RunVerdict::mayChangeData)) {
            parts.statements.checks().skipLostWrites();
        }
    }

    private static boolean mayChangeData(Step.Action action) {
        return action instanceof ClientStep.Request
                || (action instanceof CqlStep statement && statement.kind() != CqlStep.Kind.READ);
    }

    /** Ends the faults and sessions that are left, and reports the checks that have observed the whole run. */
    private void finishChecks(boolean isCutShort) {
        ring.streams().recordLastSteps(ring::endShortcuts);
        parts.watchers.membership().finish();
        if (!parts.history.workloads().isEmpty()) {
            long successes = parts.availability().orElseThrow().serialSuccessCount();
            invariants.report(Check.CONDITIONAL_WRITES_ARE_LINEARIZABLE, CheckResult.of(successes, List.of()));
        }
        parts.statements.checks().reportUnjudged();
        parts.hangs.finish();
        parts.faults.close();
        parts.log.sessions().close(ring.now(), ring.streams()::current);
        parts.watchers.sources().finish();
        parts.streamChecks()
                .check(
                        parts.watchers.sendingRates(),
                        parts.watchers.sendWindows(),
                        parts.watchers.carriedBytes(),
                        isCutShort);
    }

    /**
     * Returns the failure of a test that has thrown. A fatal violation also makes the test throw, so if there is one,
     * it is reported in place of the exception.
     */
    private Failure failureOfTest(String message) {
        var thrown = Failure.of(Violation.of(ViolationKind.TEST_FAILED, message));
        return new Failure(invariants.fatalViolation().orElse(thrown.violation()), thrown.reason());
    }

    private RunResult buildResult(
            Optional<EarlyEnd> reachedLimit, Optional<Failure> testFailure, List<RequestCounts> statementCounts) {
        parts.scenario().metrics().forEach(parts::sampleCustomMetric);
        parts.log.load().sampleAll();
        var findings = parts.checker.evaluateAll();
        var nodes = results.nodes();
        invariants.report(Check.ASSERTIONS_HOLD, parts.assertions.result());
        invariants.report(Check.NO_ACTOR_THROWS, ErrorChecks.checkActorFailures(ring));
        invariants.report(Check.FILES_ARE_READABLE, CheckResult.of(ring.storesRows() ? nodes.size() : 0, List.of()));

        var earlyEnd = reachedLimit.isEmpty() && invariants.hasFatalViolation()
                ? Optional.of(EarlyEnd.CHECK_FAILED)
                : reachedLimit;
        var earlyEndReason = earlyEnd.map(EarlyEnd::reason);
        var expectations = parts.checker.resultsOf(findings, earlyEndReason);
        var failure = testFailure.or(() -> firstFailure(expectations));
        // An operation may yet run out of space, which replaces the forecast, and which the scenario can expect.
        if (failure.isEmpty() && (reachedLimit.isEmpty() || !parts.timeline.hasOperationsLeft())) {
            failure = diskForecastFailure();
        }
        if (failure.isEmpty() && reachedLimit.isEmpty()) {
            failure = untriggeredStepFailure();
        }
        String reason = failure.map(Failure::reason).orElseGet(() -> describeUndecided(reachedLimit, expectations));

        boolean isDecided = reachedLimit.isEmpty() && expectations.stream().allMatch(RunResult.ExpectationRun::passed);
        var invariantRuns = invariants.results(earlyEndReason);
        // The queries above have delivered the pending messages, which can complete the request that failed the run.
        publishLastCounts();
        var workloadCounts = parts.availability().stream().flatMap(checker -> checker.counts().stream());
        var clients = results.clientsRun(
                Stream.concat(workloadCounts, statementCounts.stream()).toList());
        var result = results.collect(verdictOf(failure, isDecided))
                .withReason(reason)
                .withFailure(failure.map(Failure::violation))
                .withEarlyEnd(earlyEnd)
                .withInvariants(invariantRuns)
                .withExpectations(expectations)
                .withNodes(nodes)
                .withClients(clients);
        return RunWarnings.withDerivedWarnings(DefaultHardware.explain(results.withMetrics(result), parts));
    }

    /** Logs the requests of the last, partial interval. The clients of a run that ends early have not done so. */
    private void publishLastCounts() {
        parts.history.workloads().forEach(workload -> workload.publishCounts(ring.now()));
    }

    private static RunResult.Verdict verdictOf(Optional<Failure> failure, boolean isDecided) {
        if (failure.isPresent()) {
            return RunResult.Verdict.FAILED;
        }
        return isDecided ? RunResult.Verdict.PASSED : RunResult.Verdict.UNDECIDED;
    }

    /**
     * If the simulation cannot continue after the exception, abandons it and returns a failed result. Otherwise returns
     * empty.
     */
    Optional<RunResult> abortIfFatal(Throwable failure) {
        // After a failed assertion, an unexpected exception is probably its consequence.
        boolean mayBeConsequence = failure instanceof RuntimeException && !(failure instanceof BadInputException);
        if (mayBeConsequence
                && invariants.firstViolation().filter(Violation::isOfAssertion).isPresent()) {
            return abortIfAssertionFailed();
        }
        if (failure instanceof ActorFailedException || failure instanceof PluginException) {
            return Optional.of(abort(Check.NO_ACTOR_THROWS, ErrorChecks.exceptionViolation(failure)));
        }
        return failure instanceof UnreadableDiskException disk
                ? Optional.of(abort(Check.FILES_ARE_READABLE, ErrorChecks.unreadableDiskViolation(disk)))
                : Optional.empty();
    }

    /** Returns a failed result if the first violation is that of an assertion. */
    Optional<RunResult> abortIfAssertionFailed() {
        return invariants
                .firstViolation()
                .filter(Violation::isOfAssertion)
                .map(first -> abort(Failure.of(Check.ASSERTIONS_HOLD.title(), first)));
    }

    private RunResult abort(Check check, Violation violation) {
        invariants.report(check, CheckResult.of(1, List.of(violation)));
        return abort(Failure.of(check.title(), violation));
    }

    /** Abandons the simulation, whose nodes cannot be queried any more, and returns a result with this failure. */
    private RunResult abort(Failure failure) {
        invariants.report(Check.ASSERTIONS_HOLD, parts.assertions.result());
        parts.clients.reportResponses();
        parts.clients.reportLosses(List.of());
        publishLastCounts();
        var earlyEnd = new EarlyEnd(EarlyEnd.Kind.CHECK_FAILED, "the simulation was abandoned");
        var invariantRuns = invariants.results(Optional.of(earlyEnd.reason()));
        var expectations = parts.checker.skipAll(earlyEnd.reason());
        var result = results.collect(RunResult.Verdict.FAILED)
                .withReason(failure.reason())
                .withFailure(Optional.of(failure.violation()))
                .withEarlyEnd(Optional.of(earlyEnd))
                .withInvariants(invariantRuns)
                .withExpectations(expectations)
                .withNodes(List.of())
                .withClients(Optional.empty());
        ring.simulation().leave();
        return RunWarnings.withDerivedWarnings(result);
    }

    /** Returns the failure to report. A cause, such as a full disk, takes precedence over its possible consequences. */
    private Optional<Failure> firstFailure(List<RunResult.ExpectationRun> expectations) {
        var fullDisk = ErrorChecks.findFullDisk(ring).map(violation -> new Failure(violation, violation.message()));
        var violatedInvariant = invariants
                .firstViolation()
                .map(violation -> Failure.of(invariants.firstFailedCheck().orElseThrow(), violation));
        var unmetExpectation = expectations.stream()
                .filter(RunResult.ExpectationRun::failsRun)
                .map(this::failureOf)
                .findFirst();
        return fullDisk.or(() -> violatedInvariant).or(() -> unmetExpectation);
    }

    private Failure failureOf(RunResult.ExpectationRun expectation) {
        String cause = new FailureCauses(parts).explain(expectation);
        Violation violation = expectation.violation();
        return new Failure(
                violation.withMessage(violation.message() + cause),
                expectation.name() + ": " + expectation.detail() + cause);
    }

    /** Returns a failure if a disk could run out of space with other SSTable sizes than those of this seed. */
    private Optional<Failure> diskForecastFailure() {
        return parts.sampler
                .disks()
                .forecastRequiredSpace()
                .flatMap(ErrorChecks::findDiskShortage)
                .map(Failure::of);
    }

    private Optional<Failure> untriggeredStepFailure() {
        return parts.timeline
                .describeUntriggeredStep()
                .map(trigger -> Violation.of(
                                ViolationKind.STEP_NOT_TRIGGERED, trigger + parts.timeline.describeObservation())
                        .withCause(trigger))
                .map(Failure::of);
    }

    /** Returns the limit that ended the run and the questions that are undecided, or an empty string. */
    private String describeUndecided(Optional<EarlyEnd> reachedLimit, List<RunResult.ExpectationRun> expectations) {
        var skipped = expectations.stream()
                .filter(expectation -> expectation.status() == CheckResult.Status.SKIPPED)
                .map(RunResult.ExpectationRun::name);
        var disk = diskForecastFailure()
                .map(failure -> "the disk of " + failure.violation().nodes().getFirst() + " is large enough");
        String undecided = Stream.concat(skipped, disk.stream()).collect(Collectors.joining("; "));
        if (reachedLimit.isEmpty()) {
            return undecided.isEmpty() ? "" : "it is unknown whether " + undecided;
        }
        return reachedLimit.get().reason() + (undecided.isEmpty() ? "" : " before it was decided whether " + undecided);
    }
}
