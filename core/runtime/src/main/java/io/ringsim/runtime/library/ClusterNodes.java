package io.ringsim.runtime.library;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;

/** Reads and restores cluster membership. Loaded only for cluster nodes, because Akka Cluster is optional. */
public final class ClusterNodes {
    private ClusterNodes() {}

    /** Returns whether the node has joined a cluster, and has not been downed or removed. */
    public static boolean isMember(ActorSystem<?> node) {
        var cluster = Cluster.get(node);
        var status = cluster.selfMember().status();
        return !cluster.isTerminated() && !status.equals(MemberStatus.removed()) && !status.equals(MemberStatus.down());
    }

    public static boolean reachesAll(ActorSystem<?> node) {
        return Cluster.get(node).state().getUnreachable().isEmpty();
    }

    /** Returns whether the node's view has a member with the address, in any status. */
    public static boolean lists(ActorSystem<?> node, Address address) {
        return Cluster.get(node)
                .state()
                .members()
                .exists(member -> member.address().equals(address));
    }

    public static void down(ActorSystem<?> node, Address address) {
        Cluster.get(node).down(address);
    }

    public static boolean isJoining(ActorSystem<?> node) {
        var status = Cluster.get(node).selfMember().status();
        return status.equals(MemberStatus.joining()) || status.equals(MemberStatus.weaklyUp());
    }

    public static void join(ActorSystem<?> node, ActorSystem<?> contact) {
        Cluster.get(node).join(contact.address());
    }

    /** Describes the node's view, unless it consists of exactly the given nodes, all up and reachable. */
    public static Optional<String> problem(ActorSystem<?> node, List<ActorSystem<?>> nodes) {
        var state = Cluster.get(node).state();
        var members =
                StreamSupport.stream(state.getMembers().spliterator(), false).toList();
        var running = nodes.stream()
                .map(other -> Cluster.get(other).selfUniqueAddress())
                .toList();
        boolean hasConverged = isMember(node)
                && reachesAll(node)
                && members.size() == running.size()
                && members.stream()
                        .allMatch(member ->
                                member.status().equals(MemberStatus.up()) && running.contains(member.uniqueAddress()));
        return hasConverged
                ? Optional.empty()
                : Optional.of(node.address() + " sees " + members + ", unreachable " + state.getUnreachable());
    }
}
