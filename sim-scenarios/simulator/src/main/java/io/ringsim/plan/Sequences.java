package io.ringsim.plan;

import io.ringsim.balance.Topology;
import io.ringsim.file.Replications;
import io.ringsim.host.setting.Profile;
import io.ringsim.input.BadInputException;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.RemoveNode;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRing;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;

/** Chooses the steps of the changes that consist of several operations. */
public final class Sequences {
    /** The name of the change whose leaving nodes {@link #shrink} chooses. */
    public static final String SHRINK = "shrink";

    private static final int SYSTEM_REPLICAS = 3;

    /** The number of token positions that a shrink may evaluate, which bounds its search in a large ring. */
    private static final int SEARCH_LIMIT = 2_000_000;

    /**
     * Ownership is rounded to six decimal places, so that equally good candidates tie. A tie goes to the candidate with
     * the least data.
     */
    private static final double OWNERSHIP_SCALE = 1e6;

    private Sequences() {}

    /** Returns decommissions that keep the racks equal in size, and the largest ownership as small as possible. */
    public static List<OperatorAction> shrink(Topology topology, String datacenter, int count, boolean force) {
        var strategy = topology.userKeyspaces().stream()
                .map(Keyspace::replication)
                .max(Comparator.comparingInt(replication -> replication.replicationFactor(datacenter)))
                .orElseThrow();
        var remainingNodes = new ArrayList<>(topology.nodesIn(datacenter));
        var steps = new ArrayList<OperatorAction>();
        TokenRing ring = topology.ring();
        while (steps.size() < count) {
            var deadNode =
                    remainingNodes.stream().filter(node -> !topology.isUp(node)).findFirst();
            NodeId next = deadNode.isPresent()
                    ? deadNode.get()
                    : chooseLeavingNode(
                            ring, strategy, remainingNodes, Math.max(1, SEARCH_LIMIT / ring.size() / count));
            steps.add(leaveAction(topology, next, force));
            remainingNodes.remove(next);
            ring = ring.without(next);
        }
        return steps;
    }

