package io.ringsim.check;

import io.ringsim.check.exemption.ProtocolRules;
import io.ringsim.check.exemption.StreamRules;
import io.ringsim.data.Amounts;
import io.ringsim.history.RunLog;
import io.ringsim.history.RunResult;
import io.ringsim.history.StreamHistory;
import io.ringsim.operation.Replace;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Status;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.ArrayList;
import java.util.List;

/** Checks the streaming invariants at the end of a run. */
public record StreamChecks(
        Scenario scenario, RingInspector ring, RunLog log, StreamHistory streams, InvariantChecks invariants) {
    public void check(SendingRates rates, SendWindows windows) {
        var ended = log.endedSessions();
        invariants.report(Check.STREAMS_FAIL_ONLY_AFTER_FAULTS, checkFailures(ended));
        invariants.report(Check.STREAMS_TIME_OUT, checkTimeouts(ended));
        invariants.report(Check.THROUGHPUT_IS_LIMITED, checkThroughput(ended, rates));
        invariants.report(Check.WINDOW_IS_RESPECTED, windows.result());
    }

    private CheckResult checkTimeouts(List<RunResult.SessionRun> sessions) {
        var timeout = scenario.model().streaming().socketTimeout();
        if (timeout.isZero()) {
            return CheckResult.notApplicable("streaming_socket_timeout is disabled");
        }
        return CheckResult.of(
                sessions.size(), SilentPeers.tooLong(log.sessions().silences(), log.faults(), timeout));
    }

    private CheckResult checkThroughput(List<RunResult.SessionRun> sessions, SendingRates rates) {
        if (scenario.tunings().allMatch(tuning -> SendingRates.limit(tuning).isUnlimited())) {
            return CheckResult.notApplicable("stream throughput is unlimited");
        }
        return CheckResult.of(sessions.size(), rates.violations(sessions));
    }

    /** Checks that a rule covers each failed session. A retry of the operation would otherwise hide such failures. */
    private CheckResult checkFailures(List<RunResult.SessionRun> sessions) {
        var tuning = scenario.model().tuning();
        var rules = new StreamRules(
                log.faults(),
                sessions,
                operations(),
                ring.deployment().usesDataChannels(),
                ProtocolRules.of(ring).causesOfOutdatedRing(),
                tuning.engine().streamsSurviveSchemaChanges());
        var tally = new CheckTally().examined(sessions.size());
        for (var session : sessions) {
            if (session.failure().isEmpty()) {
                continue;
            }
            var failed = "the stream session of " + session.node() + " with " + session.peer() + " failed at "
                    + Amounts.timestamp(session.ended());
            var failure = streams.failureOf(session);
            var exemption = rules.of(failure);
            if (exemption.isPresent()) {
                tally.tolerate(ViolationKind.STREAM_FAILED, failed + ": " + session.failure(), exemption.get());
            } else {
                var message = failed + ", but no fault affected it: " + session.failure();
                tally.violation(Violation.of(ViolationKind.STREAM_FAILED, message, session.node(), session.peer())
                        .withCause(failure.causes().toString()));
            }
        }
        return tally.result();
    }

    private List<StreamRules.Operation> operations() {
        var begun = new ArrayList<StreamRules.Operation>();
        for (var operation : ring.operations()) {
            if (operation.isBegun()) {
                var restarted =
                        operation.isRestart() ? ring.node(operation.node()).sharingProcess() : List.<NodeInspector>of();
                var aborted = ring.operations().stream()
                        .filter(other -> operation.leadsTo(Status.REMOVED)
                                && other.is(Replace.class)
                                && other.dead().equals(operation.dead()))
                        .map(TrackedOperation::node)
                        .toList();
                begun.add(new StreamRules.Operation(
                        operation.started(),
                        operation.ended().orElseGet(ring::now),
                        restarted.stream().map(NodeInspector::id).toList(),
                        aborted));
            }
        }
        return begun;
    }
}
