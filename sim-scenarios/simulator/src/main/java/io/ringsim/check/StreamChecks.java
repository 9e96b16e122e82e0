package io.ringsim.check;

import io.ringsim.check.exemption.ProtocolRules;
import io.ringsim.check.exemption.StreamRules;
import io.ringsim.data.Amounts;
import io.ringsim.history.RunLog;
import io.ringsim.history.RunResult;
import io.ringsim.history.SessionKey;
import io.ringsim.history.StreamHistory;
import io.ringsim.operation.Replace;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks the streaming invariants at the end of a run. */
public record StreamChecks(
        Scenario scenario, RingInspector ring, RunLog log, StreamHistory streams, InvariantChecks invariants) {
    /**
     * Reports the checks.
     *
     * @param isCutShort whether the open sessions could still have ended
     */
    public void check(SendingRates rates, SendWindows windows, CarriedBytes carried, boolean isCutShort) {
        var endedSessions = log.endedSessions();
        invariants.report(Check.STREAMS_FAIL_ONLY_AFTER_FAULTS, checkFailures(endedSessions, isCutShort));
        invariants.report(Check.STREAMS_TIME_OUT, checkTimeouts(endedSessions));
        invariants.report(Check.THROUGHPUT_IS_LIMITED, checkThroughput(endedSessions, rates));
        invariants.report(Check.WINDOW_IS_RESPECTED, windows.result());
        // The comparison of the two ends counts the sessions that this check has examined.
        var miscounts = carried.findViolations(
                ring.streams().records(), ring.deployment().usesDataChannels());
        if (!miscounts.isEmpty()) {
            invariants.report(Check.SESSIONS_AGREE, CheckResult.of(miscounts.size(), miscounts));
        }
    }

    private CheckResult checkTimeouts(List<RunResult.SessionRun> sessions) {
        var timeout = scenario.model().streaming().socketTimeout();
        if (timeout.isZero()) {
            return CheckResult.notApplicable("streaming_socket_timeout is disabled");
        }
        return CheckResult.of(
                sessions.size(), SilentPeers.findExcessiveWaits(log.sessions().silences(), log.faults(), timeout));
    }

    private CheckResult checkThroughput(List<RunResult.SessionRun> sessions, SendingRates rates) {
        if (scenario.tunings().allMatch(tuning -> SendingRates.limit(tuning).isUnlimited())) {
            return CheckResult.notApplicable("stream throughput is unlimited");
        }
        return CheckResult.of(sessions.size(), rates.findViolations(sessions));
    }

    /**
     * Checks that one of the {@link StreamRules} explains each failed session. The outcome of an operation does not reveal
     * such failures, because the operation may retry and succeed. The peer of a failed session may know the cause, so a
     * run that is cut short does not judge the session before both ends have ended.
     */
    private CheckResult checkFailures(List<RunResult.SessionRun> sessions, boolean isCutShort) {
        var rules = rules(sessions);
        var tally = new CheckTally().addExamined(sessions.size());
        var openEnds = ring.streams().records().stream()
                .filter(end -> isCutShort && !end.hasEnded())
                .map(end -> new SessionKey(
                        end.id().plan(), end.id().node(), end.id().peer()))
                .collect(Collectors.toSet());
        if (!openEnds.isEmpty()) {
            tally.skip("the outcome of the sessions that were still open");
        }
        for (var session : sessions) {
            if (session.failure().isEmpty()) {
                continue;
            }
            var description = "the stream session of " + session.node() + " with " + session.peer() + " failed at "
                    + Amounts.timestamp(session.ended());
            var failure = streams.failureOf(session);
            var exemption = rules.excuseFailure(failure);
            var peerEnd = new SessionKey(session.plan(), /* node= */ session.peer(), /* peer= */ session.node());
            if (exemption.isPresent()) {
                tally.tolerate(ViolationKind.STREAM_FAILED, description + ": " + session.failure(), exemption.get());
            } else if (!openEnds.contains(peerEnd)) {
                var message = description + ", but no fault explains it: "
                        + rules.describeExcessRejections(failure).orElse(session.failure());
                tally.addViolation(Violation.of(ViolationKind.STREAM_FAILED, message, session.node(), session.peer())
                        .withCause(failure.causes().toString()));
            }
        }
        return tally.result();
    }

    /** Returns whether one of the {@link StreamRules} explains a failed session, as far as the run has got. */
    public boolean explains(StreamHistory.Failure session) {
        return rules(log.endedSessions()).excuseFailure(session).isPresent();
    }

    /** Returns by how much the rejected files of a session exceed the damaged ones, if they do. */
    public Optional<String> describeExcessRejections(StreamHistory.Failure session) {
        return rules(log.endedSessions()).describeExcessRejections(session);
    }

    private StreamRules rules(List<RunResult.SessionRun> sessions) {
        var tuning = scenario.model().tuning();
        return new StreamRules(
                log.faults(),
                sessions,
                operations(),
                ring.deployment().usesDataChannels(),
                scenario.model().streaming().sendsKeepAlives(),
                ProtocolRules.of(ring).causesOfOutdatedRing(),
                tuning.engine().streamsSurviveSchemaChanges(),
                ring::mayLackRemovedRanges);
    }

    private List<StreamRules.Operation> operations() {
        return ring.operations().stream()
                .filter(TrackedOperation::hasBegun)
                .map(this::summarize)
                .toList();
    }

    private StreamRules.Operation summarize(TrackedOperation operation) {
        var restarted = operation.isRestart() ? ring.node(operation.node()).nodesInProcess() : List.<NodeInspector>of();
        var aborted = operation.leadsTo(Status.REMOVED) ? replacementsOf(operation.deadNode()) : List.<NodeId>of();
        return new StreamRules.Operation(
                operation.startedAt(),
                operation.endedAt().orElseGet(ring::now),
                restarted.stream().map(NodeInspector::id).toList(),
                aborted);
    }

    private List<NodeId> replacementsOf(Optional<NodeId> dead) {
        return ring.operations().stream()
                .filter(operation -> operation.hasRequestType(Replace.class)
                        && operation.deadNode().equals(dead))
                .map(TrackedOperation::node)
                .toList();
    }
}
