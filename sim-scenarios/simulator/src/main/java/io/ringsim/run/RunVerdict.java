package io.ringsim.run;

import io.ringsim.check.ErrorChecks;
import io.ringsim.check.InvariantChecks;
import io.ringsim.check.StreamChecks;
import io.ringsim.check.expectation.MetricThreshold;
import io.ringsim.data.Amounts;
import io.ringsim.file.PluginChecks;
import io.ringsim.hardware.UnreadableDiskException;
import io.ringsim.history.EarlyEnd;
import io.ringsim.history.Overload;
import io.ringsim.history.PhaseRun;
import io.ringsim.history.RequestCounts;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunText;
import io.ringsim.history.RunWarnings;
import io.ringsim.input.BadInputException;
import io.ringsim.metric.Bound;
import io.ringsim.metric.Measurements;
import io.ringsim.metric.Period;
import io.ringsim.metric.Phase;
import io.ringsim.plugin.PluginException;
import io.ringsim.process.RunningRing;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.ActorFailedException;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Impact;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import io.ringsim.workload.History;
import io.ringsim.workload.RunningWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last phase of a run, which also follows an early end. Closes the checks, and builds the {@link RunResult}. */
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

    /** A run that ends sooner after its change has only waited for the ring to settle. */
    private static final Duration SETTLING_TIME = Duration.ofMinutes(2);

    private final RunParts parts;
    private final RunningRing ring;
    private final InvariantChecks invariants;

    RunVerdict(RunParts parts) {
        this.parts = parts;
        this.ring = parts.ring;
        this.invariants = parts.invariants;
    }

    /**
     * Returns the result of a run that has ended.
     *
     * @param limit the limit that ended the run early, if any
     * @param testFailure the failure of the Java test that drove the run, if any
     */
    RunResult conclude(Optional<EarlyEnd> limit, Optional<String> testFailure) {
        var failedTest = testFailure.map(this::failureOfTest);
        finishChecks();

        parts.clients.reportResponses();
        var counts = Stream.concat(
                        parts.availability().stream().flatMap(judged -> judged.counts().stream()),
                        parts.statements.checks().checkResponses().stream())
                .toList();
        parts.clients.reportLosses(parts.statements.checks().lostWrites());

        var histories =
                parts.history.workloads().stream().map(RunningWorkload::history).toList();
        if (!histories.isEmpty()) {
            parts.listener.onHistory(histories);
        }
        parts.rethrowPluginFailure();
        return judge(limit, failedTest, histories, counts);
    }

    /** Ends the faults and sessions that are left, and reports the checks that have observed the whole run. */
    private void finishChecks() {
        ring.endShortcuts();
        parts.watchers.membership().finish();
        if (!parts.history.workloads().isEmpty()) {
            long successes = parts.availability().orElseThrow().serialSuccesses();
            invariants.report(Check.CONDITIONAL_WRITES_ARE_LINEARIZABLE, CheckResult.of(successes, List.of()));
        }
        parts.hangs.conclude();
        parts.faults.close();
        parts.log.sessions().close(ring.now());
        parts.watchers.sources().finish();
        new StreamChecks(parts.scenario(), ring, parts.log, parts.streams, invariants)
                .check(parts.watchers.sendingRates(), parts.watchers.sendWindows());
    }

    /** A violation that ends the run also makes its test throw, and is then the real failure. */
    private Failure failureOfTest(String message) {
        var thrown = Failure.of(Violation.of(ViolationKind.TEST_FAILED, message));
        return new Failure(invariants.fatalViolation().orElse(thrown.violation()), thrown.reason());
    }

    private RunResult judge(
            Optional<EarlyEnd> limit,
            Optional<Failure> testFailure,
            List<History> histories,
            List<RequestCounts> counts) {
        parts.scenario().metrics().forEach(parts::sample);
        parts.log.load().sampleAll();
        var findings = parts.checker.findings();
        var nodes = nodes();
        invariants.report(Check.ASSERTIONS_HOLD, parts.assertions.evaluated());
        invariants.report(Check.NO_ACTOR_THROWS, ErrorChecks.noActorThrows(ring));
        invariants.report(Check.FILES_ARE_READABLE, CheckResult.of(ring.storesRows() ? nodes.size() : 0, List.of()));

        var earlyEnd =
                limit.or(() -> invariants.hasFatalViolation() ? Optional.of(EarlyEnd.CHECK_FAILED) : Optional.empty());
        var expectations = findings.stream()
                .map(finding -> RunResult.ExpectationRun.of(finding, earlyEnd.map(EarlyEnd::reason)))
                .toList();
        var failure = testFailure
                .or(() -> firstFailure(expectations))
                .or(() -> limit.isPresent() ? Optional.empty() : untriggeredStep());
        var reason = failure.map(Failure::reason)
                .or(() -> limit.map(reached -> reached.reason() + undecidedClause(findings)));

        var verdictWithoutFailure = limit.isPresent() ? RunResult.Verdict.UNDECIDED : RunResult.Verdict.PASSED;
        var verdict = failure.isPresent() ? RunResult.Verdict.FAILED : verdictWithoutFailure;
        var result = result(
                verdict,
                reason.orElse(""),
                failure.map(Failure::violation),
                earlyEnd,
                invariants.results(earlyEnd.map(EarlyEnd::reason)),
                expectations,
                nodes,
                clientsRun(histories, counts));
        return RunWarnings.addedTo(withMetrics(result));
    }

    /** Returns the statistics of the requests, or empty if the run had no traffic, workload or statement. */
    private Optional<RunResult.ClientsRun> clientsRun(List<History> histories, List<RequestCounts> counts) {
        if (parts.traffic.requests().isEmpty()
                && histories.isEmpty()
                && parts.statements.measured().isEmpty()) {
            return Optional.empty();
        }
        var workloadRequests = histories.stream().flatMap(history -> history.requests().stream());
        var requests = Stream.concat(workloadRequests, parts.statements.measured().stream())
                .toList();
        return Optional.of(RunResult.ClientsRun.of(requests, parts.traffic.requests(), parts.timeline.steps(), counts));
    }

    /** Returns the value of each metric by column, without those that include steps which the run has cut short. */
    private static Map<String, Double> metricValues(RunResult result, Measurements measurements) {
        // The times of such steps would make a failure look fast.
        boolean isCutShort = result.earlyEnd().isPresent()
                || result.operations().stream()
                        .anyMatch(operation -> operation.outcome() == Expectation.Outcome.UNFINISHED);
        var table = measurements.table();
        var metrics = new LinkedHashMap<String, Double>();
        table.values(measurements).forEach((metric, value) -> {
            if (!isCutShort || !table.includesRunningSteps(metric)) {
                metrics.put(metric.column(), value);
            }
        });
        return metrics;
    }

    private RunResult withMetrics(RunResult result) {
        var measurements = parts.measurements();
        parts.listener.onMeasurements(measurements);
        var table = measurements.table();
        var metrics = metricValues(result, measurements);

        var warnings = new ArrayList<>(result.warnings());
        warnings.addAll(parts.sampler.repairsDue());
        var bounds = new ArrayList<Bound>();
        for (var expectation : parts.scenario().expect()) {
            if (expectation instanceof MetricThreshold threshold) {
                bounds.add(threshold.bound(table));
                threshold.uncertainty(parts.checker).ifPresent(warnings::add);
            }
        }

        return result.withMetrics(metrics)
                .withWarnings(warnings)
                .withPluginMetrics(table.plugins())
                .withFullestDisk(parts.sampler.disks().fullest())
                .withPhases(phases(measurements))
                .withBounds(bounds)
                .withWorstMinute(measurements
                        .worstMinute()
                        .map(minute -> new PhaseRun.WorstMinute(
                                minute.from(),
                                measurements.declared().in(List.of(minute)).stats())))
                .withRisk(parts.sampler.risk())
                .withOverloads(parts.log.load().overloads());
    }

    private List<PhaseRun> phases(Measurements run) {
        boolean endsWithChange = endsSoonAfterChange(run);
        var phases = new ArrayList<PhaseRun>();
        run.phases().forEach((phase, period) -> {
            var periods =
                    List.of(phase == Phase.DURING && endsWithChange ? new Period(period.from(), run.now()) : period);
            var disk = parts.sampler
                    .disks()
                    .fullest(
                            gauge -> phase == Phase.AFTER && endsWithChange ? gauge.end(periods) : gauge.peak(periods));
            phases.add(PhaseRun.of(phase, period, run, parts.log.load(), disk));
        });
        return phases;
    }

    private static boolean endsSoonAfterChange(Measurements run) {
        var change = run.phases().get(Phase.DURING);
        if (change == null) {
            return false;
        }
        var timeAfterChange = run.now().minus(change.until()).minus(Period.total(run.extension()));
        return timeAfterChange.compareTo(SETTLING_TIME) < 0;
    }

    /** Returns a failed result if the exception is one that ends the simulation. */
    Optional<RunResult> abortIfFatal(Throwable failure) {
        boolean mayBeConsequence = failure instanceof RuntimeException && !(failure instanceof BadInputException);
        if (mayBeConsequence
                && invariants.firstViolation().filter(Violation::isOfAssertion).isPresent()) {
            return abortIfAssertionFailed();
        }
        if (failure instanceof ActorFailedException || failure instanceof PluginException) {
            return Optional.of(abort(Check.NO_ACTOR_THROWS, ErrorChecks.thrown(failure)));
        }
        return failure instanceof UnreadableDiskException disk
                ? Optional.of(abort(Check.FILES_ARE_READABLE, ErrorChecks.unreadable(disk)))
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
        invariants.report(Check.ASSERTIONS_HOLD, parts.assertions.evaluated());
        parts.clients.reportResponses();
        parts.clients.reportLosses(List.of());
        var earlyEnd = new EarlyEnd(EarlyEnd.Kind.CHECK_FAILED, "the simulation was abandoned");
        var invariantRuns = invariants.results(Optional.of(earlyEnd.reason()));
        var result = result(
                RunResult.Verdict.FAILED,
                failure.reason(),
                Optional.of(failure.violation()),
                Optional.of(earlyEnd),
                invariantRuns,
                parts.checker.skipAll(earlyEnd.reason()),
                List.of(),
                Optional.empty());
        ring.simulation().leave();
        return RunWarnings.addedTo(result);
    }

    private RunResult result(
            RunResult.Verdict verdict,
            String reason,
            Optional<Violation> failure,
            Optional<EarlyEnd> earlyEnd,
            List<RunResult.InvariantRun> invariantRuns,
            List<RunResult.ExpectationRun> expectations,
            List<RunResult.NodeRun> nodes,
            Optional<RunResult.ClientsRun> requests) {
        return RunResult.of(parts.scenario().name(), ring.seed(), verdict)
                .withProfile(Optional.of(parts.scenario().profile().toString()))
                .withMembership(Optional.of(parts.scenario().membership().toString()))
                .withReason(reason)
                .withVirtualTime(ring.now())
                .withEvents(ring.simulation().trace().events())
                .withTraceHash(String.format("%016x", ring.simulation().trace().hash()))
                .withOperations(parts.log.operations(ring.now(), parts.operations::isExpected))
                .withInvariants(invariantRuns)
                .withExpectations(expectations)
                .withNetwork(networkCounters())
                .withFaults(parts.log.faults().results())
                .withSteps(parts.timeline.steps())
                .withNodes(nodes)
                .withClients(requests)
                .withResources(parts.log.load().resources())
                .withBacklogs(parts.log.load().backlogs())
                .withEarlyEnd(earlyEnd)
                .withTokenAllocation(parts.start.isBalanced() ? Optional.of("balanced") : Optional.empty())
                .withProbes(parts.probes.counts())
                .withAssertions(parts.assertions.counts())
                .withFailure(failure)
                .withDeviations(parts.log.deviations())
                .withWarnings(warnings());
    }

    private List<Warning> warnings() {
        var warnings = new ArrayList<>(parts.log.effects().conclude());
        for (var node : ring.nodes()) {
            if (ring.isMemberWithEmptyDisk(node.id())) {
                var message = node.id() + " has restarted with an empty disk, and stays down because it cannot rejoin";
                var remedy = "add the step { do: replace, dead: " + node.id() + " }";
                warnings.add(Warning.of(WarningKind.EMPTY_DISK, message, remedy, node.id()));
            }
        }
        for (var idle : PluginChecks.idle(parts.scenario())) {
            warnings.add(Warning.of(WarningKind.IDLE_PLUGIN, idle.what(), idle.remedy())
                    .withSubject(idle.key()));
        }
        return warnings;
    }

    private Optional<Failure> firstFailure(List<RunResult.ExpectationRun> expectations) {
        var background = ErrorChecks.filledDisk(ring).map(full -> new Failure(full, full.message()));
        var violated = invariants
                .firstViolation()
                .map(first -> Failure.of(invariants.failedFirst().orElseThrow(), first));
        var unmet = expectations.stream()
                .filter(RunResult.ExpectationRun::failsRun)
                .map(this::failureOf)
                .findFirst();
        return background
                .or(() -> violated)
                .or(() -> unmet)
                .or(() -> parts.sampler
                        .disks()
                        .requiredByForecast()
                        .flatMap(ErrorChecks::mayFill)
                        .map(Failure::of));
    }

    /** Names the overload that explains why the clients have missed a bound, if there is one. */
    private Failure failureOf(RunResult.ExpectationRun failed) {
        var time = periodOfFailure(failed);
        var other = otherCause(failed, time);
        var cause = parts.log.load().overloads().stream()
                .filter(overload -> failed.missed().isPresent()
                        && overload.until().compareTo(time.from()) > 0
                        && overload.from().compareTo(time.until()) < 0)
                .max(Comparator.comparingDouble(Overload::peak))
                .map(overload -> ", because the " + overload.resource().label() + " of " + overload.node()
                        + " is overloaded (" + Amounts.percentage(overload.peak()) + ")"
                        + (other.isEmpty() ? "; use more nodes, or less traffic" : other))
                .orElse(other);
        var violation = failed.violation();
        return new Failure(
                violation.withMessage(violation.message() + cause), failed.name() + ": " + failed.detail() + cause);
    }

    /** Returns the time from the failure of an expectation to the end of that phase, or the whole run if the time is unknown. */
    private Period periodOfFailure(RunResult.ExpectationRun failed) {
        var from = failed.decided().orElse(Duration.ZERO);
        var until = parts.measurements().phases().values().stream()
                .map(Period::until)
                .filter(end -> failed.decided().isPresent() && end.compareTo(from) > 0)
                .findFirst()
                .orElse(ring.now());
        return new Period(from, until);
    }

    /** Returns the clause that names the faults behind a missed bound, or the remedy for a full disk. May be empty. */
    private String otherCause(RunResult.ExpectationRun failed, Period time) {
        if (failed.missed().isPresent()) {
            return RunText.during(parts.log.faults().results().stream()
                    .filter(fault -> fault.impact() != Impact.NONE
                            && fault.ended().compareTo(time.from()) >= 0
                            && fault.started().compareTo(time.until()) < 0)
                    .toList());
        }
        var table = parts.measurements().table();
        boolean isTooFull = parts.scenario().expect().stream()
                .anyMatch(expectation -> expectation instanceof MetricThreshold threshold
                        && threshold.min().isEmpty()
                        && threshold.bound(table).ofDiskSpace()
                        && threshold.bound(table).expectation().equals(failed.name()));
        return isTooFull ? "; use larger disks, or more nodes" : "";
    }

    private Optional<Failure> untriggeredStep() {
        return parts.timeline
                .untriggered()
                .map(trigger ->
                        Failure.of(Violation.of(ViolationKind.STEP_NOT_TRIGGERED, trigger + parts.timeline.observed())
                                .withCause(trigger)));
    }

    private static String undecidedClause(List<Expectation.Finding> findings) {
        var names = findings.stream()
                .filter(Expectation.Finding::isOpen)
                .map(Expectation.Finding::name)
                .collect(Collectors.joining("; "));
        return names.isEmpty() ? "" : " before it was decided whether " + names;
    }

    private SortedMap<String, Long> networkCounters() {
        var counters = new TreeMap<String, Long>();
        ring.network().traffic().total().forEach((kind, amount) -> {
            counters.put("messages." + kind, amount.messages());
            counters.put("bytes." + kind, amount.bytes());
        });
        return counters;
    }

    /** Returns the current state of all nodes. */
    List<RunResult.NodeRun> nodes() {
        var received = new HashMap<NodeId, Long>();
        var sent = new HashMap<NodeId, Long>();
        for (var session : parts.log.limits().sessions()) {
            received.merge(session.node(), session.bytesReceived(), Long::sum);
            sent.merge(session.node(), session.bytesSent(), Long::sum);
        }
        var members = parts.checker.members();
        var owned = members.map(this::ownership).orElseGet(TreeMap::new);
        return ring.nodes().stream()
                .map(node -> new RunResult.NodeRun(
                        node.id(),
                        node.location(),
                        members.filter(tokenRing -> tokenRing.isMember(node.id()))
                                .map(tokenRing -> tokenRing.tokensOf(node.id()))
                                .orElse(List.of()),
                        node.mode().toString(),
                        node.isRunning(),
                        node.disk().bytes(),
                        received.getOrDefault(node.id(), 0L),
                        sent.getOrDefault(node.id(), 0L),
                        owned.getOrDefault(node.id(), 0.0)))
                .toList();
    }

    /**
     * Returns the effective ownership in the first keyspace, or the primary range ownership if there is no keyspace.
     */
    private SortedMap<NodeId, Double> ownership(TokenRing members) {
        return ring.keyspaces().stream()
                .findFirst()
                .map(keyspace -> members.ownership(keyspace.replication()))
                .orElseGet(members::ownership);
    }
}
