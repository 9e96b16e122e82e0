package io.ringsim.scenario;

import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * An entry of {@code model.overrides}: other CPU, disk or network settings for some nodes, or for the links between two
 * datacenters.
 *
 * @param targets the names of nodes, racks or datacenters, or {@code all}
 * @param isLink whether the targets are two datacenters, and the settings are those of the links between them
 * @param change applies the settings; its {@code toString} returns them as YAML keys
 */
public record ModelOverride(List<String> targets, boolean isLink, UnaryOperator<Model> change) {
    public ModelOverride {
        targets = List.copyOf(targets);
    }

    boolean matches(NodeId node, Location location) {
        var names = List.of(
                node.value(), location.datacenter(), location.rack(), TargetResolver.qualifiedName(location), "all");
        return !isLink && !Collections.disjoint(targets, names);
    }

    boolean connects(String from, String to) {
        return isLink && (targets.equals(List.of(from, to)) || targets.equals(List.of(to, from)));
    }
}
