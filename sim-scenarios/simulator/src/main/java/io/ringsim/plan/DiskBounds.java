package io.ringsim.plan;

import static io.ringsim.nodetool.ImportedCluster.Unknown.COMPACTION;
import static io.ringsim.nodetool.ImportedCluster.Unknown.LOADS;
import static io.ringsim.nodetool.ImportedCluster.Unknown.SSTABLE_SIZES;
import static io.ringsim.nodetool.ImportedCluster.Unknown.TABLE_SIZES;

import io.ringsim.balance.Topology;
import io.ringsim.data.Amounts;
import io.ringsim.nodetool.ImportedCluster;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Move;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.RemoveNode;
import io.ringsim.operation.Replace;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.setup.RingSettings;
import io.ringsim.storage.sized.Compaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Bounds the disk space that a change needs, over everything that the input leaves open: the split of the data among
 * tables, the SSTable sizes, and fitted tokens. It starts from the bytes of one simulation, and uses only arithmetic.
 * A disk of unknown size may be too small for anything beyond its {@linkplain DiskSizes known size}.
 * An instance evaluates one simulation. Not thread-safe.
 */
final class DiskBounds {
    /**
     * The copies of a table as a multiple of its largest SSTable. A cleanup keeps up to three, and a node other than the
     * one that tablestats describes may have merged four.
     */
    private static final int LARGEST_COPIES = 4;

    /** The share of the free space that Cassandra 5.0 and profile ringsim let streams use. */
    private static final double USABLE_SPACE = 0.95;

    /** With fitted tokens, the bounds are this many standard deviations of the size of randomly placed ranges. */
    private static final int DEVIATIONS = 3;

    /** The bytes in the best and in the worst case. */
    record Bytes(double low, double high) {
        static final Bytes NONE = new Bytes(0, 0);

        Bytes plus(Bytes other) {
            return new Bytes(low + other.low, high + other.high);
        }
    }

    /**
     * A disk that is too small for a step in the worst case.
     *
     * @param subject the operation that needs the space; with the real tokens, it may concern another node than the step
     * @param capacity the bytes that the disk is known to hold
     * @param isCertain whether the step lacks space in the best case too
     */
    record Shortage(
            Plan step,
            String subject,
            NodeId node,
            Bytes need,
            long capacity,
            boolean isSizeUnknown,
            boolean isCertain) {
        String describe() {
            if (isSizeUnknown) {
                return subject + ": " + node
                        + (need.high > capacity
                                ? " may need " + Amounts.bytes(Math.round(need.high))
                                        + ", on a disk that is only known to hold " + Amounts.bytes(capacity)
                                : " gains data, on a disk of unknown size");
            }
            return subject + ": " + node + " needs " + Amounts.bytes(Math.round(need.low))
                    + " in the best case and " + Amounts.bytes(Math.round(need.high)) + " in the worst, on a disk of "
                    + Amounts.bytes(capacity);
        }
    }

    private final Rehearsal run;
    private final LoadedRing ring;
    private final Scenario scenario;
    private final DiskSizes sizes;
    private final List<ImportedCluster.Unknown> unknowns;
    private final List<KeyspaceSpec.Table> tables;
    private final boolean isSplitUnknown;
    private final boolean hasWrites;
    private final double usableSpace;

    /** Whether the inputs leave nothing open, so that the simulation decides for every disk of known size. */
    private final boolean isExact;

    /** Whether the simulation has no data only because no input gives the loads. */
    private final boolean lacksLoads;

    /** The data of each node after the steps that have been evaluated. */
    private final Map<NodeId, Bytes> data = new HashMap<>();

    /** The bytes that each node has received in those steps, as simulated. */
    private final Map<NodeId, Long> receivedEarlier = new HashMap<>();

    private final List<Shortage> shortages = new ArrayList<>();

