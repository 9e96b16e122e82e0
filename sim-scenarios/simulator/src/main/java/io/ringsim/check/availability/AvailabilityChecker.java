package io.ringsim.check.availability;

import io.ringsim.check.CheckTally;
import io.ringsim.check.InvariantChecks;
import io.ringsim.check.exemption.RequestRules;
import io.ringsim.check.exemption.Rule;
import io.ringsim.client.RequestListener.Outcome;
import io.ringsim.client.RequestListener.Result;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Amounts;
import io.ringsim.data.Key;
import io.ringsim.history.RequestCounts;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.node.Node;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.ring.NodeId;
import io.ringsim.setup.RingSettings;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.RequestRef;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.CqlRequest;
import io.ringsim.workload.History;
import io.ringsim.workload.RequestObserver;
import io.ringsim.workload.RequestType;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that a request succeeds if its coordinator and enough replicas are up, mutually reachable and healthy. Each
 * request is judged when it ends, so the check also applies while other nodes are down or partitioned.
 *
 * <p>The check covers both the requests of workloads and the CQL statements of a scenario's steps. {@link RequestRules}
 * defines the failures that are tolerated although enough replicas were healthy.
 *
 * <p>This class tracks each request and reports the decisions of {@link RequestJudge} and {@link SilentReplicas}. The
 * same judgements are used to check that contended conditional writes make progress and that the final reads succeed,
 * and to count the outcomes of requests for the metrics.
 */
public final class AvailabilityChecker implements RequestObserver, RingObserver {
    /** The CQL statement of a step, which has been sent and has not been judged yet. */
    @FunctionalInterface
    public interface TrackedStatement {
        /**
         * Judges the statement, which has just ended, and reports its failure if that failure is tolerated. The caller
         * must report any other failure, because only the caller knows which tables should exist.
         *
         * @return whether the statement had to succeed
         */
        boolean judgeAndReport(Outcome outcome);
    }

    private record Failure(Duration began, Judgement judgement, Violation violation) {}

    /**
     * The maximum number of tolerated failures that are listed for each rule. A saturated ring fails most requests,
     * which are too many to list. The client metrics still count all of them.
     */
    private static final int MAX_LISTED_FAILURES = 1_000;

    private final Map<Rule, Integer> toleratedFailureCounts = new EnumMap<>(Rule.class);
    private final RingInspector ring;
    private final InvariantChecks invariants;
    private final RingHealth health;
    private final Assessor assessor;
    private final Speculations speculations;
    private final RequestJudge judge;
    private final SilentReplicas silentReplicas;
    private final Map<Key, Contention> contention = new HashMap<>();
    private final Map<String, Failure> lastFailedReads = new HashMap<>();
    private final Map<RequestType, RequestCounts> counts = new EnumMap<>(RequestType.class);

    public AvailabilityChecker(
            RingInspector ring, RingSettings settings, RingHealth health, InvariantChecks invariants) {
        this.ring = ring;
        this.invariants = invariants;
        this.health = health;
        this.speculations = new Speculations(ring);
        this.assessor = new Assessor(ring, health, health.startRecordingStates(), speculations);
        this.judge = new RequestJudge(ring, settings, assessor, speculations);
        this.silentReplicas = new SilentReplicas(ring, assessor, judge);
    }

    /**
     * Returns the observers that measure message delays. The caller must subscribe them to the network, and must
     * subscribe this checker to the ring.
     */
    public List<NetworkObserver> networkObservers() {
        return judge.networkObservers();
    }

    @Override
    public Pending onRequest(NodeId coordinator, Node.Command command, boolean isFinalRead) {
        var sent = begin(ObservedRequest.of(command), coordinator, isFinalRead);
        return outcome -> onEnd(sent, outcome);
    }

    @Override
    public Pending onStatement(NodeId coordinator, CqlRequest statement) {
        if (statement.type() == RequestType.SCHEMA || !ring.node(coordinator).acceptsClients()) {
            return Pending.NONE;
        }
        var sent = beginStatement(statement, coordinator);
        return outcome -> onEnd(sent, outcome);
    }

    /**
     * Starts to track the CQL statement of a step. When the statement ends, the caller must pass its outcome to the
     * returned {@link TrackedStatement}.
     *
     * @param statement the statement; a TRUNCATE has the level ALL
     */
    public TrackedStatement trackStepStatement(NodeId coordinator, CqlRequest statement) {
        if (ring.find(coordinator).filter(NodeInspector::acceptsClients).isEmpty()) {
            return outcome -> false;
        }
        var sent = beginStatement(statement, coordinator);
        var votesAtStart = assessor.requiredVotes(coordinator);
        return outcome -> onStepStatementEnd(sent, votesAtStart, outcome);
    }

