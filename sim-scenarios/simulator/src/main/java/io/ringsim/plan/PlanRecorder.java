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
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Watches one run of a change, and turns its operations into {@link Plan}s.
 *
 * <p>The recorder also {@linkplain #amend amends the timeline} as an operator would: it cancels the pending steps once
 * the change has ended, and then appends a cleanup for each node that has lost ranges. Not thread-safe.
 */
final class PlanRecorder implements RunListener, NetworkObserver {
    /** A sender and a receiver. */
    private record Pair(NodeId from, NodeId to) {
        static final Comparator<Pair> ORDER = Comparator.comparing(Pair::from).thenComparing(Pair::to);
    }

    /** One direction of a stream plan between two nodes. */
    private record Flow(String plan, Pair pair) {}

    /** The sum of one operation's sessions from one node to another. */
    private static final class Totals {
        private final List<Transfer> transfers = new ArrayList<>();
        private final List<StreamMessage.File> announcedFiles = new ArrayList<>();
        private long bytes;
        private int fileCount;

        Plan.PeerPlan toPeerPlan(Pair pair) {
            long entireBytes = announcedFiles.stream()
                    .filter(file -> file.header().isEntire())
                    .mapToLong(file -> file.header().bytes())
                    .sum();
            return new Plan.PeerPlan(
                    pair.from(), pair.to(), transfers.size(), bytes, fileCount, Math.min(entireBytes, bytes));
        }
    }

    private final List<OperationFacts> endedOperations = new ArrayList<>();
    private final Map<Flow, List<StreamMessage.File>> filesByFlow = new HashMap<>();
    private final Map<NodeId, Long> initialBytes = new TreeMap<>();
    private final Map<NodeId, Long> latestBytes = new HashMap<>();

    /** The {@link Plan#growth} of each attempt, by its index. */
    private final Map<Integer, Map<NodeId, Long>> growthByIndex = new HashMap<>();

    private Change change;
    private Optional<RingInspector> ring = Optional.empty();
    private final boolean cleansUp;
    private boolean hasChangeEnded;

    /** Whether an operation has ended since cleanups were last considered. */
    private boolean mayNeedCleanup;

    PlanRecorder(Change change, boolean cleansUp) {
        this.change = change;
        this.cleansUp = cleansUp;
    }

    @Override
    public void onRing(RingInspector inspector) {
        ring = Optional.of(inspector);
        inspector.network().observe(this);
        inspector.disks().forecast().replayAllVariants(); // a plan states the space that the change needs
        var design = inspector.design();
        design.members().forEach(member -> initialBytes.put(member.node(), design.initialBytes(member.node())));
        latestBytes.putAll(initialBytes);
    }

    @Override
    public void onSent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (message instanceof StreamMessage.File file && file.offset() == 0) {
            filesByFlow
                    .computeIfAbsent(new Flow(file.session().plan(), new Pair(from, to)), any -> new ArrayList<>())
                    .add(file);
        }
    }

    @Override
    public void onOperation(OperationFacts facts) {
        endedOperations.add(withForecastDiskPeak(facts));
        growthByIndex.put(facts.index(), measureGrowth());
        mayNeedCleanup = cleansUp;
        if (facts.step().isPresent()) {
            hasChangeEnded |=
                    change.isEndedBy(facts.step().get(), PlanVerdict.of(facts).works());
        }
    }

    private Map<NodeId, Long> measureGrowth() {
        var growth = new TreeMap<NodeId, Long>();
        for (var node : ring.orElseThrow().nodes()) {
            long bytes = node.sizedDisk().usage().data();
            growth.put(node.id(), bytes - latestBytes.getOrDefault(node.id(), 0L));
            latestBytes.put(node.id(), bytes);
        }
        growth.values().removeIf(bytes -> bytes == 0);
        return growth;
    }

    /** Returns the data of each initial member in bytes. */
    Map<NodeId, Long> initialBytes() {
        return initialBytes;
    }

    /**
     * Returns the facts with the fuller of two disks: the one that was observed, and the peak that the disk forecast
     * expects. If the operation has streamed data, the forecast extends beyond its end, to include the compaction of
     * the streamed SSTables.
     */
    private OperationFacts withForecastDiskPeak(OperationFacts facts) {
        var inspector = ring.orElseThrow();
        long nowNanos = inspector.clock().nanos();
        long startNanos =
                nowNanos - inspector.now().minus(facts.operation().startedAt()).toNanos();
        long endNanos = facts.operation().progress().totalBytes() > 0 ? Long.MAX_VALUE : nowNanos;

        var disks = new ArrayList<>(facts.fullestDisk().stream().toList());
        inspector
                .disks()
                .forecast()
                .range(List.of(new DiskForecast.Interval(startNanos, endNanos)), DiskForecast.Measure.SHARE)
                .ifPresent(range -> disks.add(OperationFacts.Disk.of(range.expected())));
        return facts.withFullestDisk(disks.stream().max(OperationFacts.Disk.BY_FULLNESS));
    }

    @Override
    public Optional<Scenario> amend(Timeline timeline) {
        if (change.cleanupCount() > 0) {
            return Optional.empty();
        }
        if (hasChangeEnded && !timeline.pending().isEmpty()) {
            change = change.withoutSteps(timeline.pending());
            return Optional.of(change.scenario());
        }
        return mayNeedCleanup && !timeline.hasOperationsLeft() ? maybeAppendCleanups() : Optional.empty();
    }

    private Optional<Scenario> maybeAppendCleanups() {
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
        for (var attempts : OperationFacts.groupAttempts(endedOperations)) {
            var facts = mergeAttempts(attempts);
            boolean isPreparation = change.kind() == Change.Kind.OPERATION
                    && facts.step().filter(change::isSubject).isEmpty();
            if (isPreparation) {
                continue;
            }
            if (!PlanVerdict.of(facts).works()) {
                return List.of();
            }
            if (facts.operation().hasRequestType(Cleanup.class)) {
                nodes.remove(facts.operation().node());
            } else {
                nodes.addAll(facts.before().losersIn(facts.after()));
            }
        }
        nodes.removeIf(node -> !end.ring().isMember(node) || !end.isUp(node));
        return List.copyOf(nodes);
    }

    /**
     * Returns whether every replica has its data and no disk is full. While a new replica lacks data, a cleanup would
     * delete the remaining copies on the old replicas.
     */
    private boolean isCleanupSafe(Topology end) {
        var emptyReplicas = EmptyReplicas.addTo(CheckResult.of(/* examined= */ 0, List.of()), endedOperations);
        return RingInvariants.holds(emptyReplicas)
                && ErrorChecks.findFullDisk(ring.orElseThrow()).isEmpty()
                && !RingInvariants.lacksData(ring.orElseThrow(), end);
    }

    /** Returns the facts of the last attempt, with the timeline step that started the first attempt. */
    private static OperationFacts mergeAttempts(List<OperationFacts> attempts) {
        var last = attempts.get(attempts.size() - 1);
        return last.withStep(attempts.get(0).step().or(last::step));
    }

    /** Returns the change without the steps that this run has cancelled, and with its cleanups. */
    Change executedChange() {
        return change;
    }

    /**
     * Returns a plan for each operation, in the order of their start. Call this only once, after the run, because it
     * consumes the recorded files.
     */
    List<Plan> buildPlans(RunResult result) {
        var plans = new ArrayList<Plan>();
        for (var attempts : OperationFacts.groupAttempts(endedOperations)) {
            var last = mergeAttempts(attempts);
            var run = RunResult.OperationRun.ofAttempts(attempts.stream()
                    .map(attempt -> result.operations().get(attempt.index()))
                    .toList());
            var growth = new TreeMap<NodeId, Long>();
            for (var attempt : attempts) {
                growthByIndex
                        .getOrDefault(attempt.index(), Collections.emptyMap())
                        .forEach((node, bytes) -> growth.merge(node, bytes, Long::sum));
            }
            plans.add(plan(last, run, attempts.size(), growth));
        }
        return plans;
    }

    private Plan plan(OperationFacts facts, RunResult.OperationRun run, int attempts, Map<NodeId, Long> growth) {
        var ranges = new ArrayList<Plan.RangePlan>();
        var peers = new ArrayList<Plan.PeerPlan>();
        var flows = new ArrayList<RewriteCost.Flow>();
        drainTotals(facts, run).forEach((pair, totals) -> {
            flows.add(new RewriteCost.Flow(pair.from(), pair.to(), totals.announcedFiles));
            peers.add(totals.toPeerPlan(pair));
            ranges.addAll(divideByRange(totals));
        });
        ranges.sort(Comparator.comparing(Plan.RangePlan::range)
                .thenComparing(Plan.RangePlan::to)
                .thenComparing(Plan.RangePlan::from));

        // The delays are derived from the rest of the plan.
        var plan = new Plan(facts, run, ranges, peers, attempts, growth, Duration.ZERO, Duration.ZERO);
        return new Plan(
                facts,
                run,
                ranges,
                peers,
                attempts,
                growth,
                RewriteCost.LOW.delayOf(plan, flows, ring.orElseThrow()),
                RewriteCost.HIGH.delayOf(plan, flows, ring.orElseThrow()));
    }

    /** Sums an operation's sessions by sender and receiver, and moves their files from {@link #filesByFlow} to the sums. */
    private Map<Pair, Totals> drainTotals(OperationFacts facts, RunResult.OperationRun run) {
        var totalsByPair = new TreeMap<Pair, Totals>(Pair.ORDER);
        for (var transfer : facts.operation().progress().transfers()) {
            var totals = totalsByPair.computeIfAbsent(new Pair(transfer.from(), transfer.to()), any -> new Totals());
            totals.transfers.add(transfer);
        }
        for (var session : run.sessions()) {
            var outbound = new Flow(session.plan(), new Pair(session.node(), session.peer()));
            var inbound = new Flow(session.plan(), new Pair(session.peer(), session.node()));
            drainFlow(totalsByPair, outbound, session.bytesSent(), session.filesSent());
            drainFlow(totalsByPair, inbound, session.bytesReceived(), session.filesReceived());
        }
        return totalsByPair;
    }

    private void drainFlow(Map<Pair, Totals> totalsByPair, Flow flow, long bytes, int fileCount) {
        if (bytes > 0) {
            var totals = totalsByPair.computeIfAbsent(flow.pair(), any -> new Totals());
            totals.bytes += bytes;
            totals.fileCount += fileCount;
            totals.announcedFiles.addAll(filesByFlow.getOrDefault(flow, List.of()));
            filesByFlow.remove(flow); // several sessions can share a flow, and its files must count only once
        }
    }

    /**
     * Divides the bytes between two nodes among their ranges. Each keyspace gets a share in proportion to the size of its
     * files, and each range of the keyspace a share in proportion to its width. The rounded shares add up to the total.
     */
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
        var bytesByKeyspace = new HashMap<String, Double>();
        totals.announcedFiles.forEach(file -> bytesByKeyspace.merge(
                file.table().keyspace(), (double) file.header().bytes(), Double::sum));
        var widthByKeyspace = new HashMap<String, Double>();
        totals.transfers.forEach(transfer -> widthByKeyspace.merge(transfer.keyspace(), width(transfer), Double::sum));
        return totals.transfers.stream()
                .mapToDouble(transfer -> width(transfer)
                        * bytesByKeyspace.getOrDefault(transfer.keyspace(), 0.0)
                        / widthByKeyspace.getOrDefault(transfer.keyspace(), 1.0))
                .toArray();
    }

    private static double width(Transfer transfer) {
        return Coverage.of(List.of(transfer.range())).width().doubleValue();
    }
}
