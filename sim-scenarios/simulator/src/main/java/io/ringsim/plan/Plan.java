package io.ringsim.plan;

import io.ringsim.balance.Topology;
import io.ringsim.data.Amounts;
import io.ringsim.history.Limit;
import io.ringsim.history.OperationFacts;
import io.ringsim.history.RunResult;
import io.ringsim.metric.Period;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Move;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
import io.ringsim.operation.Request;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Step;
import io.ringsim.verdict.WarningKind;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One simulated operation, as a plan reports it.
 *
 * @param facts the facts of the last attempt, with the timeline step that started the first attempt
 * @param run the result of the last attempt, with the start time of the first attempt and the sessions of all attempts
 * @param ranges the ranges whose sessions have completed
 * @param peers the totals of all sessions by sender and receiver, including the bytes that failed sessions have sent
 * @param growth the bytes by which each node's data has changed since the previous operation ended, unless that is 0
 * @param lowDelay the difference in duration at {@link RewriteCost#LOW}; zero or negative
 * @param highDelay the difference in duration at {@link RewriteCost#HIGH}; zero or positive
 */
public record Plan(
        OperationFacts facts,
        RunResult.OperationRun run,
        List<RangePlan> ranges,
        List<PeerPlan> peers,
        int attempts,
        Map<NodeId, Long> growth,
        Duration lowDelay,
        Duration highDelay) {
    public Plan {
        ranges = List.copyOf(ranges);
        peers = List.copyOf(peers);
    }

    /** One streamed range. The bytes of all ranges between two nodes add up to the total for that pair. */
    public record RangePlan(String keyspace, TokenRange range, NodeId from, NodeId to, long bytes) {}

    /**
     * The totals that one node streams to another.
     *
     * @param entireBytes the part of {@code bytes} that is sent as entire SSTables
     */
    public record PeerPlan(NodeId from, NodeId to, int ranges, long bytes, int files, long entireBytes) {}

    public TrackedOperation operation() {
        return facts.operation();
    }

    public NodeId node() {
        return run.node();
    }

    public Topology before() {
        return facts.before();
    }

    public Topology after() {
        return facts.after();
    }

    public PlanVerdict verdict() {
        return PlanVerdict.of(facts);
    }

    /** Returns why the operation fails or is refused, or an empty string if it works. */
    public String reason() {
        if (verdict().works()) {
            return "";
        }
        if (facts.leavesEmptyReplicas()) {
            return operation().hasRequestType(Alter.class)
                    ? "only empty replicas remain"
                    : "its sources are empty, so " + node() + " does not get its data";
        }
        return operation().isDone()
                ? run.reason()
                : "it never ends, because " + operation().describeWait();
    }

    /** Returns the node's tokens after the operation, or the tokens that it gives up if it leaves. */
    public List<Token> tokens() {
        Request request = findRequest().orElse(null);
        if (request instanceof Move move) {
            return List.of(move.token());
        }
        if (after().ring().isMember(node())) {
            return after().ring().tokensOf(node());
        }
        return request instanceof Bootstrap bootstrap
                ? bootstrap.tokens()
                : before().ring().tokensOf(node());
    }

    /** Returns the operation's request. If the request never reached its node, it is taken from the step. */
    private Optional<Request> findRequest() {
        var stepAction = facts.step().map(Step::action);
        return operation()
                .request(Request.class)
                .or(() -> stepAction.flatMap(action -> ((OperatorAction) action).request(Collections.emptyMap())));
    }

    /** Returns a text such as {@code decommission n4}. */
    public String label() {
        return operation().label();
    }

    public Duration duration() {
        return run.ended().minus(run.started());
    }

    /** Returns the periods whose length is proportional to the amount of data. They can overlap. */
    List<Period> dataPeriods() {
        if (operation().hasRequestType(Cleanup.class) || operation().hasRequestType(Repair.class)) {
            return List.of(new Period(run.started(), run.ended()));
        }
        return run.sessions().stream()
                .filter(session -> session.bytesSent() + session.bytesReceived() > 0)
                .map(session -> new Period(session.started(), Collections.min(List.of(session.ended(), run.ended()))))
                .toList();
    }

    /** Returns what the operation has spent most of its time on, the longest part first. */
    public String describeLimits() {
        var text = new StringBuilder();
        var limits = run.mainLimits();
        for (int i = 0; i < limits.size(); i++) {
            var limit = limits.get(i);
            if (i > 0) {
                text.append(limit.time().equals(limits.get(i - 1).time()) ? " and " : ", then ");
            }
            text.append(limit.cause());
            if (limit.kind() == Limit.Kind.RING_DELAY || limit.kind() == Limit.Kind.REPLACE_DELAY) {
                text.append(' ').append(Amounts.duration(limit.time()));
            }
        }
        return text.toString();
    }

    /** Returns the limits that an operator can raise on a running node. */
    public List<Limit> throttles() {
        return run.limits().stream().filter(Limit::isThrottle).toList();
    }

    public long totalBytes() {
        return peers.stream().mapToLong(PeerPlan::bytes).sum();
    }

    public int totalFiles() {
        return peers.stream().mapToInt(PeerPlan::files).sum();
    }

    /** Returns a copy whose fullest disks have the given capacities, instead of those of the simulation. */
    Plan withCapacities(DiskSizes disks) {
        UnaryOperator<OperationFacts.Disk> resize = disk -> new OperationFacts.Disk(
                disk.node(), disk.bytes(), disk.capacity().map(any -> disks.capacityOf(disk.node())));
        var resized = facts.withFullestDisk(facts.fullestDisk().map(resize))
                .withFullestAtEnd(facts.fullestAtEnd().map(resize));
        return new Plan(resized, run, ranges, peers, attempts, growth, lowDelay, highDelay);
    }

    Duration delayAt(RewriteCost cost) {
        return cost == RewriteCost.LOW ? lowDelay : highDelay;
    }

    /** Returns the receivers whose full disks have failed a stream. */
    List<NodeId> nodesOutOfSpace() {
        return facts.risks().stream()
                .filter(risk -> risk.kind() == WarningKind.NO_SPACE)
                .flatMap(risk -> risk.nodes().stream())
                .toList();
    }

    boolean hasRunOutOfSpace() {
        return !nodesOutOfSpace().isEmpty()
                || (operation().outcome().orElse(null) instanceof Operation.Failed failed
                        && failed.why().cause() == Operation.Cause.DISK_FULL);
    }
}
