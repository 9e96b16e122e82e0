package io.ringsim.scenario.fault;

import io.ringsim.ring.NodeId;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.MappingSchema;
import io.ringsim.yaml.YamlText;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The network links between nodes of different groups. An empty list of groups means all links.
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
    static final MappingSchema ANY = KEYS.where(MappingSchema.notBoth("between", "groups"));

    public Links {
        groups = groups.stream().map(List::copyOf).toList();
        if (groups.size() == 1) {
            throw new IllegalArgumentException("links need at least two groups");
        }
        if (oneWay && groups.size() != 2) {
            throw new IllegalArgumentException("one-way links need exactly two groups");
        }
    }

    void write(InlineYaml step) {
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
        return new FaultTarget(groups, oneWay);
    }

    /** Formats the groups for reports: {@code n1, n2 | n3}. */
    @Override
    public String toString() {
        return groups.isEmpty()
                ? "every link"
                : groups.stream()
                        .map(group -> group.stream().map(NodeId::value).collect(Collectors.joining(", ")))
                        .collect(Collectors.joining(oneWay ? " -> " : " | "));
    }
}