    private SentRequest beginStatement(CqlRequest statement, NodeId coordinator) {
        return begin(ObservedRequest.of(statement, ring.design().partitioner()), coordinator, /* isFinalRead= */ false);
    }

    /** Judges a step's statement, including the votes that it needed, and returns whether it had to succeed. */
    private boolean onStepStatementEnd(SentRequest sent, List<Need> votesAtStart, Outcome outcome) {
        // A process that stops fails its open statements before its timeline records the stop, so ask the node itself.
        if (!ring.node(sent.coordinator()).isRunning()) {
            return false;
        }
        boolean usesLog = sent.request().kind() == RequestType.SCHEMA
                || !assessor.isTableKnown(sent.request().table(), sent.began());
        var withVotes =
                usesLog ? sent.withVotes(votesAtStart).withVotes(assessor.requiredVotes(sent.coordinator())) : sent;
        return judgeAndReportTolerated(withVotes, outcome);
    }

    /**
     * Returns whether the statement of a step had to succeed, and reports its failure if that failure is tolerated.
     *
     * <p>Steps send few requests. On a ring at rest, a statement must therefore succeed whenever enough nodes are
     * healthy: neither slow disks and links nor a node that lacks the table excuse a failure.
     */
    private boolean judgeAndReportTolerated(SentRequest sent, Outcome outcome) {
        var judgement = judge.judge(sent, outcome.result(), /* isAnswered= */ true);
        if (judgement.isRequired()) {
            return true;
        }
        boolean isAtRest = assessor.isHealthy(sent.coordinator(), sent.began()) && health.isAtRestSince(sent.began());
        if (isAtRest && !judge.assess(sent).hasTooFewHealthy()) {
            return true;
        }
        if (outcome.result() != Result.OK) {
            onFailure(sent, judgement, describe(sent, judgement, Optional.of(outcome)));
        }
        return false;
    }