    DiskBounds(Rehearsal run, DiskSizes sizes, LoadedRing ring) {
        this.run = run;
        this.ring = ring;
        this.scenario = run.change().scenario();
        this.sizes = sizes;
        this.unknowns = ring.unknowns();
        this.tables = scenario.keyspaces().stream()
                .flatMap(keyspace -> keyspace.tables().stream())
                .toList();
        this.isSplitUnknown = unknowns.contains(TABLE_SIZES) && (tables.size() > 1 || unknowns.contains(COMPACTION));
        this.hasWrites =
                tables.stream().anyMatch(table -> table.traffic().writes().peak() > 0);
        var storage = RingSettings.of(scenario.profile()).storage();
        this.usableSpace = storage.checksStreamSpace() || storage.rejectsOversizedStreams() ? USABLE_SPACE : 1;
        this.isExact = missingInputs().isEmpty() && ring.contradictions().isEmpty();
        this.lacksLoads = unknowns.contains(LOADS) && sum(run.initialBytes().values()) == 0;
    }

    /** Returns the inputs that would narrow the bounds, each with its command. Without any, the simulation is exact. */
    List<String> missingInputs() {
        var inputs = new ArrayList<String>();
        if (ring.imported().isPresent()) {
            unknowns.stream()
                    .filter(unknown -> unknown == SSTABLE_SIZES || (isSplitUnknown && isAboutTables(unknown)))
                    .forEach(unknown -> inputs.add(unknown.toString()));
            if (isCompressionUnknown() && !inputs.contains(TABLE_SIZES.toString())) {
                inputs.add("compression of the writes (--with tablestats.txt): nodetool tablestats");
            }
        } else if (!tables.stream().allMatch(this::hasListedSSTables)) {
            inputs.add("SSTable sizes (sstables: [...] in the scenario): ls -l DATA_DIRECTORY/*/*/*-Data.db");
        }
        if (ring.hasFittedTokens()) {
            inputs.add("tokens (--ring ring.txt): nodetool ring");
        }
        return inputs;
    }

    private boolean isCompressionUnknown() {
        return hasWrites
                && ring.cluster().stream().anyMatch(cluster -> !cluster.files().hasTablestats());
    }

    private static boolean isAboutTables(ImportedCluster.Unknown unknown) {
        return unknown == TABLE_SIZES || unknown == COMPACTION;
    }

    private boolean hasListedSSTables(KeyspaceSpec.Table table) {
        return table.shape().sstables() == 1
                || scenario.ring().nodes().stream()
                        .noneMatch(node -> table.filesOf(node.node()).sstables().isEmpty());
    }

    /** Returns the disks that are too small in the worst case, in the order of the steps. Call this only once. */
    List<Shortage> findShortages() {
        run.initialBytes().forEach((node, bytes) -> data.put(node, new Bytes(bytes, bytes)));
        run.steps().forEach(this::evaluate);
        if (ring.hasFittedTokens() && !run.cleanup().isEmpty()) {
            // With the real tokens, other nodes of the same racks may lose ranges.
            var cleanedNodes = run.cleanup().stream().map(Plan::node).toList();
            rackMates(cleanedNodes, run.lastStep().after()).stream()
                    .filter(node -> !cleanedNodes.contains(node))
                    .forEach(node -> checkCleanup(run.cleanup().get(0), node));
        }
        run.cleanup().forEach(this::evaluate);
        return List.copyOf(shortages);
    }

    private void evaluate(Plan step) {
        var received = receivedBytes(step);
        var gains = gains(step, received);
        boolean isCleanup = step.operation().hasRequestType(Cleanup.class);
        long freed = isCleanup ? step.facts().freed() : 0;
        var nodes = new TreeSet<>(gains.keySet());
        nodes.addAll(step.growth().keySet());
        nodes.add(step.node());
        for (NodeId node : nodes) {
            // The growth of a failed stream is only a part of its planned bytes.
            boolean isCutShort = received.containsKey(node) && !step.verdict().works();
            long otherGrowth = isCutShort ? 0 : step.growth().getOrDefault(node, 0L) - received.getOrDefault(node, 0L);
            data.merge(node, writtenBytes(otherGrowth + (node.equals(step.node()) ? freed : 0)), Bytes::plus);
            if (gains.containsKey(node) || (hasWrites && step.after().ring().isMember(node))) {
                checkGrowth(step, node, gains.getOrDefault(node, Bytes.NONE), received);
            }
        }
        if (isChoiceOpen(step) && !gains.isEmpty()) {
            // A node of another rack may leave instead, so that the rest of that rack receives the load.
            var gain = Collections.max(gains.values(), Comparator.comparingDouble(Bytes::high));
            candidates(step).stream()
                    .filter(node -> !gains.containsKey(node))
                    .forEach(node -> checkGrowth(step, node, gain, received));
        }
        gains.forEach((node, gain) -> data.merge(node, gain, Bytes::plus));
        gains.keySet().forEach(node -> receivedEarlier.merge(node, received.getOrDefault(node, 0L), Long::sum));

        if (isCleanup) {
            checkCleanup(step, step.node());
            data.merge(step.node(), new Bytes(-freed, -freed), Bytes::plus);
        } else if (step.operation().hasRequestType(Alter.class)) {
            run.nodesWithoutData().forEach(node -> checkRepair(step, node));
        }
    }

