package io.ringsim.cli.plan;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Suggestion;
import io.ringsim.nodetool.DiskSpace;
import io.ringsim.plan.LoadedRing;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioRing;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The free disk space that {@code plan} gives to the nodes. A disk's capacity is its node's data plus the free space.
 *
 * @param values the values of {@code --free}: {@code SIZE}, {@code NODE=SIZE} or {@code new=SIZE}
 * @param replacesLoads whether {@code --load} replaces the reported loads. A member without a value then keeps the free
 *     space that df reports, as far as its disk has room for it.
 * @param isCapacitySet whether {@code --set} gives the capacities, so that df does not apply
 */
record FreeSpace(List<String> values, boolean replacesLoads, boolean isCapacitySet) {
    /** The name in {@code --free} for the nodes that the plan adds. */
    private static final String NEW_NODES = "new";

    /** The name under which a value without a name is stored. Such a value is the default for all nodes. */
    private static final String ALL_NODES = "";

    /** Returns the scenario with the resulting disk capacities. */
    Scenario applyTo(Scenario scenario, LoadedRing loaded) {
        return apply(scenario, loaded, UnaryOperator.identity());
    }

    /** Returns the scenario with the capacities of {@code df -H}, wherever the output could be of that or of {@code df -h}. */
    Scenario applyLowestTo(Scenario scenario, LoadedRing loaded) {
        return apply(scenario, loaded, DiskSpace::lowest);
    }

    private Scenario apply(Scenario scenario, LoadedRing loaded, UnaryOperator<DiskSpace> reading) {
        Map<NodeId, DiskSpace> reported = isCapacitySet ? Collections.emptyMap() : loaded.disks();
        boolean changesReported = reported.values().stream()
                .anyMatch(disk -> replacesLoads || !reading.apply(disk).equals(disk));
        if (values.isEmpty() && !changesReported) {
            return scenario;
        }
        Map<String, Long> bytesByName =
                parse(scenario.nodes().stream().map(NodeId::value).toList());

        var disk = scenario.model().disk();
        var capacities = new TreeMap<>(disk.capacities());
        var design = ScenarioRing.of(scenario, scenario.seed()).design();
        var ring = design.ring();
        for (NodeId node : scenario.nodes()) {
            boolean isMember = ring.isMember(node);
            // The precedence is NODE=SIZE, then new=SIZE for a joining node, then SIZE, then the output of df.
            Long freeBytes = bytesByName.get(node.value());
            if (freeBytes == null) {
                boolean hasNewNodeValue = !isMember && bytesByName.containsKey(NEW_NODES);
                freeBytes = bytesByName.get(hasNewNodeValue ? NEW_NODES : ALL_NODES);
            }

            var reportedDisk = isMember ? reported.get(node) : null;
            if (freeBytes == null && reportedDisk != null) {
                var read = reading.apply(reportedDisk);
                if (replacesLoads) {
                    // Only the usual reading rejects a load that exceeds the disk. The smaller one leaves no space.
                    long room = Math.max(
                            read.capacity() - design.initialBytes(node),
                            Math.min(0, reportedDisk.capacity() - design.initialBytes(node)));
                    freeBytes = Math.min(read.free(), room);
                } else {
                    capacities.computeIfPresent(node, (any, bytes) -> bytes - reportedDisk.free() + read.free());
                }
            }
            if (freeBytes != null) {
                capacities.put(node, Math.max(1, design.initialBytes(node) + freeBytes));
            }
        }
        // The default capacity is that of the new nodes, which get the smallest disk if df shows all disks.
        boolean hasNewNodeOfDf =
                disk.capacity() != Model.Disk.UNKNOWN && !capacities.keySet().containsAll(scenario.nodes());
        long capacity = reported.values().stream()
                .filter(any -> hasNewNodeOfDf)
                .mapToLong(reportedDisk -> reading.apply(reportedDisk).capacity())
                .min()
                .orElse(disk.capacity());
        return scenario.withModel(
                scenario.model().withDisk(new Model.Disk(disk.read(), disk.write(), capacity, capacities)));
    }

    /** Returns the free bytes by node name, {@link #NEW_NODES} or {@link #ALL_NODES}. */
    private Map<String, Long> parse(List<String> nodeNames) {
        var bytesByName = new TreeMap<String, Long>();
        for (String value : values) {
            int separator = value.indexOf('=');
            String name = separator < 0 ? ALL_NODES : value.substring(0, separator);
            boolean isGroup = name.equals(ALL_NODES) || name.equals(NEW_NODES);
            if (!isGroup && !nodeNames.contains(name)) {
                throw BadInputException.in("--free", "cannot find node " + name, Suggestion.remedy(name, nodeNames));
            }
            long bytes = Arguments.read("--free", value.substring(separator + 1), PlanOptions::parseSize);
            if (bytesByName.put(name, bytes) != null) {
                throw BadInputException.in(
                        "--free", "'" + value + "' repeats an earlier value", "give one size per node");
            }
        }
        return bytesByName;
    }
}
