package io.ringsim.scenario.fault;

import io.ringsim.network.simulated.LinkSet;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.FaultTarget;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The network links between nodes of different groups. An empty list of groups means all links, and a single group
 * the links of one process. The two groups of one-way links may overlap, and one of them may be empty,
 * which means any node.
 *
 * @param oneWay whether only the direction from the first group to the second is affected
 */
public record Links(List<List<NodeId>> groups, boolean oneWay) {
    public static final Links ALL = new Links(List.of(), /* oneWay= */ false);

    public Links {
        groups = groups.stream().map(List::copyOf).toList();

        if (oneWay && groups.size() != 2) {
            throw new IllegalArgumentException("one-way links need exactly two groups");
        }
    }

    /** Returns the links from some senders to some receivers. An empty list means any node. */
    public static Links fromTo(List<NodeId> from, List<NodeId> to) {
        return from.isEmpty() && to.isEmpty() ? ALL : new Links(List.of(from, to), /* oneWay= */ true);
    }

    /** Returns whether one of the groups is empty, and so stands for any node. */
    boolean hasWildcardGroup() {
        return groups.contains(List.<NodeId>of());
    }

    /** Returns the target of a fault on these links. With a wildcard group, the target is just the named nodes. */
    FaultTarget target() {
        var target = new FaultTarget(groups, oneWay);
        return hasWildcardGroup() ? FaultTarget.of(target.nodes()) : target;
    }

    /** Returns the links of each direction: out of and into a single group, or from each group to each other group. */
    List<LinkSet> directions() {
        if (groups.size() == 1) {
            var group = groups.get(0);
            return List.of(
                    (from, to) -> group.contains(from) && !group.contains(to),
                    (from, to) -> group.contains(to) && !group.contains(from));
        }
        return groups.stream()
                .limit(oneWay ? 1 : groups.size())
                .flatMap(from -> groups.stream().filter(to -> !to.equals(from)).map(to -> LinkSet.oneWay(from, to)))
                .toList();
    }

    LinkSet linkSet() {
        if (groups.size() == 1) {
            return LinkSet.around(groups.get(0));
        }
        return hasWildcardGroup()
                ? (from, to) -> groups.get(0).contains(from) || groups.get(1).contains(to)
                : target().links();
    }

    /** Formats the groups for reports: {@code n1, n2 | n3}. */
    @Override
    public String toString() {
        if (hasWildcardGroup()) {
            return (groups.get(0).isEmpty() ? "the links to " : "the links from ") + formatNames(target().nodes());
        }
        if (groups.isEmpty()) {
            return "every link";
        }
        return groups.stream().map(Links::formatNames).collect(Collectors.joining(oneWay ? " -> " : " | "));
    }

    private static String formatNames(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).collect(Collectors.joining(", "));
    }
}
