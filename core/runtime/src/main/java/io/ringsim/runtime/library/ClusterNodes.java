package io.ringsim.runtime.library;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.Member;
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
        boolean hasLeft = status.equals(MemberStatus.removed()) || status.equals(MemberStatus.down());
        return !cluster.isTerminated() && !hasLeft;
    }

    public static boolean reachesAll(ActorSystem<?> node) {
        return Cluster.get(node).state().getUnreachable().isEmpty();
    }

    /** Returns whether the node's view has a member with the address, in any status. */
    public static boolean hasMember(ActorSystem<?> node, Address address) {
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
    public static Optional<String> findConvergenceProblem(ActorSystem<?> node, List<ActorSystem<?>> nodes) {
        var state = Cluster.get(node).state();
        var members = StreamSupport.stream(state.getMembers().spliterator(), /* parallel= */ false)
                .toList();
        var expectedAddresses = nodes.stream()
                .map(other -> Cluster.get(other).selfUniqueAddress())
                .toList();
        boolean areAllUp = members.stream().allMatch(member -> member.status().equals(MemberStatus.up()));
        boolean areAllExpected = members.stream().map(Member::uniqueAddress).allMatch(expectedAddresses::contains);
        boolean hasExactMembers = areAllExpected && members.size() == expectedAddresses.size();
        boolean isHealthy = isMember(node) && reachesAll(node);
        boolean hasConverged = isHealthy && hasExactMembers && areAllUp;
        return hasConverged
                ? Optional.empty()
                : Optional.of(node.address() + " sees " + members + ", unreachable " + state.getUnreachable());
    }
}
