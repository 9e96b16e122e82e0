package io.ringsim.process;

import static io.ringsim.process.NodeWork.entryBytes;
import static java.util.Objects.requireNonNull;

import io.ringsim.coordinator.HintSettings;
import io.ringsim.hardware.NodeDisks;
import io.ringsim.process.TopologyTracker.Topology;
import io.ringsim.ring.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjDoubleConsumer;

/**
 * The hinted handoff of {@link BackgroundTraffic}. The hints of all tables share one throttle, so time advances in
 * periods: {@link #beginPeriod} divides the throttle, {@link #advance} then applies it to each table, and {@link
 * #endPeriod} adds up the hints that remain. Not thread-safe.
 */
final class BackgroundHints {
    /**
     * An interval of whole seconds in which the routing and the load stay the same.
     *
     * @param shedShares the share of its writes that each overloaded node sheds
     * @param deliveryShares the share of its hints that each node can receive in these seconds
     */
    record Period(
            Topology topology, long seconds, Map<NodeId, Double> shedShares, Map<NodeId, Double> deliveryShares) {}

    private final RunningRing ring;
    private final List<TableWrites> tables;
    private final TopologyTracker tracker;
    private final Function<RunningNode, HintSettings> settingsOf;

    /** The number of hints on each coordinator. */
    private final Map<NodeId, Double> pendingCounts = new TreeMap<>();

    /** The nodes that would have received all their hints since {@link BackgroundTraffic#freezeData}. */
    private final Set<NodeId> caughtUpNodes = new HashSet<>();

    private boolean isDelivering;

    BackgroundHints(
            RunningRing ring,
            List<TableWrites> tables,
            TopologyTracker tracker,
            Function<RunningNode, HintSettings> settingsOf) {
        this.ring = ring;
        this.tables = tables;
        this.tracker = tracker;
        this.settingsOf = settingsOf;
    }

    long pendingOn(NodeId coordinator) {
        return Math.round(pendingCounts.getOrDefault(coordinator, 0.0));
    }

    Set<NodeId> caughtUpNodes() {
        return caughtUpNodes;
    }

    boolean isEmpty() {
        return pendingCounts.isEmpty();
    }

    /** Returns whether any hint was delivered in the latest period. */
    boolean isDelivering() {
        return isDelivering;
    }

    /** Begins a period, and divides the throttle among the nodes that can receive hints in it. */
    Period beginPeriod(Topology topology, long seconds, Map<NodeId, Double> shedShares) {
        isDelivering = false;
        return new Period(topology, seconds, shedShares, deliveryShares(topology, seconds, shedShares.keySet()));
    }

    /**
     * Returns the share of its hints that each node can receive in some seconds. Cassandra divides the throttle among all
     * peers ({@code HintsDispatchExecutor}), so a node receives hints at the full throttle only if all its peers have
     * hints for it.
     */
    private Map<NodeId, Double> deliveryShares(Topology topology, long seconds, Set<NodeId> overloadedNodes) {
        var deliverableBytes = new TreeMap<NodeId, Double>();
        var senders = new HashMap<NodeId, Set<NodeId>>();
        for (var writes : tables) {
            for (var backlog : writes.hints().entrySet()) {
                NodeId receiver = backlog.getKey();
                backlog.getValue().forEachHolder((holder, count) -> {
                    if (tracker.reaches(topology, holder, receiver)) {
                        deliverableBytes.merge(receiver, count * entryBytes(writes.table()), Double::sum);
                        senders.computeIfAbsent(receiver, any -> new HashSet<>())
                                .add(holder);
                    }
                });
            }
        }

        int peerCount = Math.max(1, topology.view().ring().nodes().size() - 1);
        double meanThrottle = topology.serving().stream()
                .mapToDouble(node -> (double)
                        NodeDisks.orUnlimited(settingsOf.apply(ring.node(node)).bytesPerSecond()))
                .average()
                .orElseThrow();

        var shares = new TreeMap<NodeId, Double>();
        deliverableBytes.forEach((receiver, bytes) -> {
            double allowedBytes =
                    meanThrottle * requireNonNull(senders.get(receiver)).size() / peerCount * seconds;
            shares.put(receiver, overloadedNodes.contains(receiver) ? 0 : Math.min(1, allowedBytes / bytes));
        });
        return shares;
    }

