package io.ringsim.scenario.fault;

import io.ringsim.network.simulated.LinkSet;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.YamlText;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The network links between nodes of different groups. An empty list of groups means all links. The two groups of
 * one-way links may overlap, and one of them may be empty, which means any node.
 *
 * @param oneWay whether only the direction from the first group to the second is affected
 */
public record Links(List<List<NodeId>> groups, boolean oneWay) {
    public static final Links ALL = new Links(List.of(), false);

    private static final MappingSchema KEYS = MappingSchema.EMPTY
            .optionalKey("between", "two_groups")
            .optionalKey("groups", "groups")
            .optionalKey("one_way", "flag");

    /** The key schema of a fault that requires its links to be specified. */
    static final MappingSchema SOME = KEYS.where(MappingSchema.exactlyOne("between", "groups"));

    /** The key schema of a fault that defaults to all links. */
    static final MappingSchema ANY = KEYS.optionalKey("from", "nodes")
            .optionalKey("to", "nodes")
            .where(MappingSchema.notBoth("between", "groups"))
            .where("{ \"not\": { \"allOf\": [ %s, %s ] } }"
                    .formatted(MappingSchema.anyOf("from", "to"), MappingSchema.anyOf("between", "groups", "one_way")));

    public Links {
        groups = groups.stream().map(List::copyOf).toList();
        if (groups.size() == 1) {
            throw new IllegalArgumentException("links need at least two groups");
        }
        if (oneWay && groups.size() != 2) {
            throw new IllegalArgumentException("one-way links need exactly two groups");
        }
    }

    /** Returns the links from some senders to some receivers. An empty list means any node. */
    public static Links fromTo(List<NodeId> from, List<NodeId> to) {
        return from.isEmpty() && to.isEmpty() ? ALL : new Links(List.of(from, to), true);
    }

    private boolean hasAnyNode() {
        return groups.contains(List.<NodeId>of());
    }

    void write(InlineYaml step) {
        if (oneWay && (hasAnyNode() || !Collections.disjoint(groups.get(0), groups.get(1)))) {
            FaultKeys.writeNodes(step, "from", groups.get(0));
            FaultKeys.writeNodes(step, "to", groups.get(1));
            return;
        }
        if (!groups.isEmpty()) {
            var lists = groups.stream()
                    .map(group -> YamlText.list(
                            2,
                            group.stream()
                                    .map(node -> YamlText.quoted(node.value()))
                                    .toList()))
                    .toList();
            step.put("groups", YamlText.list(2, lists));
        }
        if (oneWay) {
            step.put("one_way", "true");
        }
    }

    FaultTarget target() {
        var target = new FaultTarget(groups, oneWay);
        return hasAnyNode() ? FaultTarget.of(target.nodes()) : target;
    }

    LinkSet linkSet() {
        return hasAnyNode()
                ? (from, to) -> groups.get(0).contains(from) || groups.get(1).contains(to)
                : target().links();
    }

    /** Formats the groups for reports: {@code n1, n2 | n3}. */
    @Override
    public String toString() {
        if (hasAnyNode()) {
            return (groups.get(0).isEmpty() ? "the links to " : "the links from ") + names(target().nodes());
        }
        return groups.isEmpty()
                ? "every link"
                : groups.stream().map(Links::names).collect(Collectors.joining(oneWay ? " -> " : " | "));
    }

    private static String names(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).collect(Collectors.joining(", "));
    }
}
