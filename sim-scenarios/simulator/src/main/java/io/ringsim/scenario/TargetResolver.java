package io.ringsim.scenario;

import io.ringsim.input.Problems;
import io.ringsim.input.SourceSpan;
import io.ringsim.input.Suggestion;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.yaml.Keys;
import io.ringsim.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Resolves the names of nodes and of groups of nodes against the declarations in {@link ScenarioSymbols}. A group is a
 * rack, a rack with its datacenter ({@code dc1/rack1}), a datacenter or {@code all}. A node hides a group of its name.
 */
final class TargetResolver {
    private static final String ALL = "all";

    /** The largest number of nodes that an error message lists by name. */
    private static final int MAX_LISTED_NODES = 12;

    private final ScenarioSymbols symbols;
    private final Problems problems;

    TargetResolver(ScenarioSymbols symbols) {
        this.symbols = symbols;
        this.problems = symbols.problems();
    }

    /** Resolves a list of nodes and groups. Reports an error and returns empty if one has no node, or if two overlap. */
    Optional<List<NodeId>> resolveAll(Yaml value, String key) {
        if (value instanceof Yaml.Sequence list && list.items().isEmpty()) {
            problems.error(value.place(), "the node list is empty", "use " + key + ": n3, or " + key + ": [n3, n4]");
        }

        var selectedNodes = new ArrayList<NodeId>();
        boolean isValid = true;
        for (var item : Keys.items(value, key, problems)) {
            var nodes = resolve(item, key);
            var duplicate = nodes.stream().filter(selectedNodes::contains).findFirst();
            duplicate.ifPresent(node -> problems.error(item.place(), node + " is listed twice", "list each node once"));
            isValid &= !nodes.isEmpty() && duplicate.isEmpty();
            selectedNodes.addAll(nodes);
        }
        return isValid && !selectedNodes.isEmpty() ? Optional.of(List.copyOf(selectedNodes)) : Optional.empty();
    }

    /** Resolves a node or a group. Reports an error if the result is empty. */
    List<NodeId> resolve(Yaml value, String key) {
        if (value instanceof Yaml.Scalar name && isGroup(name.text())) {
            return resolveGroup(name.text(), value.place());
        }
        return resolveNode(value, key).stream().toList();
    }

    /** Resolves a single node, or reports an error and returns empty. */
    Optional<NodeId> resolveNode(Yaml value, String key) {
        var text = Keys.text(value, key, problems);
        var node = text.flatMap(this::findNode);
        if (text.isEmpty() || node.isPresent()) {
            return node;
        }

        var name = text.get();
        if (isGroup(name)) {
            problems.error(
                    value.place(),
                    key + " takes one node, but " + name + " is a group of nodes",
                    "use the name of a node");
        } else if (!symbols.isInInvalidStep(name)) {
            problems.error(value.place(), "unknown node " + name, remedyForUnknown(name));
        }
        return Optional.empty();
    }

    boolean isGroup(String name) {
        return racksByGroup().containsKey(name) && findNode(name).isEmpty();
    }

    private List<NodeId> resolveGroup(String name, SourceSpan place) {
        var racks = racksByGroup().getOrDefault(name, List.of());
        boolean spansDatacenters =
                racks.stream().map(Location::datacenter).distinct().count() > 1;
        if (spansDatacenters && !name.equals(ALL)) {
            problems.error(
                    place,
                    "several datacenters have a rack " + name,
                    racks.stream().map(TargetResolver::qualifiedName).collect(Collectors.joining(" or ", "use ", "")));
            return List.of();
        }

        var nodes = symbols.locations().entrySet().stream()
                .filter(entry -> racks.contains(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        if (nodes.isEmpty()) {
            problems.error(place, name + " has no nodes", "add nodes to it, or choose another target");
        }
        return nodes;
    }

    private Optional<NodeId> findNode(String name) {
        return symbols.declarations().keySet().stream()
                .filter(node -> node.value().equals(name))
                .findFirst();
    }

    /** Returns the racks that each group name stands for. A datacenter hides a rack of the same name. */
    private Map<String, List<Location>> racksByGroup() {
        var racks = symbols.racks();
        var groups = new TreeMap<>(racks.stream().collect(Collectors.groupingBy(Location::rack)));
        racks.forEach(rack -> groups.put(qualifiedName(rack), List.of(rack)));
        groups.putAll(racks.stream().collect(Collectors.groupingBy(Location::datacenter)));
        groups.put(ALL, racks);
        return groups;
    }

    static String qualifiedName(Location rack) {
        return rack.datacenter() + "/" + rack.rack();
    }

    private String remedyForUnknown(String name) {
        var groups = racksByGroup().keySet();
        var stem = withoutDigits(name);
        boolean resemblesGroup = name.contains("/")
                || groups.stream().map(TargetResolver::withoutDigits).anyMatch(stem::equalsIgnoreCase);
        if (resemblesGroup) {
            return "use a node, or one of " + String.join(", ", groups);
        }

        var names = symbols.declarations().keySet().stream().map(NodeId::value).toList();
        if (names.size() <= MAX_LISTED_NODES
                || Suggestion.findClosest(name, names).isPresent()) {
            return Suggestion.remedy(name, names);
        }
        return "the scenario has " + names.size() + " nodes, " + names.get(0) + " to " + names.get(names.size() - 1);
    }

    private static String withoutDigits(String name) {
        return name.replaceAll("[0-9]", "");
    }
}
