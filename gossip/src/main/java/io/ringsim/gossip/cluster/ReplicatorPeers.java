package io.ringsim.gossip.cluster;

import akka.cluster.Member;
import akka.cluster.MemberStatus;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The other members of the cluster by UID, and which of them are peers: members that run the layer's replicator. */
final class ReplicatorPeers {
    /**
     * The number of peers that a read waits for, if that many are reachable, even when fewer would form a majority. A
     * majority could consist of hosts that have just started together, and have no data yet.
     */
    private static final int MIN_READ_PEERS = 5;

    private final SortedMap<Long, Member> members = new TreeMap<>();
    private final Set<Long> unreachable = new TreeSet<>();
    private final Set<Long> peers = new TreeSet<>();
    private final Set<Long> absent = new TreeSet<>();
    private String role;

    ReplicatorPeers(String role) {
        this.role = role;
    }

    static long uid(Member member) {
        return member.uniqueAddress().longUid();
    }

    static boolean hasJoined(Member member) {
        return member.status().equals(MemberStatus.up()) || member.status().equals(MemberStatus.weaklyUp());
    }

    void setRole(String newRole) {
        role = newRole;
    }

    void update(Member member) {
        long uid = uid(member);
        if (hasJoined(member) || member.status().equals(MemberStatus.joining())) {
            members.put(uid, member);
        } else {
            members.remove(uid);
            List.of(unreachable, peers, absent).forEach(uids -> uids.remove(uid));
        }
    }

    void setUnreachable(Collection<Incarnation> hosts) {
        unreachable.clear();
        hosts.forEach(host -> unreachable.add(host.uid()));
    }

    /** Records that a member had no replicator when it was probed. */
    void markAbsent(long uid) {
        if (members.containsKey(uid)) {
            absent.add(uid);
        }
    }

    void markPeer(long uid) {
        peers.add(uid);
    }

    /** Returns the member with a UID, or empty if it is unknown, is leaving or lacks the role. */
    Optional<Member> member(long uid) {
        return Optional.ofNullable(members.get(uid)).filter(this::hasRole);
    }

    /** Returns the reachable members that could become peers. */
    List<Member> candidates() {
        return reachableMembers().filter(member -> !peers.contains(uid(member))).toList();
    }

    /** Returns whether every reachable member that has joined has answered a probe. */
    boolean haveAllAnswered() {
        return candidates().stream()
                .filter(ReplicatorPeers::hasJoined)
                .allMatch(member -> absent.contains(uid(member)));
    }

    private int reachablePeerCount() {
        return (int)
                reachableMembers().filter(member -> peers.contains(uid(member))).count();
    }

    /** Returns the number of peers that a read waits for. */
    int peerCountToRead() {
        return Math.min(reachablePeerCount(), Math.max(MIN_READ_PEERS, (peers.size() + 1) / 2));
    }

    private Stream<Member> reachableMembers() {
        return members.values().stream().filter(member -> hasRole(member) && !unreachable.contains(uid(member)));
    }

    private boolean hasRole(Member member) {
        return role.isEmpty() || member.hasRole(role);
    }
}
