package io.ringsim.check.exemption;

import io.ringsim.ring.NodeId;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The health of the nodes that one request needed, and whether the request therefore had to succeed. */
public final class Assessment {
    /** The health of a replica during a request, in relation to the coordinator. */
    public enum Standing {
        /** Up, reachable and free of faults. The coordinator knows that, or has had the time to find out. */
        HEALTHY("healthy"),
        /** The coordinator has marked the replica down, or has had the time to do so. */
        DOWN("down"),
        /** Long healthy and reachable, but marked down while a fault on other links misleads failure detectors. */
        CONVICTED("healthy but marked down"),
        /** Faulty or recovering, while the coordinator may still consider it up. */
        SUSPECT("faulty but not marked down"),
        /** Healthy, but its modelled disk or link was too slow for the timeout. */
        OVERLOADED("overloaded");

        private final String description;

        Standing(String description) {
            this.description = description;
        }
    }

    private final Map<Standing, SortedSet<NodeId>> nodes = new EnumMap<>(Standing.class);
    private boolean hasTooFewHealthy;
    private boolean hasTooFewWithConvicted;
    private boolean mayHaveWaited;
    private int requiredCount;

    /**
     * Adds one need of the request: a number of healthy nodes from a group.
     *
     * @param spare how many nodes of the group may be unresponsive while the coordinator considers them up
     */
    public void add(int count, List<NodeId> group, int spare, Function<NodeId, Standing> standings) {
        int healthy = 0;
        int convicted = 0;
        int unresponsive = 0;
        for (var node : group) {
            var standing = standings.apply(node);
            nodes.computeIfAbsent(standing, any -> new TreeSet<>()).add(node);
            healthy += standing == Standing.HEALTHY ? 1 : 0;
            convicted += standing == Standing.CONVICTED ? 1 : 0;
            unresponsive += standing == Standing.SUSPECT || standing == Standing.OVERLOADED ? 1 : 0;
        }
        hasTooFewHealthy |= healthy < count;
        hasTooFewWithConvicted |= healthy + convicted < count;
        mayHaveWaited |= unresponsive > spare;
        requiredCount = Math.max(requiredCount, count);
    }

    /** Returns whether fewer replicas were healthy than the consistency level needs. */
    public boolean hasTooFewHealthy() {
        return hasTooFewHealthy;
    }

    /** Returns whether there were too few replicas even with those that the coordinator wrongly marked down. */
    boolean hasTooFewWithConvicted() {
        return hasTooFewWithConvicted;
    }

    /**
     * Returns whether the request had to succeed: enough replicas were healthy, and the coordinator cannot have been
     * waiting for an unresponsive one.
     */
    boolean isRequired() {
        return !hasTooFewHealthy && !mayHaveWaited;
    }

    /** Returns the nodes with the given standing, in order of name. */
    public List<NodeId> nodes(Standing standing) {
        return List.copyOf(nodes.getOrDefault(standing, new TreeSet<>()));
    }

    /** Formats the nodes by standing: {@code needs 2; healthy: n1, n2; down: n3}. */
    @Override
    public String toString() {
        var text = new StringBuilder("needs ").append(requiredCount);
        nodes.forEach((standing, ids) -> text.append("; ")
                .append(standing.description)
                .append(": ")
                .append(ids.stream().map(NodeId::value).collect(Collectors.joining(", "))));
        return text.toString();
    }
}