    /** Bounds the growth by writes. Without tablestats, their compression and the length of the steps are guesses. */
    private Bytes writtenBytes(long simulated) {
        if (simulated < 0 || !isCompressionUnknown()) {
            return new Bytes(simulated, simulated);
        }
        var duration = Forecast.Durations.of(run.duration(), run.steps(), List.of());
        double slowdown =
                (duration.high().toMillis() + 1.0) / (duration.likely().toMillis() + 1.0);
        return new Bytes(0, simulated * slowdown);
    }

    /** Returns the bytes that each node receives. For a step that ran out of space, these are its planned bytes. */
    private static Map<NodeId, Long> receivedBytes(Plan step) {
        var received = new TreeMap<NodeId, Long>();
        step.peers().forEach(peer -> received.merge(peer.to(), peer.bytes(), Long::sum));
        var progress = step.operation().progress();
        for (NodeId node : step.nodesOutOfSpace()) {
            boolean receivesAll = node.equals(step.node()) && !step.operation().hasRequestType(Move.class);
            received.merge(node, receivesAll ? progress.totalBytes() : progress.totalBytesTo(node), Math::max);
        }
        return received;
    }

    /** Bounds the bytes that each node receives, over the split among keyspaces and over the tokens. */
    private Map<NodeId, Bytes> gains(Plan step, Map<NodeId, Long> received) {
        var gains = new TreeMap<NodeId, Bytes>();
        boolean spreadsLoad = spreadsLoad(step);
        var nodes = spreadsLoad && ring.hasFittedTokens()
                ? rackMates(received.keySet(), step.before())
                : new ArrayList<>(received.keySet());
        nodes.removeIf(node -> spreadsLoad && node.equals(step.node()));
        double total = sum(received.values());
        double spread = tokenSpread(step, nodes.size());
        boolean dependsOnSplit = isSplitUnknown && replicationCount() > 1;
        for (NodeId node : nodes) {
            double simulated = received.getOrDefault(node, 0L);
            var gain = dependsOnSplit ? gainOfAnyKeyspace(step, node, simulated) : new Bytes(simulated, simulated);
            if (spread > 0) {
                double high = Math.max(gain.high, total / nodes.size()) * (1 + spread);
                gain = new Bytes(
                        gain.low * Math.max(0, 1 - spread),
                        spreadsLoad ? Math.min(high, Math.max(total, gain.high)) : high);
            }
            gains.put(node, gain);
        }
        if (isChoiceOpen(step) && !gains.isEmpty()) {
            // The largest candidate may leave instead, and any node may stay.
            var loads = candidates(step).stream().mapToDouble(this::simulatedBytes);
            double scale = loads.max().orElseThrow() / Math.max(1, simulatedBytes(step.node()));
            gains.replaceAll((node, gain) -> new Bytes(0, gain.high * scale));
            var highest = Collections.max(gains.values(), Comparator.comparingDouble(Bytes::high));
            rackMates(nodes, run.steps().get(0).before()).forEach(node -> gains.putIfAbsent(node, highest));
        }
        return gains;
    }

    /** Returns whether the plan has chosen the leaving node by fitted tokens, and may choose another by the real ones. */
    private boolean isChoiceOpen(Plan step) {
        return ring.hasFittedTokens()
                && run.change().name().equals(Sequences.SHRINK)
                && step.operation().hasRequestType(Decommission.class);
    }

