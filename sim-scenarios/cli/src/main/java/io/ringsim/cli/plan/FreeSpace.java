package io.ringsim.cli.plan;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Suggestion;
import io.ringsim.plan.LoadedRing;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioRing;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The free disk space that {@code plan} gives to the nodes. A disk's capacity is its node's data plus the free space.
 *
 * @param values the values of {@code --free}: {@code SIZE}, {@code NODE=SIZE} or {@code new=SIZE}
 * @param keepsReportedSpace whether a member without a value keeps the free space that df reports, as far as its disk
 *     has room for it
 */
record FreeSpace(List<String> values, boolean keepsReportedSpace) {
    /** The name in {@code --free} for the nodes that the plan adds. */
    private static final String NEW_NODES = "new";

    /** The name under which a value without a name is stored. Such a value is the default for all nodes. */
    private static final String ALL_NODES = "";

    /** Returns the scenario with the resulting disk capacities. */
    Scenario applyTo(Scenario scenario, LoadedRing loaded) {
        if (values.isEmpty() && !keepsReportedSpace) {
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

            var reportedDisk = keepsReportedSpace && isMember ? loaded.disks().get(node) : null;
            if (freeBytes == null && reportedDisk != null) {
                freeBytes = Math.min(reportedDisk.free(), reportedDisk.capacity() - design.initialBytes(node));
            }
            if (freeBytes != null) {
                capacities.put(node, Math.max(1, design.initialBytes(node) + freeBytes));
            }
        }
        return scenario.withModel(
                scenario.model().withDisk(new Model.Disk(disk.read(), disk.write(), disk.capacity(), capacities)));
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
