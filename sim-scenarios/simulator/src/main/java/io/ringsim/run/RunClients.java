package io.ringsim.run;

import io.ringsim.check.InvariantChecks;
import io.ringsim.check.client.ClientInvariants;
import io.ringsim.deployment.RunningRing;
import io.ringsim.history.RunLog;
import io.ringsim.ring.Token;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.StepOrder;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckTally;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.workload.Clients;
import io.ringsim.check.client.ConsistencyLevelCheck;
import io.ringsim.workload.RunningWorkload;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The clients of one workload, and the consistency check of their responses. */
final class RunClients {

    /** The time limit for the final reads. They exceed it only if nodes do not respond. */
    static final Duration FINISHING_MAX = Duration.ofHours(1);

    /** The number of responses above which the disks are checked only at the end, because each check reads the whole history. */
    private static final long EARLY_CHECKS_MAX = 5_000;

    private final RunningWorkload clients;
    private final boolean mayLoseWrites;
    private final int tokens;
    private int checked;
    private long succeeded;
    private long responses;
    private boolean isAtLimit;

    private RunClients(RunningWorkload clients, boolean mayLoseWrites, int tokens) {
        this.tokens = tokens;
        this.clients = clients;
        this.mayLoseWrites = mayLoseWrites;
    }

    /** Starts the clients. Their keys may also lie on the given tokens of joining nodes. */
    static RunClients start(Scenario scenario, Workload workload, List<Token> tokens, RunningRing ring, RunLog log) {
        var clients = ring.run(workload, tokens);
        var run = new RunClients(
                clients,
                scenario.expect().stream().anyMatch(Expectation::allowsLostWrites),
                ring.design().ring().size() + tokens.size());
        clients.listen(event -> {
            run.succeeded += event instanceof Clients.Counted counted ? counted.checked() : 0;
            run.responses += event instanceof Clients.Counted counted ? counted.checked() : 0;
            run.isAtLimit |= event == Clients.LimitReached.INSTANCE;
            log.onEvent(ring.now(), event);
        });
        return run;
    }

    /**
     * Returns the earliest time from which a replica may have missed writes. Permanent crashes do not count, because no
     * node streams from a dead node.
     */
    static Optional<Duration> firstFault(Scenario scenario) {
        var order = new StepOrder(scenario.timeline());
        return IntStream.range(0, scenario.timeline().size())
                .filter(i -> mayMissWrites(scenario.timeline().get(i).action()))
                .mapToObj(i -> order.earliestStart(i).orElseThrow())
                .min(Comparator.naturalOrder());
    }

    private static boolean mayMissWrites(Step.Action action) {
        return action instanceof Fault fault
                ? fault.crashed().isEmpty() || fault.restartAfter().isPresent()
                : action instanceof OperatorAction.DrainAndRestart;
    }

    /** Returns whether crashes are the only faults, so that all messages between running nodes are delivered. */
    static boolean hasOnlyCrashes(Scenario scenario) {
        return scenario.model().isLossless()
                && scenario.timeline().stream()
                        .noneMatch(step -> step.action() instanceof Fault fault
                                && fault.crashed().isEmpty());
    }

    RunningWorkload clients() {
        return clients;
    }

    /** Reports the responses that were checked and the anomalies that were found since the previous call. */
    void report(InvariantChecks invariants) {
        var reads = new CheckTally().examined(succeeded);
        var serial = new CheckTally();
        if (tokens > ConsistencyLevelCheck.TOKENS_MAX) {
            reads.skip("responding replicas are not counted in a ring of more than " + ConsistencyLevelCheck.TOKENS_MAX
                    + " tokens");
        }
        for (var anomaly :
                clients.anomalies().subList(checked, clients.anomalies().size())) {
            var tally = anomaly.kind() == ViolationKind.NOT_LINEARIZABLE ? serial : reads;
            if (anomaly.isTolerated()) {
                tally.tolerate(anomaly.message(), anomaly.toleranceReason());
            } else if (anomaly.isLoss() && mayLoseWrites) {
                tally.tolerate(anomaly.message(), "the scenario expects acknowledged_writes_lost");
            } else {
                tally.violation(anomaly.violation());
            }
        }
        succeeded = 0;
        checked = clients.anomalies().size();
        invariants.reportAlways(Check.READS_ARE_CONSISTENT, reads.result());
        invariants.reportAlways(Check.CONDITIONAL_WRITES_ARE_LINEARIZABLE, serial.result());
    }

    /** Returns whether any anomaly has been found since the previous call of {@link #report}. */
    boolean hasFindings() {
        return clients.anomalies().size() > checked;
    }

    /** Checks the replicas' disks now, because later repairs, streams and deletions would hide a loss. */
    void checkDisks(RunningRing ring, InvariantChecks invariants) {
        if (responses <= EARLY_CHECKS_MAX && !clients.isDone()) {
            invariants.reportEarly(Check.WRITES_ARE_DURABLE, ClientInvariants.acknowledgedWritesAreDurable(ring, clients));
            invariants.reportEarly(Check.REPAIR_UPDATES_REPLICAS, ClientInvariants.repairsReachReplicas(ring, clients));
        }
    }

    /** Returns whether the workload has sent as many requests as a run keeps by default. */
    boolean isAtLimit() {
        return isAtLimit;
    }
}