    /** Returns the nodes that may leave in a step. */
    private List<NodeId> candidates(Plan step) {
        var before = step.before();
        return isChoiceOpen(step)
                ? Sequences.nodesOfLargestRacks(
                        before.ring(),
                        before.nodesIn(before.ring().location(step.node()).datacenter()))
                : List.of(step.node());
    }

    /** Returns whether a step divides the known load of one node among others. */
    private static boolean spreadsLoad(Plan step) {
        return step.operation().hasRequestType(Decommission.class)
                || step.operation().hasRequestType(RemoveNode.class);
    }

    /**
     * Returns the share by which other tokens can change the bytes of one receiver. The sum of n ranges, whose number and
     * widths are random, has a relative standard deviation of sqrt(2 / n). The allocator aims at an even share, and stays
     * within one such deviation.
     */
    private double tokenSpread(Plan step, int receivers) {
        boolean takesWholeLoad =
                step.operation().hasRequestType(Replace.class) || (spreadsLoad(step) && receivers == 1);
        if (!ring.hasFittedTokens() || takesWholeLoad || receivers == 0) {
            return 0;
        }
        long ranges =
                step.ranges().stream().map(Plan.RangePlan::range).distinct().count();
        boolean isAllocated = step.operation().hasRequestType(Bootstrap.class)
                && !run.change().hasRandomTokens();
        return (isAllocated ? 1 : DEVIATIONS) * Math.sqrt(2.0 * receivers / Math.max(1, ranges));
    }

    private long replicationCount() {
        return ring.keyspaces().stream().map(Keyspace::replication).distinct().count();
    }

    /** Returns the lowest and highest of the simulated gain and of the gains if one keyspace held all data. */
    private Bytes gainOfAnyKeyspace(Plan step, NodeId node, double simulated) {
        var gains = new DoubleSummaryStatistics();
        gains.accept(simulated);
        var first = run.steps().get(0).before();
        for (var keyspace : first.userKeyspaces()) {
            double before = step.operation().hasRequestType(Rebuild.class) ? 0 : share(step.before(), keyspace, node);
            double gainedShare = Math.max(0, share(step.after(), keyspace, node) - before);
            gains.accept(gainedShare
                    * sum(run.initialBytes().values())
                    / Math.max(1, sum(first.ownership(keyspace).values())));
        }
        return new Bytes(gains.getMin(), gains.getMax());
    }

    /**
     * Checks the space for streams and writes. In the worst case, a compaction copies the data that the node already has
     * while the last stream arrives.
     */
    private void checkGrowth(Plan step, NodeId node, Bytes gain, Map<NodeId, Long> received) {
        var held = data.getOrDefault(node, Bytes.NONE);
        if (sizes.isNew(node) && !sizes.sizeOf(node).isCapacity()) {
            // The peers' loads exclude the copies of compactions, for which their disks need room too.
            // A replacement gets the data of the dead node, which its streams exceed only by rounding and overhead.
            var replaced = step.operation().request(Replace.class).map(replace -> data.get(replace.replaced()));
            check(
                    step,
                    node,
                    replaced.filter(any -> node.equals(step.node())).orElse(held.plus(gain)),
                    /* isCertain= */ false);
            return;
        }
        var sessions = step.peers().stream()
                .filter(peer -> peer.to().equals(node))
                .mapToLong(Plan.PeerPlan::bytes)
                .summaryStatistics();
        // With several tables or sessions, some of the new data can be compacted before the rest has arrived.
        boolean compactsGain = hasWrites || tables.size() > 1 || isSplitUnknown || sessions.getCount() > 1;
        // The least likely tokens are not combined with the least likely compaction.
        boolean usesSimulatedSize = ring.hasFittedTokens() && !hasWrites && replicationCount() == 1;
        double compactable = 0;
        if (compactsGain || receivedEarlier.containsKey(node)) {
            compactable = usesSimulatedSize ? simulatedBytes(node) : held.high;
        }
        if (compactsGain) {
            compactable += usesSimulatedSize ? (double) sessions.getSum() : gain.high;
        }
        double copies = compactable * copiedShare(node, /* isCleanup= */ false);
        var need = held.plus(new Bytes(gain.low / usableSpace, (gain.high + copies) / usableSpace));
        check(step, node, need, spreadsLoad(step) && exceedsAllDisks(step, received));
    }

