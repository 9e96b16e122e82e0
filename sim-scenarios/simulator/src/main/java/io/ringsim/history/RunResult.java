package io.ringsim.history;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.ringsim.data.Amounts;
import io.ringsim.metric.Bound;
import io.ringsim.metric.DeclaredRequests;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricTable;
import io.ringsim.metric.RequestGroup;
import io.ringsim.metric.StepTimes;
import io.ringsim.operation.Operation;
import io.ringsim.process.LoadRatio;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.runtime.copy.CopyStyle;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.FailedOperation;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import io.ringsim.workload.MeasuredRequest;
import io.ringsim.workload.RequestStats;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * The result of a run.
 *
 * @param profile the profile that ran, as named in scenario files; empty in the result of {@link #undecided}
 * @param membership the membership protocol that ran; empty whenever {@code profile} is
 * @param reason one sentence on why the run failed or is undecided; empty if it passed
 * @param failure the violation that failed the run, or the exception that ended it without a verdict
 * @param network the network counters, by name
 * @param faults the injected faults, in the order of their ends
 * @param steps the steps of the timeline that started, in that order
 * @param nodes the final state of the nodes; {@link RunListener#onStart} receives the initial state
 * @param clients the client request statistics; empty without a workload or declared traffic
 * @param load the requests of the busiest nodes relative to the start; empty without declared traffic
 * @param phases the requests and the load before, during and after the change
 * @param worstMinute the minute with the highest error rate of declared traffic; empty without such traffic
 * @param earlyEnd why the run ended before the ring had settled; empty if it did not
 * @param probes how often the nodes reached each probe, by name; only those that they reached
 * @param assertions how often each assertion was evaluated, by name; only those that were
 * @param metrics the value of each metric that has one, by its {@link Metric#column}
 * @param pluginMetrics the definitions of the metrics that are not built in
 * @param risk why some range was under-replicated; empty if none ever was
 * @param deviations the steps that the run added or left out, in time order
 * @param warnings the signs of trouble that do not fail the run, grouped and ranked
 * @param tokenAllocation {@code balanced} if the initial ring was too large for Cassandra's allocator; otherwise empty
 */
@JsonPropertyOrder({
    "scenario",
    "seed",
    "profile",
    "membership",
    "outcome",
    "headline",
    "reason",
    "failure",
    "virtualTime",
    "wallTime",
    "events",
    "traceHash",
    "operations",
    "invariants",
    "expectations",
    "clients"
})
@JsonIgnoreProperties(
        value = {"headline", "remedy"},
        allowGetters = true)
@Value.Builder
@CopyStyle
public record RunResult(
        String scenario,
        long seed,
        Optional<String> profile,
        Optional<String> membership,
        Verdict outcome,
        String reason,
        Duration virtualTime,
        Duration wallTime,
        long events,
        String traceHash,
        List<OperationRun> operations,
        List<InvariantRun> invariants,
        List<ExpectationRun> expectations,
        SortedMap<String, Long> network,
        List<FaultRun> faults,
        List<StepRun> steps,

        @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
        List<NodeRun> nodes,

        Optional<ClientsRun> clients,
        Optional<LoadRatio> load,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<ResourceUse> resources,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<BacklogSize> backlogs,
        Optional<EarlyEnd> earlyEnd,
        Optional<String> tokenAllocation,
        SortedMap<String, Long> probes,
        SortedMap<String, Long> assertions,
        Optional<Violation> failure,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, Double> metrics,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Metric> pluginMetrics,
        Optional<DiskUse> fullestDisk,
        Optional<UnderReplication> risk,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Overload> overloads,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<PhaseRun> phases,
        Optional<PhaseRun.WorstMinute> worstMinute,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Bound> bounds,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Deviation> deviations,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Warning> warnings)
        implements WithRunResult {

    public RunResult {
        operations = List.copyOf(operations);
        invariants = List.copyOf(invariants);
        expectations = List.copyOf(expectations);
        network = Collections.unmodifiableSortedMap(new TreeMap<>(network));
        faults = List.copyOf(faults);
        steps = List.copyOf(steps);
        nodes = List.copyOf(nodes);
        resources = List.copyOf(resources);
        backlogs = List.copyOf(backlogs);
        probes = Collections.unmodifiableSortedMap(new TreeMap<>(probes));
        assertions = Collections.unmodifiableSortedMap(new TreeMap<>(assertions));
        metrics = Collections.unmodifiableMap(new LinkedHashMap<>(metrics));
        pluginMetrics = List.copyOf(pluginMetrics);
        overloads = List.copyOf(overloads);
        phases = List.copyOf(phases);
        bounds = List.copyOf(bounds);
        deviations = List.copyOf(deviations);
        warnings = List.copyOf(warnings);
    }

    /**
     * Returns the result of a run that has no verdict because it is still in progress or was interrupted.
     *
     * @param now the virtual time that the run has reached
     * @param nodes the ring at that time
     */
    public static RunResult undecided(String scenario, long seed, String reason, Duration now, List<NodeRun> nodes) {
        return withoutVerdict(scenario, seed, reason, now, nodes, EarlyEnd.INTERRUPTED);
    }

    /** Returns the result of a run that an exception has ended. */
    public static RunResult error(String scenario, long seed, String reason, Throwable thrown) {
        var trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace));
        return withoutVerdict(
                        scenario,
                        seed,
                        reason,
                        Duration.ZERO,
                        List.of(),
                        new EarlyEnd(EarlyEnd.Kind.ERROR, trace.toString()))
                .withFailure(Optional.of(Violation.ofException(thrown)));
    }

    private static RunResult withoutVerdict(
            String scenario, long seed, String reason, Duration now, List<NodeRun> nodes, EarlyEnd end) {
        return of(scenario, seed, Verdict.UNDECIDED)
                .withReason(reason)
                .withVirtualTime(now)
                .withNodes(nodes)
                .withEarlyEnd(Optional.of(end));
    }

    /** Returns a result whose other components are empty, to be set with their {@code with} methods. */
    public static RunResult of(String scenario, long seed, Verdict outcome) {
        return new RunResult(
                scenario,
                seed,
                Optional.empty(),
                Optional.empty(),
                outcome,
                "",
                Duration.ZERO,
                Duration.ZERO,
                0,
                "",
                List.of(),
                List.of(),
                List.of(),
                new TreeMap<>(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(),
                new TreeMap<>(),
                Optional.empty(),
                Collections.emptyMap(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of());
    }

    /** Returns the metrics that have a value, in the order of reports. A run without a verdict has none. */
    public Map<Metric, Double> metricValues() {
        var table = pluginMetrics.isEmpty() ? MetricTable.BUILT_IN : new MetricTable(pluginMetrics);
        var values = new LinkedHashMap<Metric, Double>();
        if (!isPartial()) {
            metrics.forEach((column, value) -> table.ofColumn(column).ifPresent(metric -> values.put(metric, value)));
        }
        return values;
    }

    /** Returns what happened in a failed run, in the user's terms: {@code a deleted value returned}. */
    @JsonProperty
    public Optional<String> headline() {
        return outcome == Verdict.FAILED ? failure.map(Violation::headline) : Optional.empty();
    }

    /**
     * Returns the text that follows the verdict: first any lost data, then the {@link #headline} and the details of the
     * failure. For a run that passed, the text names lost data or a serious warning, and is otherwise empty. It
     * ends with the {@linkplain Warning#caveat caveats} of the warnings.
     */
    public String summary() {
        var caveats =
                warnings.stream().flatMap(warning -> warning.caveat().stream()).toList();
        var text = describeOutcome();
        if (caveats.isEmpty()) {
            return text;
        }
        return (text.isEmpty() ? "but " : text + "; ") + String.join("; ", caveats);
    }

    /** Returns the most severe warning of a kind, if there is any. */
    public Optional<Warning> warningOf(WarningKind kind) {
        return warnings.stream().filter(warning -> warning.kind() == kind).findFirst();
    }

    private String describeOutcome() {
        var details = headline().isEmpty()
                ? reason
                : failedOperation()
                        .map(FailedOperation::toString)
                        .orElseGet(() -> failure.orElseThrow().describe(Optional.empty()));
        var dataLoss = dataLoss();
        if (dataLoss.isEmpty()) {
            return details.isEmpty()
                    ? seriousWarning().map(warning -> "but " + warning).orElse("")
                    : details;
        }

        var lostWriteFailure = failure.filter(violation -> violation.kind() == ViolationKind.LOST_WRITE);
        boolean detailsCoverAllLoss = lostWriteFailure.isPresent() && lostWriteCount() == 1;
        if (detailsCoverAllLoss) {
            return details;
        }
        if (details.isEmpty()) {
            return "but " + dataLoss.get();
        }
        return dataLoss.get() + "; "
                + lostWriteFailure
                        .map(violation -> "the first: " + violation.message())
                        .orElse(details);
    }

    /** Returns the operation whose outcome has failed the run, if any. */
    public Optional<FailedOperation> failedOperation() {
        return failure.flatMap(Violation::operation);
    }

    /** Returns the change to the scenario that overcomes the {@link #failure}, if one is known. */
    @JsonProperty
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public Optional<String> remedy() {
        return Remedies.of(this);
    }

    /** Returns the consequence of the highest-ranked serious warning. Failed requests count as such a warning. */
    private Optional<String> seriousWarning() {
        long failedRequests = clients.map(requests -> requests.total().failed()).orElse(0L);
        var textsByKind = new TreeMap<WarningKind, String>();
        for (var warning : warnings) {
            warning.consequence().ifPresent(text -> textsByKind.putIfAbsent(warning.kind(), text));
        }
        if (failedRequests > 0) {
            textsByKind.put(WarningKind.FAILED_REQUESTS, Amounts.count(failedRequests, "request") + " failed");
        }
        return textsByKind.values().stream().findFirst();
    }

    /** Returns the bounds of an expectation, if it is about a metric. */
    public Optional<Bound> boundOf(ExpectationRun expectation) {
        return bounds.stream()
                .filter(bound -> bound.expectation().equals(expectation.name()))
                .findFirst();
    }

    private long lostWriteCount() {
        return countAnomalies(Check.READS_ARE_CONSISTENT, ViolationKind.LOST_WRITE)
                + countAnomalies(Check.WRITES_ARE_DURABLE, ViolationKind.LOST_WRITE);
    }

    /**
     * Returns a sentence on the acknowledged writes that are on no replica or, if there are none, on those that are on
     * too few replicas. The loss need not have failed the run. Returns empty if no write was lost.
     */
    @JsonProperty
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public Optional<String> dataLoss() {
        return lossWarning().map(Warning::message);
    }

    Optional<Warning> lossWarning() {
        long lostCount = lostWriteCount();
        long writes = lostCount > 0 ? lostCount : countAnomalies(Check.READS_ARE_CONSISTENT, ViolationKind.QUORUM_LOST);
        if (writes == 0) {
            return Optional.empty();
        }
        var text = Amounts.count(writes, "acknowledged write") + (writes == 1 ? " was lost" : " were lost");
        var warning = lostCount > 0
                ? Warning.of(WarningKind.LOST_WRITES, text, /* remedy= */ "")
                : Warning.of(
                        WarningKind.MINORITY_WRITES,
                        text + " on all but a minority of the replicas, which a QUORUM read can miss",
                        "run repair");
        return Optional.of(warning.withSeverity((double) writes));
    }

    /** Counts the violations of one kind that a check has found, including the tolerated ones. */
    private long countAnomalies(Check check, ViolationKind kind) {
        long count = 0;
        for (var run : invariants) {
            if (run.name().equals(check.title())) {
                count += run.findings().stream()
                        .filter(violation -> violation.kind() == kind)
                        .count();
                count += run.tolerated().stream()
                        .filter(tolerated -> tolerated.kind().equals(Optional.of(kind)))
                        .count();
            }
        }
        return count;
    }

    /** Returns the check that found the {@link #failure}; empty if an expectation, a step or a test failed. */
    public Optional<InvariantRun> failedCheck() {
        return invariants.stream()
                .filter(check -> check.failsRun()
                        && failure.equals(check.findings().stream().findFirst()))
                .findFirst();
    }

    /** Returns whether the run was interrupted, killed or ended by an exception before it had a verdict, or was given up. */
    public boolean isPartial() {
        boolean wasCutShort = wasEndedBy(EarlyEnd.Kind.INTERRUPTED) || wasEndedBy(EarlyEnd.Kind.ERROR);
        return (outcome == Verdict.UNDECIDED && wasCutShort) || hasHungPlugin();
    }

    /** Returns whether the run was given up because a plug-in did not return. */
    public boolean hasHungPlugin() {
        return failure.filter(violation -> violation.kind() == ViolationKind.PLUGIN_HUNG)
                .isPresent();
    }

    public boolean wasEndedBy(EarlyEnd.Kind kind) {
        return earlyEnd.filter(end -> end.kind() == kind).isPresent();
    }

    /** A run's verdict. */
    public enum Verdict {
        /** The run finished, and all invariants and expectations passed. */
        PASSED,
        /**
         * An invariant was violated, an expectation failed or missed its {@code within} limit, an operation ended with
         * an unexpected outcome, or a step's condition never became true.
         */
        FAILED,
        /**
         * The run was interrupted or reached its time or event limit before it finished, or an expectation is about
         * errors that were not checked. Nothing has failed.
         */
        UNDECIDED
    }

    /**
     * An operation, with its virtual start and end times.
     *
     * @param expected whether the operation completed, or ended with an outcome that the scenario expects
     * @param reason why the operation did not complete; for an unfinished operation, its last step
     * @param limits what the operation has spent its time on, the longest part first
     * @param dead the node that the operation replaces, unless that is {@code node} itself
     * @param failure the cause and the nodes at fault, if the operation has ended without full success
     */
    public record OperationRun(
            String operation,
            NodeId node,
            Expectation.Outcome outcome,
            boolean expected,
            String reason,
            Duration started,
            Duration ended,
            List<SessionRun> sessions,
            Optional<NodeId> dead,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<Limit> limits,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<Operation.Failure> failure) {
        public OperationRun {
            sessions = List.copyOf(sessions);
            limits = List.copyOf(limits);
        }

        /**
         * Returns the attempts of one operation as a whole, with the outcome of the last. Its limits include the waits
         * between the attempts.
         *
         * @param attempts in the order of their starts; not empty
         */
        public static OperationRun ofAttempts(List<OperationRun> attempts) {
            return attempts.stream().reduce(OperationRun::followedBy).orElseThrow();
        }

        private OperationRun followedBy(OperationRun next) {
            var allLimits = new ArrayList<>(limits);
            allLimits.addAll(next.limits);
            allLimits.add(Limit.of(Limit.Kind.NEXT_ATTEMPT, node).withTime(next.started.minus(ended)));
            return new OperationRun(
                    next.operation,
                    next.node,
                    next.outcome,
                    next.expected,
                    next.reason,
                    started,
                    next.ended,
                    Stream.concat(sessions.stream(), next.sessions.stream()).toList(),
                    next.dead,
                    Limit.sum(allLimits),
                    next.failure);
        }

        /** Returns the longest limit, and the next one unless that has taken less than a hundredth of its time. */
        public List<Limit> mainLimits() {
            return limits.stream()
                    .limit(2)
                    .filter(limit -> limit.time()
                                    .multipliedBy(100)
                                    .compareTo(limits.getFirst().time())
                            >= 0)
                    .toList();
        }

        /** Returns a copy with the components that the events alone do not determine. */
        OperationRun withAssessment(
                boolean isExpected, String newReason, List<Limit> newLimits, Optional<Operation.Failure> why) {
            return new OperationRun(
                    operation, node, outcome, isExpected, newReason, started, ended, sessions, dead, newLimits, why);
        }
    }

    /**
     * A stream session of an operation.
     *
     * @param node the node that reports the session: the operation's node or, in a removal, a node that takes over
     *     ranges
     * @param failure why the session failed; empty if it did not
     * @param plan the ID of the session's stream plan
     * @param attempt the number of broken sessions with the same plan and peer that this one succeeds
     * @param filesReused the part of the files sent and received that the receiver had from earlier sessions
     * @param bytesReused the bytes that the receiver had from earlier sessions, and that were therefore neither sent nor received
     */
    public record SessionRun(
            NodeId node,
            NodeId peer,
            String state,
            String failure,
            Duration started,
            Duration ended,
            int filesSent,
            int filesReceived,
            long bytesSent,
            long bytesReceived,
            int retries,
            String plan,
            @ZeroIfAbsent int attempt,
            @ZeroIfAbsent int filesReused,
            @ZeroIfAbsent long bytesReused) {
        /** {@return whether the session succeeds a broken one, or reuses files} */
        public boolean isResumed() {
            return attempt > 0 || bytesReused > 0;
        }
    }

    /**
     * The result of one check.
     *
     * @param checks how many times the check was evaluated and examined something
     * @param examined the number of things that the check judged
     * @param unit what the check examines, as a singular noun
     * @param reason why the check was skipped or is not applicable; if it passed or failed, why it left something out,
     *     or empty if it left nothing out
     * @param expected whether the scenario expects the check to fail
     * @param failedFirst whether the check found the earliest unexpected violation of the run
     * @param tolerated the anomalies that do not count as violations, because a documented behavior explains them
     * @param findings the violations, in the order in which they were found
     */
    @JsonPropertyOrder({"name", "status", "checks", "examined", "unit", "reason", "expected", "failedFirst", "tolerated"
    })
    public record InvariantRun(
            String name,
            CheckResult.Status status,
            long checks,
            long examined,
            String unit,
            String reason,
            boolean expected,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean failedFirst,

            List<Violation> findings,
            List<CheckResult.Tolerated> tolerated) {
        public InvariantRun {
            findings = List.copyOf(findings);
            tolerated = List.copyOf(tolerated);
        }

        /** Returns the messages of the findings. */
        public List<String> violations() {
            return findings.stream().map(Violation::message).toList();
        }

        /** Returns the entry for a check, from the sum of its results. */
        public static InvariantRun of(Check check, long checks, CheckResult result, boolean expected) {
            return of(check.title(), check.unit(), check.idleReason(), checks, result, expected);
        }

        /** Returns the entry for a custom invariant, from the sum of its results. */
        public static InvariantRun ofCustom(String name, CheckResult result, boolean expected) {
            return of(name, "ring state", /* idleReason= */ "", result.examined(), result, expected);
        }

        private static InvariantRun of(
                String name, String unit, String idleReason, long checks, CheckResult result, boolean expected) {
            var reason = String.join("; ", result.skipped());
            if (result.status() == CheckResult.Status.NOT_APPLICABLE) {
                reason = result.inapplicable().isEmpty() ? idleReason : result.inapplicable();
            } else if (result.status() == CheckResult.Status.SKIPPED && reason.isEmpty()) {
                reason = result.tolerated().get(0).reason();
            }
            return new InvariantRun(
                    name,
                    result.status(),
                    checks,
                    result.examined(),
                    unit,
                    reason,
                    expected,
                    /* failedFirst= */ false,
                    result.violations(),
                    result.tolerated());
        }

        /** Returns this entry, marked as the check that found the earliest unexpected violation. */
        public InvariantRun asFailedFirst() {
            return new InvariantRun(
                    name,
                    status,
                    checks,
                    examined,
                    unit,
                    reason,
                    expected,
                    /* failedFirst= */ true,
                    findings,
                    tolerated);
        }

        /** Returns whether the check found a violation that the scenario does not expect. */
        public boolean failsRun() {
            return status == CheckResult.Status.FAILED && !expected;
        }
    }

    /**
     * The client metrics. A request with its retries counts once. The final reads belong to the checks, and are left out.
     *
     * @param summary one sentence on what the clients saw
     * @param groups the breakdowns; no group is empty
     * @param requests the availability check's verdicts on the single attempts
     * @param sampled whether a workload sent only a sample of its requests; the JSON omits the field if it is false
     */
    @JsonPropertyOrder({"summary", "total", "writes", "reads", "groups", "requests"})
    public record ClientsRun(
            String summary,
            RequestStats total,
            RequestStats writes,
            RequestStats reads,
            List<RequestGroup> groups,
            List<RequestCounts> requests,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean sampled) {
        public ClientsRun {
            groups = List.copyOf(groups);
            requests = List.copyOf(requests);
        }

        /** Computes the metrics of the requests, with phases for the given steps. */
        public static ClientsRun of(
                List<MeasuredRequest> measured,
                DeclaredRequests declared,
                List<StepRun> steps,
                List<RequestCounts> attempts) {
            var groups = RequestGroup.of(measured, declared, steps);
            return new ClientsRun(
                    ClientsSummary.of(measured, declared, groups),
                    declared.statsWith(measured, any -> true),
                    declared.statsWith(measured, request -> request.type().isWrite()),
                    declared.statsWith(measured, request -> request.type().isRead()),
                    groups,
                    attempts,
                    measured.stream().anyMatch(request -> request.standsFor() > 0));
        }

        /** Returns the groups of one dimension. */
        public List<RequestGroup> groups(RequestGroup.Dimension by) {
            return groups.stream().filter(group -> group.by() == by).toList();
        }
    }

    /**
     * An expectation and its result.
     *
     * @param status passed, failed, or skipped if the run ended while the result could still change, or did not check it
     * @param decided the virtual time at which the result was reached; empty if only the end of the run decided it
     * @param evidence the violation that the detail names first, if any
     * @param missed the threshold of a client metric that is not met, if any
     * @param claim the node and what is expected of it, if several nodes can meet the same expectation
     */
    public record ExpectationRun(
            String name,
            CheckResult.Status status,
            boolean passed,
            String detail,
            Optional<Duration> decided,
            Optional<Violation> evidence,
            Optional<Expectation.MissedThreshold> missed,
            Optional<Expectation.NodeClaim> claim) {
        /** Returns the result of an expectation that was decided, without evidence. */
        public static ExpectationRun of(String name, boolean passed, String detail) {
            return of(new Expectation.Finding(name, passed, /* isOpen= */ false, detail), Optional.empty());
        }

        private static CheckResult.Status statusOf(boolean passed) {
            return passed ? CheckResult.Status.PASSED : CheckResult.Status.FAILED;
        }

        /**
         * Returns the result for a finding. The expectation is skipped if it was undecided when the run ended early.
         */
        public static ExpectationRun of(Expectation.Finding finding, Optional<String> earlyEnd) {
            return earlyEnd.isPresent() && finding.isOpen()
                    ? skipped(finding.name(), earlyEnd.get())
                    : new ExpectationRun(
                            finding.name(),
                            statusOf(finding.holds()),
                            finding.holds(),
                            finding.detail(),
                            finding.decided(),
                            finding.evidence(),
                            finding.missed(),
                            finding.claim());
        }

        /** Returns the result of an expectation that was not decided, because the run ended for the given reason. */
        public static ExpectationRun skipped(String name, String earlyEnd) {
            return unchecked(name, "the run ended early: " + earlyEnd);
        }

        /** Returns the result of an expectation that the run cannot decide. */
        public static ExpectationRun unchecked(String name, String reason) {
            return new ExpectationRun(
                    name,
                    CheckResult.Status.SKIPPED,
                    /* passed= */ false,
                    reason,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }

        public boolean failsRun() {
            return status == CheckResult.Status.FAILED;
        }

        /** Returns the data that the evidence is about. */
        public Optional<DataLocation> location() {
            return evidence.flatMap(Violation::location);
        }

        /** Returns the violation of an expectation that has failed. It is based on the evidence, if there is any. */
        public Violation violation() {
            return evidence.map(violation -> violation.withMessage("expectation '" + name + "' failed: " + detail))
                    .orElseGet(() -> Violation.of(ViolationKind.EXPECTATION_NOT_MET, detail)
                            .withSubject(name));
        }
    }

    /**
     * An injected fault, with its virtual start and end times.
     *
     * @param fault the fault's name in scenario files: {@code partition}
     * @param detail the target and severity: {@code n2 | n6}
     * @param ended the time at which the fault was cleared, or the end of the run; equal to {@code started} for an
     *     instantaneous fault
     * @param impact what the fault did to its target; {@code NONE} if it had no effect
     */
    public record FaultRun(
            String fault,
            String detail,
            Duration started,
            Duration ended,
            FaultTarget target,
            Impact impact,
            Fault.Injection injection) {
        /** Returns whether the fault had the given impact on the node. */
        public boolean hadImpactOn(Impact kind, NodeId node) {
            return impact == kind && target.nodes().contains(node);
        }
    }

    /**
     * A step of the timeline, with its virtual start and end times. A step with several targets or repetitions is one step.
     *
     * @param label the step's name or, without one, a text such as {@code decommission n4}, which need not be unique
     * @param ended the time at which the last operation ended or the last fault was cleared, or the end of the run
     */
    public record StepRun(String label, Duration started, Duration ended) implements StepTimes {}

    /**
     * The state of a node at the start or end of a run.
     *
     * @param tokens the node's tokens; empty once it has left
     * @param load the live data, in bytes
     * @param bytesIn the bytes received by streaming so far
     * @param bytesOut the bytes sent by streaming so far
     * @param owns the effective ownership, from 0 to 1
     */
    public record NodeRun(
            NodeId node,
            Location location,
            List<Token> tokens,
            String state,
            boolean up,
            long load,
            long bytesIn,
            long bytesOut,
            double owns) {
        public NodeRun {
            tokens = List.copyOf(tokens);
        }
    }
}