    static List<NodeId> nodesOfLargestRacks(TokenRing ring, List<NodeId> nodes) {
        var racks = nodes.stream()
                .collect(Collectors.groupingBy(ring::location, LinkedHashMap::new, Collectors.toList()))
                .values();
        int largestRackSize = racks.stream().mapToInt(List::size).max().orElseThrow();
        return racks.stream()
                .filter(rack -> rack.size() == largestRackSize)
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the node of the largest racks whose departure leaves the smallest maximum ownership. */
    private static NodeId chooseLeavingNode(
            TokenRing ring, ReplicationStrategy strategy, List<NodeId> nodes, int maxCandidates) {
        var shares = ring.ownership(strategy);
        var candidates = nodesOfLargestRacks(ring, nodes).stream()
                .sorted(Comparator.comparingDouble(node -> shares.getOrDefault(node, 0.0)))
                .limit(maxCandidates)
                .toList();

        var largestShareWithout = new LinkedHashMap<NodeId, Double>();
        for (NodeId candidate : candidates) {
            var newShares = ring.without(candidate).ownership(strategy);
            double largestShare = nodes.stream()
                    .mapToDouble(node -> newShares.getOrDefault(node, 0.0))
                    .max()
                    .orElse(0);
            largestShareWithout.put(candidate, Math.rint(OWNERSHIP_SCALE * largestShare));
        }
        return Collections.min(largestShareWithout.entrySet(), Map.Entry.comparingByValue())
                .getKey();
    }

    /** Returns the steps that start empty nodes, extend the replication to them, and rebuild each of them. */
    public static List<OperatorAction> addDatacenter(
            Topology topology,
            Profile profile,
            List<OperatorAction.Bootstrap> joins,
            String source,
            Optional<Integer> factor) {
        String datacenter = joins.get(0).location().datacenter();
        NodeId coordinator = coordinator(topology, datacenter);
        var steps = new ArrayList<OperatorAction>();
        var systemKeyspaces = profile.operations().rules().systemKeyspaces().stream()
                .map(Keyspace::name)
                .toList();
        // The system keyspaces first switch to one factor per datacenter. With SimpleStrategy, the new nodes would
        // become replicas of system_auth without having its data, and logins would fail.
        for (String keyspace : systemKeyspaces) {
            if (isPerDatacenter(topology, keyspace)) {
                continue;
            }
            for (String oldDatacenter : topology.ring().datacenters()) {
                int replicas = Math.min(
                        SYSTEM_REPLICAS, topology.nodesIn(oldDatacenter).size());
                steps.add(alterAction(coordinator, keyspace, oldDatacenter, replicas));
            }
        }

        steps.addAll(joins);
        for (String keyspace : systemKeyspaces) {
            steps.add(alterAction(coordinator, keyspace, datacenter, Math.min(SYSTEM_REPLICAS, joins.size())));
        }
        steps.addAll(replicate(
                topology, source, datacenter, sourceFactor -> factor.orElse(Math.min(sourceFactor, joins.size()))));
        joins.forEach(join -> steps.add(
                new OperatorAction.Requested(new Rebuild(join.node(), Optional.of(source), Optional.empty()))));
        return steps;
    }

    /**
     * Returns a scenario in which the system keyspaces that it does not declare have replicas in every datacenter.
     * Operators alter them when they add a datacenter, but the output of {@code nodetool status} does not show that.
     */
    public static Scenario withAlteredSystemKeyspaces(Scenario scenario) {
        var topology = Change.settledTopology(scenario);
        var factors = new TreeMap<String, String>();
        for (String datacenter : topology.ring().datacenters()) {
            factors.put(
                    datacenter,
                    Integer.toString(Math.min(
                            SYSTEM_REPLICAS, topology.nodesIn(datacenter).size())));
        }
        var replication = new KeyspaceSpec.Replication("NetworkTopologyStrategy", factors);
        var keyspaces = new ArrayList<>(scenario.keyspaces());
        for (var system : scenario.profile().operations().rules().unalteredSystemKeyspaces(topology.keyspaces())) {
            keyspaces.add(new KeyspaceSpec(system.name(), replication, List.of()));
        }
        return scenario.withKeyspaces(keyspaces);
    }

    private static boolean isPerDatacenter(Topology topology, String keyspaceName) {
        return topology.keyspaces().stream()
                .anyMatch(keyspace ->
                        keyspace.name().equals(keyspaceName) && Replications.isPerDatacenter(keyspace.replication()));
    }

    /** Returns the steps that extend each keyspace of one datacenter to another. */
    public static List<OperatorAction> replicate(
            Topology topology, String source, String target, IntUnaryOperator factor) {
        return topology.userKeyspaces().stream()
                .filter(keyspace -> keyspace.replication().replicationFactor(source) > 0)
                .map(keyspace -> alterAction(
                        coordinator(topology, target),
                        keyspace.name(),
                        target,
                        factor.applyAsInt(keyspace.replication().replicationFactor(source))))
                .toList();
    }

    /**
     * Returns the steps that end the replication to a datacenter and remove its nodes. system_auth must name each
     * datacenter that has nodes ({@code NetworkTopologyStrategy#validateExpectedOptions}), so it is altered last, and the
     * decommissions are forced.
     */
    public static List<OperatorAction> removeDatacenter(Topology topology, String datacenter) {
        NodeId coordinator = coordinator(topology, datacenter);
        var steps = new ArrayList<OperatorAction>();
        var finalSteps = new ArrayList<OperatorAction>();
        for (var keyspace : topology.keyspaces()) {
            int factor = keyspace.replication().replicationFactor(datacenter);
            if (!Replications.isPerDatacenter(keyspace.replication()) || factor == 0) {
                continue;
            }
            if (factor == keyspace.replication().replicationFactor()) {
                throw BadInputException.in(
                        "--dc",
                        datacenter + " has the only replicas of " + keyspace.name() + ", so its data would be lost",
                        "replicate the keyspace to another datacenter and rebuild there, or drop it");
            }
            var stage = keyspace.name().equals("system_auth") ? finalSteps : steps;
            stage.add(alterAction(coordinator, keyspace.name(), datacenter, /* factor= */ 0));
        }
        topology.nodesIn(datacenter).stream()
                .sorted(Comparator.comparing(topology::isUp))
                .forEach(node -> steps.add(leaveAction(topology, node, /* force= */ !finalSteps.isEmpty())));
        steps.addAll(finalSteps);
        return steps;
    }

    /** Returns a node outside the given datacenter that can run schema changes, preferably one that is up. */
    private static NodeId coordinator(Topology topology, String excludedDatacenter) {
        return topology.ring().nodes().stream()
                .filter(node -> !topology.ring().location(node).datacenter().equals(excludedDatacenter))
                .max(Comparator.comparing(topology::isUp))
                .orElseThrow();
    }

    private static OperatorAction leaveAction(Topology topology, NodeId node, boolean force) {
        return new OperatorAction.Requested(topology.isUp(node) ? new Decommission(node, force) : new RemoveNode(node));
    }

    private static OperatorAction alterAction(NodeId coordinator, String keyspace, String datacenter, int factor) {
        return new OperatorAction.Requested(
                new Alter(coordinator, Optional.of(keyspace), factor, Optional.of(datacenter)));
    }
}