    /** Returns whether each node that may leave has more data than fits on all of its possible receivers together. */
    private boolean exceedsAllDisks(Plan step, Map<NodeId, Long> received) {
        if (!ring.hasFittedTokens() || replicationCount() > 1) {
            return false;
        }
        var before = step.before();
        var receivers = rackMates(received.keySet(), before);
        boolean staysInRack = receivers.equals(rackMates(List.of(step.node()), before));
        double streamedShare = sum(received.values()) / Math.max(1, simulatedBytes(step.node()));
        for (NodeId leaving : candidates(step)) {
            var staying = new ArrayList<>(staysInRack ? rackMates(List.of(leaving), before) : receivers);
            staying.remove(leaving);
            // If the choice is open, earlier steps may also have kept the nodes with the largest disks.
            var owners =
                    isChoiceOpen(step) ? rackMates(staying, run.steps().get(0).before()) : staying;
            double capacity = owners.stream()
                    .map(sizes::capacityOf)
                    .sorted(Comparator.reverseOrder())
                    .limit(staying.size())
                    .mapToDouble(Long::doubleValue)
                    .sum();
            double free = capacity
                    - staying.stream().mapToDouble(this::simulatedBytes).sum();
            if (streamedShare * simulatedBytes(leaving) <= free * usableSpace) {
                return false;
            }
        }
        return true;
    }

    private double simulatedBytes(NodeId node) {
        return (double) run.initialBytes().getOrDefault(node, 0L) + receivedEarlier.getOrDefault(node, 0L);
    }

    /**
     * Checks the space for the copies of a cleanup. In the best case, the largest SSTable is rewritten last, after all
     * others have shrunk. In the worst case, it is rewritten first, and a snapshot keeps the files that it links.
     */
    private void checkCleanup(Plan step, NodeId node) {
        boolean rewritesNothing =
                step.facts().freed() == 0 && tables.stream().noneMatch(KeyspaceSpec.Table::needsCleanup);
        if (rewritesNothing && !lacksLoads && sizes.isUnknown(node)) {
            return;
        }
        var held = data.getOrDefault(node, Bytes.NONE);
        var kept = keptShares(step, node);
        double largest = 0;
        double linked = 0;
        for (var table : tables) {
            long evenSize = table.shape().sstables() > 0 && !isSplitUnknown
                    ? table.dataOn(node) / table.shape().sstables()
                    : 0;
            largest = Math.max(largest, (double) Math.max(evenSize, largestSSTable(table, node)));
            linked += table.filesOf(node).snapshotLinks();
        }
        largest = Math.min(largest, held.low);
        double fewestCopies = kept.getMin() * largest - (1 - kept.getMin()) * (held.low - largest);
        double mostCopies = Math.min(held.high, linked + held.high * copiedShare(node, /* isCleanup= */ true));
        var copies = new Bytes(Math.max(0, fewestCopies), kept.getMax() * mostCopies);
        check(step, node, held.plus(copies), /* isCertain= */ false);
    }

    /** Returns the shares of its data that a cleanup keeps on a node, in each keyspace and with any tokens. */
    private DoubleSummaryStatistics keptShares(Plan cleanup, NodeId node) {
        var kept = new DoubleSummaryStatistics();
        for (var keyspace : cleanup.before().userKeyspaces()) {
            double mostOwned = 0;
            for (var step : run.steps()) {
                mostOwned = Math.max(mostOwned, share(step.before(), keyspace, node));
            }
            double owned = share(cleanup.before(), keyspace, node);
            if (mostOwned > 0) {
                kept.accept(Math.min(1, owned / mostOwned));
            }
        }
        if (ring.hasFittedTokens() || kept.getCount() == 0) {
            double spread = tokenSpread(run.lastStep(), /* receivers= */ 1);
            kept.accept(spread > 0 && kept.getCount() > 0 ? kept.getMin() * Math.max(0, 1 - spread) : 0);
            kept.accept(1);
        }
        return kept;
    }

