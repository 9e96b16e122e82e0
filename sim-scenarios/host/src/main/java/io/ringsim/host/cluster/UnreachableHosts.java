package io.ringsim.host.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import io.ringsim.host.internals.ArteryAssociations;
import io.ringsim.host.internals.ClusterInternals;
import io.ringsim.network.remote.Hosts;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Handles the unreachable members of a cluster of hosts, in place of a split brain resolver. A host stays a member for as
 * long as the ring has a node on it, and the cluster keeps admitting and removing other hosts meanwhile.
 */
final class UnreachableHosts {
    /** How long a host that has never had a member of the ring may be unreachable. */
    private static final Duration EMPTY_HOST_TIMEOUT = Duration.ofHours(1);

    /** Bounds the time to recover from a partition. TCP retransmits at growing intervals of up to two minutes. */
    private static final Duration RECONNECT_INTERVAL = Duration.ofSeconds(10);

    private final Cluster cluster;
    private final Hosts hosts;
    private final Logger log;
    private final Map<UniqueAddress, Duration> silentSince = new TreeMap<>();
    /** The hosts on which the ring has had a node. */
    private final Set<UniqueAddress> hostsThatHadNodes = new TreeSet<>();

    private Duration lastReconnect = Duration.ZERO;

    UnreachableHosts(ActorSystem<?> system, Hosts hosts, Logger log) {
        this.cluster = Cluster.get(system);
        this.hosts = hosts;
        this.log = log;
    }

    /**
     * Downs the unreachable hosts that have no nodes, reconnects to silent hosts, and runs the leader's actions if Akka
     * has suspended them. Must be called about once per second.
     *
     * @param ring the view of a local member of the ring; if empty, no host is downed
     */
    void check(Optional<RingView> ring, Duration now) {
        var state = cluster.state();
        var members = CollectionConverters.asJava(state.members());
        var silentHosts = updateSilentHosts(members, now);
        ring.ifPresent(view -> downUnused(members, view, now));
        maybeReconnect(silentHosts, now);
        maybeLeadWithoutConvergence(state);
    }

    /** Records since when each member has been silent, and returns the silent members. */
    private List<UniqueAddress> updateSilentHosts(Collection<Member> members, Duration now) {
        // The reports of other hosts can be out of date, so only this host's failure detector counts.
        var silentHosts = members.stream()
                .map(Member::uniqueAddress)
                .filter(host -> !cluster.failureDetector().isAvailable(host.address()))
                .toList();
        silentSince.keySet().retainAll(silentHosts);
        silentHosts.forEach(host -> silentSince.putIfAbsent(host, now));
        return silentHosts;
    }

    private void maybeReconnect(List<UniqueAddress> silentHosts, Duration now) {
        if (now.minus(lastReconnect).compareTo(RECONNECT_INTERVAL) < 0) {
            return;
        }
        lastReconnect = now;
        for (var host : silentHosts) {
            if (isSilentFor(RECONNECT_INTERVAL, host, now)) {
                ArteryAssociations.of(cluster.system())
                        .ifPresent(associations -> associations.reconnect(host.address()));
            }
        }
    }

    private boolean isActiveLeader(CurrentClusterState state) {
        return cluster.selfAddress().equals(state.getLeader())
                && !cluster.selfMember().status().equals(MemberStatus.exiting());
    }

    /**
     * Asks the sender of a greeting to admit this host, if the sender is an unreachable member that does not list this
     * host. Akka does not gossip to a member that any other member reports as unreachable. If the link between two
     * hosts is broken, one of them therefore never learns of a host that has joined through the other.
     *
     * @return whether the request was sent
     */
    boolean introduceIfUnknown(HostGreeting greeting) {
        if (greeting.members().isEmpty() || greeting.listsMember(cluster.selfUniqueAddress())) {
            return false;
        }
        for (var member : cluster.state().getUnreachable()) {
            boolean isSender = greeting.process().equals(Optional.of(HostGreeting.nameOf(member.uniqueAddress())));
            if (isSender) {
                ClusterInternals.sendJoin(cluster, member.address());
                return true;
            }
        }
        return false;
    }

    private boolean isSilentFor(Duration time, UniqueAddress host, Duration now) {
        var since = silentSince.get(host);
        return since != null && now.minus(since).compareTo(time) >= 0;
    }

    /** Downs the silent hosts whose nodes were removed or replaced, have left, or now run at another address. */
    private void downUnused(Collection<Member> members, RingView ring, Duration now) {
        var owners = hostsOf(ring.ring().nodes());
        var joiners = hostsOf(ring.joining().keySet());
        hostsThatHadNodes.retainAll(members.stream().map(Member::uniqueAddress).toList());
        for (var member : members) {
            var host = member.uniqueAddress();
            if (owners.contains(host.address())) {
                hostsThatHadNodes.add(host);
            } else if (!joiners.contains(host.address()) && isDueForDowning(member, now)) {
                log.info("downing {}: it is unreachable, and the ring has no node on it", host.address());
                cluster.down(host.address());
            }
        }
    }

    private boolean isDueForDowning(Member member, Duration now) {
        var host = member.uniqueAddress();
        var timeout = hostsThatHadNodes.contains(host) ? Duration.ZERO : EMPTY_HOST_TIMEOUT;
        return !member.status().equals(MemberStatus.down()) && isSilentFor(timeout, host, now);
    }

    private List<Address> hostsOf(Collection<NodeId> nodes) {
        return nodes.stream()
                .flatMap(node -> hosts.hostOf(node).stream())
                .distinct()
                .toList();
    }

    /**
     * Runs the leader's actions, which Akka suspends while any member is unreachable. Without these actions a restarted
     * host could not rejoin, because its previous incarnation must be removed first. Skipping convergence is safe: it
     * only protects singletons and shards, which a host does not have, and the changes of several leaders merge.
     */
    private void maybeLeadWithoutConvergence(CurrentClusterState state) {
        if (!state.getUnreachable().isEmpty() && isActiveLeader(state)) {
            ClusterInternals.runLeaderActions(cluster);
        }
    }
}
