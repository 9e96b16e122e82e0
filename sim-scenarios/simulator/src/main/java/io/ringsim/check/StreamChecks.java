package io.ringsim.check;

import io.ringsim.deployment.RunningRing;
import io.ringsim.history.RunLog;
import io.ringsim.history.RunResult;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Statement;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks the streaming invariants at the end of a run. */
public record StreamChecks(Scenario scenario, RunningRing ring, RunLog log, InvariantChecks invariants) {
    public void check(SendingRates rates) {
        var settings = scenario.model().streaming();
        var ended = log.endedSessions();
        var causes = new ArrayList<>(log.faults());
        causes.addAll(log.exits());
        ring.operations().stream()
                .filter(operation -> operation.isRestart() && operation.isBegun())
                .forEach(restart -> causes.add(new RunResult.FaultRun(
                        restart.name(),
                        restart.node().value(),
                        restart.started(),
                        restart.ended().orElseGet(ring::now),
                        FaultTarget.of(restart.node()),
                        Impact.STOPPED,
                        Fault.Injection.LASTING)));
        if (!scenario.model().tuning().engine().streamsSurviveSchemaChanges()) {
            causes.addAll(tableChanges());
        }
        invariants.report(
                Check.STREAMS_FAIL_ONLY_AFTER_FAULTS,
                CheckResult.of(ended.size(), FailedStreams.withoutCause(failures(), ended, causes)));
        invariants.report(
                Check.STREAMS_TIME_OUT,
                settings.socketTimeout().isZero()
                        ? CheckResult.notApplicable("streaming_socket_timeout is disabled")
                        : CheckResult.of(
                                ended.size(),
                                SilentPeers.tooLong(
                                        log.sessions().silences(), log.faults(), settings.socketTimeout())));
        invariants.report(
                Check.THROUGHPUT_IS_LIMITED,
                scenario.tunings().allMatch(tuning -> SendingRates.limit(tuning).isUnlimited())
                        ? CheckResult.notApplicable("stream throughput is unlimited")
                        : CheckResult.of(ended.size(), rates.violations(ended)));
    }

    /** Returns the steps that create, drop or truncate a table. In Cassandra, a session fails if one end lacks its table. */
    private List<RunResult.FaultRun> tableChanges() {
        var changes = new ArrayList<RunResult.FaultRun>();
        for (var step : scenario.timeline()) {
            if (step.action() instanceof Statement statement
                    && List.of(Statement.Kind.CREATE, Statement.Kind.DROP, Statement.Kind.TRUNCATE)
                            .contains(statement.kind())) {
                var at = step.start().earliest();
                ring.nodes()
                        .forEach(node -> changes.add(new RunResult.FaultRun(
                                statement.name(),
                                node.id().value(),
                                at,
                                at,
                                FaultTarget.of(node.id()),
                                Impact.DISK,
                                Fault.Injection.INSTANT)));
            }
        }
        return changes;
    }

    private List<FailedStreams.Failure> failures() {
        return log.endedSessions().stream()
                .filter(session -> !session.failure().isEmpty())
                .map(session -> new FailedStreams.Failure(
                        session,
                        causes(session),
                        ring.hasHosts(),
                        !scenario.model().tuning().operations().isTopologyLogged()))
                .toList();
    }

    /** Returns the causes that the two ends of a session reported. */
    private Set<FailureCause> causes(RunResult.SessionRun session) {
        var ends = List.of(session.node(), session.peer());
        return ring.streams().entries().stream()
                .filter(end -> end.plan().equals(session.plan())
                        && ends.contains(end.node())
                        && ends.contains(end.result().peer()))
                .map(end -> end.result().cause())
                .collect(Collectors.toSet());
    }
}
