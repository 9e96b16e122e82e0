package io.ringsim.scenario.check;

import io.ringsim.check.Check;
import io.ringsim.check.CheckResult;
import io.ringsim.scenario.Rate;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.log.RunLog;
import io.ringsim.scenario.log.RunResult;
import io.ringsim.sim.SimulatedRing;
import io.ringsim.streaming.Throughput;
import java.util.ArrayList;

/** Checks the streaming invariants at the end of a run. */
public record StreamChecks(Scenario scenario, SimulatedRing ring, RunLog log, InvariantChecks invariants) {
    public void check() {
        var sessions = log.sessions();
        var settings = scenario.model().streaming();
        var limit = totalLimit(settings.throughput());
        var ended = sessions.ended();
        var causes = new ArrayList<>(log.faults());
        ring.operations().stream()
                .filter(operation -> operation.isRestart() && operation.isBegun())
                .forEach(restart -> causes.add(new RunResult.FaultRun(
                        restart.name(),
                        restart.node().value(),
                        restart.started(),
                        restart.ended().orElseGet(ring::now))));
        invariants.report(
                Check.STREAMS_FAIL_ONLY_AFTER_FAULTS,
                CheckResult.of(ended.size(), FailedStreams.withoutCause(ended, causes)));
        invariants.report(
                Check.STREAMS_TIME_OUT,
                settings.socketTimeout().isZero()
                        ? CheckResult.notApplicable("streaming_socket_timeout is disabled")
                        : CheckResult.of(
                                ended.size(),
                                SilentPeers.tooLong(sessions.silences(), log.faults(), settings.socketTimeout())));
        invariants.report(
                Check.THROUGHPUT_IS_LIMITED,
                limit.isUnlimited()
                        ? CheckResult.notApplicable("stream throughput is unlimited")
                        : CheckResult.of(ended.size(), SendingRates.tooFast(ended, limit)));
    }

    /** Returns the most that a node may send. Entire SSTables with a separate limit do not count against the other one. */
    private static Rate totalLimit(Throughput limits) {
        return new Rate(limits.entire()
                .map(entire ->
                        entire.outbound() == 0 || limits.outbound() == 0 ? 0 : entire.outbound() + limits.outbound())
                .orElse(limits.outbound()));
    }
}
