package io.ringsim.scenario.generate;

import static java.util.Objects.requireNonNull;

import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.RingSpec;
import io.ringsim.scenario.Scenario;
import io.ringsim.setup.RingDesign;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The ring as it will be once the operations that {@link OperationGenerator} has generated so far have completed. The first
 * node of a process stands for all nodes of that process.
 */
final class PlannedRing {
    private final Scenario scenario;
    private final List<RingSpec.Node> members = new ArrayList<>();
    private final List<NodeId> deadNodes = new ArrayList<>();

    /** The nodes of each process, by its first node. Includes the processes that the generated steps add. */
    private final Map<NodeId, List<NodeId>> processes = new HashMap<>();

    /** The replication of each keyspace, before and after each change. */
    private final List<ReplicationStrategy> replications = new ArrayList<>();

    private int lastNodeNumber;

    PlannedRing(Scenario scenario) {
        this.scenario = scenario;
        this.lastNodeNumber = scenario.nodes().size();
        var initialProcesses = scenario.processes();
        for (var node : scenario.ring().nodes()) {
            List<NodeId> process = initialProcesses.nodesSharingProcess(node.node());
            if (process.get(0).equals(node.node())) {
                members.add(node);
                processes.put(node.node(), process);
            }
        }
        scenario.keyspaces().forEach(keyspace -> replications.add(strategyOf(keyspace.replication())));
    }

    static ReplicationStrategy strategyOf(KeyspaceSpec.Replication replication) {
        return ReplicationStrategy.of(replication.className(), replication.options());
    }

    List<RingSpec.Node> members() {
        return List.copyOf(members);
    }

    void addMember(RingSpec.Node node) {
        members.add(node);
    }

    void removeMember(RingSpec.Node node) {
        members.remove(node);
    }

    void markDead(NodeId node) {
        deadNodes.add(node);
    }

    boolean isDead(NodeId node) {
        return deadNodes.contains(node);
    }

    int countDeadNodes() {
        return deadNodes.size();
    }

    boolean hasDeadNodes() {
        return !deadNodes.isEmpty();
    }

    void addReplication(KeyspaceSpec.Replication replication) {
        replications.add(strategyOf(replication));
    }

    List<NodeId> processOf(NodeId firstNode) {
        return requireNonNull(processes.get(firstNode));
    }

    /** Names the nodes of a new process with the next unused numbers that belong to one host, and returns the first node. */
    NodeId addProcess() {
        List<NodeId> nodes = nameNextHost();
        while (!Collections.disjoint(nodes, scenario.nodes())) {
            nodes = nameNextHost();
        }
        processes.put(nodes.get(0), nodes);
        return nodes.get(0);
    }

    private List<NodeId> nameNextHost() {
        int nodesPerHost = nodesPerHost();
        lastNodeNumber += Math.floorMod(-lastNodeNumber, nodesPerHost); // skips the rest of the last host
        var nodes = new ArrayList<NodeId>();
        while (nodes.size() < nodesPerHost) {
            lastNodeNumber++;
            nodes.add(new NodeId("n" + lastNodeNumber));
        }
        return nodes;
    }

    /**
     * Returns the racks in which a process may start. Only racks keep two replicas off one host, so a host with several
     * nodes gets an empty rack if there is one.
     */
    List<String> racksForNewProcess(RingSpec.Datacenter datacenter) {
        var emptyRacks = new ArrayList<>(datacenter.racks());
        for (var member : members) {
            if (member.location().datacenter().equals(datacenter.name())) {
                emptyRacks.remove(member.location().rack());
            }
        }
        return nodesPerHost() == 1 || emptyRacks.isEmpty() ? datacenter.racks() : emptyRacks;
    }

    /** Returns whether every row has a second replica, from which a node can restore it. */
    boolean hasRedundantReplicas() {
        return replications.stream().allMatch(replication -> replication.replicationFactor() > 1);
    }

    /** Returns whether every row always has replicas on two hosts of other datacenters, if the factors are per datacenter. */
    boolean hasRedundantReplicasOutside(String datacenter) {
        return replications.stream()
                .filter(replication -> replication.options().containsKey(datacenter))
                .allMatch(replication ->
                        replication.replicationFactor() - replication.replicationFactor(datacenter) > nodesPerHost());
    }

    /** Returns whether one host may have all replicas of a range, so that its replacement would have no source. */
    boolean mayHaveAllReplicasOnOneHost() {
        return replications.stream()
                .mapToInt(ReplicationStrategy::replicationFactor)
                .anyMatch(factor -> factor > 1 && factor <= nodesPerHost());
    }

    /** Returns whether the ring keeps enough replicas, a seed and a majority of its voters if the member leaves. */
    boolean isSpare(RingSpec.Node node) {
        String datacenter = node.location().datacenter();
        long localMemberCount = countMembersIn(datacenter);
        boolean keepsReplicas = replications.stream()
                .allMatch(replication -> localMemberCount > replication.replicationFactor(datacenter));
        // A member that leaves is no longer a voter, so it does not add to the dead ones.
        boolean keepsMajority = deadNodes.isEmpty() || countSurvivorsWithout(node.node()) > deadNodes.size();
        return keepsReplicas && keepsMajority && hasSpareSystemReplica() && hasSeedOtherThan(node);
    }

    /** Returns whether the system keyspaces keep enough replicas without one member, if the profile checks that. */
    private boolean hasSpareSystemReplica() {
        var rules = scenario.profile().operations().rules();
        return !rules.checksReplicationFactor()
                || rules.systemKeyspaces().stream()
                        .allMatch(keyspace ->
                                members.size() > keyspace.replication().replicationFactor());
    }

    /**
     * Returns whether another seed node remains a member. A node needs a seed to start, and a scenario cannot change
     * the seed lists.
     */
    private boolean hasSeedOtherThan(RingSpec.Node node) {
        return scenario.ring().nodes().stream()
                .limit(RingDesign.SEEDS)
                .anyMatch(seed -> !seed.equals(node) && members.contains(seed));
    }

    /** Returns whether the live voters still outnumber the dead ones if this node dies too. */
    boolean keepsMajorityAfterDeathOf(NodeId node) {
        int deadVoterCount = deadNodes.size() + 1; // this node remains a voter when it dies
        return countSurvivorsWithout(node) > deadVoterCount;
    }

    /**
     * Counts the other initial members that have neither left nor died. New nodes are not counted, because they may not
     * have joined in time.
     */
    private long countSurvivorsWithout(NodeId excludedNode) {
        return scenario.ring().nodes().stream()
                .filter(members::contains)
                .map(RingSpec.Node::node)
                .filter(node -> !isDead(node) && !node.equals(excludedNode))
                .count();
    }

    long countMembersIn(String datacenter) {
        return members.stream()
                .filter(node -> node.location().datacenter().equals(datacenter))
                .count();
    }

    private int nodesPerHost() {
        return scenario.ring().hosting().nodesPerHost();
    }
}