    private SentRequest begin(ObservedRequest request, NodeId coordinator, boolean isFinalRead) {
        var diskBusyNanos = new HashMap<NodeId, Long>();
        ring.nodes().forEach(node -> diskBusyNanos.put(node.id(), node.busyNanos()));
        var round = request.kind().usesPaxos()
                ? Optional.of(contention(request).beginRound(ring.now()))
                : Optional.<Contention.Round>empty();
        var sent = new SentRequest(request, coordinator, ring.now(), diskBusyNanos, round, isFinalRead);
        silentReplicas.onSent(sent);
        return sent;
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {}

    @Override
    public void onReadExpired(NodeId coordinator, NodeId replica, Duration waited) {
        silentReplicas
                .findViolation(coordinator, replica, waited)
                .ifPresent(violation ->
                        invariants.reportAlways(Check.REQUESTS_SUCCEED, CheckResult.of(1, List.of(violation))));
    }

    private Contention contention(ObservedRequest request) {
        return contention.computeIfAbsent(request.keys().get(0), any -> new Contention());
    }

    private Duration writeTimeout(SentRequest sent) {
        return ring.node(sent.coordinator()).tuningAt(sent.began()).requests().writeRequestTimeout();
    }

    /**
     * Judges a request that has ended, updates the statistics, and reports the result to the checks.
     *
     * @param outcome the response; empty if the client gave up before the coordinator responded
     */
    private void onEnd(SentRequest sent, Optional<Outcome> outcome) {
        var result = outcome.map(Outcome::result).orElse(Result.TIMEOUT);
        // A short gc_grace acts like a timeout, so the measured delays must explain why the write was late.
        boolean isLate = outcome.orElse(null) instanceof WriteOutcome write && write.isTooOld();
        var judgement = judge.judge(sent, isLate ? Result.TIMEOUT : result, outcome.isPresent() && !isLate);
        speculations.recordLatency(
                sent.request(), sent.coordinator(), ring.now().minus(sent.began()));
        var kind = sent.request().kind();
        if (!sent.isFinalRead()) {
            count(sent, result, judgement);
        }
        // If the client gave up, the coordinator can continue the Paxos round for up to one more write timeout.
        var until = outcome.isPresent() ? ring.now() : ring.now().plus(writeTimeout(sent));
        sent.round().ifPresent(round -> contention(sent.request()).endRound(round, until));
        if (result != Result.OK) {
            onFailure(sent, judgement, describe(sent, judgement, outcome));
        } else if (judgement.isRequired()) {
            invariants.report(Check.REQUESTS_SUCCEED, CheckResult.of(1, List.of()));
        }
        if (result == Result.OK && kind == RequestType.CONDITIONAL) {
            invariants.report(
                    Check.CONDITIONAL_WRITES_PROGRESS,
                    contention(sent.request()).recordDecision(sent.round().orElseThrow()));
        }
    }

    private void count(SentRequest sent, Result result, Judgement judgement) {
        var kind = sent.request().kind();
        var increment = new RequestCounts(
                kind.toString(),
                /* sent= */ 1,
                result == Result.OK ? 1 : 0,
                judgement.isRequired() ? 1 : 0,
                judgement.isUnder(Rule.OVERLOAD) ? 1 : 0,
                judgement.isUnder(Rule.PAXOS_CONTENTION) ? 1 : 0);
        counts.merge(kind, increment, RequestCounts::plus);
    }

    /** Reports a failed request to the checks, and remembers a failed read for {@link #checkFinalReads}. */
    private void onFailure(SentRequest sent, Judgement judgement, Violation failure) {
        var request = sent.request();
        invariants.reportAlways(Check.REQUESTS_SUCCEED, recordFailure(judgement, failure));
        // A timeout counts against progress only if no message was dropped or delayed. Otherwise a competing write may
        // have won the Paxos round and still have timed out.
        boolean isContendedWrite =
                judgement.isUnder(Rule.PAXOS_CONTENTION) && request.kind() == RequestType.CONDITIONAL;
        if (isContendedWrite && !health.isAnyRequestDisturbed(sent.began().minus(writeTimeout(sent)))) {
            invariants.reportAlways(
                    Check.CONDITIONAL_WRITES_PROGRESS, contention(request).recordTimeout(sent.began(), failure));
        }
        if (request.kind() == RequestType.READ) {
            lastFailedReads.put(
                    DataLocation.nameOf(request.keys().get(0)), new Failure(sent.began(), judgement, failure));
        }
    }

    /** Returns the check result of a failed request. Counts a tolerated failure towards {@link #MAX_LISTED_FAILURES}. */
    private CheckResult recordFailure(Judgement judgement, Violation failure) {
        if (judgement.shortage().isPresent()) {
            return CheckResult.skipped(
                    "requests failed while " + judgement.shortage().get());
        }
        if (judgement.exemption().isEmpty()) {
            return CheckResult.of(1, List.of(failure));
        }
        var exemption = judgement.exemption().get();
        if (toleratedFailureCounts.merge(exemption.rule(), 1, Integer::sum) > MAX_LISTED_FAILURES) {
            return CheckResult.skipped("only the first " + Amounts.count(MAX_LISTED_FAILURES)
                    + " failures are listed for the reason: " + exemption);
        }
        return new CheckTally()
                .tolerate(failure.kind(), failure.message(), exemption)
                .result();
    }

    /** Describes a failed request. */
    private Violation describe(SentRequest sent, Judgement judgement, Optional<Outcome> outcome) {
        var replicas = judgement.replicas().map(assessment -> "; " + assessment).orElse("");
        var message = sent.request() + " through " + sent.coordinator() + " failed (sent at "
                + Amounts.timestamp(sent.began())
                + " for " + sent.request().describeTarget() + replicas + ") after "
                + Amounts.duration(ring.now().minus(sent.began())) + ": "
                + outcome.map(Outcome::toString).orElse("no response");
        return Violation.of(ViolationKind.REQUEST_FAILED, message, sent.coordinator())
                .withCause(sent.request().kind() + " "
                        + outcome.map(Outcome::result).orElse(Result.TIMEOUT))
                .withRequests(List.of(new RequestRef(sent.coordinator(), sent.began())))
                .withKeys(
                        sent.request().keys().stream().map(DataLocation::nameOf).toList());
    }

    /**
     * Checks that the final reads have read every key.
     *
     * @param since the time at which the final reads were started
     */
    public void checkFinalReads(History history, Duration since) {
        var tally = new CheckTally()
                .addExamined((long) history.keys().size() - history.unread().size());
        for (var key : history.unread()) {
            var last = lastFailedReads.get(key);
            if (last == null || last.began().compareTo(since) < 0) {
                var exemption = RequestRules.unreadableKey(Optional.of("no member was running"));
                tally.tolerate(ViolationKind.REQUEST_FAILED, "key " + key + " was not read", exemption.orElseThrow());
                continue;
            }
            var exemption =
                    RequestRules.unreadableKey(last.judgement().shortage()).or(last.judgement()::exemption);
            if (exemption.isPresent()) {
                tally.add(last.violation(), exemption);
            } else {
                tally.addExamined(1).addViolation(last.violation());
            }
        }
        invariants.report(Check.FINAL_READS_SUCCEED, tally.result());
    }

    /** Returns the number of conditional writes and serial reads that have succeeded. */
    public long serialSuccessCount() {
        return counts.entrySet().stream()
                .filter(entry -> entry.getKey() == RequestType.CONDITIONAL || entry.getKey() == RequestType.SERIAL_READ)
                .mapToLong(entry -> entry.getValue().succeeded())
                .sum();
    }

    /** Returns the outcomes of the requests so far, for each kind that was sent. Final reads are left out. */
    public List<RequestCounts> counts() {
        return List.copyOf(counts.values());
    }
}
