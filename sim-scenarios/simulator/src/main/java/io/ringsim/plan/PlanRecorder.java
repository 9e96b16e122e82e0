package io.ringsim.plan;

import io.ringsim.balance.Topology;
import io.ringsim.check.ErrorChecks;
import io.ringsim.check.RingInvariants;
import io.ringsim.check.operation.EmptyReplicas;
import io.ringsim.history.OperationFacts;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.operation.Cleanup;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.scenario.Scenario;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.sized.DiskForecast;
import io.ringsim.streaming.StreamMessage;
import io.ringsim.verdict.CheckResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Watches one run of a change, and turns its operations into {@link Plan}s. Like an operator, it starts no further step
 * once the change is over, and then cleans up the nodes that have lost ranges. Not thread-safe.
 */
final class PlanRecorder implements RunListener, NetworkObserver {
    private record Pair(NodeId from, NodeId to) {
        static final Comparator<Pair> ORDER = Comparator.comparing(Pair::from).thenComparing(Pair::to);
    }

    private record Flow(String plan, Pair pair) {}

    /** The sum of one operation's sessions from one node to another. */
    private static final class Totals {
        private final List<Transfer> transfers = new ArrayList<>();
        private final List<StreamMessage.File> announcedFiles = new ArrayList<>();
        private long bytes;
        private int files;

        Plan.PeerPlan toPeerPlan(Pair pair) {
            long entireBytes = announcedFiles.stream()
                    .filter(file -> file.header().isEntire())
                    .mapToLong(file -> file.header().bytes())
                    .sum();
            return new Plan.PeerPlan(
                    pair.from(), pair.to(), transfers.size(), bytes, files, Math.min(entireBytes, bytes));
        }
    }

    private final List<OperationFacts> endedOperations = new ArrayList<>();
    private final Map<Flow, List<StreamMessage.File>> filesByFlow = new HashMap<>();
    private Change change;
    private Optional<RingInspector> ring = Optional.empty();
    private final boolean cleansUp;
    private boolean isOver;

    /** Whether an operation has ended since cleanups were last considered. */
    private boolean mayNeedCleanup;

    PlanRecorder(Change change, boolean cleansUp) {
        this.change = change;
        this.cleansUp = cleansUp;
    }

    @Override
    public void onRing(RingInspector started) {
        ring = Optional.of(started);
        started.network().observe(this);
    }

