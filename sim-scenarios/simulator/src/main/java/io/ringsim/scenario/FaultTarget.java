package io.ringsim.scenario;

import io.ringsim.network.simulated.LinkSet;
import io.ringsim.ring.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes or links into which a fault is injected. Run folders store it in the form of {@link #toString}.
 *
 * @param groups one group for nodes and their links, several for the links between the groups, or none for all links
 * @param oneWay whether only the direction from the first of two groups to the second is affected
 */
public record FaultTarget(List<List<NodeId>> groups, boolean oneWay) {
    public static final FaultTarget ALL = new FaultTarget(List.of(), /* oneWay= */ false);

    public FaultTarget {
        groups = groups.stream().map(List::copyOf).toList();
    }

    public static FaultTarget of(NodeId node) {
        return of(List.of(node));
    }

    public static FaultTarget of(List<NodeId> nodes) {
        return new FaultTarget(List.of(nodes), /* oneWay= */ false);
    }

    /** Reads the form of {@link #toString}. */
    public static FaultTarget parse(String text) {
        if (text.equals("*")) {
            return ALL;
        }
        var groups = Stream.of(text.split(" (\\||->) ", -1))
                .map(FaultTarget::parseGroup)
                .toList();
        return new FaultTarget(groups, text.contains(" -> "));
    }

    private static List<NodeId> parseGroup(String text) {
        return Stream.of(text.split(" ", -1))
                .filter(name -> !name.isEmpty())
                .map(NodeId::new)
                .toList();
    }

    /** Returns the nodes of all groups. */
    public List<NodeId> nodes() {
        return groups.stream().flatMap(List::stream).toList();
    }

    /** Returns the directed links. Those of a single group are the links with at least one end in the group. */
    public LinkSet links() {
        if (groups.isEmpty()) {
            return LinkSet.all();
        }
        if (groups.size() == 1) {
            var nodes = new HashSet<>(groups.get(0));
            return (from, to) -> nodes.contains(from) || nodes.contains(to);
        }
        if (oneWay) {
            return LinkSet.oneWay(groups.get(0), groups.get(1));
        }
        LinkSet links = (from, to) -> false;
        for (int i = 0; i < groups.size(); i++) {
            for (int j = i + 1; j < groups.size(); j++) {
                links = links.or(LinkSet.between(groups.get(i), groups.get(j)));
            }
        }
        return links;
    }

    /** Returns {@code n4} for a node, {@code n1 n2 | n7} for groups, {@code n1 -> n7} for one direction, or {@code *}. */
    @Override
    public String toString() {
        if (groups.isEmpty()) {
            return "*";
        }
        return groups.stream()
                .map(group -> group.stream().map(NodeId::value).collect(Collectors.joining(" ")))
                .collect(Collectors.joining(oneWay ? " -> " : " | "));
    }
}