    /** Checks the space for the ranges that a higher replication factor assigns. The keyspace may hold any share. */
    private void checkRepair(Plan step, NodeId node) {
        boolean isOnlyKeyspace = ring.cluster()
                .map(cluster -> cluster.files().keyspaceNames().size() == 1)
                .orElse(true);
        if ((unknowns.contains(TABLE_SIZES) && !isOnlyKeyspace) || ring.hasFittedTokens() || sizes.isUnknown(node)) {
            double spread = ring.hasFittedTokens()
                    ? DEVIATIONS
                            * Math.sqrt(2.0 / step.after().ring().tokensOf(node).size())
                    : 0;
            double gain = gainOfAnyKeyspace(step, node, /* simulated= */ 0).high * (1 + spread);
            check(step, node, data.getOrDefault(node, Bytes.NONE).plus(new Bytes(0, gain)), /* isCertain= */ false);
        }
    }

    /**
     * Returns the largest share of a node's data that can exist twice. A cleanup rewrites one table at a time, whereas
     * compactions run in several, and size-tiered compaction can merge a whole table. Under any strategy, one SSTable
     * can hold nearly all of a table, for example after a change from STCS.
     */
    private double copiedShare(NodeId node, boolean isCleanup) {
        double total = sum(tables.stream().map(table -> table.dataOn(node) + 1).toList());
        double highest = 0;
        double combined = 0;
        for (var table : tables) {
            double bytes = table.dataOn(node) + 1.0;
            var strategy = table.shape().compaction();
            long largest = largestSSTable(table, node);
            double share = 1;
            if (largest > 0 && (isCleanup || strategy != Compaction.SIZE_TIERED)) {
                share = Math.min(1, LARGEST_COPIES * (double) largest / bytes);
            }
            highest = Math.max(highest, isSplitUnknown ? share : share * bytes / total);
            combined += share * bytes / total;
        }
        return isCleanup || isSplitUnknown ? highest : combined;
    }

    /** Returns the bytes of a table's largest SSTable on a node, or 0 if no input gives them. */
    private static long largestSSTable(KeyspaceSpec.Table table, NodeId node) {
        var files = table.filesOf(node);
        return files.sstables().isEmpty()
                ? table.shape().maxSSTableBytes()
                : Math.round((double) Collections.max(files.sstables()) * table.dataOn(node) / files.sstableBytes());
    }

    private void check(Plan step, NodeId node, Bytes need, boolean isCertain) {
        long capacity = sizes.sizeOf(node).bytes();
        boolean isSizeUnknown = sizes.isUnknown(node);
        boolean growsByUnknownBytes = lacksLoads && isSizeUnknown && !sizes.isNew(node);
        if ((need.high > capacity && (isSizeUnknown || !isExact)) || growsByUnknownBytes) {
            String label = step.operation().hasRequestType(Cleanup.class) ? "cleanup " + node : step.label();
            String subject = label + (isChoiceOpen(step) ? ", or the node that the real tokens select" : "");
            boolean failsAnyway = (isCertain || need.low > capacity)
                    && !isSizeUnknown
                    && ring.contradictions().isEmpty();
            shortages.add(new Shortage(step, subject, node, need, capacity, isSizeUnknown, failsAnyway));
        }
    }

    /** Returns some nodes, and all members in their racks. */
    private static List<NodeId> rackMates(Collection<NodeId> nodes, Topology topology) {
        var racks = nodes.stream()
                .filter(topology.ring()::isMember)
                .map(topology.ring()::location)
                .collect(Collectors.toSet());
        var members = new ArrayList<>(topology.ring().nodes());
        members.removeIf(node -> !racks.contains(topology.ring().location(node)));
        nodes.stream().filter(node -> !topology.ring().isMember(node)).forEach(members::add);
        return members;
    }

    /** Returns a node's ownership of the keyspace of the same name, whose replication may have changed. */
    private static double share(Topology topology, Keyspace keyspace, NodeId node) {
        return topology.keyspaces().stream()
                .filter(current -> current.name().equals(keyspace.name()))
                .mapToDouble(current -> topology.ownership(current).getOrDefault(node, 0.0))
                .sum();
    }

    private static double sum(Collection<? extends Number> values) {
        return values.stream().mapToDouble(Number::doubleValue).sum();
    }
}