    /**
     * Advances one table by a period: delivers its hints, counts its new writes, and stores hints for the writes that
     * replicas miss.
     *
     * @param work the work of each node, to which the coordinators' I/O for hints is added
     * @return the hints per second that each node receives
     */
    Map<NodeId, Double> advance(
            Period period, TableWrites writes, TrafficShares shares, Map<RunningNode, NodeWork> work) {
        var successor = ring.node(period.topology().serving().get(0));
        writes.hints()
                .forEach((node, backlog) -> backlog.applyMembershipChanges(
                        !shares.shareOf(node).ranges.isEmpty(), successor));

        // A coordinator's growth is its number of hints after the period, minus that before.
        var growth = new TreeMap<NodeId, Double>();
        forEachHolder(writes, (holder, count) -> growth.merge(holder, -count, Double::sum));
        var deliveryRates = deliver(period, writes);
        writes.add(
                shares,
                period.seconds(),
                period.shedShares(),
                node -> settingsOf.apply(node).window());
        forEachHolder(writes, (holder, count) -> growth.merge(holder, count, Double::sum));

        growth.forEach((holder, count) ->
                requireNonNull(work.get(ring.node(holder))).addHintGrowth(writes.table(), count, period.seconds()));
        return deliveryRates;
    }

    private Map<NodeId, Double> deliver(Period period, TableWrites writes) {
        var deliveryRates = new TreeMap<NodeId, Double>();
        for (var backlog : writes.hints().entrySet()) {
            NodeId receiver = backlog.getKey();
            double share = period.deliveryShares().getOrDefault(receiver, 0.0);
            double count =
                    backlog.getValue().deliver(share, holder -> tracker.reaches(period.topology(), holder, receiver));
            deliveryRates.put(receiver, count / period.seconds());
            isDelivering |= count > 0;
        }
        return deliveryRates;
    }

    /**
     * Replaces {@link #advance} after {@link BackgroundTraffic#freezeData}. Returns the hints per second that each node
     * would still be receiving {@code frozenSeconds} after the freeze, without changing any hints.
     */
    Map<NodeId, Double> frozenDeliveryRates(Period period, TableWrites writes, long frozenSeconds) {
        var deliveryRates = new TreeMap<NodeId, Double>();
        for (var backlog : writes.hints().entrySet()) {
            NodeId receiver = backlog.getKey();
            double sharePerSecond = period.deliveryShares().getOrDefault(receiver, 0.0) / period.seconds();
            boolean hasHintsLeft = sharePerSecond * frozenSeconds <= 1;
            if (!hasHintsLeft) {
                caughtUpNodes.add(receiver);
            }
            backlog.getValue().forEachHolder((holder, count) -> {
                if (tracker.reaches(period.topology(), holder, receiver) && hasHintsLeft) {
                    deliveryRates.merge(receiver, count * sharePerSecond, Double::sum);
                }
            });
        }
        return deliveryRates;
    }

    /**
     * Counts the pending hints, and reserves their space on the disks of the coordinators.
     *
     * @param onFull receives each node that lacks the space, unless an injected fault has filled its disk
     */
    void endPeriod(Consumer<NodeId> onFull) {
        var bytes = new TreeMap<NodeId, Long>();
        pendingCounts.keySet().forEach(node -> bytes.put(node, 0L));
        pendingCounts.clear();
        for (var writes : tables) {
            forEachHolder(writes, (holder, count) -> {
                pendingCounts.merge(holder, count, Double::sum);
                bytes.merge(holder, Math.round(count * entryBytes(writes.table())), Long::sum);
            });
        }

        bytes.forEach((node, neededBytes) -> {
            var disk = ring.node(node).sizedDisk();
            disk.setHintBytes(Math.min(neededBytes, disk.hintBytes() + disk.freeBytes()));
            if (disk.hintBytes() < neededBytes && !disk.faults().isFull()) {
                onFull.accept(node);
            }
        });
    }

    /** Passes each coordinator and its number of hints for a table to the consumer, once for each target replica. */
    private static void forEachHolder(TableWrites writes, ObjDoubleConsumer<NodeId> consumer) {
        writes.hints().values().forEach(backlog -> backlog.forEachHolder(consumer));
    }
}
