package io.ringsim.gossip.cluster;

import akka.cluster.Member;
import akka.cluster.MemberStatus;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;

/** The hosts that are members of the Akka cluster, and that this host can reach. */
final class LiveHosts {
    private final Incarnation localHost;
    private final SortedSet<Incarnation> members = new TreeSet<>();
    private final SortedSet<Incarnation> unreachable = new TreeSet<>();

    LiveHosts(Incarnation localHost) {
        this.localHost = localHost;
    }

    /** Applies a member's status. A leaving or exiting host still counts as a member; a downed host does not. */
    void update(Member member) {
        var host = Incarnation.of(member.uniqueAddress());
        if (member.status().equals(MemberStatus.removed()) || member.status().equals(MemberStatus.down())) {
            members.remove(host);
        } else {
            members.add(host);
        }
    }

    void setUnreachable(Collection<Incarnation> hosts) {
        unreachable.clear();
        unreachable.addAll(hosts);
    }

    /** Returns whether a host is a reachable member. The local host is always up. */
    boolean isUp(Incarnation host) {
        return host.equals(localHost) || (members.contains(host) && !unreachable.contains(host));
    }
}