    @Override
    public void sent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (message instanceof StreamMessage.File file && file.offset() == 0) {
            filesByFlow
                    .computeIfAbsent(new Flow(file.session().plan(), new Pair(from, to)), any -> new ArrayList<>())
                    .add(file);
        }
    }

    @Override
    public void onOperation(OperationFacts facts) {
        endedOperations.add(withForecast(facts));
        mayNeedCleanup = cleansUp;
        if (facts.step().isPresent()) {
            isOver |= change.endsWith(facts.step().get(), PlanVerdict.of(facts).works());
        }
    }

    /** Returns the facts with the peak by which uncertain SSTable sizes are judged. It includes the compaction of streams. */
    private OperationFacts withForecast(OperationFacts facts) {
        var inspector = ring.orElseThrow();
        long now = inspector.clock().nanos();
        long start = now - inspector.now().minus(facts.operation().started()).toNanos();
        long end = facts.operation().progress().total() > 0 ? Long.MAX_VALUE : now;

        var disks = new ArrayList<>(facts.fullestDisk().stream().toList());
        inspector
                .disks()
                .forecast()
                .range(List.of(new DiskForecast.Interval(start, end)), DiskForecast.Measure.SHARE)
                .ifPresent(range -> disks.add(OperationFacts.Disk.of(range.judged())));
        return facts.withFullestDisk(disks.stream().max(OperationFacts.Disk.BY_FULLNESS));
    }

    @Override
    public Optional<Scenario> amend(Timeline timeline) {
        if (change.cleanups() > 0) {
            return Optional.empty();
        }
        if (isOver && !timeline.pending().isEmpty()) {
            change = change.without(timeline.pending());
            return Optional.of(change.scenario());
        }
        return mayNeedCleanup && !timeline.hasOperationsLeft() ? appendCleanups() : Optional.empty();
    }

    private Optional<Scenario> appendCleanups() {
        mayNeedCleanup = false;
        var last = endedOperations.get(endedOperations.size() - 1);
        var nodes = nodesNeedingCleanup(last.after());
        if (nodes.isEmpty() || !isCleanupSafe(last.after())) {
            return Optional.empty();
        }
        change = change.withCleanup(nodes, last, ring.orElseThrow().now());
        return Optional.of(change.scenario());
    }

    /** Returns the live members that have lost ranges since their last cleanup, or none if the change has failed. */
    private List<NodeId> nodesNeedingCleanup(Topology end) {
        var nodes = new TreeSet<NodeId>();
        for (var attempts : OperationFacts.byOperation(endedOperations)) {
            var facts = lastOf(attempts);
            if (change.kind() == Change.Kind.OPERATION
                    && facts.step().filter(change::isSubject).isEmpty()) {
                continue;
            }
            if (!PlanVerdict.of(facts).works()) {
                return List.of();
            }
            if (facts.operation().is(Cleanup.class)) {
                nodes.remove(facts.operation().node());
            } else {
                nodes.addAll(facts.before().losersIn(facts.after()));
            }
        }
        nodes.removeIf(node -> !end.ring().isMember(node) || !end.isUp(node));
        return List.copyOf(nodes);
    }

    /** A cleanup would delete the old copies of the data that a new replica lacks. */
    private boolean isCleanupSafe(Topology end) {
        var emptyReplicas = EmptyReplicas.addTo(CheckResult.of(0, List.of()), endedOperations);
        return RingInvariants.holds(emptyReplicas)
                && ErrorChecks.filledDisk(ring.orElseThrow()).isEmpty()
                && !RingInvariants.lacksData(ring.orElseThrow(), end);
    }

    /** Returns the facts of the last attempt, with the step of the first. */
    private static OperationFacts lastOf(List<OperationFacts> attempts) {
        var last = attempts.get(attempts.size() - 1);
        return last.withStep(attempts.get(0).step().or(last::step));
    }

    /** Returns the change without the steps that this run has cancelled, and with its cleanups. */
    Change asRun() {
        return change;
    }

    /** Returns the operations in the order of their start. */
    List<Plan> plans(RunResult result) {
        var plans = new ArrayList<Plan>();
        for (var attempts : OperationFacts.byOperation(endedOperations)) {
            var sessions = new ArrayList<RunResult.SessionRun>();
            attempts.forEach(attempt ->
                    sessions.addAll(result.operations().get(attempt.index()).sessions()));
            var last = lastOf(attempts);
            var run = result.operations()
                    .get(last.index())
                    .since(attempts.get(0).operation().started(), sessions);
            plans.add(plan(last, run, attempts.size()));
        }
        return plans;
    }

    private Plan plan(OperationFacts facts, RunResult.OperationRun run, int attempts) {
        var ranges = new ArrayList<Plan.RangePlan>();
        var peers = new ArrayList<Plan.PeerPlan>();
        var flows = new ArrayList<RewriteCost.Flow>();
        takeTotals(facts, run).forEach((pair, totals) -> {
            flows.add(new RewriteCost.Flow(pair.from(), pair.to(), totals.announcedFiles));
            peers.add(totals.toPeerPlan(pair));
            ranges.addAll(divideByRange(totals));
        });
        ranges.sort(Comparator.comparing(Plan.RangePlan::range)
                .thenComparing(Plan.RangePlan::to)
                .thenComparing(Plan.RangePlan::from));

        // The delays are derived from the rest of the plan.
        var plan = new Plan(facts, run, ranges, peers, attempts, Duration.ZERO, Duration.ZERO);
        return new Plan(
                facts,
                run,
                ranges,
                peers,
                attempts,
                RewriteCost.LOW.delayOf(plan, flows, ring.orElseThrow()),
                RewriteCost.HIGH.delayOf(plan, flows, ring.orElseThrow()));
    }

    /** Sums an operation's sessions by sender and receiver, and moves their files from {@link #filesByFlow} to the sums. */
    private Map<Pair, Totals> takeTotals(OperationFacts facts, RunResult.OperationRun run) {
        var pairs = new TreeMap<Pair, Totals>(Pair.ORDER);
        for (var transfer : facts.operation().progress().transfers()) {
            var totals = pairs.computeIfAbsent(new Pair(transfer.from(), transfer.to()), any -> new Totals());
            totals.transfers.add(transfer);
        }
        for (var session : run.sessions()) {
            var outbound = new Flow(session.plan(), new Pair(session.node(), session.peer()));
            var inbound = new Flow(session.plan(), new Pair(session.peer(), session.node()));
            addFlow(pairs, outbound, session.bytesSent(), session.filesSent());
            addFlow(pairs, inbound, session.bytesReceived(), session.filesReceived());
        }
        return pairs;
    }

    private void addFlow(Map<Pair, Totals> pairs, Flow flow, long bytes, int fileCount) {
        if (bytes > 0) {
            var totals = pairs.computeIfAbsent(flow.pair(), any -> new Totals());
            totals.bytes += bytes;
            totals.files += fileCount;
            totals.announcedFiles.addAll(filesByFlow.getOrDefault(flow, List.of()));
            filesByFlow.remove(flow); // a plan can have several sessions between two nodes
        }
    }

    /** Divides the bytes among the keyspaces as the files do, and among the ranges of each by their widths. */
    private static List<Plan.RangePlan> divideByRange(Totals totals) {
        double[] weights = transferWeights(totals);
        double totalWeight = Arrays.stream(weights).sum();
        var ranges = new ArrayList<Plan.RangePlan>();
        double cumulativeWeight = 0;
        long assignedBytes = 0;
        for (int i = 0; i < weights.length; i++) {
            var transfer = totals.transfers.get(i);
            cumulativeWeight += weights[i];
            long bytes = Math.round(totals.bytes * (cumulativeWeight / totalWeight)) - assignedBytes;
            assignedBytes += bytes;
            ranges.add(
                    new Plan.RangePlan(transfer.keyspace(), transfer.range(), transfer.from(), transfer.to(), bytes));
        }
        return ranges;
    }

    private static double[] transferWeights(Totals totals) {
        if (totals.announcedFiles.isEmpty()) {
            // Data channels announce no files, so their ranges are weighted by their widths alone.
            return totals.transfers.stream().mapToDouble(PlanRecorder::width).toArray();
        }
        var sizes = new HashMap<String, Double>();
        totals.announcedFiles.forEach(file ->
                sizes.merge(file.table().keyspace(), (double) file.header().bytes(), Double::sum));
        var widths = new HashMap<String, Double>();
        totals.transfers.forEach(transfer -> widths.merge(transfer.keyspace(), width(transfer), Double::sum));
        return totals.transfers.stream()
                .mapToDouble(transfer -> width(transfer)
                        * sizes.getOrDefault(transfer.keyspace(), 0.0)
                        / widths.getOrDefault(transfer.keyspace(), 1.0))
                .toArray();
    }

    private static double width(Transfer transfer) {
        return Coverage.of(List.of(transfer.range())).width().doubleValue();
    }
}
